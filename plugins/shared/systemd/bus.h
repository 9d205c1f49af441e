// SPDX-License-Identifier: Apache-2.0
// What a resource asks of systemd. One object is one connection to the system bus.
// Threading: an object belongs to one thread at a time. Errors: unavailable (no bus, no systemd,
// connection lost, both for now: ask again), not_found (no such unit), timed_out (the deadline),
// permission_denied, internal (systemd refused; its words are in the text).
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "plugins/shared/systemd/units.h"

namespace mainstay::systemd {

using Clock = std::chrono::steady_clock;
using Deadline = Clock::time_point;

enum class Verb : std::uint8_t { start, stop };

/// What systemd made of the files of a unit when it last read them.
struct LoadedFiles {
  std::vector<std::string> drop_ins;  ///< paths
  bool outdated = false;              ///< the files have changed since (NeedDaemonReload)
};

/// The processes in a unit's control group.
struct UnitProcesses {
  std::size_t count = 0;
  bool survive_stop = false;  ///< KillMode=process or none: a stop leaves children by design
};

class Bus {
 public:
  virtual ~Bus() = default;

  virtual Result<UnitState> unit_state(const std::string& unit, Deadline deadline) = 0;
  /// Waits until the unit is up, or down without a job, told by its PropertiesChanged; its last
  /// state at the deadline.
  virtual Result<UnitState> settled_state(const std::string& unit, Deadline deadline) = 0;
  /// Enqueues a job and waits for its JobRemoved. Its result: "done", "failed", "canceled",
  /// "timeout", "dependency", …; "" when the job is gone without that word (systemd restarted
  /// meanwhile).
  virtual Result<std::string> run_job(Verb verb, const std::string& unit, Deadline deadline) = 0;
  /// True while a stop job that is ordered after mainstayd's would wait: the host is on its way
  /// down, or mainstayd itself is being stopped.
  virtual Result<bool> is_shutting_down(Deadline deadline) = 0;
  /// Does not load the unit. Errors: not_found if it is not in systemd's memory.
  virtual Result<LoadedFiles> loaded_files(const std::string& unit, Deadline deadline) = 0;
  /// systemd unloads an inactive unit after each request, and parses its files again for the next
  /// one. This prevents that until it is called with `keep` false or the connection closes. Errors
  /// are ignored, because they only cost time.
  virtual void keep_loaded(const std::string& unit, bool keep, Deadline deadline) = 0;
  /// Reads all unit files again.
  virtual Status reload(Deadline deadline) = 0;
  /// The same, without waiting longer than until systemd has begun. It answers nobody while it
  /// reads.
  virtual Status begin_reload(Deadline deadline) = 0;
  /// Forgets a failure, and how often the unit was started lately.
  virtual Status reset_failed(const std::string& unit, Deadline deadline) = 0;
  virtual Result<std::vector<std::string>> unit_files(Deadline deadline) = 0;
  /// MainPID of a service; 0 where there is none.
  virtual Result<int> main_process(const std::string& unit, Deadline deadline) = 0;
  /// The path of a service's control group; empty if it has none.
  virtual Result<std::string> control_group(const std::string& unit, Deadline deadline) = 0;
  virtual Result<UnitProcesses> processes(const std::string& unit, Deadline deadline) = 0;
  /// What the unit's processes said in the journal since it was last started, on one line, without
  /// what may be secret. Waits that long for it to be written. "": nothing.
  virtual std::string last_words(const std::string& unit, std::chrono::milliseconds patience,
                                 Deadline deadline) = 0;
};

using BusFactory = std::function<Result<std::unique_ptr<Bus>>()>;

/// Connects to the system bus.
Result<std::unique_ptr<Bus>> connect_system_bus();

}  // namespace mainstay::systemd
