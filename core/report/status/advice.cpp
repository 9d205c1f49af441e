// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/advice.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <unordered_map>

#include "core/base/format.h"
#include "core/forecast/elections.h"
#include "core/model/operation_codes.h"
#include "core/report/name_list.h"
#include "core/report/shell_word.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/procedure_advice.h"

namespace mainstay::report {
namespace {

/// The nodes that have left unexpectedly or are offline, in the order of the nodes.
Strings missing_nodes(const model::ClusterState& state, bool only_lost) {
  Strings names;
  for (const model::NodeState& node : state.nodes) {
    if (!node.online && node.type == model::NodeType::member && (node.expected_up || !only_lost)) {
      names.push_back(node.name);
    }
  }
  return names;
}

/// The data that all instances of one primitive share.
struct PrimitiveRecord {
  std::vector<const model::FailedOperation*> failures;
  bool runs = false;
  bool has_advice = false;
};

/// The agent's exit reason for the last failure: " (no space left on device)".
std::string reason_text(const PrimitiveRecord& record) {
  const model::FailedOperation* last = nullptr;
  for (const model::FailedOperation* failed : record.failures) {
    if (!failed->exit_reason.empty() &&
        (last == nullptr || failed->last_change >= last->last_change)) {
      last = failed;
    }
  }
  return last == nullptr ? "" : " (" + last->exit_reason + ")";
}

/// An error that trying again does not mend: wrong parameters keep a resource off all nodes, what a
/// node lacks off that one.
bool is_hopeless(const model::FailedOperation& failed, int node) {
  return failed.rc == model::kOcfErrConfigured ||
         (failed.node == node && failed.rc >= model::kOcfErrArgs &&
          failed.rc <= model::kOcfErrInstalled);
}

/// The nodes that a resource keeps off, since it has failed there too often or for good.
Strings closed_nodes(const StatusView& view, int index, const PrimitiveRecord& record) {
  const model::ClusterState& state = view.state;
  const model::Resource& resource = state.resource(index);
  Strings closed;
  for (std::size_t node = 0; node < state.nodes.size(); ++node) {
    if (is_dormant(site_of(view.healing, resource, static_cast<int>(node)))) {
      continue;
    }
    const bool too_often = resource.migration_threshold > 0 &&
                           state.nodes[node].failures_of(index) >= resource.migration_threshold;
    if (too_often ||
        std::ranges::any_of(record.failures, [&](const model::FailedOperation* failed) {
          return is_hopeless(*failed, static_cast<int>(node));
        })) {
      closed.push_back(state.nodes[node].name);
    }
  }
  return closed;
}

std::string blocked_text(const StatusView& view, int index, const PrimitiveRecord& record) {
  const model::ClusterState& state = view.state;
  const model::Resource& resource = state.resource(index);
  if (!resource.blocked || !resource.failed || resource.running_on.empty()) {
    return "";
  }
  const auto node = static_cast<std::size_t>(resource.running_on.front());
  return formatted(
      "{} failed on {}{} and is blocked: the cluster does not recover it or start it on another "
      "node",
      resource.base, state.nodes[node].name, reason_text(record));
}

std::string closed_text(const StatusView& view, int index, const PrimitiveRecord& record) {
  const std::string& base = view.state.resource(index).base;
  const Strings closed = closed_nodes(view, index, record);
  return closed.empty() ? ""
                        : formatted("{} {} on {} because of a failure{}", base,
                                    record.runs ? "cannot run" : "is stopped and cannot start",
                                    join(closed, ", "), reason_text(record));
}

std::set<int> failed_resources(const model::ClusterState& state) {
  std::set<int> failed;
  for (const model::FailedOperation& operation : state.failed_operations) {
    failed.insert(operation.resource);
  }
  for (const model::NodeState& node : state.nodes) {
    for (const auto& [resource, count] : node.failures) {
      failed.insert(resource);
    }
  }
  return failed;
}

/// Whether self-healing has a time for its next step with the resource.
bool is_healing(const StatusView& view, const model::Resource& resource) {
  for (int node = 0; node < std::ssize(view.state.nodes); ++node) {
    const healing::Site* const site = site_of(view.healing, resource, node);
    if (site != nullptr && site->next && site->next != model::HealingStep::Kind::forget &&
        !site->is_deferred()) {
      return true;
    }
  }
  return false;
}

/// Without self-healing, a failed resource stays banned or blocked until an administrator cleans it
/// up. One entry covers all instances of a clone.
void add_failures(const StatusView& view, std::vector<Advice>& all) {
  const model::ClusterState& state = view.state;
  const std::set<int> failed = failed_resources(state);
  if (failed.empty()) {
    return;
  }
  std::unordered_map<std::string_view, PrimitiveRecord> records;
  for (const model::Resource& resource : state.resources) {
    records[resource.base].runs |= !resource.running_on.empty();
  }
  for (const model::FailedOperation& operation : state.failed_operations) {
    records[state.resource(operation.resource).base].failures.push_back(&operation);
  }
  for (const auto& text_of : {blocked_text, closed_text}) {
    for (const int index : failed) {
      const model::Resource& resource = state.resource(index);
      if (resource.variant != model::Variant::primitive || resource.removed ||
          resource.failure_ignored) {
        continue;
      }
      PrimitiveRecord& record = records[resource.base];
      const std::string text = record.has_advice ? "" : text_of(view, index, record);
      if (!text.empty()) {
        record.has_advice = true;
        all.push_back(
            {text + (is_healing(view, resource) ? ". No cleanup is required. To try again now, run"
                                                : ". After fixing the cause, run"),
             {"resource", "cleanup", resource.base}});
      }
    }
  }
}

/// Settings that an administrator has disabled, and may have forgotten.
void add_switched_off(const model::ClusterState& state, std::vector<Advice>& all) {
  if (state.options.maintenance_mode) {
    all.push_back(
        {"The cluster is in maintenance mode and does not recover failed resources. To end "
         "maintenance mode, run",
         {"property", "set", "maintenance-mode=false"}});
  } else if (state.options.stop_all_resources) {
    all.push_back({"All resources are kept stopped (stop-all-resources). To start them, run",
                   {"property", "set", "stop-all-resources=false"}});
  }
  const auto members = [&](bool in_standby) {
    return std::count_if(state.nodes.begin(), state.nodes.end(), [&](const model::NodeState& node) {
      return node.type == model::NodeType::member && node.online && node.standby == in_standby;
    });
  };
  if (members(true) > 0 && members(false) == 0) {
    all.push_back({"All online nodes are in standby, so no resource can run. To end standby, run",
                   {"node", "unstandby", "--all"}});
  }
}

Advice without_quorum(const StatusView& view) {
  const Strings missing = missing_nodes(view.state, false);
  const auto voters =
      std::ranges::count(view.state.nodes, model::NodeType::member, &model::NodeState::type);
  const auto here = voters - std::ssize(missing);
  return {
      formatted("This partition has no quorum, so {}. Check the cluster network (corosync-cfgtool "
                "-s) and corosync's log. Offline nodes: {}. Only if {} powered "
                "off and will stay off, run",
                view.state.options.quorum_policy == model::QuorumPolicy::freeze
                    ? "no further resources are started"
                    : "resources cannot run",
                missing.empty() ? "none (quorum should return shortly)" : join(missing, ", "),
                missing.size() == 1 ? "that node is" : "those nodes are"),
      voters == 2 ? Strings{"quorum", "unblock", "--force"}
                  : Strings{"quorum", "expected-votes", std::to_string(here)}};
}

/// The resource with a ban by `resource ban` that applies to one of the services; empty if none.
std::string banned_among(const model::ClusterState& state, const Strings& services) {
  for (const model::LocationConstraint& location : state.locations) {
    if (location.resource < 0 || !location.id.starts_with("cli-ban-")) {
      continue;
    }
    const model::Resource& top = state.resource(state.top_of(location.resource));
    const auto is_listed = [&](const model::Resource& each) {
      return std::ranges::binary_search(services, each.base);
    };
    if (is_listed(top) || std::ranges::any_of(top.children, [&](int each) {
          return is_listed(state.resource(each));
        })) {
      return state.resource(location.resource).base;
    }
  }
  return "";
}

Advice remedy_of_degradation(const StatusView& view, const Strings& ids) {
  const forecast::ServiceHealth& first = view.health.at(ids.front());
  const std::string text = formatted("{}{} {}. ", ids.size() > 1 ? "Each of " : "",
                                     listed_names(ids), forecast::degradation_text(first));
  if (!first.broken.empty()) {
    return {text + (first.broken.front().is_barred()
                        ? "The cluster does not promote that replica. Check the replication"
                        : "A failover to that replica can lose acknowledged writes. Repair the "
                          "replication"),
            {}};
  }
  if (first.obstacle == forecast::Obstacle::no_fencing) {
    return {text + "To test the fence devices, run", {"check"}};
  }
  if (first.obstacle == forecast::Obstacle::no_quorum && view.cluster.is_device_silent) {
    return {text + "To see the votes, run", {"quorum", "status"}};
  }
  if (first.obstacle == forecast::Obstacle::no_quorum) {
    return {text + "To start the nodes that are offline, run", {"cluster", "start", "--all"}};
  }
  if (const std::string banned = banned_among(view.state, ids); !banned.empty()) {
    return {text + "To remove the ban, run", {"resource", "clear", banned}};
  }
  return {text + (first.obstacle == forecast::Obstacle::no_replica && !first.lacks_instance()
                      ? "Check the replication. To see the promotion scores, run"
                      : "For the cause, run"),
          {"explain", ids.front()}};
}

/// After its servers have started without a primary, MariaDB's script elects one only when all
/// instances have reported their positions.
void add_incomplete_elections(const StatusView& view, std::vector<Advice>& all) {
  const model::ClusterState& state = view.state;
  for (const model::Resource& clone : state.resources) {
    const auto is_stopped = [&](int index) { return state.resource(index).running_on.empty(); };
    const auto is_waiting = [&](int index) {
      return forecast::awaits_all_instances(state, state.resource(index),
                                            view.cluster.private_attributes);
    };
    if (clone.promotable && std::ranges::any_of(clone.children, is_stopped) &&
        std::ranges::any_of(clone.children, is_waiting)) {
      all.push_back({formatted("{} has no primary, because its agent elects one only when all {} "
                               "instances are running. For the cause of the missing instances, run",
                               clone.id, clone.children.size()),
                     {"explain", clone.id},
                     true,
                     clone.id});
    }
  }
}

void add_withheld_promotions(const model::ClusterState& state, std::vector<Advice>& all) {
  for (const model::Resource& clone : state.resources) {
    if (const Strings nodes = forecast::withheld_replicas(state, clone); !nodes.empty()) {
      all.push_back({formatted("{} has no primary, and the cluster does not promote the outdated "
                               "replica on {}. Bring back the last primary. Only if its data is "
                               "lost for good, give up the latest writes",
                               clone.id, join(nodes, ", ")),
                     {"resource", "accept-loss", clone.id, nodes.front()},
                     true,
                     clone.id});
    }
  }
}

/// One entry for each reason.
void add_degradations(const StatusView& view, std::vector<Advice>& all) {
  // In this order, a clone precedes the resources that depend on it.
  std::map<std::string, Strings, std::greater<>> by_reason;
  for (const std::string& id : forecast::services_in(view.health, forecast::Condition::degraded)) {
    by_reason[forecast::degradation_text(view.health.at(id))].push_back(id);
  }
  for (const auto& [reason, ids] : by_reason) {
    all.push_back(degradation_advice(view, ids));
  }
}

}  // namespace

std::string Advice::sentence() const {
  std::string line = command.empty() ? text : text + ": mainstay";
  for (const std::string& word : command) {
    line += " " + typed(word);
  }
  return line;
}

Advice degradation_advice(const StatusView& view, const Strings& ids) {
  Advice result = remedy_of_degradation(view, ids);
  result.resource = ids.front();
  result.is_degradation = true;
  return result;
}

std::vector<Advice> advice(const StatusView& view) {
  std::vector<Advice> all;
  if (view.state.options.lacks_fencing()) {
    all.push_back(
        {"No stonith devices and stonith-enabled is not false, so no resource can start. Create a "
         "fence device (see 'mainstay help stonith'). If the nodes share no data, you can disable "
         "fencing instead",
         {"property", "set", "stonith-enabled=false"}});
  }
  if (!view.cluster.connected) {
    all.push_back(
        {"mainstayd is not connected to corosync, so this status may be out of date. Check "
         "corosync: systemctl status corosync",
         {}});
    return all;
  }
  if (view.is_joining()) {
    all.push_back(
        {"This node is joining the cluster. The state of nodes and resources is unknown until it "
         "has joined",
         {}});
    return all;
  }
  const Strings lost = missing_nodes(view.state, true);
  if (!view.cluster.view.quorate) {
    if (view.state.options.quorum_policy != model::QuorumPolicy::ignore) {
      all.push_back(without_quorum(view));
    }
  } else if (!lost.empty() && !view.state.options.fencing_enabled) {
    all.push_back(
        {formatted("{} left the cluster unexpectedly and fencing is disabled (stonith-enabled). If "
                   "a lost node is still running, its resources may be active on two nodes (split "
                   "brain). Check the node and the cluster network (corosync-cfgtool -s)",
                   join(lost, ", ")),
         {}});
  }
  if (view.cluster.is_device_silent && view.cluster.view.quorate) {
    all.push_back(
        {"The quorum device gives no vote. Check corosync-qdevice on this node, and the "
         "connection to its server. For its state, run",
         {"quorum", "device", "status"}});
  }
  for (const auto& [device, node] : view.distrusted_devices) {
    all.push_back(
        {formatted(
             "Fence device {0} reports that {1} is powered off, but {1} is running. The device "
             "controls another machine, so the cluster does not use it for {1}. Correct its "
             "address "
             "or plug. For its parameters, run",
             device, node),
         {"stonith", "config", device}});
  }
  add_switched_off(view.state, all);
  add_failures(view, all);
  add_withheld_promotions(view.state, all);
  add_incomplete_elections(view, all);
  add_degradations(view, all);
  std::ranges::move(procedure_advice(view), std::back_inserter(all));
  return all;
}

}  // namespace mainstay::report
