// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/parameters.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>

#include "core/agent/mainstay_agent_values.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::postgresql {
namespace {

void reject(const agent::ActionContext& context, const char* name, const char* expected) {
  if (context.judges_parameters()) {
    agent::detail::reject(context, name, expected);
  }
}

std::uint64_t size_parameter(const agent::ActionContext& context, const char* name) {
  std::string text = agent::detail::lower_case(context.parameter(name));
  std::erase(text, ' ');
  unsigned shift = 0;
  for (const std::string_view unit : {"kb", "mb", "gb", "tb"}) {
    shift += 10;
    const auto count = text.ends_with(unit)
                           ? parse_number<std::uint32_t>(text.substr(0, text.size() - 2))
                           : std::nullopt;
    if (count && *count > 0 && *count < std::uint64_t{1} << (63 - shift)) {
      return std::uint64_t{*count} << shift;
    }
  }
  reject(context, name, "a size such as 512kB, 16MB or 10GB");
  return 0;
}

struct Network {
  int family = AF_INET;
  std::array<unsigned char, 16> bytes = {};
  unsigned length = 0;

  static std::optional<Network> parse(std::string_view text) {
    const std::string address(take_until(text, '/'));
    Network network{.family = address.contains(':') ? AF_INET6 : AF_INET,
                    .length = parse_number<unsigned>(text).value_or(0)};
    const bool is_valid = ::inet_pton(network.family, address.c_str(), network.bytes.data()) == 1 &&
                          network.length > 0 &&
                          network.length <= (network.family == AF_INET ? 32 : 128);
    return is_valid ? std::optional(network) : std::nullopt;
  }

  bool contains(const std::string& address) const {
    std::array<unsigned char, 16> other{};
    bool is_inside = ::inet_pton(family, address.c_str(), other.data()) == 1;
    for (unsigned bit = 0; is_inside && bit < length; ++bit) {
      is_inside = (unsigned{bytes.at(bit / 8)} & 0x80U >> bit % 8) ==
                  (unsigned{other.at(bit / 8)} & 0x80U >> bit % 8);
    }
    return is_inside;
  }
};

std::string numeric(const sockaddr* address) {
  std::array<char, NI_MAXHOST> text{};
  if (address != nullptr) {
    ::getnameinfo(address,
                  address->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6),
                  text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  }
  return text.data();
}

/// The kernel lists an interface's own address before the floating ones.
std::string address_in(const Network& network) {
  ifaddrs* first = nullptr;
  ::getifaddrs(&first);
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owner(first, ::freeifaddrs);
  for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
    if (std::string address = numeric(each->ifa_addr); network.contains(address)) {
      return address;
    }
  }
  return "";
}

}  // namespace

Parameters read_parameters(const agent::ActionContext& context) {
  const std::string_view mode = context.parameter("mode");
  if (mode != "sync" && mode != "strict" && mode != "async") {
    reject(context, "mode", "sync, strict or async");
  }
  for (const char* name : {"pgdata", "notes"}) {
    if (!context.parameter(name).starts_with('/') || context.parameter(name).size() < 2) {
      reject(context, name, "the absolute path of a directory");
    }
  }
  if (const auto network = context.parameter("replication_network");
      !network.empty() && !Network::parse(network)) {
    reject(context, "replication_network", "a network such as 192.168.10.0/24");
  }
  std::string nodes(context.parameter("async_nodes"));
  std::ranges::replace(nodes, ',', ' ');
  const Strings async_nodes = split_at_spaces(nodes);
  return {.mode = mode == "async"    ? Mode::async
                  : mode == "strict" ? Mode::strict
                                     : Mode::sync,
          .max_lag = size_parameter(context, "max_lag"),
          .max_replay_lag = size_parameter(context, "max_replay_lag"),
          .max_retained_wal = size_parameter(context, "max_retained_wal"),
          .async_nodes = {async_nodes.begin(), async_nodes.end()}};
}

std::string replication_address(const agent::ActionContext& context,
                                const std::string& cluster_address) {
  if (const auto network = Network::parse(context.parameter("replication_network"))) {
    return address_in(*network);
  }
  addrinfo* found = nullptr;
  if (cluster_address.empty() ||
      ::getaddrinfo(cluster_address.c_str(), nullptr, nullptr, &found) != 0) {
    return "";
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  return numeric(found->ai_addr);
}

}  // namespace mainstay::postgresql
