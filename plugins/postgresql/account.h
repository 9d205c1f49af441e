// SPDX-License-Identifier: Apache-2.0
// The database's user, and files that are accessed with its permissions.
//
// That user controls the data directory and its links, so root must not follow a path in it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent_program.h"

namespace mainstay::postgresql {

using Path = std::filesystem::path;

/// Every function of this plugin throws this, or another std::exception, if it fails.
struct Failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Account {
  std::string name;
  std::string home;
  agent::Credentials credentials;
};
/// Nothing if the user does not exist.
std::optional<Account> find_account(const std::string& name);

/// While it exists, this thread alone has the account's effective IDs. It must start no process.
class AsUser {
 public:
  explicit AsUser(const Account& account);
  ~AsUser();
  AsUser(const AsUser&) = delete;
  AsUser& operator=(const AsUser&) = delete;

 private:
  bool has_switched_ = false;
};

/// Nothing if the file does not exist.
std::optional<std::string> read_text(const Path& path);

/// The replacement is atomic and durable. An existing file keeps its permissions.
void replace_text(const Path& path, const std::string& text);

/// The sorted names. Empty if the directory does not exist.
std::vector<std::string> names_in_directory(const Path& directory);

/// For an unprivileged user, on the file system of the path or of its nearest parent that exists.
std::uint64_t free_bytes(Path path);

std::string random_hex(std::size_t bytes);

}  // namespace mainstay::postgresql
