// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/state/start_record.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdint>
#include <cstdio>
#include <system_error>

namespace mainstay::state {
namespace {

/// FNV-1a. Unlike std::hash, it is the same in every build.
std::uint64_t digest_of(std::initializer_list<std::string_view> names) {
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

}  // namespace

StartRecord::StartRecord(const agent::ActionContext& context,
                         std::initializer_list<std::string_view> names)
    : context_(context),
      path_(std::string(context.state_directory()) + "/mainstay-" +
            std::to_string(digest_of(names)) + ".started") {}

std::optional<std::string> StartRecord::read() const {
  std::array<char, PATH_MAX> text;  // NOLINT(*-member-init): readlink() fills it
  const ssize_t size = ::readlink(path_.c_str(), text.data(), text.size());
  return size > 0 ? std::optional(std::string(text.data(), static_cast<std::size_t>(size)))
                  : std::nullopt;
}

void StartRecord::write(const std::string& text) const {
  if (read() == text || ::symlink(text.c_str(), path_.c_str()) == 0) {
    return;
  }
  const std::string draft = path_ + ".new";
  ::unlink(draft.c_str());
  if (::symlink(text.c_str(), draft.c_str()) != 0 ||
      std::rename(draft.c_str(), path_.c_str()) != 0) {
    const int error = errno;
    context_.log(agent::LogSeverity::warning,
                 "cannot write " + path_ + ": " + std::generic_category().message(error));
  }
}

void StartRecord::remove() const {
  ::unlink(path_.c_str());
}

}  // namespace mainstay::state
