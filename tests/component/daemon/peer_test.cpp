// SPDX-License-Identifier: Apache-2.0
// The user and groups of a client, from the kernel and the user database.
#include "core/daemon/peer.h"

#include <gmock/gmock.h>
#include <grp.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <numeric>

#include "core/os/linux/async_process.h"

namespace mainstay::daemon {
namespace {

using namespace std::string_literals;
using testing::Contains;
using testing::ElementsAre;

Result<cib::User> look_up_in_german(uid_t uid) {
  std::vector<std::string> command = identity_command(uid);
  command.insert(command.begin(), {"env", "LANG=C.UTF-8", "LANGUAGE=de"});
  boost::asio::io_context io;
  os::AsyncProcess program(io);
  Result<cib::User> user = Error{};
  program.run_for_output({.arguments = command, .search_path = true},
                         [&](const Result<std::string>& output) { user = user_of(uid, output); });
  io.run();
  return user;
}

TEST(Peer, HasTheNamesOfTheUserDatabase) {
  const auto alice = user_of(1000, "alice\0users\0haclient\0a (b) c\0end"s);
  ASSERT_TRUE(alice);
  EXPECT_EQ(alice->name, "alice");
  EXPECT_THAT(alice->groups, ElementsAre("users", "haclient", "a (b) c"));
  EXPECT_FALSE(alice->privileged);
  EXPECT_TRUE(user_of(102, "hacluster\0haclient\0end"s)->privileged);
}

TEST(Peer, HasItsGroupsInEveryLanguage) {
  const auto root = look_up_in_german(0);
  ASSERT_TRUE(root) << root.error().context;
  EXPECT_EQ(root->name, "root");
  EXPECT_THAT(root->groups, Contains("root"));
}

TEST(Peer, IsRefusedUnlessTheLookupIsComplete) {
  EXPECT_FALSE(look_up_in_german(47'110'815));
  EXPECT_FALSE(user_of(1000, fail(Errc::timed_out, "exit status 124")));
  EXPECT_FALSE(user_of(1000, "alice\0users\0hacl"s));
  EXPECT_FALSE(user_of(1000, "alice\0end"s));
}

[[noreturn]] void exit_with_success_if_groups_arrive(std::size_t count) {
  std::vector<gid_t> groups(count);
  std::iota(groups.begin(), groups.end(), 1000);
  std::array<int, 2> ends{};
  const bool arrive = ::setgroups(groups.size(), groups.data()) == 0 &&
                      ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0 &&
                      groups_of_peer(ends[0]) == groups;
  std::_Exit(arrive ? 0 : 1);
}

TEST(Peer, MayBeInAnyNumberOfGroups) {
  if (::geteuid() != 0) {
    GTEST_SKIP() << "only root can set its groups";
  }
  EXPECT_EXIT(exit_with_success_if_groups_arrive(300), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace mainstay::daemon
