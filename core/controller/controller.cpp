// SPDX-License-Identifier: Apache-2.0
// Events in, effects out: what each event means first, then settle() does what follows from it.
#include "core/controller/controller.h"

#include <algorithm>
#include <utility>

#include "core/base/variants.h"
#include "core/controller/controller_state.h"
#include "core/fencing/device.h"

namespace mainstay::controller {
namespace {

constexpr int kMaxTurns = 10'000;  ///< of settle(); only a local shutdown ever needs more than one

/// Pacemaker's keys end in a UUID of 36 characters; this one names the process.
std::string uuid_of(const std::string& instance) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string uuid;
  std::uint64_t bits = fingerprint(instance);
  for (int index = 0; index < 36; ++index) {
    if (index == 8 || index == 13 || index == 18 || index == 23) {
      uuid += '-';
      continue;
    }
    uuid += kDigits[(bits >> 40U) % 16];
    bits = fingerprint("next", bits);
  }
  return uuid;
}

/// A view has its place in the message order. A deadline and the restart record must miss nothing.
bool depends_on_all_messages(const Event& event) {
  const auto* fired = std::get_if<TimerFired>(&event);
  return fired != nullptr
             ? fired->timer == Timer::deadline || fired->timer == Timer::remote_deadline
             : holds_one_of<ViewChanged, Disconnected, HandingOver>(event);
}

}  // namespace

Controller::Controller(model::Node self, cib::Document stored, const std::string& instance_id,
                       Scheduler schedule, int level, const cib::Accepted& accepted,
                       cib::Lineage lineage, int stored_level)
    : state_(std::make_unique<State>(std::move(self),
                                     Replica(std::move(stored), accepted, std::move(lineage),
                                             std::max(kOldestLevel, std::min(stored_level, level))),
                                     instance_id, schedule ? std::move(schedule) : real_scheduler(),
                                     level)) {}
Controller::Controller(Controller&&) noexcept = default;
Controller& Controller::operator=(Controller&&) noexcept = default;
Controller::~Controller() = default;

std::vector<Effect> Controller::handle(const Event& event, Now now) {
  return state_->handle(event, now);
}
const cib::Document& Controller::cib() const {
  return state_->replica_.document();
}
void Controller::explain_with(Explainer explain) {
  state_->dc_.explain_with(explain);
}
void Controller::set_starts_at_boot(bool starts) {
  state_->fencer_.set_starts_at_boot(starts);
}

void Controller::plan_in_background(std::size_t above_elements) {
  state_->dc_.plan_in_background(above_elements);
}

void Controller::rest() {
  state_->replica_.rest();
}

LocalActivity Controller::local_activity() const {
  return state_->local_activity();
}

model::RecordView Controller::record_view(const std::string& resource) const {
  return state_->records_.view_of(resource);
}

ClusterInfo Controller::info() const {
  return state_->info();
}

bool Controller::is_in_contact(TimePoint now, Duration patience) const {
  return state_->contact_.is_in_contact(now, patience);
}

bool Controller::expects_migration() const {
  return !state_->migrations_.arriving().empty();
}

bool Controller::has_done(const std::string& once) const {
  return state_->replica_.configurations().has_done(once);
}

std::vector<model::MonitorTimes> Controller::monitor_times() const {
  return state_->local_.times();
}

void Controller::check(Invariants& invariants) {
  state_->check(invariants);
}

Controller::State::State(model::Node self, Replica stored, const std::string& instance,
                         Scheduler schedule, int level)
    : place_(std::move(self)),
      replica_(std::move(stored)),
      inbox_(node_, transport_),
      predecessor_(node_, attributes_.own()),
      sessions_(node_, local_, migrations_.all(), uuid_of(instance), level),
      dc_(node_, fencer_, migrations_.all(), std::move(schedule), uuid_of(instance)),
      departure_(
          node_,
          {place_, replica_, transport_, contact_, local_, predecessor_, clients_, dc_, watchdog_},
          instance, [this](const model::View& view) { join_.change_view(view); }),
      join_(node_,
            {place_, replica_, transport_, contact_, authority_, local_, attributes_.own(),
             storage_, migrations_, recorder_, predecessor_, clients_, fencer_, dc_, departure_},
            instance, level),
      local_actions_(node_, {local_, migrations_, contact_, departure_}, uuid_of(instance)) {}

std::vector<Effect> Controller::State::handle(const Event& event, Now now) {
  node_.begin(now);
  replica_.set_local_time(now.local());
  if (!node_.is<Terminated>() && depends_on_all_messages(event)) {
    receive_deferred(true);
  }
  if (node_.is<Terminated>()) {
    return node_.take_effects();
  }
  dispatch(event);
  // These come by the thousand, and change no replicated state.
  if (holds_one_of<LinkFrame, LinkClosed>(event) && node_.is<InCluster>()) {
    for (std::string& payload : transport_.take()) {
      node_.emit(Broadcast{std::move(payload)});
    }
    return node_.take_effects();
  }
  settle();
  receive_deferred(false);
  publish_service_status();
  history_.record_progress();
  if (node_.is_idle() && !node_.cib().is_at_rest()) {
    node_.emit(Settled{});
  }
  return node_.take_effects();
}

void Controller::State::dispatch(const Event& event) {
  std::visit(Overloaded{[&](const ViewChanged& changed) {
                          join_.change_view(changed.view);
                          records_.may_differ();
                          local_actions_.note_surprise();
                        },
                        [&](const Disconnected& lost) { disconnect(lost); },
                        [&](const Resumed&) { contact_.resume(); },
                        [&](const Tick&) { contact_.beat(); },
                        [&](const StoreLost&) { authority_.lose_store(); },
                        [&](const Restarted& restarted) {
                          RestartRecord record = decode_restart_record(restarted.record);
                          migrations_.restore(record);
                          records_.resume(record.standing);
                          predecessor_.take_over(std::move(record));
                        },
                        [&](const MessageArrived& message) {
                          if (message.from == node_.self().id) {
                            contact_.note_delivery();
                          }
                          if (node_.is<LocalShutdown>()) {
                            skip(message.from, message.payload);
                          } else if (!node_.is<OutOfCluster>()) {
                            deliver(message.from, message.payload);
                          }
                        },
                        [&](const OperationFinished& finished) { finish(finished.outcome); },
                        [&](const ResourceChanged& hint) {
                          node_.emit(local_.changed(hint.resource, node_.now().steady));
                        },
                        [&](const StartedHere& started) { take_started(started.resources); },
                        [&](const AgentsChanged&) { local_actions_.review_agents(); },
                        [&](const AttributeSet& set) {
                          attributes_.set(set.update);
                          if (set.update.name == fencing::kWatchdogAttribute) {
                            watchdog_.record();
                          }
                        },
                        [&](const TimerFired& fired) { fire(fired.timer); },
                        [&](const PlanComputed& computed) { dc_.plan_computed(computed.number); },
                        [&](const CibStored& stored) { storage_.on(stored); },
                        [&](const DivergedCibSaved& saved) { storage_.on(saved); },
                        [&](const ChangeCib& request) { change_handler_.on(request); },
                        [&](const ReplaceCib& request) { change_handler_.on(request); },
                        [&](const ChangeAttribute& request) { attribute_handler_.on(request); },
                        [&](const AwaitIdle& request) {
                          if (clients_.accept(request)) {
                            clients_.await_idle(request.request);
                          }
                        },
                        [&](const RequestFencing& request) { fencing_requests_.on(request); },
                        [&](const ConfirmFencing& request) { fencing_requests_.on(request); },
                        [&](const ForgetFencings& request) { fencing_requests_.on(request); },
                        [&](const WriteRecord& request) { records_.on(request); },
                        [&](const RecordsLoaded& loaded) { records_.on(loaded); },
                        [&](const RecordsStored& stored) { records_.on(stored); },
                        [&](const RecordRead& read) { records_.on(read); },
                        [&](const ClientGone& gone) { clients_.forget(gone.request); },
                        [&](const ShutdownRequested&) { departure_.request(); },
                        [&](const HandingOver&) {
                          transport_.release_batch();
                          recorder_.hand_over(dc_.owed());
                        },
                        [&](const LinkFrame& frame) { sessions_.on(frame); },
                        [&](const LinkClosed& closed) { sessions_.on(closed); }},
             event);
}

void Controller::State::fire(std::uint64_t timer) {
  switch (timer) {
    case Timer::attributes:
    case Timer::plan_timer:
    case Timer::lost_daemon:
    case Timer::silent_host:
    case Timer::fence_delay:
    case Timer::fence_deadline:
    case Timer::device_check:
    case Timer::dampening:
    case Timer::answer_deadline:
    case Timer::setbacks:
    case Timer::attribute_answer:
    case Timer::witness:
    case Timer::restart_pause:
      break;  // settle() looks what is due
    case Timer::recheck:
      fencer_.end_pauses();
      dc_.recheck_due();
      break;
    case Timer::fence_retry:
      dc_.replan();
      break;
    case Timer::remote_review:
      sessions_.review_due();
      break;
    case Timer::remote_deadline:
      deadlines_.expire();
      break;
    case Timer::remote_heartbeat:
      remotes_.beat();
      break;
    case Timer::batch:
      transport_.release_batch();
      break;
    case Timer::record_store:
      records_.end_pause();
      break;
    case Timer::late_record:
      recorder_.end_delay();
      break;
    case Timer::store_watch:
      storage_.watch_disks();
      break;
    case Timer::heartbeat_overdue:
      contact_.note_silence();
      break;
    case Timer::sync_watch:
      join_.sync_overdue();
      break;
    case Timer::listen:
      join_.offer_when_met();
      break;
    case Timer::outage:
      departure_.judge_outage();
      break;
    case Timer::departure:
      departure_.remind();
      break;
    case Timer::escalation:
      departure_.leave("the graceful shutdown timed out (shutdown-escalation)");
      break;
    case Timer::deadline:
      dc_.give_up_overdue();
      break;
    case Timer::store:
      storage_.retry();
      break;
    default:
      node_.emit(local_.timer_fired(timer, node_.now().steady));
  }
}

void Controller::State::disconnect(const Disconnected& event) {
  // The resources keep running, so this daemon rejoins as if it were its own successor.
  if (node_.is<InCluster>() && !departure_.is_leaving() && recorder_.saved()) {
    predecessor_.take_over(*recorder_.saved());
  }
  join_.disconnect(event);
}

void Controller::State::finish(const model::ActionOutcome& outcome) {
  if (outcome.call_id < FencingCoordinator::kFirstCall) {
    local_actions_.finished(outcome);
  } else if (outcome.call_id >= DeviceChecks::kFirstCall) {
    device_checks_.finished(outcome);
  } else if (auto ended = fencer_.agent_finished(outcome); ended && node_.is<InCluster>()) {
    node_.send(std::move(*ended));
  }
}

void Controller::State::take_started(const std::vector<std::string>& resources) {
  if (!node_.is<InCluster>()) {
    predecessor_.set_started(resources);
    return;
  }
  fencing_handler_.report_return(!resources.empty() || !migrations_.arriving().empty());
  local_actions_.probe_forgotten(resources);
}

void Controller::State::settle() {
  for (int turn = 0; turn < kMaxTurns && !node_.is<Terminated>(); ++turn) {
    attribute_handler_.advance();
    for (const Event& request : clients_.release_held()) {
      dispatch(request);
    }
    storage_.store(authority_.is_store_lost());
    attributes_.send_due();
    watchdog_.follow_maintenance();
    departure_.advance();
    if (node_.is<Terminated>()) {
      return;
    }
    remotes_.review();
    if (replica_.take_new_doubt()) {
      dc_.replan();
    }
    dc_.hold_starts(deadlines_.is_any_uncertain());
    if (node_.is<InCluster>() && node_.synced() && !departure_.has_departed()) {
      fencer_.advance();
    }
    device_checks_.advance();
    if (node_.is_dc()) {
      const QuorumInfo quorum_info = authority_.expected_quorum_info();
      dc_.lead(quorum_info, authority_.silent_hosts(), node_.is<LocalShutdown>());
    } else {
      dc_.resign();
    }
    for (const std::string& instance : records_.advance(departure_.is_leaving())) {
      node_.emit(local_.changed(instance, node_.now().steady));
    }
    data_.advance();
    unit_guards_.advance();
    recorder_.save();
    storage_.review_lagging();
    clients_.answer_stored(storage_);
    clients_.answer_idle();
    std::vector<std::string> payloads = transport_.take();
    if (payloads.empty() || !node_.is<LocalShutdown>()) {
      for (std::string& payload : payloads) {
        node_.emit(Broadcast{std::move(payload)});
      }
      return;
    }
    for (const std::string& payload : payloads) {
      deliver(node_.self().id, payload);
    }
  }
}

void Controller::State::publish_service_status() {
  if (node_.is<Terminated>()) {
    return;
  }
  if (std::string text = departure_.condition(); text != condition_) {
    condition_ = text;
    node_.emit(SetServiceStatus{std::move(text)});
  }
}

}  // namespace mainstay::controller
