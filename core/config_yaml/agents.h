// SPDX-License-Identifier: Apache-2.0
// Completes and checks the resources of a file with their agents' metadata, like `resource create`.
#pragma once

#include <functional>

#include "core/agent/agent_info.h"
#include "core/config_yaml/element.h"
#include "core/config_yaml/problems.h"

namespace mainstay::config_yaml {

/// Called for each resource, so it must cache its results.
using AgentLookup = std::function<const Result<agent::AgentInfo>&(const model::AgentName&)>;

/// Before merge(): adds the default operations and `provides` to resources without
/// "exact-operations". If an agent has no metadata here, its resources keep those of `current`.
void add_agent_defaults(Element& file, const Element& current, const AgentLookup& lookup);

/// After merge(): checks the agents, parameters and operations that are new or changed.
void check_agents(const Element& target, const AgentLookup& lookup, Problems& problems);

/// Whether a merged resource is new, or has another agent or other parameters.
bool has_new_definition(const Element& resource);

}  // namespace mainstay::config_yaml
