// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/partial/account.h"

#include <grp.h>
#include <pwd.h>

#include <array>

namespace mainstay::partial {
namespace {

using EntryBuffer = std::array<char, 16384>;

}  // namespace

std::optional<Account> find_account(std::string_view name) {
  EntryBuffer buffer{};
  passwd entry{};
  passwd* found = nullptr;
  ::getpwnam_r(std::string(name).c_str(), &entry, buffer.data(), buffer.size(), &found);
  if (found == nullptr) {
    return std::nullopt;
  }
  return Account{entry.pw_uid, entry.pw_gid, entry.pw_dir};
}

std::optional<gid_t> find_group(std::string_view name) {
  EntryBuffer buffer{};
  group entry{};
  group* found = nullptr;
  ::getgrnam_r(std::string(name).c_str(), &entry, buffer.data(), buffer.size(), &found);
  return found != nullptr ? std::optional(entry.gr_gid) : std::nullopt;
}

}  // namespace mainstay::partial
