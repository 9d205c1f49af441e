// SPDX-License-Identifier: Apache-2.0
// corosync.conf as corosync itself reads it (exec/coroparse.c of corosync 3.1, and its map of
// settings): what it takes is taken, with the same meaning, and what it refuses is refused.
#include <algorithm>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {
namespace {

void read_node(const ConfSection& section, ConfNode& node) {
  for (const auto& [name, value] : section.settings()) {
    if (name == "name") {
      node.name = value;
    } else if (name == "ring0_addr") {
      node.address = value;
    } else if (name == "nodeid") {
      node.id = parse_node_id(value).value_or(0);
    }
  }
}

}  // namespace

std::optional<std::uint32_t> parse_node_id(std::string_view text) {
  return parse_number<std::uint32_t>(text);
}

Result<CorosyncConf> parse_corosync_conf(std::string_view text) {
  const Result<ConfSection> root = ConfSection::parse(text);
  if (!root) {
    return root.error();
  }
  CorosyncConf conf;
  std::size_t place = 0;
  root->visit([&](const std::string& path, const ConfSection& section) {
    const Options settings = section.settings();
    const auto name = settings.find(path.empty() ? "totem.cluster_name" : "cluster_name");
    if ((path.empty() || path == "totem") && name != settings.end()) {
      conf.cluster_name = name->second;
    } else if (path == "nodelist") {
      place = 0;  // a second nodelist is written over the first, setting by setting
    } else if (path == "nodelist.node") {
      conf.nodes.resize(std::max(conf.nodes.size(), place + 1));
      read_node(section, conf.nodes[place++]);
    }
  });
  if (conf.nodes.size() > kMaxConfNodes) {
    return fail(Errc::limit_exceeded,
                formatted("corosync.conf lists more than the maximum of {} nodes", kMaxConfNodes));
  }
  for (ConfNode& node : conf.nodes) {
    if (node.name.empty()) {
      node.name = node.address;
    }
  }
  std::erase_if(conf.nodes, [](const ConfNode& node) { return node.name.empty(); });
  return conf;
}

}  // namespace mainstay::corosync_conf
