// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:symlink: the link, and other files that have its path.
#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

const Agent kSymlink{
    .provider = "heartbeat",
    .type = "symlink",
    .plugin = "symlink",
    .build =
        [] {
          shell("mkdir /run/s && cd /run/s && echo data >target && chown 1:1 . && chmod 1700 .");
        },
    .look = []() -> nlohmann::json {
      return output_of("find /run/s -printf '%P %y %l %U\\n' | sort");
    },
    .story = {"validate-all", "probe", "start", "monitor", "start", "stop", "monitor", "stop"},
    .common = {{"link", "/run/s/link"}, {"target", "/run/s/target"}},
};

Story with_files(const std::string& command) {
  return {"!cd /run/s; " + command, "probe", "start", "monitor", "stop", "monitor"};
}

const Parameters kBackup = {{"backup_suffix", ".old"}};

const std::vector<Case> kSymlinkCases = {
    {"Plain"},
    {"MissingTarget", {{"target", "/run/s/none"}}},
    {"DirectoryTarget", {{"target", "/run/resource-agents/"}}},
    {"NothingToBackUp", kBackup},
    {"BacksUpAFile", kBackup, with_files("echo own >link; chown 2 link")},
    {"BacksUpADirectory", kBackup, with_files("mkdir link; touch link/file")},
    {"BacksUpAnotherLink", kBackup, with_files("ln -s /etc/passwd link")},
    {"RelativeLinkToTheTarget", {}, with_files("ln -s ../s/target link")},
    {"IndirectLinkToAMissingTarget", {}, with_files("rm target; ln -s target b; ln -s b link")},
    {"Removed", {}, {"start", "monitor", "!rm /run/s/link", "event", "monitor", "stop"}},
    {"Replaced",
     kBackup,
     {"start", "monitor", "!cd /run/s; touch new; mv -T new link", "event", "monitor", "stop"}},
    {"DirectoryRenamed",
     {},
     {"start", "monitor", "!mv /run/s /run/t; mkdir /run/s", "event", "monitor", "stop"}},
    {.name = "FileInTheWay", .story = with_files("touch link"), .ours = {{"stop", 0}}},
    {.name = "LinkInTheWay", .story = with_files("ln -s /etc link"), .ours = {{"stop", 0}}},
    {.name = "LoopInTheWay",
     .story = with_files("ln -s link link"),
     .ours = {{"probe", 5}, {"start", 5}, {"monitor", 5}}},
    {.name = "MissingDirectory",
     .parameters = {{"link", "/run/s/none/link"}},
     .story = {"probe", "start", "stop"},
     .ours = {{"start", 1}}},
    {.name = "NoTarget",
     .parameters = {{"target", ""}},
     .story = {"validate-all", "probe", "start", "stop"},
     .ours = kNothingToStop},
    {.name = "RelativeTarget", .parameters = {{"target", "target"}}, .declined = true},
    {"ServedByBoth",
     kBackup,
     {"!touch /run/s/link", "start", "other:monitor", "other:stop", "monitor", "other:start",
      "monitor", "stop"}},
};

INSTANTIATE_TEST_SUITE_P(Symlink, Parity, ::testing::ValuesIn(all_of(kSymlink, kSymlinkCases)),
                         name_of);
INSTANTIATE_TEST_SUITE_P(Symlink, MetaData, ::testing::Values(&kSymlink));

TEST(Symlink, RemovesTheLinkAfterTheNameOfItsDirectoryLeadsElsewhere) {
  const auto steps = tell_natively(
      kSymlink, {.name = "",
                 .parameters = {{"link", "/run/current/link"}},
                 .story = {"!mkdir /run/t && ln -s s /run/current", "start",
                           "!ln -sfn t /run/current", "probe", "stop", "!test ! -L /run/s/link"}});
  ASSERT_EQ(steps.size(), 3U);
  EXPECT_EQ(steps[1]["code"], 1);
  EXPECT_EQ(steps[2]["code"], 0);
}

TEST(Symlink, RepeatedStartRemovesTheLinkOfTheEarlierStart) {
  const auto steps = tell_natively(
      kSymlink,
      {.name = "",
       .parameters = {{"link", "/run/current/link"}},
       .story = {"!mkdir /run/t && ln -s s /run/current", "start", "!ln -sfn t /run/current",
                 "start", "stop", "!test ! -L /run/s/link && test ! -L /run/t/link"}});
  ASSERT_EQ(steps.size(), 3U);
  EXPECT_EQ(steps[1]["code"], 0);
  EXPECT_EQ(steps[2]["code"], 0);
}

}  // namespace
}  // namespace mainstay::parity
