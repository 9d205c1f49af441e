// SPDX-License-Identifier: Apache-2.0
#include "netlink/stranded_connections.h"

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <map>
#include <vector>

#include "core/base/unique_fd.h"
#include "netlink/attributes.h"
#include "netlink/route_socket.h"

namespace mainstay::netlink {
namespace {

constexpr std::uint32_t kConnectedStates = 1U << TCP_ESTABLISHED | 1U << TCP_FIN_WAIT1 |
                                           1U << TCP_FIN_WAIT2 | 1U << TCP_CLOSE_WAIT |
                                           1U << TCP_LAST_ACK | 1U << TCP_CLOSING;
constexpr std::size_t kMaxConnections = 100'000;

Message request(int type, int flags, std::uint8_t family, const inet_diag_sockid& socket) {
  Message message = begin(type, NLM_F_REQUEST | flags);
  append(message, inet_diag_req_v2{.sdiag_family = family,
                                   .sdiag_protocol = IPPROTO_TCP,
                                   .idiag_ext = 0,
                                   .pad = 0,
                                   .idiag_states = kConnectedStates,
                                   .id = socket});
  return message;
}

/// Null unless the message describes a socket of the cgroup that requires a local address.
const inet_diag_msg* ordinary_socket(const nlmsghdr& header, std::uint64_t cgroup) {
  Attributes<INET_DIAG_SOCKOPT> attributes{};
  const auto* socket = parse<inet_diag_msg, INET_DIAG_SOCKOPT>(header, attributes);
  inet_diag_sockopt options{};
  if (socket == nullptr || socket->id.idiag_if != 0 || attributes[INET_DIAG_CGROUP_ID] == nullptr ||
      nla_get_u64(attributes[INET_DIAG_CGROUP_ID]) != cgroup ||
      nla_memcpy(&options, attributes[INET_DIAG_SOCKOPT], sizeof options) == 0) {
    return nullptr;
  }
  return options.transparent == 0 && options.freebind == 0 ? socket : nullptr;
}

/// bind() applies the kernel's own rules, for example to local routes and mapped IPv4 addresses.
bool is_missing(const IpAddress& address) {
  const UniqueFd probe(::socket(address_family(address.family()), SOCK_DGRAM | SOCK_CLOEXEC, 0));
  const auto is_refused = [&probe](const auto& name) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API requires it
    return ::bind(probe.get(), reinterpret_cast<const sockaddr*>(&name), sizeof name) != 0 &&
           errno == EADDRNOTAVAIL;
  };
  if (address.family() == Family::inet) {
    sockaddr_in name{};
    name.sin_family = AF_INET;
    std::memcpy(&name.sin_addr, address.bytes().data(), address.size());
    return is_refused(name);
  }
  sockaddr_in6 name{};
  name.sin6_family = AF_INET6;
  std::memcpy(&name.sin6_addr, address.bytes().data(), address.size());
  return is_refused(name);
}

Result<std::vector<inet_diag_sockid>> find_stranded(RouteSocket& kernel, std::uint8_t family,
                                                    std::uint64_t cgroup) {
  const std::size_t address_size = family == AF_INET ? sizeof(in_addr) : sizeof(in6_addr);
  std::map<IpAddress, bool> missing;
  std::vector<inet_diag_sockid> stranded;
  const auto examine = [&](const nlmsghdr& header) {
    const inet_diag_msg* socket = ordinary_socket(header, cgroup);
    const auto address = socket != nullptr
                             ? IpAddress::from_bytes(&socket->id.idiag_src, address_size)
                             : std::nullopt;
    if (!address || stranded.size() == kMaxConnections) {
      return;
    }
    if (!missing.contains(*address)) {
      missing[*address] = is_missing(*address);
    }
    if (missing[*address]) {
      stranded.push_back(socket->id);
    }
  };
  const Status listed = kernel.ask(request(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, family, {}),
                                   "cannot list the TCP connections", examine);
  return listed ? Result<std::vector<inet_diag_sockid>>(std::move(stranded)) : listed.error();
}

}  // namespace

Result<std::size_t> abort_stranded_connections(std::uint64_t cgroup) {
  auto kernel = RouteSocket::open(NETLINK_SOCK_DIAG);
  if (!kernel) {
    return kernel.error();
  }
  std::size_t count = 0;
  for (const std::uint8_t family : {std::uint8_t{AF_INET}, std::uint8_t{AF_INET6}}) {
    const auto stranded = find_stranded(*kernel, family, cgroup);
    if (!stranded) {
      return stranded.error();
    }
    for (const inet_diag_sockid& socket : *stranded) {
      // The socket's cookie keeps the kernel from aborting a later connection with the same ports.
      const Status aborted =
          kernel->ask(request(SOCK_DESTROY, 0, family, socket), "cannot abort a TCP connection");
      if (aborted) {
        ++count;
      } else if (aborted.error().code != std::errc::no_such_file_or_directory) {
        return aborted.error();
      }
    }
  }
  return count;
}

}  // namespace mainstay::netlink
