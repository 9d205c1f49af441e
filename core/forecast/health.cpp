// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/health.h"

#include <algorithm>
#include <set>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/forecast/extract.h"
#include "core/forecast/fencing_forecast.h"
#include "core/forecast/repaired.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

using model::ClusterState;
using model::Resource;
using model::Variant;

/// A simulation costs about the number of resources times the number of nodes. These are limits
/// for the sum of all simulations: of a whole cluster, and of the suspect part of a larger one.
constexpr std::size_t kWholeBudget = 2'000;
constexpr std::size_t kExtractBudget = 20'000;
constexpr std::size_t kMaxSuspects = 100;
/// The forecast for a node reads all fence devices.
constexpr std::size_t kMaxFencingForecasts = 32;

std::size_t simulation_cost(const ClusterState& state) {
  return state.resources.size() * state.nodes.size();
}

bool is_small(const ClusterState& state) {
  return simulation_cost(state) * state.nodes.size() <= kWholeBudget;
}

/// A guest node or a bundle's node is lost with the node that runs it.
int host_of(const ClusterState& state, int node) {
  const int connection = state.nodes[static_cast<std::size_t>(node)].remote_resource;
  const int container = connection < 0 ? -1 : state.resource(connection).container_index;
  return container < 0 || state.resource(container).running_on.empty()
             ? node
             : state.resource(container).running_on.front();
}

constexpr int kNoHost = -1;
constexpr int kSeveralHosts = -2;

struct Provision {
  std::string unit;  ///< its key in Health
  int working = 0;
  int configured = 0;
  int host = kNoHost;
};
using Provisions = std::map<Service, Provision>;

Provisions provisions_of(const ClusterState& state) {
  Provisions all;
  for_each_instance(state, [&](const Service& service, int index, bool provides) {
    const Resource& instance = state.resource(index);
    const Resource& top = state.resource(state.top_of(index));
    Provision& provision = all[service];
    provision.unit = top.variant == Variant::group ? instance.base : top.base;
    ++provision.configured;
    if (service.is_promoted_role) {
      const Resource& clone = top.bundled >= 0 ? state.resource(top.bundled) : top;
      const auto members =
          instance.parent < 0 || state.resource(instance.parent).variant != Variant::group
              ? 1
              : static_cast<int>(state.resource(instance.parent).children.size());
      provision.configured = std::min(provision.configured, clone.promoted_max * members);
    }
    if (provides) {
      const int host = host_of(state, instance.running_on.front());
      provision.host = provision.working++ == 0 || provision.host == host ? host : kSeveralHosts;
    }
  });
  return all;
}

using ServicesByHost = std::map<int, std::vector<const Provisions::value_type*>>;

/// The services that depend on one node, by that node.
ServicesByHost with_one_host(const Provisions& provisions, const Health& health) {
  ServicesByHost services;
  for (const auto& entry : provisions) {
    const auto known = health.find(entry.second.unit);
    if (entry.second.host >= 0 && known != health.end() && !known->second.is_down) {
      services[entry.second.host].push_back(&entry);
    }
  }
  return services;
}

bool has_offline_member(const ClusterState& state) {
  return std::ranges::any_of(cluster_nodes(state),
                             [](const model::NodeState* node) { return !node->online; });
}

/// The obstacle that affects every service on the node.
Obstacle obstacle_of_node(const Situation& cluster, const model::NodeState& node) {
  if (cluster.loses_quorum_without(node.name) &&
      (cluster.is_device_silent || has_offline_member(cluster.state))) {
    return Obstacle::no_quorum;
  }
  if (!cluster.state.options.fencing_enabled) {
    return Obstacle::none;
  }
  const FencingForecast fencing =
      forecast_fencing(cluster.cib, cluster.state, node.name, fencing::Places::all);
  return fencing.impossible.empty() && fencing.doubtful.empty() ? Obstacle::none
                                                                : Obstacle::no_fencing;
}

class Simulations {
 public:
  Simulations(const Situation& cluster, Health& health)
      : cluster_(cluster), provisions_(provisions_of(cluster.state)), health_(health) {}

  void run() {
    const std::size_t cost = std::max<std::size_t>(simulation_cost(cluster_.state), 1);
    std::size_t left = kExtractBudget / cost;
    if (left > 0) {
      find_missing_instances();
    }
    for (const auto& [service, provision] : provisions_) {
      if (provision.host == kSeveralHosts) {
        record(provision, true);
      }
    }
    for (const auto& [host, services] : with_one_host(provisions_, health_)) {
      if (left > 0) {
        --left;
        simulate_loss(cluster_.state.nodes[static_cast<std::size_t>(host)], services);
      } else {
        for (const auto* entry : services) {
          ServiceHealth& service = health_[entry->second.unit];
          service.survives = service.survives == true ? std::nullopt : service.survives;
        }
      }
    }
  }

 private:
  const cib::Document& repaired_cib() {
    return repaired_ ? *repaired_ : repaired_.emplace(repaired(cluster_.cib, cluster_.state));
  }

  void record(const Provision& provision, bool survives) {
    const auto known = health_.find(provision.unit);
    if (known != health_.end() && !known->second.is_down) {
      known->second.survives = survives && known->second.survives.value_or(true);
    }
  }

  void find_missing_instances() {
    const auto is_short = [](const auto& entry) {
      return entry.second.working > 0 && entry.second.working < entry.second.configured;
    };
    if (std::ranges::none_of(provisions_, is_short)) {
      return;
    }
    cib::Document settled = repaired_cib();
    const auto state = settle(settled, {}, cluster_.now)
                           ? scheduler::read_cluster_state(settled.root(), cluster_.now)
                           : Error{};
    std::map<Service, int> possible = state ? count_instances(*state) : std::map<Service, int>();
    for (const auto& entry : provisions_) {
      const auto known = health_.find(entry.second.unit);
      if (known != health_.end() && !known->second.lacks_instance() && is_short(entry) &&
          entry.second.working < possible[entry.first]) {
        known->second.instances = entry.second.working;
        known->second.expected_instances = possible[entry.first];
      }
    }
  }

  void simulate_loss(const model::NodeState& node, const ServicesByHost::mapped_type& services) {
    const Obstacle general =
        cluster_.state.nodes.size() == 1 ? Obstacle::no_node : obstacle_of_node(cluster_, node);
    Assumptions loss{.node_down = node.name,
                     .quorum = cluster_.loses_quorum_without(node.name) ? "no" : ""};
    auto actual = general == Obstacle::none ? settle_copy(cluster_.cib, loss, cluster_.now)
                                            : Result<Forecast>(Forecast());
    if (general == Obstacle::no_quorum) {
      loss.quorum.clear();
    }
    std::optional<Providers> possible;
    for (const auto* entry : actual ? services : ServicesByHost::mapped_type()) {
      const auto& [service, provision] = *entry;
      const bool survives = !actual->after[service].empty();
      record(provision, survives);
      if (survives) {
        continue;
      }
      if (!possible) {
        possible = cluster_.state.nodes.size() == 1
                       ? Providers()
                       : settle_copy(repaired_cib(), loss, cluster_.now).value_or({}).after;
      }
      ServiceHealth& own = health_[provision.unit];
      own.node = node.name;
      if (!(*possible)[service].empty()) {
        own.obstacle = general != Obstacle::none  ? general
                       : service.is_promoted_role ? Obstacle::no_replica
                                                  : std::max(own.obstacle, Obstacle::no_node);
      }
    }
  }

  const Situation& cluster_;
  Provisions provisions_;
  Health& health_;
  std::optional<cib::Document> repaired_;
};

/// The outermost resources that are the most likely to have lost redundancy.
std::set<int> suspects_in(const ClusterState& state) {
  std::set<int> suspects;
  const auto add = [&](int resource) {
    if (resource >= 0 && suspects.size() < kMaxSuspects) {
      suspects.insert(state.top_of(resource));
    }
  };
  for (const int index : state.top_level) {
    const Resource& top = state.resource(index);
    const bool has_instances = top.variant == Variant::clone || top.variant == Variant::bundle;
    add(has_instances ? index : -1);
  }
  for (const model::NodeState& node : state.nodes) {
    for (const auto& [resource, count] : node.failures) {
      add(resource);
    }
  }
  for (const model::FailedOperation& failed : state.failed_operations) {
    add(failed.resource);
  }
  for (const model::LocationConstraint& location : state.locations) {
    add(is_temporary_ban(location.id) ? location.resource : -1);
  }
  return suspects;
}

void simulate_suspects(const Situation& cluster, Health& health) {
  const std::set<int> suspects = suspects_in(cluster.state);
  const std::size_t limit = kExtractBudget / std::max<std::size_t>(cluster.state.nodes.size(), 1);
  const auto part =
      suspects.empty() ? std::nullopt : extract(cluster.cib, cluster.state, suspects, limit);
  const auto state = part ? scheduler::read_cluster_state(part->root(), cluster.now) : Error{};
  if (part && state) {
    const Situation smaller{*part,
                            *state,
                            cluster.now,
                            cluster.local_node,
                            cluster.needed_for_quorum,
                            cluster.is_device_silent};
    Simulations(smaller, health).run();
  }
}

/// For the services that were not simulated.
void check_nodes(const Situation& cluster, const Provisions& provisions, Health& health) {
  std::size_t left = cluster.state.nodes.size() > 1 ? kMaxFencingForecasts : 0;
  for (const auto& [host, services] : with_one_host(provisions, health)) {
    const model::NodeState& node = cluster.state.nodes[static_cast<std::size_t>(host)];
    if (left == 0 || node.type != model::NodeType::member) {
      continue;
    }
    --left;
    const Obstacle obstacle = obstacle_of_node(cluster, node);
    for (const auto* entry : services) {
      if (ServiceHealth& service = health[entry->second.unit];
          obstacle != Obstacle::none && !service.survives) {
        service.survives = false;
        service.obstacle = obstacle;
        service.node = node.name;
      }
    }
  }
}

}  // namespace

Condition ServiceHealth::condition() const {
  if (is_down) {
    return Condition::down;
  }
  return obstacle != Obstacle::none || lacks_instance() || !broken.empty() ? Condition::degraded
                                                                           : Condition::up;
}

Health health_of(const Situation& cluster) {
  const Provisions provisions = provisions_of(cluster.state);
  Health health;
  for (const auto& [service, provision] : provisions) {
    health[provision.unit].is_down |= provision.working == 0;
  }
  for (const BrokenReplica& replica : cluster.broken) {
    health[replica.clone].broken.push_back(replica);
  }
  if (is_small(cluster.state)) {
    Simulations(cluster, health).run();
  } else {
    simulate_suspects(cluster, health);
    check_nodes(cluster, provisions, health);
  }
  return health;
}

Health health_when_settled(const Situation& cluster) {
  const auto resources = cluster.cib.root().child("configuration").child("resources").children();
  // The state may be that of a much smaller CIB.
  if (!is_small(cluster.state) ||
      std::distance(resources.begin(), resources.end()) > std::ptrdiff_t{kWholeBudget}) {
    return {};
  }
  cib::Document settled = cluster.cib;
  const auto state = settle(settled, {}, cluster.now)
                         ? scheduler::read_cluster_state(settled.root(), cluster.now)
                         : Error{};
  return state ? health_of({settled, *state, cluster.now, cluster.local_node,
                            cluster.needed_for_quorum, cluster.is_device_silent})
               : Health();
}

Strings services_in(const Health& health, Condition condition) {
  Strings ids;
  for (const auto& [id, service] : health) {
    if (service.condition() == condition) {
      ids.push_back(id);
    }
  }
  return ids;
}

std::map<Service, int> count_instances(const ClusterState& state) {
  std::map<Service, int> counts;
  for_each_instance(state, [&counts](const Service& service, int /*index*/, bool provides) {
    counts[service] += provides ? 1 : 0;
  });
  return counts;
}

std::string degradation_text(const ServiceHealth& service) {
  Strings parts;
  for (const BrokenReplica& replica : service.broken) {
    parts.push_back("has a broken replica on " + node_and_cause(replica));
  }
  if (service.lacks_instance()) {
    parts.push_back(
        formatted("runs only {} of {} instances", service.instances, service.expected_instances));
  }
  switch (service.obstacle) {
    case Obstacle::no_node:
      parts.push_back("cannot fail over: no node other than " + service.node + " could run it");
      break;
    case Obstacle::no_replica:
      parts.emplace_back("cannot fail over: no other running instance may be promoted");
      break;
    case Obstacle::no_fencing:
      parts.push_back("cannot fail over: " + service.node + " cannot be fenced");
      break;
    case Obstacle::no_quorum:
      parts.push_back("cannot fail over: the cluster has no quorum without " + service.node);
      break;
    case Obstacle::none:
      break;
  }
  return join(parts, " and ");
}

}  // namespace mainstay::forecast
