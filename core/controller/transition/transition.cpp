// SPDX-License-Identifier: Apache-2.0
// See transition.h.
#include "core/controller/transition/transition.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string_view>
#include <unordered_map>

#include "core/base/format.h"
#include "core/controller/replica/operation_records.h"
#include "core/model/operation_codes.h"

namespace mainstay::controller {
namespace {

/// The sentence is sent to all members, and thousands of names would be unreadable.
constexpr std::size_t kNamedDependents = 20;

bool is_same_notification(const model::GraphAction& wanted, const DispatchedAction& running) {
  return std::ranges::all_of(std::array{"notify_type", "notify_operation"}, [&](const char* name) {
    return wanted.meta.contains(name) && running.meta.contains(name) &&
           wanted.meta.at(name) == running.meta.at(name);
  });
}

bool same_work(const model::GraphAction& wanted, const DispatchedAction& running) {
  return (running.task != "notify" || is_same_notification(wanted, running)) &&
         wanted.kind != model::ActionKind::pseudo && wanted.task == running.task &&
         wanted.resource == running.resource && wanted.node == running.node &&
         wanted.interval == running.interval && wanted.agent == running.agent &&
         wanted.parameters == running.parameters &&
         migration_target(wanted) == migration_target(running);
}

using IndicesByResource = std::unordered_multimap<std::string_view, std::size_t>;

/// The first action of the graph that `running` can stand for. A live migration has none if the
/// graph probes its target, because that probe could miss the resource that is arriving.
std::optional<std::size_t> counterpart_of(const DispatchedAction& running,
                                          const model::TransitionGraph& graph,
                                          const IndicesByResource& of_resource,
                                          const std::vector<bool>& comes_later) {
  std::optional<std::size_t> match;
  const auto [begin, end] = of_resource.equal_range(running.resource);
  for (auto candidate = begin; candidate != end; ++candidate) {
    const std::size_t index = candidate->second;
    const model::GraphAction& action = graph.actions[index];
    if (running.task == "migrate_to" && is_probe(action) &&
        action.node == migration_target(running)) {
      return std::nullopt;
    }
    if (same_work(action, running) && !comes_later[index]) {
      match = std::min(match.value_or(index), index);
    }
  }
  return match;
}

/// The graph can contain a live migration although it has replaced it by a stop and a start.
std::vector<std::size_t> stops_after(const DispatchedAction& running,
                                     const model::TransitionGraph& graph,
                                     const IndicesByResource& of_resource) {
  std::vector<std::size_t> stops;
  const auto [begin, end] = of_resource.equal_range(running.resource);
  for (auto other = begin; running.task == "migrate_to" && other != end; ++other) {
    const model::GraphAction& action = graph.actions[other->second];
    if (action.task == "stop" && action.kind == model::ActionKind::resource) {
      stops.push_back(other->second);
    }
  }
  return stops;
}

std::string loop_text(const std::string& actions) {
  return formatted("the order of some actions forms a loop; this blocks: {}", actions);
}

bool is_worth_naming(const model::GraphAction& action) {
  return action.kind != model::ActionKind::pseudo && action.interval == Duration{0};
}

bool fences_guest(const model::GraphAction& action) {
  return action.kind == model::ActionKind::pseudo && action.meta.contains("stonith_action");
}

/// Pacemaker's graph starts a remote node's connection after the fencing of a guest, on which it
/// cannot run. That fencing may wait for a probe on the remote node, which makes a cycle. So may a
/// stop on the remote node that precedes a migration of its connection, which interrupts no action.
bool is_needless_order(const model::GraphAction& first, const model::GraphAction& then,
                       bool migrates) {
  return is_of_connection(then) && !then.meta.contains("container") &&
         (fences_guest(first) || (first.node == then.resource && migrates));
}

/// A remote node's watchdog resets it if it has no connection for long. These actions therefore
/// precede all others, and need not wait for the probes of a restarted member.
bool opens_connection(const model::GraphAction& action) {
  return is_of_connection(action) && !action.meta.contains("container") &&
         (is_probe(action) || action.task == "start");
}

/// The source and the target if the action is a step of a live migration. A connection has no data
/// to transfer.
template <class Action>
std::vector<std::string> nodes_of_migration(const Action& action) {
  std::vector<std::string> nodes;
  if ((action.task == "migrate_to" || action.task == "migrate_from") && !is_of_connection(action)) {
    for (const char* name : {"migrate_source", "migrate_target"}) {
      if (const auto found = action.meta.find(name); found != action.meta.end()) {
        nodes.push_back(found->second);
      }
    }
  }
  return nodes;
}

}  // namespace

ActionBudget::ActionBudget(std::size_t batch_limit, std::size_t node_limit,
                           const InFlight& in_flight, std::size_t migration_limit)
    : all_(batch_limit), node_limit_(node_limit), migration_limit_(migration_limit) {
  for (const auto& [key, action] : in_flight) {
    if (!is_of_connection(action)) {  // Unreachable remote nodes must not delay other recovery.
      all_ -= std::min<std::size_t>(all_, 1);
      ++used_[action.node];
    }
    for (const std::string& node : nodes_of_migration(action)) {
      ++migrations_[node];
    }
  }
}

void ActionBudget::restrict(const std::string& node, std::size_t limit) {
  used_[node] += node_limit_ - std::clamp<std::size_t>(limit, 1, node_limit_);
}

bool ActionBudget::has_room_to_migrate(const model::GraphAction& action) const {
  return migration_limit_ == kNoLimit ||
         std::ranges::all_of(nodes_of_migration(action), [&](const std::string& node) {
           const auto used = migrations_.find(node);
           return used == migrations_.end() || used->second < migration_limit_;
         });
}

bool ActionBudget::on(const std::string& node) const {
  const auto used = used_.find(node);
  return any() && (used == used_.end() || used->second < node_limit_);
}

void ActionBudget::take(const model::GraphAction& action) {
  --all_;
  ++used_[action.node];
  for (const std::string& node : nodes_of_migration(action)) {
    ++migrations_[node];
  }
}

Transition::Transition(model::TransitionGraph graph, const InFlight& in_flight,
                       std::set<std::string> lost, Fencings fencings)
    : graph_(std::move(graph)),
      steps_(graph_.actions.size()),
      lost_(std::move(lost)),
      fencings_(std::move(fencings)) {
  for (model::GraphAction& action : graph_.actions) {
    action.priority = opens_connection(action) ? std::numeric_limits<int>::max() : action.priority;
  }
  link();
  link_probes();
  link_guest_fencing();
  link_migration_targets();
  adopt(in_flight);
  link_reloads();
  hold_guest_fencing(in_flight);
  if (!keys_.empty()) {
    pass_old_news();
  }
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    if (steps_[index].phase == Phase::waiting && !can_ever_start(graph_.actions[index])) {
      blocked_.push_back(why_blocked(index));
    }
  }
  if (const std::vector<std::size_t> looping = steps_behind_loops(); !looping.empty()) {
    blocked_.push_back(loop_text(names_of(looping)));
  }
  std::vector<std::size_t> free;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    if (steps_[index].missing == 0) {
      free.push_back(index);
    }
  }
  release(std::move(free));
}

void Transition::link() {
  std::unordered_map<int, std::size_t> index_of;
  std::set<std::string_view> migrating;
  std::set<std::string_view> disconnecting;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    index_of[action.id] = index;
    if (action.task == "migrate_to") {
      migrating.insert(action.resource);
    } else if (action.task == "stop" && is_of_connection(action)) {
      disconnecting.insert(action.resource);
    }
  }
  const auto follows_start_of = [&](const model::GraphAction& action, const std::string& remote) {
    return std::ranges::any_of(action.inputs, [&](int input) {
      return index_of.contains(input) && starts_connection(graph_.actions[index_of.at(input)]) &&
             graph_.actions[index_of.at(input)].resource == remote;
    });
  };
  // An action that follows the start of a connection cannot precede the migration of that
  // connection. Nor can a probe that follows the restart of its node precede the stops there.
  const auto is_too_late = [&](const model::GraphAction& first, const model::GraphAction& then) {
    if (is_of_connection(then) && migrating.contains(then.resource)) {
      return is_withdrawal(then.task) && follows_start_of(first, then.resource);
    }
    return is_probe(first) && is_withdrawal(then.task) && then.node == first.node &&
           disconnecting.contains(first.node) && !migrating.contains(first.node) &&
           follows_start_of(first, first.node);
  };
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    for (const int input : graph_.actions[index].inputs) {
      if (const auto found = index_of.find(input);
          found != index_of.end() &&
          !is_too_late(graph_.actions[found->second], graph_.actions[index]) &&
          !is_needless_order(graph_.actions[found->second], graph_.actions[index],
                             migrating.contains(graph_.actions[index].resource))) {
        order(found->second, index);
      }
    }
  }
}

void Transition::order(std::size_t first, std::size_t then) {
  ++steps_[then].missing;
  steps_[first].dependents.push_back(then);
  if (!inputs_.empty()) {
    inputs_.resize(steps_.size());
    inputs_[then].push_back(first);
  }
}

std::vector<std::size_t> Transition::select(const Filter& is_meant) const {
  std::vector<std::size_t> indices;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    if (steps_[index].phase != Phase::done && action.kind == model::ActionKind::resource &&
        is_meant(action)) {
      indices.push_back(index);
    }
  }
  return indices;
}

bool Transition::hold(const Filter& is_held) {
  bool holds_any = false;
  for (const std::size_t index : select(is_held)) {
    if (steps_[index].phase != Phase::in_flight) {
      steps_[index].phase = Phase::held;
      unready(index);
      holds_any = true;
    }
  }
  return holds_any;
}

void Transition::skip(std::size_t index) {
  if (steps_[index].phase == Phase::waiting && is_unobstructed(index)) {
    unready(index);
    release(complete(index));
  }
}

std::set<std::size_t> Transition::prerequisites_of(std::vector<std::size_t> indices) {
  std::erase_if(indices, [this](std::size_t index) { return is_unobstructed(index); });
  if (!indices.empty() && inputs_.empty()) {
    inputs_.resize(steps_.size());
    for (std::size_t index = 0; index < steps_.size(); ++index) {
      for (const std::size_t dependent : steps_[index].dependents) {
        inputs_[dependent].push_back(index);
      }
    }
  }
  std::set<std::size_t> found;
  while (!indices.empty()) {
    const std::size_t index = indices.back();
    indices.pop_back();
    for (const std::size_t input : inputs_[index]) {
      if (found.insert(input).second) {
        indices.push_back(input);
      }
    }
  }
  return found;
}

/// One pseudo-action joins the two lists, which keeps the number of edges linear.
void Transition::add(const Barrier& barrier) {
  if (barrier.firsts.empty() || barrier.thens.empty()) {
    return;
  }
  const std::set<std::size_t> earlier = prerequisites_of(barrier.firsts);
  const std::size_t joint = steps_.size();
  graph_.actions.emplace_back().kind = model::ActionKind::pseudo;
  steps_.emplace_back();
  for (const std::size_t first : barrier.firsts) {
    order(first, joint);
  }
  for (const std::size_t then : barrier.thens) {
    if (steps_[then].phase == Phase::waiting && !earlier.contains(then)) {
      order(joint, then);
      unready(then);
    }
  }
}

bool Transition::owes_notifications() const {
  return !keys_.empty() &&
         !select([](const auto& action) { return is_notification(action, "post"); }).empty();
}

void Transition::keep_only(const std::set<std::string>& keys) {
  std::erase_if(keys_, [&](const auto& entry) { return !keys.contains(entry.first); });
}

/// Unknown is not stopped. Pacemaker's graph orders only starts after probes, but a resource is
/// not promoted either, and a node does not leave, before the probes have shown what runs.
void Transition::link_probes() {
  std::unordered_multimap<std::string, std::size_t> promotions;
  std::unordered_map<std::string_view, std::size_t> shutdowns;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    if (action.kind == model::ActionKind::resource && action.task == "promote") {
      promotions.emplace(without_number(action.resource), index);
    } else if (action.task == "do_shutdown") {
      shutdowns[action.node] = index;
    }
  }
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& probe = graph_.actions[index];
    if ((promotions.empty() && shutdowns.empty()) || !is_probe(probe)) {
      continue;
    }
    const auto [begin, end] = promotions.equal_range(without_number(probe.resource));
    std::for_each(begin, end, [&](const auto& promotion) { order(index, promotion.second); });
    if (const auto shutdown = shutdowns.find(probe.node);
        shutdown != shutdowns.end() && probe.inputs.empty()) {
      order(index, shutdown->second);
    }
  }
}

/// The scheduler takes a container without history for stopped, and its guest for fenced. Only the
/// probes can prove that.
void Transition::link_guest_fencing() {
  for (std::size_t fence = 0; fence < steps_.size(); ++fence) {
    if (!fences_guest(graph_.actions[fence])) {
      continue;
    }
    for (std::size_t index = 0; index < steps_.size(); ++index) {
      const model::GraphAction& probe = graph_.actions[index];
      if (is_probe(probe) && probe.inputs.empty() && probe.node != graph_.actions[fence].node) {
        order(index, fence);
      }
    }
  }
}

/// The plan assumes the success of an unwanted stop. If that is the stop of a guest's container,
/// the guest is not down yet. The graph does not name the container, so any such stop counts.
void Transition::hold_guest_fencing(const InFlight& in_flight) {
  for (std::size_t index = 0; !unwanted_.empty() && index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    const auto may_stop_container = [&](const std::string& key) {
      return in_flight.at(key).task == "stop" && in_flight.at(key).node != action.node;
    };
    if (fences_guest(action) && std::ranges::any_of(unwanted_, may_stop_container)) {
      steps_[index].phase = Phase::held;
    }
  }
}

/// In Pacemaker's graph, only a probe on the target makes a live migration wait until that node is
/// connected and unfenced.
void Transition::link_migration_targets() {
  std::map<std::string, Barrier> by_target;
  for (const std::size_t index :
       select([](const model::GraphAction& action) { return action.task == "migrate_to"; })) {
    by_target[migration_target(graph_.actions[index])].thens.push_back(index);
  }
  for (std::size_t index = 0; !by_target.empty() && index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    if (action.kind == model::ActionKind::fence && unfences(action)) {
      by_target[action.node].firsts.push_back(index);
    } else if (action.kind == model::ActionKind::resource && starts_connection(action)) {
      by_target[action.resource].firsts.push_back(index);
    }
  }
  for (const auto& [target, barrier] : by_target) {
    add(barrier);
  }
}

/// Pacemaker's graph does not order a reload and a promotion of the same instance.
void Transition::link_reloads() {
  std::map<std::pair<std::string_view, std::string_view>, std::size_t> promotions;
  for (const std::size_t index :
       select([](const model::GraphAction& action) { return action.task == "promote"; })) {
    promotions[{graph_.actions[index].resource, graph_.actions[index].node}] = index;
  }
  for (std::size_t index = 0; !promotions.empty() && index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    const auto found = promotions.find({action.resource, action.node});
    if (found == promotions.end() || !action.task.starts_with("reload")) {
      continue;
    }
    if (steps_[found->second].phase == Phase::in_flight) {
      order(found->second, index);
    } else {
      order(index, found->second);
    }
  }
}

/// By step: whether it follows a change of a resource's state, directly or not.
std::vector<bool> Transition::steps_after_changes() const {
  std::vector<bool> follows(steps_.size());
  std::vector<std::size_t> open =
      select([](const model::GraphAction& action) { return changes_state(action.task); });
  while (!open.empty()) {
    const std::size_t index = open.back();
    open.pop_back();
    for (const std::size_t dependent : steps_[index].dependents) {
      if (!follows[dependent]) {
        follows[dependent] = true;
        open.push_back(dependent);
      }
    }
  }
  return follows;
}

void Transition::adopt(const InFlight& in_flight) {
  // An action that must follow a change still to come is not the one that runs.
  const std::vector<bool> comes_later =
      in_flight.empty() ? std::vector<bool>() : steps_after_changes();
  IndicesByResource of_resource;
  for (std::size_t index = 0; !in_flight.empty() && index < steps_.size(); ++index) {
    of_resource.emplace(graph_.actions[index].resource, index);
  }
  for (const auto& [key, running] : in_flight) {
    if (const auto match = counterpart_of(running, graph_, of_resource, comes_later)) {
      begin(*match, key);
      for (const std::size_t stop : stops_after(running, graph_, of_resource)) {
        order(*match, stop);
      }
    } else {
      unwanted_.insert(key);
      if (!running.resource.empty()) {
        held_.insert(running.resource);
        busy_nodes_.insert({running.node, migration_target(running)});
      }
      if (running.task == "demote") {
        demoting_.insert(without_number(running.resource));
      }
    }
  }
  for (std::size_t index = 0; !fencings_.running.empty() && index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    const auto running = fencings_.running.find(action.node);
    if (action.kind == model::ActionKind::fence && running != fencings_.running.end() &&
        (running->second.action == "on") == unfences(action) &&
        !keys_.contains(running->second.id) && can_ever_start(action)) {
      begin(index, running->second.id);
    }
  }
}

/// The notifications before an action were sent before it began.
void Transition::pass_old_news() {
  std::set<std::pair<std::string, std::string>> to_come;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    if (steps_[index].phase == Phase::waiting && action.kind == model::ActionKind::resource) {
      to_come.emplace(action.task, without_number(action.resource));
    }
  }
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const model::GraphAction& action = graph_.actions[index];
    if (steps_[index].phase == Phase::waiting && is_notification(action, "pre") &&
        !to_come.contains({action.meta.at("notify_operation"), without_number(action.resource)})) {
      complete(index);
    }
  }
}

/// By an unwanted operation in flight, or by the target of a live migration.
bool Transition::is_held(const model::GraphAction& action) const {
  if (action.task == "do_shutdown") {
    return busy_nodes_.contains(action.node);
  }
  // A remote node whose connection ends during an action would be fenced.
  const bool disconnects = action.task == "stop" && is_of_connection(action);
  const std::string target = migration_target(action);
  return held_.contains(action.resource) ||
         (!target.empty() && (lost_.contains(target) || held_.contains(target))) ||
         (disconnects && busy_nodes_.contains(action.resource)) ||
         (action.task == "promote" && demoting_.contains(without_number(action.resource)));
}

bool Transition::can_ever_start(const model::GraphAction& action) const {
  if (action.kind == model::ActionKind::fence) {
    return action.runnable && why_not_fenced(action).empty();
  }
  return action.runnable &&
         !(action.kind != model::ActionKind::pseudo && lost_.contains(action.node));
}

std::string Transition::why_not_fenced(const model::GraphAction& action) const {
  if (!fencings_.possible) {
    return "some nodes run an earlier release that does not support this";
  }
  const auto running = fencings_.running.find(action.node);
  if (unfences(action) && running != fencings_.running.end() && running->second.action != "on") {
    return "it is being fenced";
  }
  if (const auto why = fencings_.not_unfenced.find(action.node);
      unfences(action) && why != fencings_.not_unfenced.end()) {
    return why->second;
  }
  if (const auto why = fencings_.awaited.find(action.node);
      !unfences(action) && why != fencings_.awaited.end()) {
    return why->second;
  }
  const auto failed = fencings_.failed.find(action.node);
  if (failed == fencings_.failed.end()) {
    return {};
  }
  return unfences(action) ? "unfencing failed (" + failed->second + ")"
                          : failed_fencing_text(action.node, failed->second);
}

/// Gives those that waited for nothing else.
std::vector<std::size_t> Transition::complete(std::size_t index) {
  std::vector<std::size_t> free;
  steps_[index].phase = Phase::done;
  for (const std::size_t dependent : steps_[index].dependents) {
    if (--steps_[dependent].missing == 0) {
      free.push_back(dependent);
    }
  }
  return free;
}

/// Actions whose inputs are all done may start or, if there is nothing to do, are done too.
void Transition::release(std::vector<std::size_t> free) {
  while (!free.empty()) {
    const std::size_t index = free.back();
    free.pop_back();
    const model::GraphAction& action = graph_.actions[index];
    if (steps_[index].phase != Phase::waiting || !can_ever_start(action)) {
      continue;
    }
    if (action.kind == model::ActionKind::pseudo) {
      const std::vector<std::size_t> next = complete(index);
      free.insert(free.end(), next.begin(), next.end());
    } else if (!is_held(action)) {
      ready_[action.node].emplace(-action.priority, index);
      if (is_probe(action)) {
        ready_probes_[action.node].emplace(-action.priority, index);
      }
    }
  }
}

std::optional<std::size_t> Transition::next_ready(const ActionBudget& budget) const {
  std::optional<std::pair<int, std::size_t>> best;
  for (const auto& [node, waiting] : ready_) {
    if ((best && *best < *waiting.begin()) || !budget.on(node)) {
      continue;
    }
    const auto first = std::ranges::find_if(waiting, [&](const auto& entry) {
      return budget.has_room_to_migrate(graph_.actions[entry.second]);
    });
    if (first != waiting.end() && (!best || *first < *best)) {
      best = *first;
    }
  }
  return best ? std::optional(best->second) : std::nullopt;
}

std::optional<std::size_t> Transition::next_of(Only only, const ActionBudget& budget) const {
  const auto fits = [&](const auto& entry) {
    const model::GraphAction& action = graph_.actions[entry.second];
    if (only == Only::probes) {
      return is_probe(action);
    }
    if (only == Only::no_starts) {
      return is_of_connection(action) || (action.task != "start" && action.task != "promote" &&
                                          budget.has_room_to_migrate(action));
    }
    return only == Only::late_news
               ? is_notification(action, "post")
               : action.task == "monitor" || action.kind == model::ActionKind::fence ||
                     opens_connection(action);
  };
  for (const auto& [node, waiting] : only == Only::probes ? ready_probes_ : ready_) {
    const auto found =
        budget.on(node) ? std::find_if(waiting.begin(), waiting.end(), fits) : waiting.end();
    if (found != waiting.end()) {
      return found->second;
    }
  }
  return std::nullopt;
}

bool Transition::is_probing(const std::string& node) const {
  const auto probes_node = [&](const auto& entry) {
    const model::GraphAction& action = graph_.actions[entry.second];
    return is_probe(action) && action.node == node;
  };
  return ready_probes_.contains(node) || std::ranges::any_of(keys_, probes_node);
}

void Transition::begin(std::size_t index, const std::string& key) {
  steps_[index].phase = Phase::in_flight;
  keys_[key] = index;
  // Every graph has the announcement of an action that cannot run, the cancellation of a failed
  // monitor in maintenance, and the deletion of the history of a surplus instance that cannot stop.
  // Planning again because of them would never end.
  const std::string& task = graph_.actions[index].task;
  moved_ = moved_ || (task != "notify" && task != "cancel" && task != "lrm_delete");
  unready(index);
}

void Transition::unready(std::size_t index) {
  const model::GraphAction& action = graph_.actions[index];
  for (std::map<std::string, Ready>* by_node : {&ready_, &ready_probes_}) {
    if (const auto waiting = by_node->find(action.node); waiting != by_node->end()) {
      waiting->second.erase({-action.priority, index});
      if (waiting->second.empty()) {
        by_node->erase(waiting);
      }
    }
  }
}

const model::GraphAction* Transition::action_of(const std::string& key) const {
  const auto found = keys_.find(key);
  return found == keys_.end() ? nullptr : &graph_.actions[found->second];
}

void Transition::finish(const std::string& key, bool success) {
  const auto found = keys_.find(key);
  if (found == keys_.end()) {
    return;
  }
  const std::size_t index = found->second;
  keys_.erase(found);
  if (success) {
    release(complete(index));
  } else {
    steps_[index].phase = Phase::failed;
  }
}

bool Transition::finish(const OperationResult& result) {
  const model::GraphAction* wanted = action_of(result.action.key);
  // The result of a notification is ignored, because failed instances are also notified.
  const bool success = wanted != nullptr &&
                       (result.action.task == "notify" || is_expected(result, wanted->expected_rc));
  finish(result.action.key, success);
  return success && !last_keys_.contains(result.action.key);
}

bool Transition::withhold(const std::set<std::string>& resources) {
  std::set<std::string> names;
  for (const std::string& resource : resources) {
    names.insert(without_number(resource));
  }
  std::vector<std::size_t> dropped;
  for (const auto& [node, waiting] : ready_) {
    for (const auto& [priority, index] : waiting) {
      const model::GraphAction& action = graph_.actions[index];
      if (action.task == "promote" || action.task == "do_shutdown" ||
          (names.contains(without_number(action.resource)) && !is_notification(action, "post"))) {
        dropped.push_back(index);
      }
    }
  }
  for (const std::size_t index : dropped) {
    unready(index);
  }
  return !dropped.empty();
}

std::vector<std::string> Transition::later_stops(const model::GraphAction& action) const {
  constexpr std::size_t kMaxSteps = 256;
  std::vector<std::string> names;
  std::vector<std::size_t> reached{static_cast<std::size_t>(&action - graph_.actions.data())};
  for (std::size_t next = 0; next < reached.size(); ++next) {
    for (const std::size_t index : steps_[reached[next]].dependents) {
      // The steps after those of the graph are barriers.
      const model::GraphAction* later =
          index < graph_.actions.size() ? &graph_.actions[index] : nullptr;
      if (reached.size() == kMaxSteps) {
        return names;
      }
      if ((later != nullptr && is_activation(later->task)) ||
          steps_[index].phase != Phase::waiting || std::ranges::count(reached, index) > 0) {
        continue;
      }
      reached.push_back(index);
      if (later != nullptr && later->kind == model::ActionKind::resource && later->task == "stop" &&
          later->node == action.node && later->resource != action.resource) {
        names.push_back(later->resource);
      }
    }
  }
  return names;
}

bool Transition::ended() const {
  return keys_.empty() && ready_.empty();
}

/// The waiting steps that are part of a loop, or follow one.
std::vector<std::size_t> Transition::steps_behind_loops() const {
  std::vector<std::size_t> missing;
  std::vector<std::size_t> free;
  for (const Step& step : steps_) {
    if (step.missing == 0) {
      free.push_back(missing.size());
    }
    missing.push_back(step.missing);
  }
  while (!free.empty()) {
    const Step& step = steps_[free.back()];
    free.pop_back();
    for (const std::size_t dependent : step.dependents) {
      if (step.phase != Phase::done && --missing[dependent] == 0) {
        free.push_back(dependent);
      }
    }
  }
  std::vector<std::size_t> stuck;
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    if (missing[index] > 0 && steps_[index].phase == Phase::waiting &&
        is_worth_naming(graph_.actions[index])) {
      stuck.push_back(index);
    }
  }
  return stuck;
}

/// Everything that will not run because this does not, in the graph's order.
std::vector<std::size_t> Transition::dependents_of(std::size_t index) const {
  std::set<std::size_t> reached{index};
  std::vector<std::size_t> unseen{index};
  while (!unseen.empty()) {
    const std::size_t next = unseen.back();
    unseen.pop_back();
    for (const std::size_t dependent : steps_[next].dependents) {
      if (reached.insert(dependent).second) {
        unseen.push_back(dependent);
      }
    }
  }
  std::erase_if(reached, [&](std::size_t each) {
    return each == index || !is_worth_naming(graph_.actions[each]);
  });
  return {reached.begin(), reached.end()};
}

std::string Transition::names_of(const std::vector<std::size_t>& indices) const {
  const std::size_t named = std::min(indices.size(), kNamedDependents);
  std::string text;
  for (std::size_t at = 0; at < named; ++at) {
    text += (at == 0 ? "" : ", ") + describe(graph_.actions[indices[at]]);
  }
  return named < indices.size() ? formatted("{} and {} more", text, indices.size() - named) : text;
}

std::string Transition::why_blocked(std::size_t index) const {
  const model::GraphAction& action = graph_.actions[index];
  const std::string reason = model::summary_text(action.reason);
  std::string sentence;
  if (action.kind == model::ActionKind::fence) {
    sentence = action.node + (unfences(action) ? " must be unfenced" : " must be fenced");
    sentence += reason.empty() ? "" : " (" + reason + ")";
    sentence += ", but " + why_not_fenced(action);
  } else if (action.runnable) {
    sentence = describe(action) + " is waiting for mainstayd on that node";
  } else {
    sentence = describe(action) + " cannot run";
    sentence += reason.empty() ? "" : ": " + reason;
  }
  const std::vector<std::size_t> waiting = dependents_of(index);
  return waiting.empty() ? sentence : sentence + "; this blocks: " + names_of(waiting);
}

}  // namespace mainstay::controller
