// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/synchronous_set.h"

#include <utility>

namespace mainstay::postgresql {
namespace {

constexpr int kMemberScore = 100;
constexpr int kPrimaryScore = 101;  // Without another preference, the primary stays.

/// Removes the replicas that have failed, and adds those that are close.
SynchronousSet with_current_replicas(SynchronousSet set, Mode mode, const Primary& server) {
  const bool is_synchronous = mode != Mode::async;
  if (set.is_synchronous != is_synchronous) {
    // The members of an asynchronous set may lack commits.
    set = {.primary = set.primary, .members = {set.primary}, .is_synchronous = is_synchronous};
  }
  const auto has_failed = [&](const std::string& node) {
    const auto replica = server.replicas.find(node);
    return node != set.primary &&
           (replica == server.replicas.end() || (!is_synchronous && !replica->second.is_close));
  };
  std::erase_if(set.members, has_failed);
  std::erase_if(set.candidates, has_failed);
  for (const auto& [node, replica] : server.replicas) {
    if (replica.is_close && !set.members.contains(node)) {
      (is_synchronous ? set.candidates : set.members).insert(node);
    }
  }
  return set;
}

/// A candidate has the commits before the barrier if it has flushed it. Later ones wait for it.
SynchronousSet with_new_members(SynchronousSet set, const Primary& server, Position barrier) {
  for (const auto& [node, replica] : server.replicas) {
    if (replica.flushed >= barrier && set.candidates.erase(node) > 0) {
      set.members.insert(node);
    }
  }
  return set;
}

}  // namespace

WaitList commits_wait_for(const SynchronousSet& set, Mode mode) {
  if (!set.is_synchronous) {
    return {};
  }
  Nodes replicas = set.members;
  replicas.insert(set.candidates.begin(), set.candidates.end());
  replicas.erase(set.primary);
  const bool is_blocked = mode == Mode::strict && replicas.empty();
  return {std::move(replicas), is_blocked};
}

Step next_step(const RecordedSet& record, Mode mode, const std::string& self,
               const Primary& server) {
  const SynchronousSet& set = record;
  if (set.primary != self) {
    return step::None{};
  }
  if (SynchronousSet current = with_current_replicas(set, mode, server); current != set) {
    return step::Write{std::move(current)};
  }
  if (WaitList list = commits_wait_for(set, mode); list != server.configured) {
    return step::Configure{std::move(list)};
  }
  if (set.candidates.empty()) {
    return step::None{};
  }
  // Before this version, a candidate may have confirmed a later commit and then replaced its data.
  if (!server.barrier || server.barrier->version != record.version) {
    return step::Confirm{};
  }
  SynchronousSet grown = with_new_members(set, server, server.barrier->position);
  return grown == set ? Step(step::None{}) : Step(step::Write{std::move(grown)});
}

std::optional<int> promotion_score(const SynchronousSet& set, Mode mode, const std::string& self) {
  if (self == set.primary) {
    return kPrimaryScore;
  }
  const bool keeps_promise = set.is_synchronous || mode == Mode::async;
  return keeps_promise && set.members.contains(self) ? std::optional(kMemberScore) : std::nullopt;
}

std::optional<SynchronousSet> after_promotion(const SynchronousSet& set, Mode mode,
                                              const std::string& self, const Nodes& responding) {
  if (!promotion_score(set, mode, self)) {
    return std::nullopt;
  }
  SynchronousSet next{.primary = self, .members = {self}, .is_synchronous = mode != Mode::async};
  for (const std::string& node : responding) {
    if (promotion_score(set, mode, node)) {
      next.members.insert(node);
    }
  }
  return next;
}

bool may_replace_data(const SynchronousSet& set, const std::string& self) {
  return !set.members.contains(self) && !set.candidates.contains(self);
}

}  // namespace mainstay::postgresql
