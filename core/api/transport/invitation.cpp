// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/invitation.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cctype>
#include <cstdint>
#include <filesystem>

#include "core/api/transport/tokens.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/write_file.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kSecretDigits = 16;
constexpr std::size_t kShownKeyDigits = 24;
constexpr std::size_t kMaxFile = 64;

/// Named by the secret's digest, so that neither the directory nor the duration of a search reveals
/// a secret.
std::string file_of(const std::string& directory, std::string_view secret) {
  return directory + "/" + digest_of(secret);
}

bool is_valid(const std::string& path, TimePoint now) {
  const std::string text = read_file(path, kMaxFile).value_or("");
  return now < TimePoint(Duration(leading_number<Duration::rep>(text).value_or(0)));
}

}  // namespace

std::string invitation_code(const Invitation& invitation) {
  return in_groups(invitation.secret + invitation.key);
}

Result<Invitation> parse_invitation(std::string_view code) {
  std::string digits;
  for (const char each : lower_case(code)) {
    if (std::isxdigit(static_cast<unsigned char>(each)) != 0) {
      digits += each;
    } else if (each != '-' && each != ' ') {
      digits.clear();
      break;
    }
  }
  if (digits.size() != kSecretDigits + kShownKeyDigits) {
    return fail(Errc::invalid_input,
                "invalid invitation code: expected ten groups of four digits, as printed by "
                "'mainstay host invite' on the other host");
  }
  return Invitation{digits.substr(0, kSecretDigits), digits.substr(kSecretDigits)};
}

Result<Invitation> invite(const std::string& directory, const std::string& key, TimePoint now) {
  std::error_code failure;
  std::filesystem::create_directories(directory, failure);
  if (::chmod(directory.c_str(), 0700) != 0) {
    return fail_errno("cannot set the permissions of " + directory);
  }
  for (const auto& old : std::filesystem::directory_iterator(directory, failure)) {
    if (!is_valid(old.path(), now)) {
      std::filesystem::remove(old.path(), failure);
    }
  }
  Invitation invitation{random_token().substr(0, kSecretDigits), key.substr(0, kShownKeyDigits)};
  const std::string end = std::to_string((now + kInvitationLife).time_since_epoch().count());
  const Status written = write_file(file_of(directory, invitation.secret), end, 0600);
  return written ? Result<Invitation>(std::move(invitation)) : written.error();
}

Status use_invitation(const std::string& directory, std::string_view secret, TimePoint now) {
  const std::string path = file_of(directory, secret);
  const bool valid = is_valid(path, now);
  // Only one of two concurrent callers can remove it.
  if (::unlink(path.c_str()) != 0 || !valid) {
    return fail(Errc::permission_denied,
                "the invitation code is incorrect, already used or older than 15 minutes. Create a "
                "new code with 'mainstay host invite'");
  }
  return Done{};
}

}  // namespace mainstay::api
