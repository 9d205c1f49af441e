// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster …`, `host`, `pcsd`, `status` and `quorum`: most of them ask more than a CIB.
#include <algorithm>
#include <array>

#include "core/cib_edit/cib_changes.h"
#include "core/cib_edit/nodes.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/report/status/mon_view.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> upgrade_cib(const Snapshot& at, const CommandArgs& /*asked*/) {
  auto change = cib_edit::change_for(at.cib, {.kind = cib_edit::CibTask::Kind::upgrade});
  if (change) {
    change->messages.emplace_back("Cluster CIB has been upgraded to latest version");
  }
  return answer(std::move(change));
}

constexpr OptionSpec kVia = {"--via",
                             "Reach other hosts by their gate or over ssh: gate, ssh; by the gate "
                             "where its key is known, unless given"};
constexpr OptionSpec kOtherConf = {"--corosync_conf",
                                   "Work on this file instead of the hosts' own"};
constexpr auto kSetupSwitches = std::to_array<OptionSpec>({
    {"--name", "The cluster's name, if it is not the first word"},
    {"--profile", "How fast a lost node is detected: default, fast"},
    {"--local", "Write the files of this host only", OptionSpec::Kind::flag},
    {"--start", "Start the cluster afterwards", OptionSpec::Kind::flag},
    {"--enable", "Start the cluster at boot", OptionSpec::Kind::flag},
    {"--no-keys-sync", "Send no key: the hosts have been given one", OptionSpec::Kind::flag},
    {"--no-cluster-uuid", "Give the cluster no id", OptionSpec::Kind::flag},
    {"--overwrite", "Replace the file of --corosync_conf", OptionSpec::Kind::flag},
    kOtherConf,
    kVia,
});
constexpr auto kAddSwitches = std::to_array<OptionSpec>({
    {"--start", "Start the cluster there afterwards", OptionSpec::Kind::flag},
    {"--enable", "Start the cluster there at boot", OptionSpec::Kind::flag},
    kNoWatchdogValidation,
    kSkipOffline,
});
constexpr OptionSpec kYes = {"--yes", "Do not ask for confirmation on a terminal",
                             OptionSpec::Kind::flag};
constexpr std::array kRemoveSwitches = {kSkipOffline, kYes};
constexpr std::array kChangeConfSwitches = {kOtherConf, kSkipOffline};
constexpr std::array kShowConfSwitches = {kOutputFormat, kOtherConf};
constexpr std::array kOfOtherConf = {kOtherConf};

Result<CommandResult> add_guest(const Snapshot& at, const CommandArgs& asked) {
  return answer(cib_edit::add_guest_node(at.cib, asked.words));
}
Result<CommandResult> remove_guest(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.size() == 1
             ? answer(cib_edit::remove_guest_node(at.cib, asked.words[0]))
             : usage_error("wants the name, address or resource of a guest node");
}
Result<CommandResult> remove_remote(const Snapshot& at, const CommandArgs& asked) {
  return asked.words.size() == 1 ? answer(cib_edit::remove_remote_node(at.cib, asked.words[0]))
                                 : usage_error("wants the name or address of a remote node");
}
Result<CommandResult> clear_node(const Snapshot& at, const CommandArgs& asked) {
  if (asked.words.size() != 1) {
    return usage_error("cluster node clear wants the name of a node");
  }
  const std::string& name = asked.words[0];
  const auto is_it = [&name](const model::Node& node) { return node.name == name; };
  if (at.cluster && std::ranges::any_of(at.cluster->view.configured, is_it)) {
    return fail(Errc::conflict, "node '" + name +
                                    "' seems to be still in the cluster; this command is for "
                                    "nodes that have been removed: mainstay cluster node remove");
  }
  const Status safe = asked.force ? Done{} : cib_edit::check_node_removal(at.cib, name, at.now);
  return safe ? Result<CommandResult>(cib_edit::forget_node(at.cib, name)) : safe.error();
}

constexpr auto kClusterNodeCommands = std::to_array<Command>({
    {.names = "add",
     .text = "Take a host into the cluster",
     .words = "NODE [addr=ADDRESS]… [device=PATH]… [watchdog=PATH]: the latter two for sbd",
     .switches = kAddSwitches,
     .can_wait = true},
    {"remove,delete", "Stop the cluster on nodes and take them out of it", "NODE [NODE]…", nullptr,
     kRemoveSwitches},
    {"clear", "Forget a node that is no longer of the cluster", "NODE", clear_node},
    {"add-remote", "Configure a remote node; nothing runs there yet",
     "NODE [ADDRESS] [NAME=VALUE]… [op OPERATION NAME=VALUE…]… [meta NAME=VALUE…]", nullptr,
     kOfReached, true},
    {"remove-remote,delete-remote", "Take it out", "NODE|ADDRESS", remove_remote, kOfReached},
    {"add-guest", "Configure a resource as a guest node; nothing runs there yet",
     "NODE RESOURCE [remote-addr=ADDRESS] [remote-port=PORT] [remote-connect-timeout=DURATION]",
     add_guest, kOfReached, true},
    {"remove-guest,delete-guest", "Make it a plain resource again", "NODE|ADDRESS|RESOURCE",
     remove_guest, kOfReached, true},
});
constexpr auto kAllHosts = std::to_array<OptionSpec>(
    {{"--all", "All nodes of the cluster", OptionSpec::Kind::flag}, kVia});
constexpr auto kStopSwitches = std::to_array<OptionSpec>({kAllHosts[0], kVia, kYes});
constexpr auto kAuthSwitches = std::to_array<OptionSpec>({
    {"-u", "User of those hosts: hacluster, unless it is root"},
    {"-p", "The password; without it you are asked for it"},
    {"--password-file", "The first line is the password; \"-\": of stdin"},
    {"--code", "What 'mainstay host invite' has printed on that host, instead of a password"},
    {"--replace", "Accept another key than the known one: they were installed anew",
     OptionSpec::Kind::flag},
});

constexpr auto kConfigOnly = std::to_array<OptionSpec>(
    {{"--config", "The configuration alone, whatever its version", OptionSpec::Kind::flag}});
constexpr auto kVerifyAll =
    std::to_array<OptionSpec>({{"--full", "All is told anyhow", OptionSpec::Kind::flag}});

constexpr auto kReportSwitches = std::to_array<OptionSpec>({
    {"--from", R"(Logs from this moment on: "2026-01-31 14:05"; the last day unless given)"},
    {"--to", "Logs until this moment"},
    {"--overwrite", "Replace the archive", OptionSpec::Kind::flag},
});

constexpr auto kClusterConfigCommands = std::to_array<Command>({
    {.names = "show",
     .text = "Show the cluster's name, nodes and options",
     .switches = kShowConfSwitches},
    {"update", "Change options on all nodes",
     "[transport NAME=VALUE…] [compression NAME=VALUE…] [crypto NAME=VALUE…] [totem NAME=VALUE…]; "
     "an empty VALUE removes",
     nullptr, kChangeConfSwitches},
    {"uuid", "Give the cluster an id that no other has", "generate", nullptr, kChangeConfSwitches},
});
constexpr auto kLinkCommands = std::to_array<Command>({
    {"add", "Give all nodes another network to reach each other",
     "NODE=ADDRESS… [options [linknumber=N] NAME=VALUE…]", nullptr, kChangeConfSwitches},
    {"remove,delete", "Do without some of them", "LINK…", nullptr, kChangeConfSwitches},
    {"update", "Change addresses or options, while the cluster is stopped",
     "LINK [NODE=ADDRESS]… [options NAME=VALUE…]; an empty VALUE removes", nullptr,
     kChangeConfSwitches},
});

constexpr Command kAuth = {.names = "auth",
                           .text = "Let this host manage others, by a user's password there",
                           .words = "[NODE [addr=ADDRESS[:PORT]]]…",
                           .switches = kAuthSwitches};

constexpr auto kUidgidCommands = std::to_array<Command>({
    {"add", "Let somebody speak with corosync, from its next start on", "[uid=UID] [gid=GID]"},
    {"delete,remove", "Do no longer let him", "[uid=UID] [gid=GID]"},
});

constexpr auto kClusterCommands = std::to_array<Command>({
    {.names = "setup",
     .text = "Write corosync.conf and a key, and bring both to the nodes",
     .words = "CLUSTER NODE [addr=ADDRESS]… [NODE [addr=ADDRESS]…]… [transport knet|udp|udpu "
              "[NAME=VALUE]… [link NAME=VALUE…]… [compression NAME=VALUE…] [crypto NAME=VALUE…]] "
              "[totem NAME=VALUE…] [quorum NAME=VALUE…]",
     .switches = kSetupSwitches,
     .can_wait = true},
    {"profile", "Set how fast a lost node is detected, also while the cluster runs", "default|fast",
     nullptr, kChangeConfSwitches},
    {"start", "Start the cluster on nodes (this one unless named)", "[NODE]…", nullptr, kAllHosts,
     true},
    {"stop", "Stop the cluster on nodes (this one unless named)", "[NODE]…", nullptr,
     kStopSwitches},
    {"enable", "Start the cluster at boot", "[NODE]…", nullptr, kAllHosts},
    {"disable", "Do not start the cluster at boot", "[NODE]…", nullptr, kAllHosts},
    {"destroy", "Stop the cluster and remove its files", "[NODE]…", nullptr, kStopSwitches},
    {.names = "node", .text = "Add and remove nodes", .commands = kClusterNodeCommands},
    {"status", "Show the cluster's summary"},
    {"kill", "End the cluster's daemons on this host at once; what runs stays up"},
    {"corosync", "Show the corosync.conf of this host or another", "[NODE]"},
    {"sync", "Send this host's corosync.conf to all nodes", "[corosync]", nullptr, kOfReached},
    {"reload", "Let corosync read its configuration again, on all nodes", "corosync"},
    {"authkey", "Give all nodes a new key, while the cluster is stopped", "corosync [FILE]"},
    {.names = "config",
     .text = "Show the cluster's name, nodes and options",
     .switches = kShowConfSwitches,
     .commands = kClusterConfigCommands},
    {.names = "link", .text = "The networks between the nodes", .commands = kLinkCommands},
    {"cib", "Show the configuration, or write it to a file", "[FILE] [scope=SECTION]", nullptr,
     kConfigOnly},
    {"cib-push",
     "Replace the configuration by a file's; with --config also by one that was saved long ago",
     "FILE [scope=SECTION | diff-against=FILE]: the latter only what differs from that file",
     nullptr, kConfigOnly, true},
    {"cib-upgrade", "Name the newest schema in the configuration", "", upgrade_cib},
    {"edit", "Change the configuration in $EDITOR", "[scope=SECTION]", nullptr, kConfigOnly},
    {"verify", "Check the configuration of the cluster or a file", "[FILE]", nullptr, kVerifyAll},
    {"report", "Collect logs and state of all hosts in an archive, without passwords", "FILE",
     nullptr, kReportSwitches},
    {.names = "uidgid",
     .text = "Show who besides root may speak with this host's corosync",
     .commands = kUidgidCommands},
    kAuth,
});

constexpr auto kHostCommands = std::to_array<Command>({
    kAuth,
    {"deauth", "Let hosts no longer manage those of this cluster",
     "[NODE]…; without: all, with --force"},
    {"invite", "Print what lets another host manage this one, once and within 15 minutes"},
    {"rekey", "Give this host a new key, and tell all that know it"},
    {.names = "order",
     .text = "Do what a known host orders on stdin (for mainstay-session)",
     .unlisted = true},
    {.names = "journals",
     .text = "Tell what all hosts have logged (for mainstay-journals@.service)",
     .unlisted = true},
});

constexpr auto kStatusSwitches = std::to_array<OptionSpec>({
    {"--full", "Fail counts and actions in progress, too", OptionSpec::Kind::flag},
    {"--json", "Everything, as JSON", OptionSpec::Kind::flag},
    kRunningOnly[0],
});

Result<CommandResult> status_as_xml(const Snapshot& at, const CommandArgs& /*asked*/) {
  const auto view = report::make_status_view(at.cib, cib_edit::cluster_of(at), at.now);
  return view ? Result<CommandResult>(report::mon_xml(
                    *view, {.sections = report::Sections::usual(true), .inactive = true},
                    "crm_mon --one-shot --inactive --output-as xml"))
              : view.error();
}

constexpr auto kStatusCommands = std::to_array<Command>({
    {"cluster", "Show the cluster's summary"},
    {"nodes", "Show the nodes by state", "[corosync|both|config]"},
    {"xml", "Show all in crm_mon's XML", "", status_as_xml},
    {"resources", "Show the resources and where they run", "[ID] [node=NODE]", nullptr,
     kRunningOnly},
    {"corosync", "Show corosync's members"},
    {"quorum", "Show votes and quorum"},
    {"pcsd", "Show whose gates answer, and let this host manage them", "[NODE]…"},
});

constexpr auto kHeuristicsCommands = std::to_array<Command>({
    {"remove,delete", "Do without them", "", nullptr, kOfReached},
});
constexpr auto kDeviceCommands = std::to_array<Command>({
    {"add", "Give a host outside of the cluster a vote, where corosync-qnetd is installed",
     "[sync_timeout=MS] [timeout=MS] model net host=HOST algorithm=ffsplit|lms [NAME=VALUE]… "
     "[heuristics mode=on|sync|off exec_NAME=COMMAND…]",
     nullptr, kOfReached},
    {"update", "Change its options", "[NAME=VALUE]… [model NAME=VALUE…] [heuristics NAME=VALUE…]",
     nullptr, kOfReached},
    {"remove,delete", "Do without it", "", nullptr, kOfReached},
    {.names = "heuristics",
     .text = "Commands by which a host judges itself",
     .commands = kHeuristicsCommands},
    {"status", "Ask this host's corosync-qdevice", "", nullptr, kVerifyAll},
});
constexpr auto kQuorumCommands = std::to_array<Command>({
    {"status", "Show votes and quorum"},
    {"config", "Show what corosync.conf says of quorum", "", nullptr, kOfOtherConf},
    {"update", "Change it, while the cluster is stopped",
     "[auto_tie_breaker=0|1] [last_man_standing=0|1] [last_man_standing_window=MS] "
     "[wait_for_all=0|1]",
     nullptr, kChangeConfSwitches},
    {"expected-votes", "Let the running cluster expect so many votes", "VOTES"},
    {"unblock", "Do not wait for hosts that are off (with --force)"},
    {.names = "device", .text = "The quorum device", .commands = kDeviceCommands},
});

constexpr auto kPcsdCommands = std::to_array<Command>({
    {"certkey", "Show browsers this certificate instead of the host's own",
     "CERTIFICATE-FILE KEY-FILE, in PEM form"},
    {"sync-certificates", "Give it to all nodes"},
});

Result<CommandResult> no_local_login(const Snapshot& /*nothing*/, const CommandArgs& /*asked*/) {
  return fail(Errc::unsupported,
              "there is nothing to log in to: members of haclient may use the cluster as they are, "
              "and hosts are started and stopped by root");
}

}  // namespace

Command pcsd_command() {
  return {.names = "pcsd", .text = "The certificate of the web page", .commands = kPcsdCommands};
}

Command client_command() {
  static constexpr std::array kLogin = {kAuthSwitches[0], kAuthSwitches[1]};
  return {.names = "client",
          .text = "Not needed here",
          .words = "local-auth",
          .run = no_local_login,
          .switches = kLogin,
          .needs_cib = false,
          .unlisted = true};
}

Command cluster_command() {
  return {.names = "cluster",
          .text = "Set up, start and stop the cluster",
          .commands = kClusterCommands};
}

Command host_command() {
  return {.names = "host",
          .text = "Hosts that manage each other without ssh",
          .commands = kHostCommands};
}

Command status_command() {
  return {.names = "status",
          .text = "Show the cluster, its nodes and resources",
          .switches = kStatusSwitches,
          .commands = kStatusCommands};
}

Command quorum_command() {
  return {.names = "quorum", .text = "Show quorum", .commands = kQuorumCommands};
}

}  // namespace mainstay::cli
