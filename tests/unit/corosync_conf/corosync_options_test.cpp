// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/corosync_options.h"

#include <gmock/gmock.h>

#include "core/corosync_conf/conf_device.h"
#include "core/corosync_conf/conf_nodes.h"

namespace mainstay::corosync_conf {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kConf = R"(totem {
    version: 2
    cluster_name: demo
    # how long
    token: 3000
    crypto_cipher: aes256
}
nodelist {
    node {
        ring0_addr: 10.0.0.1
        name: node1
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        name: node2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
)";

ConfSection conf(const std::string& text = kConf) {
  const auto parsed = ConfSection::parse(text);
  EXPECT_TRUE(parsed) << parsed.error().context;
  return *parsed;
}

const Strings kAddresses = {"node1=10.1.0.1", "node2=10.1.0.2"};

TEST(CorosyncConf, StaysAsItIsWritten) {
  EXPECT_EQ(conf().text(), kConf);
  EXPECT_FALSE(ConfSection::parse("totem {\n"));
}

TEST(CorosyncLinks, ComeAndGo) {
  ConfSection changed = conf();
  ASSERT_TRUE(add_link(changed, kAddresses));
  EXPECT_THAT(links_of(changed), ElementsAre(0, 1));
  EXPECT_THAT(changed.text(), HasSubstr("        nodeid: 1\n        ring1_addr: 10.1.0.1\n    }"));
  ASSERT_TRUE(update_link(changed, "1", {"node2=10.1.0.3", "options", "link_priority=7"}));
  EXPECT_EQ(addresses_at(changed, 1).at("node2"), "10.1.0.3");
  EXPECT_THAT(changed.text(), HasSubstr("    interface {\n        linknumber: 1\n"
                                        "        knet_link_priority: 7\n    }\n}"));
  ASSERT_TRUE(remove_links(changed, {"1"}));
  EXPECT_EQ(changed.text(), kConf);
}

TEST(CorosyncLinks, TheFirstLinkCanBeReplaced) {
  ConfSection changed = conf();
  ASSERT_TRUE(add_link(changed, kAddresses));
  ASSERT_TRUE(remove_links(changed, {"0"}));
  ASSERT_TRUE(add_node(changed, "node3", {"10.1.0.3"}));
  EXPECT_THAT(links_of(changed), ElementsAre(1));
  EXPECT_EQ(addresses_at(changed, 1).size(), 3U);
  EXPECT_EQ(parse_corosync_conf(changed.text())->nodes.front().address, "10.1.0.1");
  EXPECT_THAT(remove_links(changed, {"1"}).error().context, HasSubstr("at least one link"));
}

TEST(CorosyncLinks, TheirRemovalRenamesNoNode) {
  auto changed = ConfSection::parse(
      "nodelist {\nnode {\nnodeid: 1\nring0_addr: 10.0.0.1\nring1_addr: 10.1.0.1\n}\n}\n");
  ASSERT_TRUE(changed);
  EXPECT_FALSE(remove_links(*changed, {"0"}));
  ASSERT_TRUE(remove_links(*changed, {"1"}));
  EXPECT_THAT(changed->text(), testing::Not(HasSubstr("name")));
}

TEST(CorosyncLinks, NeedAnAddressOfTheirOwnForEachNode) {
  ConfSection changed = conf();
  EXPECT_FALSE(add_link(changed, {"node1=10.1.0.1"}));
  EXPECT_FALSE(add_link(changed, {"node1=10.1.0.1", "node2=10.0.0.1"}));
  EXPECT_FALSE(add_link(changed, {"node1=10.1.0.1", "node2=10.1.0.1"}));
  EXPECT_FALSE(add_link(changed, {"node1=10.1.0.1", "node2=10.1.0.2", "node3=10.1.0.3"}));
  EXPECT_FALSE(update_link(changed, "1", {"node1=10.1.0.1"}));
  EXPECT_FALSE(remove_links(changed, {"3"}));
  EXPECT_FALSE(remove_links(changed, {"0"}));
  Strings with_option = kAddresses;
  with_option.insert(with_option.end(), {"options", "prio=7"});
  EXPECT_THAT(add_link(changed, with_option).error().context, HasSubstr("'link_priority'"));
}

TEST(QuorumDevice, TakesTheTwoNodesTheirPrivilegeAndGivesItBack) {
  ConfSection changed = conf();
  ASSERT_TRUE(add_device(changed, {"model", "net", "host=arbiter", "algorithm=ffsplit",
                                   "heuristics", "mode=on", "exec_ping=/bin/ping -c1 gw"}));
  EXPECT_THAT(changed.text(), Not(HasSubstr("two_node")));
  EXPECT_EQ(quorum_device(changed).generic.at("votes"), "1");
  EXPECT_EQ(quorum_device(changed).heuristics.at("exec_ping"), "/bin/ping -c1 gw");
  EXPECT_FALSE(add_device(changed, {"model", "net", "host=other", "algorithm=lms"}));
  ASSERT_TRUE(update_device(changed, {"timeout=5000", "model", "algorithm=lms"}));
  EXPECT_FALSE(quorum_device(changed).generic.contains("votes"));
  EXPECT_FALSE(update_device(changed, {"model", "host="}));
  ASSERT_TRUE(remove_device(changed));
  EXPECT_EQ(changed.text(), kConf);
  EXPECT_FALSE(remove_device(changed));
}

TEST(QuorumDevice, WantsAHostAndAnAlgorithm) {
  ConfSection changed = conf();
  EXPECT_FALSE(add_device(changed, {}));
  EXPECT_FALSE(add_device(changed, {"model", "disk", "host=a"}));
  EXPECT_FALSE(add_device(changed, {"model", "net", "host=a"}));
  EXPECT_FALSE(add_device(changed, {"model", "net", "host=a", "algorithm=2nodelms"}));
  EXPECT_EQ(changed.text(), kConf);
}

TEST(CorosyncOptions, AreWrittenUnderTheNamesOfCorosync) {
  ConfSection changed = conf();
  ASSERT_TRUE(put_options(changed, "crypto", {"cipher=aes128", "hash=sha256"}));
  ASSERT_TRUE(put_options(changed, "totem", {"token="}));
  EXPECT_THAT(changed.text(), HasSubstr("    crypto_cipher: aes128\n    crypto_hash: sha256\n"));
  EXPECT_THAT(changed.text(), Not(HasSubstr("token")));
  EXPECT_FALSE(put_options(changed, "totem", {"tokn=5"}));
  EXPECT_FALSE(put_options(changed, "quorum", {"two_node=1"}));
}

TEST(CorosyncOptions, HaveOnlyValuesThatCorosyncCanRead) {
  for (const auto& [keyword, option] :
       std::vector<std::pair<std::string, std::string>>{{"quorum", "wait_for_all=yes"},
                                                        {"quorum", "last_man_standing_window=10s"},
                                                        {"totem", "token=-1"},
                                                        {"totem", "token=5"},
                                                        {"totem", "token=4294967296"},
                                                        {"transport", "ip_version=4"},
                                                        {"crypto", "cipher=rot13"},
                                                        {"compression", "model=zip"}}) {
    ConfSection changed = conf();
    EXPECT_FALSE(put_options(changed, keyword, {option})) << option;
    EXPECT_EQ(changed.text(), kConf);
  }
  ConfSection changed = conf();
  EXPECT_EQ(put_options(changed, "quorum", {"wait_for_all=yes"}).error().context,
            "'yes' is not a valid wait_for_all value, use '0', '1'");
  EXPECT_TRUE(put_options(changed, "quorum", {"wait_for_all=1"}));
  EXPECT_FALSE(add_device(changed, {"model", "net", "host=a", "algorithm=lms", "port=70000"}));
  EXPECT_FALSE(put_options(changed, "crypto", {"cipher=aes256", "hash=none"}));
}

}  // namespace
}  // namespace mainstay::corosync_conf
