// SPDX-License-Identifier: Apache-2.0
// The parameters by which a fence device replaces an action with another one. Pure.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "core/base/text.h"

namespace mainstay::agent {

/// Meta values of a "reboot": the device's pcmk_reboot_timeout and pcmk_off_timeout in
/// milliseconds, if it has them. The agent's metadata decides which of them applies.
inline constexpr const char* kRebootTimeoutMeta = "fence_reboot_timeout";
inline constexpr const char* kOffTimeoutMeta = "fence_off_timeout";

/// The action that the device's agent receives instead of `action`; empty if there is none.
/// pcmk_ACTION_action decides. Without it, the parameter `action` applies as in Pacemaker 2.1:
/// "off" replaces a reboot, and any value other than "reboot" replaces both. An action that
/// leaves the target running is ignored, because its success would count as a fenced node.
template <class Parameters>
std::string replaced_fence_action(const Parameters& parameters, const std::string& action) {
  if (const auto own = parameters.find("pcmk_" + action + "_action"); own != parameters.end()) {
    return own->second;
  }
  constexpr std::array<std::string_view, 8> kIgnored = {
      "reboot", "on", "status", "monitor", "list", "list-status", "metadata", "validate-all"};
  const auto both = parameters.find("action");
  const bool applies = both != parameters.end() && (action == "reboot" || action == "off") &&
                       both->second != action &&
                       std::ranges::count(kIgnored, lower_case(both->second)) == 0;
  return applies ? both->second : std::string();
}

}  // namespace mainstay::agent
