// SPDX-License-Identifier: Apache-2.0
// Fail counts: the sum of fail-count-RSC#OP_INTERVAL over operations. They expire together after
// failure-timeout, unless an operation with on-fail=block failed.
#include <algorithm>
#include <set>

#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

/// What a resource's entries on a node are called there.
std::string_view name_in_history(const model::Resource& resource) {
  return resource.base.empty() ? resource.id : resource.base;
}

/// Calls `use` with each value of a node's fail counts or failure times that belongs to the
/// resource.
template <typename Map, typename Use>
void for_each_failure(const Reading& reading, const model::Resource& resource, const Map& map,
                      const Use& use) {
  if (map.empty()) {
    return;
  }
  const std::string name(name_in_history(resource));
  const auto visit = [&](auto each, auto end) {
    for (; each != end; ++each) {
      if (reading.rules.is_fail_count_of(each->first, resource, reading.state.options)) {
        use(each->second);
      }
    }
  };
  // '$' follows '#', which begins the operation, and ';' follows ':', which begins the instance.
  visit(map.lower_bound(name), map.lower_bound(name + '$'));
  visit(map.lower_bound(name + ':'), map.lower_bound(name + ';'));
}

bool blocks_on_failure(const model::Operation& operation) {
  const auto policy = operation.meta.find("on-fail");
  return policy != operation.meta.end() && policy->second == "block";
}

bool any_failure_blocks(const model::ClusterState& state, int index, int node) {
  const model::Resource& resource = state.resources[at(index)];
  if (std::ranges::none_of(resource.operations, blocks_on_failure)) {
    return false;
  }
  for (const auto& history : state.nodes[at(node)].history) {
    if (history.id == name_in_history(resource) &&
        std::any_of(history.entries.begin(), history.entries.end(),
                    [&](const auto& entry) { return failure_blocks(resource, entry); })) {
      return true;
    }
  }
  return false;
}

}  // namespace

bool rules::is_fail_count_of(std::string_view key, const model::Resource& resource,
                             const model::ClusterOptions& /*options*/) {
  const auto hash = key.find('#');
  if (hash == std::string_view::npos) {
    return false;
  }
  const std::string_view name = key.substr(0, hash);
  if (name == resource.id || (!resource.unique && name == resource.base)) {
    return true;
  }
  if (resource.unique || !name.starts_with(resource.base + ":")) {
    return false;
  }
  return name.find_first_not_of("0123456789", resource.base.size() + 1) == std::string_view::npos;
}

bool failure_blocks(const model::Resource& resource, const model::HistoryEntry& entry) {
  const std::string name(name_in_history(resource));
  const std::string own =
      name + "_" + std::string(entry.task) + "_" + std::to_string(entry.interval.count());
  if (entry.id != name + "_last_failure_0" && (entry.id != own || entry.rc == entry.expected_rc)) {
    return false;
  }
  return std::any_of(
      resource.operations.begin(), resource.operations.end(), [&](const model::Operation& op) {
        return blocks_on_failure(op) && op.name == entry.task && op.interval == entry.interval;
      });
}

int fail_count(const Reading& reading, int index, int node) {
  const model::ClusterState& state = reading.state;
  const model::Resource& resource = state.resources[at(index)];
  int sum = 0;
  for_each_failure(reading, resource, state.nodes[at(node)].fail_counts,
                   [&](int count) { sum = model::add_scores(sum, count); });
  return sum;
}

std::optional<Second> end_of_failures(const Reading& reading, int index, int node) {
  const model::ClusterState& state = reading.state;
  const model::Resource& resource = state.resources[at(index)];
  Second last = 0;
  for_each_failure(reading, resource, state.nodes[at(node)].last_failures,
                   [&](Second when) { last = std::max(last, when); });
  return last > 0 && resource.failure_timeout > Duration(0)
             ? std::optional(after(last, resource.failure_timeout) + 1)
             : std::nullopt;
}

int counted_failures(Reading& reading, int index, int node) {
  const int all = fail_count(reading, index, node);
  if (all <= 0) {
    return 0;
  }
  if (any_failure_blocks(reading.state, index, node)) {
    return all;
  }
  const auto end = end_of_failures(reading, index, node);
  return end && reading.clock.reached(*end) ? 0 : all;
}

void count_failures(Reading& reading) {
  const auto stem = [](std::string_view name) { return name.substr(0, name.find_first_of("#:")); };
  std::map<std::string_view, std::set<int>> failed_on;
  for (int node = 0; node < reading.node_count(); ++node) {
    for (const auto& [key, count] : reading.node(node).fail_counts) {
      failed_on[stem(key)].insert(node);
    }
  }
  for (int index = 0; index < static_cast<int>(reading.state.resources.size()); ++index) {
    const auto nodes = failed_on.find(stem(reading.resource(index).id));
    if (nodes == failed_on.end()) {
      continue;
    }
    for (const int node : nodes->second) {
      if (const int count = counted_failures(reading, index, node); count != 0) {
        reading.node(node).failures.emplace(index, count);
      }
    }
  }
}

}  // namespace mainstay::scheduler
