// SPDX-License-Identifier: Apache-2.0
// Events in, effects out: what each event means first, then settle() does what follows from it.
#include "core/controller/controller.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/history.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"
#include "core/controller/remote_policy.h"
#include "core/model/attribute_delay.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

constexpr Duration kShortestSilence{5'000};                    ///< that makes the status stale
constexpr Duration kLongestDampening = std::chrono::days{30};  ///< fits 32 bits on the wire
constexpr int kMaxTurns = 10'000;  ///< of settle(); only standing alone ever needs more than one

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
  return fired != nullptr ? fired->timer == deadline || fired->timer == remote_deadline
                          : std::holds_alternative<ViewChanged>(event) ||
                                std::holds_alternative<Disconnected>(event) ||
                                std::holds_alternative<HandingOver>(event);
}

}  // namespace

Controller::Controller(model::Node self, cib::Document stored, std::string instance_id,
                       Planner planner, int level, const cib::Accepted& accepted)
    : state_(std::make_unique<State>(std::move(self), Replica(std::move(stored), accepted),
                                     std::move(instance_id),
                                     planner ? std::move(planner) : real_planner(), level)) {}
Controller::Controller(Controller&&) noexcept = default;
Controller& Controller::operator=(Controller&&) noexcept = default;
Controller::~Controller() = default;

std::vector<Effect> Controller::handle(const Event& event, Now now) {
  return state_->handle(event, now);
}
const cib::Document& Controller::cib() const {
  return state_->cib();
}
void Controller::explain_with(Explainer explain) {
  state_->explain_with(explain);
}
void Controller::plan_in_background(std::size_t above_elements) {
  state_->plan_in_background(above_elements);
}

void Controller::rest() {
  state_->rest();
}

ClusterInfo Controller::info() const {
  return state_->info();
}

bool Controller::is_in_contact(TimePoint now, Duration patience) const {
  return state_->is_in_contact(now, patience);
}

bool Controller::expects_migration() const {
  return state_->expects_migration();
}

bool Controller::has_done(const std::string& once) const {
  return state_->has_done(once);
}

std::vector<model::MonitorTimes> Controller::monitor_times() const {
  return state_->monitor_times();
}

Controller::State::State(model::Node self, Replica stored, std::string instance_id, Planner planner,
                         int level)
    : Context(std::move(self), std::move(stored)),
      instance_(std::move(instance_id)),
      transition_uuid_(uuid_of(instance_)),
      level_(level),
      fencer_(*this),
      dc_(*this, fencer_, std::move(planner), transition_uuid_),
      on_disk_(disk_copy()) {}

std::vector<Effect> Controller::State::handle(const Event& event, Now now) {
  out_.clear();
  if (is<Gone>()) {
    return {};
  }
  now_ = now;
  if (depends_on_all_messages(event)) {
    receive_deferred(true);
    if (is<Gone>()) {
      return std::exchange(out_, {});
    }
  }
  std::visit([this](const auto& what) { on(what); }, event);
  const bool is_from_link =
      std::holds_alternative<LinkFrame>(event) || std::holds_alternative<LinkClosed>(event);
  if (is_from_link &&
      is<InCluster>()) {  // These come by the thousand, and change no replicated state.
    for (std::string& payload : transport_.take()) {
      emit(Broadcast{std::move(payload)});
    }
    return std::exchange(out_, {});
  }
  settle();
  receive_deferred(false);
  tell_condition();
  record_progress();
  if (is_idle() && !cib().is_at_rest()) {
    emit(Settled{});
  }
  return std::exchange(out_, {});
}

void Controller::State::settle() {
  for (int turn = 0; turn < kMaxTurns && !is<Gone>(); ++turn) {
    take_held_requests();
    store_configuration();
    tell_attributes();
    follow_maintenance();
    ask_to_leave();
    say_farewell();
    if (is<Gone>()) {
      return;
    }
    review_remotes();
    if (is<InCluster>() && synced()) {
      fencer_.advance();
    }
    if (is_dc()) {
      const Facts facts = wanted_facts();
      dc_.lead(facts, silent_hosts(), is<Solo>());
    } else {
      dc_.resign();
    }
    save_restart_record();
    answer_stored_changes();
    answer_idle();
    const std::vector<std::string> payloads = transport_.take();
    if (payloads.empty()) {
      return;
    }
    if (!is<Solo>()) {
      for (const std::string& payload : payloads) {
        emit(Broadcast{payload});
      }
      return;
    }
    for (const std::string& payload : payloads) {
      deliver(self_.id, payload);
    }
  }
}

void Controller::State::on(const Disconnected& event) {
  if (auto* solo = std::get_if<Solo>(&phase_)) {
    solo->view.reset();
    return;
  }
  const auto* joining = std::get_if<Joining>(&phase_);
  std::optional<Missed> missed =
      joining != nullptr && view_.hosts.size() == 1 ? joining->missed : std::nullopt;
  if (!missed && was_in_cluster_ && view_.hosts.size() > 1 && event.until_missed > Duration{0}) {
    missed = {.stop_at = now_.steady + event.until_missed / 2,
              .started_elsewhere = now_.steady + event.until_missed};
  }
  if (missed) {
    emit(ArmTimer{outage, missed->stop_at});
  }
  note(LogLevel::error, "corosync_lost",
       "lost the connection to corosync; resources keep running for now",
       {{"reason", event.reason}});
  prepare_reconnection();
  phase_ = Outside{missed};
  behind_ = false;
  note_delivery();
  disks_.clear();
  view_ = {};
  transport_.clear();
  replica_.forget_cluster();
  begin_departure_anew();
  emit(local_.abandon());
  refuse_all("mainstayd lost the connection to corosync (" + event.reason + ")");
  emit(CancelTimer{sync_watch});
  if (departure_) {
    go_solo();
  }
}

/// Orders in what is heard next may be void by now: the others went on.
void Controller::State::on(const Resumed&) {
  if (!is<Outside>() && !is<Solo>()) {
    note(LogLevel::warning, "daemon_stalled",
         "mainstayd was stalled; it runs no actions until it has caught up with the cluster");
    behind_ = true;
    send_barrier();
  }
}

void Controller::State::send_barrier() {
  barrier_ = ++echoes_;
  send(Echo{barrier_});
}

void Controller::State::on(const Restarted& event) {
  predecessor_ = decode_restart_record(event.record);
  predecessor_saved_ = event.saved;
  arriving_ = std::exchange(predecessor_->arriving, {});
  migrations_.merge(std::exchange(predecessor_->migrations, {}));
  inherited_remotes_ = std::exchange(predecessor_->shared_idle_remotes, {});
  inherited_ring_ = predecessor_->ring;
}

void Controller::State::on(const StoreLost&) {
  store_lost_ = true;
}

/// While corosync forms no ring, it reports nothing. Only a message that does not return shows it.
void Controller::State::on(const Tick&) {
  // A watchdog depends on heartbeats in every phase, and 0.2.0 accepts them.
  const bool feeds_watchdog = attributes_.value(fencing::kWatchdogAttribute).has_value();
  const bool is_wanted =
      is<InCluster>() ? replica_.supports(feeds_watchdog ? Feature::fencing : Feature::heartbeats)
                      : feeds_watchdog && (is<Joining>() || is<Receiving>());
  if (is_wanted && !heartbeat_sent_) {
    heartbeat_sent_ = now_;
    send(Echo{++echoes_});
    arm(heartbeat_overdue, std::max(view_.gathering, kShortestSilence));
  }
}

/// A node that is alone takes no part in the cluster, whatever corosync reports.
bool Controller::State::is_in_contact(TimePoint now, Duration patience) const {
  return !is<Solo>() && (!heartbeat_sent_ || now - heartbeat_sent_->steady <= patience);
}

void Controller::State::note_delivery() {
  if (std::exchange(heartbeat_sent_, std::nullopt)) {
    emit(CancelTimer{heartbeat_overdue});
  }
  if (std::exchange(stale_, false)) {
    note(LogLevel::notice, "corosync_responds", "corosync is delivering messages again");
  }
}

void Controller::State::note_silence() {
  stale_ = heartbeat_sent_.has_value();
  if (stale_) {
    note(LogLevel::error, "corosync_silent",
         "corosync is not delivering messages; membership, quorum and resource states may be out "
         "of date");
  }
}

void Controller::State::on(const OperationFinished& event) {
  if (event.outcome.call_id >= FencingCoordinator::kFirstCall) {
    std::optional<FenceStepEnded> ended = fencer_.agent_finished(event.outcome);
    if (ended && is<InCluster>()) {
      send(std::move(*ended));
    }
    return;
  }
  std::vector<Effect> effects;
  std::optional<OperationResult> result = local_.finished(event.outcome, now_.steady, effects);
  emit(std::move(effects));
  // A live migration does not need the target's agent. "Not installed" would count as stopped.
  if (result && is_probe(result->action) && result->rc == model::kOcfErrInstalled &&
      arriving_.contains(result->action.resource)) {
    result->status = model::OperationStatus::done;
    result->rc = model::kOcfErrGeneric;
  }
  // Only the cluster's plan ensures that the action follows the end of the migration.
  if (result && is<InCluster>() && result->action.interval == Duration{0} &&
      result->action.task != "notify" &&
      is_expected(*result, cib::expected_rc(result->action.key))) {
    record_may_differ_ = arriving_.erase(result->action.resource) > 0 || record_may_differ_;
  }
  if (result && (is<InCluster>() || is<Solo>())) {
    if (!replica_.supports(Feature::full_history)) {
      result->kinds.reset();
    }
    send_result(std::move(*result), local_.awaited());
  }
}

void Controller::State::on(const ResourceChanged& event) {
  emit(local_.changed(event.resource, now_.steady));
}

/// No plan probes a deleted resource whose history was erased, by a join or by a refresh.
void Controller::State::on(const StartedHere& event) {
  if (!is<InCluster>()) {
    started_earlier_ = event.resources;
    return;
  }
  report_return(!event.resources.empty() || !arriving_.empty());
  if (!replica_.supports(Feature::lasting_evidence) && cib::may_hide_resources(cib())) {
    probe_hidden(event.resources);
  }
  for (const std::string& resource : cib::undefined_resources(cib(), event.resources)) {
    if (cib::has_history(cib(), self_.name, resource)) {
      continue;
    }
    emit(local_.order(probe_of_started(resource, self_.name, "0:0:7:" + transition_uuid_),
                      now_.steady));
  }
}

/// A cluster with an earlier release keeps no evidence of erased history. Its DC does not act on a
/// resource that has an action in flight, and the empty edit makes it plan again.
void Controller::State::probe_hidden(const std::vector<std::string>& started) {
  constexpr std::uint64_t kFirstKey = 1'000'000;  // RemoteSessions uses the lower ones.
  RunActions run;
  for (const std::string& resource : started) {
    if (!cib::has_history(cib(), self_.name, resource)) {
      run.actions.push_back(
          probe_of_started(resource, self_.name,
                           formatted("{}:0:7:{}", kFirstKey + ++own_probes_, transition_uuid_)));
    }
  }
  if (!run.actions.empty()) {
    send(std::move(run));
    send(EditCib{0, {}, {"mainstayd", "root", self_.name}});
  }
}

/// A failure may still be on its way to the CIB, so the next heartbeat triggers a second look.
void Controller::State::on(const AgentsChanged&) {
  forget_missing_agents();
  agents_changed_before_ = echoes_ + 1;
}

/// The resources whose agents were missing are probed again.
void Controller::State::forget_missing_agents() {
  cib::Change forget = synced() ? cib::forget_not_installed(cib(), self_.name) : cib::Change{};
  if (!forget.empty()) {
    send(EditCib{0, std::move(forget), {"mainstayd", "root", self_.name}});
  }
}

void Controller::State::on(const AttributeSet& event) {
  if (!attributes_.set(event.update, now_.steady)) {
    note(LogLevel::warning, "too_many_attributes",
         "cannot set a transient node attribute: this node has too many attributes",
         {{"name", event.update.name}});
  }
  if (event.update.name == fencing::kWatchdogAttribute) {
    record_watchdog();
  }
}

/// While the cluster's state is not here it is not known what it knows.
void Controller::State::tell_attributes() {
  if (!synced()) {
    return;
  }
  const auto known = [this](const std::string& name) {
    return replica_.latest_attribute(self_.name, name);
  };
  for (model::AttributeUpdate& update :
       attributes_.due(now_.steady, known, replica_.supports(Feature::shared_dampening))) {
    send(NodeAttribute{self_.name, std::move(update.name), std::move(update.value), 0,
                       update.is_private, std::min(update.dampening, kLongestDampening)});
  }
  const auto next = attributes_.next();
  if (next && next != attributes_armed_) {
    emit(ArmTimer{attributes, *next});
  }
  attributes_armed_ = next;
}

void Controller::State::on(const TimerFired& event) {
  switch (event.timer) {
    case attributes:
    case plan_timer:
    case lost_daemon:
    case silent_host:
    case fence_delay:
    case fence_deadline:
    case dampening:
    case answer_deadline:
      break;  // settle() looks what is due
    case recheck:
      fencer_.end_pauses();
      dc_.recheck_due();
      break;
    case fence_retry:
      dc_.replan();
      break;
    case remote_review:
      remotes_.review_due();
      break;
    case remote_deadline:
      remote_deadlines_.expire();
      break;
    case remote_heartbeat:
      beat_remotes();
      break;
    case result_batch:
      transport_.close_batch();
      break;
    case late_record:
      is_record_late_ = false;
      record_may_differ_ = true;
      break;
    case store_watch:
      watch_disks();
      break;
    case heartbeat_overdue:
      note_silence();
      break;
    case sync_watch:
      sync_overdue();
      break;
    case listen:
      offer_when_met();
      break;
    case outage:
      judge_outage();
      break;
    case departure:
      note_departure();
      break;
    case escalation:
      leave("the graceful shutdown timed out (shutdown-escalation)");
      break;
    case deadline:
      dc_.give_up_overdue();
      break;
    case store:
      storing_.reset();
      break;
    default:
      emit(local_.timer_fired(event.timer, now_.steady));
  }
}

/// What is acknowledged is to last: while it is open whose state is the cluster's, requests wait.
template <class Request>
bool Controller::State::accept(const Request& event) {
  if (is<Outside>() || is<Solo>()) {
    emit(Reply{event.request,
               fail(Errc::unavailable,
                    "mainstayd on this node is not connected to corosync. Check 'systemctl status "
                    "corosync'"),
               {}});
  } else if (clients_.full()) {
    emit(Reply{
        event.request,
        fail(Errc::limit_exceeded, "mainstayd has too many pending requests. Try again later"),
        {}});
  } else if (!synced()) {
    clients_.hold(event.request, event);
  } else {
    return true;
  }
  return false;
}

void Controller::State::refuse_all(const std::string& why) {
  emit(clients_.lost(why));
  emit(clients_.refuse_held(why));
}

void Controller::State::take_held_requests() {
  if (synced()) {
    for (const Event& request : clients_.release()) {
      std::visit([this](const auto& what) { on(what); }, request);
    }
  }
}

/// By the lists of the cluster's configuration, which is known once a request is accepted.
bool Controller::State::permitted(std::uint64_t request, const Status& allowed) {
  if (!allowed) {
    emit(Reply{request, allowed.error(), {}});
  }
  return allowed.has_value();
}

void Controller::State::on(const ChangeCib& event) {
  const auto changed = [&] {
    cib::Document copy = cib();
    static_cast<void>(copy.apply(event.change, event.origin, now_.wall));
    return copy;
  };
  if (accept(event) && permitted(event.request, cib::may_apply(cib(), event.change, event.user)) &&
      permitted(event.request, check_new_remotes(changed))) {
    clients_.sent(event.request);
    send(EditCib{event.request, event.change, event.origin, event.once});
  }
}

void Controller::State::on(const ReplaceCib& event) {
  const auto changed = [&] { return cib::Document::parse(event.xml, "the new CIB"); };
  if (accept(event) && permitted(event.request, cib::may_replace(cib(), event.xml, event.user)) &&
      permitted(event.request, check_new_remotes(changed))) {
    clients_.sent(event.request);
    send(SwapCib{event.request, event.xml, event.origin});
  }
}

namespace {

/// The update's own delay, or else the longest one that a node has set for the attribute.
Duration dampening_of(const model::AttributeUpdate& update, const Replica& replica) {
  Duration delay = update.dampening;
  if (delay > Duration{0}) {
    return delay;
  }
  for (const auto& [node, attributes] : replica.private_attributes()) {
    if (const auto set = attributes.find(model::delay_attribute(update.name));
        set != attributes.end()) {
      delay = std::max(delay, cib::parse_duration(set->second).value_or(Duration{0}));
    }
  }
  return delay;
}

/// The values that wait for their dampening to end.
model::PrivateAttributes dampened_attributes(const Replica& replica) {
  model::PrivateAttributes attributes;
  for (const auto& [name, held] : replica.dampened()) {
    for (const auto& [node, value] : held.values) {
      if (value) {
        attributes[node][name] = cib::counted_value(*value, replica.attribute(node, name));
      }
    }
  }
  return attributes;
}

}  // namespace

void Controller::State::on(const ChangeAttribute& event) {
  if (!accept(event)) {
    return;
  }
  const std::string& node = event.node.empty() ? self_.name : event.node;
  // A node_state would make the scheduler take an unseen remote node for clean.
  if (replica_.is_remote(node) && replica_.remote(node) == nullptr) {
    emit(Reply{event.request,
               fail(Errc::unavailable,
                    "remote node " + node + " is offline. Set a permanent attribute instead"),
               {}});
    return;
  }
  if (!replica_.is_remote(node) && !cib::lists_node(cib(), node)) {
    emit(Reply{event.request, fail(Errc::not_found, "the cluster has no node named " + node), {}});
    return;
  }
  if (!permitted(event.request,
                 cib::may_set_attribute(cib(), node, event.update.name, event.user))) {
    return;
  }
  model::AttributeUpdate update = event.update;
  update.dampening = std::min(dampening_of(update, replica_), kLongestDampening);
  const bool is_dampened = update.dampening > Duration{0};
  const bool cluster_dampens = replica_.supports(Feature::shared_dampening) && !update.is_private &&
                               !replica_.is_private(update.name);
  // An agent repeats its value in every monitor, which must not restart the delay.
  const bool is_repeated = replica_.latest_attribute(node, update.name) == update.value;
  const bool is_own = node == self_.name;
  if (is_dampened && (is_repeated || (is_own && !cluster_dampens))) {
    if (is_own) {
      on(AttributeSet{update});
    }
    emit(Reply{event.request, std::nullopt, "the value is written after the dampening delay"});
    return;
  }
  clients_.sent(event.request);
  send(NodeAttribute{node, update.name, update.value, event.request, update.is_private,
                     cluster_dampens ? update.dampening : Duration{0}});
}

void Controller::State::on(const AwaitIdle& event) {
  if (accept(event)) {
    clients_.await_idle(event.request, replica_.position());
  }
}

void Controller::State::on(const RequestFencing& event) {
  if (accept(event)) {
    request_fencing(event);
  }
}

void Controller::State::on(const ConfirmFencing& event) {
  if (accept(event) && permitted(event.request, cib::may_fence(cib(), event.target, event.user))) {
    confirm_fencing(event);
  }
}

void Controller::State::on(const ForgetFencings& event) {
  if (!accept(event)) {
    return;
  }
  std::set<std::string> targets{event.target};
  if (event.target.empty()) {
    targets.clear();
    for (const fencing::PastFencing& past : replica_.past_fencings()) {
      targets.insert(past.target);
    }
  }
  for (const std::string& target : targets) {
    if (!permitted(event.request, cib::may_fence(cib(), target, event.user))) {
      return;
    }
  }
  forget_fencings(event);
}

void Controller::State::on(const ClientGone& event) {
  clients_.forget(event.request);
}

void Controller::State::answer_idle() {
  if (!synced() || !replica_.report().idle || !replica_.in_flight().empty() ||
      !replica_.fencings().empty()) {
    return;
  }
  std::string blocked;
  for (const std::string& sentence : replica_.report().blocked) {
    blocked += (blocked.empty() ? "" : "\n") + sentence;
  }
  emit(clients_.idle(replica_.report().position, blocked));
}

bool Controller::State::is_idle() const {
  return synced() && replica_.report().idle && replica_.in_flight().empty() &&
         replica_.fencings().empty() && replica_.report().position == replica_.position();
}

bool Controller::State::synced() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  return is<Solo>() ||
         (cluster != nullptr && !behind_ && (!cluster->admission || cluster->admission->overdue));
}

ClusterInfo Controller::State::info() const {
  ClusterInfo info;
  info.self = self_;
  info.connected = is<Joining>() || is<Receiving>() || is<InCluster>();
  info.synced = is<InCluster>();
  info.level = replica_.level();
  info.may_restart = may_restart();
  info.view = view_;
  info.view.quorate = view_.quorate && silent_hosts().empty();
  const auto name = [this](auto& nodes) {
    for (model::Node& node : nodes) {
      node.name = name_of(node.id);
    }
  };
  name(info.view.members);
  name(info.view.hosts);
  name(info.view.configured);
  if (synced() && !replica_.standing().empty()) {
    info.dc = name_of(replica_.standing().front());
  }
  info.idle = is_idle();
  for (const auto& [key, action] : replica_.in_flight()) {
    info.in_flight.push_back(describe(action));
  }
  for (const auto& [target, fencing] : replica_.fencings()) {
    info.fencings.push_back(fencing);
    info.in_flight.push_back("fence " + target);
  }
  info.past_fencings = replica_.past_fencings();
  info.blocked = replica_.report().blocked;
  if (const auto* solo = std::get_if<Solo>(&phase_); solo != nullptr && solo->missed) {
    info.blocked.push_back(condition());
  }
  info.notices = notices();
  info.defers_messages = !deferred_.empty();
  if (info.defers_messages) {
    info.blocked.emplace_back(
        "this node applies the latest changes when the scheduler has computed the next transition");
  }
  info.stale = stale_;
  info.private_attributes = replica_.private_attributes();
  info.dampened_attributes = dampened_attributes(replica_);
  return info;
}

std::vector<std::string> Controller::State::notices() const {
  std::vector<std::string> all = disks_.failures(self_.id, replica_);
  if (stale_) {
    const auto silence =
        std::chrono::round<std::chrono::seconds>(now_.steady - heartbeat_sent_->steady);
    all.insert(all.begin(),
               formatted("this status is stale: corosync has delivered no message for {} s, so "
                         "membership, quorum "
                         "and resource states may have changed. Check the cluster network",
                         silence.count()));
  }
  for (const auto& [id, member] : replica_.members()) {
    if (replica_.attribute(member.name, "shutdown")) {
      all.push_back(member.name + " is shutting down and is waiting for " + waits_for(member.name));
    }
    if (const auto offset = std::chrono::round<std::chrono::seconds>(clocks_.offset(id));
        offset.count() != 0) {
      all.push_back(formatted(
          "the clock of {} is {} s {} this node's clock. Check time synchronization", member.name,
          std::chrono::abs(offset).count(), offset.count() > 0 ? "ahead of" : "behind"));
    }
  }
  for (std::string& notice : remote_notices(replica_)) {
    all.push_back(std::move(notice));
  }
  for (const model::Node& member : view_.members) {
    if (std::ranges::count(too_old_, member.id) > 0) {
      all.push_back(name_of(member.id) +
                    " cannot join: its release does not support the remote nodes or bundles of "
                    "this cluster. Upgrade it");
    }
  }
  if (store_lost_ && is<InCluster>()) {
    all.emplace_back(
        "the stored configuration of this node was damaged, so the configuration in use may be "
        "outdated. Start the other nodes");
  }
  if (!not_stored_.empty()) {
    all.push_back("this node cannot write the configuration to disk and is retrying: " +
                  not_stored_);
  }
  if (!lagging_.empty()) {
    all.push_back("waiting for " + join(lagging_, ", ") + " to write the configuration to disk");
  }
  return all;
}

void Controller::State::tell_condition() {
  if (is<Gone>()) {
    return;
  }
  if (std::string text = condition(); text != condition_) {
    condition_ = text;
    emit(Condition{std::move(text)});
  }
}

std::string Controller::State::condition() const {
  if (const auto* solo = std::get_if<Solo>(&phase_); solo != nullptr && solo->missed) {
    return (solo->late ? "Corosync is down and resources did not stop in time: they may also be "
                         "active on other nodes (split brain), which only fencing prevents. Stop "
                         "them manually or power off this node. Waiting for "
                       : "Corosync is down: stopping local resources because other nodes will take "
                         "them over. Waiting for ") +
           waits_for(self_.name);
  }
  if (departure_) {
    return "Leaving the cluster, waiting for " + waits_for(self_.name);
  }
  return is<InCluster>() ? "In the cluster" : is<Outside>() ? "Waiting for corosync" : "Joining";
}

}  // namespace mainstay::controller
