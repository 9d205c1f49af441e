// SPDX-License-Identifier: Apache-2.0
#include "core/commands/commands.h"

#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/commands/groups.h"

namespace mainstay::cli {
namespace {

/// Stands in the list to be found: in_current_syntax() makes "--help" of it.
Result<CommandResult> help(const Snapshot& /*nothing*/, const CommandArgs& request) {
  return usage_error("run 'mainstay help " + join(request.args, " ") + "'");
}

}  // namespace

CommandList commands() {
  static const auto all = std::to_array<Command>({
      with_heading("Status and history", status_command()),
      events_command(),
      availability_command(),
      audit_command(),
      explain_command(),
      graph_command(),
      view_command(),
      with_heading("Resources and policy", resource_command()),
      constraint_command(),
      stonith_command(),
      node_command(),
      property_command(),
      tag_command(),
      acl_command(),
      alert_command(),
      with_heading("Cluster setup and membership", cluster_command()),
      host_command(),
      quorum_command(),
      qdevice_command(),
      booth_command(),
      recovery_command(),
      import_command(),
      pcsd_command(),
      client_command(),
      with_heading("Configuration, checks and dry runs", config_command()),
      cib_command(),
      verify_command(),
      check_command(),
      drill_command(),
      plan_command(),
      apply_command(),
      simulate_command(),
      with_heading("Agents", agents_command()),
      agent_command(),
      with_heading("Shell", completion_command()),
      {.names = "help",
       .text = "Show the help of a command",
       .args = "[COMMAND]…",
       .example = "mainstay help resource create",
       .run = help,
       .needs_cib = false},
  });
  return all;
}

std::vector<Command> joined(std::initializer_list<CommandList> lists) {
  std::vector<Command> all;
  for (const CommandList list : lists) {
    all.insert(all.end(), list.begin(), list.end());
  }
  return all;
}

int run_command(const Strings& path, const Invocation& invocation) {
  const Handler::Effectful handler = command_at(path).run.effectful;
  MAINSTAY_CHECK(handler != nullptr);
  return handler(invocation);
}

const Command& command_at(const Strings& path) {
  std::span<const Command> level = commands();
  const Command* found = nullptr;
  for (const std::string& word : path) {
    const auto next = std::find_if(level.begin(), level.end(),
                                   [&](const Command& each) { return is_called(each, word); });
    MAINSTAY_CHECK(next != level.end());
    found = &*next;
    level = next->commands.empty() ? next->verbs : next->commands;
  }
  MAINSTAY_CHECK(found != nullptr);
  return *found;
}

}  // namespace mainstay::cli
