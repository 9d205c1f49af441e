// SPDX-License-Identifier: Apache-2.0
// Runs a program to its end and collects its output. No shell is involved. These functions block;
// async_process.h has the form for an event loop.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/child_process.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay {

inline constexpr std::size_t kMaxProcessOutput = 16UL << 20U;

/// Where a stream of the child goes.
enum class Stream : std::uint8_t {
  captured,
  inherited,
  discarded,
  merged,  ///< into the other stream, which is captured
};

struct ProcessRequest {
  std::vector<std::string> arguments;  ///< arguments[0] is the program
  bool search_path = false;
  std::optional<std::vector<std::string>> environment = {};  ///< "NAME=value"; none: ours
  std::vector<ChildFd> fds = {};                             ///< beside the standard streams
  /// The timeout then also kills the processes that it has started. A normal exit never does.
  bool own_group = false;
  std::string input = {};
  Stream output = Stream::captured;
  Stream errors = Stream::captured;
  std::size_t max_output = kMaxProcessOutput;  ///< of each stream; the rest is dropped

  // AsyncProcess ignores the members after `timeout`.
  std::optional<Duration> timeout = {};
  Duration grace{0};  ///< between SIGTERM and SIGKILL at the timeout
  /// After SIGKILL, a process that hangs in the kernel is abandoned after this time. None: never.
  std::optional<Duration> abandon_after = {};
  /// Is polled. Once it returns true, the process is terminated as at its timeout.
  std::function<bool()> is_cancelled = nullptr;
  /// Called with the process id when the child has started, and with 0 when it has exited.
  std::function<void(int)> on_group = nullptr;
  /// Receives each line of stderr, cut to 4 KiB, instead of ProcessResult::errors.
  std::function<void(std::string_view)> on_error_line = nullptr;
};

struct ProcessResult {
  int exit_status = -1;  ///< 128 + N after signal N; -1 if it was abandoned
  int signal = 0;
  bool timed_out = false;
  std::string output = {};
  std::string errors = {};
  pid_t pid = 0;

  /// "exit status 3" or "killed by signal 9".
  std::string ending() const;
};

/// A result without output, from the status of waitpid(2).
ProcessResult result_of_wait(int status);

/// A child that has started. It stalls at a full pipe until it is waited for, which it must be.
class Process {
 public:
  /// Errors: the program cannot be run. Threading: any thread.
  static Result<Process> start(ProcessRequest request);

  /// Waits for the exit of the child, not for the end of its streams: a service that it has started
  /// may keep them open.
  ProcessResult wait();
  static std::vector<ProcessResult> wait_all(std::span<Process> processes);

 private:
  using Clock = std::chrono::steady_clock;
  enum class Stage : std::uint8_t { running, terminated, killed, finished };

  Process() = default;
  void advance(bool has_exited);
  void read_streams();
  void take_errors(std::string_view bytes);
  void send_signal(int signal) const;
  void finish(bool has_exited);

  ProcessRequest request_;
  ProcessResult result_;
  Stage stage_ = Stage::running;
  std::optional<Clock::time_point> deadline_;
  UniqueFd exited_;
  UniqueFd output_;
  UniqueFd errors_;
  std::string line_;
};

/// Process::start() and wait().
Result<ProcessResult> run_process(ProcessRequest request);

/// Runs a program from PATH without a time limit.
Result<ProcessResult> run_captured(const std::vector<std::string>& arguments);
/// The same with this process's stdout and stderr. Returns the exit status.
Result<int> run_attached(const std::vector<std::string>& arguments);

/// The last line that is not empty, where programs put the reason of a failure.
std::string last_line(std::string_view text);

struct StartedChild {
  pid_t pid = 0;
  UniqueFd exited;  ///< readable after the exit
};
/// For Process and AsyncProcess. `output` and `errors` are for the streams that are captured.
Result<StartedChild> start_with_streams(const ProcessRequest& request, int output, int errors);

}  // namespace mainstay
