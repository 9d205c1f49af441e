// SPDX-License-Identifier: Apache-2.0
// The scheduler sees a node without its daemon as one in maintenance. That state ends soon, so it
// must not disturb the other nodes.
#include <algorithm>
#include <set>
#include <tuple>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

bool is_stopped(const Draft& draft, const cib::ActiveResource& active) {
  const auto stops_it = [&](const GraphAction& action) {
    return action.task == Task::stop &&
           (action.node == active.node || action.kind == model::ActionKind::pseudo) &&
           model::without_number(action.resource) == model::without_number(active.resource);
  };
  return !draft.planned(stops_it).empty();
}

bool is_reconnected(const Draft& draft, const std::string& remote) {
  const auto connects = [&](const GraphAction& action) {
    return action.resource == remote &&
           (action.task == Task::start || action.task == Task::migrate_from);
  };
  return !draft.planned(connects).empty();
}

/// A resource that migrates between `node` and a remote node is active on both, so the scheduler
/// stops it on neither. The remote node would be fenced if it lost its connection meanwhile.
Wait keep_connections(const Draft& draft, const std::string& node) {
  const auto stays = [&](const cib::ActiveResource& active) {
    return !cib::active_resources(draft.document(), node, active.resource).empty() &&
           !is_stopped(draft, active);
  };
  const auto strands_resource = [&](const GraphAction& action) {
    return action.task == Task::stop && is_of_connection(action) &&
           !is_reconnected(draft, action.resource) &&
           std::ranges::any_of(cib::active_resources(draft.document(), action.resource), stays);
  };
  return {Wait::Kind::forbidden,
          draft.own_operations(strands_resource),
          {},
          formatted("a remote node shares a resource with {0}, so its connection stops only when "
                    "mainstayd on {0} returns or {0} is fenced",
                    node)};
}

/// The stops and demotions that the scheduler plans only because it cannot use these nodes, for
/// example to balance the others.
Indices needless_withdrawals(const Draft& draft) {
  Indices withdrawals = draft.own_operations([](const GraphAction& action) {
    return is_withdrawal(subject_of(action)) && !is_of_connection(action);
  });
  if (withdrawals.empty() || !draft.schedule()) {
    return {};
  }
  cib::Document returned = draft.document();
  for (const std::string& node : draft.situation().returning) {
    cib::set_transient_attribute(returned, node, "maintenance", std::nullopt);
  }
  const Result<model::TransitionGraph> alternative = draft.schedule()(returned);
  if (!alternative) {
    return {};
  }
  const auto loss_of = [](const GraphAction& action) {
    return std::tuple(subject_of(action) == Task::demote, model::without_number(action.resource),
                      action.node);
  };
  std::set<std::tuple<bool, std::string, std::string>> agreed;
  for (const GraphAction& action : alternative->actions) {
    if (is_withdrawal(subject_of(action))) {
      agreed.insert(loss_of(action));
    }
  }
  std::erase_if(withdrawals,
                [&](std::size_t index) { return agreed.contains(loss_of(draft[index])); });
  return withdrawals;
}

}  // namespace

/// The scheduler would place resources as if such a node were full, and not notify its instances.
Waits for_returning_daemons(const Draft& draft) {
  if (draft.ignores_sets() || draft.situation().returning.empty()) {
    return {};
  }
  Waits waits;
  for (const std::string& node : draft.situation().returning) {
    waits.push_back(keep_connections(draft, node));
  }
  if (draft.situation().is_restart_likely) {
    const auto is_change = [](const GraphAction& action) {
      return changes_state(subject_of(action)) && !is_of_connection(action);
    };
    waits.push_back(
        {Wait::Kind::forbidden,
         draft.own_operations(is_change),
         {},
         "mainstayd on a node may be restarting, so resources start and stop in a few seconds"});
    return waits;
  }
  for (const std::string& node : draft.situation().returning) {
    std::set<std::string> instances;
    for (const cib::ActiveResource& active : cib::active_resources(draft.document(), node)) {
      instances.insert(model::without_number(active.resource));
    }
    const auto notifies_them = [&](const GraphAction& action) {
      return (action.task == Task::notify ||
              (changes_state(action.task) && meta_of(action, "notify") == "true")) &&
             instances.contains(model::without_number(action.resource));
    };
    waits.push_back(
        {Wait::Kind::forbidden,
         draft.own_operations(notifies_them),
         {},
         formatted("the instances on {} must be notified, so their clones change only when its "
                   "mainstayd returns or the node is fenced",
                   node)});
  }
  waits.push_back({Wait::Kind::forbidden,
                   needless_withdrawals(draft),
                   {},
                   "a node's mainstayd is expected to return, so resources on other nodes do not "
                   "stop because of its absence"});
  return waits;
}

}  // namespace mainstay::planner
