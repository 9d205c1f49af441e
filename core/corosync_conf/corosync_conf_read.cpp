// SPDX-License-Identifier: Apache-2.0
// corosync.conf as corosync itself reads it (exec/coroparse.c of corosync 3.1, and its map of
// settings): what it takes is taken, with the same meaning, and what it refuses is refused.
#include <algorithm>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/corosync_conf/corosync_conf_line.h"

namespace mainstay::corosync_conf {

bool is_blank_conf(std::string_view text) {
  while ((text = trimmed_start(text)).starts_with('#')) {
    take_until(text, '\n');
  }
  return text.empty();
}

Result<CorosyncConf> parse_corosync_conf(std::string_view text) {
  const Result<ConfSection> root = ConfSection::parse(text);
  if (!root) {
    return root.error();
  }
  CorosyncConf conf;
  conf.cluster_name = root->at("totem").value_of("cluster_name");
  for (const ConfSection* node : root->at("nodelist").sections("node")) {
    conf.nodes.push_back({.id = parse_conf_number(node->value_of("nodeid")).value_or(0),
                          .name = node->value_of("name"),
                          .address = first_address(*node)});
  }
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
