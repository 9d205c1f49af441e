// SPDX-License-Identifier: Apache-2.0
// Runs a program while an event loop goes on.
#pragma once

#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/while_alive.h"
#include "core/os/processes.h"

namespace mainstay::os {

/// The output goes into files in memory, so that the program can outlive this process.
class AsyncProcess final : public ProgramRunner {
 public:
  explicit AsyncProcess(boost::asio::io_context& io) : io_(io), exited_(io), deadline_(io) {}

  void run(ProcessRequest request, Finished finished) override;
  bool running() const override { return static_cast<bool>(finished_); }
  void kill() override;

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

}  // namespace mainstay::os
