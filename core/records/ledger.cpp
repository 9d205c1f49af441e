// SPDX-License-Identifier: Apache-2.0
#include "core/records/ledger.h"

#include <algorithm>
#include <compare>
#include <utility>
#include <vector>

#include "core/base/format.h"

namespace mainstay::records {
namespace {

/// Compares the votes of `nodes` with those of all other nodes.
std::strong_ordering against_the_rest(const Membership& membership, const NodeIds& nodes) {
  std::uint64_t inside = 0;
  std::uint64_t outside = 0;
  for (const auto& [node, votes] : membership.votes) {
    (nodes.contains(node) ? inside : outside) += votes;
  }
  return inside <=> outside;
}

bool covers_all(const Membership& membership, const NodeIds& nodes, const NodeIds& more = {}) {
  return std::ranges::all_of(membership.votes, [&](const auto& node) {
    return nodes.contains(node.first) || more.contains(node.first);
  });
}

}  // namespace

Ledger::Ledger(std::uint32_t self, Copy stored, Standing standing)
    : self_(self), copy_(std::move(stored)), standing_(std::move(standing)) {}

void Ledger::set_membership(Membership membership) {
  if (membership.round != membership_.round) {
    round_ = {};
  }
  membership_ = std::move(membership);
}

// Every set of nodes that may read overlaps every set that may write.

bool Ledger::may_read(const Membership& membership) const {
  const std::strong_ordering share = against_the_rest(membership, round_.witnesses);
  return std::is_gt(share) || (std::is_eq(share) && round_.has_continuer &&
                               covers_all(membership, membership.members, membership.down));
}

bool Ledger::may_write(const NodeIds& holders) const {
  const std::strong_ordering share = against_the_rest(membership_, holders);
  return std::is_gt(share) ||
         (std::is_eq(share) && covers_all(membership_, holders, membership_.down));
}

NodeIds Ledger::holders_of(std::uint64_t serial) const {
  NodeIds holders;
  for (const auto& [member, stored] : round_.stored) {
    if (stored >= serial) {
      holders.insert(member);
    }
  }
  return holders;
}

/// A daemon that crashes before it has stored its takeover continues with the earlier value.
bool Ledger::is_forced(const std::string& resource) const {
  const auto found = standing_.takeovers.find(resource);
  return round_.is_exchanged && found != standing_.takeovers.end() &&
         found->second == copy_.record_of(resource).origin;
}

bool Ledger::is_durable(const std::string& resource) const {
  const Version version = copy_.record_of(resource).version;
  const NodeIds holders = holders_of(version.term == copy_.promised ? version.serial : 0);
  return round_.is_open ? may_write(holders)
                        : is_forced(resource) && holders == membership_.members;
}

Result<Message> Ledger::prepare(Write write) const {
  if (write.value.size() > kMaxValueSize) {
    return fail(Errc::limit_exceeded,
                formatted("the record of {} has {} bytes, but the limit is {}", write.resource,
                          write.value.size(), kMaxValueSize));
  }
  const bool may_take_over = write.origin != 0 && round_.is_exchanged &&
                             covers_all(membership_, membership_.members, membership_.down);
  if (!round_.is_open && !is_forced(write.resource) && !may_take_over) {
    return fail(Errc::unavailable,
                formatted("cannot write the record of {}: a missing node may have a newer one. "
                          "Start the missing nodes, or confirm with 'mainstay stonith confirm' "
                          "that they are off",
                          write.resource));
  }
  return Message{membership_.round, std::move(write)};
}

std::optional<Message> Ledger::take_message() {
  if (!membership_.members.contains(self_)) {
    return std::nullopt;
  }
  if (!std::exchange(round_.has_offered, true)) {
    return Message{membership_.round, Offer{copy_, standing_, membership_.votes}};
  }
  if (std::exchange(round_.must_report, false)) {
    return Message{membership_.round, Stored{round_.own_stored.value_or(0)}};
  }
  // Once enough disks have the promise, no later round can choose this term again.
  if (round_.is_exchanged && *membership_.members.begin() == self_ && may_read(membership_) &&
      may_write(holders_of(0)) && !std::exchange(round_.has_sent_open, true)) {
    return Message{membership_.round, Open{}};
  }
  return std::nullopt;
}

Result<Version> Ledger::apply(std::uint32_t from, const Message& message) {
  if (message.round != membership_.round || !membership_.members.contains(from)) {
    return fail(Errc::conflict, "the cluster membership has changed. Read the record again");
  }
  if (const auto* request = std::get_if<Write>(&message.body)) {
    return write(*request);
  }
  if (const auto* offer = std::get_if<Offer>(&message.body)) {
    round_.offers[from] = *offer;
    if (round_.offers.size() == membership_.members.size()) {
      exchange();
    }
  } else if (const auto* stored = std::get_if<Stored>(&message.body)) {
    round_.stored[from] = stored->serial;
  } else {
    open();
  }
  return Version{copy_.promised, round_.serial};
}

void Ledger::exchange() {
  std::vector<const Copy*> copies;
  for (const auto& entry : round_.offers) {
    const auto& [copy, standing, votes] = entry.second;
    copies.push_back(&copy);
    if (copy.is_witness) {
      round_.witnesses.insert(entry.first);
      round_.has_continuer = round_.has_continuer || standing.was_open;
    }
    if (standing.forced_members != membership_.members ||
        standing.takeovers != standing_.takeovers) {
      standing_.takeovers.clear();
    }
  }
  copy_ = merged(copies);
  ++copy_.promised;
  Membership agreed = membership_;
  agreed.votes = round_.offers.begin()->second.votes;
  if (covers_all(agreed, agreed.members)) {
    // With too few witnesses, the values may be outdated, and no node is left to wait for.
    for (auto& [resource, record] : copy_.records) {
      if (!may_read(agreed) && !record.value.empty()) {
        record.erase();
      }
    }
    round_.witnesses = membership_.members;
  }
  copy_.is_witness = round_.witnesses.contains(self_);
  round_.offers.clear();
  round_.is_exchanged = true;
}

/// The new version makes each value supersede the writes that it lacks.
void Ledger::open() {
  copy_.opened = {copy_.promised, ++round_.serial};
  std::erase_if(copy_.records, [](const auto& entry) {
    return entry.second.value.empty() && entry.second.takeovers == 0;
  });
  for (auto& [resource, record] : copy_.records) {
    record.version = copy_.opened;
  }
  copy_.is_witness = round_.is_open = true;
  standing_ = {.was_open = true};
}

Result<Version> Ledger::write(const Write& write) {
  Record record = copy_.record_of(write.resource);
  if (record.version != write.expected) {
    return fail(Errc::conflict,
                formatted("the record of {} has changed. Read it again", write.resource));
  }
  if (copy_.records.size() >= kMaxRecords && !copy_.records.contains(write.resource)) {
    return fail(Errc::limit_exceeded,
                formatted("cannot write the record of {}: the limit is {} records", write.resource,
                          kMaxRecords));
  }
  if (!round_.is_open && write.origin != 0) {
    ++record.takeovers;
    record.origin = standing_.takeovers[write.resource] = write.origin;
    standing_.forced_members = membership_.members;
  }
  record.value = write.value;
  record.version = {copy_.promised, ++round_.serial};
  return (copy_.records[write.resource] = std::move(record)).version;
}

std::optional<Copy> Ledger::take_copy_to_store() {
  if (storing_ || !round_.is_exchanged || round_.own_stored == round_.serial) {
    return std::nullopt;
  }
  storing_ = {membership_.round, round_.serial};
  return copy_;
}

void Ledger::store_ended(bool has_succeeded) {
  const std::optional<Storing> ended = std::exchange(storing_, std::nullopt);
  if (has_succeeded && ended && ended->round == membership_.round) {
    round_.own_stored = ended->serial;
    round_.must_report = true;
  }
}

}  // namespace mainstay::records
