// SPDX-License-Identifier: Apache-2.0
#include "core/node/versions.h"

#include <map>
#include <set>

namespace mainstay::node {

std::string differing_versions(const controller::ClusterInfo& info) {
  std::map<std::string, std::string> by_node;
  std::set<std::string> versions;
  for (const model::Node& member : info.view.members) {
    std::string version;
    const auto reported = info.private_attributes.find(member.name);
    if (reported != info.private_attributes.end() &&
        reported->second.contains(model::kVersionAttribute)) {
      version = reported->second.at(model::kVersionAttribute);
    }
    if (!version.empty()) {  // Otherwise it has just joined, and will report it.
      versions.insert(version);
      by_node[member.name] = std::move(version);
    }
  }
  if (versions.size() < 2) {
    return {};
  }
  std::string text;
  for (const auto& [node, version] : by_node) {
    text.append(text.empty() ? "" : ", ").append(node).append(" runs ").append(version);
  }
  return "the nodes run different versions of mainstay: " + text +
         ". New features are enabled when all nodes are upgraded";
}

}  // namespace mainstay::node
