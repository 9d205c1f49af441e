// SPDX-License-Identifier: Apache-2.0
// Shortcuts for pull() that give the same scores. Without them, each member of a chain visits all
// later members, and each instance of a clone visits all dependents. Private to this folder.
//
// Both rely on one property. If a link has the score INFINITY, and each score of its dependent is
// -INFINITY or at least 0, the pull is a filter: it bans the nodes that the dependent cannot use
// and adds to the others. It has no effect if no node would remain.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "core/scheduler/place/colocation.h"

namespace mainstay::scheduler {

/// Caches the total score that the direct and indirect dependents of a resource add to one node.
class ChainGains {
 public:
  /// Performs pull() for a primary that has one node left. Returns false, without a change, if it
  /// has several or if a link of the chain is not a filter.
  bool apply(Assignment& work, const ColocationLink& link, int primary);
  /// Must be called when the weights of the resource change.
  void invalidate(int resource);

 private:
  struct Entry {
    std::map<int, std::optional<int>> by_node;
    std::vector<int> users;  ///< the resources whose totals include this resource
  };

  std::optional<int> gain(const Assignment& work, const ColocationLink& link, int primary,
                          int node);

  std::unordered_map<int, Entry> entries_;
};

/// The combined pull of a clone's dependents on any of its instances, up to the first link that is
/// not a filter. A sequence of filters ranks the nodes, and only the best available rank remains.
class InstancePulls {
 public:
  InstancePulls(Assignment& work, int clone);

  /// Performs pull() for the filters.
  void apply(Assignment& work, int instance) const;
  /// The other links, in their order.
  const Links& remaining() const { return remaining_; }
  /// Nodes that an instance with these weights is certain to prefer to `node`.
  model::NodeSet nodes_before(const Weights& weights, int node) const;

 private:
  void rank_nodes(const std::vector<model::NodeMap<int>>& filters, int nodes);

  Links links_;
  std::vector<model::NodeMap<int>> preferences_;  ///< for each of `links_`
  Links remaining_;
  model::NodeMap<int> ranks_;  ///< 0 is the best
  model::NodeMap<int> gains_;  ///< the sum of the filters that each node passes
};

/// Fills Assignment::instance_pulls, if the collective is a clone whose instances are pulled alike.
void prepare_instance_pulls(Assignment& work, int collective);
/// Null unless the resource is an instance of such a clone.
const InstancePulls* instance_pulls_of(const Assignment& work, int instance);
/// Whether only the colocations of its clone concern this instance.
bool has_only_links_of_clone(const Assignment& work, int instance);

}  // namespace mainstay::scheduler
