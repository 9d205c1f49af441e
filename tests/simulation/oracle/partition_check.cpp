// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/partition_check.h"

#include <algorithm>
#include <iterator>

#include "tests/simulation/oracle/order_check.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/oracle/status_check.h"
#include "tests/simulation/oracle/waivers.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

Check check_member(World& world, const NodeSet& members, const Node& member) {
  const bool is_upgraded = std::ranges::all_of(world.corosync.nodelist(), [&](NodeId id) {
    return members.contains(id) && world.node(id).daemon->level() == world.options.level;
  });
  const controller::ClusterInfo info = member.controller()->info();
  if (is_upgraded && info.level < world.options.level) {
    return {"recovery", {}, member.name + " uses an older protocol level than all nodes support"};
  }
  return {"recovery", kAnyResource,
          !info.idle                           ? member.name + " is not an idle member"
          : member.daemon->has_open_requests() ? member.name + " has not answered a request"
                                               : ""};
}

/// Names the reason why the resource need not reach its place.
Exception hindrance_of(const World& world, const Partition& partition,
                       const std::string& resource) {
  const Exception failure = partition.is_repaired ? "" : world.failures.holding(resource);
  return first_of({{!partition.obstacle.empty(), partition.obstacle},
                   {!failure.empty(), failure},
                   {true, waiver_of(world, {"recovery", resource})}});
}

}  // namespace

Checks check_partition(World& world, const Partition& partition) {
  const NodeSet& members = partition.members;
  for (const NodeId id : members) {
    if (world.node(id).controller() == nullptr) {
      const std::string defect = node_name(id) + " is not a member";
      return {{"recovery", {}, defect, hindrance_of(world, partition, {})}, {"status", {}, defect}};
    }
  }
  const Configuration configuration(world.node(*members.begin()).controller()->cib());
  Checks checks = world.oracle.check_created(configuration);
  const auto append = [&checks](Checks more) {
    std::ranges::move(more, std::back_inserter(checks));
  };
  append(check_resources(world, configuration, members));
  for (const NodeId id : members) {
    checks.push_back(check_member(world, members, world.node(id)));
  }
  append(check_status(world, configuration, partition));
  append(check_colocations(world, configuration, members));
  for (Check& check : checks) {
    // Only a recovery restores a colocation.
    if (check.exception.empty() && (check.promise == "recovery" || check.promise == "order")) {
      check.exception = hindrance_of(world, partition, check.resource);
    }
    check = world.oracle.with_waiver(std::move(check));
  }
  return checks;
}

}  // namespace mainstay::simulation
