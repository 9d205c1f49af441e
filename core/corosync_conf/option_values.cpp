// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/option_values.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::corosync_conf {
namespace {

struct IntegerRange {
  std::uint32_t min = 0;
  std::uint32_t max = std::numeric_limits<std::uint32_t>::max();
};

/// A value is valid if it is one of `choices` or in `range`. With neither, any text is valid.
struct ValueRule {
  std::string_view group;
  std::string_view name;
  std::string_view choices = {};  ///< separated by spaces
  std::optional<IntegerRange> range = {};
};

constexpr IntegerRange kPortRange{1, 65'535};
constexpr IntegerRange kTotemTimeoutRange{.min = 30};

/// Options that are not listed take a non-negative integer.
constexpr auto kValueRules = std::to_array<ValueRule>({
    {"transport", "ip_dscp",
     "cs0 cs1 cs2 cs3 cs4 cs5 cs6 cs7 af11 af12 af13 af21 af22 af23 af31 af32 af33 af41 af42 af43 "
     "ef",
     IntegerRange{0, 63}},
    {"transport", "ip_version", "ipv4 ipv6 ipv4-6 ipv6-4"},
    {"transport", "link_mode", "active passive rr"},
    {"compression", "model", "none zlib lz4 lz4hc lzo2 lzma bzip2 zstd"},
    {"crypto", "cipher", "none aes128 aes192 aes256"},
    {"crypto", "hash", "none md5 sha1 sha256 sha384 sha512"},
    {"crypto", "model", "nss openssl gcrypt"},
    {"totem", "block_unlisted_ips", "yes no"},
    {"totem", "consensus", "0", kTotemTimeoutRange},
    {"totem", "downcheck", "0", kTotemTimeoutRange},
    {"totem", "join", "0", kTotemTimeoutRange},
    {"totem", "merge", "0", kTotemTimeoutRange},
    {"totem", "token", "0", kTotemTimeoutRange},
    {"quorum", "auto_tie_breaker", "0 1"},
    {"quorum", "last_man_standing", "0 1"},
    {"quorum", "wait_for_all", "0 1"},
    {"link", "link_priority", "", IntegerRange{0, 255}},
    {"link", "mcastport", "", kPortRange},
    {"link", "transport", "udp sctp"},
    {"quorum device model", "algorithm", "ffsplit lms"},
    {"quorum device model", "connect_timeout", "", IntegerRange{1'000, 120'000}},
    {"quorum device model", "force_ip_version", "0 4 6"},
    {"quorum device model", "host"},
    {"quorum device model", "keep_active_partition_tie_breaker", "on off"},
    {"quorum device model", "tls", "on off required"},
    {"quorum device model", "port", "", kPortRange},
    {"quorum device model", "tie_breaker", "lowest highest", IntegerRange{.min = 1}},
    {"heuristics", "mode", "off on sync"},
});

ValueRule rule_for(std::string_view group, std::string_view name) {
  const auto* const listed = std::ranges::find_if(
      kValueRules, [&](const ValueRule& rule) { return rule.group == group && rule.name == name; });
  if (listed != kValueRules.end()) {
    return *listed;
  }
  return name.starts_with("exec_") ? ValueRule{group, name}
                                   : ValueRule{group, name, "", IntegerRange{}};
}

bool is_in_range(std::string_view value, const IntegerRange& range) {
  const auto number = parse_number<std::uint32_t>(value);
  return number && *number >= range.min && *number <= range.max;
}

}  // namespace

Status check_option_value(const std::string& group, const std::string& name,
                          const std::string& value) {
  const ValueRule rule = rule_for(group, name);
  if (value.empty() || (rule.choices.empty() && !rule.range) ||
      (rule.range && is_in_range(value, *rule.range))) {
    return Done{};
  }
  Strings valid;
  for (std::string_view rest = rule.choices; !rest.empty();) {
    const std::string_view choice = take_until(rest, ' ');
    if (choice == value) {
      return Done{};
    }
    valid.push_back(formatted("'{}'", choice));
  }
  if (rule.range) {
    valid.push_back(formatted("an integer from {} to {}", rule.range->min, rule.range->max));
  }
  return fail(Errc::invalid_input,
              formatted("'{}' is not a valid {} value, use {}", value, name, join(valid, ", ")));
}

}  // namespace mainstay::corosync_conf
