// SPDX-License-Identifier: Apache-2.0
// `mainstay simulate` and `plan`: what the scheduler does with a file, and what it would do.
#include <iostream>

#include <pugixml.hpp>

#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/commands/simulate.h"
#include "core/forecast/forecast.h"
#include "core/procedures/file_plan.h"
#include "core/report/plan/explain.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

int simulate(const Invocation& invocation) {
  const SimulateOptions options{.file = invocation.value_of("xml-file"),
                                .time = invocation.value_of("set-datetime"),
                                .json = invocation.has("json"),
                                .scores = invocation.has("show-scores"),
                                .graph_file = invocation.value_of("save-graph"),
                                .output_file = invocation.value_of("save-output"),
                                .execute = invocation.has("simulate")};
  return run_simulate(options, std::cout, std::cerr);
}

/// Another configuration for the same cluster: the status stays.
Status replace_configuration(pugi::xml_document& cib, const std::string& path) {
  const auto read = read_cib_file(path);
  if (!read) {
    return read.error();
  }
  pugi::xml_node root = cib.child("cib");
  root.remove_child("configuration");
  root.prepend_copy(read->root().child("configuration"));
  return Done{};
}

forecast::Assumptions with_consequences(const forecast::Assumptions& event, const Snapshot& at) {
  return at.cluster ? forecast::with_quorum(event, *at.cluster) : event;
}

int plan_config_file(const Invocation& invocation, const forecast::Assumptions& assumptions) {
  constexpr int kDiffers = 5;
  if (invocation.args.size() != 1 || invocation.has("cib")) {
    return print_usage_error("'plan FILE' and --exit-code require exactly one file, without --cib");
  }
  auto planner = FilePlanner::open(invocation);
  const auto at = planner ? invocation.cib().load() : planner.error();
  const auto planned = at ? planner->plan(*at, with_consequences(assumptions, *at)) : at.error();
  if (!planned) {
    return print_error(planned.error());
  }
  warn_if_partial(*at);
  print(invocation.has("json") ? to_document(planned->json()) : planned->text_with_id());
  return invocation.has("exit-code") && planned->has_edits() ? kDiffers : kDone;
}

int plan(const Invocation& invocation) {
  const forecast::Assumptions assumptions{.standby = invocation.value_of("standby"),
                                          .node_down = invocation.value_of("node-down"),
                                          .failure = invocation.value_of("fail"),
                                          .quorum = invocation.value_of("quorum")};
  if (!invocation.args.empty() || invocation.has("exit-code")) {
    return plan_config_file(invocation, assumptions);
  }
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  warn_if_partial(*snapshot);
  pugi::xml_document cib;  // to be changed at will
  cib.append_copy(snapshot->cib.root());
  const LocalTime now = cib_edit::moment_of(*snapshot);
  const auto before = scheduler::read_cluster_state(cib.child("cib"), now);
  if (!before) {
    return print_error(before.error());
  }
  if (const std::string file = invocation.value_of("cib"); !file.empty()) {
    if (const Status replaced = replace_configuration(cib, file); !replaced) {
      return print_error(replaced.error());
    }
  }
  if (const Status assumed =
          forecast::assume(cib.child("cib"), with_consequences(assumptions, *snapshot));
      !assumed) {
    return print_error(assumed.error());
  }
  const auto text = invocation.has("json") ? report::plan_json(*before, cib.child("cib"), now)
                                           : report::plan_text(*before, cib.child("cib"), now);
  if (!text) {
    return print_error(text.error());
  }
  print(*text);
  return kDone;
}

Result<CommandResult> explain_resource(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() != 1) {
    return usage_error("'explain' requires exactly one resource ID");
  }
  const auto state = scheduler::read_cluster_state(at.cib.root(), cib_edit::moment_of(at));
  if (!state) {
    return state.error();
  }
  const auto explained =
      report::explain(*state, request.args.front(),
                      at.cluster ? at.cluster->private_attributes : model::PrivateAttributes(),
                      at.cluster ? &*at.cluster : nullptr);
  if (!explained) {
    return explained.error();
  }
  return CommandResult(request.has("json") ? report::explanation_json(*explained)
                                           : report::explanation_text(*explained));
}

constexpr auto kSimulateOptions = std::to_array<OptionSpec>({
    {"-x,--xml-file", "CIB file to read", OptionSpec::Kind::required_value},
    {"-t,--set-datetime",
     "Simulate at this ISO 8601 time (default: the CIB's execution-date, otherwise now)"},
    {"-G,--save-graph", "Write the transition graph to this file"},
    {"-O,--save-output", "With -S, write the resulting CIB to this file"},
    {"-S,--simulate", "Simulate the execution of the transition and show the resulting status",
     OptionSpec::Kind::flag},
    {"-s,--show-scores", "Show the assignment scores", OptionSpec::Kind::flag},
    {"--json", "Output the decisions and actions as JSON", OptionSpec::Kind::flag},
});

constexpr auto kPlanOptions = std::to_array<OptionSpec>({
    {"--standby", "Assume that this node is put in standby"},
    {"--node-down", "Assume that this node fails"},
    {"--fail",
     "Assume that a monitor fails: RESOURCE@NODE[=EXIT_CODE]. The default exit code is 7 (not "
     "running)"},
    {"--quorum", "Assume that the cluster has quorum (yes) or has lost it (no)"},
    {"--cib", "Assume the configuration in this CIB file, with the current cluster status"},
    {"--exit-code", "With FILE, exit with 5 if the configuration differs from the file",
     OptionSpec::Kind::flag},
    kAgentValidation,
    {"--json", "Output the decisions and actions as JSON", OptionSpec::Kind::flag},
});

constexpr std::array kExplainOptions = {kJson};

}  // namespace

Command simulate_command() {
  return {.names = "simulate",
          .text =
              "Run the scheduler on a CIB file and show the transition\n"
              "The output has the format of crm_simulate. The running cluster is neither read nor "
              "changed.",
          .example =
              "mainstay simulate -x cib.xml --show-scores\n"
              "mainstay simulate -x cib.xml -S -O result.xml",
          .run = simulate,
          .options = kSimulateOptions};
}

Command plan_command() {
  return {
      .names = "plan",
      .text =
          "Show what the cluster would do after a failure or change (dry run)\n"
          "The output lists the actions and their reasons. Nothing is changed. Without "
          "options, the plan is for the current state of the cluster. With a YAML FILE, the output "
          "begins with the changes that 'mainstay apply FILE' would make to the configuration.",
      .args = "[FILE]",
      .example =
          "mainstay plan cluster.yaml\n"
          "mainstay plan --standby node1\n"
          "mainstay plan --node-down node2\n"
          "mainstay plan --fail Web@node1",
      .run = plan,
      .options = kPlanOptions};
}

Command explain_command() {
  return {.names = "explain",
          .text =
              "Explain the placement of a resource\n"
              "The output lists every score and its origin.",
          .args = "RESOURCE",
          .example = "mainstay explain Web",
          .run = explain_resource,
          .options = kExplainOptions};
}

}  // namespace mainstay::cli
