// SPDX-License-Identifier: Apache-2.0
// The dependencies between resources, for `mainstay graph`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/report/status/resource_tree.h"

namespace mainstay::report {

struct Dependency {
  enum class Type : std::uint8_t { order, colocation, group };

  Type type = Type::order;
  int dependent = -1;  ///< index in ResourceTree::entries, like `required`
  int required = -1;
  std::string source;  ///< the ID of the constraint or group
  std::string label;   ///< "start after promote", "with Promoted"
  bool is_mandatory = true;
};

/// Resolves sets, tags and templates into pairs, as the scheduler does.
std::vector<Dependency> dependencies(const model::ClusterState& state, const ResourceTree& tree);

struct GraphScope {
  /// Empty: all resources except fence devices without dependencies. Otherwise the resource, those
  /// that it depends on and those that depend on it. Groups and clones are always complete.
  std::string resource = {};
  std::optional<int> depth = {};  ///< the most constraints to follow from `resource`
};

/// The graph in the DOT language of Graphviz. Errors: Errc::not_found for an unknown resource.
Result<std::string> dependency_dot(const model::ClusterState& state, const GraphScope& scope);
/// The same graph as JSON.
Result<std::string> dependency_json(const model::ClusterState& state, const GraphScope& scope);

}  // namespace mainstay::report
