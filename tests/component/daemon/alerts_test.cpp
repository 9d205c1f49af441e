// SPDX-License-Identifier: Apache-2.0
// Alert agents as a real mainstayd runs them.
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <thread>

#include "core/base/read_file.h"
#include "tests/component/daemon/operator.h"

namespace mainstay::test {
namespace {

using testing::HasSubstr;

class Alerts : public Operator {
 protected:
  void SetUp() override {
    Operator::SetUp();
    // The agent is another user, who must get here and may write.
    std::filesystem::permissions(path(""), std::filesystem::perms::others_exec,
                                 std::filesystem::perm_options::add);
    std::filesystem::create_directory(path("told"));
    std::filesystem::permissions(path("told"), std::filesystem::perms::all);
    if (!reaches("-w " + path("told"))) {
      GTEST_SKIP() << "there is no user hacluster, or he cannot reach " << path("told");
    }
  }

  /// Whether test(1) says so when hacluster calls it.
  bool reaches(const std::string& what) const {
    return call((::geteuid() == 0 ? "setpriv --reuid=hacluster --regid=haclient --clear-groups "
                                  : "") +
                ("test " + what))
               .code == 0;
  }

  std::string agent(const std::string& script) const {
    std::ofstream(path("agent")) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(path("agent"), std::filesystem::perms(0755));
    return "alert create id=tell path=" + path("agent");
  }

  /// What the agent has written, once `text` is there.
  std::string await(const std::string& file, const std::string& text) const {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    std::string found;
    while (found.find(text) == std::string::npos && std::chrono::steady_clock::now() < end) {
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
      found = read_file(path(file), 1UL << 20U).value_or("");
    }
    EXPECT_THAT(found, HasSubstr(text));
    return found;
  }
};

TEST_F(Alerts, AreToldOfOperationsAsHacluster) {
  type(agent("echo $(id -un) $CRM_alert_kind $CRM_alert_rsc $CRM_alert_task $CRM_alert_desc "
             "$color >>$CRM_alert_recipient") +
       " options color=red");
  type("alert recipient add tell value=" + path("told/lines"));
  type(dummy("D1"));
  const std::string user = ::geteuid() == 0 ? "hacluster" : ::getpwuid(::geteuid())->pw_name;
  await("told/lines", user + " resource D1 start ok red\n");
  await("told/lines", user + " resource D1 monitor ok red\n");
}

TEST_F(Alerts, MayAskTheCluster) {
  if (!reaches("-x " MAINSTAY_TOOLS_DIRECTORY "/crm_attribute")) {
    GTEST_SKIP() << "the build tree is closed to hacluster";
  }
  type(agent("crm_attribute --type crm_config --name stonith-enabled --query >" +
             path("told/answer")));
  type(dummy("D1"));
  await("told/answer", "value=false");
}

TEST_F(Alerts, AreEndedWhenTheirTimeIsOver) {
  type(agent("exec sleep 600") + " meta timeout=100ms");
  type(dummy("D1"));
  await("log", "alert agent failed");
  EXPECT_THAT(await("log", "timed out after 100 ms"), HasSubstr("alert=tell"));
}

TEST_F(Alerts, AreEndedWhenTheirSupervisorHangs) {
  // Only once: a process that is stopped after the daemon's exit would outlive the test.
  type(agent("mkdir " + path("told/once") + " && kill -STOP $PPID") + " meta timeout=2s");
  type(dummy("D1"));
  await("log", "timed out after 2000 ms");
}

TEST_F(Alerts, DelayAShutdownUntilTheyAreDelivered) {
  type(dummy("D1"));
  type(agent("[ $CRM_alert_task != stop ] || { sleep 1; echo stopped >" + path("told/stop") +
             "; }"));
  daemon_.signal(SIGTERM);
  EXPECT_EQ(daemon_.wait(), 0);
  EXPECT_EQ(read_file(path("told/stop"), 100).value_or(""), "stopped\n");
}

TEST_F(Alerts, ThatCannotRunAreNamed) {
  type("alert create id=tell path=/no/such/agent");
  type(dummy("D1"));
  EXPECT_THAT(await("log", "alert agent failed"), HasSubstr("/no/such/agent"));
}

}  // namespace
}  // namespace mainstay::test
