// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/history_view.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <sstream>
#include <string_view>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/model/operation_codes.h"
#include "core/report/status/status_text.h"

namespace mainstay::report {
namespace {

using model::ClusterState;
using model::HistoryEntry;
using model::NodeState;

/// Omits notifications, and probes that found the resource stopped.
bool is_news(const HistoryEntry& entry) {
  const bool probe = entry.task == "monitor" && entry.interval == Duration(0);
  return entry.task != "notify" && !(probe && entry.rc == model::kOcfNotRunning);
}

/// "VIP#monitor_10000" is the failure of an operation of VIP.
bool is_of(const std::string& key, const std::string& id) {
  return key.compare(0, key.find('#'), id) == 0;
}

/// The entries for which is_of() may hold. '$' follows '#'.
template <typename Map>
Map entries_near(const Map& failures, const std::string& id) {
  return {failures.lower_bound(id), failures.lower_bound(id + '$')};
}

ResourceHistory history_of(const ClusterState& state, const NodeState& node,
                           const model::HistoryResource& recorded) {
  ResourceHistory history;
  history.recorded = &recorded;
  history.id = recorded.id;
  if (recorded.resource >= 0) {
    const auto& resource = state.resources[static_cast<std::size_t>(recorded.resource)];
    history.removed = resource.removed && resource.parent < 0;
    history.migration_threshold = resource.migration_threshold;
  }
  history.fail_count = fail_count(node, history.id);
  for (const auto& [key, when] : entries_near(node.last_failures, history.id)) {
    if (is_of(key, history.id)) {
      history.last_failure = std::max(history.last_failure, when);
    }
  }
  for (const HistoryEntry& entry : recorded.entries) {
    if (is_news(entry)) {
      history.operations.push_back(&entry);
    }
  }
  return history;
}

}  // namespace

int fail_count(const NodeState& node, const std::string& resource) {
  int sum = 0;
  for (const auto& [key, count] : node.fail_counts) {
    sum = is_of(key, resource) ? model::add_scores(sum, count) : sum;
  }
  return sum;
}

std::string operation_text(const HistoryEntry& entry, const std::string& node) {
  std::string text =
      formatted("{} (node={}, call={}, rc={}", entry.key.empty() ? entry.id : entry.key, node,
                entry.call_id, entry.rc);
  if (entry.last_change > 0) {
    text += ", last-rc-change='" + clock_text(entry.last_change) + "'";
  }
  if (entry.exec_time >= 0) {
    text += formatted(", exec={}ms", entry.exec_time);
  }
  return text + "): " + model::status_code_text(entry.status);
}

std::vector<std::string> ticket_lines(const model::ClusterState& state) {
  std::vector<std::string> lines;
  for (const auto& [id, ticket] : state.tickets) {
    std::string line = formatted("* {}: {}{}", id, ticket.granted ? "granted" : "revoked",
                                 ticket.standby ? " [standby]" : "");
    if (ticket.last_granted >= 0) {
      line += " last-granted=\"" + clock_text(ticket.last_granted) + "\"";
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

std::string ticket_text(const model::Ticket& ticket) {
  std::string text = formatted("{}\t{}{:10}", ticket.id, ticket.granted ? "granted" : "revoked",
                               ticket.standby ? " [standby]" : "");
  if (ticket.last_granted >= 0) {
    text += " last-granted='" + clock_text(ticket.last_granted) + "'";
  }
  return text;
}

bool any_history(const ClusterState& state, const Selection& only) {
  return std::any_of(state.nodes.begin(), state.nodes.end(), [&](const NodeState& node) {
    return node.online && node.history_known && only.has_node(node.name);
  });
}

std::vector<ResourceHistory> histories(const ClusterState& state, int node, const Selection& only) {
  const NodeState& known = state.nodes[static_cast<std::size_t>(node)];
  std::vector<ResourceHistory> all;
  if (!known.online || !only.has_node(known.name)) {
    return all;
  }
  for (const model::HistoryResource& recorded : known.history) {
    if (!is_selected(state, recorded.resource, only)) {
      continue;
    }
    ResourceHistory history = history_of(state, known, recorded);
    if (!history.operations.empty()) {
      all.push_back(std::move(history));
    }
  }
  return all;
}

std::vector<std::pair<std::string, std::string>> shown_attributes(const NodeState& node) {
  constexpr std::array<std::string_view, 6> kHidden = {
      "#", "shutdown", "terminate", "standby", cib::kFailCountPrefix, cib::kLastFailurePrefix};
  std::vector<std::pair<std::string, std::string>> shown;
  for (const auto& attribute : node.attributes) {
    if (std::none_of(kHidden.begin(), kHidden.end(), [&](std::string_view hidden) {
          return attribute.first.starts_with(hidden);
        })) {
      shown.emplace_back(attribute.first, attribute.second);
    }
  }
  return shown;
}

std::optional<int> expected_connectivity(const ClusterState& state, int node,
                                         const std::string& attribute) {
  for (const int index : state.nodes[static_cast<std::size_t>(node)].running) {
    const model::Resource& resource = state.resources[static_cast<std::size_t>(index)];
    const auto& parameters = resource.parameters.on(node);
    const auto value = [&](const char* name, const char* fallback) {
      const auto found = parameters.find(name);
      return found == parameters.end() ? std::string(fallback) : found->second;
    };
    if (resource.agent.type == "ping" && value("name", "pingd") == attribute) {
      std::istringstream hosts(value("host_list", ""));
      const auto count = std::distance(std::istream_iterator<std::string>(hosts), {});
      const int multiplier = leading_number<int>(value("multiplier", "1")).value_or(1);
      return static_cast<int>(count) * multiplier;
    }
  }
  return std::nullopt;
}

namespace {

/// Describes the problem of the connectivity that a ping agent has stored as `value`.
std::string connectivity_text(std::optional<int> expected, const std::string& value) {
  const int reached = leading_number<int>(value).value_or(0);
  if (!expected || reached >= *expected) {
    return "";
  }
  return reached <= 0 ? "\t: Connectivity is lost"
                      : formatted("\t: Connectivity is degraded (Expected={})", *expected);
}

}  // namespace

std::string node_label(const NodeState& node, bool detail) {
  return detail && node.id != node.name ? formatted("{} ({})", node.name, node.id) : node.name;
}

std::vector<std::string> attribute_lines(const ClusterState& state, const StatusOptions& options) {
  std::vector<std::string> lines;
  for (int n = 0; n < static_cast<int>(state.nodes.size()); ++n) {
    const NodeState& node = state.nodes[static_cast<std::size_t>(n)];
    const auto shown = shown_attributes(node);
    if (!node.online || shown.empty() || !options.only.has_node(node.name)) {
      continue;
    }
    lines.push_back("* Node: " + node_label(node, options.detail) + ":");
    for (const auto& [name, value] : shown) {
      lines.push_back(formatted("  * {:<32}\t: {:<10}{}", name, value,
                                connectivity_text(expected_connectivity(state, n, name), value)));
    }
  }
  return lines;
}

namespace {

/// A probe found that the resource cannot run on the node. The resource's own line shows that, and
/// monitoring checks must not count it as a failure.
bool is_unavailable_here(const model::FailedOperation& failed) {
  return failed.task == "monitor" && failed.interval == Duration(0) &&
         (failed.rc == model::kOcfErrInstalled || failed.rc == model::kOcfErrArgs);
}

}  // namespace

std::vector<model::FailedOperation> failures(const ClusterState& state, const Selection& only) {
  std::vector<model::FailedOperation> wanted;
  std::copy_if(state.failed_operations.begin(), state.failed_operations.end(),
               std::back_inserter(wanted), [&](const model::FailedOperation& failed) {
                 return !is_unavailable_here(failed) &&
                        only.has_node(state.nodes[static_cast<std::size_t>(failed.node)].name) &&
                        is_selected(state, failed.resource, only);
               });
  return wanted;
}

std::string failed_resource(const model::FailedOperation& failed) {
  const std::string ending = formatted("_{}_{}", failed.task, failed.interval.count());
  return failed.key.ends_with(ending) ? failed.key.substr(0, failed.key.size() - ending.size())
                                      : failed.key;
}

std::string clock_text(std::int64_t seconds) {
  return date_text(from_unix_seconds(seconds), Zone::local);
}

std::string heading_of(const ResourceHistory& history) {
  std::string text =
      formatted("{}: migration-threshold={}", history.id, history.migration_threshold);
  if (history.fail_count > 0) {
    text += " fail-count=" + std::to_string(history.fail_count);
  }
  if (history.last_failure > 0) {
    text += " last-failure='" + clock_text(history.last_failure) + "'";
  }
  return text;
}

std::string task_text(const HistoryEntry& entry) {
  return entry.task == "monitor" && entry.interval == Duration(0) ? "probe"
                                                                  : std::string(entry.task);
}

std::vector<Ban> bans(const ClusterState& state, const Selection& only, const std::string& prefix) {
  std::vector<Ban> all;
  for (auto at = state.locations.rbegin(); at != state.locations.rend(); ++at) {
    const model::LocationConstraint& location = *at;
    if (location.id.find(' ') != std::string::npos) {
      continue;  // no constraint of the configuration: an id has no blanks
    }
    if (!location.id.starts_with(prefix) || !is_selected(state, location.resource, only)) {
      continue;
    }
    for (const auto& [node, score] : location.nodes) {
      if (score < 0) {
        all.push_back({location.id, state.resources[static_cast<std::size_t>(location.resource)].id,
                       state.nodes[static_cast<std::size_t>(node)].name, score,
                       location.role == model::Role::promoted});
      }
    }
  }
  return all;
}

}  // namespace mainstay::report
