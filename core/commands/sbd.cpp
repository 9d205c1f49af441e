// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith sbd …`: hosts that switch each other off by a shared disk. See docs/fencing.md.
#include "core/hosts/sbd.h"

#include <map>
#include <sstream>

#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {
namespace {

int run_sbd(std::vector<std::string> args) {
  args.insert(args.begin(), "sbd");
  return run_program(args);
}

int enable_sbd(const Invocation& invocation) {
  const auto procedure = cli::enable_sbd(hosts_for(invocation), invocation.args);
  return procedure ? execute(*procedure) : print_error(procedure.error());
}

int disable_sbd(const Invocation& invocation) {
  return execute(cli::disable_sbd(hosts_for(invocation)));
}

/// Of the hosts that have any.
std::map<std::string, Options> sbd_settings_of(const Strings& hosts) {
  std::map<std::string, Options> settings;
  for (const auto& outcome : do_everywhere(hosts, NodeCommand{"show-sbd-settings"})) {
    if (!outcome.error) {
      settings[outcome.host] = sbd_settings_in(outcome.output);
    }
  }
  return settings;
}

void show_disk(const char* heading, const std::string& device, const char* verb) {
  const auto shown = run_captured({"sbd", "-d", device, verb});
  print(formatted("\n{} on device '{}':\n{}", heading, device,
                  shown && shown->exit_status == 0 ? shown->output : "<unknown>\n"));
}

int show_sbd_state(const Invocation& invocation) {
  const Strings hosts = hosts_of_cluster();
  const auto outcomes = do_everywhere(hosts, NodeCommand{"show-sbd-state"});
  print("SBD STATUS\n<node name>: <installed> | <enabled> | <running>\n");
  for (const auto& outcome : outcomes) {
    print(outcome.host + ": " + (outcome.error ? "N/A | N/A | N/A\n" : outcome.output));
  }
  for (const auto& [host, settings] : sbd_settings_of(hosts)) {
    const auto devices = settings.find("SBD_DEVICE");
    if (!is_this_host(host) || devices == settings.end()) {
      continue;
    }
    std::istringstream list(devices->second);
    for (std::string device; std::getline(list, device, ';');) {
      show_disk("Messages list", device, "list");
      if (invocation.has("full")) {
        show_disk("SBD header", device, "dump");
      }
    }
  }
  return all_well(outcomes, "unable to get the sbd status") ? kDone : kFailed;
}

int show_sbd_settings(const Invocation& /*invocation*/) {
  const auto settings = sbd_settings_of(hosts_of_cluster());
  if (settings.empty()) {
    return print_error(fail(Errc::not_found,
                            "cannot show the sbd configuration: no reachable node has one. Use "
                            "'mainstay stonith sbd enable' to configure sbd"));
  }
  for (const auto& [name, value] : settings.begin()->second) {
    if (name != "SBD_DEVICE" && name != "SBD_WATCHDOG_DEV") {
      print(formatted("{}={}\n", name, value));
    }
  }
  for (const auto& [heading, name] :
       {std::pair("Watchdogs", "SBD_WATCHDOG_DEV"), std::pair("Devices", "SBD_DEVICE")}) {
    print(std::string("\n") + heading + ":\n");
    for (const auto& [host, own] : settings) {
      const auto found = own.find(name);
      print("  " + host + ": " + (found == own.end() ? "<unknown>" : found->second) + "\n");
    }
  }
  return kDone;
}

int set_up_sbd_device(const Invocation& invocation) {
  static const std::map<std::string, std::string> options = {{"watchdog-timeout", "-1"},
                                                             {"allocate-timeout", "-2"},
                                                             {"loop-timeout", "-3"},
                                                             {"msgwait-timeout", "-4"}};
  std::vector<std::string> args;
  Strings devices;
  for (const std::string& word : invocation.args) {
    const auto option = split_option(word);
    const auto known = option ? options.find(option->first) : options.end();
    if (option && option->first == "device") {
      devices.push_back(option->second);
      args.insert(args.end(), {"-d", option->second});
    } else if (known != options.end()) {
      args.insert(args.end(), {known->second, option->second});
    } else {
      return print_usage_error("'" + word +
                               "' is not a valid argument of 'stonith sbd device setup'");
    }
  }
  if (devices.empty()) {
    return print_usage_error("No device defined");
  }
  if (!invocation.force && !invocation.has("yes")) {
    return print_error(fail(Errc::conflict, "All current content on device(s) " +
                                                quoted_list(devices) +
                                                " will be overwritten, use --force to override"));
  }
  args.emplace_back("create");
  return run_sbd(args);
}

int send_sbd_message(const Invocation& invocation) {
  const Strings& args = invocation.args;
  return args.size() == 3 ? run_sbd({"-d", args[0], "message", args[1], args[2]})
                          : print_usage_error(
                                "'stonith sbd device message' requires a device path, a node name "
                                "and a message");
}

int list_watchdogs(const Invocation& /*invocation*/) {
  return run_sbd({"query-watchdog"});
}

int test_watchdog(const Invocation& invocation) {
  if (!invocation.force && !invocation.has("yes")) {
    return print_error(fail(Errc::conflict,
                            "a working watchdog resets this node immediately, without stopping its "
                            "resources. Use --force to run the test"));
  }
  return run_sbd(invocation.args.empty() ? Strings{"test-watchdog"}
                                         : Strings{"-w", invocation.args[0], "test-watchdog"});
}

constexpr auto kSbdStatusOptions = std::to_array<OptionSpec>(
    {{"--full", "Also show the sbd header of each device", OptionSpec::Kind::flag}});

constexpr std::array kSbdEnableOptions = {kNoWatchdogValidation, kSkipOffline};

constexpr auto kSbdDeviceCommands = command_table({
    {"setup",
     "Initialize shared disks for sbd\n"
     "The command overwrites the content of the disks and requires --force. Timeouts are in "
     "seconds.",
     "device=PATH… [watchdog-timeout=S] [allocate-timeout=S] [loop-timeout=S] [msgwait-timeout=S]",
     "mainstay stonith sbd device setup device=/dev/disk/by-id/scsi-sbd1 --force",
     set_up_sbd_device, kYesAsForce},
    {"message",
     "Write an sbd message for a node to a shared disk\n"
     "The messages reset, off and crashdump take the node down immediately.",
     "PATH NODE test|reset|off|crashdump|exit|clear",
     "mainstay stonith sbd device message /dev/disk/by-id/scsi-sbd1 node2 test", send_sbd_message},
});

constexpr auto kSbdWatchdogCommands = command_table({
    {"list", "List the watchdog devices of the local node", "",
     "mainstay stonith sbd watchdog list", list_watchdogs},
    {"test",
     "Test a watchdog device by letting it reset the local node\n"
     "Resources are not stopped first. The command requires --force.",
     "[PATH]", "mainstay stonith sbd watchdog test /dev/watchdog --force", test_watchdog,
     kYesAsForce},
});

constexpr auto kSbdCommands = command_table({
    {"enable",
     "Configure and enable sbd on all nodes\n"
     "Each node requires one to three shared disks. PATH@NODE applies to that node only. The "
     "change takes effect when the cluster is restarted.",
     "device=PATH[@NODE]… [watchdog=PATH[@NODE]]… [SBD_WATCHDOG_TIMEOUT=S] [SBD_DELAY_START=…] "
     "[SBD_STARTMODE=…] [SBD_TIMEOUT_ACTION=…]",
     "mainstay stonith sbd enable device=/dev/disk/by-id/scsi-sbd1 watchdog=/dev/watchdog",
     enable_sbd, kSbdEnableOptions},
    {"disable",
     "Disable sbd on all nodes\n"
     "The change takes effect when the cluster is restarted.",
     "", "mainstay stonith sbd disable", disable_sbd, kOfReached},
    {"status", "Show the status of sbd on each node and the messages on the disks", "",
     "mainstay stonith sbd status", show_sbd_state, kSbdStatusOptions},
    {"config", "Show the sbd configuration of all nodes", "", "mainstay stonith sbd config",
     show_sbd_settings},
    {.names = "device",
     .text = "Initialize shared disks and write sbd messages",
     .commands = kSbdDeviceCommands},
    {.names = "watchdog",
     .text = "List and test watchdog devices",
     .commands = kSbdWatchdogCommands},
});

constexpr auto kStonithSbdCommands = command_table({
    with_heading("Storage-based fencing",
                 {.names = "sbd",
                  .text = "Manage sbd, which fences nodes through a shared disk and a watchdog",
                  .commands = kSbdCommands}),
});

}  // namespace

CommandList stonith_sbd_commands() {
  return kStonithSbdCommands;
}

}  // namespace mainstay::cli
