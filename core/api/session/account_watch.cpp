// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/account_watch.h"

#include <shadow.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "core/api/session/password.h"

namespace mainstay::api {
namespace {

/// A lock changes it too. Empty for an account of a directory service, whose locks PAM reports.
std::string password_hash(const std::string& user) {
  const spwd* const entry = ::getspnam(user.c_str());  // NOLINT(concurrency-mt-unsafe): one thread
  return entry == nullptr ? "" : entry->sp_pwdp;
}

[[noreturn]] void answer(int socket, const Login& login, const std::string& hash,
                         const std::string& pam_directory) {
  ::dup2(socket, STDIN_FILENO);
  ::closefrom(STDERR_FILENO + 1);
  char byte = 0;
  while (::read(STDIN_FILENO, &byte, 1) == 1 && password_hash(login.user) == hash &&
         is_account_valid(login, pam_directory) && ::write(STDIN_FILENO, &byte, 1) == 1) {
  }
  std::_Exit(0);
}

}  // namespace

Status AccountWatch::start(const Login& login, const std::string& pam_directory) {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return fail_errno("cannot watch the account. Try again");
  }
  child_ = UniqueFd(ends[0]);
  const UniqueFd other(ends[1]);
  const std::string hash = password_hash(login.user);
  const pid_t child = ::fork();
  if (child == 0) {
    answer(other.get(), login, hash, pam_directory);
  }
  return child > 0 ? Status(Done{}) : fail_errno("cannot watch the account. Try again");
}

bool AccountWatch::is_valid() const {
  char byte = '?';
  return ::send(child_.get(), &byte, 1, MSG_NOSIGNAL) == 1 && ::read(child_.get(), &byte, 1) == 1;
}

}  // namespace mainstay::api
