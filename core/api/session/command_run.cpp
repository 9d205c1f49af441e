// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/command_run.h"

#include <sys/mman.h>
#include <sys/wait.h>

#include "core/base/child_process.h"

namespace mainstay::api {
namespace {

std::string content_of(int file, std::size_t most) {
  const off_t size = ::lseek(file, 0, SEEK_END);
  std::string text(std::min(static_cast<std::size_t>(size > 0 ? size : 0), most), '\0');
  std::size_t have = 0;
  while (have < text.size()) {
    const ssize_t got =
        ::pread(file, text.data() + have, text.size() - have, static_cast<off_t>(have));
    if (got <= 0) {
      break;
    }
    have += static_cast<std::size_t>(got);
  }
  text.resize(have);
  return text;
}

}  // namespace

Status CommandRun::start(const std::vector<std::string>& arguments, const std::string& input,
                         Ended ended) {
  const Result<UniqueFd> stdin_file = file_in_memory(input);
  output_.reset(::memfd_create("output", MFD_CLOEXEC));
  complaints_.reset(::memfd_create("complaints", MFD_CLOEXEC));
  if (!stdin_file || !output_ || !complaints_) {
    return fail_errno("memfd_create");
  }
  const Result<pid_t> child = start_child({.arguments = arguments,
                                           .fds = {{stdin_file->get(), STDIN_FILENO},
                                                   {output_.get(), STDOUT_FILENO},
                                                   {complaints_.get(), STDERR_FILENO}}});
  if (!child) {
    return child.error();
  }
  process_ = *child;
  Result<UniqueFd> exit = watch_child(process_);
  if (!exit) {
    return exit.error();
  }
  exited_.assign(exit->release());
  exited_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                     [this, ended = std::move(ended)](const boost::system::error_code& failure) {
                       if (!failure) {  // else this is gone
                         finish(ended);
                       }
                     });
  return Done{};
}

void CommandRun::finish(const Ended& ended) {
  const int status = wait_for_child(process_);
  ended({.exit_status = WIFEXITED(status) ? WEXITSTATUS(status) : -1,
         .output = content_of(output_.get(), kMaxOutput),
         .complaints = content_of(complaints_.get(), kMaxComplaints),
         .process = process_});
}

}  // namespace mainstay::api
