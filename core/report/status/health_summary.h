// SPDX-License-Identifier: Apache-2.0
// The cluster's health in one sentence: whether a resource is down, and whether the cluster is
// recovering it.
#pragma once

#include <cstdint>
#include <string>

#include "core/report/status/status_view.h"

namespace mainstay::report {

struct HealthSummary {
  enum class State : std::uint8_t {
    fine,     ///< All resources that should run are running.
    noted,    ///< The same, but there is a warning.
    busy,     ///< the cluster is changing or mending something
    down,     ///< a service is down, and nothing is done about it
    unknown,  ///< this host does not know
  };
  /// The values are the exit codes of a monitoring plugin.
  enum class Level : std::uint8_t { ok, warning, critical, unknown };

  State state = State::fine;
  Level level = Level::ok;
  std::string text;
  std::int64_t last_failure = 0;  ///< of what is down, seconds; 0: none is known
};

const char* state_text(HealthSummary::State state);
/// "OK", "WARNING", "CRITICAL" or "UNKNOWN".
const char* level_text(HealthSummary::Level level);
/// Pure.
HealthSummary health_summary(const StatusView& view);
/// "OK - 2 resources running. 2 of 2 nodes online."
std::string health_line(const HealthSummary& health);
/// The performance data of a monitoring plugin: "nodes_online=2;;;0;2 resources_down=0;;;0;2 …".
std::string performance_data(const StatusView& view);

}  // namespace mainstay::report
