// SPDX-License-Identifier: Apache-2.0
// `mainstay check`, and the unlisted commands that checks and drills run on a node.
#include <unistd.h>

#include <algorithm>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/client/remote_session.h"
#include "core/commands/groups.h"
#include "core/model/operation_codes.h"
#include "core/procedures/delegation.h"
#include "core/procedures/host_inspection.h"
#include "core/procedures/node_records.h"
#include "core/procedures/port_probe.h"
#include "core/procedures/preflight.h"
#include "core/procedures/resource_inspection.h"

namespace mainstay::cli {
namespace {

Result<HostOutcome> outcome_of_check(const Invocation& invocation) {
  const bool as_json = invocation.has("json");
  const bool is_file = invocation.cib().is_file();
  const bool is_root = ::geteuid() == 0;
  if (!invocation.args.empty() && (is_file || !is_root)) {
    return usage_error(
        "'check' requires root to check named nodes, and does not accept them with -f");
  }
  if (!is_file && !is_root) {
    if (auto outcome = delegate(as_json ? kCheckAsJson : kCheckAsText)) {
      return std::move(*outcome);
    }
  }
  const auto way = way_of(invocation);
  const auto report =
      !way      ? way.error()
      : is_file ? check_cib_only(invocation, "A CIB file has no nodes to inspect")
      : is_root ? check_nodes(invocation, invocation.args, *way)
                : check_cib_only(invocation, "Requires root, or mainstay-operations.socket");
  return report ? Result<HostOutcome>(check_outcome(*report, as_json)) : report.error();
}

int run_check(const Invocation& invocation) {
  const auto outcome = outcome_of_check(invocation);
  if (!outcome) {
    return is_usage_error(outcome.error()) ? print_usage_error(outcome.error().context)
                                           : print_error(outcome.error());
  }
  print(outcome->output);
  const bool has_failed = outcome->exit_status == kConfigInvalid ||
                          (outcome->exit_status == kOnlyWarnings && invocation.has("strict"));
  // For the REST API, a report with findings is a successful response.
  return has_failed && !is_remote_session() ? kConfigInvalid : kDone;
}

Result<std::string> facts_about(const Invocation& invocation, const std::string& topic,
                                const std::string& argument) {
  if (topic == "host") {
    const auto query = operations::from_wire<operations::HostQuery>(argument);
    return query ? Result<std::string>(to_wire(inspect_host(*query))) : query.error();
  }
  if (topic == "latency") {
    return local_latency(invocation, argument);
  }
  if (topic == "ports") {
    const auto query = operations::from_wire<operations::PortQuery>(argument);
    const auto facts = query ? probe_ports(*query) : query.error();
    return facts ? Result<std::string>(to_wire(*facts)) : facts.error();
  }
  return to_wire(topic == "device" ? inspect_device(invocation, argument)
                                   : inspect_resources(invocation));
}

int print_facts(const Invocation& invocation) {
  const Strings& args = invocation.args;
  const Strings topics = {"host", "ports", "resources", "device", "latency"};
  if (args.size() != 2 || std::ranges::count(topics, args[0]) == 0) {
    return print_usage_error("'host inspect' requires a known topic and one argument");
  }
  const auto facts = facts_about(invocation, args[0], args[1]);
  if (!facts) {
    return print_error(facts.error());
  }
  print(*facts + "\n");
  return kDone;
}

int stop_for_drill(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'host stop-resource' requires exactly one resource ID");
  }
  const auto at = invocation.cib().load();
  const auto answer = at ? act_here(invocation, at->cib, invocation.args[0], "stop") : at.error();
  if (!answer) {
    return print_error(answer.error());
  }
  print(formatted("{}\n", answer->took.count()));
  return answer->exit_code == model::kOcfOk && !answer->timed_out && answer->fault.empty()
             ? kDone
             : print_error(formatted("the agent could not stop the resource: {}{}. Check the "
                                     "resource with 'mainstay status'",
                                     answer->reason,
                                     answer->timed_out ? "timeout" : answer->fault));
}

constexpr auto kCheckOptions = std::to_array<OptionSpec>({
    {"--strict", "Also exit with 78 if there are only warnings", OptionSpec::Kind::flag},
    kJson,
    kVia,
});

constexpr auto kHostOperationCommands = command_table({
    {.names = "inspect",
     .text = "Print facts about this node as JSON (for 'mainstay check')",
     .args = "TOPIC ARGUMENT",
     .run = print_facts,
     .unlisted = true},
    {.names = "stop-resource",
     .text = "Stop a resource outside the cluster and print the duration (for 'mainstay drill')",
     .args = "ID",
     .run = stop_for_drill,
     .unlisted = true},
    {.names = "operations",
     .text = "Run a user's request from standard input (for mainstay-operations@.service)",
     .run = serve_operations,
     .unlisted = true},
});

}  // namespace

Command check_command() {
  return {.names = "check",
          .text =
              "Check the nodes and the cluster for misconfiguration\n"
              "The command changes nothing. It checks versions, names, clocks, corosync's ports, "
              "corosync.conf and keys, agents, units that start at boot, fence devices, and the "
              "loss of each node. Each finding has a remedy. Without NODE, it checks all nodes of "
              "the cluster. Before 'cluster setup', name the nodes as you would for that command.\n"
              "The exit code is 0 without errors, 78 with errors, and 1 if the check cannot run.",
          .args = "[NODE [addr=ADDRESS]…]…",
          .example =
              "mainstay check\n"
              "mainstay check node1 node2",
          .run = remote(run_check),
          .options = kCheckOptions};
}

CommandList host_operation_commands() {
  return kHostOperationCommands;
}

}  // namespace mainstay::cli
