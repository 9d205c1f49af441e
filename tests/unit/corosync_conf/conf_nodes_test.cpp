// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_nodes.h"

#include <gmock/gmock.h>

#include "core/corosync_conf/corosync_conf.h"

namespace mainstay::corosync_conf {
namespace {

using testing::HasSubstr;

CorosyncConf two_nodes() {
  return {"testcluster", {{1, "node1", "172.16.0.1"}, {2, "node2", "172.16.0.2"}}};
}

Result<std::string> changed(const std::string& text,
                            const std::function<Status(ConfSection&)>& change) {
  auto conf = ConfSection::parse(text);
  const Status done = conf ? change(*conf) : conf.error();
  return done ? Result<std::string>(conf->text()) : done.error();
}

Result<std::string> with_node(const std::string& text, const std::string& name,
                              const Strings& addresses) {
  return changed(text, [&](ConfSection& conf) { return add_node(conf, name, addresses); });
}

Result<std::string> without_nodes(const std::string& text, const Strings& names) {
  return changed(text, [&](ConfSection& conf) { return remove_nodes(conf, names); });
}

TEST(ConfSections, MergeAsCorosyncDoesAndReportIt) {
  Strings notices;
  const auto conf = ConfSection::parse(
      "totem {\n interface {\n ringnumber: 0\n mcastport: 5405\n knet_link_priority: 3\n }\n"
      " interface {\n ringnumber: 1\n mcastport: 5407\n }\n}\n",
      &notices);
  ASSERT_TRUE(conf);
  EXPECT_EQ(link_options(*conf, 0), (Options{{"link_priority", "3"}, {"mcastport", "5407"}}));
  EXPECT_EQ(link_options(*conf, 1), Options{});
  EXPECT_EQ(notices,
            (Strings{"corosync.conf line 7: corosync merges this section totem.interface with that "
                     "of line 2, and the later values apply. Combine the sections",
                     "corosync.conf line 8: corosync 3 ignores ringnumber, so this interface "
                     "configures link 0. Use linknumber"}));
}

TEST(ConfNodes, TakesInANodeAndLetsItGoAgain) {
  const std::string two = *render_corosync_conf(two_nodes());
  const auto three = with_node(two, "node3", {"172.16.0.3"});
  ASSERT_TRUE(three) << three.error().context;
  CorosyncConf conf = two_nodes();
  conf.nodes.push_back({3, "node3", "172.16.0.3"});
  EXPECT_EQ(*three, *render_corosync_conf(conf));
  EXPECT_EQ(*without_nodes(*three, {"node3"}), two);
  EXPECT_EQ(parse_corosync_conf(*without_nodes(*three, {"node1", "node3"}))->nodes,
            (std::vector<ConfNode>{{2, "node2", "172.16.0.2"}}));
}

TEST(ConfNodes, KeepsWhatAnAdministratorWroteAroundTheNodes) {
  const std::string by_hand =
      "# ours\r\ntotem{\r\n  token: 8000\r\n}\r\nnodelist: {\r\n  node {\r\n    ring0_addr: a\r\n"
      "    ring1_addr: b\r\n    nodeid: 7\r\n    quorum_votes: 2\r\n  }\r\n}\r\n"
      "quorum {\r\n  device {\r\n  }\r\n}\r\n";
  const auto more = with_node(by_hand, "c", {"c0", "c1"});
  ASSERT_TRUE(more) << more.error().context;
  const std::string node =
      "    node {\r\n        ring0_addr: c0\r\n        ring1_addr: c1\r\n        name: c\r\n"
      "        nodeid: 8\r\n    }\r\n";
  EXPECT_EQ(*more, std::string(by_hand).insert(by_hand.find("}\r\nquorum"), node));
  EXPECT_EQ(*without_nodes(*more, {"c"}), by_hand);
}

TEST(ConfNodes, RefusesNodesThatDoNotFit) {
  const std::string two = *render_corosync_conf(two_nodes());
  const auto refusal = [&](const std::string& name, const Strings& addresses) {
    const auto made = with_node(two, name, addresses);
    return made ? "none" : made.error().context;
  };
  EXPECT_THAT(refusal("node2", {"172.16.0.3"}), HasSubstr("is already a member of the cluster"));
  EXPECT_THAT(refusal("node3", {"172.16.0.1"}), HasSubstr("already used by node 'node1'"));
  EXPECT_THAT(refusal("node3", {"172.16.0.3", "10.0.0.3"}),
              HasSubstr("addresses (2) differs from the number of links (1)"));
  EXPECT_THAT(refusal("node 3", {"172.16.0.3"}), HasSubstr("node name 'node 3'"));
  EXPECT_THAT(without_nodes(two, {"node9"}).error().context, HasSubstr("does not appear to exist"));
  EXPECT_THAT(without_nodes(two, {"node1", "node2"}).error().context,
              HasSubstr("No nodes would be left"));
  EXPECT_THAT(with_node("totem {\n}\n", "a", {"b"}).error().context, HasSubstr("multicast"));
}

}  // namespace
}  // namespace mainstay::corosync_conf
