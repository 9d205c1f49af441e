// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/waivers.h"

#include <algorithm>
#include <array>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/scope.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// These options are harmless until the cluster may have lost sight of a node.
Exception unfenced_failover(const World& world, const std::string& resource) {
  const Scenario& scenario = world.so_far;
  if (resource.empty() || !world.causes.has_disturbed_a_node()) {
    return {};
  }
  // A partition cannot learn which nodes a partition without quorum has cut off.
  const bool fences_blindly = scenario.setting("no-quorum-policy") == "ignore" &&
                              world.corosync.nodelist().size() > 2 &&
                              !fabric_devices(scenario).empty();
  return first_of(
      {{!has_fencing(scenario), "stonith-enabled=false"},
       {scenario.sets("startup-fencing=false"), "startup-fencing=false"},
       {fences_blindly, "no-quorum-policy=ignore with fabric fencing"},
       {concerns(world, owners_of(world, {"requires=quorum", "requires=nothing"}), resource),
        "requires=quorum or requires=nothing"}});
}

/// A failed action is taken for a successful one.
Exception ignored_failure(const World& world, const Check& check) {
  const Names owners = owners_of(world, {"on-fail=ignore"});
  const auto reaches = check.promise == "order" ? affects : concerns;
  return reaches(world, owners, check.resource) ? "on-fail=ignore" : "";
}

Exception split_brain(const World& world, const Check& check) {
  const Exception unfenced = unfenced_failover(world, check.resource);
  return unfenced.empty() ? ignored_failure(world, check) : unfenced;
}

bool saves_probes(const World& world, const std::string& resource) {
  return affects(world,
                 owners_of(world, {"enable-startup-probes=false", "resource-discovery=never",
                                   "resource-discovery=exclusive"}),
                 resource);
}

/// A remote node has no record of a resource that arrived by a migration, until `migrate_from`.
Exception forgotten_migration(const World& world, const Check& check) {
  const auto may_remember = [&](const Node& node) {
    return node.boots() == 1 && world.corosync.is_listed(node.id);
  };
  const auto is_remote = [&](NodeId id) { return world.remotes.contains(id); };
  const bool is_forgotten =
      std::ranges::any_of(world.actions.migration_targets(), is_remote) &&
      saves_probes(world, check.resource) &&
      affects(world, owners_of(world, {"allow-migrate=true"}), check.resource) &&
      std::ranges::none_of(world.nodes, may_remember);
  return is_forgotten ? "an option that saves probes, and a migration that all nodes forgot" : "";
}

/// The options that can hold a resource in a wrong state.
Exception held_resource(const World& world, const Check& check) {
  const Scenario& scenario = world.so_far;
  // A live migration that the next transition does not continue leaves its resource active twice.
  Names doubled = owners_of(world, {"multiple-active=block"});
  std::erase_if(doubled, [&](const std::string& id) {
    return !affects(world, owners_of(world, {"allow-migrate=true"}), id) &&
           split_brain(world, {"split-brain", id}).empty();
  });
  // As in Pacemaker, the history of a lost node then counts, and nothing can stop its resources.
  const bool is_locked =
      !check.resource.empty() && !has_fencing(scenario) && scenario.sets("shutdown-lock=true");
  return first_of({{affects(world, doubled, check.resource), "multiple-active=block"},
                   {is_locked, "shutdown-lock without fencing"}});
}

Exception missing_fencing(const World& world, const Check& check) {
  // Such a resource also starts on a node that is still cut off from its data.
  const bool skips_unfencing =
      !fabric_devices(world.scenario).empty() &&
      affects(world, owners_of(world, {"requires=nothing", "requires=quorum", "requires=fencing"}),
              check.resource);
  return skips_unfencing ? "fabric fencing without requires=unfencing" : "";
}

struct Waiver {
  std::string_view promise;  ///< Empty for all promises.
  Exception (*find)(const World&, const Check&);
};

constexpr auto kWaivers = std::to_array<Waiver>({
    {"split-brain", split_brain},
    {"order", ignored_failure},
    {"recovery", held_resource},
    {"status", held_resource},
    {"recovery", missing_fencing},
    {"", forgotten_migration},
});

}  // namespace

Exception waiver_of(const World& world, const Check& check) {
  if (world.scenario.has_expectations()) {
    const Args waived = split(replaced(world.scenario.setting("waive"), ",", " "));
    return std::ranges::count(waived, check.promise) > 0 ? "the setting waive" : "";
  }
  for (const auto& [promise, find] : kWaivers) {
    if (const Exception found =
            promise.empty() || promise == check.promise ? find(world, check) : "";
        !found.empty()) {
      return found;
    }
  }
  return {};
}

}  // namespace mainstay::simulation
