// SPDX-License-Identifier: Apache-2.0
#include "core/remote/container_init.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::remote {

std::map<std::string, std::string> parse_environment(std::string_view text) {
  std::map<std::string, std::string> variables;
  while (!text.empty()) {
    const std::string_view line =
        trimmed_start(without_byte_order_mark(take_until(text, '\n')), " \t");
    const std::size_t end = line.find_first_of("=# \t");
    if (end == 0 || end == std::string_view::npos || line[end] != '=') {
      continue;
    }
    const std::string_view value = line.substr(end + 1);
    const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
    variables.emplace(line.substr(0, end), is_quoted
                                               ? value.substr(1, value.find(value[0], 1) - 1)
                                               : value.substr(0, value.find_first_of(" \t\r")));
  }
  return variables;
}

/// The daemon waits for its own children by their ids, so another process must reap the orphans.
std::optional<int> serve_as_init() {
  constexpr std::size_t kMaxFile = 1UL << 20U;
  auto variables =
      parse_environment(read_file("/etc/pacemaker/pcmk-init.env", kMaxFile).value_or(""));
  variables.emplace("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  for (const auto& [name, value] : variables) {
    ::setenv(name.c_str(), value.c_str(), 0);  // NOLINT(concurrency-mt-unsafe)
  }
  sigset_t signals;
  sigemptyset(&signals);
  for (const int each : {SIGCHLD, SIGTERM, SIGINT}) {
    sigaddset(&signals, each);
  }
  ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  const pid_t child = ::fork();
  if (child == 0) {
    ::pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    return std::nullopt;
  }
  for (int signal = 0; child > 0 && ::sigwait(&signals, &signal) == 0;) {
    if (signal != SIGCHLD) {
      ::kill(child, signal);
    }
    int status = 0;
    for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) > 0;) {
      if (ended == child) {
        return WIFEXITED(status) ? WEXITSTATUS(status) : 1;
      }
    }
  }
  return 1;
}

}  // namespace mainstay::remote
