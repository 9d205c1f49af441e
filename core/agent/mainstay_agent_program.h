// SPDX-License-Identifier: Apache-2.0
// Runs a program without a shell. Agents include <mainstay/agent_tools.h>.
#pragma once

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <stdexcept>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_descriptor.h"

namespace mainstay::agent {

/// A program and its arguments. A program name without a slash is searched in PATH.
using CommandLine = std::vector<std::string>;

struct ProgramResult {
  int exit_code = -1;   ///< -1 if the program did not start, timed out or was killed
  std::string output;   ///< the first MiB of the standard output
  std::string errors;   ///< the first MiB of the standard error
  ActionResult result;  ///< success, or a failure with a reason that an action can return

  explicit operator bool() const { return exit_code == 0; }
};

namespace detail {

/// The two ends of a connection between the agent host and a child process.
struct Channel {
  Descriptor ours, theirs;

  static Channel pipe() {
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
      throw_errno("cannot create a pipe");
    }
    return {Descriptor(ends[0]), Descriptor(ends[1])};
  }
  static Channel sockets() {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) {
      throw_errno("cannot create a socket pair");
    }
    return {Descriptor(ends[0]), Descriptor(ends[1])};
  }
};

inline void send_number(int socket, int number) {
  ::send(socket, &number, sizeof number, MSG_NOSIGNAL);
}

/// Returns 0 if the other end was closed.
inline int receive_number(int socket) {
  int number = 0;
  while (::recv(socket, &number, sizeof number, 0) < 0 && errno == EINTR) {
  }
  return number;
}

inline int reap(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) {
      throw_errno("cannot wait for process " + std::to_string(child));
    }
  }
  return status;
}

inline std::vector<char*> arguments_of(CommandLine& command) {
  if (command.empty()) {
    throw std::invalid_argument("cannot run an empty command line");
  }
  std::vector<char*> arguments;
  for (std::string& word : command) {
    arguments.push_back(word.data());
  }
  arguments.push_back(nullptr);
  return arguments;
}

// The agent host has threads, so a child may call only async-signal-safe functions.

/// The descriptor of a child's control socket. It is closed when the program has been executed.
inline constexpr int kControlSocket = 3;

/// Removes the descriptors and the signal settings of the agent host from a child.
inline void isolate_child(int output, int errors, int control) {
  ::dup2(output, STDOUT_FILENO);
  ::dup2(errors, STDERR_FILENO);
  ::dup2(control, kControlSocket);
  ::fcntl(kControlSocket, F_SETFD, FD_CLOEXEC);
  ::closefrom(kControlSocket + 1);
  ::close(STDIN_FILENO);
  ::open("/dev/null", O_RDONLY);
  for (int number = 1; number < NSIG; ++number) {
    ::signal(number, SIG_DFL);
  }
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
}

[[noreturn]] inline void execute(const std::vector<char*>& arguments) {
  ::execvp(arguments[0], arguments.data());
  send_number(kControlSocket, errno);
  ::_exit(127);
}

inline ActionResult cannot_execute(const std::string& program, int error) {
  std::string reason = "cannot run " + program + ": " + std::generic_category().message(error);
  return error == ENOENT || error == EACCES ? ActionResult::not_installed(std::move(reason))
                                            : ActionResult::failed(std::move(reason));
}

/// A child in its own process group. The group is killed unless wait() has been called.
class Child {
 public:
  Child(CommandLine command, int output, int errors) {
    const std::vector<char*> arguments = arguments_of(command);
    Channel control = Channel::sockets();
    const pid_t host = ::getpid();
    pid_ = ::fork();  // NOLINT(cppcoreguidelines-prefer-member-initializer): after the setup
    if (pid_ < 0) {
      throw_errno("cannot run " + command[0]);
    }
    if (pid_ == 0) {
      // A program must not continue to change the resource after its action has been aborted.
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (::getppid() != host) {
        ::_exit(127);
      }
      ::setpgid(0, 0);
      isolate_child(output, errors, control.theirs.get());
      execute(arguments);
    }
    control.theirs = Descriptor();
    exec_error_ = receive_number(control.ours.get());
  }
  ~Child() {
    if (pid_ > 0) {
      ::kill(-pid_, SIGKILL);
      ::kill(pid_, SIGKILL);
      while (::waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
      }
    }
  }
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  int exec_error() const { return exec_error_; }
  Descriptor open() const {
    Descriptor pidfd(static_cast<int>(::syscall(SYS_pidfd_open, pid_, 0)));
    if (!pidfd) {
      throw_errno("cannot open process " + std::to_string(pid_));
    }
    return pidfd;
  }
  int wait() { return reap(std::exchange(pid_, 0)); }

 private:
  pid_t pid_ = 0;
  int exec_error_ = 0;
};

/// Reads once from a pipe that poll() has reported. One read empties a pipe of the default size.
inline void collect(pollfd& pipe, std::string& text) {
  constexpr std::size_t kLimit = 1'048'576;
  if (pipe.revents == 0) {
    return;
  }
  std::vector<char> buffer(kLimit / 16);
  const ssize_t count = ::read(pipe.fd, buffer.data(), buffer.size());
  if (count > 0) {
    text.append(buffer.data(), std::min(static_cast<std::size_t>(count), kLimit - text.size()));
  } else if (count == 0) {
    pipe.fd = -1;
  }
}

inline void describe_exit(const std::string& program, int status, ProgramResult& out) {
  out.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  if (out.exit_code == 0) {
    return;
  }
  const std::string errors = out.errors.substr(0, out.errors.find_last_not_of('\n') + 1);
  const std::string last_line = errors.substr(errors.rfind('\n') + 1);
  out.result = ActionResult::failed(
      program +
      (WIFEXITED(status) ? " exited with code " + std::to_string(out.exit_code)
                         : " was terminated by signal " + std::to_string(WTERMSIG(status))) +
      (last_line.empty() ? "" : ": " + last_line));
}

/// Without `capture`, the program writes to the log of the agent host.
inline ProgramResult run_child(const CommandLine& command, std::chrono::milliseconds limit,
                               bool capture) {
  const Deadline deadline(limit);
  Channel output = capture ? Channel::pipe() : Channel();
  Channel errors = capture ? Channel::pipe() : Channel();
  Child child(command, capture ? output.theirs.get() : STDERR_FILENO,
              capture ? errors.theirs.get() : STDERR_FILENO);
  output.theirs = Descriptor();
  errors.theirs = Descriptor();
  ProgramResult out;
  if (child.exec_error() != 0) {
    out.result = cannot_execute(command[0], child.exec_error());
    return out;
  }
  // The exit ends the wait, because a background process can keep the pipes open indefinitely.
  const Descriptor pidfd = child.open();
  std::array<pollfd, 3> events = {
      {{pidfd.get(), POLLIN, 0}, {output.ours.get(), POLLIN, 0}, {errors.ours.get(), POLLIN, 0}}};
  do {
    deadline.wait(events);
    collect(events[1], out.output);
    collect(events[2], out.errors);
    if (events[0].revents != 0) {
      describe_exit(command[0], child.wait(), out);
      return out;
    }
  } while (!deadline.has_passed());
  out.result = ActionResult::failed(command[0] + " timed out after " +
                                    std::to_string(limit.count()) + " ms");
  return out;
}

}  // namespace detail

/// Runs a program until it exits. At the limit, usually time_left(context), the program and its
/// process group are killed. Use start_service() for a program that starts a daemon.
inline ProgramResult run_program(const CommandLine& command, std::chrono::milliseconds limit) {
  return detail::run_child(command, limit, true);
}

}  // namespace mainstay::agent
