// SPDX-License-Identifier: Apache-2.0
// mainstay-alert MILLISECONDS PROGRAM < variables: runs the program as the user hacluster, for that
// long at most. The variables ("NAME=value", each followed by a zero byte) come from the
// configuration: they are set once no right is left that they could lead astray.
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>

#include "core/base/format.h"
#include "core/base/own_program.h"

namespace {

constexpr const char* kUser = "hacluster";
constexpr int kCannot = 126;

std::string read_variables() {
  std::string text;
  std::array<char, 4096> block{};
  while (const ssize_t size = ::read(STDIN_FILENO, block.data(), block.size())) {
    if (size < 0) {
      break;
    }
    text.append(block.data(), static_cast<std::size_t>(size));
  }
  return text;
}

bool become_hacluster() {
  if (::geteuid() != 0) {
    return true;  // The agents of an unprivileged daemon run as its user.
  }
  const passwd* user = ::getpwnam(kUser);  // NOLINT(concurrency-mt-unsafe)
  if (user == nullptr) {
    mainstay::print_to(stderr, "mainstay-alert: user {} does not exist\n", kUser);
    return false;
  }
  if (::initgroups(kUser, user->pw_gid) != 0 || ::setgid(user->pw_gid) != 0 ||
      ::setuid(user->pw_uid) != 0) {
    mainstay::print_to(stderr, "mainstay-alert: cannot switch to user {}: {}\n", kUser,
                       std::strerror(errno));  // NOLINT(concurrency-mt-unsafe)
    return false;
  }
  return true;
}

void set(const std::string& name, const std::string& value) {
  ::setenv(name.c_str(), value.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 3) {
    mainstay::print_to(stderr, "usage: mainstay-alert MILLISECONDS PROGRAM < variables\n");
    return 2;
  }
  const std::string variables = read_variables();
  if (!become_hacluster()) {
    return kCannot;
  }
  // If it is stopped, only the daemon enforces the time limit. A change of user clears this
  // setting.
  ::prctl(PR_SET_PDEATHSIG, SIGCONT);
  const char* path = ::getenv("PATH");  // NOLINT(concurrency-mt-unsafe)
  const std::string tools = mainstay::tools_directory();
  // An empty part would be the current directory.
  set("PATH", (tools.empty() ? "" : tools + ":") + (path == nullptr ? "/usr/bin:/bin" : path));
  for (std::size_t at = 0; at < variables.size(); at += std::strlen(&variables[at]) + 1) {
    const std::string variable = &variables[at];
    const std::size_t equals = variable.find('=');
    if (equals != std::string::npos) {
      set(variable.substr(0, equals), variable.substr(equals + 1));
    }
  }
  const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  ::dup2(nothing, STDIN_FILENO);
  const std::string seconds = mainstay::formatted("{}", std::strtod(argv[1], nullptr) / 1000);
  const std::array<const char*, 5> words{"timeout", "--kill-after=5", seconds.c_str(), argv[2],
                                         nullptr};
  ::execvp(words[0], const_cast<char* const*>(words.data()));  // NOLINT: exec's signature
  mainstay::print_to(stderr, "mainstay-alert: cannot run the 'timeout' program: {}\n",
                     std::strerror(errno));  // NOLINT(concurrency-mt-unsafe)
  return kCannot;
}
