// SPDX-License-Identifier: Apache-2.0
// A scenario as data, and its text form. README.md describes the syntax.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/base/words.h"

namespace mainstay::simulation {

using NodeId = std::uint32_t;
using Args = std::vector<std::string>;
using NodeSet = std::set<NodeId>;

/// The machines that are not cluster nodes. The replica's name is "box-0".
inline constexpr NodeId kGuestNode = 9;
inline constexpr NodeId kReplicaNode = 10;
inline constexpr NodeId kFirstRemoteNode = 11;

std::string node_name(NodeId id);
/// Returns 0 if `name` is not a node name.
NodeId node_id(std::string_view name);
/// "node1 and node2", or "no node".
std::string list_of(const NodeSet& nodes);

/// The duration of a fault that only the step `heal` or the end of the steps ends.
inline constexpr Duration kUntilHealed = std::chrono::hours(24);

/// A fault, an administrator command or an expectation.
struct Step {
  std::string trigger = {};  ///< An event to wait for before the delay begins; may be empty.
  Duration delay{0};
  NodeId node = 0;       ///< 0 is the node on which the trigger occurred.
  Duration duration{0};  ///< The duration of a fault; 0 for a command.
  Args args = {};
  bool operator==(const Step&) const = default;

  bool is_expectation() const { return args.front() == "expect" || args.front() == "await"; }
};

struct Scenario {
  std::uint64_t seed = 0;  ///< Decides latencies.
  Options settings = {};   ///< A missing setting has its simplest value.
  std::vector<Args> setup =
      {};  ///< Commands that complete the configuration before the first boot.
  std::vector<Step> steps = {};
  bool operator==(const Scenario&) const = default;

  std::string setting(const std::string& name, const std::string& fallback = {}) const;
  std::uint32_t number(const std::string& name, std::uint32_t fallback) const;
  bool has(const std::string& name) const { return settings.contains(name); }
  bool has_expectations() const;
  /// Whether a setting or a command, at any time, has a "NAME=VALUE" that begins with `prefix`.
  bool sets(std::string_view prefix) const;
  /// The largest number that a command assigns to the option, and at least `least`.
  std::uint32_t largest(const std::string& option, std::uint32_t least) const;
};

Args split(std::string_view line);
/// Replaces every occurrence.
std::string replaced(std::string text, std::string_view from, std::string_view to);
std::string to_text(const Step& step);
std::string to_text(const Scenario& scenario);
bool is_setting(std::string_view name);
Result<Scenario> parse_scenario(std::string_view text);

}  // namespace mainstay::simulation
