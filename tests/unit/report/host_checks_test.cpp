// SPDX-License-Identifier: Apache-2.0
#include "core/operations/host_checks.h"

#include <gmock/gmock.h>

#include "core/base/json.h"

namespace mainstay::operations {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

Strings host_problems(const Findings& findings) {
  Strings lines;
  for (const Finding& finding : findings) {
    EXPECT_FALSE(finding.remedy.empty());
    lines.push_back(finding.problem);
  }
  return lines;
}

class HostChecks : public testing::Test {
 protected:
  HostChecks() {
    const std::map<std::string, Strings> names = {
        {"n1", {"10.0.0.1"}}, {"n2", {"10.0.0.2"}}, {"n3", {"10.0.0.3"}}};
    for (const auto& [name, addresses] : names) {
      hosts_[name] = {.host_name = name + ".example.org",
                      .version = "0.3.0",
                      .corosync_version = "3.1.7",
                      .began_ms = 10'100,
                      .ended_ms = 10'200,
                      .own_addresses = addresses,
                      .nodes = names,
                      .link_addresses = names,
                      .conf_digest = "conf",
                      .key_digest = "secret"};
      hosts_[name].starts_at_boot = true;
    }
  }

  Hosts hosts_;
  CorosyncLinks links_ = {{0, 5405, {{"n1", "n1"}, {"n2", "n2"}, {"n3", "n3"}}}};
};

TEST_F(HostChecks, FindNothingOnEqualHosts) {
  for (const Findings& findings :
       {check_versions(hosts_), check_names(hosts_, links_), check_clocks(hosts_, 10'000, 10'300),
        check_free_ports(hosts_, links_), check_corosync_files(hosts_, "n1", true),
        check_start_at_boot(hosts_, false)}) {
    EXPECT_THAT(host_problems(findings), IsEmpty());
  }
}

TEST_F(HostChecks, NameTheNodeThatResolvesALinkAddressWrongly) {
  hosts_["n1"].link_addresses["n2"] = {"10.0.0.9"};
  hosts_["n3"].link_addresses["n3"] = {};
  EXPECT_THAT(host_problems(check_names(hosts_, links_)),
              ElementsAre(HasSubstr("n1 uses 10.0.0.9 as the address of n2"),
                          HasSubstr("n3 cannot resolve 'n3'")));
  EXPECT_EQ(bound_links(hosts_, links_)[0].addresses,
            (Options{{"n1", "10.0.0.1"}, {"n2", "10.0.0.2"}}));
}

TEST_F(HostChecks, RecommendTheStartAtBootOnlyIfItIsSafe) {
  EXPECT_THAT(host_problems(check_start_at_boot(hosts_, true)), ElementsAre(HasSubstr("in turn")));
  for (auto& [name, facts] : hosts_) {
    facts.starts_at_boot = false;
  }
  EXPECT_THAT(check_start_at_boot(hosts_, true), IsEmpty());
  const Findings missing = check_start_at_boot(hosts_, false);
  ASSERT_THAT(host_problems(missing), ElementsAre(HasSubstr("does not start at boot")));
  EXPECT_EQ(missing.front().severity, Severity::notice);
}

TEST_F(HostChecks, ASlowQueryIsNoClockSkew) {
  EXPECT_THAT(check_clocks(hosts_, 0, 60'000), IsEmpty());
  hosts_["n2"].began_ms -= 5000;
  hosts_["n2"].ended_ms -= 5000;
  EXPECT_THAT(host_problems(check_clocks(hosts_, 10'000, 10'300)),
              ElementsAre("the clock of n2 is at least 4.9 s behind the local clock"));
}

TEST_F(HostChecks, PortsAreJudgedForEachDirection) {
  hosts_.erase("n3");
  EXPECT_THAT(
      host_problems(check_ports(bound_links(hosts_, links_),
                                {{"10.0.0.1", "10.0.0.2", 5405}, {"10.0.0.2", "10.0.0.1", 5406}})),
      ElementsAre("n1 (10.0.0.1) receives nothing from n2 (10.0.0.2) on UDP port 5405 (link 0)"));
}

TEST_F(HostChecks, TheMinorityHasTheWrongKeyAndNoDigestIsShown) {
  hosts_["n1"].key_digest = "other";
  const CheckReport report{.findings = check_corosync_files(hosts_, "n1", true)};
  EXPECT_THAT(host_problems(report.findings),
              ElementsAre("the corosync key on n1 differs from that on n2, n3"));
  EXPECT_THAT(check_text(report) + check_json(report), Not(HasSubstr("secret")));
  EXPECT_THAT(check_corosync_files(hosts_, "n1", false), IsEmpty());
}

TEST_F(HostChecks, FactsSurviveTheWireAndMalformedOnesAreErrors) {
  EXPECT_EQ(to_wire(*from_wire<HostFacts>(to_wire(hosts_["n1"]))), to_wire(hosts_["n1"]));
  for (const char* wrong : {"", "[]", "{}", R"({"received":[{"from":1}]})"}) {
    EXPECT_FALSE(from_wire<PortFacts>(wrong)) << wrong;
  }
}

TEST_F(HostChecks, TextOfANodeCannotControlTheTerminal) {
  hosts_["n2"].host_name = "x\033[2J\nok";
  const CheckReport report{.findings = check_names(hosts_, links_),
                           .skipped = {{Check::agents, "No CIB"}}};
  EXPECT_THAT(check_text(report), AllOf(HasSubstr("x?[2J\\nok"), HasSubstr("0 errors, 1 warning\n"),
                                        HasSubstr("skipped  agents         No CIB")));
  EXPECT_EQ(parse_json(check_json(report))["findings"][0]["node"], "n2");
}

}  // namespace
}  // namespace mainstay::operations
