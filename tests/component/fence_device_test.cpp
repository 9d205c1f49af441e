// SPDX-License-Identifier: Apache-2.0
// A fencing device as a resource and at its work, through the real host of the fence agents.
#include "core/fencing/device.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

class FenceDevice : public ExecutorTest {
 protected:
  // The environment of the test is that of its hosts.
  FenceDevice() {
    ::setenv("HOME", directory_.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
    start(AGENT_PLUGIN_DIR, TEST_OCF_ROOT);
  }
  void TearDown() override {
    ::setenv("HOME", "/root", 1);  // NOLINT(concurrency-mt-unsafe)
  }
  int code(const std::string& action) {
    model::ActionRequest wanted = request("stonith:fence_scribe", "D", action);
    wanted.parameters = {{"ip", "::1"}, {"pcmk_host_map", "node2:7"}};
    wanted.meta = {{"on_node", "node1"}};
    return perform(wanted).exit_code;
  }
};

TEST_F(FenceDevice, RunsWhereItWasStarted) {
  EXPECT_EQ(code("monitor"), 7);
  EXPECT_EQ(read_file("told"), "");
  EXPECT_EQ(code("start"), 0);
  EXPECT_EQ(read_file("told"), "ip=::1\naction=monitor\n.\n");
  EXPECT_EQ(code("monitor"), 0);
  EXPECT_EQ(code("stop"), 0);
  EXPECT_EQ(code("monitor"), 7);
  EXPECT_EQ(read_file("told"), "ip=::1\naction=monitor\n.\n");
}

TEST_F(FenceDevice, IsToldWhomToFence) {
  const fencing::Device device{.id = "D",
                               .agent = {"stonith", "", "fence_scribe"},
                               .parameters = {{"ip", "::1"}, {"pcmk_host_map", "node2:7"}}};
  model::ActionRequest off = fencing::request_for(device, "node2", "off", Duration{20'000});
  off.call_id = 1'000;
  EXPECT_EQ(perform(off).exit_code, 0);
  EXPECT_EQ(read_file("told"), "ip=::1\nnodename=node2\nplug=7\naction=off\n.\n");
}

TEST_F(FenceDevice, ReadsItsSecretsWhereItRuns) {
  fencing::Device device{.id = "D",
                         .agent = {"stonith", "", "fence_scribe"},
                         .parameters = {{"password", "lrm://"}, {"pcmk_host_list", "node2"}}};
  model::ActionRequest off = fencing::request_for(device, "node2", "off", Duration{20'000});
  off.call_id = 1'000;
  EXPECT_EQ(perform(off).exit_code, 0);
  EXPECT_THAT(read_file("told"), testing::HasSubstr("password=hidden\n"));
  device.id = "another";
  model::ActionRequest without = fencing::request_for(device, "node2", "off", Duration{20'000});
  without.call_id = 1'001;
  const auto outcome = perform(without);
  EXPECT_EQ(outcome.exit_code, 6);
  EXPECT_THAT(outcome.exit_reason, testing::HasSubstr("does not have the secret password"));
}

TEST_F(FenceDevice, ThatIsNotInstalledCanBeStopped) {
  EXPECT_EQ(perform(request("stonith:fence_none", "N", "start")).exit_code, 5);
  EXPECT_EQ(perform(request("stonith:fence_none", "N", "stop")).exit_code, 0);
}

TEST_F(FenceDevice, ReadsNoSecretOutsideItsOwnDirectory) {
  const fencing::Device by_owner{.id = "D/../D",
                                 .agent = {"stonith", "", "fence_scribe"},
                                 .parameters = {{"password", "lrm://"}}};
  fencing::Device by_name = by_owner;
  by_name.id = "D";
  by_name.parameters = {{"../D/password", "lrm://"}};
  std::uint64_t call_id = 1'000;
  for (const fencing::Device& device : {by_owner, by_name}) {
    model::ActionRequest off = fencing::request_for(device, "node2", "off", Duration{20'000});
    off.call_id = ++call_id;
    EXPECT_THAT(perform(off).exit_reason, testing::HasSubstr("is not a valid secret name"));
  }
}

}  // namespace
}  // namespace mainstay
