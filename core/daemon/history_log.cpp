// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/history_log.h"

#include <algorithm>
#include <limits>

#include "core/base/clock.h"

namespace mainstay::daemon {
namespace {

constexpr Duration kBatchDelay{100};
constexpr std::size_t kLinesPerBatch = 8;  ///< half of the LogOutlet's buffer
constexpr std::size_t kMaxUnwrittenFacts = 200'000;
/// So many actions between two ticks may exceed journald's rate limit, which lasts for 30 s.
constexpr std::size_t kBurst = 1'000;
constexpr std::chrono::seconds kAfterBurst{35};

}  // namespace

void HistoryLog::observe(const model::observed::Observation& observation, std::uint64_t position) {
  if (!recorder_.is_recording()) {
    checkpoint_due_ = Clock::now() + history::kCheckpointInterval;
  }
  position_ = position;
  ++recent_observations_;
  recorder_.observe(observation, position, moment_());
  if (recorder_.facts().size() > kMaxUnwrittenFacts) {
    recorder_.facts().clear();
    ++lines_;
    request_checkpoint();
  }
  // A client that has waited for the cluster may read the history next.
  if (std::holds_alternative<model::observed::Idle>(observation)) {
    awaited_review_ = false;
    write(kLinesPerBatch);
  }
  write_soon();
}

void HistoryLog::tick() {
  if (!recorder_.is_recording()) {
    return;
  }
  const Clock::time_point now = Clock::now();
  if (std::exchange(recent_observations_, 0) > kBurst) {
    checkpoint_due_ = std::min(checkpoint_due_, now + kAfterBurst);
  }
  if (awaited_review_ && recorder_.needs_review()) {
    recorder_.review(moment_());
  }
  awaited_review_ = recorder_.needs_review();
  if (now >= checkpoint_due_) {
    checkpoint_due_ = now + history::kCheckpointInterval;
    recorder_.checkpoint(wall_now());
  } else if (now >= heartbeat_due_) {
    recorder_.heartbeat(wall_now());
  }
  write_soon();
}

void HistoryLog::close() {
  if (recorder_.is_recording()) {
    recorder_.observe(model::observed::Detached{}, position_, moment_());
  }
  write(std::numeric_limits<std::size_t>::max());
}

void HistoryLog::write(std::size_t max_lines) {
  for (std::size_t line = 0; line < max_lines && !recorder_.facts().empty(); ++line) {
    LogFields fields = history::take_line(recorder_.facts());
    fields.emplace(fields.begin(), "line", std::to_string(++lines_));
    log(LogLevel::notice, "history", "history", fields);
    heartbeat_due_ = Clock::now() + history::kHeartbeatInterval;
  }
}

void HistoryLog::write_soon() {
  if (recorder_.facts().empty() || std::exchange(is_armed_, true)) {
    return;
  }
  timer_.expires_after(kBatchDelay);
  timer_.async_wait(while_alive_([this](const boost::system::error_code& error) {
    is_armed_ = false;
    if (!error) {
      write(kLinesPerBatch);
      write_soon();
    }
  }));
}

}  // namespace mainstay::daemon
