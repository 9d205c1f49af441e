// SPDX-License-Identifier: Apache-2.0
#include "core/commands/corosync_view.h"

#include <gmock/gmock.h>

#include "core/base/json.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using testing::HasSubstr;

constexpr const char* kViewedConf = R"(totem {
    version: 2
    cluster_name: demo
    token: 3000
    crypto_cipher: aes256
}
nodelist {
    node {
        ring0_addr: 10.0.0.1
        ring1_addr: 10.1.0.1
        name: node1
        nodeid: 1
    }
    node {
        ring0_addr: 10.0.0.2
        ring1_addr: 10.1.0.2
        name: node2
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
)";

TEST(CorosyncView, IsTheSameForPeopleProgramsAndShells) {
  const auto parsed = ConfSection::parse(kViewedConf);
  ASSERT_TRUE(parsed) << parsed.error().context;
  const ConfSection& shown = *parsed;
  EXPECT_THAT(corosync_text(shown), HasSubstr("  node2:\n    Link 0 address: 10.0.0.2\n"
                                              "    Link 1 address: 10.1.0.2\n    nodeid: 2\n"));
  const Json json = parse_json(corosync_json(shown));
  EXPECT_EQ(json["transport"], "KNET");
  EXPECT_EQ(json["totem_options"], Json({{"token", "3000"}}));
  EXPECT_EQ(json["nodes"][1]["addrs"][1],
            Json({{"addr", "10.1.0.2"}, {"link", "1"}, {"type", "IPv4"}}));
  EXPECT_TRUE(json["quorum_device"].is_null());
  EXPECT_EQ(corosync_command(shown),
            "mainstay cluster setup demo \\\n  node1 addr=10.0.0.1 addr=10.1.0.1 \\\n"
            "  node2 addr=10.0.0.2 addr=10.1.0.2 \\\n  transport knet \\\n"
            "  crypto cipher=aes256 \\\n  totem token=3000\n");
}

TEST(QuorumText, NamesWhatTheDeviceHasBelowIt) {
  const auto conf = ConfSection::parse(
      "quorum {\n  provider: q\n  wait_for_all: 1\n  device {\n    model: net\n    votes: 1\n"
      "    net {\n      host: c\n    }\n  }\n}\n");
  ASSERT_TRUE(conf) << conf.error().context;
  EXPECT_EQ(quorum_text(*conf),
            "Options:\n  wait_for_all: 1\nDevice:\n  model: net\n  net.host: c\n  votes: 1\n");
}

}  // namespace
}  // namespace mainstay::cli
