// SPDX-License-Identifier: Apache-2.0
// One change of fail counts and history that self-healing makes. core/healing decides on it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::model {

/// With the name of a resource, this transient attribute has its recent failures and attempts.
inline constexpr std::string_view kHealingPrefix = "#healing-";
/// The fail count of this pseudo-operation bans a node on which a resource keeps failing.
inline constexpr const char* kFlappingTask = "flapping";

struct HealingStep {
  enum class Kind : std::uint8_t {
    ban,     ///< The resource keeps failing on the node, and must leave it.
    retry,   ///< The resource is not running. It is probed, and may then start on the node.
    clear,   ///< The failures on the node are over.
    defer,   ///< The failures stay, because lifting them would interrupt another resource.
    forget,  ///< The record is obsolete.
  };

  Kind kind = Kind::clear;
  std::string resource;  ///< as the history calls it
  std::string node;
  std::string record = {};                ///< the new value of the attribute above
  std::string protects = {};              ///< defer: the resource or node that would be interrupted
  std::vector<std::string> results = {};  ///< the transition-magic of each entry to remove
  std::vector<std::string> probes = {};   ///< the nodes whose history of the resource is erased
  bool operator==(const HealingStep&) const = default;
};

using HealingSteps = std::vector<HealingStep>;

}  // namespace mainstay::model
