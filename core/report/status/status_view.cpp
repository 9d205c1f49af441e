// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/status_view.h"

#include <algorithm>
#include <string>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/node_names.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/shared_addresses.h"
#include "core/fencing/fencing_config.h"
#include "core/model/setback.h"
#include "core/report/name_list.h"
#include "core/report/status/advice.h"
#include "core/report/status/agent_reports.h"
#include "core/report/status/fencing_text.h"
#include "core/report/status/healing_text.h"
#include "core/report/status/health_summary.h"
#include "core/report/status/history_view.h"
#include "core/report/status/status_text.h"
#include "core/scheduler/act/contradictions.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

constexpr const char* kRed = "\033[31m";
constexpr const char* kGreen = "\033[32m";
constexpr const char* kYellow = "\033[33m";
constexpr const char* kPlain = "\033[0m";

std::string painted(const std::string& line, bool color) {
  if (!color) {
    return line;
  }
  const auto has = [&](std::string_view word) { return line.find(word) != std::string::npos; };
  const char* paint = nullptr;
  if (has("FAILED") || has("UNCLEAN") || has("OFFLINE") || has("WITHOUT quorum")) {
    paint = kRed;
  } else if (has("standby") || has("maintenance") || has("Stopped") || has("pending") ||
             has("joining")) {
    paint = kYellow;
  } else if (has("* Online:") || has("Started")) {
    paint = kGreen;
  }
  return paint == nullptr ? line : paint + line + kPlain;
}

std::string painted_health(const HealthSummary& health, bool color) {
  const char* const paint = health.level == HealthSummary::Level::ok         ? kGreen
                            : health.level == HealthSummary::Level::critical ? kRed
                                                                             : kYellow;
  return "Health: " + (color ? paint + health_line(health) + kPlain : health_line(health)) + "\n";
}

std::string indented(const std::vector<std::string>& lines, bool color) {
  std::string text;
  for (const std::string& line : lines) {
    text += "  " + painted(line, color) + "\n";
  }
  return text;
}

std::string heading(const std::string& name, const std::vector<std::string>& lines, bool color) {
  return lines.empty() ? std::string() : "\n" + name + ":\n" + indented(lines, color);
}

std::string counts(const StatusView& view) {
  const std::size_t nodes = view.state.nodes.size();
  const InstanceCounts count = count_instances(view.state);
  std::string text = formatted("  * {} node{} configured\n", nodes, nodes == 1 ? "" : "s");
  text += formatted("  * {} resource instance{} configured", count.all, count.all == 1 ? "" : "s");
  Strings parts;
  if (count.disabled > 0) {
    parts.push_back(formatted("{} DISABLED", count.disabled));
  }
  if (count.blocked > 0) {
    parts.push_back(formatted("{} BLOCKED from further action due to failure", count.blocked));
  }
  text += parts.empty() ? "" : " (" + join(parts, ", ") + ")";
  text += "\n";
  if (view.state.options.maintenance_mode) {
    text +=
        "\n              *** Resource management is DISABLED ***\n"
        "  The cluster will not attempt to start, stop or recover services\n";
  } else if (view.state.options.stop_all_resources) {
    text +=
        "\n    *** Resource management is DISABLED ***\n"
        "  The cluster will keep all resources stopped\n";
  }
  return text;
}

std::vector<std::string> migration_lines(const StatusView& view) {
  std::vector<std::string> lines;
  for (const model::NodeState& node : view.state.nodes) {
    if (node.fail_counts.empty()) {
      continue;
    }
    lines.push_back(formatted("* Node: {}:", node.name));
    std::map<std::string, std::pair<std::int64_t, std::int64_t>> sums;
    for (const auto& [key, count] : node.fail_counts) {
      auto& [sum, last] = sums[key.substr(0, key.find('#'))];
      sum += count;
      const auto failure = node.last_failures.find(key);
      last = std::max(last, failure == node.last_failures.end() ? 0 : failure->second);
    }
    for (const auto& [id, sum] : sums) {
      // The instances of an anonymous clone share one fail count, under the name of the primitive.
      const int found = std::max(view.state.find_resource(id), view.state.find_resource(id + ":0"));
      const int threshold =
          found < 0 ? model::kInfinity : view.state.resource(found).migration_threshold;
      std::string line = formatted(
          "  * {}: migration-threshold={} fail-count={}", id, threshold,
          sum.first >= model::kInfinity ? std::string("INFINITY") : std::to_string(sum.first));
      if (sum.second > 0) {
        line +=
            formatted(" last-failure='{}'", cib_edit::local_time(from_unix_seconds(sum.second)));
      }
      lines.push_back(line);
    }
  }
  return lines;
}

std::vector<std::string> bullets(const std::vector<std::string>& sentences) {
  std::vector<std::string> lines;
  lines.reserve(sentences.size());
  for (const std::string& sentence : sentences) {
    lines.push_back("* " + sentence);
  }
  return lines;
}

std::string daemons_text(const StatusView& view) {
  std::string text;
  for (const DaemonState& daemon : view.daemons) {
    text += formatted("  {}: {}/{}\n", daemon.name, daemon.active, daemon.enabled);
  }
  return text.empty() ? text : "\nDaemon Status:\n" + text;
}

/// The CIB on this node's disk does not show the state of the other nodes.
void forget_state(model::ClusterState& state) {
  for (model::NodeState& node : state.nodes) {
    node.online = node.unclean = node.pending = false;
    node.running.clear();
  }
  for (model::Resource& resource : state.resources) {
    resource.role = model::Role::unknown;
    resource.failed = resource.blocked = false;
    resource.running_on.clear();
  }
  state.failed_operations.clear();
}

/// In maintenance, the CIB keeps a node online for as long as its corosync runs.
void mark_nodes_without_daemon(StatusView& view) {
  for (model::NodeState& node : view.state.nodes) {
    const auto is_node = [&node](const model::Member& member) {
      return member.name == node.name || std::to_string(member.id) == node.id;
    };
    if (node.type == model::NodeType::member && node.online && !node.pending &&
        (node.maintenance || view.state.options.maintenance_mode) &&
        std::ranges::none_of(view.cluster.view.members, is_node)) {
      node.absent = true;
    }
  }
}

/// The notices of agents about working resources (ActionContext::set_notice), and their outages.
void add_agents_notices(StatusView& view) {
  constexpr std::string_view kPrefix = "notice-";
  for (const model::NodeState& node : view.state.nodes) {
    for (const auto& [name, text] : node.attributes) {
      if (name.starts_with(kPrefix)) {
        view.cluster.notices.push_back(
            formatted("{} on {}: {}", name.substr(kPrefix.size()), node.name, text));
      } else if (name.starts_with(model::kOutagePrefix)) {
        view.cluster.notices.push_back(
            outage_notice(name.substr(model::kOutagePrefix.size()), node));
      }
    }
  }
}

std::vector<std::string> node_lines(const StatusView& view) {
  return view.is_joining()
             ? std::vector<std::string>{"* Node " + view.cluster.self.name + ": joining"}
             : report::node_lines(view.state);
}

std::vector<std::string> resource_lines(const StatusView& view, const StatusOptions& options = {}) {
  if (view.is_joining()) {
    return {"* Unknown while this node is joining the cluster"};
  }
  auto lines = report::resource_lines(view.state, options);
  if (lines.empty()) {
    lines.emplace_back(options.show_inactive ? "* No resources" : "* No active resources");
  }
  return lines;
}

}  // namespace

Result<StatusView> make_status_view(const cib::Document& cib, const ipc::ClusterStatus& cluster,
                                    LocalTime now) {
  auto state = scheduler::read_cluster_state(cib.root(), now);
  if (!state) {
    return state.error();
  }
  StatusView view;
  view.cluster = cluster;
  view.state = std::move(*state);
  view.now = now.utc;
  if (view.is_joining()) {
    forget_state(view.state);
  } else if (!cluster.view.members.empty()) {
    mark_nodes_without_daemon(view);
  }
  view.cluster_name = cib_edit::property(cib, "cluster-name");
  view.version = cib.version().text();
  view.last_change = {.at = cib.attribute("cib-last-written"),
                      .by = cib.attribute("update-user"),
                      .via = cib.attribute("update-client"),
                      .on = cib.attribute("update-origin")};
  for (std::string& sentence : cib::node_conflicts(cib, cluster.view.members)) {
    view.cluster.notices.push_back(std::move(sentence));
  }
  for (const scheduler::Contradiction& each : scheduler::find_contradictions(view.state)) {
    view.cluster.notices.push_back(each.text());
  }
  for (std::string& sentence : cib_edit::shared_addresses(view.state)) {
    view.cluster.notices.push_back(std::move(sentence));
  }
  add_agents_notices(view);
  view.healing = healing::find_sites(view.state);
  for (std::string& sentence : healing_notices(view.state, view.healing)) {
    view.cluster.notices.push_back(std::move(sentence));
  }
  return view;
}

void assess_health(StatusView& view, const cib_edit::Snapshot& at) {
  // ACLs may hide the devices. The status must not then advise the user to disable fencing.
  view.state.options.have_fencing_device |= at.is_partial;
  if (!view.cluster.connected || !view.cluster.synced) {
    return;
  }
  // The scheduler plans as if a remote node were online as soon as its connection is starting.
  for (model::NodeState& node : view.state.nodes) {
    if (node.remote_resource >= 0 && view.state.resource(node.remote_resource).start_pending &&
        node.running.empty()) {
      node.online = false;
    }
  }
  if (at.is_partial) {
    return;
  }
  if (const Strings nodes = fencing::nodes_without_watchdog(at.cib, view.state); !nodes.empty()) {
    view.cluster.notices.push_back(
        formatted("watchdog fencing is configured, but the watchdog of {} is missing or too slow. "
                  "Set `watchdog` in mainstay.conf there, "
                  "and a stonith-watchdog-timeout of at least twice its watchdog-timeout",
                  listed_names(nodes)));
  }
  view.distrusted_devices = fencing::distrusted_devices(view.state, at.cib);
  // A replica is also unfit if its primary has just failed. The record shows the difference.
  auto broken = forecast::broken_replicas(view.state, view.cluster.private_attributes);
  std::erase_if(broken,
                [](const auto& each) { return each.standing == model::DataStanding::current; });
  view.health = forecast::health_of({at.cib, view.state, at.now, view.cluster.self.name,
                                     forecast::surely_needed_for_quorum(view.cluster),
                                     view.cluster.is_device_silent, std::move(broken)});
}

std::string outage_notice(const std::string& resource, const model::NodeState& node) {
  const auto outage = node.attributes.find(model::outage_attribute(resource));
  if (outage == node.attributes.end()) {
    return "";
  }
  const std::string& reason = outage->second;
  return formatted("{} cannot work on {}: {}. No cleanup is required when the cause has passed",
                   resource, node.name, reason.substr(0, reason.find_last_not_of('.') + 1));
}

std::string StatusView::dc_version() const {
  const auto reported = cluster.private_attributes.find(cluster.dc);
  return reported != cluster.private_attributes.end() &&
                 reported->second.contains(model::kVersionAttribute)
             ? reported->second.at(model::kVersionAttribute)
             : cluster.daemon_version;
}

std::string gates_text(const std::vector<GateState>& gates) {
  std::string text;
  for (const GateState& gate : gates) {
    text += formatted("  {}: {}\n", gate.host, gate.state);
  }
  return text;
}

std::string LastChange::text() const {
  const auto part = [](const char* word, const std::string& value) {
    return value.empty() ? "" : word + value;
  };
  return at + part(" by ", by) + part(" via ", via) + part(" on ", on);
}

std::string summary_text(const StatusView& view) {
  const bool quorate = view.cluster.view.quorate;
  std::string text = formatted("  * Stack: {}\n", view.cluster.membership);
  text += view.cluster.dc.empty()
              ? std::string("  * Current DC: NONE\n")
              : formatted("  * Current DC: {} (version {}) - partition {} quorum\n",
                          view.cluster.dc, view.dc_version(), quorate ? "with" : "WITHOUT");
  text += "  * Last updated: " + cib_edit::local_time(view.now) + "\n";
  if (const std::string change = view.last_change.text(); !change.empty()) {
    text += "  * Last change:  " + change + "\n";
  }
  return text + counts(view);
}

std::string resource_list_text(const StatusView& view, const StatusOptions& options) {
  return indented(resource_lines(view, options), false);
}

std::string status_text(const StatusView& view, bool full, bool color, bool inactive, bool health) {
  std::string text =
      view.cluster_name.empty() ? std::string() : "Cluster name: " + view.cluster_name + "\n";
  text += health ? painted_health(health_summary(view), color) : "";
  const std::vector<Advice> warnings = advice(view);
  std::string trouble = warnings.empty() ? "" : "\nWARNINGS:\n";
  for (const Advice& warning : warnings) {
    trouble += warning.sentence() + "\n";
  }
  trouble += heading("Notices", bullets(view.cluster.notices), color);
  text += trouble.empty() ? trouble : trouble + "\n";
  text += "Cluster Summary:\n" + summary_text(view);
  text += heading("Node List", node_lines(view), color);
  text += heading(inactive ? "Full List of Resources" : "Active Resources",
                  resource_lines(view, {.show_inactive = inactive}), color);
  if (health) {
    text += heading("Resource Details",
                    bullets(detail_lines(view.state, view.cluster.private_attributes)), color);
  }
  if (full) {
    text += heading("Node Attributes", attribute_lines(view.state), color);
    text += heading("Migration Summary", migration_lines(view), color);
    text += heading("Tickets", ticket_lines(view.state), color);
  }
  text += heading("Failed Resource Actions",
                  failed_operation_lines(view.state, full ? view.cluster.private_attributes
                                                          : model::PrivateAttributes()),
                  color);
  text += heading("Failed Fencing Actions", bullets(failed_fencings(view.cluster.past_fencings)),
                  color);
  text +=
      heading("Pending Fencing Actions", bullets(pending_fencings(view.cluster.fencings)), color);
  if (full) {
    text +=
        heading("Fencing History", bullets(fencing_history(view.cluster.past_fencings, "")), color);
  }
  text += heading("Waiting Actions", bullets(view.cluster.waiting), color);
  text += heading("Blocked Actions", bullets(view.cluster.blocked), color);
  if (full) {
    text += heading("Actions In Progress", bullets(actions_with_progress(view.cluster)), color);
  }
  text += view.gates.empty() ? "" : "\nPCSD Status:\n" + gates_text(view.gates);
  return text + daemons_text(view);
}

std::string hosts_text(const StatusView& view) {
  std::string online;
  std::string offline;
  const std::vector<model::Node>& there = view.cluster.view.hosts;
  for (const model::Node& node : view.cluster.view.configured) {
    (std::ranges::find(there, node.id, &model::Node::id) != there.end() ? online : offline) +=
        " " + node.name;
  }
  return formatted("Corosync Nodes:\n Online:{}\n Offline:{}\n", online, offline);
}

std::string configured_nodes_text(const StatusView& view) {
  std::string text = "Corosync Nodes:\n";
  for (const model::Node& node : view.cluster.view.configured) {
    text += " " + node.name;
  }
  text += "\nPacemaker Nodes:\n";
  for (const model::NodeState& node : view.state.nodes) {
    text += " " + node.name;
  }
  return text + "\n";
}

std::string nodes_text(const StatusView& view) {
  std::map<std::string, std::string> lists;
  const Strings kinds = {"Online", "Standby", "Standby with resource(s) running", "Maintenance",
                         "Offline"};
  if (view.is_joining()) {
    return "Mainstay Nodes:\n Joining: " + view.cluster.self.name + "\n";
  }
  for (const model::NodeState& node : view.state.nodes) {
    const char* kind = "Online";
    if (!node.online) {
      kind = "Offline";
    } else if (node.standby) {
      kind = node.running.empty() ? "Standby" : "Standby with resource(s) running";
    } else if (node.maintenance) {
      kind = "Maintenance";
    }
    lists[kind] += " " + node.name;
  }
  std::string text = "Mainstay Nodes:\n";
  for (const std::string& kind : kinds) {
    text += " " + kind + ":" + lists[kind] + "\n";
  }
  return text;
}

}  // namespace mainstay::report
