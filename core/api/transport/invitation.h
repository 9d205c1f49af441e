// SPDX-License-Identifier: Apache-2.0
// An invitation is a short code that replaces a password. It enrolls one host, once and for a short
// time. It also identifies the key of the inviting host before anything is sent there.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace mainstay::api {

/// Where a host keeps those that it has made, until it is restarted at the latest.
inline constexpr const char* kInvitationsPath = "/run/mainstay/invitations";
inline constexpr Duration kInvitationLife = std::chrono::minutes(15);

struct Invitation {
  std::string secret;  ///< 16 hexadecimal digits, which the inviting host has stored
  std::string key;     ///< how the digest of its public key begins: 24 digits
};

/// For people: "3F9A-77C0-…", ten groups of four.
std::string invitation_code(const Invitation& invitation);
/// Dashes, blanks and the size of letters do not matter. Errors: Errc::invalid_input.
Result<Invitation> parse_invitation(std::string_view code);

/// Makes one of a host whose key has that digest. `directory`: for root alone. Blocks.
Result<Invitation> invite(const std::string& directory, const std::string& key, TimePoint now);
/// It cannot be used again then. Errors: Errc::permission_denied, there is none with that secret.
Status use_invitation(const std::string& directory, std::string_view secret, TimePoint now);

}  // namespace mainstay::api
