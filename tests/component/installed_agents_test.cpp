// SPDX-License-Identifier: Apache-2.0
// Agents that are installed, replaced and removed while the daemon runs.
#include <fcntl.h>

#include "core/base/unique_fd.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

namespace fs = std::filesystem;

constexpr const char* kInstalledDummy = "ocf:heartbeat:Dummy";

class InstalledAgents : public ExecutorTest {
 protected:
  InstalledAgents() {
    fs::create_directories(plugins());
    fs::create_directories(scripts());
    fs::create_directories(units());
    start(plugins(), directory_ + "/ocf", directory_);
    executor_->on_agents([this] { ++reported_; });
  }

  std::string plugins() const { return directory_ + "/plugins"; }
  std::string scripts() const { return directory_ + "/ocf/resource.d"; }
  std::string units() const { return directory_ + "/usr/lib/systemd/system"; }
  std::string dummy() const { return plugins() + "/dummy.so"; }

  /// As package managers do it.
  static void install(const std::string& from, const std::string& to) {
    fs::create_directories(fs::path(to).parent_path());
    fs::copy_file(from, to + ".new", fs::copy_options::overwrite_existing);
    fs::rename(to + ".new", to);
  }
  void install_dummy() { install(AGENT_PLUGIN_DIR "/dummy.so", dummy()); }
  void wait_until_reported() {
    run_until([this] { return reported_ > 0; });
    reported_ = 0;
  }
  int exit_code(const char* agent, const char* action, Duration interval = Duration(0)) {
    model::ActionRequest wanted = request(agent, "r", action);
    wanted.interval = interval;
    return perform(wanted).exit_code;
  }

  int reported_ = 0;
};

TEST_F(InstalledAgents, AreUsedAsSoonAsTheyAreThere) {
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor"), 5);
  install_dummy();
  wait_until_reported();
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor"), 7);

  EXPECT_EQ(exit_code("ocf:test:Scripted", "monitor"), 5);
  install(TEST_OCF_ROOT + std::string("/resource.d/test/Scripted"), scripts() + "/test/Scripted");
  wait_until_reported();
  EXPECT_EQ(exit_code("ocf:test:Scripted", "monitor"), 0);
}

TEST_F(InstalledAgents, AreUsedOnceAStalledDiskResponds) {
  install_dummy();
  // Other processes cannot open a file while it has a lease. The holder receives a signal.
  UniqueFd lease(::open(dummy().c_str(), O_RDONLY | O_CLOEXEC));
  ASSERT_EQ(::fcntl(lease.get(), F_SETSIG, SIGURG), 0);
  ASSERT_EQ(::fcntl(lease.get(), F_SETLEASE, F_WRLCK), 0);
  start(plugins(), directory_ + "/ocf", directory_);
  executor_->on_agents([this] { ++reported_; });
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor"), 5);
  lease.reset();
  wait_until_reported();
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor"), 7);
}

TEST_F(InstalledAgents, AreAlsoUnits) {
  install("/etc/hostname", units() + "/new.service");
  wait_until_reported();
}

TEST_F(InstalledAgents, AreReplacedBetweenTwoActionsEvenIfOverwrittenInPlace) {
  install_dummy();
  wait_until_reported();
  ASSERT_EQ(exit_code(kInstalledDummy, "start"), 0);
  const int host = executor_->host_pid(dummy());
  fs::copy_file(AGENT_PLUGIN_DIR "/dummy.so", dummy(), fs::copy_options::overwrite_existing);
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor", Duration(10'000)), 0);
  run_until([&] { return executor_->host_pid(dummy()) != host; });
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor", Duration(10'000)), 0);
  EXPECT_THAT(executor_->notices(), testing::IsEmpty());
}

TEST_F(InstalledAgents, KeepServingIfTheNewBuildIsUnusable) {
  install_dummy();
  wait_until_reported();
  ASSERT_EQ(exit_code(kInstalledDummy, "start"), 0);
  const int host = executor_->host_pid(dummy());
  fs::resize_file(dummy(), 100);
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor", Duration(10'000)), 0);
  run_until([&] { return !executor_->notices().empty(); });
  EXPECT_THAT(executor_->notices(),
              testing::ElementsAre(testing::HasSubstr("dummy.so on this node is unusable")));
  EXPECT_EQ(exit_code(kInstalledDummy, "stop"), 0);
  EXPECT_EQ(exit_code(kInstalledDummy, "start"), 0);
  EXPECT_EQ(executor_->host_pid(dummy()), host);

  install_dummy();
  run_until([&] { return executor_->host_pid(dummy()) != host; });
  EXPECT_THAT(executor_->notices(), testing::IsEmpty());
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor", Duration(10'000)), 0);
}

TEST_F(InstalledAgents, StopWhatTheyHaveStartedAlsoOnceTheyAreGone) {
  install_dummy();
  wait_until_reported();
  ASSERT_EQ(exit_code(kInstalledDummy, "start"), 0);
  fs::remove(dummy());
  wait_until_reported();
  EXPECT_EQ(exit_code(kInstalledDummy, "monitor", Duration(10'000)), 0);
  EXPECT_EQ(exit_code(kInstalledDummy, "stop"), 0);
  EXPECT_EQ(exit_code(kInstalledDummy, "start"), 5);
}

}  // namespace
}  // namespace mainstay
