// SPDX-License-Identifier: Apache-2.0
#include "core/base/secrets.h"

#include <sys/prctl.h>

#include <algorithm>
#include <array>
#include <cctype>

namespace mainstay {
namespace {

constexpr std::string_view kAfterScheme = "://";

/// "user:password@host:port" of a URL; empty if `text` has none.
std::string_view authority_of(std::string_view text) {
  const std::size_t scheme = text.find(kAfterScheme);
  if (scheme == std::string_view::npos) {
    return {};
  }
  text.remove_prefix(scheme + kAfterScheme.size());
  return text.substr(0, text.find_first_of("/?#"));
}

}  // namespace

bool names_secret(std::string_view parameter) {
  constexpr auto kParts = std::to_array<std::string_view>(
      {"passw", "passphrase", "secret", "token", "community", "access_key", "private_key", "apikey",
       "api_key", "access-key", "authorization", "webhook_header", "cookie", "hexadecimal_kg"});
  const auto same = [](char a, char b) { return std::tolower(static_cast<unsigned char>(a)) == b; };
  return parameter.ends_with("_pass") ||
         std::any_of(kParts.begin(), kParts.end(), [&](std::string_view part) {
           return std::search(parameter.begin(), parameter.end(), part.begin(), part.end(), same) !=
                  parameter.end();
         });
}

bool holds_secret(std::string_view name, std::string_view value) {
  const std::size_t equals = value.rfind('=');
  const std::string_view authority = authority_of(value);
  return names_secret(name) ||
         (equals != std::string_view::npos && names_secret(value.substr(0, equals))) ||
         authority.substr(0, authority.rfind('@') + 1).contains(':');
}

std::string without_url_secrets(std::string_view recipient) {
  const std::string_view authority = authority_of(recipient);
  if (authority.empty()) {
    return std::string(recipient);
  }
  return std::string(recipient.substr(0, recipient.find(kAfterScheme) + kAfterScheme.size()))
      .append(authority.substr(authority.rfind('@') + 1))
      .append("/")
      .append(kHiddenSecret);
}

bool is_secret_file_name(std::string_view name) {
  return !name.empty() && name != "." && name != ".." && !name.contains('/');
}

void hide_secrets(std::span<char*> arguments) {
  for (char* const argument : arguments) {
    const std::string_view text(argument);
    for (std::size_t at = text.find('='); at != std::string_view::npos;
         at = text.find('=', at + 1)) {
      if (names_secret(text.substr(0, at))) {
        std::ranges::fill(std::span(argument, text.size()).subspan(at + 1), '*');
        break;
      }
    }
  }
}

void leave_no_core() {
  ::prctl(PR_SET_DUMPABLE, 0);
}

}  // namespace mainstay
