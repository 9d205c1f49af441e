// SPDX-License-Identifier: Apache-2.0
// A whole standalone mainstayd with real agent hosts: what one host without corosync does.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <fstream>
#include <future>

#include "core/base/child_process.h"
#include "tests/component/daemon/daemon_process.h"
#include "tests/support/cib_builder.h"

namespace mainstay {
namespace {

using test::DaemonProcess;
using testing::HasSubstr;
using testing::Not;

cib::Edit create(const std::string& path, const std::string& xml) {
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::create;
  edit.path = path;
  edit.xml = xml;
  return edit;
}

ipc::ChangeCib change(cib::Change edits) {
  return {std::move(edits), {.client = "test", .user = "root", .node = "node1"}};
}

/// A Dummy whose state file lies in the daemon's directory.
std::string dummy(const DaemonProcess& daemon, const std::string& id) {
  return test::primitive(id)
      .params({{"state", (daemon.directory() / (id + ".state")).string()}}, id + "-ia")
      .op("monitor", "10s", {{"id", id + "-monitor"}, {"timeout", "20s"}})
      .xml();
}

void configure_dummy(const DaemonProcess& daemon, const std::string& id) {
  const test::Element no_fencing =
      test::nvset("cluster_property_set", "cib-bootstrap-options", {{"stonith-enabled", "false"}});
  const auto changed =
      daemon.ask(change({create("/cib/configuration/crm_config", no_fencing.xml()),
                         create("/cib/configuration/resources", dummy(daemon, id))}));
  ASSERT_TRUE(changed) << changed.error().context;
  ASSERT_FALSE(changed->error) << changed->error->context;
  const auto idle = daemon.ask(ipc::AwaitIdle{});
  ASSERT_TRUE(idle) << idle.error().context;
  ASSERT_FALSE(idle->error) << idle->error->context;
}

TEST(StandaloneDaemon, StartsAResourceAndRecordsItsHistory) {
  DaemonProcess daemon;
  const auto started = daemon.start();
  ASSERT_TRUE(started) << started.error().context;
  configure_dummy(daemon, "D1");

  EXPECT_TRUE(std::filesystem::exists(daemon.directory() / "D1.state")) << daemon.log();
  const auto reply = daemon.ask(ipc::QueryStatus{});
  ASSERT_TRUE(reply) << reply.error().context;
  ASSERT_TRUE(reply->status);
  EXPECT_EQ(reply->status->dc, "node1");
  EXPECT_TRUE(reply->status->view.quorate);
  EXPECT_THAT(reply->cib, HasSubstr("D1_start_0"));
  EXPECT_THAT(reply->cib, HasSubstr("D1_monitor_10000"));
}

TEST(StandaloneDaemon, TellsWhoLooksOnThatSomethingChanged) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  ASSERT_TRUE(daemon.ask(ipc::AwaitIdle{}));
  const auto first = daemon.ask(ipc::AwaitChange{});
  ASSERT_TRUE(first) << first.error().context;
  const auto same = daemon.ask(ipc::AwaitChange{"something else"});
  ASSERT_TRUE(same);
  EXPECT_EQ(same->detail, first->detail) << "nothing happened";

  auto next = std::async(std::launch::async, [&daemon, seen = first->detail] {
    return daemon.ask(ipc::AwaitChange{seen});
  });
  configure_dummy(daemon, "D1");
  const auto changed = next.get();
  ASSERT_TRUE(changed) << changed.error().context;
  EXPECT_NE(changed->detail, first->detail);
}

TEST(StandaloneDaemon, StopsItsResourcesWhenToldToLeave) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  configure_dummy(daemon, "D1");
  daemon.signal(SIGTERM);
  EXPECT_EQ(daemon.wait(), 0) << daemon.log();
  EXPECT_FALSE(std::filesystem::exists(daemon.directory() / "D1.state")) << daemon.log();
}

TEST(StandaloneDaemon, KeepsItsConfigurationAndFindsWhatRunsAfterACrash) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  configure_dummy(daemon, "D1");
  daemon.signal(SIGKILL);
  EXPECT_EQ(daemon.wait(), 128 + SIGKILL);
  ASSERT_TRUE(daemon.start());
  ASSERT_TRUE(daemon.ask(ipc::AwaitIdle{}));
  const auto reply = daemon.ask(ipc::QueryStatus{});
  ASSERT_TRUE(reply);
  EXPECT_THAT(reply->cib, HasSubstr("id=\"D1\""));
  EXPECT_THAT(reply->cib, HasSubstr("D1_monitor_10000"));
  EXPECT_THAT(reply->cib, Not(HasSubstr("D1_start_0"))) << "found running, so not started again";
}

/// Kills the daemon, and returns the CIB of its successor.
std::string cib_after_crash(DaemonProcess& daemon) {
  daemon.signal(SIGKILL);
  daemon.wait();
  EXPECT_TRUE(daemon.start());
  EXPECT_TRUE(daemon.ask(ipc::AwaitIdle{}));
  return daemon.ask(ipc::QueryStatus{}).value_or(ipc::Reply{}).cib;
}

TEST(StandaloneDaemon, DoesNotInheritTheWatchdogOfItsPredecessor) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  for (const char* name : {"#watchdog", "uplink"}) {
    ASSERT_TRUE(
        daemon.ask(ipc::ChangeAttribute{.node = "", .update = {.name = name, .value = "10"}}));
  }
  ASSERT_TRUE(daemon.ask(ipc::AwaitIdle{}));
  const std::string cib = cib_after_crash(daemon);
  EXPECT_THAT(cib, HasSubstr("uplink"));
  EXPECT_THAT(cib, Not(HasSubstr("#watchdog")));
}

TEST(StandaloneDaemon, RefusesWhatMakesNoSenseAndLosesNothing) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  const auto refused = daemon.ask(change(
      {create("/cib/configuration/constraints",
              "<rsc_colocation id='c1' rsc='Nowhere' with-rsc='Neither' score='INFINITY'/>")}));
  ASSERT_TRUE(refused) << refused.error().context;
  ASSERT_TRUE(refused->error);
  EXPECT_THAT(refused->error->context, HasSubstr("Nowhere"));
  configure_dummy(daemon, "D1");
}

TEST(StandaloneDaemon, IsRefusedASecondTimeOnOneHost) {
  DaemonProcess first;
  ASSERT_TRUE(first.start());
  DaemonProcess second;
  const auto started = second.start({"--run-dir=" + (first.directory() / "run").string()});
  ASSERT_FALSE(started);
  EXPECT_THAT(started.error().context, HasSubstr("another mainstayd is running on this node"));
  EXPECT_EQ(second.wait(), 1);
}

TEST(StandaloneDaemon, SaysWhichPluginDirectoryIsMissing) {
  DaemonProcess daemon;
  const auto started = daemon.start({"--agent-dir=/nonexistent/agents"});
  ASSERT_FALSE(started);
  EXPECT_THAT(started.error().context,
              HasSubstr("plugin directory /nonexistent/agents does not exist"));
  EXPECT_EQ(daemon.wait(), 1);
}

TEST(StandaloneDaemon, GoesOnWithTheNewestGoodGenerationAndSaysSo) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  configure_dummy(daemon, "D1");
  daemon.signal(SIGTERM);
  ASSERT_EQ(daemon.wait(), 0);
  std::ofstream(daemon.directory() / "state" / "cib" / "cib.xml", std::ios::trunc) << "<cib";
  ASSERT_TRUE(daemon.start()) << daemon.log();
  const auto reply = daemon.ask(ipc::QueryStatus{});
  ASSERT_TRUE(reply);
  ASSERT_TRUE(reply->status);
  EXPECT_FALSE(reply->status->notices.empty());
}

TEST(StandaloneDaemon, TakesAHangupForAWishToReadItsLogLevelAgain) {
  DaemonProcess daemon;
  ASSERT_TRUE(daemon.start());
  std::ofstream(daemon.config()) << "log-level = error\n";
  daemon.signal(SIGUSR1);
  daemon.signal(SIGHUP);
  ASSERT_TRUE(daemon.await_notification("RELOADING=1"));
  ASSERT_TRUE(daemon.await_notification("READY=1"));
  const std::string before = daemon.log();
  configure_dummy(daemon, "D1");
  EXPECT_EQ(daemon.log(), before);

  std::ofstream(daemon.config()) << "log-level = loud\n";
  daemon.signal(SIGHUP);
  ASSERT_TRUE(daemon.await_notification("READY=1"));
  EXPECT_THAT(daemon.log(), HasSubstr("event=config_reload_failed"));
  daemon.signal(SIGTERM);
  EXPECT_EQ(daemon.wait(), 0) << daemon.log();
}

TEST(StandaloneDaemon, ShowsItsServiceManagerThatItsLoopTurns) {
  DaemonProcess daemon;
  daemon.set_watchdog(std::chrono::milliseconds(100));
  ASSERT_TRUE(daemon.start());
  for (int sign = 0; sign < 3; ++sign) {
    ASSERT_TRUE(daemon.await_notification("WATCHDOG=1"));
  }
}

TEST(StandaloneDaemon, GoesOnWithAServiceManagerThatStandsStill) {
  DaemonProcess daemon;
  daemon.set_watchdog(std::chrono::milliseconds(4));
  ASSERT_TRUE(daemon.start());
  while (!daemon.notifications_full()) {
    ASSERT_TRUE(daemon.ask(ipc::QueryStatus{}));
  }
  configure_dummy(daemon, "D1");
  daemon.signal(SIGTERM);
  EXPECT_EQ(daemon.wait(), 0) << daemon.log();
}

TEST(StandaloneDaemon, GoesOnWithALogThatNobodyReads) {
  const auto log = make_pipe();
  ASSERT_TRUE(log);
  ASSERT_GT(::fcntl(log->write.get(), F_SETPIPE_SZ, 4096), 0);
  DaemonProcess daemon;
  daemon.set_stderr(log->write.get());
  ASSERT_TRUE(daemon.start());
  configure_dummy(daemon, "D0");
  for (int number = 1; number < 20; ++number) {
    const std::string xml = dummy(daemon, "D" + std::to_string(number));
    ASSERT_TRUE(daemon.ask(change({create("/cib/configuration/resources", xml)})));
    ASSERT_TRUE(daemon.ask(ipc::AwaitIdle{}));
  }
  daemon.signal(SIGTERM);
  EXPECT_EQ(daemon.wait(), 0) << daemon.log();
}

}  // namespace
}  // namespace mainstay
