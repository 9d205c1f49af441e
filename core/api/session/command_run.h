// SPDX-License-Identifier: Apache-2.0
// The command `mainstay`, run while the loop goes on.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include "core/base/result.h"
#include "core/base/unique_fd.h"

namespace mainstay::api {

struct CommandResult {
  int exit_status = -1;  ///< -1: it was killed
  std::string output = {};
  std::string complaints = {};
  pid_t process = 0;
};

/// Threading: reactor only. Destroying it leaves the command to itself, and its end is not told.
class CommandRun {
 public:
  static constexpr std::size_t kMaxOutput = 32UL << 20U;
  static constexpr std::size_t kMaxComplaints = 64UL << 10U;
  using Ended = std::function<void(const CommandResult& result)>;

  explicit CommandRun(boost::asio::io_context& io) : exited_(io) {}

  /// `arguments[0]` is the program. Errors: it cannot be run, and `ended` is not called.
  Status start(const std::vector<std::string>& arguments, const std::string& input, Ended ended);

 private:
  void finish(const Ended& ended);

  boost::asio::posix::stream_descriptor exited_;
  pid_t process_ = 0;
  UniqueFd output_;
  UniqueFd complaints_;
};

}  // namespace mainstay::api
