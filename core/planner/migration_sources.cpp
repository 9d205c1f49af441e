// SPDX-License-Identifier: Apache-2.0
// A probe, a stop or the fencing of the target of a live migration misses the resource if the
// migration ends after it. So it waits until the source has probed the resource, is fenced or has
// lost its container.
#include <map>
#include <ranges>
#include <set>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/cib/unfinished.h"
#include "core/cib/unseen_nodes.h"
#include "core/cib/value_kind.h"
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

/// Lets `early` wait until the node is connected or has ended. Without such a step, they do not
/// run.
void wait_for_node(const Draft& draft, const Indices& early, Indices remedies,
                   const std::string& obstacle, Waits& waits) {
  if (!remedies.empty()) {
    waits.push_back({Wait::Kind::preferred, early, std::move(remedies), kCause});
  } else if (cib::Settings(draft.document()).cluster().fences_at_startup()) {
    waits.push_back({Wait::Kind::forbidden, early, {}, obstacle});
  }
}

std::string obstacle_of(const Migration& migration) {
  return formatted(
      "a live migration of {} from {} may still be running, so its probe or stop on {} waits until "
      "the source is online or fenced",
      migration.resource, migration.source, migration.target);
}

/// A guest that no known node runs may still run on a node that the cluster has not seen.
bool may_run_on_unseen_node(const Draft& draft, const std::string& guest) {
  return cib::is_remote_unseen(draft.document(), guest) &&
         !(draft.situation().unseen_hosts.empty() &&
           cib::unseen_cluster_nodes(draft.document()).empty());
}

/// If the history of the source shows the migration, the target is fenced again after the source.
Indices early_fencing(const Draft& draft, const Migration& migration) {
  if (std::ranges::contains(cib::unconfirmed_changes(draft.document(), migration.source),
                            migration.resource)) {
    return {};
  }
  return draft.planned([&](const GraphAction& action) {
    return action.kind == model::ActionKind::fence && !unfences(action) &&
           action.node == migration.target;
  });
}

bool is_migratable_probe(const GraphAction& action) {
  return is_probe(action) && !is_of_connection(action) &&
         cib::is_true(cib::value_in(action.meta, "allow-migrate"));
}

/// The probes on remote nodes that an arriving resource could make false. A node whose connection
/// stops is probed again later.
Indices probes_of_possible_targets(const Draft& draft, const cib::RemoteDefinitions& remotes) {
  std::set<std::string> leaving;
  for (const std::size_t index : draft.operations([](const GraphAction& action) {
         return is_of_connection(action) && action.task == Task::stop;
       })) {
    leaving.insert(draft[index].resource);
  }
  return draft.own_operations([&](const GraphAction& action) {
    return is_migratable_probe(action) && remotes.contains(action.node) &&
           !leaving.contains(action.node) &&
           !cib::is_unprobed(draft.document(), action.node, action.resource);
  });
}

std::vector<cib::UnseenNode> unseen_sources(const Draft& draft) {
  std::vector<cib::UnseenNode> nodes = cib::unseen_nodes(draft.document());
  std::erase_if(nodes, [](const cib::UnseenNode& node) { return node.is_replica; });
  for (const std::string& name : cib::unseen_cluster_nodes(draft.document())) {
    nodes.push_back({name});
  }
  return nodes;
}

}  // namespace

Waits for_migration_sources(const Draft& draft) {
  const cib::Document& document = draft.document();
  Waits waits;
  for (const Migration& migration : draft.situation().migrations) {
    // An urgent stop proves nothing to another partition, which fences the target.
    Indices early = draft.own_operations([&](const GraphAction& action) {
      return action.resource == migration.resource && action.node == migration.target &&
             (is_probe(action) || (action.task == Task::stop && !draft.ignores_sets()));
    });
    append(early, early_fencing(draft, migration));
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
    if (draft.situation().without_executor.contains(migration.source) ||
        cib::may_act_unobserved(document, migration.source) ||
        (!container.empty() && may_run_on_unseen_node(draft, migration.source))) {
      wait_for_node(draft, early, remedies_for(draft, migration.source, container),
                    obstacle_of(migration), waits);
    }
  }
  return waits;
}

/// No member knows of a migration after all have rebooted, but a remote node can still receive one.
/// Its source is then a node that the cluster has not seen, or has not probed yet.
Waits for_forgotten_migrations(const Draft& draft) {
  const cib::Document& document = draft.document();
  const Indices all = draft.operations(is_migratable_probe);
  if (all.empty()) {
    return {};
  }
  const cib::RemoteDefinitions remotes = cib::remote_definitions(document);
  const Indices early = probes_of_possible_targets(draft, remotes);
  if (early.empty()) {
    return {};
  }
  Waits waits;
  const auto wait_for_source = [&](const Indices& waiting, const cib::UnseenNode& source) {
    const GraphAction& first = draft[waiting.front()];
    wait_for_node(draft, waiting, remedies_for(draft, source.name, source.container),
                  obstacle_of({first.resource, source.name, first.node}), waits);
  };
  for (const cib::UnseenNode& source : unseen_sources(draft)) {
    wait_for_source(early, source);
  }
  std::map<std::string, Wait> by_resource;
  for (const std::size_t index : early) {
    by_resource[draft[index].resource].actions.push_back(index);
  }
  std::map<std::pair<std::string, std::string>, std::size_t> probes;  // by resource and node
  for (const std::size_t index : all) {
    probes[{draft[index].resource, draft[index].node}] = index;
  }
  for (const cib::ActiveResource& each : cib::active_resources(document, "")) {
    const auto wait = by_resource.find(each.resource);
    if (!each.is_unprobed || wait == by_resource.end()) {
      continue;
    }
    if (const auto probe = probes.find({each.resource, each.node}); probe != probes.end()) {
      wait->second.after.push_back(probe->second);
    } else if (cib::may_act_unobserved(document, each.node)) {
      wait_for_source(wait->second.actions, {each.node, cib::container_of(remotes, each.node)});
    }
  }
  for (Wait& wait : by_resource | std::views::values) {
    waits.push_back(
        {Wait::Kind::preferred, std::move(wait.actions), std::move(wait.after), kCause});
  }
  return waits;
}

}  // namespace mainstay::planner
