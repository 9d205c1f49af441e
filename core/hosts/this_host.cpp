// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/this_host.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <memory>

namespace mainstay::cli {

bool names_host(const std::string& node, const std::string& host,
                const std::function<bool(const std::string&)>& leads_here) {
  return node == host || node == host.substr(0, host.find('.')) ||
         (node.substr(0, node.find('.')) == host && leads_here(node));
}

std::vector<std::string> own_addresses() {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) {
    return {};
  }
  std::vector<std::string> addresses;
  const std::unique_ptr<ifaddrs, decltype(&::freeifaddrs)> owned(first, &::freeifaddrs);
  for (const ifaddrs* entry = first; entry != nullptr; entry = entry->ifa_next) {
    const int family = entry->ifa_addr != nullptr ? entry->ifa_addr->sa_family : AF_UNSPEC;
    const socklen_t size = family == AF_INET    ? sizeof(sockaddr_in)
                           : family == AF_INET6 ? sizeof(sockaddr_in6)
                                                : 0;
    std::array<char, NI_MAXHOST> text{};
    if (size > 0 && ::getnameinfo(entry->ifa_addr, size, text.data(), text.size(), nullptr, 0,
                                  NI_NUMERICHOST) == 0) {
      addresses.emplace_back(text.data());
    }
  }
  return addresses;
}

bool is_own_address(const std::string& address) {
  return std::ranges::count(own_addresses(), address) > 0;
}

bool resolves_here(const std::string& name) {
  addrinfo* first = nullptr;
  if (::getaddrinfo(name.c_str(), nullptr, nullptr, &first) != 0) {
    return false;
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owned(first, &::freeaddrinfo);
  for (const addrinfo* entry = first; entry != nullptr; entry = entry->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    const bool is_written = ::getnameinfo(entry->ai_addr, entry->ai_addrlen, text.data(),
                                          text.size(), nullptr, 0, NI_NUMERICHOST) == 0;
    const std::string address = text.data();
    // Debian maps the machine's own name to 127.0.1.1, which no interface lists.
    if (is_written && (address.starts_with("127.") || is_own_address(address))) {
      return true;
    }
  }
  return false;
}

}  // namespace mainstay::cli
