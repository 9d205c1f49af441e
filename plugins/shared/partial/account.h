// SPDX-License-Identifier: Apache-2.0
// Looks up users and groups. Any thread may call these functions.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <string_view>

namespace mainstay::partial {

struct Account {
  uid_t user = 0;
  gid_t group = 0;
  std::string home;
};

/// Nothing if the name is unknown or the lookup fails.
std::optional<Account> find_account(std::string_view name);
std::optional<gid_t> find_group(std::string_view name);

}  // namespace mainstay::partial
