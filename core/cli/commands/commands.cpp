// SPDX-License-Identifier: Apache-2.0
#include "core/cli/commands/commands.h"

#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "core/base/check.h"
#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cli/commands/groups.h"
#include "core/report/config/constraint_text.h"
#include "core/report/config/properties.h"
#include "core/report/config/resource_text.h"
#include "core/report/config/section_text.h"
#include "core/report/plan/explain.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

constexpr OptionSpec kJson = {"--json", "For programs", OptionSpec::Kind::flag};

Result<CommandResult> explain_resource(const Snapshot& at, const CommandArgs& asked) {
  if (asked.words.size() != 1) {
    return usage_error("explain wants one resource");
  }
  const auto state = scheduler::read_cluster_state(at.cib.root(), cib_edit::moment_of(at));
  if (!state) {
    return state.error();
  }
  const auto explained = report::explain(*state, asked.words.front());
  if (!explained) {
    return explained.error();
  }
  return CommandResult(asked.has("json") ? report::explanation_json(*explained)
                                         : report::explanation_text(*explained));
}

Result<CommandResult> show_cib(const Snapshot& at, const CommandArgs& /*asked*/) {
  return CommandResult(at.cib.text());
}

Result<CommandResult> show_config(const Snapshot& at, const CommandArgs& /*asked*/) {
  const auto of = [&](const Words& ids) {
    return ids.empty()
               ? ""
               : report::indented(report::resource_config_text(at.cib, ids).value_or(""), "  ");
  };
  const std::string nodes = join(cib_edit::node_names(at.cib), " ");
  return CommandResult(formatted(
      "Cluster Name: {}\nCorosync Nodes:\n {}\nPacemaker Nodes:\n {}\n\nResources:\n{}\n"
      "Stonith Devices:\n{}Fencing Levels:\n{}\n{}\n{}\nResources Defaults:\n{}Operations "
      "Defaults:\n{}\n{}\nTags:\n{}",
      cib_edit::property(at.cib, "cluster-name"), nodes, nodes, of(report::top_level_ids(at.cib)),
      of(cib_edit::device_ids(at.cib)),
      report::indented(cib_edit::fencing_levels_text(at.cib), "  "),
      report::constraint_text(at.cib, {.full = true, .now = at.now}), report::alert_text(at.cib),
      report::indented(report::defaults_text(at, "rsc_defaults", true), "  "),
      report::indented(report::defaults_text(at, "op_defaults", true), "  "),
      report::property_text(at.cib, {}),
      report::indented(report::tag_text(at.cib, {}).value_or(""), " ")));
}

constexpr auto kSimulateSwitches = std::to_array<OptionSpec>({
    {"-x,--xml-file", "The CIB", OptionSpec::Kind::required_value},
    {"-t,--set-datetime", "Pretend that it is this time"},
    {"-G,--save-graph", "Write the transition graph to a file"},
    {"-O,--save-output", "Write the CIB to a file as it is afterwards (with -S)"},
    {"-S,--simulate", "Carry it out and show the result", OptionSpec::Kind::flag},
    {"-s,--show-scores", "Show every score that decided", OptionSpec::Kind::flag},
    {"--json", "Decisions and actions for programs", OptionSpec::Kind::flag},
});

constexpr auto kPlanSwitches = std::to_array<OptionSpec>({
    {"--standby", "If this node went to standby"},
    {"--node-down", "If this node were lost"},
    {"--fail", "If a monitor failed: RESOURCE@NODE[=EXIT CODE], 7 if not given"},
    {"--quorum", "If there were quorum: yes or no"},
    {"--cib", "If this file were the configuration"},
    {"--json", "Decisions and actions for programs", OptionSpec::Kind::flag},
});

constexpr std::array kExplainSwitches = {kJson};

constexpr auto kRestoreSwitches = std::to_array<OptionSpec>(
    {{"--local", "On this host only, not on all of the cluster", OptionSpec::Kind::flag}});
constexpr auto kCheckpointCommands = std::to_array<Command>({
    {"view", "Show one as text", "NUMBER"},
    {"diff", "Show what differs between two", "NUMBER|live NUMBER|live"},
    {.names = "restore",
     .text = "Make one the configuration again",
     .words = "NUMBER",
     .can_wait = true},
});
constexpr auto kConfigCommands = std::to_array<Command>({
    {.names = "checkpoint",
     .text = "List the earlier configurations that this host has kept",
     .commands = kCheckpointCommands},
    {"show", "Show the whole configuration as text", "", show_config},
    {"backup", "Save the configuration, corosync.conf and the keys in an archive", "[FILE]"},
    {"restore", "Bring back what such an archive holds, also one of pcs", "[FILE]", nullptr,
     kRestoreSwitches},
});

constexpr auto kImportSwitches = std::to_array<OptionSpec>(
    {{"--take-over", "Put mainstay in the place of Pacemaker on all hosts",
      OptionSpec::Kind::flag}});

constexpr auto kEventsSwitches = std::to_array<OptionSpec>({
    {"--since", R"("yesterday 22:00", "2026-01-31 14:05"; the last day unless given)"},
    {"--until", "The same, for the end"},
    {"--json", "For programs", OptionSpec::Kind::flag},
});

constexpr auto kAgentsSwitches = std::to_array<OptionSpec>(
    {{"--json", "For programs, with fence agents", OptionSpec::Kind::flag}});

constexpr auto kCibCommands = std::to_array<Command>({
    {"push",
     "Replace the configuration by a file's; with --force even if it is an "
     "older one",
     "FILE",
     nullptr,
     {},
     true},
});

constexpr auto kNewSwitches = std::to_array<OptionSpec>({
    {"--directory", "Where to put it; ./NAME if not given"},
    {"--provider", "Whose agent it is; local if not given"},
});
constexpr auto kTestSwitches = std::to_array<OptionSpec>({
    {"--script", "The script, even if there is a native agent", OptionSpec::Kind::flag},
    kJson,
});
constexpr auto kAgentCommands = std::to_array<Command>({
    {"new", "Write the project of a new agent: source, build, test, README",
     "NAME, the agent's type", nullptr, kNewSwitches},
    {"test",
     "Test an agent: start, monitor, promote, stop a resource of it many "
     "times, here and now. "
     "The cluster does not take part; what runs already is not touched",
     "FILE.so|CLASS:[PROVIDER:]TYPE [NAME=VALUE]… [second NAME=VALUE…]: "
     "parameters, and those of "
     "a second instance that differ",
     nullptr, kTestSwitches},
});

/// Stands in the list to be found: in_todays_words() makes "--help" of it.
Result<CommandResult> help(const Snapshot& /*nothing*/, const CommandArgs& asked) {
  return usage_error("write 'mainstay help " + join(asked.words, " ") + "'");
}

}  // namespace

std::span<const Command> commands() {
  static const auto all = std::to_array<Command>({
      status_command(),
      quorum_command(),
      {"events", "Tell what happened in the cluster, from the logs of all its hosts",
       "[RESOURCE|NODE]…: only what is about them", nullptr, kEventsSwitches},
      {"audit", "Tell who has done or tried what, and from where, on all hosts", "", nullptr,
       kEventsSwitches},
      {.names = "simulate",
       .text = "Show what would be done with a CIB file",
       .switches = kSimulateSwitches},
      {.names = "plan",
       .text = "Show what would happen to the cluster, and why; nothing is changed",
       .switches = kPlanSwitches},
      {"explain", "Tell why a resource is where it is: every score and what it came from",
       "RESOURCE", explain_resource, kExplainSwitches},
      cluster_command(),
      host_command(),
      resource_command(),
      stonith_command(),
      {"agents", "List the agents of this host", "[FILTER]", nullptr, kAgentsSwitches},
      constraint_command(),
      property_command(),
      node_command(),
      tag_command(),
      acl_command(),
      alert_command(),
      {.names = "config",
       .text = "Show the whole configuration as text; save it, and bring it back",
       .run = show_config,
       .commands = kConfigCommands},
      {.names = "cib",
       .text = "Show or replace the configuration",
       .run = show_cib,
       .commands = kCibCommands},
      {"import", "Say what a cluster of Pacemaker would be like here, and take it over", "",
       nullptr, kImportSwitches},
      {"verify", "Check the configuration of the cluster or a file", "[FILE]"},
      {.names = "agent", .text = "Write and test resource agents", .commands = kAgentCommands},
      {"completion", "Complete words in a shell: source <(mainstay completion bash)",
       "[bash|zsh|fish], or a line: what its last word may become"},
      booth_command(),
      recovery_command(),
      qdevice_command(),
      pcsd_command(),
      client_command(),
      {.names = "help",
       .text = "Tell what a command takes, as its --help does",
       .words = "[COMMAND]...",
       .run = help,
       .needs_cib = false},
  });
  return all;
}

const Command& command_at(const Words& path) {
  std::span<const Command> level = commands();
  const Command* found = nullptr;
  for (const std::string& word : path) {
    const auto next = std::find_if(level.begin(), level.end(),
                                   [&](const Command& each) { return is_called(each, word); });
    MAINSTAY_CHECK(next != level.end());
    found = &*next;
    level = next->commands;
  }
  MAINSTAY_CHECK(found != nullptr);
  return *found;
}

}  // namespace mainstay::cli
