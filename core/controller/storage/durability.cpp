// SPDX-License-Identifier: Apache-2.0
// See durability.h.
#include "core/controller/storage/durability.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

/// The fewest votes of nodes with which a partition may have quorum. Half of the votes always count
/// as enough, which covers two_node and auto_tie_breaker.
std::uint64_t smallest_quorum(const model::View& view) {
  const std::uint64_t device = view.quorum.device_votes;
  const std::uint64_t needed = (view.all_votes() + device) / 2 + 1;
  const std::uint64_t with_device = needed > device ? needed - device : 1;
  const std::uint64_t half = (view.all_votes() + 1) / 2;
  return view.quorum.two_node && view.configured.size() <= 2
             ? 1
             : std::max<std::uint64_t>(std::min(half, with_device), 1);
}

/// Status updates are not stored, so they do not count.
bool covers(const cib::Version& stored, const cib::Version& wanted) {
  return std::pair(stored.admin_epoch, stored.epoch) >= std::pair(wanted.admin_epoch, wanted.epoch);
}

}  // namespace

bool reaches_every_quorum(const model::View& view, const NodeIds& holders, const NodeIds& down) {
  return votes_outside(view, holders) < smallest_quorum(view) ||
         (survivor_acknowledges(view) && others_are_down(view, holders, down));
}

void Disks::note(std::uint32_t member, const Stored& report) {
  if (report.error.empty()) {
    disks_[member] = {.success = report};
  } else {
    disks_[member].failure = report;
  }
}

Disks::Copy Disks::copy_on(std::uint32_t member, const cib::Version& version,
                           const Replica& replica) const {
  const auto found = disks_.find(member);
  if (found == disks_.end()) {
    return Copy::pending;
  }
  const auto& [success, failure] = found->second;
  // A copy with an older note could lose a round against a change that was never acknowledged.
  const bool note_is_current = success.ring >= replica.nodes().quorum_info().ring.value_or(0);
  if (covers(success.version, version) && note_is_current) {
    return Copy::stored;
  }
  return !failure.error.empty() && covers(failure.version, version) ? Copy::failed : Copy::pending;
}

Durability Disks::assess(const cib::Version& version, std::uint32_t self, const model::View& view,
                         const Replica& replica) const {
  using State = Durability::State;
  if (const Copy own = copy_on(self, version, replica); own != Copy::stored) {
    return own == Copy::failed
               ? Durability{State::not_stored, disks_.at(self).failure.error}
               : Durability{State::pending, "this node has not finished writing it to disk"};
  }
  if (!view.quorate) {
    return {State::at_risk, "this partition has no quorum"};
  }
  const QuorumInfo& quorum_info = replica.nodes().quorum_info();
  if (quorum_info.dc == 0 || quorum_info.ring.value_or(view.ring_seq) != view.ring_seq) {
    return {State::pending, "the DC has not confirmed the new membership"};
  }
  NodeIds holders;
  std::map<Copy, std::vector<std::string>> names;
  for (const std::uint32_t member : replica.nodes().seniority()) {
    const Copy copy = copy_on(member, version, replica);
    names[copy].push_back(replica.nodes().members().at(member).name);
    if (copy == Copy::stored) {
      holders.insert(member);
    }
  }
  if (quorum_info.ring && reaches_every_quorum(view, holders, replica.nodes().down())) {
    return {State::durable};
  }
  if (names.contains(Copy::pending)) {
    return {State::pending,
            join(names[Copy::pending], ", ") + " did not confirm writing it to disk"};
  }
  if (names.contains(Copy::failed)) {
    return {State::at_risk, join(names[Copy::failed], ", ") + " could not write it to disk"};
  }
  return {State::at_risk, "the change is stored only on " + join(names[Copy::stored], ", ")};
}

std::vector<std::string> Disks::lagging(const cib::Version& version, const Replica& replica) const {
  std::vector<std::string> names;
  for (const std::uint32_t member : replica.nodes().seniority()) {
    if (copy_on(member, version, replica) == Copy::pending) {
      names.push_back(replica.nodes().members().at(member).name);
    }
  }
  return names;
}

std::vector<std::string> Disks::failures(std::uint32_t self, const Replica& replica) const {
  std::vector<std::string> sentences;
  for (const auto& [member, disk] : disks_) {
    if (member != self && !disk.failure.error.empty() &&
        replica.nodes().members().contains(member)) {
      sentences.push_back(formatted("{} cannot write the configuration to disk: {}",
                                    replica.nodes().members().at(member).name, disk.failure.error));
    }
  }
  return sentences;
}

}  // namespace mainstay::controller
