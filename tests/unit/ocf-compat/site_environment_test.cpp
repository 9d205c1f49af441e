// SPDX-License-Identifier: Apache-2.0
#include "ocf-compat/site_environment.h"

#include <gtest/gtest.h>

#include "ocf-compat/environment.h"

namespace mainstay::ocf {
namespace {

using Assignments = std::vector<Assignment>;

TEST(SiteEnvironment, ValuesAreReadAsSystemdReadsThem) {
  const std::vector<std::pair<std::string, std::string>> values = {
      {"  plain text \t", "plain text"},
      {"", ""},
      {"a # b", "a # b"},
      {R"("two  words \"quoted\" \n $HOME")", R"(two  words "quoted" \n $HOME)"},
      {R"('a\' "b")", R"(a\b)"},
      {R"(a\ b"c")", R"(a b"c")"},
      {"a\\\nb", "ab"},
      {"\"a\nb\"", "a\nb"},
      {"\"not closed", "not closed"},
      {"ends with\\", "ends with"}};
  for (const auto& [written, value] : values) {
    EXPECT_EQ(parse_environment_file("A=" + written), (Assignments{{1, "A", value}})) << written;
  }
}

TEST(SiteEnvironment, OrdinaryVariationsOfAFileGiveTheSameResult) {
  for (const char* text : {"A=1\n\n# C=3\nB=2\n", "A=1\r\n\r\n; C=3\r\nB=2",
                           "\xEF\xBB\xBF A = 1\nwords\n\t#C=3\nB='2' \n\n"}) {
    EXPECT_EQ(parse_environment_file(text), (Assignments{{1, "A", "1"}, {4, "B", "2"}})) << text;
  }
}

TEST(SiteEnvironment, ShellSyntaxIsNotAName) {
  std::vector<bool> valid;
  for (const Assignment& each : parse_environment_file("export A=1\n1A=1\n=1\nhttps_proxy=1")) {
    valid.push_back(each.has_valid_name());
  }
  EXPECT_EQ(valid, (std::vector{false, false, false, true}));
}

TEST(SiteEnvironment, ASiteCannotReplaceWhatDescribesAnAction) {
  for (const char* name : {"OCF_RESKEY_ip", "OCF_RESOURCE_INSTANCE", "OCF_ROOT", "NOTIFY_SOCKET"}) {
    EXPECT_FALSE(reaches_agents(name)) << name;
  }
  for (const char* name : {"https_proxy", "PCMK_debug", "AWS_PROFILE", "OCF_TRACE_RA"}) {
    EXPECT_TRUE(reaches_agents(name)) << name;
  }
}

}  // namespace
}  // namespace mainstay::ocf
