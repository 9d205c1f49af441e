// SPDX-License-Identifier: Apache-2.0
#include "core/base/harmless_values.h"

#include <algorithm>
#include <array>
#include <string>

#include "core/base/secrets.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay {
namespace {

constexpr auto kPublicEndings = std::to_array<std::string_view>(
    {"action",   "addr",    "address",   "binary",   "check",       "conf",    "config",
     "count",    "ctl",     "database",  "delay",    "destination", "dev",     "device",
     "devices",  "dir",     "directory", "engine",   "fake",        "family",  "file",
     "gateway",  "group",   "host",      "hosts",    "iface",       "image",   "interface",
     "interval", "label",   "level",     "limit",    "list",        "log",     "login",
     "map",      "mask",    "method",    "mode",     "name",        "network", "nic",
     "node",     "nodes",   "path",      "pgdata",   "plug",        "policy",  "pool",
     "port",     "portno",  "proto",     "protocol", "provides",    "region",  "resource",
     "server",   "service", "size",      "socket",   "source",      "spec",    "state",
     "table",    "timeout", "type",      "uri",      "url",         "user",    "uuid",
     "version",  "volume",  "wait",      "zone"});
/// These are too short to be recognized within a word.
constexpr auto kPublicWords = std::to_array<std::string_view>(
    {"db", "fsid", "gid", "id", "ip", "iqn", "lun", "pid", "sid", "uid", "vip"});
constexpr auto kSuspectParts =
    std::to_array<std::string_view>({"auth", "cred", "key", "pass", "pin", "psk", "pw", "salt"});
/// These make a number of any length a quantity. Another long number may be a PIN.
constexpr auto kQuantityParts = std::to_array<std::string_view>(
    {"backlog", "buffer", "bytes", "cache", "clients", "connections", "files", "max", "memory",
     "threads", "workers"});

bool has_only(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

bool is_suspect(std::string_view text) {
  return std::ranges::any_of(kSuspectParts,
                             [&](std::string_view part) { return text.contains(part); });
}

bool names_public_value(std::string_view name) {
  const std::string_view word = name.substr(name.find_last_of("_-.") + 1);
  const bool is_public = std::ranges::count(kPublicWords, word) > 0 ||
                         std::ranges::any_of(kPublicEndings, [&](std::string_view ending) {
                           return word.ends_with(ending);
                         });
  return is_public && !(is_suspect(name) && (word == "id" || word == "list" || word == "map"));
}

bool is_quantity(std::string_view name, std::string_view value) {
  return has_only(value, "0123456789") &&
         std::ranges::any_of(kQuantityParts, [&](auto part) { return name.contains(part); });
}

bool is_path(std::string_view value) {
  return value.starts_with('/') && value.find_first_of(" \t=+") == std::string_view::npos;
}

bool is_plain_value(const std::string& value) {
  constexpr std::size_t kMaxDigits = 4;
  constexpr auto kWords = std::to_array<std::string_view>(
      {"", "true", "false", "yes", "no", "on", "off", "auto", "none", "infinity", "-infinity"});
  const std::size_t digits = std::min(value.find_first_not_of("-0123456789"), value.size());
  const bool is_amount = digits > 0 && digits <= kMaxDigits && value.size() - digits <= 3 &&
                         has_only(std::string_view(value).substr(digits), "dghikmnst%");
  const bool is_address =
      (has_only(value, "0123456789./") && std::ranges::count(value, '.') == 3) ||
      (has_only(value, "0123456789abcdef:/") && value.contains("::"));
  return is_amount || is_address || is_path(value) || std::ranges::count(kWords, value) > 0;
}

/// "rw,noatime,vers=4.1".
bool is_list_of_options(const std::string& value) {
  return !value.starts_with('-') && value.find_first_of(" \t") == std::string::npos &&
         !is_suspect(value);
}

}  // namespace

bool is_harmless(std::string_view name, std::string_view value) {
  if (holds_secret(name, value)) {
    return false;
  }
  const std::string lower_name = lower_case(std::string(name));
  const std::string lower_value = lower_case(std::string(value));
  if (names_public_value(lower_name)) {
    const bool is_login = lower_name.contains("user") && value.contains(':');  // NAME:PASSWORD
    return !value.contains(" -") && !value.contains('?') && !is_login;
  }
  return !is_suspect(lower_name) &&
         (is_plain_value(lower_value) || is_quantity(lower_name, value) ||
          (lower_name == "options" && is_list_of_options(lower_value)));
}

}  // namespace mainstay
