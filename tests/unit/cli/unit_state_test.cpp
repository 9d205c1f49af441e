// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/unit_state.h"

#include <gtest/gtest.h>

#include <fstream>

namespace mainstay::cli {
namespace {

namespace fs = std::filesystem;

class UnitState : public testing::Test {
 protected:
  void SetUp() override {
    fs::create_directories(root_ / "sys/fs/cgroup/system.slice/corosync.service");
    fs::create_directories(root_ / "etc/systemd/system/multi-user.target.wants");
    run("17\n");
  }
  void TearDown() override { fs::remove_all(root_); }

  void run(const char* processes) const {
    std::ofstream(root_ / "sys/fs/cgroup/system.slice/corosync.service/cgroup.procs") << processes;
  }

  fs::path root_ = fs::path(testing::TempDir()) / "unit-state";
};

TEST_F(UnitState, IsReadFromFilesWhileItRuns) {
  auto state = state_of_running_unit("corosync", root_);
  ASSERT_TRUE(state);
  EXPECT_EQ(state->name + " " + state->active + "/" + state->enabled, "corosync active/disabled");
  fs::create_symlink("/lib/systemd/system/corosync.service",
                     root_ / "etc/systemd/system/multi-user.target.wants/corosync.service");
  state = state_of_running_unit("corosync", root_);
  ASSERT_TRUE(state);
  EXPECT_EQ(state->enabled, "enabled");
}

TEST_F(UnitState, IsLeftToSystemctlWhereFilesDoNotTell) {
  EXPECT_FALSE(state_of_running_unit("mainstayd", root_));
  run("");
  EXPECT_FALSE(state_of_running_unit("corosync", root_));
  run("17\n");
  fs::create_symlink("/dev/null", root_ / "etc/systemd/system/corosync.service");
  EXPECT_FALSE(state_of_running_unit("corosync", root_));
}

}  // namespace
}  // namespace mainstay::cli
