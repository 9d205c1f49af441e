// SPDX-License-Identifier: Apache-2.0
// The closed process group as one corosync knows it, after corosync's exec/cpg.c.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/world/cpg_client.h"

namespace mainstay::simulation {

/// An item of a ring's total order.
struct Ordered {
  enum class Kind : std::uint8_t { message, join, leave };
  Kind kind = Kind::message;
  membership::Process from;
  std::string payload = {};
};

class ProcessGroup {
 public:
  using Processes = std::set<std::pair<NodeId, std::uint32_t>>;  ///< nodes and process IDs

  void add(CpgClient& client) { clients_.push_back(&client); }
  void remove(CpgClient& client) { std::erase(clients_, &client); }
  const std::vector<CpgClient*>& clients() const { return clients_; }

  const Processes& processes() const { return processes_; }
  /// The last ring whose synchronization has completed here.
  const membership::RingChanged& ring() const { return ring_; }

  void deliver(const Ordered& item);
  /// The processes on the nodes of `down` leave. Those of `joined` are then the whole group.
  void synchronize(const membership::RingChanged& ring, const NodeSet& down,
                   const Processes& joined);

 private:
  void join(membership::Process process, bool ring_follows);
  void announce(std::vector<membership::Process> joined, bool ring_follows);

  std::vector<CpgClient*> clients_;
  Processes processes_;
  membership::RingChanged ring_;
};

}  // namespace mainstay::simulation
