// SPDX-License-Identifier: Apache-2.0
#include "core/fencing/race.h"

#include <algorithm>
#include <tuple>

#include "core/cib/evidence.h"
#include "core/fencing/fencing_config.h"
#include "core/model/score.h"

namespace mainstay::fencing {
namespace {

using model::ClusterState;
using model::Resource;

/// Configured delays that differ by less are not a choice of a survivor.
constexpr Duration kSmallestGap{1'000};

/// The priorities of what runs there; a promoted instance counts one more.
int importance(const ClusterState& state, const model::NodeState& node) {
  int sum = 0;
  for (const int index : node.running) {
    const Resource& resource = state.resource(index);
    if (resource.priority != 0 && !resource.failed) {
      sum = model::add_scores(sum,
                              resource.priority + (resource.role == model::Role::promoted ? 1 : 0));
    }
  }
  return sum;
}

/// The configured delays before a node is fenced. The device may be known only after a query.
struct Delays {
  Duration shortest = Duration::max();
  Duration longest{0};
  Duration longest_fixed{0};  ///< without the random part

  bool is_empty() const { return shortest > longest; }
};

Delays delays_before(const cib::Document& document, const ClusterState& state,
                     const std::string& target) {
  const FencingConfig config = config_of(document, state, target, Places::all);
  const auto may_be_first = [&](const Device& device) {
    return config.levels.empty() || config.levels.front().devices.empty() ||
           config.levels.front().devices.front() == device.id;
  };
  Delays delays;
  for (const Device& each : config.devices) {
    if (each.kind != DeviceKind::agent || each.places.empty() || !may_be_first(each)) {
      continue;
    }
    const Device device = as_on_node(each, each.places.front());
    if (!query_of(device).empty() || can_fence(device, target)) {
      const Duration fixed = delay_of(device, target, "off", 0) + agents_own_delay(device);
      delays.shortest = std::min(delays.shortest, fixed);
      delays.longest_fixed = std::max(delays.longest_fixed, fixed);
      delays.longest =
          std::max({delays.longest, fixed, random_delay_limit(device) + agents_own_delay(device)});
    }
  }
  return delays;
}

/// Each side may or may not add the priority delay, because they can disagree on the resources.
bool are_separated(const Delays& one, const Delays& other, Duration by_priority) {
  return std::ranges::all_of(std::array{-by_priority, Duration{0}, by_priority}, [&](auto shift) {
    return one.longest + shift + kSmallestGap <= other.shortest ||
           other.longest + kSmallestGap <= one.shortest + shift;
  });
}

/// The node with the greater value should survive.
std::tuple<int, int, int> worth_of(const cib::Document& document, const ClusterState& state,
                                   const std::string& name) {
  int promoted = 0;
  int running = 0;
  for (const cib::ActiveResource& each : cib::active_resources(document, name)) {
    promoted += each.may_be_promoted ? 1 : 0;
    running += each.agent.standard == "stonith" ? 0 : 1;
  }
  const int node = state.find_node(name);
  const bool has_priority = node >= 0 && state.options.priority_fencing_delay > Duration{0};
  return {has_priority ? importance(state, state.nodes[static_cast<std::size_t>(node)]) : 0,
          promoted, running};
}

/// Each delay of the first node differs from each delay of the second one by a head start. So one
/// survives even if they disagree on the worthier one.
Duration delay_in_pair(bool is_first, bool yields, Duration by_priority) {
  const Duration lead = std::max(by_priority, kHeadStart);
  if (is_first) {
    return yields ? lead + kHeadStart : Duration{0};
  }
  return yields ? lead : kHeadStart;
}

}  // namespace

std::optional<Duration> race_delay(const cib::Document& document, const ClusterState& state,
                                   const Side& side, const std::string& target) {
  const Delays ours = delays_before(document, state, target);
  const Delays theirs = delays_before(document, state, side.node);
  const Duration by_priority = state.options.priority_fencing_delay;
  if (ours.is_empty() || theirs.is_empty() || are_separated(ours, theirs, by_priority)) {
    return std::nullopt;
  }
  const Duration common = std::max(ours.longest_fixed, theirs.longest_fixed);
  if (!side.is_of_pair) {
    return common + (side.has_quorum ? 0 : static_cast<int>(side.rank) + 1) * kHeadStart;
  }
  const bool is_first = side.rank == 0;
  const auto own = worth_of(document, state, side.node);
  const auto other = worth_of(document, state, target);
  return common + delay_in_pair(is_first, own < other || (own == other && !is_first), by_priority);
}

/// Pacemaker's rule: for a lost node of the highest priority, if we hold at most half of the nodes
/// and not all are equally important.
Duration priority_delay(const ClusterState& state, const std::string& target) {
  std::size_t members = 0;
  std::size_t online = 0;
  std::optional<int> highest;
  std::optional<int> lowest;
  const model::NodeState* lost = nullptr;
  for (const model::NodeState& node : state.nodes) {
    if (node.type != model::NodeType::member) {
      continue;
    }
    ++members;
    online += node.online ? 1 : 0;
    const int its = importance(state, node);
    highest = std::max(highest.value_or(its), its);
    lowest = std::min(lowest.value_or(its), its);
    if (node.name == target && !node.online) {
      lost = &node;
    }
  }
  const bool applies = lost != nullptr && online <= members / 2 && highest != lowest &&
                       importance(state, *lost) == *highest;
  return applies ? state.options.priority_fencing_delay : Duration{0};
}

}  // namespace mainstay::fencing
