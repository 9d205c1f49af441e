// SPDX-License-Identifier: Apache-2.0
// `mainstay apply`, `config export` and `config schema`: the configuration as a YAML file.
#include <algorithm>
#include <cstdio>

#include "core/base/format.h"
#include "core/cib/remote_nodes.h"
#include "core/client/planned.h"
#include "core/client/remote_session.h"
#include "core/commands/commands.h"
#include "core/commands/groups.h"
#include "core/config_yaml/export.h"
#include "core/config_yaml/schema.h"
#include "core/hosts/confirmation.h"
#include "core/hosts/remote_hosts.h"
#include "core/procedures/file_apply.h"
#include "core/report/name_list.h"

namespace mainstay::cli {
namespace {

int export_config(const Invocation& invocation) {
  const auto at = invocation.cib().load();
  if (!at) {
    return print_error(at.error());
  }
  const auto exported = config_yaml::export_configuration(
      at->cib,
      invocation.has("with-state") ? config_yaml::View::with_state
                                   : config_yaml::View::configuration,
      at->is_partial ? user_name() : "", invocation.has("show-values"));
  print(invocation.has("json") ? config_yaml::json_text(exported.document)
                               : config_yaml::yaml_text(exported));
  std::fflush(stdout);
  for (const std::string& warning : exported.warnings) {
    print_warning(warning);
  }
  if (!exported.omitted_state.empty()) {
    print_notice(formatted("Run-time state is not exported: {}. Use --with-state to include it",
                           report::listed_names(exported.omitted_state)));
  }
  return kDone;
}

Result<CommandResult> show_schema(const Snapshot& /*nothing*/, const CommandArgs& /*request*/) {
  return CommandResult(config_yaml::json_schema());
}

/// Empty if the plan needs no confirmation.
std::string disruption_of(const FilePlan& plan) {
  Strings effects;
  if (!plan.proposal.deleted.empty()) {
    effects.push_back("deletes " + report::listed_names(plan.proposal.deleted));
  }
  if (!plan.actions.interrupted.empty()) {
    effects.push_back("stops or interrupts " + report::listed_names(plan.actions.interrupted));
  }
  if (!plan.proposal.lost_state.empty()) {
    effects.emplace_back("removes run-time state");
  }
  return effects.empty() ? "" : "the change " + join(effects, ", and ");
}

int confirm_and_apply(const Invocation& invocation, FilePlanner& planner, const Snapshot& read,
                      const FilePlan& plan) {
  const std::string disruption = disruption_of(plan);
  if (disruption.empty() || invocation.has("yes") || invocation.cib().is_file()) {
    return apply_file_plan(invocation, planner, read, plan,
                           invocation.has("if-plan") || invocation.has("if-version"));
  }
  if (!require_confirmation(invocation, disruption)) {
    return kFailed;
  }
  // A resource may have failed or moved while the prompt was open.
  const auto now = invocation.cib().load();
  const auto again = now ? planner.plan(*now) : now.error();
  if (!again) {
    return print_error(again.error());
  }
  return again->actions.digest == plan.actions.digest
             ? apply_file_plan(invocation, planner, *now, *again, true)
             : print_outdated_plan();
}

/// With --json, the report becomes the key "check" of `json`.
int check_after_apply(Invocation invocation, OrderedJson& json) {
  invocation.args.clear();
  if (!invocation.has("json")) {
    print("\n");
    return run_command({"check"}, invocation);
  }
  std::optional<OutputCapture> capture(std::in_place, true);
  const int code = run_command({"check"}, invocation);
  if (const auto error = capture->report.error) {
    capture.reset();
    return print_error(*error);
  }
  json["check"] = OrderedJson::parse(capture->text);
  return code;
}

int finish_apply(const Invocation& invocation, const FilePlan& plan) {
  if (const auto now = is_remote_session() ? invocation.cib().load_now() : Error{}) {
    report_version(report::configuration_version(now->cib));
  }
  OrderedJson json = invocation.has("json") ? plan.json() : OrderedJson();
  const int awaited = await_file_plan(invocation, plan);
  // The check often names the reason why a resource did not start.
  const int checked = invocation.has("check") ? check_after_apply(invocation, json) : kDone;
  if (invocation.has("json")) {
    print(to_document(json));
  }
  return awaited != kDone ? awaited : checked;
}

int apply_config_file(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'apply' requires exactly one file, or '-' for standard input");
  }
  auto planner = FilePlanner::open(invocation);
  const auto read = planner ? invocation.cib().load() : planner.error();
  const auto plan = read ? planner->plan(*read) : read.error();
  if (!plan) {
    return print_error(plan.error());
  }
  const bool as_json = invocation.has("json");
  if (const auto end = check_conditions(invocation, *read, [&] {
        const std::string json = to_document(plan->json());
        return report::ChangePlan{plan->actions.digest, as_json ? json : plan->text_with_id(),
                                  json};
      })) {
    return *end;
  }
  if (!as_json) {
    print(plan->has_edits() ? plan->text() : config_yaml::difference_text({}));
    std::fflush(stdout);
  }
  if (plan->has_edits() && !cib::remote_definitions(plan->proposal.result).empty()) {
    provide_cluster_secret(invocation);
  }
  if (!plan->has_edits()) {
    std::ranges::for_each(plan->proposal.change.warnings, print_warning);
    record_once(invocation);
  } else if (const int code = confirm_and_apply(invocation, *planner, *read, *plan);
             code != kDone) {
    return code;
  } else {
    print_notice("The configuration was applied");
  }
  return finish_apply(invocation, *plan);
}

constexpr auto kApplyOptions = std::to_array<OptionSpec>({
    {"--yes", "Stop, restart, move and delete resources without a prompt", OptionSpec::Kind::flag},
    {"--check", "Run 'mainstay check' afterwards, and exit with 78 if it finds errors",
     OptionSpec::Kind::flag},
    kNoStop,
    kAgentValidation,
    kJson,
});

constexpr auto kExportOptions = std::to_array<OptionSpec>({
    {"--with-state",
     "Also export all nodes and the run-time state, such as standby, bans and target-role",
     OptionSpec::Kind::flag},
    {"--show-values",
     "Also export the parameters that are not known to be harmless, except for known secrets",
     OptionSpec::Kind::flag},
    kJson,
});

constexpr auto kConfigFileCommands = command_table({
    {.names = "export",
     .text = "Print the cluster configuration as YAML\n"
             "'mainstay plan' and 'mainstay apply' read the output. Secrets are replaced with "
             "references.",
     .example = "mainstay config export",
     .run = remote(export_config),
     .options = kExportOptions},
    {.names = "schema",
     .text = "Print the JSON Schema of configuration files, for editors",
     .example = "mainstay config schema",
     .run = show_schema,
     .needs_cib = false},
});

}  // namespace

Command apply_command() {
  return {.names = "apply",
          .text =
              "Make the cluster configuration match a YAML file\n"
              "The command prints the plan and applies it as one change. It requires confirmation "
              "if the change stops, restarts, moves or deletes a resource, or removes its run-time "
              "state. "
              "Run-time state, such as standby, is kept. FILE has the format of 'mainstay config "
              "export'; '-' is standard input.",
          .args = "FILE",
          .example =
              "mainstay apply cluster.yaml\n"
              "mainstay apply cluster.yaml --yes --wait --check",
          .run = remote_with_dry_run(apply_config_file),
          .options = kApplyOptions,
          .can_wait = true};
}

CommandList config_file_commands() {
  return kConfigFileCommands;
}

}  // namespace mainstay::cli
