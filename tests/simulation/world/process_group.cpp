// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/process_group.h"

#include <algorithm>

namespace mainstay::simulation {

void ProcessGroup::announce(std::vector<membership::Process> joined, bool ring_follows) {
  membership::GroupChanged change{{}, std::move(joined), ring_follows};
  for (const auto& [host, pid] : processes_) {
    change.members.push_back({host, pid});
  }
  for (CpgClient* client : clients_) {
    client->on_group(change, ring_);
  }
}

/// A process that is known by its ID causes no announcement, even if its node has rebooted.
void ProcessGroup::join(membership::Process process, bool ring_follows) {
  if (processes_.emplace(process.host, process.pid).second) {
    announce({process}, ring_follows);
  }
}

void ProcessGroup::deliver(const Ordered& item) {
  const auto is_on_sender = [&](const auto& process) { return process.first == item.from.host; };
  if (item.kind == Ordered::Kind::join) {
    join(item.from, false);
  } else if (item.kind == Ordered::Kind::leave) {
    processes_.erase({item.from.host, item.from.pid});
    announce({}, false);
  } else if (std::ranges::any_of(processes_, is_on_sender)) {
    for (CpgClient* client : clients_) {
      client->on_message({item.from.host, item.payload});
    }
  }
}

void ProcessGroup::synchronize(const membership::RingChanged& ring, const NodeSet& down,
                               const Processes& joined) {
  if (std::erase_if(processes_, [&](const auto& each) { return down.contains(each.first); }) > 0) {
    announce({}, true);
  }
  for (const auto& [host, pid] : joined) {
    join({host, pid}, true);
  }
  // These have ended while no ring could report it.
  for (const auto& process : Processes(processes_)) {
    if (!joined.contains(process)) {
      processes_.erase(process);
      announce({}, false);
    }
  }
  ring_ = ring;
  for (CpgClient* client : clients_) {
    client->on_ring(ring);
  }
}

}  // namespace mainstay::simulation
