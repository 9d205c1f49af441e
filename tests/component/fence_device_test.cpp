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
  EXPECT_EQ(outcome.exit_code, 5);  // Another node may have the secret.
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

class NativeFenceDevice : public FenceDevice {
 protected:
  NativeFenceDevice() { start(TEST_PLUGIN_DIR, TEST_OCF_ROOT); }
  model::ActionOutcome fence(model::Values parameters, const std::string& type = "fence_scribe") {
    parameters.try_emplace("pcmk_host_map", "node1:443;node2:8443");
    const fencing::Device device{
        .id = "D", .agent = {"stonith", "", type}, .parameters = parameters};
    model::ActionRequest off = fencing::request_for(device, "node2", "off", Duration{20'000});
    off.call_id = ++last_call_;
    std::filesystem::remove(directory_ + "/switched");
    return perform(off);
  }
};

TEST_F(NativeFenceDevice, ReceivesTheTargetAsTheScriptWould) {
  for (const auto& [parameters, switched] : std::vector<std::pair<model::Values, std::string>>{
           {{}, "443 8443\n"},
           {{{"plug", "dynamic"}}, "443 8443\n"},
           {{{"plug", "3"}}, "443 3\n"},
           {{{"pcmk_host_map", ""}}, "443 node2\n"},
           {{{"pcmk_host_argument", "none"}}, "443 default\n"},
           {{{"pcmk_host_argument", "ipport"}}, "8443 default\n"},
           {{{"pcmk_host_argument", "ipport"}, {"ipport", "dynamic"}}, "8443 default\n"},
           {{{"pcmk_host_argument", "ipport"}, {"ipport", "1"}}, "1 default\n"}}) {
    EXPECT_EQ(fence(parameters).exit_code, 0);
    EXPECT_EQ(read_file("switched"), switched) << testing::PrintToString(parameters);
  }
}

TEST_F(NativeFenceDevice, LeavesATargetParameterThatItLacksToTheScript) {
  for (const std::string name : {"target", "port"}) {
    EXPECT_EQ(fence({{"pcmk_host_argument", name}}).exit_code, 0);
    EXPECT_EQ(read_file("switched"), "");
    EXPECT_THAT(read_file("told"), testing::HasSubstr(name + "=8443\n"));
  }
}

TEST_F(NativeFenceDevice, RepeatsAFailedActionAsConfigured) {
  EXPECT_EQ(fence({{"fails", "1"}, {"pcmk_off_retries", "2"}}).exit_code, 1);
  EXPECT_EQ(read_file("switched"), "443 8443\n443 8443\n");
}

TEST_F(NativeFenceDevice, DoesNotChooseBetweenTwoAddresses) {
  start(AGENT_PLUGIN_DIR, TEST_OCF_ROOT);
  for (const char* type : {"fence_redfish", "fence_ipmilan"}) {
    const model::ActionOutcome outcome = fence({{"ip", "127.0.0.1"},
                                                {"ipport", "9"},
                                                {"pcmk_host_argument", "ipaddr"},
                                                {"pcmk_host_map", "node2:127.0.0.2"}},
                                               type);
    EXPECT_EQ(outcome.exit_reason, "ip and ipaddr have different values") << type;
  }
}

}  // namespace
}  // namespace mainstay
