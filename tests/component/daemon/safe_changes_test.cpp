// SPDX-License-Identifier: Apache-2.0
// Changes that must not lose anything: concurrent writers and incomplete replacements.
#include <fstream>

#include "tests/component/daemon/operator.h"

namespace mainstay {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr int kWriters = 24;

class SafeChanges : public test::Operator {
 protected:
  /// Runs the shell commands `script` with `mainstay` and Pacemaker's tools in the PATH.
  test::Answer shell(const std::string& script) const {
    std::ofstream(path("script")) << "PATH=" MAINSTAY_PROGRAM_DIRECTORY ":" MAINSTAY_TOOLS_DIRECTORY
                                     ":$PATH; cd "
                                  << path("") << "\n"
                                  << script << "\n";
    return call("sh " + path("script"));
  }

  /// Runs `line` for all values of $k at the same time.
  void concurrently(const std::string& line) const {
    const test::Answer answer = shell("for k in $(seq " + std::to_string(kWriters) + "); do { " +
                                      line + " || echo FAILED $k; } & done; wait");
    EXPECT_THAT(answer.text, Not(HasSubstr("FAILED"))) << line;
  }

  int count(const std::string& text) const {
    const std::string cib = type("cluster cib --config");
    int found = 0;
    for (auto at = cib.find(text); at != std::string::npos; at = cib.find(text, at + 1)) {
      ++found;
    }
    return found;
  }
};

TEST_F(SafeChanges, KeepEveryConcurrentWriteToAFile) {
  concurrently("mainstay -f new.xml resource create N$k ocf:heartbeat:Dummy");
  concurrently("CIB_file=new.xml crm_attribute -n a$k -v 1");
  EXPECT_EQ(shell("grep -cE '<primitive |name=.a[0-9]' new.xml; stat -c %a new.xml").text,
            std::to_string(2 * kWriters) + "\n600\n");
}

TEST_F(SafeChanges, RefuseAStaleFileWithEveryScope) {
  type("resource create Old ocf:heartbeat:Dummy --disabled");
  shell(
      "mainstay cluster cib whole.xml; mainstay cib >edited.xml; mainstay cluster cib --config "
      "config.xml; mainstay cluster cib part.xml scope=resources; for n in 1 2 3; do mainstay -f "
      "edited.xml node attribute node1 n=$n; done");
  EXPECT_EQ(shell("stat -c %a whole.xml").text, "600\n");
  type("resource create Later ocf:heartbeat:Dummy --disabled");
  for (const char* push : {"whole.xml --config", "edited.xml --config", "config.xml --config",
                           "whole.xml scope=resources", "part.xml scope=resources"}) {
    refuse("cluster cib-push " + path(push), 1, "has changed since the file was saved");
  }
  EXPECT_EQ(count("<primitive "), 2);
  type("cluster cib-push --force " + path("part.xml scope=resources"));
  EXPECT_EQ(count("<primitive "), 1);
}

TEST_F(SafeChanges, FailAWaitForAPushedResourceThatDoesNotStart) {
  const auto push = [this](const std::string& command) {
    shell("mainstay cluster cib pushed.xml; mainstay -f pushed.xml resource " + command);
    return run("cluster cib-push --config --wait " + path("pushed.xml"));
  };
  const std::string broken = " state=/missing/state";
  EXPECT_EQ(push("create Off ocf:heartbeat:Dummy --disabled" + broken).code, 0);
  EXPECT_THAT(push("create New ocf:heartbeat:Dummy" + broken).text, HasSubstr("New did not start"));
  EXPECT_EQ(push("create Good ocf:heartbeat:Dummy state=" + path("good")).code, 0);
  EXPECT_EQ(push("enable Off").code, 1);
  EXPECT_EQ(push("meta Good is-managed=false target-role=Stopped").code, 1);
  EXPECT_EQ(push("meta Good is-managed=true target-role=Started").code, 0);
  EXPECT_EQ(push("update Good" + broken).code, 1);
  EXPECT_EQ(push("create Db ocf:pacemaker:Stateful state=" + path("db") + " promotable").code, 0);
  EXPECT_THAT(push("create Idle ocf:pacemaker:Stateful state=" + path("idle") +
                   " promotable; mainstay -f pushed.xml constraint location Idle-clone rule"
                   " role=Promoted score=-INFINITY not_defined site")
                  .text,
              HasSubstr("no instance of Idle-clone was promoted"));
}

TEST_F(SafeChanges, EndATransientStandby) {
  EXPECT_EQ(shell("crm_standby -l reboot -v on && mainstay node unstandby").code, 0);
  EXPECT_THAT(type("status nodes"), testing::ContainsRegex("Online: .*node1"));
}

TEST_F(SafeChanges, AddADangerousSettingOnlyIfForced) {
  type("resource create A ocf:heartbeat:Dummy --disabled");
  const std::string hasty = "resource op add A stop timeout=500ms interval=0";
  type("resource op remove A stop");
  refuse(hasty, 1, "Use --force to accept the risk");
  EXPECT_EQ(count("500ms"), 0);
  EXPECT_THAT(type(hasty + " --force"), HasSubstr("Warning: operation"));
  type("resource meta A priority=1");
  EXPECT_EQ(shell("crm_attribute -t op_defaults -n timeout -v 400ms").code, 0);
}

TEST_F(SafeChanges, KeepEveryConcurrentWrite) {
  concurrently("mainstay resource create N$k ocf:heartbeat:Dummy --disabled --group G");
  EXPECT_EQ(count("<primitive "), kWriters);
  type("tag create T G");
  concurrently("mainstay tag update T add N$k");
  EXPECT_EQ(count("<obj_ref "), kWriters + 1);
  concurrently("mainstay node attribute node1 a$k=1");
  EXPECT_EQ(count("name=\"a"), kWriters);
}

TEST_F(SafeChanges, KeepEveryConcurrentWriteOfPacemakersTools) {
  concurrently("crm_attribute -N node1 -n a$k -v 1");
  EXPECT_EQ(count("name=\"a"), kWriters);
  ASSERT_EQ(shell("crm_attribute -n counter -v 0").code, 0);
  concurrently(R"(cibadmin -M -X '<nvpair id="cib-bootstrap-options-counter" value="value++"/>')");
  EXPECT_EQ(count("value=\"" + std::to_string(kWriters) + "\""), 1);
}

TEST_F(SafeChanges, KeepTheMeaningOfConditions) {
  const test::Answer race = shell(R"sh(
    v=0.$(cibadmin -Q | sed -n '1s/.* epoch="\([0-9]*\)".*/\1/p')
    for k in $(seq 8); do
      { mainstay --if-version $v node attribute node1 a$k=1 2>/dev/null; echo $?; } &
    done | sort | tr -d '\n')sh");
  EXPECT_EQ(race.text, "03333333");
  EXPECT_EQ(count("name=\"a"), 1);
  concurrently("mainstay --once key node attribute node1 once$k=1");
  EXPECT_EQ(count("name=\"once"), 1);
}

TEST_F(SafeChanges, KeepWhatOthersChangeWhileASectionIsEdited) {
  type("resource create A ocf:heartbeat:Dummy --disabled");
  std::ofstream(path("editor")) << "mainstay resource create B ocf:heartbeat:Dummy --disabled\n"
                                   "sed -i s/Stopped/stopped/ \"$1\"\n";
  const test::Answer edited = shell("EDITOR='sh editor' mainstay cluster edit scope=resources");
  EXPECT_EQ(edited.code, 0) << edited.text;
  EXPECT_EQ(count("<primitive "), 2);
  EXPECT_EQ(count("\"stopped\""), 1);
}

TEST_F(SafeChanges, RefuseAnEditedFileThatLacksAChangeOfTheCluster) {
  const test::Answer prepared = shell(R"sh(set -e
    for file in equal higher first; do mainstay cluster cib $file.xml; done
    mainstay -f equal.xml node attribute node1 edit=1
    for k in 1 2 3; do CIB_file=higher.xml crm_attribute -N node1 -n edit -v $k; done
    mainstay -f first.xml node attribute node1 acknowledged=1
    mainstay cluster cib-push first.xml)sh");
  ASSERT_EQ(prepared.code, 0) << prepared.text;
  for (const char* file : {"equal.xml", "higher.xml"}) {
    refuse("cluster cib-push " + path(file), 1, "has changed since the file was saved");
    EXPECT_EQ(count("name=\"acknowledged"), 1);
  }
  refuse("cluster cib-push --config " + path("equal.xml"), 1,
         "has changed since the file was saved");
  type("cluster cib-push --config --force " + path("equal.xml"));
  EXPECT_EQ(count("name=\"acknowledged"), 0);
}

TEST_F(SafeChanges, AcceptRepeatedPushesOfOneFile) {
  const test::Answer pushed = shell(R"sh(set -e
    mainstay cluster cib f.xml
    mainstay -f f.xml node attribute node1 a=one
    mainstay -f f.xml node attribute node1 b=one
    mainstay cluster cib-push f.xml
    mainstay -f f.xml node attribute node1 c=one
    mainstay cluster cib-push f.xml
    sed -i s/one/two/ f.xml
    mainstay cluster cib-push f.xml
    mainstay -f f.xml node attribute node1 d=two
    mainstay cluster cib-push f.xml)sh");
  EXPECT_EQ(pushed.code, 0) << pushed.text;
  EXPECT_THAT(pushed.text, Not(HasSubstr("Warning")));
  EXPECT_EQ(count("\"two\""), 4);
}

TEST_F(SafeChanges, RefuseAReplacementThatLacksItsSection) {
  type("resource create A ocf:heartbeat:Dummy --disabled");
  type("cluster cib " + path("whole.xml"));
  const std::string before = type("cluster cib --config");
  std::ofstream(path("empty.xml")) << "<cib epoch='99'><status/></cib>";
  for (const char* line :
       {"mainstay cluster cib-push empty.xml", "mainstay cluster cib-push empty.xml --config",
        "mainstay cluster cib-push empty.xml scope=resources",
        "mainstay cluster cib-push empty.xml diff-against=whole.xml",
        "mainstay cib push --force empty.xml", "cibadmin -R -x empty.xml",
        "cibadmin -R -o resources -x empty.xml", "cibadmin -R -X '<configuration/>'"}) {
    const test::Answer answer = shell(line);
    EXPECT_EQ(answer.code, 1) << line;
    EXPECT_THAT(answer.text, HasSubstr("not present in new CIB")) << line;
    ASSERT_EQ(type("cluster cib --config"), before) << line;
  }
}

TEST_F(SafeChanges, ReplaceOnlyTheScopeOfAWholeCib) {
  type("cluster cib " + path("whole.xml"));
  type("resource create A ocf:heartbeat:Dummy --disabled");
  type("node attribute node1 a=1");
  EXPECT_EQ(shell("cibadmin -R -o resources -x whole.xml").code, 0);
  EXPECT_EQ(count("<primitive "), 0);
  EXPECT_EQ(count("name=\"a"), 1);
}

TEST_F(SafeChanges, RefuseTooManyInstancesOnEveryPath) {
  type("resource create C ocf:heartbeat:Dummy --disabled clone clone-max=77");
  refuse("resource meta C-clone clone-max=10001", 1, "the limit is 10000");
  ASSERT_EQ(
      shell(R"(cibadmin -Q >old.xml; sed 's/value="77"/value="10001"/' old.xml >new.xml)").code, 0);
  for (const char* line :
       {"mainstay cluster cib-push new.xml", "mainstay cluster cib-push new.xml scope=resources",
        "mainstay cluster cib-push new.xml diff-against=old.xml", "cibadmin -R -x new.xml",
        "crm_resource -r C-clone -m -p clone-max -v 10001"}) {
    EXPECT_THAT(shell(line).text, HasSubstr("the limit is 10000")) << line;
  }
  EXPECT_EQ(count("10001"), 0);
}

TEST_F(SafeChanges, AcceptAnInterfaceThatOnlyOtherNodesHave) {
  EXPECT_THAT(type("resource create X ocf:heartbeat:IPaddr2 --disabled ip=10.9.9.9 cidr_netmask=24 "
                   "nic=absent0"),
              HasSubstr("Warning: Validation result from agent:\n  Invalid interface name"));
  refuse("resource update X ip=10.9.9.999", 1, "not valid");
}

/// No command reaches a host: the node's name is known to no API server, and ssh is ruled out.
TEST_F(SafeChanges, AskOnATerminalBeforeTheClusterIsDestroyed) {
  const std::string destroy = "mainstay cluster destroy absent-node --via api";
  const auto on_terminal = [&](const std::string& reply, const std::string& option) {
    return shell("echo " + reply + " | script -qec '" + destroy + option + "' /dev/null").text;
  };
  EXPECT_THAT(on_terminal("n", ""), AllOf(HasSubstr("[y/N]"), Not(HasSubstr("Destroying"))));
  EXPECT_THAT(on_terminal("y", ""), HasSubstr("Destroying"));
  EXPECT_THAT(on_terminal("n", " --yes"), AllOf(Not(HasSubstr("[y/N]")), HasSubstr("Destroying")));
  EXPECT_THAT(shell(destroy + " </dev/null").text,
              AllOf(HasSubstr("Use --yes in scripts"), Not(HasSubstr("Destroying"))));
  EXPECT_THAT(shell(destroy + " --yes </dev/null").text,
              AllOf(HasSubstr("Warning: this stops the cluster"), HasSubstr("Destroying")));
}

}  // namespace
}  // namespace mainstay
