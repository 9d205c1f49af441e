// SPDX-License-Identifier: Apache-2.0
// Writes the cluster's history to the journal, in few lines and at a limited rate.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/while_alive.h"
#include "core/daemon/worker.h"
#include "core/report/journal/recorder.h"

namespace mainstay::daemon {

class HistoryLog {
 public:
  /// `moment` is called only after the first observation.
  HistoryLog(boost::asio::io_context& io, std::function<history::Recorder::Moment()> moment)
      : moment_(std::move(moment)), timer_(io), worker_(io) {}

  void observe(const model::observed::Observation& observation, std::uint64_t position);
  /// Writes heartbeats and checkpoints when they are due. Call it every few seconds.
  void tick();
  /// For when lines may have been dropped.
  void request_checkpoint() { checkpoint_due_ = {}; }
  /// Ends the record and writes all that is left.
  void close();

 private:
  using Clock = std::chrono::steady_clock;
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

  std::function<history::Recorder::Moment()> moment_;
  history::Recorder recorder_;
  boost::asio::steady_timer timer_;
  Worker worker_;
  /// The observations that have arrived while the worker reads a large CIB.
  std::optional<std::vector<Entry>> backlog_;
  std::uint64_t reads_ = 0;
  bool is_armed_ = false;
  std::uint64_t lines_ = 0;  ///< a gap in the numbers shows a reader that lines were dropped
  std::uint64_t position_ = 0;
  std::size_t recent_observations_ = 0;  ///< since the last tick
  bool awaited_review_ = false;          ///< at the last tick
  Clock::time_point heartbeat_due_;
  Clock::time_point checkpoint_due_;
  WhileAlive while_alive_;
};

}  // namespace mainstay::daemon
