// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/known_hosts.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace mainstay::api {
namespace {

const std::string kOne(64, 'a');
const std::string kTwo(64, 'b');

TEST(KnownHosts, AreReadAsTheyWereWritten) {
  KnownHosts hosts;
  remember(hosts, {"node1", kOne});
  remember(hosts, {"node2", kOne});
  remember(hosts, {"node2", kTwo});  // installed anew
  const auto read = parse_known_hosts(known_hosts_text(hosts));
  ASSERT_TRUE(read) << read.error().context;
  EXPECT_EQ(*read, hosts);
  EXPECT_EQ(keys_of(*read, "node2"), std::vector{kTwo});
  EXPECT_EQ(name_of(*read, kOne), "node1");
  EXPECT_TRUE(keys_of(*read, "node3").empty());
}

TEST(KnownHosts, OneHasTwoKeysWhileItGetsANewOne) {
  const auto read = parse_known_hosts("node1 " + kOne + "\nnode1 " + kTwo + "\nnode1 " + kTwo);
  ASSERT_TRUE(read) << read.error().context;
  EXPECT_EQ(keys_of(*read, "node1"), (std::vector{kOne, kTwo}));
  EXPECT_EQ(name_of(*read, kTwo), "node1");
}

TEST(KnownHosts, ALineThatIsNoneIsNamed) {
  const std::string too_long(300, 'n');
  const std::string capitals(64, 'A');
  const std::vector<std::pair<std::string, std::string>> lines = {
      {"node1", ""}, {"node1", kOne + "a"}, {"node1 ", kOne}, {"no/de", kOne}, {"node1", capitals},
      {"", kOne},    {too_long, kOne}};
  for (const auto& [name, key] : lines) {
    std::string wrong = name;
    wrong.append(" ").append(key);
    const auto read = parse_known_hosts("# comment\n" + wrong + "\n");
    ASSERT_FALSE(read) << wrong;
    EXPECT_NE(read.error().context.find("line 2"), std::string::npos);
  }
}

TEST(KnownHosts, WithoutTheFileNobodyIsKnown) {
  const auto read = read_known_hosts("/nonexistent/known-hosts");
  ASSERT_TRUE(read) << read.error().context;
  EXPECT_TRUE(read->empty());
}

}  // namespace
}  // namespace mainstay::api
