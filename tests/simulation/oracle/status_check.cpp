// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/status_check.h"

#include <map>
#include <utility>

#include "core/report/status/status_view.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/world/cib_command.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// Sorted facts such as "node1 online" and "A started on node2".
using Facts = std::set<std::string>;

std::string running_fact(const std::string& resource, bool promoted, const std::string& node) {
  return formatted("{} {} on {}", resource, promoted ? "promoted" : "started", node);
}

Facts facts_of(const Node& node) {
  Facts facts{node.name + " online"};
  for (const auto& [resource, service] : node.services) {
    facts.insert(running_fact(primitive_of(resource), service.promoted, node.name));
  }
  return facts;
}

Facts true_facts(World& world, const NodeSet& members) {
  Facts facts;
  for (const NodeId id : world.with_remotes(members)) {
    facts.merge(facts_of(world.node(id)));
  }
  return facts;
}

Facts shown_facts(const model::ClusterState& state) {
  Facts facts;
  for (const model::NodeState& node : state.nodes) {
    if (node.online) {
      facts.insert(node.name + " online");
    }
  }
  for (const model::Resource& resource : state.resources) {
    if (resource.variant != model::Variant::primitive || resource.agent.standard == "stonith" ||
        resource.is_remote) {
      continue;
    }
    for (const int index : resource.running_on) {
      facts.insert(running_fact(primitive_of(resource.base), resource.role == model::Role::promoted,
                                state.nodes.at(static_cast<std::size_t>(index)).name));
    }
  }
  return facts;
}

std::string first_missing(const Facts& all, const Facts& some) {
  for (const std::string& fact : all) {
    if (!some.contains(fact)) {
      return fact;
    }
  }
  return {};
}

}  // namespace

std::string untrue_status(World& world, const Configuration& configuration,
                          const NodeSet& members) {
  const Node& first = world.node(*members.begin());
  const cib_edit::Snapshot snapshot = read_snapshot(first);
  const std::string text = snapshot.cib.compact_text();
  for (const NodeId id : members) {
    const controller::Controller& controller = *world.node(id).daemon->controller();
    const controller::ClusterInfo info = controller.info();
    if (!info.view.quorate) {
      return node_name(id) + " shows no quorum";
    }
    if (info.dc != snapshot.cluster->dc || controller.cib().compact_text() != text) {
      return formatted("{} and {} have different states", first.name, node_name(id));
    }
  }
  // In maintenance the cluster does not monitor, so it shows the last state that it knows. The same
  // holds for a remote node whose failure it may not handle.
  const bool tolerates_loss =
      (world.scenario.sets("on-fail=block") || world.scenario.sets("on-fail=ignore")) &&
      std::ranges::any_of(world.remotes, [](const auto& entry) { return !entry.second.daemon; });
  // As in Pacemaker, an instance is not monitored while its promotion is blocked.
  const bool may_be_unmonitored = world.scenario.sets("service-crash") &&
                                  world.plans.last() != nullptr && world.plans.last()->has_blocked;
  const bool keeps_deleted = world.scenario.sets("stop-removed-resources=false") &&
                             std::ranges::any_of(world.scenario.steps, [](const Step& step) {
                               return std::ranges::count(step.args, "delete") > 0;
                             });
  if (!configuration.manages_everything() || keeps_deleted || tolerates_loss ||
      may_be_unmonitored) {
    return {};
  }
  const auto view = report::make_status_view(snapshot.cib, *snapshot.cluster, snapshot.now);
  if (!view) {
    return view.error().context;
  }
  Facts shown = shown_facts(view->state);
  Facts real = true_facts(world, members);
  for (const auto& [id, remote] : world.remotes) {
    const std::string online = remote.name + " online";
    if (!shown.contains(online) && may_stay_offline(world, configuration, members, id)) {
      // Without fencing, the cluster assumes that a lost node runs nothing.
      std::erase_if(real, [&, &name = remote.name](const std::string& fact) {
        return fact == online || (!has_fencing(world.scenario) && fact.ends_with(" on " + name));
      });
    }
    // A survivor of fabric fencing is connected, and is unfenced only when a resource requires it.
    if (remote.daemon && remote.cut_off_since_boot) {
      for (const std::string& fact : facts_of(remote)) {
        shown.erase(fact);
      }
    }
  }
  if (const std::string fact = first_missing(shown, real); !fact.empty()) {
    return "status wrongly shows " + fact;
  }
  const std::string hidden = first_missing(real, shown);
  return hidden.empty() ? "" : "status does not show " + hidden;
}

}  // namespace mainstay::simulation
