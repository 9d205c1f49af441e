// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/unseen_order.h"

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/unseen_nodes.h"
#include "core/controller/transition/plan.h"

namespace mainstay::controller {
namespace {

using Indices = std::vector<std::size_t>;

/// The steps of a transition that can show what a node runs.
struct Remedies {
  std::map<std::string, Indices> connections;  ///< by node
  std::map<std::string, Indices> stops;        ///< by resource, unless it migrates live
  /// The nodes that are fenced, and the resources that they run. All starts wait for a fencing.
  std::set<std::string> fenced;
};

Remedies remedies_in(const Transition& transition) {
  Remedies found;
  const std::vector<model::GraphAction>& actions = transition.graph().actions;
  std::set<std::string> migrating;
  for (std::size_t index = 0; index < actions.size(); ++index) {
    const model::GraphAction& action = actions[index];
    if (action.kind == model::ActionKind::fence && !unfences(action)) {
      found.fenced.insert(action.node);
    } else if (action.kind == model::ActionKind::pseudo) {
      if (action.task == "stop") {
        found.fenced.insert(action.resource);
      }
    } else if (starts_connection(action) && transition.can_ever_start(action)) {
      found.connections[action.resource].push_back(index);
    } else if (action.task == "stop") {
      found.stops[action.resource].push_back(index);
    } else if (action.task.starts_with("migrate")) {
      migrating.insert(action.resource);
    }
  }
  std::erase_if(found.stops, [&](const auto& entry) { return migrating.contains(entry.first); });
  return found;
}

/// A fence device cannot run on a remote node, and may be required to fence it.
bool activates(const model::GraphAction& action) {
  return !is_of_connection(action) && action.agent.standard != "stonith" &&
         is_activation(subject_of(action));
}

bool promotes(const model::GraphAction& action) {
  return subject_of(action) == "promote";
}

/// This includes fence devices, because their moves change the balance of the nodes.
bool withdraws(const model::GraphAction& action) {
  return !is_of_connection(action) && is_withdrawal(subject_of(action));
}

void append(Indices& to, const Indices& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::string unseen_text(const std::vector<std::string>& nodes) {
  const std::string name =
      nodes.size() == 1 ? nodes[0] : formatted("{} (one of {} such nodes)", nodes[0], nodes.size());
  return formatted(
      "{} may have active resources, so starts and promotions wait until it is connected or fenced",
      name);
}

}  // namespace

void order_after_unseen_nodes(Transition& transition, const cib::Document& document) {
  if (!document.attribute(kRemotesUnsupported).empty() ||
      transition.select([](const auto& action) { return changes_state(action.task); }).empty()) {
    return;
  }
  const std::vector<cib::UnseenNode> nodes = cib::unseen_nodes(document);
  if (nodes.empty()) {
    return;
  }
  Remedies remedies = remedies_in(transition);
  const bool is_cautious = cib::fences_at_startup(document);
  Indices before_withdrawals;
  Indices before_activations;
  Indices before_promotions;
  std::vector<std::string> blocking;
  for (const cib::UnseenNode& node : nodes) {
    const Indices& connections = remedies.connections[node.name];
    const Indices& stops = remedies.stops[node.container];
    append(before_withdrawals, connections);
    if (!is_cautious ||
        remedies.fenced.contains(node.container.empty() ? node.name : node.container)) {
      continue;
    }
    const Indices& remedy = stops.empty() ? connections : stops;
    append(node.is_replica ? before_promotions : before_activations, remedy);
    if (remedy.empty() && transition.hold(node.is_replica ? promotes : activates)) {
      blocking.push_back(node.name);
    }
  }
  if (!blocking.empty()) {
    transition.report_blocked(unseen_text(blocking));
  }
  transition.add({std::move(before_withdrawals), transition.select(withdraws)});
  transition.add({std::move(before_activations), transition.select(activates)});
  transition.add({std::move(before_promotions), transition.select(promotes)});
}

}  // namespace mainstay::controller
