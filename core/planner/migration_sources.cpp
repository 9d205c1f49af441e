// SPDX-License-Identifier: Apache-2.0
// A probe or a stop on the target of a live migration misses the resource if the migration ends
// after it. So it waits until the source has probed the resource, is fenced or has lost its
// container.
#include "core/base/format.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/cib/unseen_nodes.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

constexpr const char* kCause = "a live migration may still be running";

/// The steps that connect to the node, or that end whatever it runs.
Indices remedies_for(const Draft& draft, const std::string& node, const std::string& container) {
  // No step reaches a container on a node that runs only corosync.
  if (!container.empty() && !draft.situation().unseen_hosts.empty() &&
      cib::is_remote_unseen(draft.document(), node)) {
    return {};
  }
  Indices found = draft.operations([&](const GraphAction& action) {
    return (action.resource == node && starts_connection(action)) ||
           (action.resource == container && action.task == Task::stop);
  });
  std::erase_if(found, [&](std::size_t index) {
    return starts_connection(draft[index]) && !draft.can_start(index);
  });
  // The fenced node may be the host of the container.
  append(found, draft.planned([&](const GraphAction& action) {
    return action.kind == model::ActionKind::fence && !unfences(action) &&
           (action.node == node || !container.empty());
  }));
  return found;
}

/// A guest that no known node runs may still run on a node that the cluster has not seen.
bool may_run_on_unseen_node(const Draft& draft, const std::string& guest) {
  return cib::is_remote_unseen(draft.document(), guest) &&
         !(draft.situation().unseen_hosts.empty() &&
           cib::unseen_cluster_nodes(draft.document()).empty());
}

}  // namespace

Waits for_migration_sources(const Draft& draft) {
  const cib::Document& document = draft.document();
  Waits waits;
  for (const Migration& migration : draft.situation().migrations) {
    // An urgent stop proves nothing to another partition, which fences the target.
    const Indices early = draft.own_operations([&](const GraphAction& action) {
      return action.resource == migration.resource && action.node == migration.target &&
             (is_probe(action) || (action.task == Task::stop && !draft.ignores_sets()));
    });
    if (early.empty()) {
      continue;
    }
    // A node runs the actions of a resource in order, so its probe follows the migration. The
    // probes of its container show whether a guest is running at all.
    const std::string container =
        cib::container_of(cib::remote_definitions(document), migration.source);
    Indices after = draft.operations([&](const GraphAction& action) {
      return is_probe(action) &&
             (action.resource == container ||
              (action.resource == migration.resource && action.node == migration.source));
    });
    waits.push_back({Wait::Kind::preferred, early, std::move(after), kCause});
    if (!(draft.situation().without_executor.contains(migration.source) ||
          cib::may_act_unobserved(document, migration.source) ||
          (!container.empty() && may_run_on_unseen_node(draft, migration.source)))) {
      continue;
    }
    if (Indices remedies = remedies_for(draft, migration.source, container); !remedies.empty()) {
      waits.push_back({Wait::Kind::preferred, early, std::move(remedies), kCause});
    } else if (cib::Settings(document).cluster().fences_at_startup()) {
      waits.push_back(
          {Wait::Kind::forbidden,
           early,
           {},
           formatted("a live migration of {} from {} may still be running, so its probe or stop "
                     "on {} waits until the source is online or fenced",
                     migration.resource, migration.source, migration.target)});
    }
  }
  return waits;
}

}  // namespace mainstay::planner
