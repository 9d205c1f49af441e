// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/agent_reports.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/forecast/replicas.h"
#include "core/model/agent_report.h"

namespace mainstay::report {
namespace {

using Kind = model::AgentReport::Kind;

struct Build {
  std::string agent;
  std::string node;
  std::string version;
  std::string digest;
  std::string file;
  std::string script_notice = {};
  std::string script_traits = {};
};

/// Sorted by agent, then by node.
std::vector<Build> builds_of(const model::PrivateAttributes& reports) {
  std::vector<Build> builds;
  for (const auto& [node, attributes] : reports) {
    for (model::AgentReport& report : model::reports_of(reports, node, Kind::build)) {
      report.lines.resize(5);
      builds.push_back({report.lines[0], node, report.lines[1], report.lines[2], report.subject,
                        report.lines[3], report.lines[4]});
    }
  }
  std::ranges::stable_sort(builds, {}, &Build::agent);
  return builds;
}

std::string padded(const std::vector<Build>& rows, const Build& row, std::string Build::*column) {
  std::size_t width = 0;
  for (const Build& each : rows) {
    width = std::max(width, (each.*column).size());
  }
  return row.*column + std::string(width - (row.*column).size() + 2, ' ');
}

}  // namespace

std::vector<std::string> error_output(const model::ClusterState& state,
                                      const model::FailedOperation& failed,
                                      const model::PrivateAttributes& reports) {
  const model::Resource& resource = state.resource(failed.resource);
  const std::string& node = state.nodes[static_cast<std::size_t>(failed.node)].name;
  for (const model::AgentReport& report : model::reports_of(reports, node, Kind::output)) {
    // An instance of an anonymous clone runs under the name of its primitive.
    if (report.subject == model::output_subject(resource.id, failed.task) ||
        report.subject == model::output_subject(resource.base, failed.task)) {
      return report.lines;
    }
  }
  return {};
}

std::vector<std::string> actions_with_progress(const model::ClusterStatus& cluster) {
  std::vector<std::string> actions = cluster.in_flight;
  for (const auto& [node, attributes] : cluster.private_attributes) {
    for (const auto& report : model::reports_of(cluster.private_attributes, node, Kind::progress)) {
      const std::string ending = formatted(" {} on {}", report.subject, node);
      const auto action = std::ranges::find_if(
          actions, [&](const std::string& text) { return text.ends_with(ending); });
      if (action != actions.end()) {
        action->append(": ").append(report.lines.front());
      }
    }
  }
  return actions;
}

std::vector<std::string> detail_lines(const model::ClusterState& state,
                                      const model::PrivateAttributes& reports) {
  std::vector<std::string> lines;
  for (const auto& [index, node, details] : forecast::details_of(state, reports)) {
    Strings parts;
    if (!details.summary.empty()) {
      parts.push_back(details.summary);
    }
    if (details.is_fit && forecast::is_replica(state, state.resource(index))) {
      parts.emplace_back(*details.is_fit ? "fit for promotion" : "NOT fit for promotion");
    }
    if (!details.values.empty()) {
      parts.push_back(join(model::AgentDetails{.values = details.values}.lines(), ", "));
    }
    lines.push_back(formatted("{} on {}: {}", state.resource(index).name_in_history(), node,
                              parts.empty() ? "running" : join(parts, "; ")));
  }
  return lines;
}

OrderedJson details_json(const model::ClusterState& state,
                         const model::PrivateAttributes& reports) {
  OrderedJson all = OrderedJson::array();
  for (const auto& [index, node, details] : forecast::details_of(state, reports)) {
    OrderedJson json = {{"resource", state.resource(index).name_in_history()},
                        {"node", node},
                        {"summary", details.summary},
                        {"values", details.values}};
    if (details.is_fit) {
      json["fit_for_promotion"] = *details.is_fit;
    }
    all.push_back(std::move(json));
  }
  return all;
}

std::string plugin_builds_text(const model::PrivateAttributes& reports) {
  std::vector<Build> rows = builds_of(reports);
  if (rows.empty()) {
    return "No node has loaded an agent plugin\n";
  }
  std::set<std::string> differing;
  for (std::size_t i = 1; i < rows.size(); ++i) {
    if (rows[i].agent == rows[i - 1].agent && rows[i].digest != rows[i - 1].digest) {
      differing.insert(rows[i].agent);
    }
  }
  rows.insert(rows.begin(), {"AGENT", "NODE", "VERSION", "SHA-256", "FILE"});
  std::string text;
  for (const Build& row : rows) {
    for (const auto column : {&Build::agent, &Build::node, &Build::version, &Build::digest}) {
      text += padded(rows, row, column);
    }
    text += row.file + "\n";
  }
  for (const std::string& agent : differing) {
    text += formatted("The nodes use different builds of {}\n", agent);
  }
  for (const Build& row : rows) {
    if (!row.script_notice.empty()) {
      text += formatted("On {}, {}\n", row.node, row.script_notice);
    }
    if (!row.script_traits.empty()) {
      text += formatted("On {}, {} follows these traits of its script: {}\n", row.node, row.agent,
                        row.script_traits);
    }
  }
  return text;
}

std::string plugin_builds_json(const model::PrivateAttributes& reports) {
  OrderedJson json = OrderedJson::array();
  for (const Build& build : builds_of(reports)) {
    json.push_back({{"agent", build.agent},
                    {"node", build.node},
                    {"version", build.version},
                    {"sha256", build.digest},
                    {"file", build.file},
                    {"script_notice", build.script_notice},
                    {"script_traits", build.script_traits}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
