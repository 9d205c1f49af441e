// SPDX-License-Identifier: Apache-2.0
// The part of corosync_conf.h that touches the system: resolver and random numbers.
#include <netdb.h>
#include <netinet/in.h>
#include <sys/random.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>

#include "core/corosync_conf/corosync_conf.h"

namespace mainstay::corosync_conf {
namespace {

/// Whether other hosts, and corosync, can use the address.
bool is_usable(const sockaddr* address) {
  if (address->sa_family == AF_INET) {
    sockaddr_in ip{};
    std::memcpy(&ip, address, sizeof ip);
    return (ntohl(ip.sin_addr.s_addr) >> 24U) != 127;
  }
  if (address->sa_family == AF_INET6) {
    sockaddr_in6 ip{};
    std::memcpy(&ip, address, sizeof ip);
    return IN6_IS_ADDR_LOOPBACK(&ip.sin6_addr) == 0 && IN6_IS_ADDR_LINKLOCAL(&ip.sin6_addr) == 0;
  }
  return false;
}

}  // namespace

Result<std::vector<std::string>> resolve_addresses(const std::string& host_name) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (const int answer = ::getaddrinfo(host_name.c_str(), nullptr, &hints, &found); answer != 0) {
    return fail(Errc::not_found, "cannot resolve " + host_name + ": " + ::gai_strerror(answer) +
                                     ". Specify the node's address with addr=ADDRESS");
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owned(found, &::freeaddrinfo);
  std::vector<std::string> addresses;
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    if (is_usable(entry->ai_addr) &&
        ::getnameinfo(entry->ai_addr, entry->ai_addrlen, text.data(), text.size(), nullptr, 0,
                      NI_NUMERICHOST) == 0 &&
        std::find(addresses.begin(), addresses.end(), text.data()) == addresses.end()) {
      addresses.emplace_back(text.data());
    }
  }
  if (addresses.empty()) {
    return fail(Errc::invalid_input,
                host_name +
                    " resolves only to loopback or link-local addresses, which corosync cannot use "
                    "to reach other nodes. Correct /etc/hosts or specify addr=ADDRESS");
  }
  return addresses;
}

Status find_addresses(CorosyncConf& conf, bool force) {
  std::vector<std::vector<std::string>> candidates;
  for (const ConfNode& node : conf.nodes) {
    const bool given = !node.address.empty();
    const auto addresses = resolve_addresses(given ? node.address : node.name);
    if (!addresses && !(given && force)) {
      return within("node " + node.name, addresses.error());
    }
    candidates.push_back(addresses.value_or({}));
  }
  return settle_addresses(conf, candidates);
}

Result<std::string> make_authkey() {
  std::string key(256, '\0');
  // Up to 256 bytes come whole and uninterrupted (getrandom(2)).
  if (::getrandom(key.data(), key.size(), 0) != static_cast<ssize_t>(key.size())) {
    return fail_errno("cannot generate the cluster key");
  }
  return key;
}

}  // namespace mainstay::corosync_conf
