// SPDX-License-Identifier: Apache-2.0
// All that the journals of the nodes show about a period: the input of `events` and `availability`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/json.h"
#include "core/history/audit.h"
#include "core/history/incidents.h"
#include "core/history/visibility.h"

namespace mainstay::history {

struct Query {
  WallTime since{};
  std::optional<WallTime> until{};
  WallTime now{};
  Strings live{};                          ///< see splice()
  std::optional<Visibility> visibility{};  ///< none: nothing is hidden
  Strings warnings{};                      ///< about journals that are missing or truncated

  Strings about{};  ///< if there are any, one of these resources, groups or nodes must be involved
  std::string resource{};
  std::string node{};
  Severity severity = Severity::info;  ///< the lowest one that is shown

  /// Whether `resource`, or one of `about`, names this service or its group or clone.
  bool selects_service(const std::string& name, const std::string& top) const;
};

struct Chronicle {
  /// `journals`: the output of the node command "journal", by node. They should begin more than
  /// kCheckpointInterval before the period.
  Chronicle(const std::map<std::string, std::string>& journals, Query wanted);
  Chronicle(const Chronicle&) = delete;  // `timeline` points into `facts`
  Chronicle& operator=(const Chronicle&) = delete;

  /// The parts of `periods` that are within the period.
  std::vector<Period> clipped(const std::vector<Period>& periods) const;

  Query query;
  Period period;
  report::JournalLines lines;  ///< empty if the user is restricted, as is `audit`
  std::vector<report::AuditedAction> audit;
  std::vector<Fact> facts;
  Timeline timeline;
};

/// The keys that all reports share: the period, its unrecorded parts and the warnings.
OrderedJson coverage_json(const Chronicle& chronicle);
OrderedJson periods_json(const std::vector<Period>& periods);

/// "0.310 s", "4 min 10 s", "2 d 3 h".
std::string duration_text(Duration duration);

inline std::int64_t epoch_ms(WallTime time) {
  return time.time_since_epoch().count();
}

}  // namespace mainstay::history
