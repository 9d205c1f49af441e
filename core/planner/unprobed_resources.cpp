// SPDX-License-Identifier: Apache-2.0
// The scheduler treats a resource without history as stopped, and plans other actions on that
// basis. These rules delay such actions until the probes have confirmed it. A probe that finds the
// resource active causes a new transition instead.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <unordered_set>

#include "core/cib/evidence.h"
#include "core/cib/kept_failures.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/cib/unseen_nodes.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

constexpr const char* kProbeCause = "the probed resource may be active";

/// The steps that concern resources in an unknown state, and their dependents.
struct Uncertainty {
  Indices erased;   ///< probes of resources that were active on that node
  Indices unknown;  ///< probes of resources that are not known to be active on any node
  Indices changes;  ///< actions that change the state of a resource, or announce that
};

Uncertainty find_uncertainty(const Draft& draft) {
  Uncertainty found;
  const Indices probes = draft.operations(
      [](const GraphAction& action) { return is_probe(action) && !is_of_connection(action); });
  if (probes.empty()) {
    return found;
  }
  std::unordered_set<std::string> active;
  std::unordered_set<std::string> unprobed;
  for (cib::ActiveResource& each : cib::active_resources(draft.document(), "")) {
    if (each.is_unprobed) {
      unprobed.insert(each.resource + " " + each.node);
    }
    active.insert(std::move(each.resource));
  }
  std::unordered_set<std::string_view> awaiting;
  for (const std::size_t index : probes) {
    const GraphAction& probe = draft[index];
    if (unprobed.contains(probe.resource + " " + probe.node)) {
      found.erased.push_back(index);
      awaiting.insert(probe.resource);
    } else if (!active.contains(probe.resource) && draft.is_unobstructed(index) &&
               draft.can_start(index)) {
      found.unknown.push_back(index);
    }
  }
  found.changes = draft.own_operations([&](const GraphAction& action) {
    // The graph already orders a start after the probes of its own resource, but not its
    // announcement.
    return changes_state(subject_of(action)) && !is_of_connection(action) &&
           !(action.task == Task::start && awaiting.contains(action.resource));
  });
  return found;
}

/// Orders each of the `actions` after the `probes` of its own set.
void wait_within_sets(const Draft& draft, const Indices& actions, const Indices& probes,
                      Waits& waits) {
  std::map<std::string, Wait> by_set;
  for (const std::size_t index : actions) {
    by_set[draft.set_of(index)].actions.push_back(index);
  }
  for (const std::size_t index : by_set.empty() ? Indices() : probes) {
    if (const auto found = by_set.find(draft.set_of(index)); found != by_set.end()) {
      found->second.after.push_back(index);
    }
  }
  for (auto& [set, wait] : by_set) {
    if (draft.relations().has_relatives(draft[wait.actions.front()].resource)) {
      waits.push_back(
          {Wait::Kind::preferred, std::move(wait.actions), std::move(wait.after), kProbeCause});
    }
  }
}

/// Another partition may start these resources soon. So a withdrawal waits only for the related
/// resources that were active on its own node. They may require it, or their stops may still run.
Waits for_urgent_withdrawals(const Draft& draft, const Indices& withdrawals,
                             const Indices& erased) {
  std::map<std::string, Wait> by_node;
  for (const std::size_t index : erased) {
    if (draft.is_unobstructed(index) && draft.can_start(index)) {  // Any other might never run.
      by_node[draft[index].node].after.push_back(index);
    }
  }
  for (const std::size_t index : withdrawals) {
    if (const auto found = by_node.find(draft[index].node); found != by_node.end()) {
      found->second.actions.push_back(index);
    }
  }
  Waits waits;
  for (const auto& [node, wait] : by_node) {
    wait_within_sets(draft, wait.actions, wait.after, waits);
  }
  return waits;
}

/// The balance of the nodes and their capacity also connect resources that have no relation. A
/// start on another node than in the alternative harms nothing, unless the nodes have a capacity.
Indices doubtful_changes(const Draft& draft, Indices changes) {
  if (!draft.schedule()) {
    return {};
  }
  cib::Document assumed = draft.document();
  cib::assume_unprobed_active(assumed);
  const Result<model::TransitionGraph> alternative = draft.schedule()(assumed);
  if (!alternative) {
    return changes;
  }
  const bool has_capacity = cib::Settings(assumed).cluster().placement_strategy != "default";
  using Change = std::tuple<Task::Kind, std::string_view, std::string_view>;
  const auto change_of = [has_capacity](const GraphAction& action) {
    const Task::Kind task = subject_of(action).kind();
    return Change(task, action.resource,
                  task == Task::start && !has_capacity ? std::string_view() : action.node);
  };
  std::set<Change> agreed;
  for (const GraphAction& action : alternative->actions) {
    agreed.insert(change_of(action));
  }
  std::erase_if(changes,
                [&](std::size_t index) { return agreed.contains(change_of(draft[index])); });
  return changes;
}

/// A guest is probed only after its container was found. Until then, it may run any resource.
Wait for_guests_in_use(const Draft& draft, const Uncertainty& found) {
  const std::set<std::string> containers = cib::containers_in_use(draft.document());
  Indices probes = found.unknown;
  std::erase_if(probes,
                [&](std::size_t index) { return !containers.contains(draft[index].resource); });
  return {Wait::Kind::preferred, found.changes, std::move(probes), kProbeCause};
}

}  // namespace

Waits for_unprobed_resources(const Draft& draft) {
  const Uncertainty found = find_uncertainty(draft);
  Indices withdrawals = found.changes;
  std::erase_if(withdrawals,
                [&](std::size_t index) { return !is_withdrawal(subject_of(draft[index])); });
  if (draft.is_stopping_everything()) {
    return for_urgent_withdrawals(draft, withdrawals, found.erased);
  }
  Waits waits;
  wait_within_sets(draft, withdrawals, found.unknown, waits);
  if (!found.unknown.empty() && !found.changes.empty()) {
    waits.push_back(for_guests_in_use(draft, found));
  }
  if (!found.erased.empty() && !found.changes.empty()) {
    wait_within_sets(draft, found.changes, found.erased, waits);
    waits.push_back(
        {Wait::Kind::preferred, doubtful_changes(draft, found.changes), found.erased, kProbeCause});
  }
  return waits;
}

Indices probes_of_restarted_nodes(const Draft& draft) {
  const std::set<std::string>& nodes = draft.situation().restarted;
  if (nodes.empty()) {
    return {};
  }
  return draft.operations(
      [&](const GraphAction& action) { return is_probe(action) && nodes.contains(action.node); });
}

Indices probes_after_restart(const Draft& draft) {
  Indices probes = probes_of_restarted_nodes(draft);
  std::erase_if(probes, [&](std::size_t index) {
    // With on-fail=standby, the failure that a probe restores concerns all sets.
    if (draft.is_left_out(index)) {
      return !cib::has_kept_failure(draft.document(), draft[index].node, draft[index].resource);
    }
    return !draft.is_unobstructed(index) || !draft.can_start(index);
  });
  return probes;
}

/// The probes of a restarted node restore its failures, which can change any decision.
Waits for_restarted_nodes(const Draft& draft) {
  Indices probes = probes_after_restart(draft);
  if (probes.empty()) {
    return {};
  }
  const auto can_harm = [](const GraphAction& action) {
    return action.kind != model::ActionKind::pseudo && action.kind != model::ActionKind::fence &&
           action.task != Task::monitor && !opens_connection(action);
  };
  // A restored failure may leave no node for a connection. The scheduler would then fence the
  // remote node, because it is connected and not probed yet.
  Indices restoring = probes;
  std::erase_if(restoring, [&](std::size_t index) {
    return !cib::has_kept_failure(draft.document(), draft[index].node, draft[index].resource);
  });
  const auto connects_idle_node = [&](const GraphAction& action) {
    return !restoring.empty() && starts_connection(action) &&
           !cib::is_remote_unseen(draft.document(), action.resource) &&
           !cib::may_run_resources(draft.document(), action.resource);
  };
  const char* cause = "the node has kept its resources while its mainstayd restarted";
  Indices connections = draft.planned(connects_idle_node);
  return {{Wait::Kind::ordered, draft.planned(can_harm), std::move(probes), cause},
          {Wait::Kind::ordered, std::move(connections), std::move(restoring), cause}};
}

}  // namespace mainstay::planner
