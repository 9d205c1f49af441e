// SPDX-License-Identifier: Apache-2.0
// The behaviors that only some versions of a script have, and that its native agent follows.
//
// A version number would not identify them, because distributions backport changes. An agent that
// finds no trait behaves as it does without a script, so that behavior must be the safe one.
#pragma once

#include <array>
#include <string_view>

#include "core/base/words.h"

namespace mainstay::script_traits {

struct Trait {
  std::string_view name;
  std::string_view types;  ///< of the agents, separated by spaces
  std::string_view code;   ///< a fragment of the script or of its libraries

  /// The layout does not count: white space, semicolons and backslashes may differ, except within
  /// the first word of `code`.
  bool is_in(std::string_view script) const;
};

inline constexpr Trait kPrefersCurl{"prefers-curl", "apache", "echo \"curl\" elif which wget"};
inline constexpr Trait kNeedsIpmitool{"needs-ipmitool", "fence_ipmilan", "ipmitool_path"};
inline constexpr Trait kUnmountModifiers{"unmount-modifiers", "Filesystem",
                                         "parse_force_unmount_modifiers"};
inline constexpr Trait kRefusesOuterSpace{"refuses-outer-space", "Filesystem",
                                          "does not accept leading or trailing whitespace"};
inline constexpr Trait kValidatesInMonitor{"validates-in-monitor", "HealthCPU HealthIOWait",
                                           "_validate &&"};
inline constexpr Trait kChecksLink{"checks-link", "IPaddr2", "check_link_status"};
inline constexpr Trait kBansWithoutInterface{"bans-without-interface", "IPaddr2",
                                             "[$FINDIF] failed\" exit $OCF_ERR_INSTALLED"};
inline constexpr Trait kRefusesIpv4Label{"refuses-ipv4-label", "IPaddr2",
                                         "IPv4 does not support lvs_ipv6_addrlabel"};
inline constexpr Trait kInheritsMetric{"inherits-metric", "IPaddr2", "metric $metric"};
inline constexpr Trait kRouteByPrefix{"route-by-prefix", "IPaddr2 IPsrcaddr", "int(mask)>=best"};
inline constexpr Trait kRouteByMetric{"route-by-metric", "IPaddr2 IPsrcaddr", "| sort -k 1n -u |"};
inline constexpr Trait kKeepalivedProtocol{"keepalived-protocol", "IPsrcaddr", "proto keepalived"};
inline constexpr Trait kMarksDefaultRoute{"marks-default-route", "IPsrcaddr",
                                          "dev $INTERFACE $PROTO src $1 ||"};
inline constexpr Trait kRestoresStaticRoute{"restores-static-route", "IPsrcaddr",
                                            "dev $INTERFACE proto static"};
inline constexpr Trait kAlwaysChecksClone{"always-checks-clone", "mysql",
                                          "if ocf_is_ms; then OCF_CHECK_LEVEL=10"};
inline constexpr Trait kChoosesFirewall{"chooses-firewall", "portblock", "detect_firewall_tool"};
inline constexpr Trait kMarksBothActions{"marks-both-actions", "portblock", "inverse_state_file"};

inline constexpr std::array kAll = {
    kPrefersCurl,        kNeedsIpmitool,       kUnmountModifiers,     kRefusesOuterSpace,
    kValidatesInMonitor, kChecksLink,          kBansWithoutInterface, kRefusesIpv4Label,
    kInheritsMetric,     kRouteByPrefix,       kRouteByMetric,        kKeepalivedProtocol,
    kMarksDefaultRoute,  kRestoresStaticRoute, kAlwaysChecksClone,    kChoosesFirewall,
    kMarksBothActions};

/// The names of the traits that the script of the agent `type` has.
Strings names_in(std::string_view script, std::string_view type);

}  // namespace mainstay::script_traits
