// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/causes.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>

#include "core/cib/duration.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

using std::chrono::seconds;

/// A monitor has noticed every change by then, and dampened attributes have been written.
constexpr seconds kSettlingTime = kMonitorInterval + seconds(6);
/// Corosync has detected the end of a fault by then, and the nodes have joined.
constexpr seconds kRejoinTime{15};
/// Well below every lost-daemon-timeout with which the cluster waits for a daemon.
constexpr seconds kShortOutage{10};

/// The commands that must not disturb any resource, besides those that only set a mark.
constexpr auto kBookkeeping =
    std::to_array<std::string_view>({"stonith history", "tag update", "wait"});
constexpr auto kErasures =
    std::to_array<std::string_view>({"resource cleanup", "resource refresh"});
constexpr auto kMaintenance = std::to_array<std::string_view>({
    "node maintenance",
    "node unmaintenance",
    "property set maintenance-mode",
    "resource manage",
    "resource unmanage",
});

/// A colocation with the promotable clone only adds to its scores, unless it requires the promoted
/// role.
bool has_optional_colocation(const Configuration& configuration) {
  return std::ranges::any_of(configuration.colocations, [](const Colocation& each) {
    return !each.is_mandatory() ||
           (each.primary == kPromotable && (each.primary_role.empty() || each.separates()));
  });
}

/// A resource whose start is blocked counts toward the load of its node only while it is managed.
bool has_idle_resource(World& world, const Configuration& configuration) {
  return std::ranges::any_of(configuration.primitives, [&world](const auto& each) {
    return each.second.is_service && !each.second.has("target-role=Stopped") &&
           world.actions.unstopped(each.first).empty();
  });
}

/// Without a recurring monitor, only a later probe reveals the failure.
bool has_died_unseen(World& world, const std::string& id) {
  return std::ranges::any_of(world.actions.unstopped(id),
                             [&](NodeId node) { return !world.node(node).services.contains(id); });
}

}  // namespace

bool Causes::is_harmless(const Args& args) const {
  const std::string line = join(args, " ");
  const auto begins_line = [&line](std::string_view words) { return line.starts_with(words); };
  if (std::ranges::any_of(kErasures, begins_line)) {
    return true;
  }
  // As in Pacemaker, an unmanaged resource cannot follow its primary, so it attracts the primary.
  if (std::ranges::any_of(kMaintenance, begins_line) ||
      (begins_line("resource meta") && args.back().starts_with("maintenance="))) {
    const auto& configurations = world_.plans.configurations();
    return std::ranges::none_of(configurations, has_optional_colocation) &&
           (configurations.empty() || !has_idle_resource(world_, configurations.back()));
  }
  return std::ranges::any_of(kBookkeeping, begins_line) ||
         (args.back().starts_with("mark") && !begins_line("resource update"));
}

void Causes::extend(Duration duration) {
  only_heals_ = false;
  last_activity_ = std::max(last_activity_, world_.loop.now() + duration);
}

void Causes::add_resource(const std::string& id) {
  resources_.insert(id);
  extend(Duration{0});
}

void Causes::add_node(Node& node, Duration duration) {
  node.disturb_for(duration + kRejoinTime);
  nodes_.insert(node.id);
  has_disturbed_a_node_ = true;
  moves_everything_ = true;
  extend(duration);
}

void Causes::add_cluster(Duration duration) {
  for (Node* machine : world_.machines) {
    add_node(*machine, duration);
  }
}

void Causes::on_membership_change() {
  moves_everything_ = true;
  extend(Duration{0});
}

/// The manual states these conditions for a restart that leaves the resources running.
bool Causes::is_restart_seamless() const {
  return !world_.so_far.sets("lost-daemon-timeout=0s") &&
         !world_.so_far.sets("lost-daemon-timeout=5s");
}

void Causes::on_fault(Node& node, const Step& step, Reach reach) {
  const Scenario& scenario = world_.so_far;
  const bool is_tolerated = reach == Reach::daemon && step.duration <= kShortOutage && !has_any() &&
                            world_.loop.now() > last_activity_ + seconds(1) &&
                            is_restart_seamless() && !has_watchdog(scenario) && has_settled();
  // Under these settings, the nodes that lose quorum with this one are fenced as well.
  const bool spreads = has_watchdog(scenario) || scenario.sets("no-quorum-policy=fence") ||
                       scenario.sets("no-quorum-policy=suicide");
  if (is_tolerated || reach == Reach::nothing) {
    extend(step.duration);
  } else if (reach == Reach::resource) {
    add_resource(step.args.back());
    extend(step.duration);
  } else if (reach == Reach::cluster || spreads) {
    add_cluster(step.duration);
  } else {
    add_node(node, step.duration);
  }
}

void Causes::on_command(Node& node, const Args& args) {
  extend(Duration{0});
  if (args.back() == "on-fail=fence") {
    // As in Pacemaker, the policy also applies to the failures that the history still holds.
    std::ranges::for_each(failed_nodes_, [this](NodeId id) { condemn(id); });
  }
  if (args[0] == "restart" || args[0] == "upgrade") {
    if (!is_restart_seamless()) {
      add_cluster(Duration{0});
    }
  } else if (is_harmless(args)) {
    return;
  } else if (args[0] == "cluster" && !node.is_remote()) {
    add_cluster(Duration{0});
  } else if (args[0] == "cluster") {
    add_node(node, Duration{0});
  } else if (args[0] == "stonith" && world_.exists(node_id(args.at(2)))) {
    on_fault(world_.node(node_id(args[2])), {}, Reach::node);
  } else if ((args[0] == "resource" || args[0] == "constraint") && args.size() > 2 &&
             std::ranges::count(args, "defaults") == 0) {
    // A later node name is the subject of a location, and not a connection resource.
    for (std::size_t index = 2; index < args.size(); ++index) {
      if (index == 2 || node_id(args[index]) == 0) {
        add_resource(args[index]);
      }
    }
  } else {
    moves_everything_ = true;
  }
}

void Causes::on_failure(const model::ResourceEvent& failure) {
  if (!has_any()) {
    return;  // The cluster has made this failure up.
  }
  failed_.insert(primitive_of(failure.resource));
  has_failed_node_ = has_failed_node_ || world_.so_far.sets("on-fail=standby");
  for (const NodeId id : {node_id(failure.node), node_id(failure.resource)}) {
    failed_nodes_.insert(id);
    if (failure.task == "stop" || world_.so_far.sets("on-fail=fence")) {
      condemn(id);
    }
  }
}

void Causes::on_outage(const std::string& resource) {
  if (has_any()) {
    failed_.insert(primitive_of(resource));
  }
}

void Causes::on_fencing_request(NodeId id) {
  if (world_.exists(id) && explain_fencing(world_.node(id))) {
    nodes_.insert(id);
  }
}

void Causes::condemn(NodeId id) {
  if (world_.exists(id)) {
    world_.node(id).deserves_fencing = true;
    on_fault(world_.node(id), {}, Reach::node);
  }
}

bool Causes::has_settled() const {
  return std::ranges::all_of(world_.machines, [this](const Node* node) {
    if (node->is_remote()) {
      return node->daemon != nullptr;
    }
    if (!world_.corosync.is_listed(node->id)) {
      return true;
    }
    if (!node->daemon || node->daemon->controller() == nullptr || node->is_terminating()) {
      return false;
    }
    const controller::ClusterInfo info = node->daemon->controller()->info();
    return info.idle && info.view.quorate && info.blocked.empty() &&
           !node->daemon->has_open_requests();
  });
}

/// A cause that concerns an unmanaged resource takes effect when the resource is managed again.
void Causes::forget_if_settled() {
  // The cluster is idle while the attribute of its last action is dampened.
  if (const Duration dampening{world_.scenario.number("dampen", 0)};
      dampening > Duration{0} && has_any() && !has_settled()) {
    extend(dampening + seconds(1) - kSettlingTime);
  }
  const Duration reconnect =
      cib::parse_duration(world_.scenario.setting("reconnect", "0")).value_or(Duration{0});
  if (has_any() && world_.loop.now() > last_activity_ + kSettlingTime + reconnect &&
      !world_.plans.configurations().empty() &&
      world_.plans.configurations().back().manages_everything() &&
      !world_.administrator.is_busy() && has_settled()) {
    world_.trace("the cluster has settled");
    const auto is_unseen = [this](const std::string& id) { return has_died_unseen(world_, id); };
    std::ranges::copy_if(resources_, std::inserter(failed_, failed_.end()), is_unseen);
    only_heals_ = heals_itself(world_.scenario) && std::ranges::none_of(failed_, is_unseen);
    moves_everything_ = false;
    resources_.clear();
    nodes_.clear();
  }
}

Exception Causes::general_cause() const {
  const bool balances =
      world_.so_far.sets("placement-strategy=") && !world_.scenario.has("stickiness");
  return first_of({{balances, "a placement strategy without stickiness"},
                   {has_failed_node_, "a failure with on-fail=standby"},
                   {moves_everything_, "the step or an earlier one may move any resource"}});
}

/// A resource without stickiness may move whenever another one does, to balance the nodes.
bool Causes::explain_withdrawal(const Action& action) const {
  if (!general_cause().empty()) {
    return true;
  }
  Names named = resources_;
  if (!only_heals_) {
    named.insert(failed_.begin(), failed_.end());
  }
  if (named.contains(container_of(kReplicaNode))) {
    return true;
  }
  Names related{action.resource};
  Names affected;
  for (const Configuration& configuration : world_.plans.configurations()) {
    related = configuration.related_to(std::move(related));
    for (const std::string& id : named) {
      const Args primitives = configuration.primitives_in(id);
      affected.insert(primitives.begin(), primitives.end());
    }
  }
  for (const Configuration& configuration : world_.plans.configurations()) {
    for (const auto& [id, resource] : configuration.primitives) {
      const bool may_move = affected.contains(id) || (!named.empty() && !resource.is_sticky());
      if (may_move && (related.contains(id) || resource.provides_node)) {
        return true;
      }
    }
  }
  return false;
}

/// As in Pacemaker, a remote node is fenced if its connection is lost with a cluster node, and no
/// other node may take it over.
bool Causes::strands(const Node& remote) const {
  NodeSet healthy = world_.corosync.nodelist();
  const bool has_lost_any =
      std::erase_if(healthy, [this](NodeId id) { return nodes_.contains(id); }) > 0;
  return has_lost_any &&
         (healthy.empty() ||
          may_stay_offline(world_, world_.plans.configurations().back(), healthy, remote.id));
}

bool Causes::explain_fencing(const Node& node) const {
  return nodes_.contains(node.id) || node.deserves_fencing || (node.is_remote() && strands(node));
}

}  // namespace mainstay::simulation
