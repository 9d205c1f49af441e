// SPDX-License-Identifier: Apache-2.0
// The cluster in one sentence, for whoever is woken by it: is something down, and is the cluster at
// it?
#pragma once

#include <cstdint>
#include <string>

#include "core/report/status/status_view.h"

namespace mainstay::report {

struct HealthSummary {
  enum class State : std::uint8_t {
    fine,     ///< what should run runs
    noted,    ///< it does, but something wants a look
    busy,     ///< the cluster is changing or mending something
    down,     ///< a service is down, and nothing is done about it
    unknown,  ///< this host does not know
  };
  State state = State::fine;
  std::string text;
  std::int64_t last_failure = 0;  ///< of what is down, seconds; 0: none is known
};

const char* state_text(HealthSummary::State state);
/// Pure.
HealthSummary health_summary(const StatusView& view);

}  // namespace mainstay::report
