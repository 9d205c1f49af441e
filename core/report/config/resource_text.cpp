// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/resource_text.h"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <string_view>
#include <unordered_map>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/status.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/report/config/constraint_text.h"
#include "core/report/config/rule_state.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::report {
namespace {

std::string set_text(const pugi::xml_node& owner, const char* tag, const std::string& heading,
                     const std::string& indent) {
  std::string text;
  for (const pugi::xml_node set : owner.children(tag)) {
    const std::string score = set.attribute("score").value();
    text += formatted("{}{}: {}{}\n", indent, heading, set.attribute("id").value(),
                      score.empty() ? "" : " score=" + score);
    for (const pugi::xml_node pair : set.children("nvpair")) {
      text += formatted("{}  {}={}\n", indent, pair.attribute("name").value(),
                        pair.attribute("value").value());
    }
    for (const pugi::xml_node rule : set.children("rule")) {
      text += rule_lines(rule, indent + "  ", {});
    }
  }
  return text;
}

std::string operations_text(const pugi::xml_node& primitive, const std::string& indent) {
  std::string text;
  for (const pugi::xml_node op : primitive.child("operations").children("op")) {
    text +=
        formatted("{}  {}: {}\n", indent, op.attribute("name").value(), op.attribute("id").value());
    for (const pugi::xml_attribute attribute : op.attributes()) {
      const std::string_view name = attribute.name();
      if (name != "id" && name != "name") {
        text += formatted("{}    {}={}\n", indent, name, attribute.value());
      }
    }
    for (const pugi::xml_node pair : op.child("instance_attributes").children("nvpair")) {
      text += formatted("{}    {}={}\n", indent, pair.attribute("name").value(),
                        pair.attribute("value").value());
    }
  }
  return text.empty() ? text : indent + "Operations:\n" + text;
}

/// By primitive: the nodes on which its agent reports changes by itself.
using WatchingNodes = std::unordered_map<std::string_view, std::set<std::string>>;

/// The entry of a monitor outlasts the stop that ends it.
bool is_watched(const pugi::xml_node& history) {
  long long watched = -1;
  long long stopped = -1;
  for (const pugi::xml_node entry : history.children("lrm_rsc_op")) {
    const long long call = entry.attribute("call-id").as_llong();
    if (entry.attribute(cib::kWatched).as_bool()) {
      watched = std::max(watched, call);
    } else if (std::string_view(entry.attribute("operation").value()) == "stop") {
      stopped = std::max(stopped, call);
    }
  }
  return watched > stopped;
}

WatchingNodes watching_nodes(const cib::Document& cib) {
  WatchingNodes nodes;
  for (const pugi::xml_node state : cib.root().child("status").children("node_state")) {
    for (const pugi::xml_node resource :
         state.child("lrm").child("lrm_resources").children("lrm_resource")) {
      if (is_watched(resource)) {
        const std::string_view instance = resource.attribute("id").value();
        nodes[instance.substr(0, instance.find(':'))].insert(state.attribute("uname").value());
      }
    }
  }
  return nodes;
}

/// How failures of a primitive are noticed.
std::string monitoring_text(const pugi::xml_node& primitive, const WatchingNodes& watching,
                            const std::string& indent) {
  std::string intervals;
  for (const pugi::xml_node op : primitive.child("operations").children("op")) {
    const std::string_view interval = op.attribute("interval").value();
    if (std::string_view(op.attribute("name").value()) == "monitor" && !interval.empty() &&
        cib::parse_boolean(op.attribute("enabled").value()).value_or(true) &&
        interval.find_first_not_of("0s") != std::string_view::npos) {
      intervals += formatted("{}{}", intervals.empty() ? "" : ", ", interval);
    }
  }
  if (intervals.empty()) {
    return indent + "Monitoring: none\n";
  }
  const auto nodes = watching.find(primitive.attribute("id").value());
  if (nodes == watching.end()) {
    return formatted("{}Monitoring: polling every {}\n", indent, intervals);
  }
  return formatted("{}Monitoring: events (on {}) and polling every {}\n", indent,
                   join({nodes->second.begin(), nodes->second.end()}, ", "), intervals);
}

/// " image=httpd replicas=2", without the id.
std::string attributes_text(const pugi::xml_node& element) {
  std::string text;
  for (const pugi::xml_attribute attribute : element.attributes()) {
    if (std::string_view(attribute.name()) != "id") {
      text += formatted(" {}={}", attribute.name(), attribute.value());
    }
  }
  return text;
}

std::string mappings_text(const pugi::xml_node& parent, const char* tag, const std::string& heading,
                          const std::string& indent) {
  std::string text;
  for (const pugi::xml_node mapping : parent.children(tag)) {
    text += formatted("{} {} ({})\n", indent, attributes_text(mapping), cib_edit::id_of(mapping));
  }
  return text.empty() ? text : formatted("{}{}:\n{}", indent, heading, text);
}

std::string containers_text(const pugi::xml_node& bundle, const std::string& indent) {
  std::string text;
  for (const auto& [tag, label] : {std::pair("docker", "Docker"), std::pair("podman", "Podman"),
                                   std::pair("rkt", "Rkt"), std::pair("network", "Network")}) {
    const std::string attributes = attributes_text(bundle.child(tag));
    text += attributes.empty() ? "" : formatted("{}{}:{}\n", indent, label, attributes);
  }
  return text + mappings_text(bundle.child("network"), "port-mapping", "Port Mapping", indent) +
         mappings_text(bundle.child("storage"), "storage-mapping", "Storage Mapping", indent);
}

std::string element_text(const pugi::xml_node& element, const WatchingNodes& watching,
                         const std::string& indent) {
  const std::string_view kind = element.name();
  const std::string id = element.attribute("id").value();
  const std::string inner = indent + "  ";
  const std::string description =
      element.attribute("description")
          ? formatted("{}Description: {}\n", inner, element.attribute("description").value())
          : "";
  if (kind == "primitive") {
    std::string line =
        formatted("{}Resource: {} (class={}", indent, id, element.attribute("class").value());
    if (element.attribute("provider")) {
      line += formatted(" provider={}", element.attribute("provider").value());
    }
    line += formatted(" type={})\n", element.attribute("type").value());
    return line + description + set_text(element, "instance_attributes", "Attributes", inner) +
           set_text(element, "meta_attributes", "Meta Attributes", inner) +
           set_text(element, "utilization", "Utilization", inner) +
           operations_text(element, inner) + monitoring_text(element, watching, inner);
  }
  const char* label = kind == "group" ? "Group" : kind == "bundle" ? "Bundle" : "Clone";
  std::string text = formatted("{}{}: {}\n", indent, label, id);
  text += description + containers_text(element, inner);
  text += set_text(element, "instance_attributes", "Attributes", inner);
  text += set_text(element, "meta_attributes", "Meta Attributes", inner);
  for (const pugi::xml_node child : element.children()) {
    if (cib_edit::is_resource(child)) {
      text += element_text(child, watching, inner);
    }
  }
  return text;
}

/// Adds "  node1: 3" for each requested resource. With `full`, "    monitor 10000ms: 3" follows it.
void add_failures(const model::NodeState& node, const cib_edit::Failures& which, bool full,
                  std::map<std::string, std::string>& lines) {
  const auto text_of = [](long count) {
    return count >= model::kInfinity ? "INFINITY" : std::to_string(count);
  };
  std::map<std::string, std::pair<long, std::string>> counts;
  for (const auto& [key, count] : node.fail_counts) {
    std::string_view operation = key;
    const std::string id(take_until(operation, '#'));
    if ((which.resource.empty() || which.resource == id.substr(0, id.find(':'))) &&
        which.are_of(operation)) {
      const std::size_t end = operation.rfind('_');
      counts[id].first += count;
      counts[id].second += formatted("    {} {}ms: {}\n", operation.substr(0, end),
                                     operation.substr(end + 1), text_of(count));
    }
  }
  for (const auto& [id, count] : counts) {
    lines[id] += full ? formatted("  {}\n{}", node.name, count.second)
                      : formatted("  {}: {}\n", node.name, text_of(count.first));
  }
}

}  // namespace

Result<std::string> resource_config_text(const cib::Document& cib, const Strings& ids) {
  const WatchingNodes watching = watching_nodes(cib);
  std::unordered_map<std::string_view, pugi::xml_node> by_id;
  cib_edit::section(cib, "resources").find_node([&](const pugi::xml_node& node) {
    if (cib_edit::is_resource(node)) {
      by_id.emplace(node.attribute("id").value(), node);
    }
    return false;
  });
  std::string text;
  for (const std::string& id : ids) {
    const pugi::xml_node found = by_id[id];
    if (!found) {
      return fail(Errc::not_found, "Unable to find resource '" + id + "'");
    }
    text += element_text(found, watching, "");
  }
  if (ids.empty()) {
    for (const pugi::xml_node element : cib_edit::section(cib, "resources").children()) {
      if (cib_edit::is_resource(element)) {
        text += element_text(element, watching, "");
      }
    }
  }
  return text;
}

Strings top_level_ids(const cib::Document& cib) {
  Strings ids;
  for (const pugi::xml_node resource : cib_edit::section(cib, "resources").children()) {
    if (cib_edit::is_resource(resource) && !cib_edit::is_device(resource)) {
      ids.push_back(cib_edit::id_of(resource));
    }
  }
  return ids;
}

std::string indented(const std::string& text, const std::string& margin) {
  std::string result;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    result += (line.empty() ? "" : margin) + line + "\n";
  }
  return result;
}

std::string group_list_text(const cib::Document& cib) {
  std::string text;
  cib_edit::section(cib, "resources").find_node([&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) == "group") {
      text += cib_edit::id_of(node) + ":";
      for (const pugi::xml_node member : node.children("primitive")) {
        text += " " + cib_edit::id_of(member);
      }
      text += "\n";
    }
    return false;
  });
  return text;
}

Result<std::string> failcount_text(const cib::Document& cib, LocalTime now,
                                   const cib_edit::Failures& which, bool full) {
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  if (!state) {
    return state.error();
  }
  const std::string& resource = which.resource;
  const std::string& node = which.node;
  std::map<std::string, std::string> lines;
  for (const model::NodeState& each : state->nodes) {
    if (node.empty() || node == each.name) {
      add_failures(each, which, full, lines);
    }
  }
  std::string text;
  for (const auto& [id, counts] : lines) {
    text += formatted("Failcounts for resource '{}'\n{}", id, counts);
  }
  return text.empty() ? formatted("No failcounts{}{}\n",
                                  resource.empty() ? "" : " for resource '" + resource + "'",
                                  node.empty() ? "" : " on node '" + node + "'")
                      : text;
}

std::string defaults_text(const cib_edit::Snapshot& at, const std::string& tag, bool full,
                          bool expired) {
  std::string text;
  for (const pugi::xml_node set :
       cib_edit::section(at.cib, tag.c_str()).children("meta_attributes")) {
    const pugi::xml_node rule = set.child("rule");
    const bool is_over = rule_state(rule, at.now) == RuleState::expired;
    if (is_over && !expired) {
      continue;
    }
    const std::string score = set.attribute("score").value();
    text += formatted("Meta Attrs{}: {}{}\n", is_over ? " (expired)" : "", cib_edit::id_of(set),
                      score.empty() ? "" : " score=" + score);
    for (const pugi::xml_node pair : set.children("nvpair")) {
      text +=
          formatted("  {}={}\n", pair.attribute("name").value(), pair.attribute("value").value());
    }
    if (rule) {
      text += rule_lines(rule, "  ", {.full = full, .expired = expired, .now = at.now});
    }
  }
  return text.empty() ? "No defaults set\n" : text;
}

std::string latency_text(const std::vector<model::MonitorTimes>& times, const Strings& resources) {
  std::string text;
  for (const model::MonitorTimes& one : times) {
    const std::string base = one.resource.substr(0, one.resource.find(':'));
    const bool wanted =
        resources.empty() || std::any_of(resources.begin(), resources.end(), [&](const auto& name) {
          return name == base || name == one.resource;
        });
    if (wanted) {
      text += formatted(
          "{} {} every {} ms: last {} ms, recent {} ms, typical {} ms, maximum {} ms, timeout {} "
          "ms ({} runs)\n",
          one.resource, one.operation, one.interval.count(), one.last.count(), one.recent.count(),
          one.usual.count(), one.longest.count(), one.timeout.count(), one.runs);
    }
  }
  return text.empty() ? "No latency data: no monitor has run twice on this node yet\n" : text;
}

}  // namespace mainstay::report
