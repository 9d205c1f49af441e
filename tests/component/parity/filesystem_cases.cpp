// SPDX-License-Identifier: Apache-2.0
// ocf:heartbeat:Filesystem: tmpfs, bind mounts, and filesystems in files and on loop devices.
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <regex>
#include <sstream>

#include "tests/component/parity/parity.h"

namespace mainstay::parity {
namespace {

/// Loop devices are visible to all shards, so each process uses its own label.
const std::string& disk_label() {
  static const std::string label = "parity" + std::to_string(std::random_device()());
  return label;
}

using nlohmann::json;

void build_files() {
  shell("mkdir -p /run/source/below && touch /run/source/file");
  shell("truncate -s 8M /run/disk.img && mkfs.ext4 -q -L " + disk_label() + " /run/disk.img");
}

/// The mounts below /run, by what an administrator sees of them, and the files in them.
json mounts() {
  json seen = json::array();
  const std::string listed = output_of(
      "findmnt -r -n -o TARGET,SOURCE,FSTYPE,VFS-OPTIONS,FS-OPTIONS | grep -v '^/run/netns' | grep "
      "'^/run/'; "
      "find /run/mnt -mindepth 1 -not -name 'lost*found' 2>/dev/null | sort");
  std::istringstream lines(std::regex_replace(listed, std::regex("/dev/loop[0-9]+"), "/dev/loop"));
  for (std::string line; std::getline(lines, line);) {
    seen.push_back(line);
  }
  return seen;
}

const Agent kFilesystem{
    .provider = "heartbeat",
    .type = "Filesystem",
    .plugin = "filesystem",
    .build = build_files,
    .look = mounts,
    .story = {"probe", "stop", "start", "monitor", "start", "probe", "status", "monitor@10",
              "monitor@20", "validate-all", "stop", "monitor", "stop"},
    .common = {{"directory", "/run/mnt"}},
};

Parameters tmpfs(Parameters more = {}) {
  more.try_emplace("device", "tmpfs");
  more.try_emplace("fstype", "tmpfs");
  return more;
}
Parameters bind(Parameters more = {}) {
  more.try_emplace("device", "/run/source");
  more.try_emplace("fstype", "none");
  more.try_emplace("options", "bind");
  return more;
}
Parameters file(Parameters more = {}) {
  more.try_emplace("device", "/run/disk.img");
  more.try_emplace("fstype", "ext4");
  more.try_emplace("options", "loop");
  return more;
}

/// On a loop device, which the story gives back at its end whatever came of it.
Story on_loop(Story story) {
  story.insert(story.begin(), "!ln -s $(losetup -f --show /run/disk.img) /run/disk");
  story.emplace_back("!umount /run/mnt 2>&-; losetup -d $(readlink /run/disk)");
  return story;
}
Parameters disk(Parameters more = {}) {
  more.try_emplace("device", "/run/disk");
  more.try_emplace("fstype", "ext4");
  return more;
}

const Story kLife = {"probe",      "start", "monitor", "monitor@10",
                     "monitor@20", "start", "stop",    "monitor"};

const std::vector<Case> kCases = {
    {"Tmpfs", tmpfs()},
    {"TmpfsWithOptions", tmpfs({{"options", "size=64k,mode=0700,noexec"}})},
    {"TmpfsNamedOtherwise", tmpfs({{"device", "none"}})},
    {"DirectoryIsMade", tmpfs({{"directory", "/run/mnt/deep/er"}})},
    {"SlashesAtTheEnd", tmpfs({{"directory", "/run/mnt///"}})},
    {"DirectoryWithBlank", tmpfs({{"directory", "/run/my mnt"}})},
    {"DirectoryIsALink",
     tmpfs(),
     {"!mkdir /run/real && ln -s real /run/mnt", "probe", "start", "monitor", "start", "stop",
      "monitor"}},
    {"DirectoryIsAFile", tmpfs(), {"!touch /run/mnt", "probe", "start", "monitor", "stop"}},
    {"StatusFileElsewhere", tmpfs({{"statusfile_prefix", "status-"}})},
    {"StatusFileIsRemovedByStop", bind(), {"start", "monitor@20", "stop@20"}},
    {"StatusFileOnReadOnly",
     tmpfs({{"options", "ro"}}),
     {"start", "monitor", "monitor@20", "stop"}},
    {"UnknownDepth", tmpfs(), {"start", "monitor@15", "stop"}},
    {"Bind", bind()},
    {"BindWithOption",
     bind({{"options", "bind,noatime"}}),
     {"start", "monitor", "start", "stop", "monitor"}},
    {"BindOfNothing", bind({{"device", "/run/none"}}), {"probe", "start", "monitor", "stop"}},
    {"BindOfNoType", bind({{"fstype", ""}})},
    {"RecursiveBind",
     bind({{"options", "rbind"}}),
     {"!mount -t tmpfs none /run/source/below", "probe", "start", "monitor", "stop", "monitor"}},
    {"File", file()},
    {"FileReadOnly", file({{"options", "loop,ro"}}), {"start", "monitor", "monitor@10", "stop"}},
    {"FileWithoutType", file({{"fstype", ""}, {"run_fsck", "no"}}), kLife},
    {"FileOfWrongType", file({{"fstype", "vfat"}}), {"probe", "start", "monitor", "stop"}},
    {"FileMissing", file({{"device", "/run/none.img"}}), {"probe", "start", "monitor", "stop"}},
    {"Device", disk(), on_loop(kLife)},
    {"DeviceChecked", disk({{"run_fsck", "force"}}), on_loop(kLife)},
    {"DeviceWithoutType", disk({{"fstype", ""}}), on_loop(kLife)},
    {"DeviceBroken", disk({{"run_fsck", "force"}}),
     on_loop({"!dd if=/dev/zero of=/run/disk bs=1M count=8 2> /dev/null", "probe", "start",
              "monitor", "stop"})},
    {"DeviceMountedTwice", disk(),
     on_loop({"start", "!mkdir /run/other && mount /run/disk /run/other", "monitor", "stop"})},
    {"DeviceMissing", disk({{"device", "/dev/nosuch"}}), {"probe", "monitor", "stop"}},
    {"DeviceAsAClone",
     disk(),
     on_loop({"probe", "start", "monitor", "stop"}),
     {{"clone", "0"}, {"clone-max", "2"}}},
    {"DeviceAsAForcedClone",
     disk({{"force_clones", "true"}}),
     on_loop(kLife),
     {{"clone", "0"}, {"clone-max", "2"}}},
    {"TmpfsAsAClone", tmpfs(), {}, {{"clone", "1"}, {"clone-max", "2"}}},
    {"UnknownType", tmpfs({{"fstype", "nosuchfs"}}), {"probe", "start", "monitor", "stop"}},
    {.name = "NoDevice", .parameters = {{"fstype", "tmpfs"}}, .ours = kNothingToStop},
    {.name = "NoDirectory", .parameters = tmpfs({{"directory", ""}}), .ours = kNothingToStop},
    {"NoDirectoryForADevice", disk({{"directory", ""}}),
     on_loop({"probe", "start", "monitor", "stop"})},
    {.name = "MountBelow",
     .parameters = tmpfs(),
     .story = {"!mkdir -p /run/mnt/below && mount -t tmpfs none /run/mnt/below", "probe", "start",
               "monitor", "stop"},
     .ours = {{"start", 2}}},
    {"MountsOnTop",
     tmpfs(),
     {"start",
      "!mkdir -p /run/mnt/a/b && mount -t tmpfs a /run/mnt/a && mkdir /run/mnt/a/b && "
      "mount -t tmpfs b /run/mnt/a/b",
      "monitor", "stop", "monitor"}},
    {"UnmountedBehindItsBack",
     tmpfs(),
     {"start", "!umount /run/mnt", "monitor", "start", "monitor", "stop"}},
    {"BusyWithAWorkingDirectory",
     tmpfs(),
     {"start", "!cd /run/mnt; sleep 300 > /dev/null 2>&1 & true", "stop", "monitor"}},
    {"BusyWithAFile",
     tmpfs({{"force_unmount", "safe"}}),
     {"start", "!exec 9> /run/mnt/held; sleep 300 > /dev/null 2>&1 & true", "stop", "monitor"}},
    {"BusyAndDeafToTerm",
     tmpfs({{"fast_stop", "yes"}}),
     {"start", "!(trap '' TERM; cd /run/mnt; exec sleep 300) > /dev/null 2>&1 & true", "stop",
      "monitor"}},
    {"BusyAndNobodyToBeEnded",
     tmpfs({{"fast_stop", "yes"}, {"force_unmount", "false"}}),
     {"start", "!cd /run/mnt; sleep 300 > /dev/null 2>&1 & true", "stop", "monitor",
      "!pkill -KILL --ns $$ --nslist net -x sleep"}},
    {"ServedByBoth",
     file(),
     {"start", "other:monitor", "other:stop", "monitor", "other:start", "start", "stop"}},
};

INSTANTIATE_TEST_SUITE_P(Filesystem, Parity, ::testing::ValuesIn(all_of(kFilesystem, kCases)),
                         name_of);
INSTANTIATE_TEST_SUITE_P(Filesystem, MetaData, ::testing::Values(&kFilesystem));

TEST(FilesystemOnTheKernel, LetsABindMountsOptionsChangeThatMountAlone) {
  const json told = tell_natively(kFilesystem, {"",
                                                bind({{"options", "bind,ro"}}),
                                                {"start", "!touch /run/source/still-writable",
                                                 "!! touch /run/mnt/read-only 2>&-", "stop"}});
  ASSERT_TRUE(told.is_array());
  EXPECT_EQ(told[0]["code"], 0);
  EXPECT_EQ(told[1]["code"], 0);
}

/// The exit codes of a story; none: a command in it failed.
std::vector<int> codes_of(const Parameters& parameters, const Story& story) {
  std::vector<int> codes;
  const json told = tell_natively(kFilesystem, {"", parameters, story});
  for (const json& step : told.is_array() ? told : json::array()) {
    codes.push_back(step["code"]);
  }
  return codes;
}

/// Somebody who works in that directory; his number is in /run/NAME.
std::string somebody(const std::string& name, const std::string& directory) {
  return "!(cd " + directory + " && exec sleep 300) > /dev/null 2>&1 & echo $! > /run/" + name +
         "; until [ \"$(readlink /proc/$(cat /run/" + name + ")/cwd)\" = " + directory +
         " ]; do sleep 0.01; done";
}
/// Fails if he was ended. He may be a zombie then, which can be signalled.
std::string still_there(const std::string& name) {
  return "!readlink /proc/$(cat /run/" + name + ")/cwd > /dev/null && kill $(cat /run/" + name +
         ")";
}
std::string gone(const std::string& name) {
  return "!! readlink /proc/$(cat /run/" + name + ")/cwd > /dev/null";
}

TEST(FilesystemOnTheKernel, AMistakeInHowToEndUsersStopsNoStop) {
  for (const auto& [name, value] :
       Parameters{{"signal_delay", "1s"}, {"term_signals", "TREM"}, {"kill_signals", "9 to 5"}}) {
    EXPECT_EQ(
        codes_of(tmpfs({{name, value}}), {"probe", "stop", "start", "validate-all",
                                          "!mkdir -p /run/mnt", "!mount -t tmpfs tmpfs /run/mnt",
                                          somebody("user", "/run/mnt"), "probe", "stop", "probe"}),
        (std::vector<int>{7, 0, 6, 6, 0, 0, 7}))
        << name;
  }
}

/// For the script any mount at the directory is the resource: a stop unmounts what others need.
TEST(FilesystemOnTheKernel, TakesNoOtherMountForItsOwn) {
  const std::string loop = "mount -o loop /run/disk.img /run/mnt";
  const std::string other_bind = "mount --bind /run/source/below /run/mnt";
  const std::string other_tmpfs = "mount -t tmpfs other /run/mnt";
  for (const auto& [parameters, other] : std::vector<std::pair<Parameters, std::string>>{
           {tmpfs(), loop},
           {tmpfs(),
            "mount -t overlay -o lowerdir=/run/"
            "source:/run/mnt none /run/mnt"},
           {bind(), other_tmpfs},
           {bind(), other_bind},
           {file(), other_tmpfs},
           {file({{"device", "/run/2.img"}}), loop},
           {disk({{"device", "/run/2"}}), loop},
           {disk({{"device", "/run/2"}}), other_tmpfs}}) {
    EXPECT_EQ(codes_of(parameters,
                       {"!truncate -s 8M /run/2.img && mkfs.ext4 -q /run/2.img && mkdir /run/mnt",
                        "!ln -s $(losetup -f --show /run/2.img) /run/2", "!" + other, "probe",
                        "start", "stop", "!umount /run/mnt", "start", "probe", "stop",
                        "!losetup -d $(readlink /run/2)"}),
              (std::vector<int>{7, 1, 0, 0, 0, 0}))
        << json(parameters) << " " << other;
  }
}

TEST(FilesystemOnTheKernel, KnowsItsMountByEveryNameOfTheDevice) {
  const std::string made = "!ln -s source /run/alias && mkdir /run/mnt";
  const Story probe = {"!ln -s $(losetup -f --show /run/disk.img) /run/disk && mkdir /run/mnt",
                       "!mount /run/disk /run/mnt", "probe",
                       "!umount /run/mnt; losetup -d $(readlink /run/disk)"};
  EXPECT_EQ(codes_of(disk({{"device", "/run/disk"}}), probe), std::vector<int>{0});
  EXPECT_EQ(codes_of(disk({{"device", "LABEL=" + disk_label()}}), probe), std::vector<int>{0});
  EXPECT_EQ(codes_of(bind({{"device", "/run/alias/"}}),
                     {made, "!mount --bind /run/source /run/mnt", "probe"}),
            std::vector<int>{0});
  EXPECT_EQ(codes_of(bind({{"device", "/run/source/below"}}),
                     {made, "!mount --bind /run/source/below /run/mnt", "!rmdir /run/source/below",
                      "probe", "stop", "probe"}),
            (std::vector<int>{0, 0, 7}));
}

/// /run/disk, /run/image and /run/tree lead to one filesystem. /run/next leads to `next`.
Story with_links(const std::string& next, Story story) {
  story.insert(
      story.begin(),
      {"!" + next + " && ln -s $(losetup -f --show /run/next.img) /run/next",
       "!ln -s $(losetup -f --show /run/disk.img) /run/first && cp -P /run/first /run/disk",
       "!ln -s disk.img /run/image && ln -s source /run/tree && mkdir -p /run/mnt"});
  story.insert(story.end(), {"!losetup -d $(readlink /run/first) $(readlink /run/next)",
                             "!! findmnt -n -o TARGET | grep -E '/run/(mnt|real|renamed)'"});
  return story;
}
const std::string kSnapshot = "cp /run/disk.img /run/next.img";
const std::string kOtherFilesystem = "truncate -s 8M /run/next.img && mkfs.ext4 -q /run/next.img";
const std::string kMoveLinks =
    "!cp -P --remove-destination /run/next /run/disk && ln -sfn next.img /run/image && "
    "ln -sfn source/below /run/tree";

TEST(FilesystemOnTheKernel, UnmountsAfterTheNameOfTheDeviceHasChanged) {
  for (const Parameters& parameters :
       {disk(), file({{"device", "/run/image"}}), bind({{"device", "/run/tree"}})}) {
    for (const std::string& change :
         {kMoveLinks, std::string("!rm /run/disk /run/image /run/tree")}) {
      EXPECT_EQ(
          codes_of(parameters, with_links(kOtherFilesystem, {"start", change, "new-executor",
                                                             "probe", "monitor", "stop", "probe"})),
          (std::vector<int>{0, 0, 0, 0, 7}))
          << json(parameters) << " " << change;
    }
  }
}

TEST(FilesystemOnTheKernel, UnmountsAfterTheLabelHasMoved) {
  EXPECT_EQ(
      codes_of(disk({{"device", "LABEL=" + disk_label()}}),
               with_links(kOtherFilesystem,
                          {"start", "!e2label /run/disk old && e2label /run/next " + disk_label(),
                           "monitor", "stop", "probe"})),
      (std::vector<int>{0, 0, 0, 7}));
}

TEST(FilesystemOnTheKernel, UnmountsAMountOfTheScriptAfterTheLinkHasMoved) {
  EXPECT_EQ(
      codes_of(disk(), with_links(kOtherFilesystem, {"probe", "other:start", kMoveLinks, "stop"})),
      (std::vector<int>{7, 0, 0}));
  EXPECT_EQ(codes_of(disk(), with_links(kSnapshot, {"other:start", kMoveLinks, "start", "stop"})),
            (std::vector<int>{0, 1, 0}));
  EXPECT_EQ(codes_of(disk(), with_links(kSnapshot, {"other:start", kMoveLinks, "probe", "stop"})),
            (std::vector<int>{0, 0, 0}));
}

TEST(FilesystemOnTheKernel, UnmountsAfterTheNameOfTheDirectoryHasChanged) {
  for (const char* change :
       {"!ln -sfn source /run/place", "!rm /run/place", "!mv /run/real /run/renamed"}) {
    EXPECT_EQ(codes_of(disk({{"directory", "/run/place/mnt"}}),
                       with_links(kOtherFilesystem, {"!mkdir /run/real && ln -s real /run/place",
                                                     "start", change, "probe", "stop", "probe"})),
              (std::vector<int>{0, 0, 0, 7}))
        << change;
  }
}

TEST(FilesystemOnTheKernel, LeavesTheMountThatHasReplacedItsOwn) {
  EXPECT_EQ(codes_of(disk(), with_links(kOtherFilesystem,
                                        {"start", "!umount /run/mnt && mount /run/next /run/mnt",
                                         "monitor", "stop", "stop", "!umount /run/mnt"})),
            (std::vector<int>{0, 7, 0, 0}));
}

/// The script ends everybody on the filesystem that the directory belongs to.
TEST(FilesystemOnTheKernel, EndsOnlyUsersOfABindMount) {
  EXPECT_EQ(codes_of(bind(), {"start", somebody("neighbour", "/run/source/below"),
                              somebody("user", "/run/mnt/below"), "stop", "monitor",
                              still_there("neighbour"), gone("user")}),
            (std::vector<int>{0, 0, 7}));
}

/// As a service with PrivateTmp= has it.
TEST(FilesystemOnTheKernel, EndsUsersInMountNamespacesOfTheirOwn) {
  const std::string apart =
      "!unshare -m --propagation slave sh -c 'cd /run/mnt; exec sleep 300' > /dev/null 2>&1 & "
      "echo $! > /run/user; "
      "until [ \"$(readlink /proc/$(cat /run/user)/cwd)\" = /run/mnt ]; do sleep 0.01; done";
  for (const Parameters& parameters : {bind(), tmpfs()}) {
    EXPECT_EQ(codes_of(parameters, {"!mount --make-shared /run", "start", apart, "stop", "monitor",
                                    gone("user")}),
              (std::vector<int>{0, 0, 7}))
        << json(parameters);
  }
}

/// Another node may mount the device only when this kernel has released it.
TEST(FilesystemOnTheKernel, ReleasesTheDeviceOfAFilesystemThatHasNoMountPoint) {
  if (!has_filesystem("btrfs") || !missing_program({"mkfs.btrfs"}).empty()) {
    GTEST_SKIP() << "btrfs is missing";
  }
  const std::string apart =
      "!unshare -m --propagation private sh -c 'cd /run/mnt/inner; exec sleep 300' >&- 2>&- & "
      "echo $! > /run/user; "
      "until [ \"$(readlink /proc/$(cat /run/user)/cwd)\" = /run/mnt/inner ]; do sleep 0.01; done";
  const std::string is_free =
      "!python3 -c 'import os; os.open(\"/run/disk\", os.O_RDONLY | os.O_EXCL)'";
  for (const auto& [type, make_inner] :
       Parameters{{"ext4", "mkdir"}, {"btrfs", "btrfs -q subvolume create"}}) {
    for (const auto& [user, unmount] :
         Parameters{{somebody("user", "/run/mnt/inner"), "!umount -l /run/mnt"},
                    {apart, "!umount /run/mnt"}}) {
      Story story = on_loop({"start", "!" + make_inner + " /run/mnt/inner", user,
                             somebody("neighbor", "/run/source"), unmount, "new-executor", "probe",
                             "stop", is_free, gone("user"), still_there("neighbor"), "probe"});
      story.insert(story.begin(), "!rm /run/disk.img && truncate -s 128M /run/disk.img && mkfs." +
                                      type + " -q /run/disk.img > /dev/null");
      EXPECT_EQ(codes_of(disk({{"fstype", type}}), story), (std::vector<int>{0, 1, 0, 7}))
          << type << " " << unmount;
    }
  }
}

TEST(FilesystemOnTheKernel, StopsWhatWasMountedTwice) {
  EXPECT_EQ(
      codes_of(tmpfs(), {"start", "!mount -t tmpfs tmpfs /run/mnt", "monitor", "stop", "monitor"}),
      (std::vector<int>{0, 0, 0, 7}));
}

TEST(FilesystemOnTheKernel, EndsNobodyOnWhatCoversTheMount) {
  EXPECT_EQ(codes_of(tmpfs(),
                     {"start", somebody("user", "/run/mnt"), "!mount --bind /run/source /run/mnt",
                      somebody("neighbour", "/run/source/below"), "monitor", "stop", "monitor",
                      still_there("neighbour")}),
            (std::vector<int>{0, 1, 0, 7}));
  EXPECT_EQ(codes_of(tmpfs({{"directory", "/run/top/mnt"}}),
                     {"start", somebody("user", "/run/top/mnt"),
                      "!mkdir /run/source/mnt && mount --bind /run/source /run/top",
                      somebody("neighbour", "/run/source/mnt"), "stop", still_there("neighbour"),
                      "!umount /run/top", "stop", "monitor"}),
            (std::vector<int>{0, 1, 0, 7}));
}

TEST(FilesystemOnTheKernel, FindsADeviceByItsLabel) {
  const json told =
      tell_natively(kFilesystem, {"", disk({{"device", "LABEL=" + disk_label()}}),
                                  on_loop({"start", "monitor", "monitor@10", "stop", "monitor"})});
  ASSERT_TRUE(told.is_array());
  EXPECT_EQ(told[0]["code"], 0) << told[0].dump();
  EXPECT_EQ(told[2]["code"], 0);
  EXPECT_EQ(told[3]["code"], 0);
  EXPECT_EQ(told[4]["code"], 7);
}

}  // namespace
}  // namespace mainstay::parity
