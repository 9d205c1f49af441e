// SPDX-License-Identifier: Apache-2.0
// Pacemaker's tools as pcs, crmsh, monitoring checks and Pacemaker's own test suites call them.
#include <filesystem>
#include <fstream>

#include "tests/component/daemon/operator.h"

namespace mainstay {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class CrmClients : public test::Operator {
 protected:
  test::Answer invoke(const std::string& words) const {
    return call(environment_ + " " MAINSTAY_TOOLS_DIRECTORY "/" + words);
  }
  std::string output(const std::string& words, int code = 0) const {
    const test::Answer answer = invoke(words);
    EXPECT_EQ(answer.code, code) << environment_ << " " << words << "\n" << answer.text;
    return answer.text;
  }
  void provide_pacemaker_3() {
    std::ofstream(path("pacemaker-version")) << "3.0.0\n";
    environment_ += " MAINSTAY_LIBEXEC=" + path("");
  }
  /// From now on the tools work on a copy of the CIB.
  void use_file() {
    type("cib >" + path("file.xml"));
    environment_ += " CIB_file=" + path("file.xml");
  }

  std::string environment_;
};

TEST_F(CrmClients, OfferTheVersionThatThePackageProvides) {
  EXPECT_THAT(output("pacemakerd --features"),
              ContainsRegex("^Pacemaker 2.1.5 .*\n Supporting v3.16.2: .*corosync"));
  EXPECT_THAT(output("crm_mon -1 --output-as=xml"), HasSubstr("api-version=\"2.25\""));
  provide_pacemaker_3();
  EXPECT_EQ(output("pacemakerd --version"), "Pacemaker 3.0.0\n");
  EXPECT_EQ(output("pacemaker-controld version"), "CRM Version: 3.0.0\n");
  EXPECT_THAT(output("crm_mon -1 --output-as=xml"), HasSubstr("api-version=\"2.38\""));
  output("attrd_updater -n nothing -Q", 78);
}

TEST_F(CrmClients, PrintTheVersionAfterAnotherOption) {
  EXPECT_EQ(output("crmadmin -t 100ms --version"), "Pacemaker 2.1.5\n");
  EXPECT_EQ(output("crm_mon -1 '-$'"), "Pacemaker 2.1.5\n");
  EXPECT_THAT(output("crm_resource '-!'"), StartsWith("Pacemaker 2.1.5 (Build: "));
  EXPECT_EQ(output("crm_attribute -n note --update=--version"), "");
}

TEST_F(CrmClients, UseTheCurrentNamesUnlessAnInstalledSchemaRejectsThem) {
  type("resource create A ocf:heartbeat:Dummy");
  type("property set fencing-timeout=90s fencing-reaction=stop");
  environment_ += " PCMK_schema_directory=" + path("");
  const auto has_current_names =
      testing::AllOf(HasSubstr(R"( fencing-enabled="false" stonith-enabled="false" )"),
                     HasSubstr(R"( fencing-timeout-ms="90000" stonith-timeout-ms="90000" )"),
                     HasSubstr(R"( removed="false" orphaned="false" )"));
  EXPECT_THAT(output("crm_mon -1r --output-as=xml"), has_current_names);
  std::filesystem::create_directory(path("api"));
  std::ofstream(path("api/api-result.rng")).flush();
  EXPECT_THAT(output("crm_mon -1r --output-as=xml"),
              Not(ContainsRegex("fencing-enabled|removed=")));
  std::ofstream(path("api/crm_mon-2.42.rng")).flush();
  EXPECT_THAT(output("crm_mon -1r --output-as=xml"), has_current_names);
}

TEST_F(CrmClients, QueryByDefaultAndAnswerInXml) {
  use_file();
  EXPECT_EQ(output("cibadmin"), output("cibadmin --query"));
  output("cibadmin --xml-text '<primitive/>'", 64);
  EXPECT_THAT(output("cibadmin --scope resources --output-as=xml"),
              HasSubstr("<output><![CDATA[<resources/>\n]]></output>\n  <status code=\"0\""));
  EXPECT_THAT(output("cibadmin --xpath //none --output-as=xml", 105),
              HasSubstr("<error>Call failed: No such device or address</error>"));
  EXPECT_THAT(output("cibadmin --md5-sum -X '<cib/>' --output-as=xml"),
              ContainsRegex("<md5-sum digest=\"[0-9a-f]{32}\"/>"));
  const std::string before = path("before.xml");
  output("cibadmin >" + before);
  output("crm_attribute -n note -v 1");
  EXPECT_THAT(output("crm_diff --output-as=xml -o " + before + " -n " + path("file.xml"), 1),
              HasSubstr("<patchset><![CDATA[<diff "));
}

TEST_F(CrmClients, ListOptions) {
  EXPECT_THAT(output("crm_attribute --help-all"), HasSubstr("--list-options"));
  const std::string cluster = output("crm_attribute --list-options cluster --all --output-as xml");
  EXPECT_THAT(cluster, ContainsRegex("^<pacemaker-result [^>]*>\n  <resource-agent "));
  EXPECT_THAT(cluster, HasSubstr("name=\"stonith-enabled\" advanced=\"0\" generated=\"0\""));
  EXPECT_THAT(cluster, HasSubstr("name=\"dc-version\" advanced=\"0\" generated=\"1\""));
  EXPECT_THAT(cluster, HasSubstr("<content type=\"score\" default=\"-INFINITY\"/>"));
  EXPECT_THAT(cluster, HasSubstr("<option value=\"freeze\"/>"));
  EXPECT_THAT(output("crm_resource --list-options=primitive --all"), HasSubstr("* target-role: "));
  EXPECT_THAT(output("crm_resource --list-options=fencing"), HasSubstr("* pcmk_host_map: "));
  output("crm_resource --list-options=nothing", 64);
}

TEST_F(CrmClients, ReportFindingsInsideTheXmlResult) {
  type("property set stonith-enabled=true");
  type("resource create D ocf:heartbeat:Dummy --disabled");
  EXPECT_THAT(output("crm_verify -L --output-as=xml", 78),
              ContainsRegex("^<pacemaker-result .*<error>.*found during check"));
  EXPECT_EQ(output("crm_verify -L --quiet", 78), "");
}

TEST_F(CrmClients, ShowMaintenanceInTheWordsOfTheVersion) {
  type(dummy("D"));
  type("property set maintenance-mode=true");
  EXPECT_THAT(output("crm_mon -1 -r -f"), HasSubstr("Started node1 (unmanaged)"));
  EXPECT_THAT(output("crm_mon -1 --output-as=xml"), Not(HasSubstr(" maintenance=\"true\"")));
  provide_pacemaker_3();
  EXPECT_THAT(output("crm_mon -1 -r -f"), HasSubstr("Started node1 (maintenance)"));
  EXPECT_THAT(output("crm_mon -1 --output-as=xml"),
              ContainsRegex("<resource id=\"D\"[^>]* maintenance=\"true\""));
}

TEST_F(CrmClients, ReportAStoppedClusterToMonitoring) {
  const std::string crm_mon = "crm_mon --socket " + path("nowhere.sock");
  EXPECT_THAT(output(crm_mon + " -s", 2), StartsWith("CLUSTER CRIT: Connection to cluster failed"));
  EXPECT_THAT(output(crm_mon + " -1 -r", 102),
              StartsWith("crm_mon: Connection to cluster failed: "));
}

TEST_F(CrmClients, DoNotReportAMissingAgentAsAFailedAction) {
  type("resource create M ocf:heartbeat:missing --force");
  output("crm_resource --wait");
  EXPECT_THAT(output("crm_mon -1 -r"), testing::AllOf(HasSubstr("Stopped (Not installed)"),
                                                      Not(HasSubstr("Failed Resource Actions"))));
}

TEST_F(CrmClients, RefuseAnUnknownSchema) {
  output("cibadmin -M -X '<cib validate-with=\"pacemaker-77.0\"/>'", 78);
  output("cibadmin -M -X '<cib validate-with=\"pacemaker-4.0\"/>'");
}

TEST_F(CrmClients, ChangeAMetaAttributeWhereItTakesEffect) {
  type("resource create A ocf:heartbeat:Dummy state=" + path("A.state") +
       " meta target-role=Started --group G --wait=60");
  output("crm_resource -r G --meta -p target-role -v Stopped");
  output("crm_resource --wait");
  EXPECT_EQ(output("crm_resource -r A --locate"), "resource A is NOT running\n");
  output("crm_resource -r G --meta -p target-role -v Started --force");
  EXPECT_EQ(output("crm_resource -r A --meta -g target-role"), "Stopped\n");
  output("crm_resource -r G --meta -d target-role");
  EXPECT_THAT(output("cibadmin -Q -o resources"), Not(HasSubstr("target-role")));

  use_file();
  type("-f " + path("file.xml") + " resource create C ocf:heartbeat:Dummy clone");
  EXPECT_THAT(output("crm_resource -r C --meta -p priority -v 1"), HasSubstr("Set 'C-clone'"));
  EXPECT_THAT(output("crm_resource -r C --meta -d priority"), HasSubstr("Deleted 'C-clone'"));
  output("crm_resource -r C --meta -p priority -v 1 --force");
  EXPECT_THAT(output("crm_resource -r C-clone --meta -p priority -v 2"), HasSubstr("Set 'C'"));
  output("crm_resource -r C --element -p description -v text");
  EXPECT_EQ(output("crm_resource -r C --element -g description"), "text\n");
}

TEST_F(CrmClients, MakeValidIdsFromNames) {
  output("crm_attribute -N node1 -n '#health-disk' -v green");
  output("crm_attribute -N node1 -n 'a:b c' -v 1");
  const std::string nodes = output("cibadmin -Q -o nodes");
  EXPECT_THAT(nodes, HasSubstr("id=\"nodes-1-.health-disk\" name=\"#health-disk\""));
  EXPECT_THAT(nodes, HasSubstr("id=\"nodes-1-a.b.c\""));
}

TEST_F(CrmClients, RefuseToChangeAnOptionThatIsSetTwice) {
  output("crm_attribute -n cluster-delay -s other -v 10s");
  output("crm_attribute -n cluster-delay -v 20s");
  EXPECT_EQ(output("crm_attribute -n cluster-delay -G -q"), "20s\n");
  output("crm_attribute -n cluster-delay -s third -v 30s");
  output("crm_attribute -n cluster-delay -v 40s", 109);
  output("crm_attribute -n cluster-delay -i other-cluster-delay -D");
  EXPECT_EQ(output("crm_attribute -n cluster-delay -G -q"), "30s\n");
}

TEST_F(CrmClients, ShowADampenedValueBeforeTheCibHasIt) {
  output("attrd_updater -n held -U 1 -d 1h");
  EXPECT_EQ(output("attrd_updater -n held -Q -q"), "1\n");
  output("crm_attribute -l reboot -n held -G", 105);

  output("attrd_updater -n slow -U 1 --wait=cluster");
  output("attrd_updater -n slow -Y -d 1h");
  output("attrd_updater -n slow -U 2");
  EXPECT_EQ(output("attrd_updater -n slow -Q -q"), "2\n");
  EXPECT_EQ(output("crm_attribute -l reboot -n slow -G -q"), "1\n");
  output("attrd_updater -n slow -B 3 -d 0");
  EXPECT_EQ(output("crm_attribute -l reboot -n slow -G -q"), "3\n");
}

TEST_F(CrmClients, UpdateAttributesByPattern) {
  output("attrd_updater -n link-a -U 1");
  output("attrd_updater -n link-b -U 2 -p");
  output("attrd_updater -n cpu -U 4 -z");
  output("attrd_updater -P '^link' -U 3");
  EXPECT_EQ(output("attrd_updater -n link-b -Q -q"), "3\n");
  output("attrd_updater -P . -D");
  output("attrd_updater -n link-a -Q", 105);
  output("attrd_updater -n '#mainstay-version' -Q");
  EXPECT_EQ(output("crm_attribute -N node1 -z -n cpu -G -q"), "4\n");
  output("attrd_updater -P '(' -D", 64);
}

TEST_F(CrmClients, FailAResource) {
  type(dummy("D"));
  const std::string start = "cibadmin -Q -A \"//lrm_rsc_op[@id='D_last_0']\"";
  const std::string first = output(start);
  output("crm_resource --fail -r D -N node1");
  output("crm_resource --wait");
  EXPECT_EQ(output("crm_failcount -r D -G -q"), "1\n");
  EXPECT_THAT(output(start), testing::AllOf(HasSubstr("D_start_0"), testing::Ne(first)));
  EXPECT_THAT(output("crm_resource -c"),
              StartsWith("Resource: primitive D D NA heartbeat ocf Dummy node1 1 "));
  type("resource meta D migration-threshold=2");
  output("crm_resource --fail -r D");
  output("crm_resource --wait");
  EXPECT_EQ(output("crm_resource -r D --locate"), "resource D is NOT running\n");
  output("crm_resource --fail -r D", 105);
}

TEST_F(CrmClients, ClearAllExpiredConstraints) {
  type("resource create D ocf:heartbeat:Dummy --disabled");
  type("resource create E ocf:heartbeat:Dummy --disabled");
  output("crm_resource --ban -r E -N node1 --lifetime P1D");
  output(
      "cibadmin -C -o constraints -X '<rsc_location id=\"cli-prefer-D\" rsc=\"D\">"
      "<rule id=\"r\" score=\"1\"><date_expression id=\"d\" operation=\"lt\" end=\"2001-01-01\"/>"
      "</rule></rsc_location>'");
  output("crm_resource --clear", 64);
  output("crm_resource --clear --expired");
  EXPECT_THAT(output("cibadmin -Q -o constraints"),
              testing::AllOf(HasSubstr("cli-ban-E"), Not(HasSubstr("cli-prefer-D"))));
}

TEST_F(CrmClients, ChangeTheStatusOfAFileAndNotOfTheCluster) {
  use_file();
  output("crm_simulate --live-check --in-place --node-up=new");
  output("crm_attribute -t status -N new -n count -v 1");
  output("crm_attribute -t status -N node1 -n count -v value+=2");
  EXPECT_EQ(output("crm_attribute -t status -N node1 -n count -G -q"), "2\n");
  output("crm_attribute -t status -N nobody -n count -v 1", 105);
  EXPECT_THAT(type("cib"), Not(HasSubstr("\"count\"")));
  output("cibadmin -R -o status -X '<status/>'");
  EXPECT_EQ(output("cibadmin -Q -o status"), "<status/>\n");
}

TEST_F(CrmClients, CreateMissingSections) {
  const std::string defaults =
      " -o rsc_defaults -X '<rsc_defaults><meta_attributes id=\"m\"/></rsc_defaults>'";
  output("cibadmin -M" + defaults);
  output("cibadmin -C" + defaults, 108);
  output("cibadmin -M -o op_defaults -X '<meta_attributes id=\"o\"/>'", 105);
  output("cibadmin -C -o op_defaults -X '<meta_attributes id=\"o\"/>'");
  output("cibadmin -Q -A '/cib/configuration[rsc_defaults/*/@id=\"m\"][op_defaults/*/@id=\"o\"]'");
}

class CrmAcls : public CrmClients, public testing::WithParamInterface<bool> {};

TEST_P(CrmAcls, ApplyToTheNamedUser) {
  type("resource create D ocf:heartbeat:Dummy --disabled");
  type("resource create E ocf:heartbeat:Dummy --disabled");
  output(
      "cibadmin -M -o acls -X '<acls><acl_role id=\"r\">"
      "<acl_permission id=\"p\" kind=\"write\" object-type=\"resources\"/></acl_role>"
      "<acl_target id=\"bob\"><role id=\"r\"/></acl_target>"
      "<acl_user id=\"old\"><read id=\"q\" tag=\"crm_config\"/></acl_user></acls>'");
  type("acl enable");
  if (GetParam()) {
    use_file();
  }
  const std::string as_root = environment_;
  environment_ = as_root + " CIB_user=stranger";
  output("cibadmin -Q", 4);
  environment_ = as_root + " CIB_user=old";
  output("crm_attribute -n enable-acl -G");
  output("crm_attribute -n enable-acl -v false", 4);
  environment_ = as_root + " CIB_user=bob";
  EXPECT_THAT(output("cibadmin -Q"), Not(HasSubstr("enable-acl")));
  output("crm_resource -r D --meta -p priority -v 7");
  output("cibadmin -C -o constraints -X '<rsc_order id=\"denied\" first=\"D\" then=\"E\"/>'", 4);
  output("crm_attribute -t status -N node1 -n a -v 1", 4);
  invoke("cibadmin -Q >" + path("visible.xml"));
  EXPECT_NE(invoke("cibadmin -R -x " + path("visible.xml")).code, 0);
  environment_ = as_root;
  EXPECT_THAT(output("cibadmin -Q"),
              testing::AllOf(HasSubstr("enable-acl"), HasSubstr("D-meta_attributes-priority"),
                             Not(HasSubstr("denied"))));
}
INSTANTIATE_TEST_SUITE_P(InClusterAndFile, CrmAcls, testing::Bool());

TEST_F(CrmClients, EvaluateDates) {
  output("iso8601 -d '2020-03-01 00:30:00Z' -D P-1H -E '2020-02-29 23:30:00Z'");
  output("iso8601 -p ''", 2);
  output("crm_rule -c -r r -X nonsense", 65);
  type("resource create D ocf:heartbeat:Dummy --disabled");
  output(
      "cibadmin -C -o constraints -X '<rsc_location id=\"l\" rsc=\"D\"><rule id=\"r\" score=\"1\">"
      "<date_expression id=\"d\" operation=\"date_spec\">"
      "<date_spec id=\"s\" years=\"2010-2012\" months=\"5\"/>"
      "</date_expression></rule></rsc_location>'");
  output("crm_rule -c -r r -d 2009-05-01", 111);
  output("crm_rule -c -r r -d 2011-05-01", 0);
  output("crm_rule -c -r r -d 2011-06-01", 112);
  output("crm_rule -c -r r -d 2013-05-01", 110);
}

TEST_F(CrmClients, AllowTimeoutsForTheStartOfAFenceDevice) {
  const std::string metadata = output("crm_resource --show-metadata stonith:fence_ipmilan");
  EXPECT_THAT(metadata, HasSubstr("<action name=\"start\""));
  EXPECT_THAT(metadata, HasSubstr("<action name=\"stop\""));
  EXPECT_THAT(metadata, Not(ContainsRegex("name=\"(action|plug|port)\"[^>]*required=\"1\"")));
}

}  // namespace
}  // namespace mainstay
