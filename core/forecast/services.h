// SPDX-License-Identifier: Apache-2.0
// The services of a cluster and the nodes that provide them.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/base/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::forecast {

/// A primitive resource with all its instances, or the promoted role of a clone. Fence devices are
/// not services, because the cluster can use a device that is not started.
struct Service {
  std::string resource;
  bool is_promoted_role = false;
  auto operator<=>(const Service&) const = default;

  /// "Web", or "DB-clone:promoted". A resource ID cannot contain a colon.
  std::string name() const { return is_promoted_role ? resource + ":promoted" : resource; }
};

/// The nodes that provide each enabled service, sorted. A service without nodes is down.
using Providers = std::map<Service, Strings>;

enum class InstanceState : std::uint8_t { stopped, lost, failed, starting, stopping, working };

/// A primitive instance works from the end of its start until its stop begins or it fails. It is
/// lost if it was last seen on a node that is offline.
InstanceState state_of(const model::ClusterState& state, const model::Resource& instance);
/// Whether the instance works in the promoted role, and is not changing its role.
bool works_promoted(const model::ClusterState& state, const model::Resource& instance);
/// Whether this is a clone of which an instance should be promoted.
bool requires_promotion(const model::Resource& clone);

/// Calls `visit` for each instance of each enabled service, with the index of that primitive and
/// whether it provides the service now.
void for_each_instance(const model::ClusterState& state,
                       const std::function<void(const Service&, int index, bool provides)>& visit);

Providers providers_of(const model::ClusterState& state);
/// Adds the nodes on which the instance is available to the sorted `nodes`.
void add_provider(const model::ClusterState& state, const model::Resource& instance,
                  Strings& nodes);

/// The names of the services that are down.
Strings services_down(const Providers& providers);

/// Whether the resource has or inherits target-role=Stopped, or its containers have.
bool is_disabled(const model::ClusterState& state, const model::Resource& resource);

/// Whether this is a configured, enabled primitive other than a fence device.
bool is_service(const model::ClusterState& state, const model::Resource& resource);

/// Whether the location and mandatory colocation constraints allow the resource on the node.
/// Standby and failures are temporary, so they do not count.
bool may_run(const model::ClusterState& state, int resource, int node);

/// The full cluster nodes, without remote and guest nodes.
std::vector<const model::NodeState*> cluster_nodes(const model::ClusterState& state);

/// Null if the cluster has no such node.
const model::NodeState* node_named(const model::ClusterState& state, const std::string& name);

/// Joins at most ten items and counts the rest.
std::string short_list(const Strings& items);

}  // namespace mainstay::forecast
