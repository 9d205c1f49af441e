// SPDX-License-Identifier: Apache-2.0
// Records the object that a resource's parameters named when the resource started. Installed as
// <mainstay/agent_start_record.h>.
//
// A name can resolve to another object later: udev moves a link, a route selects another interface.
// The stop must still undo the start, so it needs the object and not only the name.
#pragma once

#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdint>
#include <cstdio>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

#include "core/agent/mainstay_agent.h"

namespace mainstay::agent {
namespace detail {

/// The text that write_link() has stored at `path`.
inline std::optional<std::string> read_link(const std::string& path) {
  std::array<char, PATH_MAX> text;  // NOLINT(*-member-init): readlink() fills it
  const ssize_t size = ::readlink(path.c_str(), text.data(), text.size());
  return size > 0 ? std::optional(std::string(text.data(), static_cast<std::size_t>(size)))
                  : std::nullopt;
}

/// Stores `text` atomically as the target of a symbolic link. Sets errno if it fails. No other
/// record may have the name of the draft, which is `path` with " new".
inline bool write_link(const std::string& path, const std::string& text) {
  if (::symlink(text.c_str(), path.c_str()) == 0) {
    return true;
  }
  const std::string draft = path + " new";
  ::unlink(draft.c_str());
  return ::symlink(text.c_str(), draft.c_str()) == 0 &&
         std::rename(draft.c_str(), path.c_str()) == 0;
}

}  // namespace detail

/// A symbolic link in the state directory, so that each access is one system call. It survives a
/// restart of the agent host, and a reboot removes it. Threading: one action of a resource at a
/// time.
class StartRecord {
 public:
  /// `names` are the agent's type and the configured values that identify the object. The
  /// resource's ID is not among them, because one resource can be probed with old and with new
  /// parameters.
  StartRecord(const ActionContext& context, std::initializer_list<std::string_view> names)
      : context_(context),
        path_(std::string(context.state_directory()) + "/mainstay-" +
              std::to_string(digest_of(names)) + ".started") {}

  std::optional<std::string> read() const { return detail::read_link(path_); }

  /// Logs a warning if the record cannot be written. `text` must not be empty.
  void write(const std::string& text) const {
    if (read() != text && !detail::write_link(path_, text)) {
      const int error = errno;
      context_.log(LogSeverity::warning,
                   "cannot write " + path_ + ": " + std::generic_category().message(error));
    }
  }

  void remove() const { ::unlink(path_.c_str()); }

 private:
  /// FNV-1a. Unlike std::hash, it is the same in every build.
  static std::uint64_t digest_of(std::initializer_list<std::string_view> names) {
    constexpr std::uint64_t kPrime = 0x100000001b3;
    std::uint64_t digest = 0xcbf29ce484222325;
    for (const std::string_view name : names) {
      for (const char c : name) {
        digest = (digest ^ static_cast<unsigned char>(c)) * kPrime;
      }
      digest *= kPrime;  // This separates the names.
    }
    return digest;
  }

  const ActionContext& context_;
  std::string path_;
};

}  // namespace mainstay::agent
