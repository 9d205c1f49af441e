// SPDX-License-Identifier: Apache-2.0
// When a host uses corosync, and what corosync prints about it.
#include "core/node/cluster_engine.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace mainstay::node {
namespace {

class CorosyncConf : public testing::Test {
 public:
  CorosyncConf() {
    std::string pattern = (std::filesystem::temp_directory_path() / "corosync-XXXXXX").string();
    const int fd = ::mkstemp(pattern.data());
    ::close(fd);
    path_ = pattern;
  }
  ~CorosyncConf() override { std::filesystem::remove(path_); }

  bool is_a_cluster(const std::string& text) const {
    std::ofstream(path_, std::ios::trunc) << text;
    return uses_corosync(system_files(), MembershipKind::automatic, path_);
  }

  std::string path_;
};

std::string conf(const std::string& cluster, const std::string& address,
                 const std::string& more = "") {
  return "# Please read the manual\ntotem {\n\tversion: 2\n\n\tcluster_name: " + cluster +
         "\n}\n\nnodelist {\n\t# Change\n\n\tnode {\n\t\tname: node1\n\t\tnodeid: 1\n\t\t"
         "ring0_addr: " +
         address + "\n\t\t#ring1_addr: 192.168.1.1\n\t}\n" + more + "}\n";
}

TEST_F(CorosyncConf, OfAPackageIsNoCluster) {
  EXPECT_FALSE(is_a_cluster(conf("debian", "127.0.0.1")));
  EXPECT_FALSE(is_a_cluster(conf("mine", "localhost")));
  std::filesystem::remove(path_);
  EXPECT_FALSE(uses_corosync(system_files(), MembershipKind::automatic, path_)) << "there is none";
}

TEST_F(CorosyncConf, OfAClusterMayHaveBegunAsThatOfAPackage) {
  EXPECT_TRUE(is_a_cluster(conf("debian", "10.0.0.1")));
  EXPECT_TRUE(is_a_cluster(conf("debian", "127.0.0.1", "\tnode {\n\t\tring0_addr: node2\n\t}\n")));
}

TEST_F(CorosyncConf, ThatIsNotUnderstoodIsAClusters) {
  EXPECT_TRUE(is_a_cluster("totem {\n"));
  EXPECT_TRUE(is_a_cluster("totem {\n\tinterface {\n\t\tbindnetaddr: 10.0.0.0\n\t}\n}\n"));
  EXPECT_TRUE(uses_corosync(system_files(), MembershipKind::automatic, "/")) << "it cannot be read";
}

TEST_F(CorosyncConf, DoesNotMatterWhereTheMembershipIsGiven) {
  EXPECT_TRUE(uses_corosync(system_files(), MembershipKind::corosync, "/nonexistent"));
  is_a_cluster(conf("mine", "10.0.0.1"));
  EXPECT_FALSE(uses_corosync(system_files(), MembershipKind::standalone, path_));
}

TEST(TimeUntilMissed, IsTokenAndConsensusOfTheRunningCorosync) {
  EXPECT_EQ(time_until_missed("runtime.config.totem.consensus (u32) = 9600\n"
                              "runtime.config.totem.token (u32) = 8000\n"
                              "runtime.config.totem.token_retransmit (u32) = 1904\n"),
            Duration{17'600});
  EXPECT_EQ(time_until_missed("Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n"),
            Duration{6'600});
}

}  // namespace
}  // namespace mainstay::node
