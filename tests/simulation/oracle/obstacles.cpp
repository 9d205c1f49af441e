// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/obstacles.h"

#include <algorithm>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// A remote node that may not be connected stays unseen, so it must be fenced.
bool awaits_confirmation(World& world) {
  for (const Node& node : world.nodes) {
    if (!node.daemon || node.daemon->controller() == nullptr || world.plans.last() == nullptr) {
      continue;
    }
    const std::string blocked = join(node.daemon->controller()->info().blocked, " ");
    NodeSet staying = world.corosync.nodelist();
    std::erase_if(staying, [&](NodeId id) {
      return blocked.find("do_shutdown on " + node_name(id)) != std::string::npos;
    });
    for (const auto& [id, remote] : world.remotes) {
      if (blocked.find("no device can fence " + remote.name) != std::string::npos &&
          (staying.empty() ||
           may_stay_offline(world, *world.plans.last()->configuration, staying, id))) {
        return true;
      }
    }
  }
  return false;
}

bool has_disabled_device(const World& world) {
  const Plan* plan = world.plans.last();
  return plan != nullptr &&
         std::ranges::any_of(plan->configuration->primitives, [](const auto& entry) {
           const Primitive& each = entry.second;
           return !each.is_service && !each.provides_node && each.has("target-role=Stopped");
         });
}

/// Only the stop of its container fences a guest. As in Pacemaker, starts wait for that fencing.
bool has_stuck_container(const World& world, NodeId guest) {
  const Plan* plan = world.plans.last();
  return plan != nullptr && world.failures.has_failed(container_of(guest)) &&
         !plan->configuration->manages(container_of(guest));
}

Exception unrecoverable_remote(World& world, const NodeSet& members) {
  // The watchdog of a remote node is known only while that node is connected.
  const bool lacks_device =
      has_watchdog(world.scenario) || world.scenario.has("unfenceable-remotes");
  const bool is_remote_unfenceable = std::ranges::any_of(world.remotes, [&](const auto& entry) {
    return entry.first >= kFirstRemoteNode ? lacks_device && !entry.second.daemon
                                           : has_stuck_container(world, entry.first);
  });
  // A fencing that no member remembers leaves its target online without a path to the data. The
  // simulated monitors do not notice that.
  const bool is_fencing_forgotten = std::ranges::any_of(world.remotes, [&](const auto& entry) {
    const Node& remote = entry.second;
    return remote.cut_off_since_boot && !remote.services.empty() &&
           std::ranges::all_of(members, [&](NodeId id) {
             return world.node(id).daemon_started_at > remote.cut_off_at;
           });
  });
  // With this option, the cluster does not fence a remote node whose connection has failed.
  const bool is_remote_blocked = world.scenario.sets("on-fail=block") &&
                                 std::ranges::any_of(world.remotes, [](const auto& entry) {
                                   return entry.first >= kFirstRemoteNode && !entry.second.is_up();
                                 });
  return first_of({{is_remote_blocked, "a remote node is down, with on-fail=block"},
                   {is_fencing_forgotten, "no member remembers the fencing of a remote node"},
                   {is_remote_unfenceable, "a lost remote node cannot be fenced"}});
}

}  // namespace

Exception obstacle_of(World& world, const NodeSet& members) {
  // A node cannot fence with a device that has cut it off, and a fencing requires all paths.
  const Args paths = fabric_devices(world.scenario);
  const bool is_cut_off = std::ranges::any_of(members, [&](NodeId id) {
    const Node& node = world.node(id);
    return node.cut_off_since_boot ||
           (members.size() == 1 &&
            std::ranges::find_first_of(paths, node.switched_off) != paths.end());
  });
  // Nothing proves a reset of a node that never had quorum together with a member, that runs
  // without mainstayd, or that may have withdrawn its watchdog for maintenance.
  const bool is_watchdog_unknown =
      has_watchdog(world.scenario) &&
      std::ranges::any_of(world.corosync.nodelist(), [&](NodeId id) {
        const NodeSet& witnesses = world.node(id).know_watchdog;
        return !members.contains(id) &&
               (std::ranges::find_first_of(members, witnesses) == members.end() ||
                world.administrator.restricts_resources() ||
                (!world.node(id).is_enabled() && world.corosync.is_running(id)));
      });
  // A node that is alone may be unable to fence itself.
  const bool needs_peer = members.size() == 1 && world.node(*members.begin()).deserves_fencing;
  // An added node may never have received the configuration.
  const bool has_configuration = std::ranges::any_of(members, [&](NodeId id) {
    return id <= node_count(world.scenario) && !world.node(id).is_store_damaged();
  });
  const Exception of_remote = unrecoverable_remote(world, members);
  return first_of({{is_cut_off, "a member has lost its storage"},
                   {has_disabled_device(world), "a fence device is disabled"},
                   {!has_configuration, "no member has the configuration"},
                   {is_watchdog_unknown, "the watchdog of a missing node is unknown"},
                   {needs_peer, "the only member must be fenced"},
                   {!of_remote.empty(), of_remote}});
}

Exception deadlock_of(World& world) {
  return first_of(
      {{awaits_confirmation(world), "the fencing of a remote node requires a confirmation"}});
}

}  // namespace mainstay::simulation
