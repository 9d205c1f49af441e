// SPDX-License-Identifier: Apache-2.0
#include "core/membership/identity.h"

#include <algorithm>
#include <map>

#include "core/model/node_name.h"

namespace mainstay::membership {
namespace {

/// Four numbers in front, or a colon anywhere: no host calls itself so.
bool looks_like_address(const std::string& name) {
  int dots = 0;
  bool number = false;
  for (const char c : name) {
    if (c >= '0' && c <= '9') {
      number = true;
    } else if (c == '.' && number && dots < 3) {
      ++dots;
      number = false;
    } else {
      break;
    }
  }
  return (dots == 3 && number) || name.contains(':');
}

}  // namespace

std::vector<model::Node> identities(const std::vector<ListedNode>& nodes) {
  std::vector<model::Node> named;
  std::map<std::string, int> taken;
  for (const ListedNode& node : nodes) {
    const bool by_address = node.name.empty() && !looks_like_address(node.address);
    named.push_back({node.id, by_address ? node.address : node.name});
    ++taken[named.back().name];
  }
  for (model::Node& node : named) {
    if (taken[node.name] > 1) {
      node.name.clear();
    }
  }
  return named;
}

std::string own_name(std::uint32_t id, const std::string& host_name, const std::string& former,
                     const std::vector<model::Node>& configured) {
  const std::string distinct = model::distinct_name(host_name, id);
  if (looks_like_address(former) || former == distinct) {
    return former;
  }
  const bool taken =
      std::any_of(configured.begin(), configured.end(),
                  [&](const model::Node& node) { return node.id != id && node.name == host_name; });
  return taken ? distinct : host_name;
}

}  // namespace mainstay::membership
