// SPDX-License-Identifier: Apache-2.0
// `mainstay resource action`, `record` and `debug-*`, which reach an agent past the scheduler.

#include <unistd.h>

#include <algorithm>

#include "core/base/format.h"
#include "core/client/invocation.h"
#include "core/client/remote_session.h"
#include "core/commands/groups.h"
#include "core/forecast/places.h"
#include "core/hosts/confirmation.h"
#include "core/ipc/record_client.h"
#include "core/procedures/agent_command.h"
#include "core/procedures/delegation.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

Result<Snapshot> running_cib(const Invocation& invocation) {
  if (invocation.cib().is_file()) {
    return fail(Errc::unsupported, "Specified option '-f' is not supported in this command");
  }
  return invocation.cib().load();
}

int print_outcome(const Result<HostOutcome>& outcome) {
  if (!outcome) {
    return print_error(outcome.error());
  }
  if (outcome->exit_status != kDone && is_remote_session()) {
    return print_error(fail(Errc::conflict, outcome->output.substr(0, outcome->output.find('\n'))));
  }
  print(outcome->output);
  return outcome->exit_status;
}

/// Errors: another node has the instance, or the role, that the action would create here.
Status check_no_second_copy(const Snapshot& at, const std::string& id, std::string_view action) {
  const bool promotes = action == "promote";
  const auto state = promotes || action == "start"
                         ? scheduler::read_cluster_state(at.cib.root(), at.now)
                         : Error{};
  if (!state) {
    return Done{};
  }
  const auto resource = std::ranges::find(state->resources, id, &model::Resource::base);
  if (resource == state->resources.end()) {
    return Done{};
  }
  const model::Resource& top =
      state->resource(state->top_of(static_cast<int>(resource - state->resources.begin())));
  Strings others = forecast::active_nodes(at.cib, *state, id, promotes);
  std::erase(others, cib_edit::local_node(at));
  const int allowed = promotes ? top.promoted_max : top.clone_max;
  if (others.empty() || std::ssize(others) < allowed) {
    return Done{};
  }
  return fail(
      Errc::conflict,
      formatted("cannot {} resource '{}' here, because it {}. A second copy can corrupt data. "
                "Stop it there first, or use --force",
                action, id, forecast::whereabouts_text(others, promotes)));
}

/// "debug-start" and its like.
template <const char* const& kAction>
int debug(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error(
        formatted("'resource debug-{}' requires exactly one resource ID", kAction));
  }
  const auto at = running_cib(invocation);
  if (!at) {
    return print_error(at.error());
  }
  const std::string& id = invocation.args[0];
  const Status safe = invocation.force ? Done{} : check_no_second_copy(*at, id, kAction);
  return print_outcome(safe
                           ? run_agent_command(invocation, *at, {.resource = id, .action = kAction})
                           : safe.error());
}

int custom_action(const Invocation& invocation) {
  const Strings& args = invocation.args;
  const auto arguments = args.size() < 2
                             ? usage_error("'resource action' requires a resource ID and an action")
                             : parse_options({args.begin() + 2, args.end()});
  if (!arguments) {
    return print_usage_error(arguments.error().context);
  }
  const AgentCommand command{args[0], args[1], *arguments, invocation.value_of("node")};
  const auto at = running_cib(invocation);
  const auto declared = at ? check_agent_command(invocation, *at, command) : at.error();
  if (!declared) {
    return print_error(declared.error());
  }
  if (declared->destructive &&
      !require_confirmation(
          invocation,
          formatted("the action {} on {} cannot be undone: {}", command.action,
                    command.node.empty() ? at->host : command.node, declared->description))) {
    return kFailed;
  }
  if (is_remote_session() || (::geteuid() != 0 && !declared->description.empty())) {
    return print_outcome(delegate((kAgentCommand + encode(command)).c_str())
                             .value_or(fail(Errc::permission_denied,
                                            "only root can run an agent's action. Run the command "
                                            "as root, or start mainstay-operations.socket")));
  }
  return print_outcome(run_agent_command(invocation, *at, command, *declared));
}

int run_sent_command(const Invocation& invocation) {
  const auto command = decode_agent_command(join(invocation.args, " "));
  const auto at = command ? running_cib(invocation) : command.error();
  const auto declared = at ? check_agent_command(invocation, *at, *command) : at.error();
  return print_outcome(declared ? run_agent_command(invocation, *at, *command, *declared)
                                : declared.error());
}

std::string record_text(const model::RecordView& view) {
  std::string text = formatted("version={}\ndurable={}\nmanaged={}\nvalue={}\n", view.version,
                               view.is_durable, view.is_managed, view.value);
  constexpr std::array kStates{"offline", "online", "unattended"};
  for (const model::RecordView::Node& node : view.nodes) {
    text += formatted("node.{}={}\n", node.name, kStates.at(static_cast<std::size_t>(node.state)));
  }
  return text;
}

int resource_record(const Invocation& invocation) {
  constexpr Duration kPatience{10'000};
  const Strings& args = invocation.args;
  if (args.size() != 1 && args.size() != 3) {
    return print_usage_error("'resource record' requires an ID, or an ID, a version and a value");
  }
  if (invocation.cib().is_file()) {
    return print_error(
        fail(Errc::unsupported, "Specified option '-f' is not supported in this command"));
  }
  const ipc::RecordSource source{invocation.socket, ipc::RecordSource::of_environment().cib_file};
  if (args.size() == 1) {
    auto view = ipc::read_record(source, args[0], kPatience);
    if (view && view->version.empty()) {
      view = fail(Errc::permission_denied,
                  "this user cannot read a record. Run the command as root on a cluster node");
    }
    print(view ? record_text(*view) : "");
    return view ? kDone : print_error(view.error());
  }
  const auto version = ipc::write_record(source, {args[0], args[1], args[2]}, kPatience);
  print(version ? *version + "\n" : "");
  return version ? kDone : print_error(version.error());
}

constexpr const char* kDebugStart = "start";
constexpr const char* kDebugStop = "stop";
constexpr const char* kDebugMonitor = "monitor";
constexpr const char* kDebugPromote = "promote";
constexpr const char* kDebugDemote = "demote";

constexpr auto kDebugOptions =
    std::to_array<OptionSpec>({{"--full",
                                "Also show debug messages, and a trace of the script's commands. "
                                "The trace can contain secrets",
                                OptionSpec::Kind::flag}});

constexpr auto kActionOptions = std::to_array<OptionSpec>({
    {"--node", "Run the action on this node instead of the local one"},
    {"--yes", "Confirm a destructive command; required in scripts", OptionSpec::Kind::flag},
    kDebugOptions[0],
    kVia,
});

constexpr auto kDebugCommands = command_table({
    with_heading(
        "Debugging",
        {.names = "debug-start",
         .text =
             "Run the start action of a resource on this node, bypassing the cluster\n"
             "Constraints are ignored. A resource that is active on another node requires --force.",
         .args = "ID",
         .example = "mainstay resource debug-start Web",
         .run = debug<kDebugStart>,
         .options = kDebugOptions}),
    {.names = "debug-stop",
     .text = "Run the stop action of a resource on this node, bypassing the cluster\n"
             "Constraints are ignored. If the resource is managed, the cluster can treat the "
             "change as a failure.",
     .args = "ID",
     .example = "mainstay resource debug-stop Web",
     .run = debug<kDebugStop>,
     .options = kDebugOptions},
    {.names = "debug-monitor",
     .text = "Run the monitor action of a resource on this node, bypassing the cluster\n"
             "The cluster does not record the result.",
     .args = "ID",
     .example = "mainstay resource debug-monitor Web",
     .run = debug<kDebugMonitor>,
     .options = kDebugOptions},
    {.names = "debug-promote",
     .text = "Run the promote action of a resource on this node, bypassing the cluster\n"
             "Constraints are ignored. A second promoted instance requires --force.",
     .args = "ID",
     .example = "mainstay resource debug-promote db",
     .run = debug<kDebugPromote>,
     .options = kDebugOptions},
    {.names = "debug-demote",
     .text = "Run the demote action of a resource on this node, bypassing the cluster\n"
             "Constraints are ignored. If the resource is managed, the cluster can treat the "
             "change as a failure.",
     .args = "ID",
     .example = "mainstay resource debug-demote db",
     .run = debug<kDebugDemote>,
     .options = kDebugOptions},
    {.names = "action",
     .text = "Run a command or another custom action of a resource's agent\n"
             "'mainstay resource describe' lists the commands of an agent. The action receives the "
             "resource's parameters. Its timeout is that of the resource's operation of the same "
             "name, but at least 20 seconds, and at least the timeout that a command declares. The "
             "audit log records the action, but the cluster does "
             "not record its result.",
     .args = "ID ACTION [NAME=VALUE]…",
     .example = "mainstay resource action db reinit --node node2 --yes",
     .run = remote(custom_action),
     .options = kActionOptions},
    {.names = "record",
     .text = "Show or replace the durable record of a resource, for agents that are scripts\n"
             "With only an ID, the command prints NAME=VALUE lines: version, durable, managed, "
             "value, and node.NODE with the state of each node. Otherwise it replaces the value if "
             "the record still has that version, and prints the new version. The exit code is 0 "
             "only if the new value is durable. The command requires root.",
     .args = "ID [VERSION VALUE]",
     .example = "mainstay resource record db",
     .run = resource_record},
});

constexpr auto kHostActionCommands = command_table({
    {.names = "agent-command",
     .text = "Run an agent's action for another node (for 'mainstay resource action')",
     .args = "JSON",
     .run = run_sent_command,
     .unlisted = true},
});

}  // namespace

CommandList resource_action_commands() {
  return kDebugCommands;
}

CommandList host_action_commands() {
  return kHostActionCommands;
}

}  // namespace mainstay::cli
