// SPDX-License-Identifier: Apache-2.0
// The output of crm_resource for one resource. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"
#include "core/report/xml_lines.h"

namespace mainstay::cli::crm {

/// Primitives that belong to a resource, instances by themselves; none: there is no such resource.
std::vector<int> primitives_in(const model::ClusterState& state, const std::string& id);

struct Whereabouts {
  std::string node;
  bool promoted = false;
  bool operator==(const Whereabouts&) const = default;
};

/// Where they run, each node once.
std::vector<Whereabouts> whereabouts(const model::ClusterState& state,
                                     const std::vector<int>& primitives);

/// The locations of a resource, and its colocated resources in both directions with their
/// locations. `recursive` also follows their constraints. For a member of a group or clone, it
/// shows those of the whole, unless only the member is requested.
std::string constraints_text(const model::ClusterState& state, int resource, bool recursive);
void add_constraints(report::XmlLines& xml, const model::ClusterState& state, int resource,
                     bool recursive);

/// The settings of a resource that keep it from running somewhere.
std::vector<std::string> obstacles(const model::ClusterState& state, int resource);
/// The same as an element <check>.
void add_check(report::XmlLines& xml, const model::ClusterState& state, int resource);

/// The group or clone around a resource as far out as it goes; itself when it stands alone.
int outermost(const model::ClusterState& state, int resource);

}  // namespace mainstay::cli::crm
