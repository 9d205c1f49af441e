// SPDX-License-Identifier: Apache-2.0
// `mainstay drill`: plans the drills, prompts, runs them one at a time, and reports.
#include <algorithm>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/client/planned.h"
#include "core/client/remote_session.h"
#include "core/commands/groups.h"
#include "core/hosts/confirmation.h"
#include "core/procedures/drill_run.h"

namespace mainstay::cli {
namespace {

using operations::DrillOutcome;
using operations::DrillReport;
using operations::DrillResult;
using operations::DrillTarget;
using operations::Fault;

constexpr Duration kDrillTimeout = std::chrono::minutes(15);

/// No target means the default series.
Result<std::vector<DrillTarget>> drill_targets(const Strings& args) {
  if (args.empty()) {
    return std::vector<DrillTarget>();
  }
  if (args[0] == "resource" && (args.size() == 2 || args.size() == 3)) {
    return std::vector<DrillTarget>{{Fault::resource, args.size() == 3 ? args[2] : "", args[1]}};
  }
  if (args.size() == 2 && (args[0] == "standby" || args[0] == "fence")) {
    return std::vector<DrillTarget>{{args[0] == "fence" ? Fault::fence : Fault::standby, args[1]}};
  }
  return usage_error(
      "'drill' requires no arguments, 'resource ID [NODE]', 'standby NODE', 'fence NODE' or "
      "'restore'");
}

Result<DrillReport> planned_drills(const Invocation& invocation, Duration timeout,
                                   const std::vector<DrillTarget>& targets) {
  auto at = invocation.cib().load();
  // Resources that were just created are still starting.
  if (at && at->cluster && !at->cluster->idle && at->cluster->fencings.empty() &&
      !operations::drill_record(at->cib)) {
    const Status settled = ClusterWatch(invocation, timeout).until_idle();
    at = settled ? invocation.cib().load() : settled.error();
  }
  auto plans = at ? plan_drills(*at, targets, invocation.force) : at.error();
  if (!plans) {
    return plans.error();
  }
  DrillReport report{configured_cluster_name(invocation), wall_now()};
  for (operations::DrillPlan& plan : *plans) {
    plan.is_inapplicable = plan.is_inapplicable && targets.empty();
    report.drills.push_back(result_of_plan(std::move(plan)));
  }
  return report;
}

std::string drill_output(const Invocation& invocation, const DrillReport& report) {
  const bool as_json = invocation.has("json") || invocation.value_of("plan") == "json";
  return as_json ? drill_report_json(report) : drill_report_text(report);
}

/// A failed drill ends the series, because the cluster may be degraded.
void run_planned_drills(const Invocation& invocation, ClusterWatch& watch, DrillReport& report,
                        const DrillOptions& options) {
  bool has_stopped = false;
  for (DrillResult& drill : report.drills) {
    if (drill.outcome != DrillOutcome::planned) {
      continue;
    }
    if (has_stopped || watch.was_interrupted()) {
      drill.outcome = DrillOutcome::skipped;
      drill.reason = watch.was_interrupted() ? "interrupted" : "an earlier drill did not pass";
      continue;
    }
    print_notice(drill_title(drill.plan) + "...");
    drill = run_drill(invocation, watch, drill.plan, options);
    has_stopped = drill.outcome == DrillOutcome::failed || drill.outcome == DrillOutcome::refused;
  }
}

Status save_drill_report(const Invocation& invocation, const DrillReport& report) {
  return invocation.has("report")
             ? write_file(invocation.value_of("report"), drill_output(invocation, report))
             : Done{};
}

int drill_exit_code(const Invocation& invocation, const DrillReport& report) {
  // The REST API returns the output only of a command that has succeeded.
  if (report.is_good() || (is_remote_session() && drill_output(invocation, {}).starts_with('{'))) {
    return kDone;
  }
  const auto bad = std::ranges::find_if(report.drills, [](const DrillResult& each) {
    return each.outcome == DrillOutcome::failed || each.outcome == DrillOutcome::refused;
  });
  return print_error(
      fail(Errc::conflict, formatted("{}: {}", drill_title(bad->plan), bad->reason)));
}

int restore_drill(const Invocation& invocation, Duration timeout, Way way) {
  const auto at = invocation.cib().load();
  if (!at) {
    return print_error(at.error());
  }
  const auto record = operations::drill_record(at->cib);
  if (!record || is_only_planned(invocation)) {
    print_notice(record ? formatted("The drill on {} would be ended.", record->node)
                        : "No drill is in progress.");
    return kDone;
  }
  ClusterWatch watch(invocation, timeout, cib_edit::procedure::kDrill);
  if (const Status done = restore_after_drill(invocation, watch, *record, way); !done) {
    return print_error(done.error());
  }
  print_notice(formatted("The drill on {} has been ended.", record->node));
  return kDone;
}

int run_drills(const Invocation& invocation, const std::vector<DrillTarget>& targets,
               Duration timeout, Way way) {
  auto report = planned_drills(invocation, timeout, targets);
  const Status is_writable = report ? save_drill_report(invocation, *report) : report.error();
  if (!is_writable) {
    return print_error(is_writable.error());
  }
  if (is_only_planned(invocation) ||
      std::ranges::count(report->drills, DrillOutcome::planned, &DrillResult::outcome) == 0) {
    print(drill_output(invocation, *report));
    return drill_exit_code(invocation, *report);
  }
  print_notice(drill_report_text(*report));
  if (!require_confirmation(invocation, "drills interrupt the resources above")) {
    return kFailed;
  }
  ClusterWatch watch(invocation, timeout, cib_edit::procedure::kDrill);
  run_planned_drills(invocation, watch, *report,
                     {way, !invocation.has("no-failback"), targets.empty()});
  const Status saved = save_drill_report(invocation, *report);
  print_notice("");
  print(drill_output(invocation, *report));
  if (!saved) {
    return print_error(saved.error());
  }
  if (report->is_good() && watch.was_interrupted()) {
    return print_error("interrupted");
  }
  if (report->is_good()) {
    record_once(invocation);
  }
  return drill_exit_code(invocation, *report);
}

int drill_cluster(const Invocation& invocation) {
  const bool restores = invocation.args == Strings{"restore"};
  const auto targets = drill_targets(restores ? Strings() : invocation.args);
  const auto timeout = targets ? timeout_option(invocation, kDrillTimeout) : targets.error();
  const auto way = timeout ? way_of(invocation) : timeout.error();
  if (!way) {
    return print_usage_error(way.error().context);
  }
  if ((invocation.cib().is_file() && !is_only_planned(invocation)) ||
      (is_remote_session() && invocation.has("report")) ||
      !invocation.value_of("if-plan").empty()) {
    return print_usage_error(
        "'drill' requires --plan with -f, a local shell for --report, and does not accept "
        "--if-plan");
  }
  if (!is_only_planned(invocation)) {
    if (const auto end = look_before(invocation, {})) {
      return *end;
    }
  }
  return restores ? restore_drill(invocation, *timeout, *way)
                  : run_drills(invocation, *targets, *timeout, *way);
}

constexpr auto kDrillOptions = std::to_array<OptionSpec>({
    {"--yes", "Do not prompt for confirmation; required in scripts", OptionSpec::Kind::flag},
    {"--report", "Also write the report to this file"},
    {"--no-failback", "Leave resources on the nodes to which they have failed over",
     OptionSpec::Kind::flag},
    {"--timeout", "Time limit for each recovery, and for a fenced node to rejoin (default: 15min)"},
    kJson,
    kVia,
});

}  // namespace

Command drill_command() {
  return {.names = "drill",
          .text =
              "Cause failures on purpose and measure the downtime\n"
              "A drill fails a resource, drains a node or fences a node, and then restores the "
              "previous state. The command shows the plan and prompts first. It refuses if the "
              "cluster is degraded or the plan shows no recovery. It promotes a broken replica "
              "only with --force, and then fails. Without arguments, it fails one "
              "resource of each agent, drains each node that runs a resource, and fences each node "
              "except the local one.\n"
              "'drill restore' undoes a drill whose process was killed.",
          .args =
              "[resource ID [NODE]]\n"
              "standby NODE\n"
              "fence NODE\n"
              "restore",
          .example =
              "mainstay drill\n"
              "mainstay drill resource Web\n"
              "mainstay drill fence node2 --yes --report drill.txt",
          .run = remote_with_dry_run(drill_cluster),
          .options = kDrillOptions};
}

}  // namespace mainstay::cli
