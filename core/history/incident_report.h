// SPDX-License-Identifier: Apache-2.0
// Incidents as text and as JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/history/chronicle.h"

namespace mainstay::history {

inline constexpr std::size_t kMaxIncidents = 1000;

struct SelectedIncidents {
  std::vector<const Incident*> incidents;  ///< the newest kMaxIncidents, the oldest first
  std::size_t omitted = 0;
};
/// The incidents that overlap the period and match the query.
SelectedIncidents select_incidents(const Chronicle& chronicle);

/// Several lines: the title, the cause, the actions, the result and the downtime.
std::string incident_text(const Incident& incident, const Query& query);
std::string incidents_json(const Chronicle& chronicle);

/// None unless it is "info", "warning" or "critical".
std::optional<Severity> severity_named(const std::string& name);

}  // namespace mainstay::history
