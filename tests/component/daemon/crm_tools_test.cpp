// SPDX-License-Identifier: Apache-2.0
// The commands of Pacemaker that agents call, and agents that call them, unmodified.
#include "core/base/format.h"
#include "tests/component/daemon/operator.h"

namespace mainstay {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::StartsWith;

class CrmTools : public test::Operator {
 protected:
  test::Answer tool(const std::string& words) const {
    return call(environment_ + " " MAINSTAY_TOOLS_DIRECTORY "/" + words);
  }
  void expect(const std::string& words, int code, const std::string& text) const {
    const test::Answer answer = tool(words);
    EXPECT_EQ(answer.code, code) << words << "\n" << answer.text;
    EXPECT_EQ(answer.text, text) << words;
  }
  void expect_done(const std::string& words) const { expect(words, 0, ""); }

  std::string environment_;
};

TEST_F(CrmTools, KeepTransientAttributes) {
  expect("attrd_updater -n pingd -Q", 105,
         "attrd_updater: Could not query value of pingd: attribute does not exist\n");
  expect_done("attrd_updater -n pingd -U 100 -d 0");
  expect("attrd_updater -n pingd -Q", 0, "name=\"pingd\" host=\"node1\" value=\"100\"\n");
  expect("attrd_updater -A -n pingd -Q -q", 0, "100\n");
  expect("crm_attribute -N node1 -l reboot -n pingd -G", 0, "scope=status  name=pingd value=100\n");
  expect_done("crm_attribute -N node1 -l reboot --name pingd -v -INFINITY");
  expect("crm_attribute --lifetime=reboot --name=pingd --query --quiet", 0, "-INFINITY\n");
  expect_done("attrd_updater -D -n pingd");
  expect("crm_attribute -l reboot -n pingd -G", 105,
         "crm_attribute: Error performing operation: No such device or address\n");
  expect("attrd_updater -N nobody -n a -U 1", 105,
         "attrd_updater: the cluster has no node named nobody\n");
}

TEST_F(CrmTools, UseTheHostOfAContainerIfTheResourceRequestsIt) {
  environment_ += " OCF_RESKEY_CRM_meta_on_node=db-0 OCF_RESKEY_CRM_meta_physical_host=node1";
  expect("attrd_updater -n a -U 1", 105, "attrd_updater: the cluster has no node named db-0\n");
  environment_ += " OCF_RESKEY_CRM_meta_container_attribute_target=host";
  expect_done("attrd_updater -n a -U 1");
  expect("crm_attribute -l reboot -n a -G -q", 0, "1\n");
  expect_done("crm_attribute -N auto -l reboot -n a -v 2");
  expect("attrd_updater -N node1 -n a -Q -q", 0, "2\n");
  EXPECT_EQ(tool("attrd_updater -N db-0 -n a -Q").code, 105);
}

/// The daemon schedules such a CIB, and reads its inventory, in a thread.
TEST_F(CrmTools, ReceiveOnlyAttributesOfALargeCib) {
  std::string pairs;
  for (int number = 0; number < 2'500; ++number) {
    pairs += formatted("<nvpair id='p{0}' name='p{0}' value='1'/>", number);
  }
  ASSERT_TRUE(daemon_.ask(ipc::ChangeCib{
      {{.path = "/cib/configuration/resources",
        .xml =
            "<template id='t' class='ocf' provider='heartbeat' type='Dummy'><utilization id='u'>" +
            pairs + "</utilization></template>"}},
      {}}));
  type("resource create D ocf:heartbeat:Dummy --wait");
  EXPECT_THAT(type("status"), HasSubstr("Started node1"));
  expect_done("attrd_updater -n color -U green");
  const auto reply = daemon_.ask(ipc::QueryStatus{ipc::QueryStatus::Scope::node_attributes});
  EXPECT_THAT(reply->cib, HasSubstr("green"));
  EXPECT_LT(reply->cib.size(), 2'000U);
}

TEST_F(CrmTools, KeepPrivateAttributesOutOfTheCib) {
  expect_done("attrd_updater -p -n db-gtid -U 0-1-7");
  expect("attrd_updater -p -n db-gtid -Q", 0, "name=\"db-gtid\" host=\"node1\" value=\"0-1-7\"\n");
  expect("attrd_updater -N node1 -n db-gtid -Q", 0,
         "name=\"db-gtid\" host=\"node1\" value=\"0-1-7\"\n");
  EXPECT_THAT(type("cib"), testing::Not(HasSubstr("db-gtid")));
  expect_done("attrd_updater -n db-gtid -D");
  EXPECT_EQ(tool("attrd_updater -n db-gtid -Q").code, 105);
}

TEST_F(CrmTools, KeepPermanentAttributesAndOptions) {
  expect_done("crm_attribute -N node1 -n loc -v office");
  expect("crm_attribute -N node1 -n loc -G", 0, "scope=nodes  name=loc value=office\n");
  expect("crm_attribute -N node1 -n loc -D", 0,
         "Deleted nodes attribute: id=nodes-1-loc name=loc\n");
  expect("crm_attribute -N node1 -n loc -G -d shed", 0, "scope=nodes  name=loc value=shed\n");
  expect_done("crm_attribute -N node1 -z -n cpu -v 4");
  expect("crm_attribute -N node1 -z -n cpu -G", 0, "scope=nodes  name=cpu value=4\n");
  expect("crm_attribute -t crm_config -n stonith-enabled -G -q", 0, "false\n");
  expect_done("crm_attribute --type crm_config --name db_REPL_INFO -s replication -v 'n1|file|7'");
  expect("crm_attribute -t crm_config -n db_REPL_INFO -s replication -G -q", 0, "n1|file|7\n");
  expect_done("crm_attribute -t rsc_defaults -n resource-stickiness -v 7");
  expect("crm_attribute -t rsc_defaults -n resource-stickiness -G -q", 0, "7\n");
  EXPECT_EQ(tool("crm_attribute -t nowhere -n a -G").code, 64);
  EXPECT_EQ(tool("crm_attribute -v 5").code, 64);
}

TEST_F(CrmTools, TellOfNodes) {
  expect("crm_node -n", 0, "node1\n");
  expect("crm_node -i", 0, "1\n");
  expect("crm_node -l", 0, "1 node1 member\n");
  expect("crm_node -p", 0, "node1 \n");
  expect("crm_node -q", 0, "1\n");
  expect("crm_node -N 1", 0, "node1\n");
  EXPECT_EQ(tool("crm_node -N 9").code, 105);
  EXPECT_EQ(tool("crm_node").code, 64);
}

TEST_F(CrmTools, KeepWhatResourcesUse) {
  type(dummy("D1"));
  expect("crm_resource -Q -r D1 -z -g cpu", 105,
         "crm_resource: Attribute 'cpu' not found for 'D1'\n");
  expect("crm_resource -r D1 -z -p cpu -v 2", 0,
         "Set 'D1' option: id=D1-utilization-cpu set=D1-utilization name=cpu value=2\n");
  expect("crm_resource -Q -r D1 -z -g cpu", 0, "2\n");
  expect("crm_resource --resource=D1 --utilization --delete-parameter=cpu", 0,
         "Deleted 'D1' option: id=D1-utilization-cpu name=cpu\n");
  EXPECT_EQ(tool("crm_resource -r D1 -z -g cpu").code, 105);
}

TEST_F(CrmTools, TellAgentsTheNodesNameAndNotTheHosts) {
  expect("pacemakerd --version", 0, "Pacemaker 2.1.5\n");
  EXPECT_EQ(tool("pacemakerd").code, 64);
  const std::string functions = "/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs";
  if (!std::filesystem::exists(functions)) {
    GTEST_SKIP() << "resource-agents is not installed";
  }
  const test::Answer answer =
      call("env OCF_ROOT=/usr/lib/ocf PATH=" MAINSTAY_TOOLS_DIRECTORY ":/usr/bin:/bin sh -c '. " +
           functions + "; ocf_local_nodename'");
  EXPECT_EQ(answer.text, "node1\n");
}

TEST_F(CrmTools, KeepPromotionScoresAsLongAsPacemakerDoes) {
  expect_done("crm_master -r S -v 7");
  expect("crm_attribute -N node1 -l forever -n master-S -G -q", 0, "7\n");
  expect_done("crm_master -r S -l reboot -v 8");
  expect("crm_attribute -N node1 -l reboot -n master-S -G -q", 0, "8\n");
  expect_done("crm_attribute --promotion=T -v 9");
  expect("crm_attribute -N node1 -l reboot -n master-T -G -q", 0, "9\n");
}

/// With the expressions that pgsql, galera, redis and rabbitmq-cluster use.
TEST_F(CrmTools, TellWhoIsPromoted) {
  type("resource create S ocf:pacemaker:Stateful state=" + path("S.state") +
       " promotable --wait=60");
  for (const char* words : {"crm_mon -1 --output-as=xml", "crm_mon -1 --as-xml", "crm_mon -1X"}) {
    const test::Answer answer = tool(words);
    EXPECT_EQ(answer.code, 0) << words;
    EXPECT_THAT(answer.text, ContainsRegex("resource.*id=\"S\".* role=\"(Promoted|Master)\".* "
                                           "active=\"true\".* orphaned=\"false\".* "
                                           "failed=\"false\""));
    EXPECT_THAT(answer.text, ContainsRegex("<node name=\"node1\" .* online=\"true\""));
    EXPECT_THAT(answer.text, ContainsRegex("standby=\"false\".* unclean=\"false\".* "
                                           "type=\"member\""));
  }
  type("resource disable S-clone --wait=60");
  EXPECT_THAT(tool("crm_mon -1 --output-as=xml").text,
              ContainsRegex("<resource id=\"S\" .* role=\"Stopped\" .* active=\"false\""));
}

TEST_F(CrmTools, ReadTheCibOfAFile) {
  type(dummy("D1"));
  type("cib >" + path("cib.xml"));
  const test::Answer answer = call("CIB_file=" + path("cib.xml") +
                                   " " MAINSTAY_TOOLS_DIRECTORY "/crm_mon -1 --output-as=xml");
  EXPECT_EQ(answer.code, 0) << answer.text;
  EXPECT_THAT(answer.text, HasSubstr("<resource id=\"D1\" resource_agent=\"ocf:heartbeat:Dummy\""));
}

TEST_F(CrmTools, ShowPartsOfTheCib) {
  expect_done("attrd_updater -n cookie -U rabbit@node1 -d 0");
  const std::string cookie = "//node_state[@crmd='online']//nvpair[@name='cookie']";
  expect("cibadmin -Q --xpath \"" + cookie + "\"", 0,
         "<nvpair id=\"status-1-cookie\" name=\"cookie\" value=\"rabbit@node1\"/>\n");
  expect("cibadmin -Q -l -e -A \"" + cookie + "\"", 0,
         "/cib/status/node_state[@id='1']/transient_attributes[@id='1']/"
         "instance_attributes[@id='status-1']/nvpair[@id='status-1-cookie']\n");
  expect("cibadmin --query --scope constraints", 0, "<constraints/>\n");
  expect("cibadmin -Q -n -o status", 0, "<status/>\n");
  expect("cibadmin -Q --xpath //nothing", 105, "Call failed: No such device or address\n");
  EXPECT_THAT(tool("cibadmin -Q").text, StartsWith("<cib "));
  EXPECT_EQ(tool("cibadmin").code, 0);
}

TEST_F(CrmTools, SayWhatNumbersMean) {
  expect("crm_error -X 105 124", 0, "No such object\nTimeout occurred\n");
  expect("crm_error -n 110", 0, "ETIMEDOUT - Connection timed out\n");
  expect("crm_error -X nothing", 64, "crm_error: 'nothing' is not a valid number\n");
}

TEST_F(CrmTools, ChangeTheConfiguration) {
  expect_done(
      "cibadmin -C -o resources -X '<primitive id=\"D\" class=\"ocf\" provider=\"heartbeat\" "
      "type=\"Dummy\"/>'");
  call("sh -c 'echo \"<primitive id=\\\"D\\\" description=\\\"x\\\"/>\" >" + path("D.xml") + "'");
  expect_done("cibadmin -M -x " + path("D.xml"));
  expect_done("cibadmin -M -p <" + path("D.xml"));
  EXPECT_THAT(tool("cibadmin -Q -n -A //primitive").text, HasSubstr("description=\"x\""));
  expect_done("cibadmin -D -X '<primitive id=\"D\"/>'");
  expect_done("cibadmin -D -X '<primitive id=\"D\"/>'");  // it is gone, as was asked
  EXPECT_EQ(tool("cibadmin -E").code, 107);
}

/// As galera and redis call it: without validation, through the file that cibadmin prints.
TEST_F(CrmTools, ServeTheLibraryOfAgents) {
  if (!std::filesystem::exists("/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs")) {
    GTEST_SKIP() << "the library of shell agents is not installed";
  }
  const test::Answer answer = call(
      "SHELL=/bin/bash OCF_ROOT=/usr/lib/ocf HA_SBIN_DIR=" MAINSTAY_TOOLS_DIRECTORY
      " bash -c '. /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs; HA_SBIN_DIR=" MAINSTAY_TOOLS_DIRECTORY
      "; crm_mon_no_validation -1X'");
  EXPECT_THAT(answer.text,
              ContainsRegex("<node name=\"node1\" .*unclean=\"false\" .*type=\"member\""));
}

TEST_F(CrmTools, KeepAPageOfTheStatus) {
  const std::string words =
      "crm_mon -p " + path("mon.pid") + " -d -i 1 -n -r -h " + path("mon.html");
  expect(words, 0, "");
  const std::string wait = "sh -c 'until [ -e " + path("mon.html") + " ]; do sleep 0.05; done'";
  EXPECT_EQ(call("timeout 10 " + wait).code, 0);
  const test::Answer page = call("cat " + path("mon.html"));
  EXPECT_THAT(page.text, HasSubstr("<title>Cluster Status</title>"));
  EXPECT_THAT(page.text, HasSubstr("* Node node1: online:"));
  EXPECT_EQ(call("kill $(cat " + path("mon.pid") + ")").code, 0);
}

TEST_F(CrmTools, PutANodeInStandby) {
  expect("crm_standby -G", 0, "scope=status  name=standby value=off\n");
  expect_done("crm_standby -v on");
  expect("crm_standby -N node1 -G -q", 0, "on\n");
  EXPECT_THAT(tool("crm_mon -1").text, HasSubstr("Node node1: standby"));
  expect_done("crm_standby -l reboot -v off");
  EXPECT_EQ(tool("crm_standby -D").code, 0);
  expect("crm_standby -q", 0, "off\n");
}

TEST_F(CrmTools, CountFailures) {
  type(dummy("D1"));
  expect("crm_failcount -r D1 -G", 0, "scope=status  name=fail-count-D1 value=0\n");
  expect_done("crm_attribute -l reboot -n 'fail-count-D1#start_0' -v 3");
  expect("crm_failcount -r D1 -G -q", 0, "3\n");
  expect_done("crm_failcount -r D1 -D");
  expect("crm_failcount -r D1 -G -q", 0, "0\n");
  EXPECT_EQ(tool("crm_failcount -r D1").code, 64);
}

/// As azure-events does.
TEST_F(CrmTools, TellWhatIsPending) {
  type(dummy("D1"));
  const test::Answer operations = tool("crm_resource --list-operations -N node1");
  EXPECT_EQ(operations.code, 0);
  EXPECT_THAT(operations.text, ContainsRegex("D1\t.ocf:heartbeat:Dummy.:\t Started: D1_start_0 "
                                             ".node=node1, call=[0-9]+, rc=0, .*: complete"));
  EXPECT_EQ(tool("crm_resource --list-operations -N nobody").code, 105);
  EXPECT_THAT(tool("crm_simulate -Ls").text, HasSubstr("Transition Summary:\n"));
}

/// As controld does.
TEST_F(CrmTools, AskForFencing) {
  EXPECT_THAT(tool("stonith_admin -H '*' --output-as xml").text,
              testing::Not(HasSubstr("extended-status=\"pending\"")));
  expect("stonith_admin --reboot=node1 --tag controld", 105,
         "stonith_admin: Couldn't fence node1: no device can fence node1\n");
  EXPECT_THAT(tool("stonith_admin -H node1 --output-as xml").text,
              HasSubstr("status=\"failed\" exit-reason=\"no device can fence node1\""));
  expect("stonith_admin -h node1", 0, "Node node1 has never been fenced\n");
  expect("stonith_admin -H node1 --cleanup", 0, "");
  expect("stonith_admin -H node1", 0, "");
  expect("stonith_admin -L", 0, "0 fence devices found\n");
  EXPECT_EQ(tool("stonith_admin --reboot=nobody").code, 105);
  EXPECT_EQ(tool("stonith_admin").code, 64);
}

TEST_F(CrmTools, TellOfTickets) {
  expect_done("crm_ticket -l");
  expect("crm_ticket -t site -G granted -d false", 0, "false\n");
  EXPECT_EQ(tool("crm_ticket -t site -G granted").code, 105);
}

TEST_F(CrmTools, SayWhenThereIsNoCluster) {
  const test::Answer answer =
      tool("crm_attribute --socket " + path("nowhere.sock") + " -t crm_config -n a -G");
  EXPECT_EQ(answer.code, 102);
  EXPECT_THAT(answer.text, StartsWith("crm_attribute: "));
}

TEST_F(CrmTools, PromoteAnUnmodifiedScript) {
  type("resource create S ocf:pacemaker:Stateful state=" + path("S.state") +
       " meta agent-implementation=shell promotable --wait=60");
  EXPECT_THAT(type("status --full"), HasSubstr("S: shell agent used"));
  EXPECT_THAT(type("status"), HasSubstr("Promoted: [ node1 ]"));
  EXPECT_THAT(type("cib"), HasSubstr("name=\"master-S\" value=\"10\""));
}

TEST_F(CrmTools, ForceActionsAndShowTheScriptsOutput) {
  type("resource create S ocf:heartbeat:Dummy state=" + path("S.state") +
       " meta agent-implementation=shell --disabled --wait=60");
  EXPECT_EQ(tool("crm_resource -r S --force-check").code, 1);
  const test::Answer started = tool("crm_resource -r S --force-start -VV");
  EXPECT_EQ(started.code, 0) << started.text;
  EXPECT_THAT(started.text, HasSubstr("touch " + path("S.state")));
  EXPECT_THAT(started.text, HasSubstr("DEBUG: S start : 0"));
  EXPECT_THAT(type("resource debug-monitor S"), testing::Not(HasSubstr("DEBUG")));
  EXPECT_EQ(tool("crm_resource -r S --force-stop").code, 0);
}

TEST_F(CrmTools, SetAnUnmodifiedScriptsAttribute) {
  type("resource create P ocf:pacemaker:ping host_list=127.0.0.1 dampen=0s attempts=1 pidfile=" +
       path("P.pid") + " meta agent-implementation=shell --wait=60");
  expect("attrd_updater -n pingd -Q", 0, "name=\"pingd\" host=\"node1\" value=\"1\"\n");
}

/// As pcs and crmsh do: a copy is changed, and the difference sent.
TEST_F(CrmTools, ChangeWhatAPatchSays) {
  type(dummy("D1"));
  type("cib >" + path("old.xml"));
  type("cib >" + path("new.xml"));
  type("-f " + path("new.xml") + " resource meta D1 target-role=Stopped");
  type("property set maintenance-mode=true");  // by somebody else, in between
  const std::string difference =
      "crm_diff --original " + path("old.xml") + " --new " + path("new.xml") + " --no-version";
  const test::Answer patch = tool(difference);
  EXPECT_EQ(patch.code, 1);
  EXPECT_THAT(patch.text, StartsWith("<diff format=\"2\">"));
  call("sh -c '" MAINSTAY_TOOLS_DIRECTORY "/" + difference + " >" + path("patch.xml") + "'");
  expect_done("cibadmin --patch --verbose --xml-pipe <" + path("patch.xml"));
  expect("crm_resource -r D1 -m -g target-role", 0, "Stopped\n");
  expect("crm_attribute -t crm_config -n maintenance-mode -G -q", 0, "true\n");
  expect_done("crm_diff -u -o " + path("new.xml") + " -n - <" + path("new.xml"));
}

TEST_F(CrmTools, RefuseWhatIsOlder) {
  type("cib >" + path("old.xml"));
  type("property set maintenance-mode=true");
  EXPECT_EQ(tool("cibadmin --replace --xml-file " + path("old.xml")).code, 103);
}

TEST_F(CrmTools, MoveAndBanByConstraints) {
  type(dummy("D1"));
  expect("crm_resource --locate -r D1", 0, "resource D1 is running on: node1\n");
  EXPECT_EQ(tool("crm_resource --move -r D1 --node node1").code, 108);
  EXPECT_EQ(tool("crm_resource --ban -r D1").code, 0);
  expect_done("crm_resource --wait --timeout=60");
  expect("crm_resource --locate -r D1", 0, "resource D1 is NOT running\n");
  EXPECT_THAT(tool("crm_resource -a -r D1").text, HasSubstr("id=cli-ban-D1-on-node1"));
  expect("crm_resource --clear -r D1", 0, "Removing constraint: cli-ban-D1-on-node1\n");
  expect_done("crm_resource --wait --timeout=60");
  EXPECT_THAT(tool("crm_resource --list").text,
              HasSubstr("* D1\t(ocf:heartbeat:Dummy):\t Started"));
  EXPECT_THAT(tool("crm_resource --cleanup -r D1").text, HasSubstr("Cleaned up D1 on node1"));
  EXPECT_EQ(tool("crm_resource --cleanup -r nobody").code, 105);
}

TEST_F(CrmTools, DescribeAgents) {
  EXPECT_THAT(tool("crm_resource --list-standards").text, HasSubstr("ocf\n"));
  const test::Answer providers = tool("crm_resource --list-ocf-providers");
  EXPECT_THAT(providers.text, HasSubstr("heartbeat\n"));
  EXPECT_THAT(providers.text, testing::Not(HasSubstr("mainstay")));
  EXPECT_THAT(tool("crm_resource --list-agents ocf:heartbeat").text, HasSubstr("Dummy\n"));
  EXPECT_THAT(tool("crm_resource --list-ocf-alternatives Dummy").text, HasSubstr("heartbeat\n"));
  const test::Answer described = tool("crm_resource --show-metadata ocf:heartbeat:Dummy");
  EXPECT_EQ(described.code, 0);
  EXPECT_THAT(described.text, StartsWith("<?xml"));
  EXPECT_EQ(tool("crm_resource --show-metadata ocf:heartbeat:nothing").code, 105);
}

TEST_F(CrmTools, WorkOnACopyUntilItIsCommitted) {
  const std::string shadow =
      "CIB_shadow_dir=" + path("") + " CIB_shadow=try " MAINSTAY_TOOLS_DIRECTORY "/";
  EXPECT_EQ(call(shadow + "crm_shadow -b -c try").code, 0);
  EXPECT_EQ(call(shadow + "crm_shadow -b -c try").code, 1);
  EXPECT_EQ(call(shadow + "crm_attribute -t crm_config -n maintenance-mode -v true").code, 0);
  EXPECT_EQ(tool("crm_attribute -t crm_config -n maintenance-mode -G").code, 105);
  EXPECT_THAT(call(shadow + "crm_shadow -b -d").text, HasSubstr("maintenance-mode"));
  EXPECT_EQ(call(shadow + "crm_shadow -b -C try --force").code, 0);
  expect("crm_attribute -t crm_config -n maintenance-mode -G -q", 0, "true\n");
  EXPECT_EQ(call(shadow + "crm_shadow -b -D try --force").code, 0);
}

TEST_F(CrmTools, TellWhoDecidesAndWhetherItIsDone) {
  expect_done("crm_resource --wait");
  expect("crmadmin -D", 0, "Designated Controller is: node1\n");
  expect("crmadmin -S node1", 0, "Controller on node1 in state S_IDLE: ok\n");
  EXPECT_EQ(tool("crm_verify --live-check").code, 0);
  EXPECT_THAT(tool("crm_mon --help-all").text, HasSubstr("--fence-history"));
  expect("pacemaker-controld version", 0, "CRM Version: 2.1.5\n");
  EXPECT_THAT(tool("pacemaker-fenced metadata").text, HasSubstr("pcmk_host_map"));
}

}  // namespace
}  // namespace mainstay
