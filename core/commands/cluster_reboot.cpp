// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster rolling-reboot`.
#include <unistd.h>

#include <algorithm>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/client/planned.h"
#include "core/commands/groups.h"
#include "core/hosts/confirmation.h"
#include "core/procedures/delegation.h"
#include "core/procedures/rolling_reboot.h"

namespace mainstay::cli {
namespace {

using operations::RebootPlan;
using operations::RebootRecord;
using operations::RebootStage;
using RebootRecords = std::vector<RebootRecord>;

constexpr Duration kRebootTimeout = std::chrono::minutes(30);

RebootRecords recorded_in(const Snapshot& at) {
  return operations::reboot_records(at.cib, cib_edit::local_node(at));
}

/// The records of a new rolling reboot, in the order of work.
Result<RebootRecords> requested_reboots(const Invocation& invocation, const Snapshot& at) {
  if (!recorded_in(at).empty()) {
    return fail(Errc::conflict,
                "a rolling reboot is running or was interrupted. Use --status to show it, --resume "
                "to continue it, or --abort to end it");
  }
  RebootRecords records;
  for (const std::string& node : invocation.args) {
    if (std::ranges::count(cib_edit::cluster_node_names(at.cib), node) == 0) {
      return cib_edit::is_node_name(at.cib, node)
                 ? fail(Errc::unsupported,
                        formatted("cannot reboot {}: a rolling reboot covers only cluster nodes. "
                                  "Put the node in standby and reboot it yourself",
                                  node))
                 : cib_edit::no_such_node(node);
    }
  }
  for (const std::string& node : cib_edit::cluster_node_names(at.cib)) {
    if (invocation.args.empty() || std::ranges::count(invocation.args, node) > 0) {
      records.push_back({node, RebootStage::pending, invocation.force});
    }
  }
  std::stable_partition(records.begin(), records.end(), [&at](const RebootRecord& each) {
    return each.node != cib_edit::local_node(at);
  });
  return records;
}

void print_reboots(const Invocation& invocation, const std::vector<RebootPlan>& plans,
                   bool has_stopped) {
  const bool as_json = invocation.has("json") || invocation.value_of("plan") == "json";
  print(as_json ? reboot_json(plans, has_stopped) : reboot_text(plans, has_stopped));
}

Status check_obstacles(const std::vector<RebootPlan>& plans) {
  for (const RebootPlan& plan : plans) {
    if (!plan.obstacle.empty()) {
      return Error{make_error_code(Errc::conflict),
                   formatted("cannot reboot {}: {}", plan.record.node, plan.obstacle)};
    }
  }
  return Done{};
}

Result<CibChange> abort_change(const Snapshot& at) {
  RebootRecords records = recorded_in(at);
  for (RebootRecord& record : records) {
    record.stage = RebootStage::done;
  }
  auto change = operations::store_records(at.cib, records);
  if (change) {
    change->messages = {records.empty() ? "No rolling reboot is in progress."
                                        : "The rolling reboot has been aborted."};
  }
  return change;
}

Status start_in_background(Way way) {
  if (::geteuid() == 0) {
    return continue_in_background(host_name(), way);
  }
  const auto outcome = delegate(kResumeReboot);
  if (!outcome) {
    return fail(Errc::unavailable,
                "cannot reach the other nodes as this user. Run the command as root, or start "
                "mainstay-operations.socket");
  }
  return *outcome ? Status(Done{}) : outcome->error();
}

/// Prints the stage that each node has reached, if --json requests it.
void print_progress(const Invocation& invocation, std::vector<RebootPlan> plans, bool has_stopped) {
  const auto at = invocation.cib().load_now();
  if (!at || !invocation.has("json")) {
    return;
  }
  const RebootRecords left = recorded_in(*at);
  for (RebootPlan& plan : plans) {
    const auto found = std::ranges::find(left, plan.record.node, &RebootRecord::node);
    plan.record.stage = found == left.end() ? RebootStage::done : found->stage;
  }
  print_reboots(invocation, plans, has_stopped);
}

int work_through(const Invocation& invocation, const std::vector<RebootPlan>& plans,
                 Duration timeout, Way way) {
  Status done = Done{};
  if (invocation.has("background") || ::geteuid() != 0) {
    done = start_in_background(way);
    if (!done && !invocation.has("resume") && invocation.cib().change(abort_change)) {
      return print_error(done.error());
    }
    if (done) {
      print_notice("The rolling reboot runs in the background. Use --status to show its progress.");
    }
  } else {
    ClusterWatch watch(invocation, timeout, cib_edit::procedure::kRollingReboot);
    done = continue_rolling_reboot(invocation, watch, way);
  }
  print_progress(invocation, plans, !done);
  return done ? kDone
              : print_error(Error{done.error().code,
                                  formatted("the rolling reboot has stopped: {}. Continue it with "
                                            "--resume, or end it with --abort",
                                            done.error().context)});
}

/// Returns the exit code if the rolling reboot was not recorded.
std::optional<int> record_reboots(const Invocation& invocation, const Snapshot& read,
                                  const std::vector<RebootPlan>& plans, Way way) {
  Strings nodes;
  for (const RebootPlan& plan : plans) {
    nodes.push_back(plan.record.node);
  }
  print_notice(reboot_text(plans));
  Status possible = check_obstacles(plans);
  if (possible && ::geteuid() == 0) {
    possible = check_reboot_access(nodes, way);
  }
  if (!possible) {
    return print_error(possible.error());
  }
  if (!require_confirmation(invocation, "this reboots " + join(nodes, ", ") + ", one at a time")) {
    return kFailed;
  }
  return apply_as_agreed(invocation, read,
                         [&invocation](const Snapshot& at) {
                           const auto records = requested_reboots(invocation, at);
                           return records ? operations::store_records(at.cib, *records)
                                          : records.error();
                         })
      .exit_code;
}

int rolling_reboot(const Invocation& invocation) {
  const auto modes = std::ranges::count_if(std::array{"resume", "abort", "status"},
                                           [&](const char* name) { return invocation.has(name); });
  if (modes + (invocation.args.empty() ? 0 : 1) > 1 ||
      (invocation.cib().is_file() && !is_only_planned(invocation))) {
    return print_usage_error(
        "'cluster rolling-reboot' requires --plan with -f, and at most one of NODE, --resume, "
        "--abort and --status");
  }
  const auto timeout = timeout_option(invocation, kRebootTimeout);
  const auto way = timeout ? way_of(invocation) : timeout.error();
  if (!way) {
    return print_usage_error(way.error().context);
  }
  const auto at = invocation.cib().load();
  if (at && invocation.has("abort")) {
    return execute(invocation, *at, abort_change);
  }
  const auto records = !at         ? at.error()
                       : modes > 0 ? recorded_in(*at)
                                   : requested_reboots(invocation, *at);
  const auto plans = records ? plan_reboots(*at, *records) : records.error();
  if (!plans) {
    return print_error(plans.error());
  }
  if (invocation.has("status") || is_only_planned(invocation) || plans->empty()) {
    print_reboots(invocation, *plans,
                  modes > 0 && !plans->empty() && at->cluster &&
                      !cib_edit::may_be_running(*at->cluster, cib_edit::procedure::kRollingReboot));
    return kDone;
  }
  if (const auto end = modes > 0 ? std::nullopt : record_reboots(invocation, *at, *plans, *way)) {
    return *end;
  }
  return work_through(invocation, *plans, *timeout, *way);
}

constexpr auto kRollingRebootOptions = std::to_array<OptionSpec>({
    {"--yes", "Do not prompt for confirmation; required in scripts", OptionSpec::Kind::flag},
    {"--resume", "Continue an interrupted rolling reboot", OptionSpec::Kind::flag},
    {"--abort", "End the rolling reboot, and take its current node out of standby",
     OptionSpec::Kind::flag},
    {"--status", "Show the nodes that are not done yet", OptionSpec::Kind::flag},
    {"--background", "Run in the systemd unit mainstay-rolling-reboot and return at once",
     OptionSpec::Kind::flag},
    {"--timeout",
     "Time limit for each step in the foreground, such as one reboot (default: 30min)"},
    kJson,
    kVia,
});

constexpr auto kClusterRebootCommands = command_table({
    {"rolling-reboot",
     "Drain, reboot and restore the nodes, one at a time\n"
     "Without NODE, the command reboots all nodes. The local node is last, and another node "
     "finishes the work. The command refuses a step that would lose quorum, stop a resource or "
     "promote a broken replica; "
     "--force accepts the latter two. A node that was in standby stays in standby.",
     "[NODE]…",
     "mainstay cluster rolling-reboot\n"
     "mainstay cluster rolling-reboot node2 node3 --yes\n"
     "mainstay cluster rolling-reboot --resume",
     remote_with_dry_run(rolling_reboot), kRollingRebootOptions},
});

}  // namespace

CommandList cluster_reboot_commands() {
  return kClusterRebootCommands;
}

}  // namespace mainstay::cli
