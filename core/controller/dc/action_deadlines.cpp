// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/action_deadlines.h"

#include <algorithm>
#include <optional>
#include <set>

#include "core/cib/settings.h"
#include "core/controller/local/local_operations.h"
#include "core/model/node_activity.h"

namespace mainstay::controller {
namespace {

/// A node reports a queue only after some time, so a short delay would cause failures.
Duration answer_grace(const cib::Document& cib) {
  return std::max(Duration{60'000}, cib::Settings(cib).cluster().cluster_delay);
}

/// A chained monitor begins only after its start.
Duration longest_time(const DispatchedAction& action, const InFlight& in_flight) {
  const Duration own = start_delay(action) + action.timeout;
  return awaits_start(action, in_flight)
             ? own + longest_time(in_flight.at(std::string(meta_of(action, kAfterStart))), {})
             : own;
}

std::set<std::string> nodes_with_queues(const Attributes& attributes) {
  static const std::string turn = model::kTurnAttribute;
  static const std::string backlog = model::kBacklogAttribute;
  std::set<std::string> names;
  for (const auto& [name, values] : attributes.private_values()) {
    if (values.contains(turn) || values.contains(backlog)) {
      names.insert(name);
    }
  }
  return names;
}

}  // namespace

void ActionDeadlines::watch(Context& node) {
  const auto delayed = nodes_with_queues(node.attributes());
  if (watched_ == node.replica().in_flight_stamp() && delayed_ == delayed) {
    return;
  }
  watched_ = node.replica().in_flight_stamp();
  delayed_ = delayed;
  std::optional<Duration> grace;
  // Both are in the order of their keys, and this follows every message: one walk, no search.
  auto known = deadlines_.begin();
  for (const auto& [key, action] : node.in_flight()) {
    if (delayed.contains(action.node)) {
      continue;
    }
    int order = 1;
    while (known != deadlines_.end() && (order = known->first.compare(key)) < 0) {
      known = deadlines_.erase(known);
    }
    if (order == 0) {
      ++known;
      continue;
    }
    grace = grace ? *grace : answer_grace(node.cib());
    deadlines_.emplace_hint(known, key,
                            node.now().steady + longest_time(action, node.in_flight()) + *grace);
  }
  deadlines_.erase(known, deadlines_.end());
  if (grace) {  // There is a new deadline.
    const auto first =
        std::min_element(deadlines_.begin(), deadlines_.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    node.emit(ArmTimer{deadline, first->second});
  }
}

void ActionDeadlines::give_up_overdue(Context& node) {
  constexpr Duration kRepetition{60'000};
  for (auto& [key, due] : deadlines_) {
    if (due <= node.now().steady) {
      due = node.now().steady + kRepetition;
      node.send(OperationLost{key});
    }
  }
  if (!deadlines_.empty()) {
    node.arm(deadline, kRepetition);
  }
}

}  // namespace mainstay::controller
