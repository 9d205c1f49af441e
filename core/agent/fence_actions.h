// SPDX-License-Identifier: Apache-2.0
// The parameters by which a fence device replaces an action with another one. Pure.
#pragma once

#include <string>

namespace mainstay::agent {

/// The action that the device's agent receives instead of `action`; empty if there is none.
/// pcmk_ACTION_action decides. Without it, the parameter `action` applies as in Pacemaker 2.1:
/// "off" replaces a reboot, and any value other than "reboot" replaces both.
template <class Parameters>
std::string replaced_fence_action(const Parameters& parameters, const std::string& action) {
  if (const auto own = parameters.find("pcmk_" + action + "_action"); own != parameters.end()) {
    return own->second;
  }
  const auto both = parameters.find("action");
  const bool applies = both != parameters.end() && (action == "reboot" || action == "off") &&
                       both->second != "reboot" && both->second != action;
  return applies ? both->second : std::string();
}

}  // namespace mainstay::agent
