// SPDX-License-Identifier: Apache-2.0
// What an agent reads about its resource in the cluster: the record and the other nodes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent_abi.h"

namespace mainstay::model {

struct RecordView {
  struct Node {
    std::string name;
    agent::NodeState state = agent::NodeState::offline;
    std::string shared = {};   ///< the text that its instance shares; empty unless it is present
    std::string address = {};  ///< the agent host adds it
    bool operator==(const Node&) const = default;
  };

  std::string value = {};
  std::string version = {};  ///< opaque
  bool is_durable = false;
  bool is_managed = false;
  bool is_idle = false;  ///< the cluster has no action to run, so all probes have ended
  /// Why no record can be written in this cluster at all. Empty if one can.
  std::string obstacle = {};
  /// The failures that this quorum and fencing setup does not survive. Empty if there are none.
  std::string limitation = {};
  std::vector<Node> nodes = {};  ///< all cluster nodes, sorted by ID
};

}  // namespace mainstay::model
