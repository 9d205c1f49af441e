// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_profile.h"

#include <gtest/gtest.h>

#include <string>

namespace mainstay::corosync_conf {
namespace {

ConfSection cluster_of(int nodes, const std::string& totem = "") {
  std::string text = "totem {\nversion: 2\n" + totem + "}\nnodelist {\n";
  for (int id = 1; id <= nodes; ++id) {
    text += "node {\nnodeid: " + std::to_string(id) + "\n}\n";
  }
  return ConfSection::parse(text + "}\n").value();
}

std::string timeouts(ConfSection& conf) {
  return conf.section("totem").value_of("token") + "/" +
         conf.section("totem").value_of("consensus");
}

TEST(ConfProfile, ShortensConsensusOnlyForTwoNodes) {
  ConfSection two = cluster_of(2);
  ASSERT_TRUE(put_profile(two, "fast"));
  EXPECT_EQ(timeouts(two), "500/100");
  ASSERT_TRUE(put_profile(two, "default"));
  EXPECT_EQ(timeouts(two), "/");
  ConfSection three = cluster_of(3);
  ASSERT_TRUE(put_profile(three, "fast"));
  EXPECT_EQ(timeouts(three), "500/");
  EXPECT_FALSE(put_profile(three, "slow"));
}

TEST(ConfProfile, ComparesConsensusWithTheTokenTimeoutOfAllNodes) {
  ConfSection too_short = cluster_of(3, "token: 500\nconsensus: 1100\n");
  settle_consensus(too_short);
  EXPECT_EQ(timeouts(too_short), "500/");
  ConfSection safe = cluster_of(3, "token: 500\nconsensus: 1400\n");
  settle_consensus(safe);
  EXPECT_EQ(timeouts(safe), "500/1400");
}

}  // namespace
}  // namespace mainstay::corosync_conf
