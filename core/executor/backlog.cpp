// SPDX-License-Identifier: Apache-2.0
#include "core/executor/backlog.h"

#include <utility>

#include "core/model/node_activity.h"

namespace mainstay::executor {
namespace {

/// Both are well below the minute that the DC adds to each timeout.
constexpr Duration kBacklogInterval{10'000};
constexpr Duration kOverrun{20'000};

}  // namespace

/// Whether a job has waited for long, and all that it can wait for will end.
bool Backlog::is_advancing() const {
  const TimePoint now = loop_.steady();
  bool has_waiting = false;
  bool has_running = false;
  for (const auto& [id, job] : jobs_) {
    if (job->started &&
        (job->interrupted || now > *job->started + job->request.timeout + kOverrun)) {
      return false;
    }
    has_running = has_running || job->started.has_value();
    has_waiting =
        has_waiting || (!job->is_turn && !job->started && now > job->submitted + kBacklogInterval);
  }
  return has_waiting && has_running;
}

void Backlog::watch() {
  if (std::exchange(is_watching_, true)) {
    return;
  }
  loop_.arm(loop_.steady() + kBacklogInterval, while_alive_([this] {
              is_watching_ = false;
              if (!jobs_.empty()) {
                watch();
              }
              if (const bool reports = is_advancing();
                  std::exchange(is_reported_, reports) != reports) {
                publish_({.name = model::kBacklogAttribute,
                          .value = reports ? std::optional<std::string>("1") : std::nullopt,
                          .is_private = true});
              }
            }));
}

}  // namespace mainstay::executor
