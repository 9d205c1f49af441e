// SPDX-License-Identifier: Apache-2.0
// Puts configurations on disk without stopping the loop: a short-lived mainstay-cib-writer does the
// writing.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/os/system.h"

namespace mainstay::node {

/// Threading: reactor only. One process writes at a time, in the order of the calls; of several
/// generations that wait only the newest is written. A process that exceeds its timeout is replaced
/// by one with twice the time, so that a slow disk still completes the write.
class CibWriter {
 public:
  static constexpr int kGenerationsKept = 10;
  static constexpr std::size_t kMaxAsides = 10;

  struct Write {
    cib::Version version;
    std::string text;
  };
  /// The configuration of `version` and all older ones are on disk, or an error with the reason.
  using Stored = std::function<void(const cib::Version& version, std::optional<Error> error)>;
  /// The path of the file.
  using Kept = std::function<void(const Result<std::string>& path)>;

  struct Place {
    std::string program;  ///< mainstay-cib-writer
    std::string directory;
    int lock = -1;  ///< the descriptor of cib_store::lock_directory()
    /// Less than the time after which a client is warned that its change is not stored.
    Duration timeout{20'000};
  };

  CibWriter(os::System system, Place place, Stored stored);

  void store(Write write);

  /// Beside the generations, before any that is stored later. More than kMaxAsides that wait are
  /// refused.
  void keep_aside(std::string text, Kept kept);
  /// Before any configuration that waits. `done` must have been called for the previous bytes.
  void store_records(std::string bytes, os::ProgramRunner::Printed done);

  /// Whether a process is writing, unless the previous write has just shown that the disk is fast.
  bool may_take_long() const {
    return program_->running() && loop_.steady() - previous_start_ > std::chrono::seconds(1);
  }

 private:
  struct Job {
    std::string text;
    std::string kind;  ///< the program's second argument
    os::ProgramRunner::Printed done;
  };

  void next();
  void run(Job job, Duration timeout);

  os::Loop& loop_;
  Place place_;
  Stored stored_;
  TimePoint last_start_;
  TimePoint previous_start_;
  std::deque<Job> asides_;
  std::optional<Job> generation_;
  std::optional<Job> records_;
  std::unique_ptr<os::ProgramRunner> program_;
};

}  // namespace mainstay::node
