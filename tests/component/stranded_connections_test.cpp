// SPDX-License-Identifier: Apache-2.0
// Real TCP connections in a private network namespace. netlink_test.cpp has main().
#include "netlink/stranded_connections.h"

#include <gtest/gtest.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "core/base/unique_fd.h"
#include "netlink/change_socket.h"

namespace {

using mainstay::UniqueFd;
using mainstay::netlink::abort_stranded_connections;
using mainstay::netlink::ChangeSocket;
using mainstay::netlink::Topics;

constexpr int kPatienceMs = 30'000;

/// Zero without cgroup v2.
std::uint64_t own_cgroup() {
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    for (const std::string root : {"/sys/fs/cgroup", "/sys/fs/cgroup/unified"}) {
      struct stat directory {};
      if (line.starts_with("0::") && std::filesystem::exists(root + "/cgroup.controllers") &&
          ::stat((root + line.substr(3)).c_str(), &directory) == 0) {
        return directory.st_ino;
      }
    }
  }
  return 0;
}

class StrandedConnections : public ::testing::Test {
 protected:
  void SetUp() override {
    if (cgroup_ == 0) {
      GTEST_SKIP() << "requires cgroup v2";
    }
    ASSERT_EQ(::unshare(CLONE_NEWNET), 0);
    ip("link set lo up");
    ip("address add 192.0.2.1/32 dev lo");
    ip("address add 192.0.2.2/32 dev lo");
    add_ipv6("2001:db8::1");
  }

  static bool ip_succeeds(const std::string& arguments) {
    // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe): one thread, and fixed arguments
    return std::system(("ip " + arguments).c_str()) == 0;
  }

  static void ip(const std::string& arguments) { ASSERT_TRUE(ip_succeeds(arguments)) << arguments; }

  /// The kernel adds the local route in the background, even without duplicate address detection.
  static void add_ipv6(const std::string& address) {
    auto changes = ChangeSocket::open(Topics::routes_too);
    ASSERT_TRUE(changes) << changes.error().context;
    ip("address add " + address + "/128 dev lo nodad");
    while (!ip_succeeds("-6 route show table local " + address + " | grep -q local")) {
      ASSERT_TRUE(is_readable(changes->descriptor(), kPatienceMs)) << "no route to " << address;
      ASSERT_TRUE(changes->receive([](const auto&) {}));
    }
  }

  static bool is_readable(int descriptor, int within_ms) {
    pollfd state{.fd = descriptor, .events = POLLIN, .revents = 0};
    return ::poll(&state, 1, within_ms) == 1;
  }

  /// Returns the server's end of a new connection to `address`. `option` is set on the listener.
  int connect_to(const char* address, int option = IP_TOS) {
    addrinfo* found = nullptr;
    const std::string port = std::to_string(1024 + sockets_.size());
    EXPECT_EQ(::getaddrinfo(address, port.c_str(), nullptr, &found), 0);
    const UniqueFd listener(::socket(found->ai_family, SOCK_STREAM, 0));
    const int client = sockets_.emplace_back(::socket(found->ai_family, SOCK_STREAM, 0)).get();
    const int yes = 1;
    EXPECT_EQ(::setsockopt(listener.get(), IPPROTO_IP, option, &yes, sizeof yes), 0);
    EXPECT_EQ(::bind(listener.get(), found->ai_addr, found->ai_addrlen), 0);
    EXPECT_EQ(::listen(listener.get(), 1), 0);
    const int error = ::connect(client, found->ai_addr, found->ai_addrlen) == 0 ? 0 : errno;
    EXPECT_EQ(error, 0) << address;
    ::freeaddrinfo(found);
    return sockets_.emplace_back(error == 0 ? ::accept(listener.get(), nullptr, nullptr) : -1)
        .get();
  }

  static bool has_ended(int socket) { return is_readable(socket, 0); }

  /// False if the kernel cannot abort connections.
  static bool abort_in(std::uint64_t cgroup) {
    const auto count = abort_stranded_connections(cgroup);
    EXPECT_TRUE(count || count.error().code == std::errc::operation_not_supported);
    return count.has_value();
  }

  const std::uint64_t cgroup_ = own_cgroup();
  std::vector<UniqueFd> sockets_;
};

TEST_F(StrandedConnections, OnlyThoseWithoutALocalAddressEnd) {
  const std::vector<int> stranded = {connect_to("192.0.2.1"), connect_to("::ffff:192.0.2.1"),
                                     connect_to("2001:db8::1")};
  const std::vector<int> others = {connect_to("192.0.2.2"),
                                   connect_to("::ffff:192.0.2.2"),
                                   connect_to("127.0.0.9"),
                                   connect_to("::1"),
                                   connect_to("192.0.2.1", IP_TRANSPARENT),
                                   connect_to("192.0.2.1", IP_FREEBIND)};
  EXPECT_EQ(abort_stranded_connections(cgroup_).value_or(1), 0U);
  ip("address delete 192.0.2.1/32 dev lo");
  ip("address delete 2001:db8::1/128 dev lo");
  if (!abort_in(cgroup_)) {
    GTEST_SKIP() << "requires CONFIG_INET_DIAG_DESTROY";
  }
  for (const int socket : stranded) {
    EXPECT_TRUE(has_ended(socket)) << socket;
  }
  for (const int socket : others) {
    EXPECT_FALSE(has_ended(socket)) << socket;
  }
}

TEST_F(StrandedConnections, ThoseOfOtherCgroupsRemain) {
  const int socket = connect_to("192.0.2.1");
  ip("address delete 192.0.2.1/32 dev lo");
  EXPECT_TRUE(abort_in(cgroup_ + 1));
  EXPECT_FALSE(has_ended(socket));
}

}  // namespace
