// SPDX-License-Identifier: Apache-2.0
#include "core/operations/drill_report.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/unix_time.h"
#include "core/cib_edit/words.h"

namespace mainstay::operations {
namespace {

constexpr std::array kOutcomeNames = {"planned", "passed", "failed", "refused", "skipped"};
constexpr std::size_t kMaxListed = 20;

const char* outcome_name(DrillOutcome outcome) {
  return kOutcomeNames.at(static_cast<std::size_t>(outcome));
}

std::string listed_under(const char* heading, const Strings& lines) {
  std::string text = lines.empty() ? "" : formatted("   {}:\n", heading);
  for (std::size_t i = 0; i < std::min(lines.size(), kMaxListed); ++i) {
    text += formatted("     {}\n", printable(lines[i]));
  }
  return lines.size() <= kMaxListed
             ? text
             : text + formatted("     and {} more (see --json)\n", lines.size() - kMaxListed);
}

Strings outage_lines(const std::vector<Outage>& outages) {
  Strings lines;
  for (const Outage& outage : outages) {
    const std::string before = outage.before.empty() ? "down" : join(outage.before, " ");
    const std::string after = outage.after.empty() ? "still down" : join(outage.after, " ");
    lines.push_back(formatted("{}: {:.2f} s ({})", outage.service,
                              static_cast<double>(outage.downtime.count()) / 1000,
                              before == after ? before : formatted("{} -> {}", before, after)));
  }
  return lines;
}

std::string result_text(const DrillResult& result) {
  std::string text =
      formatted("{}: {}\n", printable(drill_title(result.plan)), outcome_name(result.outcome));
  if (!result.reason.empty()) {
    text += formatted("   Reason: {}\n", printable(result.reason));
  }
  if (result.outcome == DrillOutcome::planned) {
    return text + listed_under("Expected actions", result.plan.actions);
  }
  if (result.outcome == DrillOutcome::passed && result.outages.empty()) {
    text += "   No downtime\n";
  }
  return text + listed_under("Downtime", outage_lines(result.outages)) +
         listed_under("Downtime while restoring", outage_lines(result.restore_outages)) +
         listed_under("Not restored", result.not_restored);
}

OrderedJson outages_json(const std::vector<Outage>& outages) {
  OrderedJson list = OrderedJson::array();
  for (const Outage& outage : outages) {
    list.push_back({{"resource", outage.service},
                    {"downtime_ms", outage.downtime.count()},
                    {"before", outage.before},
                    {"after", outage.after}});
  }
  return list;
}

}  // namespace

DrillResult result_of_plan(DrillPlan plan) {
  const DrillOutcome outcome = plan.obstacle.empty()  ? DrillOutcome::planned
                               : plan.is_inapplicable ? DrillOutcome::skipped
                                                      : DrillOutcome::refused;
  std::string reason = plan.obstacle;
  return {std::move(plan), outcome, std::move(reason)};
}

bool DrillReport::is_good() const {
  return std::ranges::none_of(drills, [](const DrillResult& each) {
    return each.outcome == DrillOutcome::failed || each.outcome == DrillOutcome::refused;
  });
}

std::string drill_title(const DrillPlan& plan) {
  const DrillTarget& target = plan.target;
  if (target.fault != Fault::resource) {
    return (target.fault == Fault::standby ? "Drain " : "Fence ") + target.node;
  }
  return formatted("Fail {} on {} ({})", target.resource, target.node,
                   plan.stops_resource ? "stop it outside the cluster" : "simulated failure");
}

std::string drill_report_text(const DrillReport& report) {
  std::string text =
      formatted("Drills{}, {}\n", report.cluster.empty() ? "" : " of " + printable(report.cluster),
                cib_edit::local_time(report.started));
  for (std::size_t i = 0; i < report.drills.size(); ++i) {
    text += formatted("\n{}. {}", i + 1, result_text(report.drills[i]));
  }
  Strings counts;
  for (std::size_t i = 0; i < kOutcomeNames.size(); ++i) {
    if (const auto count = std::ranges::count(report.drills, static_cast<DrillOutcome>(i),
                                              &DrillResult::outcome)) {
      counts.push_back(formatted("{} {}", count, kOutcomeNames.at(i)));
    }
  }
  return text + formatted("\n{}\n", join(counts, ", "));
}

std::string drill_report_json(const DrillReport& report) {
  OrderedJson drills = OrderedJson::array();
  for (const DrillResult& result : report.drills) {
    const DrillTarget& target = result.plan.target;
    drills.push_back({{"fault", fault_name(target.fault)},
                      {"node", target.node},
                      {"resource", target.resource},
                      {"simulated", target.fault == Fault::resource && !result.plan.stops_resource},
                      {"expected_actions", result.plan.actions},
                      {"result", outcome_name(result.outcome)},
                      {"reason", result.reason},
                      {"outages", outages_json(result.outages)},
                      {"restore_outages", outages_json(result.restore_outages)},
                      {"not_restored", result.not_restored}});
  }
  return to_document({{"cluster", report.cluster},
                      {"started", to_unix_seconds(report.started)},
                      {"success", report.is_good()},
                      {"drills", drills}});
}

}  // namespace mainstay::operations
