// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_profile.h"

#include <gtest/gtest.h>

#include <string>

#include "core/base/format.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/corosync_options.h"

namespace mainstay::corosync_conf {
namespace {

ConfSection cluster_of(int nodes, const std::string& totem = "") {
  std::string text = "totem {\nversion: 2\n" + totem + "}\nnodelist {\n";
  for (int id = 1; id <= nodes; ++id) {
    text += "node {\nnodeid: " + std::to_string(id) + "\nname: n" + std::to_string(id) +
            "\nring0_addr: 10.0.0." + std::to_string(id) + "\n}\n";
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

/// INTERVAL/TIMEOUT/COUNT of each link.
std::string pings(const ConfSection& conf) {
  Strings links;
  for (const int link : links_of(conf)) {
    Options options = link_options(conf, link);
    links.push_back(options["ping_interval"] + "/" + options["ping_timeout"] + "/" +
                    options["pong_count"]);
  }
  return join(links, " ");
}

const Strings kSecondLink = {"n1=10.0.1.1", "n2=10.0.1.2"};

TEST(ConfProfile, AdaptsThePingsToTheNumberOfLinks) {
  ConfSection conf = cluster_of(2);
  ASSERT_TRUE(put_profile(conf, "fast"));
  EXPECT_EQ(pings(conf), "100/1000/1");
  ASSERT_TRUE(add_link(conf, kSecondLink));
  EXPECT_EQ(pings(conf), "100/250/1 100/250/1");
  ASSERT_TRUE(remove_links(conf, {"0"}));
  EXPECT_EQ(pings(conf), "100/1000/1");
  ASSERT_TRUE(put_profile(conf, "default"));
  EXPECT_EQ(pings(conf), "//");
  ASSERT_TRUE(add_link(conf, {"n1=10.0.2.1", "n2=10.0.2.2"}));
  EXPECT_EQ(pings(conf), "// //");
}

TEST(ConfProfile, KeepsThePingsOfTheAdministrator) {
  ConfSection conf = cluster_of(2, "interface {\nlinknumber: 0\nknet_pong_count: 3\n}\n");
  ASSERT_TRUE(add_link(conf, kSecondLink));
  ASSERT_TRUE(put_profile(conf, "fast"));
  EXPECT_EQ(pings(conf), "//3 100/250/1");
  ASSERT_TRUE(put_profile(conf, "default"));
  EXPECT_EQ(pings(conf), "//3 //");
}

TEST(ConfProfile, FindsUnsuitablePings) {
  EXPECT_EQ(links_with_unsuitable_pings(cluster_of(2, "token: 500\n")), std::vector{0});
  EXPECT_TRUE(links_with_unsuitable_pings(cluster_of(2, "token: 500\ntransport: udpu\n")).empty());
  ConfSection edited = cluster_of(2);
  ASSERT_TRUE(put_profile(edited, "fast"));
  EXPECT_TRUE(links_with_unsuitable_pings(edited).empty());
  edited.section("nodelist").section("node").set("ring1_addr", "10.0.1.2");
  EXPECT_EQ(links_with_unsuitable_pings(edited), (std::vector{0, 1}));
}

TEST(ConfProfile, ComparesConsensusWithTheTokenTimeoutOfAllNodes) {
  ConfSection too_short = cluster_of(3, "token: 500\nconsensus: 1100\n");
  settle_consensus(too_short);
  EXPECT_EQ(timeouts(too_short), "500/");
  ConfSection safe = cluster_of(3, "token: 500\nconsensus: 1400\n");
  settle_consensus(safe);
  EXPECT_EQ(timeouts(safe), "500/1400");
}

TEST(Encryption, RequiresKnetAndACipher) {
  const auto is_missing = [](const std::string& totem) {
    return !missing_encryption(*ConfSection::parse("totem {\n" + totem + "\n}\n")).empty();
  };
  EXPECT_FALSE(is_missing("crypto_cipher: aes256"));
  EXPECT_FALSE(is_missing("transport: knet\nsecauth: on"));
  EXPECT_TRUE(is_missing("version: 2"));
  EXPECT_TRUE(is_missing("secauth: on\ncrypto_cipher: none"));
  EXPECT_TRUE(is_missing("transport: udpu\nsecauth: on"));
}

}  // namespace
}  // namespace mainstay::corosync_conf
