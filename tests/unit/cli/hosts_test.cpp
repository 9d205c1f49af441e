// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <numeric>
#include <sstream>

#include "core/base/process.h"
#include "core/hosts/backup.h"
#include "core/hosts/cluster.h"
#include "core/hosts/import.h"
#include "core/hosts/verbs.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

using testing::ElementsAre;

std::string text_of(const NodeCommand& order) {
  return order.verb + (order.arguments.empty() ? "" : " " + join(order.arguments, " "));
}

std::string text_of(const HostAction& action) {
  if (const auto* const file = std::get_if<HostFile>(&action)) {
    return "write " + file->label;
  }
  return text_of(std::get<NodeCommand>(action));
}

/// "node3: what is done there", a line for each step.
Strings story(const Procedure& procedure) {
  Strings lines;
  for (const HostStep& step : procedure) {
    lines.push_back(join(step.hosts, " ") + ": " + text_of(step.action));
  }
  return lines;
}

const HostFile kConf{"corosync.conf", "/etc/corosync/corosync.conf", 0644, "totem {\n}\n"};

TEST(Hosts, OneThatComesHasTheKeyBeforeTheOthersHearOfIt) {
  Strings steps = story(add_node("node3", {"node1", "node2"}, {{"key", "/key", 0400, "secret"}},
                                 kConf, {.start = true}));
  steps.erase(steps.begin());  // what it had of another cluster
  EXPECT_THAT(steps, ElementsAre("node3: write key", "node1 node2 node3: write corosync.conf",
                                 "node1: reload-corosync", ": ", "node3: start"));
}

TEST(Hosts, OneThatLeavesIsStoppedBeforeItIsForgotten) {
  const Procedure procedure = remove_nodes({"it's 3"}, {"node1", "node2"}, kConf, true);
  EXPECT_THAT(procedure.front().hosts, ElementsAre("it's 3"));
  EXPECT_TRUE(procedure.front().may_fail);
  EXPECT_THAT(procedure.back().hosts, ElementsAre("node1"));
  const auto script = command_for(std::get<NodeCommand>(procedure.back().action));
  ASSERT_TRUE(script);
  EXPECT_EQ(script->back(), "it's 3");
}

TEST(Hosts, KeepTheirConfigurationAsideBeforeARestore) {
  EXPECT_THAT(story(restore_cluster({"node1", "node2"}, {kConf})),
              ElementsAre("node1 node2: keep-cib-aside", "node1 node2: write corosync.conf",
                          "node1 node2: end-procedure", ": "));
}

/// Everything that procedures ask for can be done, and asked for from another host.
TEST(Hosts, KnowAllOrders) {
  const Strings hosts = {"node1", "node2"};
  for (const Procedure& procedure :
       {set_up_cluster(hosts, {}, {.start = true, .enable = true}), stop_cluster(hosts),
        disable_cluster(hosts), start_alone("node1"), restore_cluster(hosts, {}),
        remove_nodes({"node3"}, hosts, kConf, true), take_over_checks(hosts), stop_pacemaker(hosts),
        start_mainstay(hosts, kConf)}) {
    for (const HostStep& step : procedure) {
      const auto* const order = std::get_if<NodeCommand>(&step.action);
      if (order == nullptr || step.hosts.empty()) {
        continue;
      }
      EXPECT_TRUE(command_for(*order)) << order->verb;
      const auto text = encode(step.action);
      ASSERT_TRUE(text);
      const auto read = decode_host_action(*text);
      ASSERT_TRUE(read);
      EXPECT_EQ(text_of(std::get<NodeCommand>(*read)), text_of(*order));
    }
  }
}

TEST(Hosts, TakeTheFilesOfAClusterAndNoOthers) {
  std::string key(256, ' ');
  std::iota(key.begin(), key.end(), '\0');
  const auto text = encode(HostFile{"corosync authkey", "/etc/corosync/authkey", 0400, key});
  ASSERT_TRUE(text);
  const auto read = decode_host_action(*text);
  ASSERT_TRUE(read) << read.error().context;
  EXPECT_EQ(std::get<HostFile>(*read).content, key);
  EXPECT_EQ(std::get<HostFile>(*read).path, "/etc/corosync/authkey");
  EXPECT_FALSE(encode(HostFile{"corosync authkey", "/etc/shadow", 0400, key}));
  for (const char* wrong :
       {"", "{}", R"({"verb":"start"})", R"({"file":"/etc/shadow","content":""})",
        "{\"file\":\"cib.xml\",\"content\":\"\u20ac\"}"}) {
    EXPECT_FALSE(decode_host_action(wrong)) << wrong;
  }
  EXPECT_FALSE(command_for({"rm -rf /"}));
  EXPECT_FALSE(command_for({"start", {"too", "much"}}));
}

TEST(Hosts, TellWhatBecameOfAnOrder) {
  const auto read = decode_host_outcome(encode(HostOutcome{3, "\xff\n", "no"}));
  ASSERT_TRUE(read);
  EXPECT_EQ(read->exit_status, 3);
  EXPECT_EQ(read->output, "\xff\n");
}

/// The list of known hosts after an order, which is done in a directory of the test's.
std::string list_after(const NodeCommand& order, const std::string& list) {
  std::string directory = (std::filesystem::temp_directory_path() / "hosts-XXXXXX").string();
  EXPECT_NE(::mkdtemp(directory.data()), nullptr);
  std::ofstream(directory + "/known-hosts") << list;
  Strings command = command_for(order).value();
  const std::string usual = "cd /var/lib/mainstay ";
  command[2].replace(command[2].find(usual), usual.size(), "cd " + directory + " ");
  EXPECT_EQ(run_attached(command).value(), 0);
  std::ostringstream after;
  after << std::ifstream(directory + "/known-hosts").rdbuf();
  std::filesystem::remove_all(directory);
  return after.str();
}

TEST(Hosts, OneGetsANewKeyWithoutAGap) {
  const Strings steps = story(renew_key({"node1", "node2"}, "node1", "old", "new"));
  EXPECT_THAT(steps, ElementsAre("node1 node2: accept-second-key old new", "node1: use-next-key",
                                 "node1 node2: accept-only-key new"));
  const std::string both = "# Hosts\nnode1 old\nnode1 new\nnode2 other\n";
  const NodeCommand second{"accept-second-key", {"old", "new"}};
  EXPECT_EQ(list_after(second, "# Hosts\nnode1 old\nnode2 other\n"), both);
  EXPECT_EQ(list_after(second, both), both);
  EXPECT_EQ(list_after({"accept-only-key", {"new"}}, both), "# Hosts\nnode1 new\nnode2 other\n");
}

TEST(Hosts, AddedHostsReplaceNoKey) {
  const NodeCommand add{"add-known-hosts", {"# Hosts\nnode1 new\nnode2 a [::1]:2225\nnode2 b\n"}};
  const std::string all = "# Hosts\nnode1 old\nnode2 a [::1]:2225\nnode2 b\n";
  EXPECT_EQ(list_after(add, "# Hosts\nnode1 old\n"), all);
  EXPECT_EQ(list_after(add, all), all);
}

TEST(Hosts, PassATimeAsOneArgumentAndExitAsJournalctlDid) {
  std::string directory = (std::filesystem::temp_directory_path() / "hosts-XXXXXX").string();
  ASSERT_NE(::mkdtemp(directory.data()), nullptr);
  std::ofstream(directory + "/journalctl") << "#!/bin/sh\nprintf '[%s]' \"$@\"; echo; exit 3\n";
  std::filesystem::permissions(directory + "/journalctl", std::filesystem::perms::owner_all);
  const auto result =
      run_process({.arguments = command_for({"journal", {"1 o'clock; $(id)", ""}}).value(),
                   .search_path = true,
                   .environment = Strings{"PATH=" + directory + ":/usr/bin:/bin"}});
  std::filesystem::remove_all(directory);
  EXPECT_THAT(result.value().output, testing::EndsWith("[--since][1 o'clock; $(id)]\n"));
  EXPECT_EQ(result->exit_status, 3);
}

TEST(Hosts, CannotOrderTheVerbsThatAreForThisHostAlone) {
  EXPECT_FALSE(command_for({"write-file", {"/etc/shadow", "0600", "0"}}));
  EXPECT_FALSE(command_for({"qnetd-destroy"}));
}

TEST(Hosts, LogWhatAnOrderChanges) {
  EXPECT_EQ(audited_action_of(NodeCommand{"stop-manager"}), "stop-manager");
  EXPECT_EQ(audited_action_of(kConf), "write corosync.conf");
  EXPECT_EQ(audited_action_of(NodeCommand{"show-conf"}), "");
}

TEST(Hosts, AReportHasNoPasswords) {
  auto cib = cib_edit::two_nodes();
  cib_edit::must_apply(
      cib,
      cib_edit::create(
          cib, "ipmi stonith:fence_ipmilan ip=10.0.0.3 passwd=one Password=two unheard_of=three",
          false));
  std::vector<cib::MaskedValue> masked;
  const std::string text = without_secrets(cib, masked);
  EXPECT_EQ(masked.size(), 3U);
  EXPECT_THAT(text, testing::HasSubstr("name=\"ip\" value=\"10.0.0.3\""));
  EXPECT_THAT(text, testing::Not(testing::ContainsRegex("\"(one|two|three)\"")));
}

}  // namespace
}  // namespace mainstay::cli
