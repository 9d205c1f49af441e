// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/shared_addresses.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

#include "core/base/format.h"

namespace mainstay::cib_edit {
namespace {

/// Rules may give a resource another address on each node.
std::set<std::string> addresses_of(const model::Resource& resource, std::size_t nodes) {
  std::set<std::string> found;
  const char* const name = address_parameter(resource.agent);
  if (name == nullptr || resource.removed || resource.target_role == model::Role::stopped) {
    return found;
  }
  for (int node = nodes == 0 ? -1 : 0; node < static_cast<int>(nodes); ++node) {
    const model::Values& parameters = resource.parameters.on(node);
    if (const auto value = parameters.find(name); value != parameters.end()) {
      found.insert(canonical_address(value->second));
    }
  }
  found.erase("");
  return found;
}

}  // namespace

const char* address_parameter(const model::AgentName& agent) {
  if (agent.standard != "ocf" || agent.provider != "heartbeat") {
    return nullptr;
  }
  return agent.type == "IPaddr2" || agent.type == "IPaddr" ? "ip"
         : agent.type == "IPv6addr"                        ? "ipv6addr"
                                                           : nullptr;
}

std::string canonical_address(const std::string& text) {
  const std::string address = text.substr(0, text.find('/'));
  for (const int family : {AF_INET, AF_INET6}) {
    std::array<unsigned char, sizeof(in6_addr)> bytes{};
    std::array<char, INET6_ADDRSTRLEN> spelt{};
    if (::inet_pton(family, address.c_str(), bytes.data()) == 1) {
      return ::inet_ntop(family, bytes.data(), spelt.data(), spelt.size());
    }
  }
  return {};
}

Strings shared_addresses(const model::ClusterState& state) {
  std::map<std::string, Strings> holders;
  for (const model::Resource& resource : state.resources) {
    for (const std::string& address : addresses_of(resource, state.nodes.size())) {
      Strings& known = holders[address];
      if (!std::ranges::contains(known, resource.base)) {
        known.push_back(resource.base);
      }
    }
  }
  Strings sentences;
  for (const auto& [address, resources] : holders) {
    if (resources.size() > 1) {
      sentences.push_back(formatted(
          "Resources {} have the same IP address {}, which could be active on two nodes at the "
          "same time. Give each resource its own address, or delete one of them",
          quoted_list(resources), address));
    }
  }
  return sentences;
}

}  // namespace mainstay::cib_edit
