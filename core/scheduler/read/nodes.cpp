// SPDX-License-Identifier: Apache-2.0
// The configured nodes, in natural order of their names, and what rules know of each.
#include <algorithm>
#include <cctype>

#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

/// Natural order: case is ignored, runs of digits compare as numbers.
bool natural_less(std::string_view a, std::string_view b) {
  std::size_t i = 0;
  std::size_t j = 0;
  const auto digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
  while (i < a.size() && j < b.size()) {
    if (digit(a[i]) && digit(b[j])) {
      std::size_t x = i;
      std::size_t y = j;
      while (x < a.size() && digit(a[x])) {
        ++x;
      }
      while (y < b.size() && digit(b[y])) {
        ++y;
      }
      const std::string_view left = a.substr(i, x - i);
      const std::string_view right = b.substr(j, y - j);
      const auto strip = [](std::string_view s) {
        return s.substr(std::min(s.find_first_not_of('0'), s.size() - 1));
      };
      const std::string_view p = strip(left);
      const std::string_view q = strip(right);
      if (p != q) {
        return p.size() != q.size() ? p.size() < q.size() : p < q;
      }
      i = x;
      j = y;
      continue;
    }
    const int p = std::tolower(static_cast<unsigned char>(a[i]));
    const int q = std::tolower(static_cast<unsigned char>(b[j]));
    if (p != q) {
      return p < q;
    }
    ++i;
    ++j;
  }
  return a.size() - i < b.size() - j;
}

}  // namespace

void read_nodes(Reading& reading) {
  for (const pugi::xml_node xml : reading.configuration.child("nodes").children("node")) {
    model::NodeState node;
    node.id = attr(xml, "id");
    node.configured = true;
    node.name = attr(xml, "uname").empty() ? node.id : attr(xml, "uname");
    const std::string type = attr(xml, "type");
    if (type == "remote") {
      node.type = model::NodeType::remote;
    } else {
      node.unclean = reading.state.options.startup_fencing && reading.state.options.fencing_enabled;
    }
    node.base_score = parse_score(attr(xml, "score"));
    node.is_dc = node.id == reading.state.options.dc_id;
    RuleContext context = reading.rule_context();
    node.attributes["#kind"] = node.type == model::NodeType::remote ? "remote" : "cluster";
    cib::identify_node(node.name, node.id, node.is_dc, reading.state.options.cluster_name,
                       node.attributes);
    context.node_attributes = &node.attributes;
    model::Values values;
    read_blocks(xml, "instance_attributes", reading.ids, context, values);
    node.attributes.insert(values.begin(), values.end());
    cib::name_site(reading.state.options.cluster_name, node.attributes);
    read_blocks(xml, "utilization", reading.ids, context, node.utilization);
    reading.node_by_name.emplace(node.name, reading.node_count());
    reading.state.nodes.push_back(std::move(node));
  }
  add_remote_nodes(reading);
  std::stable_sort(reading.state.nodes.begin(), reading.state.nodes.end(),
                   [](const model::NodeState& a, const model::NodeState& b) {
                     return natural_less(a.name, b.name);
                   });
  for (int i = 0; i < reading.node_count(); ++i) {
    reading.node_by_name[reading.node(i).name] = i;
    reading.node_by_folded_name.emplace(reading.node(i).name, i);
    reading.node_by_id.emplace(reading.node(i).id, i);
  }
}

}  // namespace mainstay::scheduler
