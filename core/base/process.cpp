// SPDX-License-Identifier: Apache-2.0
#include "core/base/process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <utility>

#include "core/base/text.h"

namespace mainstay {
namespace {

constexpr std::size_t kMaxErrorLine = 4096;
constexpr Duration kMaxPoll{60'000};
constexpr Duration kCancelPoll{100};

Result<Pipe> pipe_for(Stream stream) {
  Result<Pipe> pipe = stream == Stream::captured ? make_pipe() : Pipe{};
  if (pipe && pipe->read) {
    ::fcntl(pipe->read.get(), F_SETFL, O_NONBLOCK);
  }
  return pipe;
}

/// A bounded amount each time: a child that floods must not keep us from its deadline.
template <class Take>
void read_some(UniqueFd& stream, Take take) {
  std::array<char, 16UL * 1024> buffer;  // NOLINT(*-member-init): read() fills it
  for (int round = 0; stream && round < 16; ++round) {
    const ssize_t count = ::read(stream.get(), buffer.data(), buffer.size());
    if (count > 0) {
      take(std::string_view(buffer.data(), static_cast<std::size_t>(count)));
    } else if (count == 0 || errno != EINTR) {
      if (count == 0 || errno != EAGAIN) {
        stream.reset();
      }
      return;
    }
  }
}

void append_up_to(std::string& text, std::string_view bytes, std::size_t limit) {
  text.append(bytes.substr(0, limit - std::min(limit, text.size())));
}

}  // namespace

std::string ProcessResult::ending() const {
  return signal != 0 ? "killed by signal " + std::to_string(signal)
                     : "exit status " + std::to_string(exit_status);
}

ProcessResult result_of_wait(int status) {
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  return {.exit_status = signal == 0 ? WEXITSTATUS(status) : 128 + signal, .signal = signal};
}

Result<StartedChild> start_with_streams(const ProcessRequest& request, int output, int errors) {
  const Result<UniqueFd> input = request.input.empty() ? UniqueFd() : file_in_memory(request.input);
  if (!input) {
    return input.error();
  }
  const bool discards = request.output == Stream::discarded || request.errors == Stream::discarded;
  const UniqueFd nowhere(discards ? ::open("/dev/null", O_WRONLY | O_CLOEXEC) : -1);
  // The standard streams come first, as one of our numbers may be the child's number of another.
  std::vector<ChildFd> fds;
  if (*input) {
    fds.push_back({input->get(), STDIN_FILENO});
  }
  const auto connect = [&](Stream stream, int own, int other, int number) {
    if (stream != Stream::inherited) {
      const int used = stream == Stream::merged ? other : own;
      fds.push_back({stream == Stream::discarded ? nowhere.get() : used, number});
    }
  };
  connect(request.output, output, errors, STDOUT_FILENO);
  connect(request.errors, errors, output, STDERR_FILENO);
  fds.insert(fds.end(), request.fds.begin(), request.fds.end());
  const Result<pid_t> pid = start_child({.arguments = request.arguments,
                                         .search_path = request.search_path,
                                         .environment = request.environment,
                                         .fds = std::move(fds),
                                         .own_group = request.own_group});
  if (!pid) {
    return pid.error();
  }
  Result<UniqueFd> exited = watch_child(*pid);
  if (!exited) {  // There would be no time limit.
    ::kill(request.own_group ? -*pid : *pid, SIGKILL);
    wait_for_child(*pid);
    return exited.error();
  }
  return StartedChild{*pid, std::move(*exited)};
}

Result<Process> Process::start(ProcessRequest request) {
  Result<Pipe> output = pipe_for(request.output);
  Result<Pipe> errors = pipe_for(request.errors);
  if (!output || !errors) {
    return output ? errors.error() : output.error();
  }
  Result<StartedChild> child =
      start_with_streams(request, output->write.get(), errors->write.get());
  if (!child) {
    return child.error();
  }
  if (request.on_group) {
    request.on_group(child->pid);
  }
  Process process;
  if (request.timeout) {
    process.deadline_ = Clock::now() + *request.timeout;
  }
  process.request_ = std::move(request);
  process.result_.pid = child->pid;
  process.exited_ = std::move(child->exited);
  process.output_ = std::move(output->read);
  process.errors_ = std::move(errors->read);
  return process;
}

ProcessResult Process::wait() {
  return std::move(wait_all(std::span(this, 1)).front());
}

std::vector<ProcessResult> Process::wait_all(std::span<Process> processes) {
  constexpr std::size_t kFdsEach = 3;
  const auto is_finished = [](const Process& it) { return it.stage_ == Stage::finished; };
  std::vector<pollfd> watched;
  while (!std::ranges::all_of(processes, is_finished)) {
    Duration pause = kMaxPoll;
    watched.clear();
    for (const Process& it : processes) {
      for (const UniqueFd* fd : {&it.exited_, &it.output_, &it.errors_}) {
        watched.push_back({fd->get(), POLLIN, 0});  // poll() skips those that are closed
      }
      if (it.request_.is_cancelled) {
        pause = std::min(pause, kCancelPoll);
      }
      if (it.deadline_) {
        pause = std::clamp(std::chrono::ceil<Duration>(*it.deadline_ - Clock::now()), Duration{0},
                           pause);
      }
    }
    ::poll(watched.data(), watched.size(), static_cast<int>(pause.count()));
    for (std::size_t i = 0; i < processes.size(); ++i) {
      processes[i].advance(watched[i * kFdsEach].revents != 0);
    }
  }
  std::vector<ProcessResult> results;
  for (Process& it : processes) {
    results.push_back(std::move(it.result_));
  }
  return results;
}

void Process::advance(bool has_exited) {
  read_streams();
  const bool is_due =
      (deadline_ && *deadline_ <= Clock::now()) ||
      (stage_ == Stage::running && request_.is_cancelled && request_.is_cancelled());
  if (has_exited || (is_due && stage_ == Stage::killed)) {
    finish(has_exited);
  } else if (is_due && stage_ == Stage::running && request_.grace > Duration{0}) {
    send_signal(SIGTERM);
    stage_ = Stage::terminated;
    deadline_ = Clock::now() + request_.grace;
  } else if (is_due) {
    send_signal(SIGKILL);
    stage_ = Stage::killed;
    deadline_.reset();
    if (request_.abandon_after) {
      deadline_ = Clock::now() + *request_.abandon_after;
    }
  }
}

void Process::read_streams() {
  read_some(output_, [this](std::string_view bytes) {
    append_up_to(result_.output, bytes, request_.max_output);
  });
  read_some(errors_, [this](std::string_view bytes) { take_errors(bytes); });
}

void Process::take_errors(std::string_view bytes) {
  if (!request_.on_error_line) {
    append_up_to(result_.errors, bytes, request_.max_output);
    return;
  }
  for (const char c : bytes) {
    if (c == '\n') {
      request_.on_error_line(std::exchange(line_, {}));
    } else if (line_.size() < kMaxErrorLine) {
      line_ += c;
    }
  }
}

void Process::send_signal(int signal) const {
  ::kill(request_.own_group ? -result_.pid : result_.pid, signal);
}

void Process::finish(bool has_exited) {
  if (stage_ == Stage::terminated) {
    send_signal(SIGKILL);  // Others of the group may ignore SIGTERM.
  }
  if (request_.on_group) {
    request_.on_group(0);
  }
  if (!line_.empty()) {
    request_.on_error_line(line_);
  }
  if (has_exited) {
    const ProcessResult end = result_of_wait(wait_for_child(result_.pid));
    result_.exit_status = end.exit_status;
    result_.signal = end.signal;
  }
  result_.timed_out = stage_ != Stage::running;
  stage_ = Stage::finished;
  deadline_.reset();
  for (UniqueFd* fd : {&exited_, &output_, &errors_}) {
    fd->reset();
  }
}

Result<ProcessResult> run_process(ProcessRequest request) {
  Result<Process> process = Process::start(std::move(request));
  return process ? Result<ProcessResult>(process->wait()) : process.error();
}

Result<ProcessResult> run_captured(const std::vector<std::string>& arguments) {
  return run_process({.arguments = arguments, .search_path = true});
}

Result<int> run_attached(const std::vector<std::string>& arguments) {
  const auto result = run_process({.arguments = arguments,
                                   .search_path = true,
                                   .output = Stream::inherited,
                                   .errors = Stream::inherited});
  return result ? Result<int>(result->exit_status) : result.error();
}

std::string last_line(std::string_view text) {
  text = trimmed_end(text, "\r\n");
  return std::string(text.substr(text.rfind('\n') + 1));
}

}  // namespace mainstay
