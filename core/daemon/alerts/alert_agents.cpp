// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/alerts/alert_agents.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <iterator>
#include <utility>

#include "core/base/child_process.h"
#include "core/base/format.h"
#include "core/base/log.h"

namespace mainstay::alerts {
namespace {

constexpr int kTimedOut = 124;  ///< coreutils' timeout

void complain(const Call& call, const std::string& reason) {
  log(LogLevel::warning, "an alert agent failed",
      {{"alert", call.alert}, {"path", call.path}, {"reason", reason}});
}

std::string how_it_ended(const Call& call, int status) {
  if (WIFSIGNALED(status)) {
    return "killed by signal " + std::to_string(WTERMSIG(status));
  }
  const int code = WEXITSTATUS(status);
  return code == kTimedOut ? formatted("took longer than {} ms", call.timeout.count())
                           : "exit status " + std::to_string(code);
}

}  // namespace

void AlertAgents::call(Call call) {
  if (waiting_.size() >= kMostWaiting) {
    waiting_.pop_front();
    if (dropped_++ == 0) {
      log(LogLevel::error, "alert agents are too slow: the oldest alerts are dropped",
          {{"path", call.path}});
    }
  }
  waiting_.push_back(std::move(call));
  start_waiting();
}

void AlertAgents::start_waiting() {
  while (running_.size() < kMostRunning && !waiting_.empty()) {
    running_.emplace_back(io_, std::move(waiting_.front()));
    waiting_.pop_front();
    if (const Status started = start(running_.back()); !started) {
      complain(running_.back().call, started.error().context);
      running_.pop_back();
    }
  }
}

Status AlertAgents::start(Running& running) {
  const Call& call = running.call;
  std::string variables;
  for (const auto& [name, value] : call.environment) {
    variables += name;
    variables += '=';
    variables += value;
    variables += '\0';
  }
  const Result<UniqueFd> input = file_in_memory(variables);
  if (!input) {
    return input.error();
  }
  const Result<pid_t> child =
      start_child({.arguments = {starter_, std::to_string(call.timeout.count()), call.path},
                   .fds = {{input->get(), STDIN_FILENO}}});
  if (!child) {
    return child.error();
  }
  running.pid = *child;
  Result<UniqueFd> pidfd = watch_child(running.pid);
  if (!pidfd) {
    ::kill(running.pid, SIGKILL);
    wait_for_child(running.pid);
    return pidfd.error();
  }
  running.exited.assign(pidfd->release());
  running.exited.async_wait(
      boost::asio::posix::stream_descriptor::wait_read,
      while_alive_([this, ended = std::prev(running_.end())](const boost::system::error_code&) {
        on_exit(ended);
      }));
  return Done{};
}

void AlertAgents::on_exit(std::list<Running>::iterator running) {
  const int status = wait_for_child(running->pid);
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) {
    complain(running->call, how_it_ended(running->call, status));
  }
  running_.erase(running);
  start_waiting();
}

}  // namespace mainstay::alerts
