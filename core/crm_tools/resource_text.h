// SPDX-License-Identifier: Apache-2.0
// What crm_resource tells of a resource. Pure.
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

/// Locations of a resource, what it is colocated with, and what is colocated with it, with the
/// locations of these; `recursive`: what belongs to these, too. Of a part of a group or clone that
/// of the whole, unless it alone is asked for.
std::string constraints_text(const model::ClusterState& state, int resource, bool recursive);
void add_constraints(report::XmlLines& xml, const model::ClusterState& state, int resource,
                     bool recursive);

/// Why a resource is not where it might be, as far as its own configuration says so.
std::vector<std::string> obstacles(const model::ClusterState& state, int resource);
/// The same as an element <check>.
void add_check(report::XmlLines& xml, const model::ClusterState& state, int resource);

/// The group or clone around a resource as far out as it goes; itself when it stands alone.
int outermost(const model::ClusterState& state, int resource);

}  // namespace mainstay::cli::crm
