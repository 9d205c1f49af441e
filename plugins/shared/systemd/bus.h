// SPDX-License-Identifier: Apache-2.0
// What a resource asks of systemd. One object is one connection to the system bus.
// Threading: an object belongs to one thread at a time. Errors: unavailable (no bus, no systemd,
// connection lost, both for now: ask again), not_found (no such unit), timed_out (the deadline),
// permission_denied, internal (systemd refused; its words are in the text).
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "plugins/shared/systemd/units.h"

namespace mainstay::systemd {

using Clock = std::chrono::steady_clock;
using Deadline = Clock::time_point;

/// A job in systemd's queue.
struct Job {
  std::string unit;
  bool stops = false;
  bool is_running = false;
};

/// Whether a stop job waits for the jobs of units that are ordered after its unit.
enum class Ordering : std::uint8_t { kept, ignored };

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
  /// Enqueues a start job and waits for its JobRemoved. Its result: "done", "failed", "canceled",
  /// "timeout", "dependency", …; "" when the job is gone without that word (systemd restarted
  /// meanwhile).
  virtual Result<std::string> start(const std::string& unit, Deadline deadline) = 0;
  /// Enqueues a stop job, which replaces any other job of the unit.
  virtual Status request_stop(const std::string& unit, Ordering ordering, Deadline deadline) = 0;
  /// Returns at `until`, or when a job of one of the units has ended since request_stop() or the
  /// previous call.
  virtual Status await_job_end(const std::vector<std::string>& units, Deadline until) = 0;
  virtual Result<std::vector<Job>> jobs(Deadline deadline) = 0;
  /// The units in these dependency properties of `unit`, such as "ConsistsOf". A property that this
  /// version of systemd lacks is empty.
  virtual Result<std::vector<std::string>> related(const std::string& unit,
                                                   std::initializer_list<const char*> properties,
                                                   Deadline deadline) = 0;
  /// StopWhenUnneeded=.
  virtual Result<bool> stops_when_unneeded(const std::string& unit, Deadline deadline) = 0;
  /// Sends the signal to all processes of the unit.
  virtual Status kill(const std::string& unit, int signal, Deadline deadline) = 0;
  /// Does not load the unit. Errors: not_found if it is not in systemd's memory.
  virtual Result<LoadedFiles> loaded_files(const std::string& unit, Deadline deadline) = 0;
  /// systemd unloads an inactive unit after each request, and parses its files again for the next
  /// one. This prevents that until it is called with `keep` false or the connection closes. Errors
  /// are ignored, because they only cost time.
  virtual void keep_loaded(const std::string& unit, bool keep, Deadline deadline) = 0;
  /// Makes systemd read all unit files again, and waits only until it has begun. It answers nobody
  /// while it reads.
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
