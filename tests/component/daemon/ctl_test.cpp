// SPDX-License-Identifier: Apache-2.0
// The command `mainstay` as an operator types it, against a real standalone mainstayd.
#include <fstream>

#include "tests/component/daemon/operator.h"

namespace mainstay {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

using test::Operator;

TEST_F(Operator, CreatesShowsChangesAndDeletesAResource) {
  type(dummy("D1"));
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):\t Started node1"));
  EXPECT_THAT(type("resource config D1"), HasSubstr("state=" + path("D1.state")));
  type("resource update D1 fake=changed --wait=60");
  EXPECT_THAT(type("cib"), HasSubstr("name=\"fake\" value=\"changed\""));
  type("resource disable D1 --wait=60");
  EXPECT_THAT(type("status"), HasSubstr("Stopped (disabled)"));
  type("resource enable D1 --wait=60");
  EXPECT_THAT(type("status resources"), HasSubstr("Started node1"));
  type("resource delete D1");
  EXPECT_THAT(type("cib"), Not(HasSubstr("<primitive")));
  EXPECT_THAT(type("status"), Not(HasSubstr("D1")));
}

TEST_F(Operator, ACriticalHealthIsNoUsageError) {
  type("node standby --all");
  type("resource create D ocf:heartbeat:Dummy");
  const auto answer = run("status --check");
  EXPECT_EQ(answer.code, 2) << answer.text;
  EXPECT_THAT(answer.text, testing::Not(testing::HasSubstr("Usage")));
}

TEST_F(Operator, ListsAnInitScriptAsAServiceToWhoAsksForServices) {
  const std::string scripts = type("resource list lsb:");
  ASSERT_THAT(scripts, HasSubstr("lsb:corosync\n"));
  EXPECT_THAT(type("resource list service"), HasSubstr("service:corosync\n"));
  EXPECT_THAT(type("resource list"), Not(HasSubstr("service:corosync\n")));
}

TEST_F(Operator, NamesAFileAnywhereOnTheLineAndLeavesTheClusterAlone) {
  type(dummy("D1"));
  const std::string file = path("saved.xml");
  type("cib > " + file);
  type("resource disable D1 -f " + file);
  EXPECT_THAT(type("plan -f " + file), HasSubstr("D1 would be stopped"));
  EXPECT_THAT(type("-f " + file + " explain D1"), HasSubstr("D1 would be stopped"));
  EXPECT_THAT(type("explain D1"), StartsWith("D1 runs on node1, which is the best node for it."));
}

TEST_F(Operator, ConstrainsAndReleases) {
  type(dummy("D1"));
  type(dummy("D2"));
  type("constraint colocation add D2 with D1 INFINITY");
  type("constraint order D1 then D2");
  type("constraint location D1 prefers node1=50");
  const std::string shown = type("constraint config --full");
  EXPECT_THAT(shown, HasSubstr("colocation-D2-D1-INFINITY"));
  EXPECT_THAT(shown, HasSubstr("order-D1-D2-mandatory"));
  EXPECT_THAT(shown, HasSubstr("location-D1-node1-50"));
  type("constraint delete order-D1-D2-mandatory");
  EXPECT_THAT(type("constraint config --full"), Not(HasSubstr("order-D1-D2-mandatory")));
}

TEST_F(Operator, AnOrderBetweenWhatRunsRestartsNothing) {
  type(dummy("D1"));
  type(dummy("D2"));
  type("constraint order D1 then D2");
  type("resource enable D1 --wait=60");
  const std::string cib = type("cib");
  EXPECT_THAT(cib, Not(HasSubstr("operation=\"stop\"")));
}

TEST_F(Operator, BringsAnOlderConfigurationBack) {
  type(dummy("D1"));
  const std::string kept = path("kept.xml");
  type("cib > " + kept);
  type("resource delete D1");
  refuse("cib push " + kept, 1, "the cluster's CIB has changed");
  type("cib push --force " + kept);
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):"));
  type("cluster cib " + kept + " --config");
  type("resource delete D1");
  type("cluster cib-push " + kept + " --config --force");
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):"));
}

TEST_F(Operator, PushesWhatDiffersAndLeavesWhatOthersHaveChanged) {
  const std::string original = path("original.xml");
  const std::string edited = path("edited.xml");
  type("cluster cib " + original);
  type("cluster cib " + edited);
  type("-f " + edited + " resource create D1 ocf:heartbeat:Dummy state=" + path("D1.state"));
  type("property set cluster-delay=77s");
  type("cluster cib-push " + edited + " diff-against=" + original + " --wait");
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):\t Started node1"));
  EXPECT_THAT(type("cib"), HasSubstr("77s"));
  EXPECT_THAT(type("cluster cib-push " + original + " diff-against=" + original),
              HasSubstr("nothing to push"));
}

TEST_F(Operator, SavesAndPushesOneSection) {
  type(dummy("D1"));
  const std::string kept = path("resources.xml");
  type("cluster cib " + kept + " scope=resources");
  type("resource delete D1");
  type("property set cluster-delay=77s");
  type("cluster cib-push " + kept + " scope=resources --force");
  EXPECT_THAT(type("cib"), testing::AllOf(HasSubstr("id=\"D1\""), HasSubstr("77s")));
  refuse("cluster cib scope=status", 1, "invalid CIB scope");
}

TEST_F(Operator, WhoWaitsHearsThatItDidNotHappen) {
  EXPECT_THAT(type(dummy("D1")), HasSubstr("resource 'D1' is running on node 'node1'"));
  type("resource unmanage D1");
  refuse("resource disable D1 --wait", 1, "it is unmanaged, in maintenance mode or stopped");
  refuse("resource ban D1 node1 --wait", 1, "is running on node 'node1'");
  type("resource manage D1");
  refuse("resource enable D1 --wait", 1,
         "any node. For details, see 'mainstay status' and 'mainstay explain D1'");
  EXPECT_THAT(type("resource clear D1 --wait"), HasSubstr("is running on node 'node1'"));
}

TEST_F(Operator, GivesAndTakesATicket) {
  const std::string crm_ticket = MAINSTAY_PROGRAM_DIRECTORY "/../crm/crm_ticket -t db ";
  type(dummy("D1"));
  type("constraint ticket add db D1");
  EXPECT_EQ(call(crm_ticket + "--grant").code, 4);
  refuse("resource enable D1 --wait", 1, "is not running");
  EXPECT_EQ(call(crm_ticket + "-g --force -S owner -v1 -S term -v7").code, 0);
  type("resource enable D1 --wait");
  EXPECT_EQ(call(crm_ticket + "-G term").text, "7\n");
  EXPECT_THAT(type("status --full"), HasSubstr("db: granted"));
  type("booth ticket standby db --wait");
  EXPECT_THAT(type("status"), HasSubstr("Stopped"));
}

TEST_F(Operator, RestartsAResource) {
  type(dummy("D1"));
  EXPECT_THAT(type("--plan resource restart D1"), HasSubstr("then start again"));
  EXPECT_THAT(type("resource restart D1"), HasSubstr("D1 successfully restarted"));
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):\t Started node1"));
  EXPECT_THAT(type("cib"), Not(HasSubstr("target-role")));
  EXPECT_THAT(type("resource debug-monitor D1"), HasSubstr("returned 0 (ok)"));
  refuse("resource disable D1 --wait=abc", 2, "'abc' is not a valid number of seconds");
  EXPECT_THAT(type("status"), HasSubstr("Started node1"));
  refuse("resource disable D1 --wait -f " + path("cib.xml"), 2, "Only one of '--wait', '-f'");
  type("resource disable D1 --wait=60");
  refuse("resource restart D1", 1, "is not running anywhere");
}

TEST_F(Operator, IsToldOfSenselessWordsWhetherOrNotThereIsACluster) {
  const std::string nowhere = "--socket " + path("nowhere.sock") + " ";
  refuse(nowhere + "resource meta", 2, "'resource meta' requires a resource ID");
  refuse(nowhere + "resource enable D1", 1, "cluster is not currently running on this node");
}

TEST_F(Operator, IsToldWhatIsWrongAndLosesNothing) {
  type(dummy("D1"));
  refuse("sttaus", 2, "unknown command 'sttaus'; did you mean 'status'?");
  refuse("resource crate X ocf:heartbeat:Dummy", 2, "did you mean 'create'?");
  refuse("resource create X ocf:heartbeat:Dumy", 1, "Dumy");
  refuse("resource create X ocf:heartbeat:Dummy colour=red", 1, "colour");
  refuse("resource create D1 ocf:heartbeat:Dummy", 1, "D1");
  refuse("resource create X ocf:heartbeat:Dummy op monitor interval=soon", 1, "soon");
  refuse("resource disable Nowhere", 1, "Nowhere");
  refuse("constraint colocation add D1 with Nowhere INFINITY", 1, "Nowhere");
  refuse("constraint location D1 prefers node1=much", 1, "much");
  refuse("node standby nobody", 1, "nobody");
  std::ofstream(path("broken.xml")) << "<cib>\n<configuration>\n<resources></cib>\n";
  refuse("cib push " + path("broken.xml"), 1, "broken.xml:3");
  refuse("verify " + path("broken.xml"), 78, "broken.xml:3");
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):\t Started node1"));
}

TEST_F(Operator, HearsWhatTheAgentHasAgainstParameters) {
  const std::string create = "resource create VIP ocf:heartbeat:IPaddr2 --disabled nic=lo ";
  refuse(create + "ip=192.168.56.300", 1,
         "Error: Validation result from agent (use --force to override):\n  IP address "
         "[192.168.56.300] not valid.");
  refuse(create + "ip=127.0.0.7 iflabel=much-too-long-for-linux", 1, "Interface label [lo:much");
  EXPECT_THAT(type("cib"), Not(HasSubstr("<primitive")));

  type(create + "ip=127.0.0.7 cidr_netmask=8");
  refuse("resource update VIP ip=127.0.0.700", 1, "[127.0.0.700] not valid.");
  EXPECT_THAT(type("resource update VIP ip=127.0.0.700 --force"),
              HasSubstr("Warning: Validation result from agent:\n  IP address [127.0.0.700]"));
  type("resource update VIP iflabel=web");  // it was wrong before
  EXPECT_THAT(type("resource update VIP ip=127.0.0.7"), Not(HasSubstr("Validation")));
}

TEST_F(Operator, SetsAttributesAndUtilization) {
  type(dummy("D1"));
  type("node attribute node1 loc=office rack=");
  EXPECT_EQ(type("node attribute"), "Node Attributes:\n node1: loc=office\n");
  type("node attribute node1 loc=");
  EXPECT_EQ(type("node attribute node1"), "Node Attributes:\n");
  type("node utilization node1 cpu=2 memory=100");
  EXPECT_EQ(type("node utilization"), "Node Utilization:\n node1: cpu=2 memory=100\n");
  type("resource utilization D1 cpu=1");
  EXPECT_EQ(type("resource utilization"), "Resource Utilization:\n D1: cpu=1\n");
  refuse("node attribute nobody loc=office", 1, "nobody");
  refuse("resource utilization Nowhere cpu=1", 1, "Nowhere");
}

TEST_F(Operator, LeavesAResourceAlone) {
  type(dummy("D1"));
  type("resource unmanage D1");
  EXPECT_THAT(type("status"), HasSubstr("Started node1 (unmanaged)"));
  type("resource manage D1");
  EXPECT_THAT(type("status"), Not(HasSubstr("unmanaged")));
}

TEST_F(Operator, SeesHowLongMonitorsTake) {
  EXPECT_EQ(type("resource latency"),
            "No latency data: no monitor has run twice on this node yet\n");
  type(dummy("D1", "1h"));
  type(dummy("D2", "100ms"));
  while (type("resource latency D2").find(" runs)") == std::string::npos) {
  }
  EXPECT_THAT(type("resource latency"), StartsWith("D2 monitor every 100 ms: last "));
  EXPECT_THAT(type("resource latency"), HasSubstr(" ms, timeout 20000 ms ("));
  EXPECT_EQ(type("resource latency D1"),
            "No latency data: no monitor has run twice on this node yet\n");
}

TEST_F(Operator, ANoticeGoesWithItsResource) {
  type(dummy("Shell") + " meta agent-implementation=shell");
  EXPECT_THAT(type("status"), HasSubstr("Shell: shell agent used"));
  type("resource delete Shell");
  EXPECT_THAT(type("status"), Not(HasSubstr("shell agent used")));
}

TEST_F(Operator, ClonesAResourceThatRunsWithoutRestartingIt) {
  type(dummy("D1"));
  type("resource clone D1 interleave=true --wait=60");
  EXPECT_THAT(type("status"), HasSubstr("Clone Set: D1-clone [D1]:\n    * Started: [ node1 ]"));
  EXPECT_THAT(type("cib"), Not(HasSubstr("operation=\"stop\"")));
  type("resource unclone D1 --wait=60");
  EXPECT_THAT(type("status"), HasSubstr("D1\t(ocf:heartbeat:Dummy):\t Started node1"));
}

TEST_F(Operator, CleansAFailureUp) {
  type(dummy("D1", "100ms"));
  std::filesystem::remove(path("D1.state"));
  // The failed monitor is awaited, not slept for: cleanup needs it.
  while (run("status --full").text.find("fail-count=1") == std::string::npos) {
  }
  EXPECT_THAT(type("status"), HasSubstr("D1 100ms-interval monitor on node1 returned"));
  type("resource cleanup D1");
  EXPECT_THAT(type("status --full"), Not(HasSubstr("fail-count")));
}

TEST_F(Operator, ACleanupLeavesARecoveredResourceStarted) {
  const auto recover = [&] {
    std::filesystem::remove(path("D1.state"));
    while (run("status --full").text.find("fail-count=1") == std::string::npos) {
    }
    type("status wait 60");
  };
  type(dummy("D1", "100ms"));
  recover();
  type("resource cleanup D1");
  // Until a probe had ended, the next command would find the resource stopped.
  EXPECT_THAT(type("cib"), HasSubstr("operation=\"start\""));
  recover();
  type("property set maintenance-mode=true");
  type("resource cleanup D1");
  EXPECT_THAT(type("cib"), Not(HasSubstr("operation=\"start\"")));
}

TEST_F(Operator, ACleanupFindsAResourceThatWasStartedByHand) {
  const std::string state = path("missing/D1.state");
  run("resource create D1 ocf:heartbeat:Dummy state=" + state + " --force --wait=60");
  ASSERT_THAT(type("status --full"), HasSubstr("fail-count=INFINITY"));
  type("resource disable D1 --wait=60");
  std::filesystem::create_directory(path("missing"));
  std::ofstream(state) << "";
  type("resource cleanup D1");
  type("status wait 60");
  EXPECT_FALSE(std::filesystem::exists(state)) << "the disabled resource was not probed";
}

TEST_F(Operator, SeesTheNewestEventsOfAJournalThatIsTooLong) {
  std::ofstream(path("journalctl"))
      << "#!/bin/sh\nyes -- \"-- $(printf %0999d 0)\" | head -n 17000\n"
         "echo '1766584800.000000 node1 mainstayd[1]: the newest entry'\nexit $JOURNAL_STATUS\n";
  std::filesystem::permissions(path("journalctl"), std::filesystem::perms::owner_all);
  const std::string events = " PATH=" + path("") +
                             ":$PATH " MAINSTAY_PROGRAM_DIRECTORY
                             "/mainstay events --since 2025-01-01";
  const test::Answer answer = call("JOURNAL_STATUS=0" + events);
  EXPECT_THAT(answer.text, HasSubstr("the newest entry"));
  EXPECT_THAT(answer.text, HasSubstr("its oldest entries are omitted"));
  EXPECT_THAT(call("JOURNAL_STATUS=7" + events).text, HasSubstr("exit status 7"));
}

}  // namespace
}  // namespace mainstay
