// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/options.h"

#include <sys/utsname.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/command_line.h"
#include "core/base/format.h"
#include "core/base/text.h"
#include "core/daemon/config_check.h"
#include "core/daemon/install_paths.h"

namespace mainstay::daemon {

const char* const kVersion = MAINSTAY_VERSION;
const char* const kConfigFile = kConfiguration;

namespace {

using node::MembershipKind;

std::string host_name() {
  utsname names{};
  ::uname(&names);
  return static_cast<const char*>(names.nodename);
}

std::vector<std::string> setting_names() {
  return {"membership",  "node-name", "state-dir",        "run-dir",  "agent-dir",
          "libexec-dir", "watchdog",  "watchdog-timeout", "log-level"};
}

/// The result of one pass over the command line and the configuration file.
struct Reading {
  Options options;
  std::optional<CommandLine::Stop> stop;
  ConfigCheck check;
  bool is_normalized = false;  ///< the file had a byte order mark or CR line ends
};

Reading read_options(std::span<char*> arguments, bool normalize) {
  Reading reading;
  Options& options = reading.options;
  options.arguments = arguments;
  options.state_dir = kStateDir;

  const std::map<std::string, MembershipKind> kinds{{"auto", MembershipKind::automatic},
                                                    {"corosync", MembershipKind::corosync},
                                                    {"standalone", MembershipKind::standalone}};

  const CommandLine command_line("mainstayd", "The mainstay cluster resource manager daemon");
  command_line.set_version(std::string("mainstayd ") + kVersion);
  command_line.set_configuration("--config", kConfigFile, "Configuration file (option = value)",
                                 [&](const std::string& path, const std::string& content) {
                                   std::string text =
                                       normalize ? normalized_lines(content) : content;
                                   reading.is_normalized = text != content;
                                   reading.check = check_config(path, text, setting_names());
                                   return text;
                                 });
  const Grammar grammar = command_line.grammar();
  grammar
      .add_choice("--membership", options.membership, kinds,
                  "Cluster membership: auto, corosync or standalone")
      .last_counts();
  grammar
      .add_option("--node-name", options.node_name,
                  "Name of this node, if corosync.conf does not set one")
      .last_counts();
  grammar.add_option("--state-dir", options.state_dir, "Directory in which the CIB is stored")
      .last_counts();
  add_host_options(grammar, options);
  reading.stop = command_line.read({arguments.begin() + 1, arguments.end()});
  options.warnings = reading.check.warnings;
  if (options.node_name.empty()) {
    options.node_name = host_name();
  }
  return reading;
}

/// The library's error, or a better one if it is about a value in the configuration file.
std::string explain_fault(const Reading& reading, const std::string& fault) {
  const std::map<std::string, std::string> valid{
      {"membership", "auto, corosync or standalone"},
      {"log-level", "error, warning, notice, info or debug"},
      {"watchdog-timeout", "a number of seconds"}};
  for (const auto& [name, values] : valid) {
    const std::string option = "--" + name;
    const auto location = reading.check.locations.find(name);
    const bool is_typed = std::ranges::any_of(reading.options.arguments, [&](const char* argument) {
      return std::string_view(argument).starts_with(option);
    });
    if (location != reading.check.locations.end() && !is_typed &&
        fault.find(option) != std::string::npos) {
      return formatted("{} is not a valid {}. Use {}", location->second, name, values);
    }
  }
  return fault;
}

}  // namespace

void add_host_options(const Grammar& grammar, Options& options) {
  options.version = kVersion;
  options.run_dir = kRunDir;
  options.agent_dir = kAgentDir;
  options.libexec_dir = kLibexecDir;
  const std::map<std::string, LogLevel> levels{{"error", LogLevel::error},
                                               {"warning", LogLevel::warning},
                                               {"notice", LogLevel::notice},
                                               {"info", LogLevel::info},
                                               {"debug", LogLevel::debug}};
  const auto add = [&grammar](const char* name, std::string& value, const char* text) {
    grammar.add_option(name, value, text).last_counts();
  };
  add("--run-dir", options.run_dir,
      "Directory for the control socket, the lock file and the records of started resources");
  add("--agent-dir", options.agent_dir, "Directory of the native agent plugins");
  add("--libexec-dir", options.libexec_dir, "Directory of the helper programs");
  add("--watchdog", options.watchdog,
      "Watchdog device (such as /dev/watchdog) that resets this node if it loses quorum or hangs");
  grammar
      .add_option("--watchdog-timeout", options.watchdog_timeout,
                  "Seconds until the watchdog resets this node")
      .last_counts();
  grammar
      .add_choice("--log-level", options.log_level, levels,
                  "Log level: error, warning, notice, info or debug")
      .last_counts();
}

ParsedOptions parse_options(std::span<char*> arguments) {
  Reading reading = read_options(arguments, true);
  if (!reading.stop) {
    return {.options = std::move(reading.options)};
  }
  CommandLine::Stop stop = *reading.stop;
  stop.fault = explain_fault(reading, stop.fault);
  // Earlier releases did not see the lines behind a byte order mark or a CR, and started.
  if (reading.is_normalized && !stop.served) {
    if (Reading as_released = read_options(arguments, false); !as_released.stop) {
      as_released.options.warnings = {
          stop.fault +
          ". Until this is corrected, other settings in that file may also be ignored"};
      return {.options = std::move(as_released.options)};
    }
  }
  return {.options = std::move(reading.options), .run = false, .exit_code = stop.explain()};
}

std::optional<Options> read_again(const Options& options) {
  ParsedOptions parsed = parse_options(options.arguments);
  return parsed.run ? std::optional(std::move(parsed.options)) : std::nullopt;
}

}  // namespace mainstay::daemon
