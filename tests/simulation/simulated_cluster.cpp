// SPDX-License-Identifier: Apache-2.0
// See simulated_cluster.h.
#include "tests/simulation/simulated_cluster.h"

#include <algorithm>
#include <utility>

#include "core/cib/accepted.h"
#include "core/controller/packed_messages.h"
#include "core/controller/transport.h"
#include "core/fencing/device.h"

namespace mainstay::simulation {
namespace {

constexpr std::size_t kTrace = 4000;
/// After a change of members what was ordered before may still begin; rules are judged after this.
constexpr Duration kCalm{2'000};
constexpr Duration kBoot{4'000};
/// A daemon notices that it stood still for so long.
constexpr Duration kNoticedPause{7'000};
/// What was ordered so long before a pause ended is no longer wanted; a ring may carry on after
/// less.
constexpr Duration kOldOrder{10'000};
constexpr Duration kPauseIsOver{60'000};
/// In the answer to a change that may not last.
constexpr std::string_view kNotForCertain = "the change is lost if";
/// In the log of a cluster that no longer waits for those who may know newer changes.
constexpr std::string_view kGoesOn = "unsynced_nodes_ignored";

/// Another host counts lives otherwise.
bool same_view(const model::View& one, const model::View& other) {
  return one.ring_seq == other.ring_seq && one.quorate == other.quorate &&
         std::equal(one.members.begin(), one.members.end(), other.members.begin(),
                    other.members.end(), [](const auto& a, const auto& b) { return a.id == b.id; });
}

}  // namespace

SimulatedCluster::SimulatedCluster(Options options)
    : options_(std::move(options)), generator_(options_.seed) {
  now_.wall = WallTime{Duration{1'700'000'000'000}};
  for (std::uint32_t id = 1; id <= options_.nodes; ++id) {
    hosts_[id].disk = options_.cib;
  }
}

void SimulatedCluster::tell(const std::string& what) {
  trace_.push_back(std::to_string(now_.steady.time_since_epoch().count()) + " " + what);
  if (trace_.size() > kTrace) {
    trace_.pop_front();
  }
}

std::string SimulatedCluster::trace() const {
  std::string text = "seed " + std::to_string(options_.seed) + "\n";
  for (const std::string& line : trace_) {
    text += line + "\n";
  }
  return text;
}

void SimulatedCluster::violate(const std::string& what) {
  tell("VIOLATION " + what);
  if (violations_.size() < 5) {
    violations_.push_back(std::to_string(now_.steady.time_since_epoch().count()) + " " + what);
  }
}

void SimulatedCluster::at(Duration delay, std::function<void()> run) {
  queue_.push({now_.steady + delay, ++sequence_, std::move(run)});
}

void SimulatedCluster::on_host(Duration delay, std::uint32_t id, std::function<void(Host&)> run) {
  const std::uint64_t incarnation = hosts_[id].incarnation;
  at(delay, [this, id, incarnation, run = std::move(run)] {
    Host& host = hosts_[id];
    if (host.controller && host.incarnation == incarnation) {
      run(host);
    }
  });
}

void SimulatedCluster::give(std::uint32_t id, const controller::Event& event) {
  Host& host = hosts_[id];
  if (!host.controller) {
    return;
  }
  if (host.frozen) {
    host.missed.push_back(event);
    return;
  }
  Now local = now_;
  local.wall += host.clock_ahead;
  for (const controller::Effect& effect : host.controller->handle(event, local)) {
    if (std::holds_alternative<controller::ResetHost>(effect)) {
      at(Duration{0}, [this, id] { switch_power(node_name(id), "reboot"); });
    }
    if (const auto* plan = std::get_if<controller::ComputePlan>(&effect)) {
      compute_plan(id, *plan);
    }
    perform(id, effect);
  }
  check(id);
}

void SimulatedCluster::boot(std::uint32_t id) {
  Host& host = hosts_[id];
  if (host.controller) {
    return;
  }
  tell("boot " + node_name(id));
  ++host.incarnation;
  ++host.life;
  host.checked = {};
  cib::Document stored;
  if (!host.disk.empty()) {
    Result<cib::Document> parsed = cib::Document::parse(host.disk, "disk of " + node_name(id));
    if (!parsed) {
      violate("disk of " + node_name(id) + ": " + parsed.error().context);
    } else {
      stored = std::move(*parsed);
    }
  }
  const std::string name = options_.host_name.empty() ? node_name(id) : options_.host_name;
  host.controller.emplace(model::Node{id, name}, std::move(stored),
                          node_name(id) + "#" + std::to_string(host.incarnation), options_.planner,
                          host.level, cib::accepted_in(host.disk));
  if (host.store_lost && host.disk.empty()) {
    host.controller->handle(controller::StoreLost{}, now_);
  }
  if (!host.restart_record.empty()) {
    host.controller->handle(controller::Restarted{host.restart_record}, now_);
  }
  host.engine = true;
  host.no_daemon = false;
  host.had_quorum = false;
  regroup();
  if (options_.watchdog > Duration{0}) {
    set_attribute(id, {.name = fencing::kWatchdogAttribute,
                       .value = std::to_string(options_.watchdog.count()) + "ms"});
  }
}

/// Its watchdog is not fed from now on, unless that changes in time.
void SimulatedCluster::starve(std::uint32_t id) {
  const auto hungry = [](const Host& host) {
    return std::pair(host.frozen, host.without_quorum_since);
  };
  if (options_.watchdog > Duration{0} && hosts_[id].had_quorum) {
    on_host(options_.watchdog, id, [this, id, hungry, since = hungry(hosts_[id])](Host& host) {
      if (hungry(host) == since) {
        tell(node_name(id) + " is reset by its watchdog");
        switch_power(node_name(id), "reboot");
      }
    });
  }
}

void SimulatedCluster::boot_all() {
  for (const auto& [id, host] : hosts_) {
    boot(id);
  }
}

void SimulatedCluster::boot_unmet(std::uint32_t id, Duration time) {
  const int met = std::exchange(hosts_[id].group, -static_cast<int>(id));
  boot(id);
  at(time, [this, id, met] {
    tell(node_name(id) + " meets the others");
    hosts_[id].group = met;
    regroup();
  });
}

void SimulatedCluster::crash(std::uint32_t id) {
  Host& host = hosts_[id];
  if (!host.controller && !host.no_daemon) {
    return;
  }
  tell("crash " + node_name(id));
  end_controller(host);
  host.no_daemon = false;
  host.restart_record.clear();
  host.active.clear();
  host.promoted.clear();
  for (auto& [other, state] : hosts_) {
    state.missed_by.erase(id);  // after a new start it waits for nobody whom it has never seen
  }
  regroup();
}

void SimulatedCluster::end_controller(Host& host) {
  host.controller.reset();
  host.inbox.clear();
  host.outbox.clear();
  host.timers.clear();
  host.queues.clear();
  host.missed.clear();
  host.missed_by.clear();
  host.inbox_scheduled = host.outbox_scheduled = false;
  ++host.incarnation;
}

void SimulatedCluster::restart_daemon(std::uint32_t id) {
  tell("the daemon of " + node_name(id) + " is killed and back at once");
  end_controller(hosts_[id]);
  boot(id);
}

void SimulatedCluster::restart_unnoticed(std::uint32_t id) {
  --hosts_[id].life;  // boot() counts another one
  restart_daemon(id);
}

void SimulatedCluster::kill_daemon(std::uint32_t id, std::optional<Duration> back_after) {
  Host& host = hosts_[id];
  if (!host.controller || !host.engine) {
    return;
  }
  tell("the daemon of " + node_name(id) + " dies");
  end_controller(host);
  host.no_daemon = true;
  host.witnesses.clear();
  for (const auto& [other, state] : hosts_) {
    if (state.controller && state.group == host.group && state.controller->info().synced) {
      host.witnesses[other] = state.incarnation;
    }
  }
  regroup();
  if (back_after) {
    at(*back_after, [this, id] {
      if (hosts_[id].no_daemon) {
        boot(id);
      }
    });
  }
}

void SimulatedCluster::shut_down(std::uint32_t id) {
  tell("shut down " + node_name(id));
  give(id, controller::ShutdownRequested{});
}

void SimulatedCluster::stop_daemon(std::uint32_t id) {
  hosts_[id].stays = true;
  shut_down(id);
}

void SimulatedCluster::partition(const std::vector<std::set<std::uint32_t>>& groups) {
  tell("partition");
  forget_witnesses();
  int number = 1000;
  for (auto& [id, host] : hosts_) {
    host.group = ++number;
  }
  for (std::size_t index = 0; index < groups.size(); ++index) {
    for (const std::uint32_t id : groups[index]) {
      hosts_[id].group = static_cast<int>(index);
    }
  }
  regroup();
}

void SimulatedCluster::heal() {
  tell("heal");
  forget_witnesses();
  for (auto& [id, host] : hosts_) {
    host.group = 0;
  }
  regroup();
}

void SimulatedCluster::restart_engine(std::uint32_t id) {
  Host& host = hosts_[id];
  if (!host.controller || !host.engine) {
    return;
  }
  tell("engine of " + node_name(id) + " restarts");
  forget_witnesses();
  host.engine = false;
  host.inbox.clear();
  host.outbox.clear();
  give(id, controller::Disconnected{"restarted"});
  regroup();
  on_host(Duration{500} + jitter(3000), id, [this](Host& back) {
    back.engine = true;
    ++back.life;
    regroup();
  });
}

void SimulatedCluster::lose_engine(std::uint32_t id, Duration until_missed, Duration back_after) {
  tell("engine of " + node_name(id) + " dies");
  Host& host = hosts_[id];
  host.engine = false;
  host.inbox.clear();
  host.outbox.clear();
  for (const auto& [other, state] : hosts_) {
    if (other != id && state.controller && state.group == host.group) {
      host.missed_by.insert(other);
    }
  }
  give(id, controller::Disconnected{"it died", until_missed});
  at(until_missed, [this] { regroup(); });
  on_host(back_after, id, [this](Host& back) {
    back.engine = true;
    ++back.life;
    back.missed_by.clear();
    regroup();
  });
}

void SimulatedCluster::forget_witnesses() {
  for (auto& [id, host] : hosts_) {
    host.witnesses.clear();
  }
}

void SimulatedCluster::regroup() {
  ++ring_;
  std::map<int, std::vector<std::uint32_t>> groups;
  std::map<int, std::vector<model::Node>> rings;
  for (auto& [id, host] : hosts_) {
    if ((host.controller && host.engine) || host.no_daemon) {
      rings[host.group].push_back({id, name_in_views(id)});
    }
    if (host.controller && host.engine) {
      groups[host.group].push_back(id);
    }
  }
  for (const auto& [group, ids] : groups) {
    model::View view;
    view.ring_seq = ring_;
    view.hosts = rings[group];
    view.quorate = options_.two_node || 2 * view.hosts.size() > hosts_.size();
    for (const std::uint32_t id : ids) {
      view.members.push_back({{id, name_in_views(id)}, hosts_[id].life});
    }
    for (const auto& [id, host] : hosts_) {
      view.configured.push_back({id, name_in_views(id)});
    }
    view.gathering = options_.gathering;
    view.quorum = options_.quorum;
    for (const std::uint32_t id : ids) {
      hosts_[id].grouped_since = now_.steady;
      push(id, {.from = 0, .payload = {}, .view = view});
    }
  }
}

void SimulatedCluster::push(std::uint32_t id, Item item) {
  Host& host = hosts_[id];
  host.inbox.push_back(std::move(item));
  if (!host.inbox_scheduled) {
    host.inbox_scheduled = true;
    on_host(jitter(3), id, [this, id](Host&) { pump(id); });
  }
}

void SimulatedCluster::pump(std::uint32_t id) {
  Host& host = hosts_[id];
  host.inbox_scheduled = false;
  if (host.inbox.empty() || host.frozen) {
    return;
  }
  const Item item = std::move(host.inbox.front());
  host.inbox.pop_front();
  if (!host.inbox.empty()) {
    host.inbox_scheduled = true;
    on_host(jitter(2), id, [this, id](Host&) { pump(id); });
  }
  if (item.view) {
    if (item.view->quorate) {
      host.without_quorum_since.reset();
      host.had_quorum = true;
    } else if (!host.without_quorum_since) {
      host.without_quorum_since = now_.steady;
      starve(id);
    }
    give(id, controller::ViewChanged{*item.view});
  } else {
    note_order(host, item.payload);
    give(id, controller::MessageArrived{item.from, item.payload});
    host.order_given.reset();
  }
}

/// The first message of a host's send queue takes its place in the order of the host's group.
void SimulatedCluster::order_next(std::uint32_t id) {
  Host& host = hosts_[id];
  host.outbox_scheduled = false;
  if (host.outbox.empty() || !host.engine || order_stalled_) {
    return;
  }
  const std::string payload = std::move(host.outbox.front());
  host.outbox.pop_front();
  for (auto& [other, state] : hosts_) {
    if (state.controller && state.engine && state.group == host.group) {
      push(other, {.from = id, .payload = payload, .view = std::nullopt});
    }
  }
  if (!host.outbox.empty()) {
    host.outbox_scheduled = true;
    on_host(jitter(2), id, [this, id](Host&) { order_next(id); });
  }
}

void SimulatedCluster::drop_waiting(std::uint32_t id, std::uint64_t call_id) {
  Host& host = hosts_[id];
  for (auto& [resource, queue] : host.queues) {
    for (auto entry = queue.begin(); entry != queue.end(); ++entry) {
      if (entry->call_id == call_id && entry != queue.begin()) {
        queue.erase(entry);
        on_host(Duration{0}, id, [this, id, call = call_id](Host&) {
          model::ActionOutcome dropped;
          dropped.call_id = call;
          dropped.status = model::OperationStatus::cancelled;
          give(id, controller::OperationFinished{dropped});
        });
        return;
      }
    }
  }
}

void SimulatedCluster::write_disk(std::uint32_t id, const controller::StoreCib& store) {
  on_host(Duration{2} + jitter(20), id, [this, id, store](Host& host) {
    if (host.disk_state == Disk::stalled) {
      write_disk(id, store);
    } else if (host.disk_state == Disk::full) {
      give(id, controller::CibStored{store.version, fail(Errc::unavailable, "the disk is full")});
    } else {
      host.disk = store.text;
      give(id, controller::CibStored{store.version, std::nullopt});
    }
  });
}

void SimulatedCluster::damage_store(std::uint32_t id) {
  hosts_.at(id).disk.clear();
  hosts_.at(id).store_lost = true;
}

void SimulatedCluster::stall_order(bool stalled) {
  order_stalled_ = stalled;
  for (const auto& [id, host] : hosts_) {
    if (!host.outbox_scheduled) {
      order_next(id);
    }
  }
}

void SimulatedCluster::delay_plans(Duration time) {
  plan_time_ = time;
  for (const std::uint32_t id : up_hosts()) {
    hosts_[id].controller->plan_in_background(0);
  }
}

void SimulatedCluster::compute_plan(std::uint32_t id, const controller::ComputePlan& plan) {
  ++delayed_plans_;
  on_host(plan_time_, id, [this, id, plan](Host&) {
    plan.compute();
    give(id, controller::PlanComputed{plan.number});
  });
}

void SimulatedCluster::tick() {
  for (const auto& [id, host] : hosts_) {
    give(id, controller::Tick{});
  }
}

void SimulatedCluster::add_host() {
  hosts_[++options_.nodes].disk.clear();
  regroup();
}

void SimulatedCluster::let_go(std::uint32_t id) {
  Host& host = hosts_[id];
  tell(node_name(id) + " left");
  host.engine = false;  // it hears nothing more
  at(Duration{0}, [this, id, incarnation = host.incarnation] {
    if (hosts_[id].incarnation != incarnation) {
      return;
    }
    if (std::exchange(hosts_[id].stays, false)) {
      end_controller(hosts_[id]);
      hosts_[id].no_daemon = true;
      regroup();
    } else {
      crash(id);
    }
  });
}

void SimulatedCluster::arm_timer(std::uint32_t id, const controller::ArmTimer& arm) {
  Host& host = hosts_[id];
  host.timers[arm.timer] = arm.due;
  const Duration delay = std::max(Duration{0}, arm.due - now_.steady);
  on_host(delay, id, [this, id, timer = arm.timer, due = arm.due](Host& later) {
    const auto armed = later.timers.find(timer);
    if (armed != later.timers.end() && armed->second == due) {
      later.timers.erase(armed);
      give(id, controller::TimerFired{timer});
    }
  });
}

void SimulatedCluster::perform(std::uint32_t id, const controller::Effect& effect) {
  Host& host = hosts_[id];
  if (const auto* broadcast = std::get_if<controller::Broadcast>(&effect)) {
    ++broadcasts_;
    if (!host.engine) {
      return;
    }
    host.outbox.push_back(broadcast->payload);
    if (!host.outbox_scheduled) {
      host.outbox_scheduled = true;
      on_host(jitter(2), id, [this, id](Host&) { order_next(id); });
    }
  } else if (std::holds_alternative<controller::Settled>(effect)) {
    host.controller->rest();
  } else if (const auto* run = std::get_if<controller::RunAction>(&effect)) {
    check_order(id, run->request);
    auto& queue = host.queues[run->request.resource];
    queue.push_back(run->request);
    if (queue.size() == 1) {
      begin_action(id, run->request.resource);
    }
  } else if (const auto* cancel = std::get_if<controller::CancelAction>(&effect)) {
    drop_waiting(id, cancel->call_id);
  } else if (std::holds_alternative<controller::ListStarted>(effect)) {
    on_host(Duration{0}, id, [this, id](Host& later) {
      give(id, controller::StartedHere{{later.active.begin(), later.active.end()}});
    });
  } else if (const auto* arm = std::get_if<controller::ArmTimer>(&effect)) {
    arm_timer(id, *arm);
  } else if (const auto* disarm = std::get_if<controller::CancelTimer>(&effect)) {
    host.timers.erase(disarm->timer);
  } else if (const auto* store = std::get_if<controller::StoreCib>(&effect)) {
    write_disk(id, *store);
  } else if (const auto* save = std::get_if<controller::SaveRestartRecord>(&effect)) {
    host.restart_record = save->record;
  } else if (const auto* answer = std::get_if<controller::Reply>(&effect)) {
    if (!replies_.emplace(answer->request, *answer).second) {
      violate("request " + std::to_string(answer->request) + " was answered twice");
    }
    check_answer(host, *answer);
  } else if (std::holds_alternative<controller::KeepAside>(effect)) {
    ++kept_aside_;
  } else if (std::holds_alternative<controller::Left>(effect)) {
    let_go(id);
  } else if (const auto* line = std::get_if<controller::Note>(&effect)) {
    tell(node_name(id) + ": " + line->message + " " + render_fields(line->fields));
    if (line->event == kGoesOn) {
      accepted_.clear();
    }
  }
}

void SimulatedCluster::begin_action(std::uint32_t id, const std::string& resource) {
  Host& host = hosts_[id];
  const model::ActionRequest request = host.queues[resource].front();
  if (request.action == "start") {
    check_start(id, resource);
  }
  const model::ActionOutcome outcome = outcome_of(host, request);
  tell(node_name(id) + " runs " + request.action + " " + resource + " -> " +
       std::to_string(outcome.exit_code));
  ++runs_[resource + " " + request.action];
  on_host(outcome.took, id, [this, id, resource, request, outcome](Host& later) {
    if ((outcome.status == model::OperationStatus::done && outcome.exit_code == 0) ||
        behaviour_of(resource).is_mute) {
      take_effect(later, request);
    } else if (const Duration late = behaviour_of(resource).late; late > Duration{0}) {
      at(late,
         [this, request] { switch_power(request.meta.at(agent::kTargetMeta), request.action); });
    }
    if (!later.controller) {
      return;  // The node has switched itself off.
    }
    auto& queue = later.queues[resource];
    queue.pop_front();
    if (!queue.empty()) {
      begin_action(id, resource);
    }
    give(id, controller::OperationFinished{outcome});
  });
}

/// A device's resource is named after its target while it fences.
void SimulatedCluster::switch_power(const std::string& node, const std::string& action) {
  for (auto& [number, host] : hosts_) {
    const std::uint32_t id = number;  // a lambda cannot take the binding itself
    if (node_name(id) == node) {
      ++host.switched;
      if (action != "on") {
        host.frozen = false;
        crash(id);
      }
      if (action != "off" && !host.controller) {
        at(kBoot + jitter(3'000), [this, id, switched = host.switched] {
          if (hosts_[id].switched == switched) {
            boot(id);
          }
        });
      }
    }
  }
}

void SimulatedCluster::take_effect(Host& host, const model::ActionRequest& request) {
  const std::string& resource = request.resource;
  if (const auto target = request.meta.find(agent::kTargetMeta);
      request.agent.standard == "stonith" && target != request.meta.end()) {
    const bool asks = request.action == "list" || request.action == "status";
    if (!asks && !behaviour_of(resource).lies) {
      switch_power(target->second, request.action);
    }
    return;
  }
  if (request.action == "start") {
    host.active.insert(resource);
  } else if (request.action == "stop") {
    host.active.erase(resource);
    host.promoted.erase(resource);
  } else if (request.action == "promote") {
    host.promoted.insert(resource);
  } else if (request.action == "demote") {
    host.promoted.erase(resource);
  } else if (request.action == "migrate_from") {  // until then it lives at its source
    for (auto& [other, state] : hosts_) {
      state.active.erase(resource);
    }
    host.active.insert(resource);
  }
}

const Behaviour& SimulatedCluster::behaviour_of(const std::string& resource) {
  const auto own = behaviours_.find(resource);
  return own == behaviours_.end() ? behaviours_[""] : own->second;
}

model::ActionOutcome SimulatedCluster::outcome_of(Host& host, const model::ActionRequest& request) {
  const Behaviour& behaviour = behaviour_of(request.resource);
  model::ActionOutcome outcome;
  outcome.call_id = request.call_id;
  const auto spread =
      static_cast<std::uint64_t>((behaviour.longest - behaviour.shortest).count()) + 1;
  outcome.took = behaviour.shortest + jitter(spread);
  if (request.action == "monitor") {
    const int running = host.promoted.contains(request.resource) ? 8 : 0;
    outcome.exit_code = host.active.contains(request.resource) ? running : 7;
  }
  const bool probe = request.action == "monitor" && request.interval == Duration{0};
  if (request.action == "stop") {
    if (random(100) < static_cast<std::uint64_t>(behaviour.stop_fail_percent)) {
      outcome.exit_code = 1;
    }
  } else if (!probe) {
    if (random(100) < static_cast<std::uint64_t>(behaviour.hang_percent)) {
      outcome.took = request.timeout;
      outcome.exit_code = 1;
      outcome.status = model::OperationStatus::timed_out;
    } else if (random(100) < static_cast<std::uint64_t>(behaviour.fail_percent)) {
      outcome.exit_code = 1;
    }
  }
  if (behaviour.is_mute) {
    outcome.took = request.timeout;
    outcome.exit_code = 1;
    outcome.status = model::OperationStatus::timed_out;
  }
  if (request.meta.contains(agent::kExpectsOffMeta)) {
    outcome.exit_code = 1;  // these devices report no power state; the generated simulation's do
  }
  if (behaviour.judge) {
    behaviour.judge(request, outcome);
  }
  return outcome;
}

bool SimulatedCluster::has_witness(const Host& host) const {
  return std::any_of(host.witnesses.begin(), host.witnesses.end(), [this](const auto& witness) {
    const Host& state = hosts_.at(witness.first);
    return state.controller && state.incarnation == witness.second;
  });
}

void SimulatedCluster::check_answer(const Host& host, const controller::Reply& answer) {
  const auto marked = marked_.find(answer.request);
  if (marked == marked_.end()) {
    return;
  }
  const std::string& name = marked->second.name;
  tell(name + " is answered: " + (answer.error ? answer.error->context : answer.detail));
  if (!answer.error && host.disk.find(name) == std::string::npos) {
    violate(name + " is acknowledged and not on disk");
  }
  // Of two nodes each may go on alone, and what one accepts then the other never hears.
  const bool by_most = 2 * host.controller->info().view.members.size() > hosts_.size();
  if (!answer.error && by_most && answer.detail.find(kNotForCertain) == std::string::npos) {
    accepted_.insert(name);
  }
}

void SimulatedCluster::check_accepted(std::uint32_t id, const std::string& cib) {
  for (const std::string& change : accepted_) {
    if (cib.find(change) == std::string::npos) {
      violate(change + " was accepted and is not in the configuration of " + node_name(id));
    }
  }
}

void SimulatedCluster::note_order(Host& host, const std::string& payload) const {
  host.order_given.reset();
  if (now_.wall - host.noticed_pause > kPauseIsOver) {
    return;
  }
  const auto message = controller::Transport(0).receive(1, payload);
  if (message && *message) {
    const auto envelopes = controller::decode_all(**message);
    host.order_given = envelopes ? std::optional(envelopes->front().sent) : std::nullopt;
  }
}

/// The scheduler stops what runs without quorum; what was ordered before may still begin.
void SimulatedCluster::check_order(std::uint32_t id, const model::ActionRequest& request) {
  const Host& host = hosts_[id];
  if (host.order_given && host.noticed_pause - *host.order_given > kOldOrder) {
    violate(node_name(id) + " begins to " + request.action + " " + request.resource +
            " as ordered before its pause");
  }
  const auto& since = hosts_[id].without_quorum_since;
  if (!options_.planner && request.action == "start" && since && now_.steady - *since > kCalm) {
    violate(request.resource + " starts on " + node_name(id) + " without quorum");
  }
}

void SimulatedCluster::check_start(std::uint32_t id, const std::string& resource) {
  const Host& host = hosts_[id];
  for (const auto& [other, state] : hosts_) {
    if (other == id || !state.active.contains(resource) || options_.clones.contains(resource)) {
      continue;
    }
    const bool is_there =
        (state.controller && state.engine) || (state.no_daemon && has_witness(state));
    const bool had_time_to_stop = state.missed_by.contains(id);
    if (had_time_to_stop || (is_there && is_to_meet(id, other)) ||
        (is_there && host.engine && together(id, other))) {
      violate(resource + " starts on " + node_name(id) + " while active on " + node_name(other));
    }
  }
}

bool SimulatedCluster::together(std::uint32_t id, std::uint32_t other) const {
  const Host& one = hosts_.at(id);
  const Host& two = hosts_.at(other);
  return one.group == two.group &&
         now_.steady - std::max(one.grouped_since, two.grouped_since) > kCalm;
}

void SimulatedCluster::check(std::uint32_t id) {
  Host& host = hosts_[id];
  if (!host.controller || !host.engine || host.checked == host.controller->cib().version() ||
      !hears_all(id)) {
    return;
  }
  const controller::ClusterInfo info = host.controller->info();
  if (!info.synced || info.dc.empty()) {
    return;
  }
  host.checked = host.controller->cib().version();
  const std::string text = host.controller->cib().compact_text();
  if (info.view.quorate && together(id, id)) {
    check_accepted(id, text);
  }
  for (const auto& [other, state] : hosts_) {
    if (other == id || !state.controller || !state.engine || state.group != host.group ||
        !hears_all(other)) {
      continue;
    }
    const controller::ClusterInfo theirs = state.controller->info();
    if (!theirs.synced || theirs.dc.empty() || !same_view(theirs.view, info.view)) {
      continue;
    }
    if (theirs.dc != info.dc) {
      violate("two DCs: " + info.dc + " and " + theirs.dc);
    }
    const bool has_applied_all = !info.defers_messages && !theirs.defers_messages;
    if (has_applied_all && state.controller->cib().compact_text() != text) {
      violate("the CIBs of " + node_name(id) + " and " + node_name(other) + " differ:\n" +
              host.controller->cib().text() + "\n" + state.controller->cib().text());
    }
  }
}

void SimulatedCluster::check_all() {
  for (auto& [id, host] : hosts_) {
    host.checked = {};
    check(id);
  }
}

bool SimulatedCluster::all_answered() const {
  return std::all_of(marked_.begin(), marked_.end(), [this](const auto& change) {
    const auto& [request, made] = change;
    return replies_.contains(request) || hosts_.at(made.host).incarnation != made.incarnation;
  });
}

bool SimulatedCluster::step(TimePoint until) {
  if (queue_.empty() || queue_.top().due > until) {
    return false;
  }
  const Scheduled next = queue_.top();
  queue_.pop();
  now_.wall += next.due - now_.steady;
  now_.steady = next.due;
  next.run();
  return true;
}

void SimulatedCluster::run_for(Duration time) {
  const TimePoint until = now_.steady + time;
  while (step(until)) {
  }
  now_.wall += until - now_.steady;
  now_.steady = until;
}

bool SimulatedCluster::run_until(const std::function<bool()>& done, Duration at_most) {
  const TimePoint until = now_.steady + at_most;
  while (!done()) {
    if (!step(until)) {
      return false;
    }
  }
  return true;
}

bool SimulatedCluster::settled() const {
  bool any = false;
  for (const auto& [id, host] : hosts_) {
    if (!host.controller) {
      continue;
    }
    const controller::ClusterInfo info = host.controller->info();
    if (!host.engine || !info.synced || !info.idle || info.dc.empty() || !host.inbox.empty()) {
      return false;
    }
    any = true;
  }
  return any;
}

void SimulatedCluster::freeze(std::uint32_t id) {
  Host& host = hosts_.at(id);
  if (!std::exchange(host.frozen, true)) {
    host.frozen_since = now_.steady;
    host.missed_by.clear();  // it cannot stop anything now
    starve(id);
  }
}

void SimulatedCluster::thaw(std::uint32_t id) {
  Host& host = hosts_.at(id);
  if (std::exchange(host.frozen, false) && now_.steady - host.frozen_since > kNoticedPause) {
    host.noticed_pause = now_.wall;
    give(id, controller::Resumed{});
  }
  for (const controller::Event& event : std::exchange(host.missed, {})) {
    give(id, event);
  }
  if (!host.inbox.empty() && !host.inbox_scheduled) {
    host.inbox_scheduled = true;
    on_host(Duration{0}, id, [this, id](Host&) { pump(id); });
  }
}

void SimulatedCluster::set_behaviour(const std::string& resource, Behaviour behaviour) {
  behaviours_[resource] = behaviour;
}

void SimulatedCluster::break_resource(const std::string& resource) {
  tell("break " + resource);
  for (auto& [id, host] : hosts_) {
    host.active.erase(resource);
    host.promoted.erase(resource);
  }
}

void SimulatedCluster::hint(const std::string& resource) {
  tell("hint at " + resource);
  for (const auto& [id, host] : hosts_) {
    on_host(Duration{0}, id,
            [this, id = id, resource](Host&) { give(id, controller::ResourceChanged{resource}); });
  }
}

void SimulatedCluster::set_attribute(std::uint32_t id, const model::AttributeUpdate& update) {
  tell("attribute " + update.name);
  on_host(Duration{0}, id,
          [this, id, update](Host&) { give(id, controller::AttributeSet{update}); });
}

void SimulatedCluster::plant_resource(std::uint32_t id, const std::string& resource) {
  hosts_[id].active.insert(resource);
}

std::uint64_t SimulatedCluster::change(std::uint32_t id, const cib::Change& change) {
  const std::uint64_t request = next_request_++;
  tell("change at " + node_name(id));
  give(id, controller::ChangeCib{request, change, {"test", "root", node_name(id)}});
  return request;
}

void SimulatedCluster::change_marked(std::uint32_t id) {
  const std::string name = "change-" + std::to_string(next_request_) + "-";
  marked_[next_request_] = {name, id, hosts_[id].incarnation};
  change(id, {{.kind = cib::Edit::Kind::create,
               .path = "/cib/configuration/crm_config/cluster_property_set",
               .xml = "<nvpair id=\"" + name + "\" name=\"" + name + R"(" value="1"/>)"}});
}

std::uint64_t SimulatedCluster::change_attribute(std::uint32_t id, const std::string& node,
                                                 const model::AttributeUpdate& update) {
  const std::uint64_t request = next_request_++;
  tell("attribute " + update.name + " wanted at " + node_name(id));
  give(id, controller::ChangeAttribute{request, node, update});
  return request;
}

std::uint64_t SimulatedCluster::fence(std::uint32_t id, const std::string& node,
                                      const std::string& action) {
  const std::uint64_t request = next_request_++;
  give(id, controller::RequestFencing{request, node, action, "test"});
  return request;
}

std::uint64_t SimulatedCluster::forget_fencings(std::uint32_t id, const std::string& node,
                                                const cib::User& user) {
  const std::uint64_t request = next_request_++;
  give(id, controller::ForgetFencings{request, node, user});
  return request;
}

std::uint64_t SimulatedCluster::confirm_fenced(std::uint32_t id, const std::string& node) {
  const std::uint64_t request = next_request_++;
  give(id, controller::ConfirmFencing{request, node, "test"});
  return request;
}

std::uint64_t SimulatedCluster::await_idle(std::uint32_t id) {
  const std::uint64_t request = next_request_++;
  give(id, controller::AwaitIdle{request});
  return request;
}

const controller::Reply* SimulatedCluster::reply(std::uint64_t request) const {
  const auto found = replies_.find(request);
  return found == replies_.end() ? nullptr : &found->second;
}

std::vector<std::uint32_t> SimulatedCluster::active_on(const std::string& resource) const {
  std::vector<std::uint32_t> ids;
  for (const auto& [id, host] : hosts_) {
    if (host.active.contains(resource)) {
      ids.push_back(id);
    }
  }
  return ids;
}

std::vector<std::uint32_t> SimulatedCluster::promoted_on(const std::string& resource) const {
  std::vector<std::uint32_t> ids;
  for (const auto& [id, host] : hosts_) {
    if (host.promoted.contains(resource)) {
      ids.push_back(id);
    }
  }
  return ids;
}

std::size_t SimulatedCluster::runs(const std::string& resource, const std::string& action) const {
  const auto found = runs_.find(resource + " " + action);
  return found == runs_.end() ? 0 : found->second;
}

std::set<std::uint32_t> SimulatedCluster::up_hosts() const {
  std::set<std::uint32_t> ids;
  for (const auto& [id, host] : hosts_) {
    if (host.controller) {
      ids.insert(id);
    }
  }
  return ids;
}

}  // namespace mainstay::simulation
