// SPDX-License-Identifier: Apache-2.0
// A real mainstayd, standalone, with its state in a temporary directory; and a client of its
// control socket.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/unique_fd.h"
#include "core/ipc/protocol.h"

namespace mainstay::test {

/// Ends its daemon (SIGTERM, then wait) when it dies.
class DaemonProcess {
 public:
  DaemonProcess();
  DaemonProcess(const DaemonProcess&) = delete;
  DaemonProcess& operator=(const DaemonProcess&) = delete;
  ~DaemonProcess();

  /// Returns when the daemon says READY=1 on its notification socket, or it ended.
  Status start(const std::vector<std::string>& more_options = {});
  /// Before start(): who starts it is a service manager that wants a sign of life this often.
  void set_watchdog(std::chrono::microseconds patience) { patience_ = patience; }
  /// Before start(): its stderr, instead of the file that log() reads.
  void set_stderr(int fd) { stderr_ = fd; }
  /// The next thing that it tells its service manager in which `text` occurs.
  Status await_notification(const std::string& text) const;
  /// The service manager has as many messages to read as fit.
  bool notifications_full() const;
  /// Waits for the end; the exit status, or 128 + the signal.
  int wait();
  void signal(int number) const;
  bool running() const { return pid_ > 0; }
  pid_t pid() const { return pid_; }

  /// One request, one reply, on a connection of its own.
  Result<ipc::Reply> ask(const ipc::Request& request) const;
  std::filesystem::path directory() const { return directory_; }
  /// Its configuration file; log-level = debug at first.
  std::filesystem::path config() const { return directory_ / "mainstay.conf"; }
  /// What the daemon wrote to stderr so far.
  std::string log() const;

 private:
  std::filesystem::path directory_;
  pid_t pid_ = -1;
  std::chrono::microseconds patience_{0};
  int stderr_ = -1;
  UniqueFd notifications_;
};

}  // namespace mainstay::test
