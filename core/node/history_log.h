// SPDX-License-Identifier: Apache-2.0
// Writes the cluster's history to the journal, in few lines and at a limited rate.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "core/history/recorder.h"
#include "core/os/worker.h"

namespace mainstay::node {

class HistoryLog {
 public:
  /// `moment` is called only after the first observation.
  HistoryLog(os::Loop& loop, std::function<history::Recorder::Moment()> moment)
      : loop_(loop), moment_(std::move(moment)), timer_(loop), worker_(loop) {}

  void observe(const model::observed::Observation& observation, std::uint64_t position);
  /// Writes heartbeats and checkpoints when they are due. Call it every few seconds.
  void tick();
  /// For when lines may have been dropped.
  void request_checkpoint() { checkpoint_due_ = {}; }
  /// Ends the record and writes all that is left.
  void close();

 private:
  struct Entry {
    model::observed::Observation observation;
    std::uint64_t position = 0;
    LocalTime at;
  };

  void record(const Entry& entry, const Result<history::Inventory>* inventory = nullptr);
  void read_in_background(const std::optional<Entry>& idle);
  void record_backlog();
  void write(std::size_t max_lines);
  void write_soon();

  os::Loop& loop_;
  std::function<history::Recorder::Moment()> moment_;
  history::Recorder recorder_;
  os::Timer timer_;
  os::Worker worker_;
  /// The observations that have arrived while the worker reads a large CIB.
  std::optional<std::vector<Entry>> backlog_;
  std::uint64_t reads_ = 0;
  bool is_armed_ = false;
  std::uint64_t lines_ = 0;  ///< a gap in the numbers shows a reader that lines were dropped
  std::uint64_t position_ = 0;
  std::size_t recent_observations_ = 0;  ///< since the last tick
  bool awaited_review_ = false;          ///< at the last tick
  TimePoint heartbeat_due_;
  TimePoint checkpoint_due_;
};

}  // namespace mainstay::node
