// SPDX-License-Identifier: Apache-2.0
// Addresses that two resources of a cluster have.
#pragma once

#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"

namespace mainstay::cib_edit {

/// The parameter that holds the address which an agent brings up; null: it brings up none.
const char* address_parameter(const model::AgentName& agent);

/// One spelling for each address; "" for what is none. Older agents take a prefix behind it.
std::string canonical_address(const std::string& text);

/// A sentence for each address that several resources would bring up. Not where at most one of them
/// may run, nor for the instances of a clone.
Strings shared_addresses(const model::ClusterState& state);

}  // namespace mainstay::cib_edit
