// SPDX-License-Identifier: Apache-2.0
// Runs a program while an event loop goes on.
#pragma once

#include <functional>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/process.h"
#include "core/base/result.h"
#include "core/base/while_alive.h"

namespace mainstay {

/// The output goes into files in memory, so that the program can outlive this process. Use it only
/// for programs whose output is bounded.
/// Threading: reactor only. Destroying it leaves the program running; no call comes afterwards.
class AsyncProcess {
 public:
  /// An error means that the program could not be run. The function may destroy this object.
  using Finished = std::function<void(const Result<ProcessResult>& result)>;
  /// Stdout and stderr together. If the program failed, the error is the first line of that.
  /// Errc::timed_out: it was killed at its timeout.
  using Printed = std::function<void(const Result<std::string>& output)>;

  explicit AsyncProcess(boost::asio::io_context& io) : io_(io), exited_(io), deadline_(io) {}

  /// Only while none is running. The function is called once, from the loop, when the program has
  /// exited. At its timeout the program is killed, which does not end a hang in the kernel.
  void run(const ProcessRequest& request, Finished finished);
  void run_for_output(ProcessRequest request, Printed printed);
  bool running() const { return static_cast<bool>(finished_); }
  /// Kills the program and waits for it. The function is not called.
  void kill();

 private:
  Status start(const ProcessRequest& request);
  void kill_after(Duration timeout);
  void on_exit();
  void finish(const Result<ProcessResult>& result);

  boost::asio::io_context& io_;
  boost::asio::posix::stream_descriptor exited_;
  boost::asio::steady_timer deadline_;
  bool timed_out_ = false;
  pid_t pid_ = 0;
  bool own_group_ = false;
  std::size_t max_output_ = 0;
  UniqueFd output_;
  UniqueFd errors_;
  Finished finished_;
  WhileAlive while_alive_;
};

/// At most `limit` bytes from the start of a file in memory; empty if it is not open.
std::string content_of(const UniqueFd& file, std::size_t limit);

}  // namespace mainstay
