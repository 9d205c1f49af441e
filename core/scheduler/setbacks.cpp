// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/setbacks.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/number.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/digests.h"
#include "core/scheduler/read/told_meta.h"

namespace mainstay::scheduler {
namespace {

/// The primitives by their name in the history. The instances of an anonymous clone share one.
using InstancesByName = std::map<std::string, std::vector<int>, std::less<>>;

/// Calls `use(rest of the key, value)` for the entries whose keys begin with `prefix`.
template <class Map, class Use>
void for_each_prefixed(const Map& map, const std::string& prefix, const Use& use) {
  for (auto each = map.lower_bound(prefix); each != map.end() && each->first.starts_with(prefix);
       ++each) {
    use(std::string_view(each->first).substr(prefix.size()), each->second);
  }
}

InstancesByName resources_with_trouble(const model::ClusterState& state) {
  InstancesByName named;
  for (const model::NodeState& node : state.nodes) {
    for (const auto& [key, count] : node.fail_counts) {
      named[key.substr(0, key.find('#'))];
    }
    for (const std::string_view prefix : {model::kOutagePrefix, model::kEarlyFailurePrefix}) {
      for_each_prefixed(node.attributes, std::string(prefix),
                        [&](std::string_view name, const auto&) { named[std::string(name)]; });
    }
  }
  for (int index = 0; !named.empty() && index < static_cast<int>(state.resources.size()); ++index) {
    const model::Resource& resource = state.resource(index);
    const auto found = named.find(resource.name_in_history());
    if (found != named.end() && resource.variant == model::Variant::primitive &&
        !resource.removed) {
      found->second.push_back(index);
    }
  }
  return named;
}

/// 0 if the node has no failure of a monitor that an event revealed.
std::int64_t early_window_end(const model::NodeState& node, const std::string& name,
                              const model::Resource& resource) {
  const auto mark = node.attributes.find(model::early_failure_attribute(name));
  std::int64_t interval_ms = 0;
  const auto consider = [&](std::int64_t one) {
    interval_ms = interval_ms == 0 ? one : std::min(interval_ms, one);
  };
  for_each_prefixed(node.last_failures, name + "#monitor_", [&](std::string_view text, auto) {
    consider(parse_number<std::int64_t>(text).value_or(0));
  });
  // A cleanup can erase the failure of the monitor and miss that of the start which follows it.
  if (interval_ms == 0 && node.last_failures.contains(name + "#start_0")) {
    for (const model::Operation& operation : resource.operations) {
      if (operation.name == "monitor" && operation.enabled && operation.interval > Duration{0}) {
        consider(operation.interval.count());
      }
    }
  }
  constexpr std::int64_t kLatest = std::int64_t{1} << 40U;  // Clients can set any value.
  return mark == node.attributes.end() || interval_ms <= 0
             ? 0
             : std::clamp<std::int64_t>(parse_number<std::int64_t>(mark->second).value_or(0), 0,
                                        kLatest) +
                   std::max<std::int64_t>(interval_ms / 1'000, 1);
}

class SetbackSearch {
 public:
  explicit SetbackSearch(const model::ClusterState& state) : state_(state) {
    for (const model::FailedOperation& failed : state.failed_operations) {
      if (failed.rc >= model::kOcfErrArgs && failed.rc <= model::kOcfErrConfigured) {
        hard_failures_.emplace(failed.resource, failed.node);
      }
    }
    for (const model::LocationConstraint& location : state.locations) {
      for (const auto& [node, score] : location.nodes) {
        if (score <= -model::kInfinity && location.role != model::Role::promoted) {
          avoided_.emplace(location.resource, node);
        }
      }
    }
  }

  void add(const std::string& name, const std::vector<int>& instances) {
    model::Setback setback{.resource = name};
    for (const model::NodeState& node : state_.nodes) {
      const std::int64_t end =
          instances.empty() ? 0 : early_window_end(node, name, state_.resource(instances.front()));
      setback.early_until = std::max(setback.early_until, end);
      if (end == 0) {
        discard(node, model::early_failure_attribute(name));
      }
      if (instances.empty() || !is_affected(name, instances, node)) {
        discard(node, model::outage_attribute(name));
      }
    }
    if (instances.empty() || !is_covered(instances.front())) {
      return;
    }
    const model::Resource& resource = state_.resource(instances.front());
    setback.agent = resource.agent;
    setback.is_enabled = resource.target_role != model::Role::stopped;
    setback.is_healed = resource.clears_own_failures();
    setback.has_spare_instance =
        instances.size() > 1 && std::ranges::any_of(instances, [this](int index) {
          return state_.resource(index).running_on.empty() || state_.resource(index).failed;
        });
    add_sites(setback, instances);
    if (!setback.sites.empty()) {
      found_.resources.push_back(std::move(setback));
    }
  }

  model::Setbacks take() { return std::move(found_); }

 private:
  bool is_covered(int index) const {
    const model::Resource& resource = state_.resource(index);
    return resource.managed && !resource.is_remote && resource.agent.standard != "stonith";
  }

  /// The replicas of a bundle run its primitive, and nothing else.
  bool can_host(int node, int resource) const {
    const int top = state_.top_of(resource);
    const model::Resource& outer = state_.resource(top);
    if (outer.variant != model::Variant::bundle || state_.resource(resource).parent == top) {
      return !state_.nodes[static_cast<std::size_t>(node)].of_bundle;
    }
    return std::ranges::any_of(outer.replicas, [&](const model::BundleReplica& replica) {
      return replica.remote >= 0 && state_.resource(replica.remote).remote_node == node;
    });
  }

  /// An outage matters only on a node that runs the resource or has a failure of it.
  bool is_affected(const std::string& name, const std::vector<int>& instances,
                   const model::NodeState& node) const {
    const int index = static_cast<int>(&node - state_.nodes.data());
    bool has_failure = false;
    for_each_prefixed(node.last_failures, name + "#", [&](auto, auto) { has_failure = true; });
    return has_failure || std::ranges::any_of(instances, [&](int instance) {
             return std::ranges::count(state_.resource(instance).running_on, index) > 0;
           });
  }

  bool avoids(int resource, int node) const {
    while (resource >= 0 && !avoided_.contains({resource, node})) {
      resource = state_.resource(resource).parent;
    }
    return resource >= 0;
  }

  void discard(const model::NodeState& node, const std::string& attribute) {
    if (node.attributes.contains(attribute)) {
      found_.obsolete.emplace_back(node.name, attribute);
    }
  }

  model::Setback::Site site_of(const std::string& name, const std::vector<int>& instances,
                               int index) const {
    const model::NodeState& node = state_.nodes[static_cast<std::size_t>(index)];
    model::Setback::Site site{
        .node = node.name,
        .has_outage = node.attributes.contains(model::outage_attribute(name)),
        .is_excluded = node.standby || node.shutdown || avoids(instances.front(), index)};
    for_each_prefixed(node.last_failures, name + "#", [&](std::string_view key, std::int64_t time) {
      site.last_failure = std::max(site.last_failure, time);
      site.start_failure = key == "start_0" ? time : site.start_failure;
    });
    const int threshold = state_.resource(instances.front()).migration_threshold;
    const int failures = node.failures_of(instances.front());
    site.is_banned = failures > 0 && ((threshold > 0 && failures >= threshold) ||
                                      std::ranges::any_of(instances, [&](int instance) {
                                        return hard_failures_.contains({instance, index});
                                      }));
    return site;
  }

  /// Adds none if no node has an outage or is banned.
  void add_sites(model::Setback& setback, const std::vector<int>& instances) const {
    std::vector<int> nodes;
    for (int index = 0; index < static_cast<int>(state_.nodes.size()); ++index) {
      const model::NodeState& node = state_.nodes[static_cast<std::size_t>(index)];
      if (node.online && !node.unclean && !node.maintenance && can_host(index, instances.front())) {
        nodes.push_back(index);
        setback.sites.push_back(site_of(setback.resource, instances, index));
      }
    }
    const bool has_outage = std::ranges::any_of(setback.sites, &model::Setback::Site::has_outage);
    if (!has_outage && std::ranges::none_of(setback.sites, &model::Setback::Site::is_banned)) {
      setback.sites.clear();
    }
    const model::Resource& resource = state_.resource(instances.front());
    for (std::size_t place = 0; place < setback.sites.size(); ++place) {
      if (model::Setback::Site& site = setback.sites[place]; has_outage || site.is_banned) {
        site.parameters =
            operation_parameters(state_, resource, nodes[place], "start", Duration{0});
        site.meta = told_meta(state_, resource);
      }
    }
  }

  const model::ClusterState& state_;
  std::set<std::pair<int, int>> hard_failures_;  ///< resources and nodes, like the next one
  std::set<std::pair<int, int>> avoided_;
  model::Setbacks found_;
};

}  // namespace

model::Setbacks find_setbacks(const model::ClusterState& state) {
  const InstancesByName troubled = resources_with_trouble(state);
  if (troubled.empty()) {
    return {};
  }
  SetbackSearch search(state);
  for (const auto& [name, instances] : troubled) {
    search.add(name, instances);
  }
  return search.take();
}

}  // namespace mainstay::scheduler
