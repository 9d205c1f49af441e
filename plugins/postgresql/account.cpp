// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/account.h"

#include <fcntl.h>
#include <grp.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "plugins/shared/partial/account.h"

namespace mainstay::postgresql {
namespace {

/// The C library's functions would change all threads of the agent host.
bool set_effective(long call, unsigned id) {
  return ::syscall(call, -1, id, -1) == 0;
}

}  // namespace

std::optional<Account> find_account(const std::string& name) {
  const auto found = partial::find_account(name);
  if (!found) {
    return std::nullopt;
  }
  // On Debian, a supplementary group gives access to the TLS key.
  int count = 1024;
  std::vector<gid_t> groups(static_cast<std::size_t>(count));
  ::getgrouplist(name.c_str(), found->group, groups.data(), &count);
  groups.resize(std::min(groups.size(), static_cast<std::size_t>(count)));
  return Account{name, found->home, {found->user, found->group, std::move(groups)}};
}

AsUser::AsUser(const Account& account) : has_switched_(::geteuid() == 0) {
  if (has_switched_ && (!set_effective(SYS_setresgid, account.credentials.group) ||
                        !set_effective(SYS_setresuid, account.credentials.user))) {
    set_effective(SYS_setresgid, ::getgid());
    throw Failure("cannot act as the user " + account.name);
  }
}

AsUser::~AsUser() {
  if (has_switched_ &&
      (!set_effective(SYS_setresuid, 0) || !set_effective(SYS_setresgid, ::getgid()))) {
    std::abort();
  }
}

std::optional<std::string> read_text(const Path& path) {
  constexpr std::size_t kMaxText = 16UL << 20U;
  const Result<std::string> text = read_file(path, kMaxText);
  if (text || text.error().code == std::errc::no_such_file_or_directory ||
      text.error().code == std::errc::no_such_process) {
    return text ? std::optional(*text) : std::nullopt;
  }
  throw Failure(text.error().context);
}

void replace_text(const Path& path, const std::string& text) {
  const Path target = std::filesystem::weakly_canonical(path);
  struct stat before {};
  const mode_t mode = ::stat(target.c_str(), &before) == 0 ? before.st_mode & 0777U : 0600;
  if (const Status replaced = system_files().replace(target, text, mode); !replaced) {
    throw Failure(replaced.error().context);
  }
}

std::vector<std::string> names_in_directory(const Path& directory) {
  Result<std::vector<std::string>> names = system_files().list(directory);
  if (!names && names.error().code != std::errc::no_such_file_or_directory) {
    throw Failure(names.error().context);
  }
  std::vector<std::string> sorted = std::move(names).value_or(std::vector<std::string>());
  std::ranges::sort(sorted);
  return sorted;
}

std::uint64_t free_bytes(Path path) {
  while (!std::filesystem::exists(path)) {
    path = path.parent_path();
  }
  return std::filesystem::space(path).available;
}

std::string random_hex(std::size_t bytes) {
  std::vector<unsigned char> random(bytes);
  if (::getrandom(random.data(), bytes, 0) != std::ssize(random)) {
    throw Failure("the kernel provides no random numbers");
  }
  std::string text;
  for (const unsigned char byte : random) {
    text += formatted("{:02x}", byte);
  }
  return text;
}

}  // namespace mainstay::postgresql
