// SPDX-License-Identifier: Apache-2.0
// Valid settings that are likely to cause an outage or a loss of data. A configuration with them
// loads, because earlier releases and Pacemaker accept them.
#pragma once

#include <compare>
#include <set>
#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

/// A sentence with a remedy for each hazard that the configuration alone shows. Every change calls
/// this, so it reads only the XML: it follows templates, but evaluates no rules.
Strings hazards(const cib::Document& cib);

/// The hazards that a change introduces.
struct NewHazards {
  Strings dangers;  ///< These allow a second copy, a loss of data or a needless fencing.
  Strings others;
};
NewHazards new_hazards(const cib::Document& before, const cib::Document& after);

/// A value that only a node can judge.
struct NodeDependency {
  std::string owner;  ///< the ID of the resource or alert
  std::string value;
  bool is_disabled = false;  ///< the resource itself has target-role=Stopped
  auto operator<=>(const NodeDependency&) const = default;
};

/// The addresses that resources add and remove, in canonical form.
std::set<NodeDependency> virtual_addresses(const cib::Document& cib);
/// The paths of the alert agents.
std::set<NodeDependency> alert_agents(const cib::Document& cib);

}  // namespace mainstay::cib_edit
