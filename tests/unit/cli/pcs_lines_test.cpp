// SPDX-License-Identifier: Apache-2.0
// Command lines that automation and users of pcs 0.12 write, run on files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cib_edit/resources.h"
#include "core/cib_edit/rule.h"
#include "core/client/invocation.h"
#include "core/client/name_suggestion.h"
#include "core/client/temporary_directory.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

using testing::HasSubstr;
using testing::Not;

class PcsLines : public testing::Test {
 protected:
  /// In the group g, A runs on node1 and B is stopped. One instance of C-clone runs on node2.
  void SetUp() override {
    const test::Element first = test::primitive("A");
    const test::Element cloned = test::primitive("C");
    const test::Cib cib{
        .epoch = 1,
        .quorate = true,
        .nodes = test::nodes(2),
        .resources = {test::group("g",
                                  {first, test::primitive("B").meta({{"target-role", "Stopped"}})}),
                      test::clone("C-clone", cloned),
                      test::clone("one-clone", test::group("one", {test::primitive("D")})),
                      test::primitive("U", "systemd:u"),
                      test::primitive("f", "stonith:fence_ipmilan")
                          .params({{"pcmk_host_map", "node1:node1;node11:2"}})},
        .constraints = {test::location("at", "U", "node1", "5"),
                        test::location("tagged", "t", "node2", "5")},
        .sections = {test::Element("tags", {}, {test::tag("t", {"one"})})},
        .status = {test::node_state(1).history(first, {{.task = "start"}}),
                   test::node_state(2).history(cloned, {{.task = "start"}})}};
    ASSERT_TRUE(write_file(path("cib.xml"), cib.xml()));
  }

  std::string path(const std::string& name) const { return directory_.path() + "/" + name; }
  std::string content(const std::string& name = "cib.xml") const {
    return read_file(path(name), 1U << 20U).value_or("");
  }

  /// Begins with the program's name.
  int run_as(const std::string& line) {
    const OutputCapture capture(true);
    Strings arguments = cib_edit::args(line);
    std::vector<char*> pointers;
    for (std::string& argument : arguments) {
      pointers.push_back(argument.data());
    }
    const int code = run_command_line(static_cast<int>(pointers.size()), pointers.data());
    text = capture.text;
    warnings = join(capture.report.warnings, "\n");
    return code;
  }
  int run(const std::string& line) { return run_as("pcs -f " + path("cib.xml") + " " + line); }

  std::string text;
  std::string warnings;

 private:
  TemporaryDirectory directory_;
};

TEST_F(PcsLines, LeaveTheAuthorOfAFileUnchanged) {
  std::string xml = content();
  xml.insert(xml.find("<cib") + 4, " cib-last-written=\"yesterday\"");
  ASSERT_TRUE(write_file(path("cib.xml"), xml));
  ASSERT_EQ(run("property set batch-limit=3"), kDone);
  EXPECT_THAT(content(), HasSubstr("cib-last-written=\"yesterday\""));
  EXPECT_THAT(content(), Not(HasSubstr("update-client")));
}

TEST_F(PcsLines, ReplaceAConstraintInPlaceOrChangeNothing) {
  ASSERT_EQ(run("constraint location add other U node2 1"), kDone);
  ASSERT_EQ(run("constraint replace at location U avoids node2=7"), kDone);
  EXPECT_THAT(content(),
              testing::ContainsRegex(R"("at" rsc="U" node="node2" score="-7".*"other")"));
  const std::string before = content();
  for (const char* wrong : {"at location U prefers node1 node2", "at order U then g",
                            "at location remove other", "U location U prefers node1",
                            "at location config nodes", "at location Missing prefers node1"}) {
    EXPECT_EQ(run(std::string("constraint replace ") + wrong), kFailed) << wrong;
  }
  EXPECT_EQ(content(), before);
}

TEST_F(PcsLines, KeepTheLocationsOfOtherRoles) {
  ASSERT_EQ(run("constraint location add all C-clone node1 1"), kDone);
  ASSERT_EQ(run("constraint location add primary C-clone node1 2 role=Promoted"), kDone);
  EXPECT_THAT(content(), testing::ContainsRegex(R"("all".*"primary")"));
}

TEST_F(PcsLines, ReplaceOneOperationOrFencingLevel) {
  ASSERT_EQ(run("resource op add U monitor interval=5s id=first"), kDone);
  ASSERT_EQ(run("resource op add U monitor interval=6s id=second"), kDone);
  EXPECT_EQ(run("resource op replace second monitor interval=5s"), kFailed);
  ASSERT_EQ(run("resource op replace second monitor interval=7s"), kDone);
  EXPECT_THAT(content(), testing::ContainsRegex(R"("5s" id="first".*"7s" id="second")"));
  ASSERT_EQ(run("stonith level add 1 node1 f id=level"), kDone);
  ASSERT_EQ(run("stonith level replace level 2 node1 f"), kDone);
  EXPECT_THAT(content(), HasSubstr(R"(index="2")"));
  EXPECT_THAT(content(), Not(HasSubstr(R"(index="1")")));
}

TEST_F(PcsLines, ReportTheVersionOfPcs) {
  ASSERT_EQ(run_as("/usr/sbin/pcs --version"), kDone);
  EXPECT_EQ(text, "0.11.5\n");
  ASSERT_EQ(run_as("pcs --version --full"), kDone);
  EXPECT_THAT(text, testing::MatchesRegex("0.11.5\n[^\n]*cluster.config.uuid[^\n]*\n"));
  ASSERT_EQ(run_as("pcsd --full --version"), kDone);
  EXPECT_EQ(text, "0.11.5\n\n");
  EXPECT_EQ(run_as("pcsd"), kBadUsage);
}

TEST_F(PcsLines, BeginAMissingOrEmptyFileOnlyWithAChange) {
  const std::string pcs = "pcs -f " + path("new.xml");
  EXPECT_EQ(run_as(pcs + " resource config"), kFailed);
  EXPECT_EQ(run_as(pcs + " status"), kFailed);
  EXPECT_FALSE(std::filesystem::exists(path("new.xml")));
  ASSERT_EQ(run_as(pcs + " --force -- property set fencing-watchdog-timeout=0"), kDone);
  EXPECT_THAT(content("new.xml"), HasSubstr("fencing-watchdog-timeout"));
  ASSERT_TRUE(write_file(path("new.xml"), ""));
  ASSERT_EQ(run_as(pcs + " constraint location regexp%a prefers node9"), kDone);
  ASSERT_EQ(run_as(pcs + " property config --output-format=json"), kDone);
  EXPECT_THAT(text, HasSubstr("nvsets"));
  ASSERT_TRUE(write_file(path("new.xml"), "damaged"));
  EXPECT_EQ(run_as(pcs + " property set maintenance-mode=true"), kFailed);
  EXPECT_EQ(content("new.xml"), "damaged");
}

TEST_F(PcsLines, WriteWhatPcsWrites) {
  for (const auto& [line, written] : std::vector<std::pair<std::string, std::string>>{
           {"constraint location add -- l1 g node1 -INFINITY", R"(score="-INFINITY")"},
           {"constraint location add l2 g node2 score=20", R"(node="node2" score="20")"},
           {"constraint colocation set g U setoptions influence=false", R"(influence="false")"},
           {"stonith level add 1 node1 f id=mine", R"(<fencing-level id="mine")"},
           {"acl role create r READ XPATH /cib", R"(kind="read" xpath="/cib")"},
           {"resource description A text", R"(description="text")"},
           {"resource meta U #x=1", R"(name="#x")"},
           {"resource clone g meta interleave=true meta clone-max=1", R"(name="clone-max")"},
           {"cluster node rename-cib node1 new", R"(value="new:node1;node11:2")"}}) {
    ASSERT_EQ(run(line), kDone) << line;
    EXPECT_THAT(content(), HasSubstr(written)) << line;
  }
  EXPECT_THAT(content(), Not(HasSubstr(R"( node="node1")")));
  ASSERT_EQ(run("cib element description A"), kDone);
  EXPECT_EQ(text, "text\n");
  EXPECT_EQ(run("cib element description at text"), kFailed);
  ASSERT_EQ(run("stonith level delete 1 stonith f target new"), kDone);
  EXPECT_THAT(content(), Not(HasSubstr("mine")));
}

TEST_F(PcsLines, MayHaveBareScoresAndAnyCase) {
  const std::string before = content();
  for (const auto& [line, written] : std::vector<std::pair<std::string, std::string>>{
           {"order U then g INFINITY", R"(then-action="start" score="INFINITY")"},
           {"order U then g id=o 0", R"(then-action="start" score="0")"},
           {"order U then g optional", R"(kind="Optional")"},
           {"order U then g kind=serialize", R"(kind="Serialize")"},
           {"order set U g setoptions kind=optional", R"(kind="Optional")"},
           {"colocation add U with g id=c -7", R"(with-rsc="g" score="-7")"},
           {"colocation add U g -INFINITY", R"(with-rsc="g" score="-INFINITY")"},
           {"colocation set U g setoptions -3", R"(score="-3")"},
           {"location add l g node1 resource-discovery=never 9", R"(score="9")"},
           {"location g avoids node1=+4", R"(score="-4")"},
           {"location g rule -INFINITY not_defined rack", R"(score="-INFINITY")"},
           {"location g rule 7 eq 1", R"(attribute="7")"},
           {"location t prefers node1", R"(rsc="t" node="node1")"},
           {"ticket add T C-clone rsc-role=master loss-policy=Demote",
            R"(rsc-role="Promoted" loss-policy="demote")"}}) {
    ASSERT_TRUE(write_file(path("cib.xml"), before));
    EXPECT_EQ(run("constraint " + line), kDone) << line;
    EXPECT_THAT(content(), HasSubstr(written)) << line;
  }
}

TEST_F(PcsLines, ReportTheirOwnErrorWithANewFile) {
  for (const auto& [line, cause] : std::vector<std::pair<std::string, std::string>>{
           {"constraint location regexp%a rule rack gt", "not a valid rule expression"},
           {"constraint location regexp%a prefers n=much", "invalid score 'much'"},
           {"constraint order A then B", "Resource 'A' does not exist"},
           {"resource defaults set create meta a=1 rule date gt soon", "not an ISO 8601 date"},
           {"property set stonith-enabled=maybe", "'maybe'"},
           {"tag create 1 A", "'1'"}}) {
    EXPECT_EQ(run_as("pcs -f " + path("new.xml") + " " + line), kFailed) << line;
    EXPECT_THAT(last_printed_error().context, HasSubstr(cause)) << line;
    EXPECT_FALSE(std::filesystem::exists(path("new.xml")));
  }
}

TEST_F(PcsLines, GiveTheOptionsOfClonesToTheClone) {
  const std::string before = content();
  for (const auto& [words, id] : std::vector<std::pair<std::string, std::string>>{
           {"promotable meta priority=1 clone-max=2", "db-clone"},
           {"clone own meta clone-max=2 priority=1 op monitor interval=5s", "own"},
           {"promotable meta clone-max=2 promotable=true priority=1", "db-clone"},
           {"meta clone-max=2 priority=1 --clone", "db-clone"},
           {"meta clone-max=2 priority=1 --master", "db-master"},
           {"meta priority=1 master clone-max=2", "db-master"}}) {
    ASSERT_TRUE(write_file(path("cib.xml"), before));
    ASSERT_EQ(run("resource create --force db ocf:none:Missing " + words), kDone) << words;
    EXPECT_THAT(content(), HasSubstr('"' + id + "-meta_attributes-clone-max")) << words;
    EXPECT_THAT(content(), HasSubstr("\"db-meta_attributes-priority")) << words;
    EXPECT_THAT(warnings, Not(HasSubstr("no effect")));
  }
  ASSERT_EQ(run("resource master --force U"), kDone);
  EXPECT_EQ(run("constraint colocation add g with master U-master"), kDone);
  EXPECT_EQ(name_suggestion({"U-clone"}, *cib::Document::parse(content(), ""), "resource enable"),
            "Did you mean 'U-master'?");
}

TEST_F(PcsLines, RefuseACorosyncConfWithoutSettings) {
  for (const char* blank : {"", " \r\n\n", "# totem {\n"}) {
    ASSERT_TRUE(write_file(path("conf"), blank));
    for (const char* line : {"cluster config", "quorum config", "quorum update wait_for_all=1"}) {
      EXPECT_EQ(run_as("pcs --corosync_conf " + path("conf") + " " + line), kFailed) << line;
      EXPECT_THAT(last_printed_error().context, HasSubstr(path("conf") + " is empty"));
    }
    EXPECT_EQ(content("conf"), blank);
  }
}

TEST_F(PcsLines, ExportDescriptionsOldClonesAndNoComments) {
  ASSERT_TRUE(write_file(path("cib.xml"), R"(<cib><configuration><resources><master id="m">
    <primitive id="P" class="ocf" provider="p" type="t" description="my db"/></master></resources>
    <constraints><!-- none --></constraints></configuration></cib>)"));
  ASSERT_EQ(run("resource config --output-format=cmd"), kDone);
  EXPECT_THAT(text, HasSubstr("element description -- P 'my db'\n"));
  EXPECT_THAT(text, HasSubstr("resource promotable --force P m\n"));
  ASSERT_EQ(run("constraint config --output-format=cmd"), kDone);
  EXPECT_EQ(text, "");
}

TEST(RuleAsOneArgument, MayHaveASpaceInADate) {
  const auto rule =
      cib_edit::parse_rule({"date gt 2026-01-31 14:05 and rack eq 1"}, {.nodes = true});
  ASSERT_TRUE(rule) << rule.error().context;
  EXPECT_EQ(rule->parts.size(), 2U);
}

TEST(AgentMetadata, KeepsTheMarksOfUnfencingOnItsWayFromTheAgentHost) {
  agent::AgentInfo info;
  info.actions = {{.name = "on", .automatic = true, .on_target = true}};
  EXPECT_THAT(agent::metadata_xml(info), HasSubstr(R"("on" on_target="1" automatic="1"/>)"));
}

TEST_F(PcsLines, MayHaveTheOptionsOfPcs) {
  for (const auto& [command, option] :
       {std::pair("resource list", "--nodesc"), std::pair("stonith confirm", "--yes"),
        std::pair("quorum unblock", "--yes"), std::pair("cluster stop", "--wait")}) {
    ASSERT_EQ(run(std::string(command) + " --help"), kDone);
    EXPECT_THAT(text, HasSubstr(option)) << command;
  }
}

TEST_F(PcsLines, DeleteAllResourcesOrNone) {
  const std::string before = content();
  EXPECT_EQ(run("resource delete U nope"), kFailed);
  EXPECT_EQ(content(), before);
  ASSERT_EQ(run("resource delete A B g D --no-stop"), kDone);
  for (const char* id : {"\"g\"", "one-clone", "\"t\"", "tagged"}) {
    EXPECT_THAT(content(), Not(HasSubstr(id)));
  }
}

TEST_F(PcsLines, DeleteSeveralResourcesAsOneAfterTheOther) {
  const std::string before = content();
  const auto configuration = [this] { return content().substr(content().find("<configuration")); };
  Strings ids = {"A", "B", "D", "U", "g"};
  do {
    ASSERT_TRUE(write_file(path("cib.xml"), before));
    for (const std::string& id : ids) {
      run("resource delete " + id);  // An earlier deletion may have included it.
    }
    const std::string expected = configuration();
    ASSERT_TRUE(write_file(path("cib.xml"), before));
    ASSERT_EQ(run("resource delete " + join(ids, " ") + " A"), kDone);
    ASSERT_EQ(configuration(), expected) << join(ids, " ");
  } while (std::ranges::next_permutation(ids).found);
}

TEST_F(PcsLines, UngroupTheOnlyMemberOfAClonedGroup) {
  ASSERT_EQ(run("resource ungroup one"), kDone);
  ASSERT_EQ(run("status query resource one-clone get-members"), kDone);
  EXPECT_EQ(text, "D\n");
  EXPECT_THAT(content(), Not(HasSubstr("tagged")));
  ASSERT_EQ(run("resource clone g"), kDone);
  EXPECT_EQ(run("resource ungroup g"), kFailed);
}

TEST_F(PcsLines, WarnWherePcsRequiresForce) {
  ASSERT_EQ(run("constraint order A then B"), kDone);
  EXPECT_THAT(warnings, HasSubstr("members of the group 'g'"));
  ASSERT_EQ(run("resource clone U"), kDone);
  ASSERT_EQ(run("resource update U-clone promotable=true"), kDone);
  EXPECT_THAT(warnings, HasSubstr("'promotable' is not compatible"));
  ASSERT_EQ(run("stonith disable f"), kDone);
  EXPECT_THAT(warnings, HasSubstr("no enabled fence device"));
  ASSERT_EQ(run("stonith enable f"), kDone);
  ASSERT_EQ(run("property set stonith-enabled=false"), kDone);
  ASSERT_EQ(run("stonith delete f"), kDone);
  EXPECT_EQ(warnings, "");
}

TEST_F(PcsLines, AnswerQueriesByExitCode) {
  constexpr int kFalse = 2;
  for (const auto& [query, code, printed] : std::vector<std::tuple<std::string, int, std::string>>{
           {"A exists", kDone, "True\n"},
           {"nope exists", kFalse, "False\n"},
           {"nope is-state started", kFailed, ""},
           {"A is-state started on-node node1 --quiet", kDone, ""},
           {"A is-state started on-node node2", kFalse, "False\n"},
           {"B is-state disabled", kDone, "True\n"},
           {"g is-state started", kFalse, "False\n"},
           {"g is-state started members any", kDone, "True\n"},
           {"C-clone is-state started", kDone, "True\n"},
           {"C is-state started instances all", kFalse, "False\n"},
           {"A is-state started instances all", kFailed, ""},
           {"A is-state dancing", kFailed, ""},
           {"A exists --nonsense", kFailed, ""},
           {"C-clone is-type clone promotable", kFalse, "False\n"},
           {"C-clone get-type", kDone, "clone\n"},
           {"f is-stonith", kDone, "True\n"},
           {"B is-in-group other", kFalse, "False\ng\n"},
           {"D is-in-clone", kDone, "True\none-clone\n"},
           {"g get-members", kDone, "A\nB\n"},
           {"C-clone get-nodes", kDone, "node2\n"},
           {"B get-index-in-group", kDone, "1\n"}}) {
    EXPECT_EQ(run("status query resource " + query), code) << query;
    EXPECT_EQ(text, printed) << query;
  }
}

TEST_F(PcsLines, EditACorosyncConfFile) {
  const std::string pcs = "pcs --corosync_conf " + path("conf") + " ";
  ASSERT_TRUE(write_file(path("conf"), ""));
  ASSERT_EQ(run_as(pcs + "cluster setup --overwrite --no-cluster-uuid -- c n1 addr=192.0.2.1 n2 "
                         "addr=192.0.2.2"),
            kDone);
  ASSERT_EQ(run_as(pcs + "quorum device add -- model net host=q algorithm=lms tls=required"),
            kDone);
  ASSERT_EQ(run_as(pcs + "cluster rename other"), kDone);
  EXPECT_EQ(run_as(pcs + "cluster rename a{b"), kFailed);
  EXPECT_EQ(run_as(pcs + "-f x.xml cluster rename third"), kFailed);
  EXPECT_EQ(run_as(pcs + "cluster node rename-corosync n1 n2"), kFailed);
  ASSERT_EQ(run_as(pcs + "cluster node rename-corosync n1 n3"), kDone);
  for (const char* line : {"host: q", "cluster_name: other", "name: n3"}) {
    EXPECT_THAT(content("conf"), HasSubstr(line));
  }
}

TEST_F(PcsLines, EditABoothFile) {
  const std::string pcs =
      "pcs --booth-conf=" + path("booth") + " --booth-key=" + path("key") + " booth ";
  ASSERT_EQ(run_as(pcs + "setup sites 192.0.2.1 192.0.2.2 arbitrators 192.0.2.3"), kDone);
  ASSERT_EQ(run_as(pcs + "ticket add db"), kDone);
  const std::string before = content("booth");
  ASSERT_EQ(run_as(pcs + "enable-authfile"), kDone);
  EXPECT_EQ(content("booth"), "enable-authfile = yes\n" + before);
  ASSERT_EQ(run_as(pcs + "clean-enable-authfile"), kDone);
  EXPECT_EQ(content("booth"), before);
  ASSERT_EQ(run("booth ticket standby db"), kDone);
  ASSERT_EQ(run("booth ticket cleanup db"), kDone);
  EXPECT_THAT(content(), Not(HasSubstr("ticket_state")));
}

TEST(FutureCreate, PlacesTheGroupAndTheMetaAttributesOfTheClone) {
  using cib_edit::args;
  const auto grouped = cib_edit::parse_create(args("b Dummy group g before a"), true);
  ASSERT_TRUE(grouped);
  EXPECT_EQ(grouped->group + " " + grouped->before, "g a");
  const Strings cloned = args("b Dummy meta x=1 clone meta y=2");
  EXPECT_EQ(cib_edit::parse_create(cloned, true)->clone_meta, (Options{{"y", "2"}}));
  EXPECT_EQ(cib_edit::parse_create(cloned)->clone_meta, Options());
  EXPECT_FALSE(cib_edit::parse_create(args("b Dummy group g clone"), true));
}

TEST(AgentParameters, MayChangeTheirNameAndShouldBeUnique) {
  agent::AgentInfo info;
  info.parameters = {{.name = "host", .required = true, .unique = true},
                     {.name = "old", .deprecated = true, .replaced_with = "host"}};
  const cib::Document cib = test::Cib{.resources = {test::primitive("a").params({{"host", "x"}}),
                                                    test::primitive("b").params({{"host", "y"}})}}
                                .document();
  const auto update = [&](const std::string& line) {
    return cib_edit::update_resource(cib, *cib_edit::parse_create(cib_edit::args(line)), info);
  };
  EXPECT_TRUE(update("b - host= old=z"));
  EXPECT_FALSE(update("b - host="));
  EXPECT_THAT(update("b - host=x")->warnings, testing::ElementsAre(HasSubstr("unique")));
  EXPECT_THAT(update("b - host=y")->warnings, testing::IsEmpty());
}

}  // namespace
}  // namespace mainstay::cli
