// SPDX-License-Identifier: Apache-2.0
// The parameters that describe the replication. plugin.cpp documents them.
#pragma once

#include <cstdint>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/postgresql/synchronous_set.h"

namespace mainstay::postgresql {

struct Parameters {
  Mode mode = Mode::sync;
  std::uint64_t max_lag = 0;
  std::uint64_t max_replay_lag = 0;
  std::uint64_t max_retained_wal = 0;
  Nodes async_nodes = {};
};

/// An invalid value ends the action as misconfigured, unless the action is a probe or a stop.
Parameters read_parameters(const agent::ActionContext& context);

/// The numeric address on which the other nodes reach this one: its address in
/// replication_network, or else `cluster_address`. Empty if there is none.
std::string replication_address(const agent::ActionContext& context,
                                const std::string& cluster_address);

}  // namespace mainstay::postgresql
