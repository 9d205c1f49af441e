// SPDX-License-Identifier: Apache-2.0
// Runs a program without a shell. Agents include <mainstay/agent_tools.h>.
#pragma once

#include <fcntl.h>
#include <grp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <optional>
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

struct Credentials {
  uid_t user = 0;
  gid_t group = 0;
  std::vector<gid_t> supplementary_groups = {};
};

/// For a service or a job. 0 means unlimited.
struct ServiceLimits {
  std::uint64_t open_files = 65'536;  ///< the service may raise it to 524,288, as under systemd
  std::uint64_t memory_bytes = 0;
  std::uint64_t tasks = 0;
};

/// How a program runs. An empty member keeps the setting of the agent host.
struct ProgramOptions {
  std::optional<Credentials> credentials = {};
  std::string directory = {};
  std::vector<std::string> environment = {};  ///< the complete environment, as NAME=VALUE
  std::string log_file = {};  ///< receives all output; it is opened with the credentials
  ServiceLimits limits = {};
};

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

inline std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) {
    pointers.push_back(word.data());
  }
  pointers.push_back(nullptr);
  return pointers;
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

/// A program with its options. The constructor allocates everything that the child requires.
class Launch {
 public:
  /// `mark`: see marked_processes(). With a mark, the program is a service, which has its own
  /// limits and writes to the journal as `identifier`.
  Launch(CommandLine command, ProgramOptions options, rlim_t mark = 0,
         const std::string& identifier = {})
      : command_(std::move(command)),
        options_(std::move(options)),
        mark_(mark),
        // The unit, the priority and four options follow; see sd_journal_stream_fd(3).
        journal_header_(identifier + "\n\n6\n0\n0\n0\n0\n"),
        arguments_(pointers_to(command_)),
        environment_(pointers_to(options_.environment)) {
    if (command_.empty()) {
      throw std::invalid_argument("cannot run an empty command line");
    }
  }
  Launch(const Launch&) = delete;
  Launch& operator=(const Launch&) = delete;

  const std::string& program() const { return command_.front(); }

  /// In the child, after isolate_child(). Exits if an option cannot be applied.
  void apply_options() {
    if (rlimit locks{}; mark_ != 0 && ::getrlimit(RLIMIT_LOCKS, &locks) == 0) {
      locks.rlim_cur = mark_;
      ::setrlimit(RLIMIT_LOCKS, &locks);
      apply_limits();
      write_to_journal();
    }
    if (const auto& ids = options_.credentials;
        ids &&
        (::setgroups(ids->supplementary_groups.size(), ids->supplementary_groups.data()) != 0 ||
         ::setgid(ids->group) != 0 || ::setuid(ids->user) != 0)) {
      give_up(kCredentials);
    }
    if (!options_.directory.empty() && ::chdir(options_.directory.c_str()) != 0) {
      give_up(kDirectory);
    }
    if (!options_.log_file.empty()) {
      const int log = ::open(options_.log_file.c_str(),
                             O_WRONLY | O_CREAT | O_APPEND | O_NOCTTY | O_CLOEXEC, 0640);
      if (log < 0 || ::dup2(log, STDOUT_FILENO) < 0 || ::dup2(log, STDERR_FILENO) < 0) {
        give_up(kLogFile);
      }
    }
    if (!options_.environment.empty()) {
      environ = environment_.data();
    }
  }

  /// In the child, after apply_options().
  [[noreturn]] void execute() const {
    ::execvp(arguments_[0], arguments_.data());
    give_up(kExecution);
  }

  /// In the parent: the errno in the number that a child has sent before it gave up.
  static int error_of(int number) { return number / kSteps; }

  /// In the parent: the result for the number that a child has sent before it gave up.
  ActionResult failure(int number) const {
    const std::array<std::string, kSteps> steps = {"", " with the configured user and group",
                                                   " in the directory " + options_.directory,
                                                   " with the log file " + options_.log_file};
    const int error = error_of(number);
    std::string reason = "cannot run " + program() +
                         steps.at(static_cast<std::size_t>(number % kSteps)) + ": " +
                         std::generic_category().message(error);
    return error == ENOENT || error == EACCES ? ActionResult::not_installed(std::move(reason))
                                              : ActionResult::failed(std::move(reason));
  }

 private:
  static constexpr int kExecution = 0, kCredentials = 1, kDirectory = 2, kLogFile = 3, kSteps = 4;

  void apply_limits() const {
    constexpr rlim_t kSystemdLimit = 524'288;
    const rlim_t wanted =
        options_.limits.open_files == 0 ? kSystemdLimit : options_.limits.open_files;
    rlimit files{wanted, std::max(wanted, kSystemdLimit)};
    if (::setrlimit(RLIMIT_NOFILE, &files) != 0 && ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
      files.rlim_cur = std::min(wanted, files.rlim_max);
      ::setrlimit(RLIMIT_NOFILE, &files);
    }
  }

  /// Without a journal, the output stays that of the agent host.
  void write_to_journal() const {
    const sockaddr_un address{AF_UNIX, "/run/systemd/journal/stdout"};
    const Descriptor journal(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (::connect(journal.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) ==
            0 &&
        ::send(journal.get(), journal_header_.data(), journal_header_.size(), MSG_NOSIGNAL) > 0 &&
        ::fcntl(journal.get(), F_SETFL, 0) == 0) {
      ::dup2(journal.get(), STDOUT_FILENO);
      ::dup2(journal.get(), STDERR_FILENO);
    }
  }

  [[noreturn]] static void give_up(int step) {
    send_number(kControlSocket, errno * kSteps + step);
    ::_exit(127);
  }

  CommandLine command_;
  ProgramOptions options_;
  rlim_t mark_;
  std::string journal_header_;
  std::vector<char*> arguments_;
  std::vector<char*> environment_;
};

/// A child in its own process group. The group is killed unless wait() has been called.
class Child {
 public:
  Child(Launch& launch, int output, int errors) {
    Channel control = Channel::sockets();
    const pid_t host = ::getpid();
    pid_ = ::fork();  // NOLINT(cppcoreguidelines-prefer-member-initializer): after the setup
    if (pid_ < 0) {
      throw_errno("cannot run " + launch.program());
    }
    if (pid_ == 0) {
      ::setpgid(0, 0);
      isolate_child(output, errors, control.theirs.get());
      launch.apply_options();
      // A program must not continue to change the resource after its action has been aborted.
      // A change of credentials clears this setting, so it comes last.
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (::getppid() != host) {
        ::_exit(127);
      }
      launch.execute();
    }
    control.theirs = Descriptor();
    exec_error_ = receive_number(control.ours.get());
  }
  ~Child() {
    if (pid_ > 0) {
      ::kill(-pid_, SIGKILL);
      ::kill(pid_, SIGKILL);
      // A process that is stuck in the kernel must not keep the action from reporting its timeout.
      constexpr int kExitLimitMs = 200;
      const Descriptor pidfd(static_cast<int>(::syscall(SYS_pidfd_open, pid_, 0)));
      pollfd exited{pidfd.get(), POLLIN, 0};
      const int flags = pidfd && ::poll(&exited, 1, kExitLimitMs) == 0 ? WNOHANG : 0;
      while (::waitpid(pid_, nullptr, flags) < 0 && errno == EINTR) {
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
inline ProgramResult run_child(Launch& launch, std::chrono::milliseconds limit, bool capture) {
  const Deadline deadline(limit);
  Channel output = capture ? Channel::pipe() : Channel();
  Channel errors = capture ? Channel::pipe() : Channel();
  Child child(launch, capture ? output.theirs.get() : STDERR_FILENO,
              capture ? errors.theirs.get() : STDERR_FILENO);
  output.theirs = Descriptor();
  errors.theirs = Descriptor();
  ProgramResult out;
  if (child.exec_error() != 0) {
    out.result = launch.failure(child.exec_error());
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
      describe_exit(launch.program(), child.wait(), out);
      return out;
    }
  } while (!deadline.has_passed());
  out.result = ActionResult::failed(launch.program() + " timed out after " +
                                    std::to_string(limit.count()) + " ms");
  return out;
}

}  // namespace detail

/// Runs a program until it exits. At the limit, usually time_left(context), the program and its
/// process group are killed. Use start_service() for a program that starts a daemon.
inline ProgramResult run_program(const CommandLine& command, std::chrono::milliseconds limit,
                                 const ProgramOptions& options = {}) {
  detail::Launch launch(command, options);
  return detail::run_child(launch, limit, true);
}

}  // namespace mainstay::agent
