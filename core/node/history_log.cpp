// SPDX-License-Identifier: Apache-2.0
#include "core/node/history_log.h"

#include <algorithm>
#include <limits>
#include <memory>

#include "core/cib/excerpt.h"

namespace mainstay::node {
namespace {

constexpr Duration kBatchDelay{100};
constexpr std::size_t kLinesPerBatch = 8;  ///< half of the LogOutlet's buffer
constexpr std::size_t kMaxUnwrittenFacts = 200'000;
/// So many actions between two ticks may exceed journald's rate limit, which lasts for 30 s.
constexpr std::size_t kBurst = 1'000;
constexpr std::chrono::seconds kAfterBurst{35};

}  // namespace

void HistoryLog::observe(const model::observed::Observation& observation, std::uint64_t position) {
  const Entry entry{observation, position, moment_().now};
  if (backlog_) {
    backlog_->push_back(entry);
    if (backlog_->size() > kMaxUnwrittenFacts) {
      record_backlog();
    }
  } else if (std::holds_alternative<model::observed::Idle>(observation) && recorder_.is_busy() &&
             cib::has_more_elements(moment_().cib, cib::kLargeCib)) {
    write(kLinesPerBatch);
    read_in_background(entry);
  } else {
    record(entry);
  }
}

/// Reads the inventory for an Idle observation, or for a review.
void HistoryLog::read_in_background(const std::optional<Entry>& idle) {
  backlog_.emplace();
  const LocalTime now = moment_().now;
  const auto copy = std::make_shared<cib::Document>(cib::resting_copy(moment_().cib));
  const auto inventory = std::make_shared<Result<history::Inventory>>(history::Inventory());
  worker_.run(
      [=] {
        *inventory =
            history::read_inventory(cib::Document(std::move(*copy)), now, idle.has_value());
      },
      [=, this, number = ++reads_] {
        if (!backlog_ || number != reads_) {
          return;
        }
        if (idle) {
          record(*idle, inventory.get());
        } else {
          recorder_.review({.cib = moment_().cib, .now = now, .inventory = inventory.get()});
        }
        record_backlog();
      });
}

/// The CIB shows only the state after the last observation, so an earlier Idle is dropped.
void HistoryLog::record_backlog() {
  const std::vector<Entry> entries =
      std::exchange(backlog_, std::nullopt).value_or(std::vector<Entry>());
  for (const Entry& entry : entries) {
    if (!std::holds_alternative<model::observed::Idle>(entry.observation)) {
      record(entry);
    } else if (&entry == &entries.back()) {
      observe(entry.observation, entry.position);
    }
  }
  write_soon();
}

void HistoryLog::record(const Entry& entry, const Result<history::Inventory>* inventory) {
  const auto& [observation, position, at] = entry;
  history::Recorder::Moment moment = moment_();
  moment.now = at;
  moment.inventory = inventory;
  if (!recorder_.is_recording()) {
    checkpoint_due_ = loop_.steady() + history::kCheckpointInterval;
  }
  position_ = position;
  ++recent_observations_;
  recorder_.observe(observation, position, moment);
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
  if (!recorder_.is_recording() || backlog_) {
    return;
  }
  const TimePoint now = loop_.steady();
  if (std::exchange(recent_observations_, 0) > kBurst) {
    checkpoint_due_ = std::min(checkpoint_due_, now + kAfterBurst);
  }
  if (awaited_review_ && recorder_.needs_review()) {
    if (cib::has_more_elements(moment_().cib, cib::kLargeCib)) {
      read_in_background(std::nullopt);
      return;
    }
    recorder_.review(moment_());
  }
  awaited_review_ = recorder_.needs_review();
  if (now >= checkpoint_due_) {
    checkpoint_due_ = now + history::kCheckpointInterval;
    recorder_.checkpoint(loop_.now().wall);
  } else if (now >= heartbeat_due_) {
    recorder_.heartbeat(loop_.now().wall);
  }
  write_soon();
}

void HistoryLog::close() {
  record_backlog();
  backlog_.reset();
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
    heartbeat_due_ = loop_.steady() + history::kHeartbeatInterval;
  }
}

void HistoryLog::write_soon() {
  if (recorder_.facts().empty() || std::exchange(is_armed_, true)) {
    return;
  }
  timer_.after(kBatchDelay, [this] {
    is_armed_ = false;
    write(kLinesPerBatch);
    write_soon();
  });
}

}  // namespace mainstay::node
