// SPDX-License-Identifier: Apache-2.0
// Child processes, for code on the event loop.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/process.h"
#include "core/base/result.h"

namespace mainstay::os {

/// Runs one program at a time to its end. Use it only for programs whose output is bounded.
/// Destroying it leaves the program running; no call comes afterwards.
class ProgramRunner {
 public:
  /// An error means that the program could not be run. The function may destroy this object.
  using Finished = std::function<void(const Result<ProcessResult>& result)>;
  /// Stdout and stderr together. If the program failed, the error is the first line of that.
  /// Errc::timed_out: it was killed at its timeout.
  using Printed = std::function<void(const Result<std::string>& output)>;

  virtual ~ProgramRunner() = default;

  /// Only while none is running. The function is called once, from the loop, when the program has
  /// exited. At its timeout the program is killed, which does not end a hang in the kernel.
  virtual void run(ProcessRequest request, Finished finished) = 0;
  virtual bool running() const = 0;
  /// Kills the program and waits for it. The function is not called.
  virtual void kill() = 0;

  void run_for_output(ProcessRequest request, Printed printed);
};

/// A helper receives its socket as this descriptor.
inline constexpr int kHelperSocket = 3;

struct HelperRequest {
  std::vector<std::string> arguments;  ///< arguments[0] is the program
  /// If it is not 0, the socket carries packets of up to this size. Otherwise it is a stream.
  std::size_t max_packet = 0;
  /// If the parent is not empty, the helper receives `--cgroup PATH` and must enter that cgroup.
  /// Its processes are killed when the helper ends.
  std::string cgroup_parent = {};
  std::string cgroup_name = {};
};

/// A long-lived child process with a socket, in its own process group. Destroying it kills that
/// group; no call comes afterwards.
class Helper {
 public:
  /// Both functions run on the loop, and may destroy the helper.
  struct Listener {
    std::function<void(std::string_view bytes)> on_data;
    /// Once, after the last data. The exit status is -1 if the process hangs in the kernel although
    /// it was killed.
    std::function<void(const ProcessResult& result)> on_exit;
  };

  virtual ~Helper() = default;

  /// Never blocks. Returns the number of bytes that the socket has accepted.
  virtual std::size_t send(std::string_view bytes) = 0;
  /// Calls the function once when send() may accept more, unless the helper ends first.
  virtual void when_writable(std::function<void()> callback) = 0;
  /// Listener::on_exit follows within seconds.
  virtual void kill() = 0;
  virtual int pid() const = 0;
};

/// No child receives the variables with which systemd addresses this service, such as
/// NOTIFY_SOCKET.
class Processes {
 public:
  virtual ~Processes() = default;

  virtual std::unique_ptr<ProgramRunner> make_runner() = 0;
  virtual Result<std::unique_ptr<Helper>> start_helper(HelperRequest request,
                                                       Helper::Listener listener) = 0;
  virtual void kill_group(int process_group) = 0;
  /// Kills what the helpers of an earlier daemon have left in their cgroups, and removes those.
  virtual void clear_cgroups(const std::string& parent) = 0;
};

}  // namespace mainstay::os
