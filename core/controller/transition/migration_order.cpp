// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/migration_order.h"

#include <vector>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/unseen_nodes.h"

namespace mainstay::controller {
namespace {

using Indices = std::vector<std::size_t>;

Transition::Filter probe_of(const std::string& resource, const std::string& node) {
  return [&resource, &node](const model::GraphAction& action) {
    return is_probe(action) && action.resource == resource && action.node == node;
  };
}

/// The steps that connect to the node, or that end whatever it runs.
Indices remedies_for(const Transition& transition, const std::string& node,
                     const std::string& container) {
  Indices found = transition.select([&](const model::GraphAction& action) {
    return (action.resource == node && starts_connection(action) &&
            transition.can_ever_start(action)) ||
           (action.resource == container && action.task == "stop");
  });
  const std::vector<model::GraphAction>& actions = transition.graph().actions;
  for (std::size_t index = 0; index < actions.size(); ++index) {
    // The fenced node may be the host of the container.
    if (actions[index].kind == model::ActionKind::fence && !unfences(actions[index]) &&
        (actions[index].node == node || !container.empty())) {
      found.push_back(index);
    }
  }
  return found;
}

std::string container_of(const cib::Document& document, const std::string& node) {
  const cib::RemoteDefinitions all = cib::remote_definitions(document);
  const auto found = all.find(node);
  return found != all.end() && found->second.kind == cib::RemoteDefinition::Kind::guest
             ? found->second.resource
             : "";
}

}  // namespace

void order_after_migration_sources(Transition& transition, const cib::Document& document,
                                   const Migrations& migrations,
                                   const std::set<std::string>& lost) {
  for (const Migration& migration : migrations) {
    const Transition::Filter on_target = probe_of(migration.resource, migration.target);
    const Indices probes = transition.select(on_target);
    if (probes.empty()) {
      continue;
    }
    // A node runs the actions of a resource in order, so its probe follows the migration.
    transition.add({transition.select(probe_of(migration.resource, migration.source)), probes});
    // The probes of its container show whether a guest is running at all.
    const std::string container = container_of(document, migration.source);
    transition.add({transition.select([&](const model::GraphAction& action) {
                      return is_probe(action) && action.resource == container;
                    }),
                    probes});
    if (!cib::fences_at_startup(document) ||
        !(lost.contains(migration.source) || cib::may_act_unobserved(document, migration.source))) {
      continue;
    }
    const Indices remedies = remedies_for(transition, migration.source, container);
    transition.add({remedies, probes});
    if (remedies.empty() && transition.hold(on_target)) {
      transition.report_blocked(
          formatted("a live migration of {} from {} may still be running, so its probe on {} waits "
                    "until the source is online or fenced",
                    migration.resource, migration.source, migration.target));
    }
  }
}

}  // namespace mainstay::controller
