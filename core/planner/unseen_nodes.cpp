// SPDX-License-Identifier: Apache-2.0
// A node that the cluster has not reached may run anything. It cannot be probed yet, and the graph
// does not always wait for that.
#include "core/cib/unseen_nodes.h"

#include <map>
#include <set>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/settings.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

/// The steps that can show what a node runs.
struct Remedies {
  std::map<std::string, Indices> connections;  ///< by node
  std::map<std::string, Indices> stops;        ///< by resource, unless it migrates live
  /// The nodes that are fenced, and the resources that they run. All starts wait for a fencing.
  std::set<std::string> fenced;
};

Remedies remedies_in(const Draft& draft) {
  Remedies found;
  std::set<std::string> migrating;
  Indices all = draft.planned(is_any);
  append(all, draft.unfinished(is_any));
  for (const std::size_t index : all) {
    const GraphAction& action = draft[index];
    if (action.kind == model::ActionKind::fence && !unfences(action)) {
      found.fenced.insert(action.node);
    } else if (action.kind == model::ActionKind::pseudo) {
      if (action.task == Task::stop) {
        found.fenced.insert(action.resource);
      }
    } else if (starts_connection(action) && draft.can_start(index)) {
      found.connections[action.resource].push_back(index);
    } else if (action.task == Task::stop) {
      found.stops[action.resource].push_back(index);
    } else if (action.task == Task::migrate_to || action.task == Task::migrate_from) {
      migrating.insert(action.resource);
    }
  }
  std::erase_if(found.stops, [&](const auto& entry) { return migrating.contains(entry.first); });
  return found;
}

/// A fence device cannot run on a remote node, and may be required to fence it.
bool activates(const GraphAction& action) {
  return !is_of_connection(action) && action.agent.standard != "stonith" &&
         is_activation(subject_of(action));
}

bool promotes(const GraphAction& action) {
  return subject_of(action) == Task::promote;
}

/// This includes fence devices, because their moves change the balance of the nodes.
bool withdraws(const GraphAction& action) {
  return !is_of_connection(action) && is_withdrawal(subject_of(action));
}

std::string unseen_text(const std::vector<std::string>& nodes) {
  const std::string name =
      nodes.size() == 1 ? nodes[0] : formatted("{} (one of {} such nodes)", nodes[0], nodes.size());
  return formatted(
      "{} may have active resources, so starts and promotions wait until it is connected or fenced",
      name);
}

}  // namespace

/// Starts and promotions wait until each such node is connected, is fenced or has lost its
/// container. Stops, demotions and migrations wait only for the connections.
Waits for_unseen_remotes(const Draft& draft) {
  const cib::Document& document = draft.document();
  const auto is_change = [](const GraphAction& action) { return changes_state(action.task); };
  if (draft.own_operations(is_change).empty()) {
    return {};
  }
  const std::vector<cib::UnseenNode> nodes = cib::unseen_nodes(document);
  if (nodes.empty()) {
    return {};
  }
  Remedies remedies = remedies_in(draft);
  const bool is_cautious = cib::Settings(document).cluster().fences_at_startup();
  const auto wait_of = [&](const Draft::Filter& is_meant) {
    return Wait{Wait::Kind::preferred,
                draft.own_operations(is_meant),
                {},
                "a remote node may have active resources"};
  };
  Wait withdrawals = wait_of(withdraws);
  Wait activations = wait_of(activates);
  Wait promotions = wait_of(promotes);
  std::vector<std::string> blocking;
  bool blocks_starts = false;
  for (const cib::UnseenNode& node : nodes) {
    const Indices& connections = remedies.connections[node.name];
    const Indices& stops = remedies.stops[node.container];
    append(withdrawals.after, connections);
    if (!is_cautious ||
        remedies.fenced.contains(node.container.empty() ? node.name : node.container)) {
      continue;
    }
    Wait& wait = node.is_replica ? promotions : activations;
    append(wait.after, stops.empty() ? connections : stops);
    if (stops.empty() && connections.empty() && !wait.actions.empty()) {
      blocking.push_back(node.name);
      blocks_starts = blocks_starts || !node.is_replica;
    }
  }
  Waits waits{withdrawals, activations, promotions};
  if (!blocking.empty()) {
    waits.push_back({Wait::Kind::forbidden,
                     (blocks_starts ? activations : promotions).actions,
                     {},
                     unseen_text(blocking)});
  }
  return waits;
}

/// Usually, the probes of such a host hold up the starts and promotions. But options can omit them.
Waits for_unseen_hosts(const Draft& draft) {
  const std::vector<UnseenHost>& hosts = draft.situation().unseen_hosts;
  if (hosts.empty() || !cib::Settings(draft.document()).cluster().fences_at_startup()) {
    return {};
  }
  const bool may_hide = cib::may_hide_resources(draft.document());
  Waits waits;
  for (const UnseenHost& host : hosts) {
    const auto is_held = [&](const GraphAction& action) {
      return may_hide ? activates(action) : promotes(action) && !host.is_probed_later;
    };
    waits.push_back({Wait::Kind::forbidden,
                     draft.own_operations(is_held),
                     {},
                     host.name + " may have active resources, so starts and promotions wait until "
                                 "its mainstayd joins or it is fenced"});
  }
  return waits;
}

Waits for_uncertain_remotes(const Draft& draft) {
  if (!draft.situation().has_uncertain_remotes) {
    return {};
  }
  const auto is_held = [](const GraphAction& action) {
    const Task subject = subject_of(action);
    return !is_of_connection(action) && (subject == Task::start || subject == Task::promote);
  };
  return {{Wait::Kind::forbidden,
           draft.own_operations(is_held),
           {},
           "no resource starts until the remote nodes of a lost cluster node are connected or "
           "fenced"}};
}

}  // namespace mainstay::planner
