// SPDX-License-Identifier: Apache-2.0
// The plan and the results of `mainstay drill`, as text and JSON.
#pragma once

#include "core/operations/drill_plan.h"
#include "core/operations/outages.h"

namespace mainstay::operations {

enum class DrillOutcome : std::uint8_t { planned, passed, failed, refused, skipped };

struct DrillResult {
  DrillPlan plan;
  DrillOutcome outcome = DrillOutcome::planned;
  std::string reason = {};  ///< for the last three outcomes
  std::vector<Outage> outages = {};
  std::vector<Outage> restore_outages = {};
  Strings not_restored = {};  ///< the differences to the state before the drill
};

/// The result of a drill that has not run: planned, refused or skipped.
DrillResult result_of_plan(DrillPlan plan);

struct DrillReport {
  std::string cluster = {};
  WallTime started = {};
  std::vector<DrillResult> drills = {};

  /// Whether no drill has failed or was refused.
  bool is_good() const;
};

/// "Fence node2".
std::string drill_title(const DrillPlan& plan);

std::string drill_report_text(const DrillReport& report);
std::string drill_report_json(const DrillReport& report);

}  // namespace mainstay::operations
