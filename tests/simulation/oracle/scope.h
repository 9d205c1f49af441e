// SPDX-License-Identifier: Apache-2.0
// Decides which resources an option or a failure reaches.
#pragma once

#include <string>

#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

struct World;

/// Whether one of `ids` is or has contained the primitive. kAnyResource on either side matches
/// everything. So does a fence device or a resource that provides a node, because every resource
/// may depend on it. An empty `resource` matches nothing.
bool concerns(const World& world, const Names& ids, const std::string& resource);
/// Whether `ids` concern the primitive, or one that constraints or groups have related to it.
bool affects(const World& world, const Names& ids, const std::string& resource);
/// The resources for which the scenario has set one of the options so far. A default or a cluster
/// option gives kAnyResource. An option is the beginning of a "NAME=VALUE".
Names owners_of(const World& world, std::initializer_list<std::string_view> options);

}  // namespace mainstay::simulation
