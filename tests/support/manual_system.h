// SPDX-License-Identifier: Apache-2.0
// An operating system for unit tests of one component. Time passes, and programs answer or exit,
// only when the test says so.
#pragma once

#include <list>
#include <map>
#include <string>
#include <vector>

#include "core/os/system.h"

namespace mainstay::test {

class ManualLoop final : public os::Loop {
 public:
  /// Runs the callbacks that become due, each at its time.
  void advance(Duration time);
  /// Completes the calls of run_in_thread().
  void finish_threads();

  TimePoint steady() const override { return now_; }
  Now now() const override { return {now_, WallTime(now_.time_since_epoch())}; }
  void post(Callback callback) override { arm(now_, std::move(callback)); }
  timer::TimerId arm(TimePoint due, Callback callback) override;
  bool cancel(timer::TimerId id) override;
  void run_in_thread(Callback work, Callback done) override;
  Result<std::unique_ptr<os::DirectoryWatch>> watch_directories(Callback on_change) override;

 private:
  TimePoint now_{std::chrono::hours(1)};
  std::map<std::pair<TimePoint, std::uint32_t>, Callback> timers_;
  std::uint32_t last_timer_ = 0;
  std::vector<Callback> threads_;
};

class ManualProcesses final : public os::Processes {
 public:
  struct Helper {
    os::Helper::Listener listener;
    std::vector<std::string> received = {};
    bool is_reading = true;
    bool is_killed = false;
  };

  /// The programs that were started since the last call, as command lines.
  std::vector<std::string> take_commands() { return std::exchange(commands_, {}); }
  /// Ends the running program whose command line begins with `command`. It must exist.
  void finish(const std::string& command, const ProcessResult& result);

  std::unique_ptr<os::ProgramRunner> make_runner() override;
  Result<std::unique_ptr<os::Helper>> start_helper(os::HelperRequest request,
                                                   os::Helper::Listener listener) override;
  void kill_group(int process_group) override { killed_groups.push_back(process_group); }
  void clear_cgroups(const std::string& /*parent*/) override {}

  /// All that were ever started.
  std::list<Helper> helpers;
  std::vector<int> killed_groups;
  bool can_start_helpers = true;

 private:
  class Runner;
  std::vector<std::string> commands_;
  std::list<Runner*> runners_;
};

/// It has a temporary directory of real files, and captures the log.
struct ManualSystem {
  ManualSystem();
  ManualSystem(const ManualSystem&) = delete;
  ManualSystem& operator=(const ManualSystem&) = delete;
  ~ManualSystem();

  os::System system() { return {loop, system_files(), processes}; }
  /// The messages with their fields, since the last call.
  static std::vector<std::string> take_log();

  ManualLoop loop;
  ManualProcesses processes;
  std::string directory;
};

}  // namespace mainstay::test
