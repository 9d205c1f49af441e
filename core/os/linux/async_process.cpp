// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/async_process.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include <boost/asio/post.hpp>

#include "core/os/linux/spawn.h"

namespace mainstay::os {

std::string content_of(const UniqueFd& file, std::size_t limit) {
  const off_t size = file ? ::lseek(file.get(), 0, SEEK_END) : 0;
  std::string text(std::min(static_cast<std::size_t>(std::max<off_t>(size, 0)), limit), '\0');
  const ssize_t got = text.empty() ? 0 : ::pread(file.get(), text.data(), text.size(), 0);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  return text;
}

void AsyncProcess::run(ProcessRequest request, Finished finished) {
  if (!request.environment) {
    request.environment = environment_for_child();
  }
  finished_ = std::move(finished);
  if (const Status started = start(request); !started) {
    boost::asio::post(io_, while_alive_([this, error = started.error()] { finish(error); }));
  } else if (request.timeout) {
    kill_after(*request.timeout);
  }
}

void AsyncProcess::kill_after(Duration timeout) {
  deadline_.expires_after(timeout);
  deadline_.async_wait(while_alive_([this, pid = pid_](const boost::system::error_code& error) {
    if (!error && pid == pid_) {
      timed_out_ = true;
      ::kill(own_group_ ? -pid_ : pid_, SIGKILL);
    }
  }));
}

Status AsyncProcess::start(const ProcessRequest& request) {
  for (auto [stream, file] :
       {std::pair(request.output, &output_), std::pair(request.errors, &errors_)}) {
    Result<UniqueFd> made = stream == Stream::captured ? file_in_memory({}) : UniqueFd();
    if (!made) {
      return made.error();
    }
    *file = std::move(*made);
  }
  Result<StartedChild> child = start_with_streams(request, output_.get(), errors_.get());
  if (!child) {
    return child.error();
  }
  pid_ = child->pid;
  own_group_ = request.own_group;
  max_output_ = request.max_output;
  exited_.assign(child->exited.release());
  exited_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                     while_alive_([this, pid = pid_](const boost::system::error_code& error) {
                       if (!error && pid == pid_) {
                         on_exit();
                       }
                     }));
  return Done{};
}

void AsyncProcess::kill() {
  finished_ = nullptr;
  if (pid_ > 0) {
    ::kill(own_group_ ? -pid_ : pid_, SIGKILL);
    wait_for_child(std::exchange(pid_, 0));
    exited_.close();
    deadline_.cancel();
  }
}

void AsyncProcess::on_exit() {
  ProcessResult result = result_of_wait(wait_for_child(pid_));
  result.pid = std::exchange(pid_, 0);
  result.timed_out = std::exchange(timed_out_, false) && result.signal == SIGKILL;
  deadline_.cancel();
  result.output = content_of(std::exchange(output_, {}), max_output_);
  result.errors = content_of(std::exchange(errors_, {}), max_output_);
  exited_.close();
  finish(result);
}

void AsyncProcess::finish(const Result<ProcessResult>& result) {
  if (const Finished finished = std::exchange(finished_, nullptr)) {
    finished(result);
  }
}

}  // namespace mainstay::os
