// SPDX-License-Identifier: Apache-2.0
// A native agent follows the script of the same name, with real agent hosts.
#include "core/executor/host/script_code.h"
#include "core/executor/host/script_rules.h"
#include "tests/component/executor_fixture.h"

namespace mainstay {
namespace {

using testing::HasSubstr;

class InstalledScript : public ExecutorTest {
 protected:
  /// Only the script returns this exit code.
  static constexpr int kByScript = 4;

  InstalledScript() {
    std::filesystem::create_directories(scripts());
    start(AGENT_PLUGIN_DIR, directory_ + "/ocf");
  }

  std::string scripts() const { return directory_ + "/ocf/resource.d/heartbeat/"; }

  /// Replaces the file, as a package manager does.
  void install(const std::string& type, const model::Values& defaults) {
    std::ofstream script(scripts() + "new");
    script << "#!/bin/sh\n[ $1 = meta-data ] || exit " << kByScript
           << "\necho '<resource-agent name=\"" << type << "\"><parameters>";
    for (const auto& [name, value] : defaults) {
      script << "<parameter name=\"" << name << R"("><content type="string" default=")" << value
             << "\"/></parameter>";
    }
    script << "</parameters><actions/></resource-agent>'\n";
    script.close();
    std::filesystem::permissions(scripts() + "new", std::filesystem::perms::owner_all);
    std::filesystem::rename(scripts() + "new", scripts() + type);
  }

  model::ActionOutcome run(const std::string& type, const std::string& action,
                           model::Values parameters = {}) {
    model::ActionRequest wanted = request("ocf:heartbeat:" + type, type, action);
    wanted.parameters = std::move(parameters);
    return perform(wanted);
  }

  model::Values mount_with(const std::string& name, const std::string& value) const {
    return {{"device", "tmpfs"}, {"fstype", "tmpfs"}, {"directory", directory_}, {name, value}};
  }
};

TEST_F(InstalledScript, ANewDefaultOfAnUpgradedScriptMakesTheScriptRun) {
  install("Dummy", {{"fake", "dummy"}, {"new_feature", "false"}});
  EXPECT_EQ(run("Dummy", "start").exit_code, 0);
  install("Dummy", {{"fake", "dummy"}, {"new_feature", "true"}});
  const model::ActionOutcome stopped = run("Dummy", "stop");
  EXPECT_EQ(stopped.exit_code, kByScript);
  EXPECT_THAT(stopped.note, HasSubstr("new_feature=true"));
}

TEST_F(InstalledScript, AChangedDefaultIsTreatedAsAConfiguredValue) {
  install("Filesystem", {{"force_unmount", "safe"}});
  EXPECT_EQ(run("Filesystem", "monitor", mount_with("options", "")).exit_code, 7);
  install("Filesystem", {{"force_unmount", "gently"}});
  EXPECT_EQ(run("Filesystem", "monitor", mount_with("force_unmount", "safe")).exit_code, 7);
  EXPECT_EQ(run("Filesystem", "monitor", mount_with("options", "")).exit_code, kByScript);
}

TEST_F(InstalledScript, AnUnknownValueIsNeverReadAsFalse) {
  for (const char* name : {"force_unmount", "force_clones"}) {
    std::filesystem::remove(scripts() + "Filesystem");
    const model::ActionOutcome alone = run("Filesystem", "validate-all", mount_with(name, "maybe"));
    EXPECT_NE(alone.exit_code, 0) << name;
    EXPECT_THAT(alone.exit_reason, HasSubstr(name));
    install("Filesystem", {});
    EXPECT_EQ(run("Filesystem", "validate-all", mount_with(name, "maybe")).exit_code, kByScript);
  }
}

TEST(ScriptRules, DefaultsAreAdoptedOrUnsupported) {
  agent::AgentInfo plugin;
  plugin.parameters = {{.name = "changed", .default_value = "1"}, {.name = "computed"}};
  agent::AgentInfo script;
  script.parameters = {
      {.name = "changed", .default_value = "2"},    {.name = "computed", .default_value = "/run/x"},
      {.name = "off", .default_value = "No"},       {.name = "listed", .default_value = "a"},
      {.name = "was_on", .default_value = "false"}, {.name = "new", .default_value = "b"}};
  const auto listed =
      executor::host::compare_defaults(plugin, script, "computed listed=a was_on=1");
  EXPECT_EQ(listed.adopted, (executor::host::ParameterValues{{"changed", "2"}}));
  EXPECT_EQ(listed.unsupported,
            (executor::host::ParameterValues{{"new", "b"}, {"was_on", "false"}}));
  // A plugin that was built against older headers keeps running natively.
  EXPECT_TRUE(executor::host::compare_defaults(plugin, script, std::nullopt).unsupported.empty());
}

TEST(ScriptRules, OnlyAnUnlistedDigestHasANotice) {
  const executor::host::ScriptCode script{{"/ocf/Agent"}, "", "abc"};
  EXPECT_EQ(untested_script_notice(script, ""), "");
  EXPECT_EQ(untested_script_notice(script, "4.12=123 4.18=abc"), "");
  EXPECT_THAT(untested_script_notice(script, "4.12=abcd"), HasSubstr("/ocf/Agent (digest abc)"));
}

}  // namespace
}  // namespace mainstay
