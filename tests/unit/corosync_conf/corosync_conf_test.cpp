// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/corosync_conf.h"

#include <gmock/gmock.h>

namespace mainstay::corosync_conf {
namespace {

using testing::HasSubstr;
using testing::Not;

CorosyncConf pair_of_nodes() {
  return {"testcluster", {{1, "node1", "172.16.0.1"}, {2, "node2", "172.16.0.2"}}};
}

TEST(CorosyncConf, TextOfTwoNodesIsExactlyThis) {
  const auto text = render_corosync_conf(pair_of_nodes());
  ASSERT_TRUE(text);
  EXPECT_EQ(*text,
            "totem {\n    version: 2\n    cluster_name: testcluster\n    transport: knet\n"
            "    crypto_cipher: aes256\n    crypto_hash: sha256\n}\n\n"
            "nodelist {\n"
            "    node {\n        ring0_addr: 172.16.0.1\n        name: node1\n"
            "        nodeid: 1\n    }\n"
            "    node {\n        ring0_addr: 172.16.0.2\n        name: node2\n"
            "        nodeid: 2\n    }\n}\n\n"
            "quorum {\n    provider: corosync_votequorum\n    two_node: 1\n}\n\n"
            "logging {\n    to_syslog: yes\n    timestamp: on\n}\n");
}

TEST(CorosyncConf, TwoNodeIsForTwoNodesOnly) {
  CorosyncConf conf = pair_of_nodes();
  conf.nodes.push_back({3, "node3", "172.16.0.3"});
  EXPECT_THAT(*render_corosync_conf(conf), Not(HasSubstr("two_node")));
}

TEST(CorosyncConf, ReadsBackWhatItWrote) {
  const auto conf = parse_corosync_conf(*render_corosync_conf(pair_of_nodes()));
  ASSERT_TRUE(conf) << conf.error().context;
  EXPECT_EQ(*conf, pair_of_nodes());
}

TEST(CorosyncConf, SkipsWhatItDoesNotKnowAndNamesNamelessNodesByAddress) {
  const auto conf = parse_corosync_conf(
      "# by hand\n\ntotem{\n\tcluster_name: c\n interface {\n nodeid: 77\n }\n}\n"
      "nodelist {\n node {\n  nodeid: 5\n  ring0_addr: ten\n  ring1_addr: eleven\n }\n}");
  ASSERT_TRUE(conf) << conf.error().context;
  EXPECT_EQ(*conf, (CorosyncConf{"c", {{5, "ten", "ten"}}}));
}

TEST(CorosyncConf, ReadsWhatCorosyncReads) {
  const CorosyncConf expected = pair_of_nodes();
  const std::string plain = *render_corosync_conf(expected);
  const auto dressed = [&](const std::string& from, const std::string& to) {
    std::string text = plain;
    for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
      text.replace(at, from.size(), to);
    }
    return text;
  };
  for (const std::string& text :
       {dressed(" {", ": {"), dressed(" {", "{"), dressed(" {", " : {\t "), dressed("\n", "\r\n"),
        dressed("    ", "\t \t"), dressed("    ", ""), dressed(": ", ":"), dressed(": ", " :\t"),
        dressed("\n", "\n\n  # nodelist {\n"), plain.substr(0, plain.size() - 1)}) {
    const auto conf = parse_corosync_conf(text);
    ASSERT_TRUE(conf) << conf.error().context << "\n" << text;
    EXPECT_EQ(*conf, expected) << text;
  }
}

TEST(CorosyncConf, WhatIsSaidTwiceCountsAsInCorosync) {
  const auto conf = parse_corosync_conf(
      "totem {\ncluster_name: old\ncluster_name: new\n}\n"
      "nodelist {\nnode {\nname: a\nring0_addr: 1.1.1.1\nnodeid: 1\nname: b\n}\n}\n"
      "Nodelist {\nnode {\nname: other\n}\n}\n"
      "nodelist {\nnode {\nring0_addr: 2.2.2.2\n}\nnode {\nring0_addr: c\nnodeid: 2\n}\n}\n");
  ASSERT_TRUE(conf) << conf.error().context;
  EXPECT_EQ(*conf, (CorosyncConf{"new", {{1, "b", "2.2.2.2"}, {2, "c", "c"}}}));
}

TEST(CorosyncConf, MayHaveNoNodelist) {
  const auto conf = parse_corosync_conf(
      "totem {\n version: 2\n cluster_name: example\n interface {\n  ringnumber: 0\n"
      "  bindnetaddr: 192.168.56.0\n  mcastaddr: 239.255.1.1\n }\n}\n");
  ASSERT_TRUE(conf) << conf.error().context;
  EXPECT_EQ(*conf, (CorosyncConf{"example", {}}));
}

TEST(CorosyncConf, ErrorsNameTheLine) {
  const auto error = [](std::string_view text) {
    const auto conf = parse_corosync_conf(text);
    return conf ? "accepted" : conf.error().context;
  };
  EXPECT_EQ(error("totem {\n}\n}\n"), "corosync.conf line 3: unexpected '}': no section is open");
  EXPECT_EQ(error("totem {\n"), "corosync.conf: section 'totem' is not closed");
  EXPECT_EQ(error("nodelist {\nnode {\nnodeid: one\n"),
            "corosync.conf line 3: nodeid 'one' is not an integer from 1 to 4294967295");
  EXPECT_EQ(
      error("totem {\n  version 2\n"),
      "corosync.conf line 2: invalid line 'version 2': expected 'key: value', 'section {' or '}'");
  EXPECT_THAT(error("totem { version: 2 }\n"),
              HasSubstr("line 1: unexpected 'version: 2 }' after '{'"));
  EXPECT_THAT(error("totem {\n} # end\n"),
              HasSubstr("line 2: invalid line '} # end': the '}' that closes"));
  EXPECT_THAT(error(" {\n}\n"), HasSubstr("line 1: missing section name before '{'"));
  const std::string longest = "#" + std::string(509, 'x') + "\n";
  EXPECT_EQ(error(longest), "accepted");
  EXPECT_THAT(error(longest + "x" + longest), HasSubstr("line 2: the line is longer"));
}

TEST(CorosyncConf, RefusesWhatCorosyncWouldMisread) {
  const auto error = [](CorosyncConf conf) {
    const auto text = render_corosync_conf(conf);
    return text ? "accepted" : text.error().context;
  };
  CorosyncConf conf = pair_of_nodes();
  conf.cluster_name = "two words";
  EXPECT_THAT(error(conf), HasSubstr("cluster name 'two words'"));
  conf = pair_of_nodes();
  conf.nodes[1].name = "node1";
  EXPECT_EQ(error(conf), "node node1 is specified twice");
  conf = pair_of_nodes();
  conf.nodes[1].address = "172.16.0.1";
  EXPECT_EQ(error(conf), "address 172.16.0.1 of node node2 is already used by another node");
  conf = pair_of_nodes();
  conf.nodes[0].address = "1\n}";
  EXPECT_THAT(error(conf), HasSubstr("requires a host name or an IP address"));
  conf = pair_of_nodes();
  conf.nodes[0].name = "-oProxyCommand=x";
  EXPECT_THAT(error(conf), HasSubstr("node name"));
  conf = pair_of_nodes();
  conf.nodes[1].id = 1;
  EXPECT_EQ(error(conf), "nodeid 1 of node node2 is 0 or already in use");
  EXPECT_THAT(error({"empty", {}}), HasSubstr("0 were specified"));
}

TEST(NodeArguments, AddressBelongsToTheNodeBeforeIt) {
  const auto nodes = parse_node_arguments({"a", "addr=10.0.0.1", "b"});
  ASSERT_TRUE(nodes);
  EXPECT_EQ(*nodes, (std::vector<ConfNode>{{1, "a", "10.0.0.1"}, {2, "b", ""}}));
  EXPECT_FALSE(parse_node_arguments({"addr=10.0.0.1"}));
  EXPECT_FALSE(parse_node_arguments({"a", "addr=1", "addr=2"}));
  EXPECT_FALSE(parse_node_arguments({"a", "addr="}));
  EXPECT_THAT(parse_node_arguments({"a", "adr=1"}).error().context, HasSubstr("'adr=1'"));
}

TEST(ResolveAddresses, TakesNumbersAndRefusesWhatOthersCannotReach) {
  EXPECT_EQ(*resolve_addresses("192.0.2.7"), std::vector<std::string>{"192.0.2.7"});
  EXPECT_EQ(*resolve_addresses("2001:DB8:0::7"), std::vector<std::string>{"2001:db8::7"});
  EXPECT_THAT(resolve_addresses("127.0.1.1").error().context, HasSubstr("loopback"));
  EXPECT_THAT(resolve_addresses("fe80::1").error().context, HasSubstr("link-local"));
}

TEST(SettleAddresses, AllNodesGetOneIpFamily) {
  CorosyncConf conf{"c", {{1, "a", ""}, {2, "b", ""}}};
  ASSERT_TRUE(settle_addresses(conf, {{"2001:db8::1", "192.0.2.1"}, {"192.0.2.2"}}));
  EXPECT_EQ(conf, (CorosyncConf{"c", {{1, "a", "192.0.2.1"}, {2, "b", "192.0.2.2"}}}));
  conf = {"c", {{1, "a", ""}, {2, "b", ""}}};
  ASSERT_TRUE(settle_addresses(conf, {{"2001:db8::1", "192.0.2.1"}, {"192.0.2.2", "2001:db8::2"}}));
  EXPECT_EQ(conf, (CorosyncConf{"c", {{1, "a", "2001:db8::1"}, {2, "b", "2001:db8::2"}}}));
}

TEST(SettleAddresses, GivenNamesStayAndAreResolvedAlikeEverywhere) {
  CorosyncConf conf{"c", {{1, "a", "ring-a"}, {2, "b", ""}}};
  ASSERT_TRUE(settle_addresses(conf, {{"2001:db8::1", "192.0.2.1"}, {"192.0.2.2"}}));
  EXPECT_EQ(conf, (CorosyncConf{"c", {{1, "a", "ring-a"}, {2, "b", "192.0.2.2"}}, "ipv4"}));
  EXPECT_THAT(*render_corosync_conf(conf), HasSubstr("transport: knet\n    ip_version: ipv4\n"));
}

TEST(SettleAddresses, SaysWhoHasWhatWhenNothingFits) {
  CorosyncConf conf{"c", {{1, "a", ""}, {2, "b", "2001:db8::2"}}};
  EXPECT_THAT(
      settle_addresses(conf, {{"192.0.2.1"}, {"2001:db8::2"}}).error().context,
      HasSubstr("but a has 192.0.2.1, b has 2001:db8::2. Specify addresses of one version"));
}

TEST(Authkey, IsLongAndNeverTheSame) {
  const auto first = make_authkey();
  const auto second = make_authkey();
  ASSERT_TRUE(first && second);
  EXPECT_EQ(first->size(), 256U);
  EXPECT_NE(*first, *second);
}

}  // namespace
}  // namespace mainstay::corosync_conf
