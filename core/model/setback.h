// SPDX-License-Identifier: Apache-2.0
// A resource that an outage or a failure keeps from a node. The DC looks for the end of the cause.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/agent_name.h"
#include "core/model/values.h"

namespace mainstay::model {

/// With the name of a resource, this transient attribute states what a node lacks for it.
inline constexpr std::string_view kOutagePrefix = "#outage-";
/// With the name of a resource, this one has the second of the last failure that an event revealed.
inline constexpr std::string_view kEarlyFailurePrefix = "#early-failure-";
/// The action that checks a node. Its fail count bans the node for the time of an outage.
inline constexpr const char* kNodeCheckTask = "validate-all";

inline std::string outage_attribute(std::string_view resource) {
  return std::string(kOutagePrefix).append(resource);
}
inline std::string early_failure_attribute(std::string_view resource) {
  return std::string(kEarlyFailurePrefix).append(resource);
}

struct Setback {
  /// The resource on one node that can run actions.
  struct Site {
    std::string node;
    bool has_outage = false;
    bool is_banned = false;         ///< by its failures
    bool is_excluded = false;       ///< by standby, a shutdown or a location constraint
    std::int64_t last_failure = 0;  ///< in seconds, like the next one; 0: none
    std::int64_t start_failure = 0;
    Values parameters = {};  ///< These two are set only if the node may need a check.
    Values meta = {};
    bool operator==(const Site&) const = default;
  };

  std::string resource;  ///< as the history calls it
  AgentName agent = {};
  bool is_enabled = false;
  bool is_healed = false;           ///< Self-healing clears its failures.
  bool has_spare_instance = false;  ///< It belongs to a clone of which an instance is stopped.
  /// The second by which a recurring monitor would have found the last failure that an event
  /// revealed; 0 if there is none.
  std::int64_t early_until = 0;
  std::vector<Site> sites = {};
  bool operator==(const Setback&) const = default;
};

struct Setbacks {
  std::vector<Setback> resources = {};
  /// The nodes and names of the attributes above whose resource or failure is gone.
  std::vector<std::pair<std::string, std::string>> obsolete = {};
  bool operator==(const Setbacks&) const = default;
};

}  // namespace mainstay::model
