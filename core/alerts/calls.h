// SPDX-License-Identifier: Apache-2.0
// Selects the alert agents for an event and builds their variables, by Pacemaker's rules. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/cluster_event.h"

namespace mainstay::alerts {

/// One run of an agent.
struct Call {
  std::string alert;  ///< its id
  std::string path;
  Duration timeout{0};
  std::map<std::string, std::string> environment;
};

/// In the order of the configuration, one for each recipient. `sequence` is the number of the last
/// call on this node, and grows with each.
std::vector<Call> calls_for(const cib::Document& cib, const model::ClusterEvent& event,
                            WallTime when, std::uint64_t& sequence);

/// As strftime writes it in local time, and %N, %3N, %06N: the fraction of the second with so many
/// digits (9).
std::string timestamp(const std::string& format, WallTime when);

}  // namespace mainstay::alerts
