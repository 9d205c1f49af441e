// SPDX-License-Identifier: Apache-2.0
// The transitions of one DC. Each set of related resources belongs to at most one of them, and the
// newest has the sets that were idle when it was planned. Pure.
#pragma once

#include <list>
#include <set>
#include <string>
#include <vector>

#include "core/controller/transition/former_relations.h"
#include "core/controller/transition/owed_notifications.h"
#include "core/controller/transition/transition.h"

namespace mainstay::controller {

class Transitions {
 public:
  /// Call it before the scheduler runs. It returns the work that the next plan must leave alone,
  /// and drops the transitions that have none. The nodes that are `away` receive no notification
  /// now.
  std::vector<planner::Unfinished> hand_over(const InFlight& in_flight,
                                             const OwedNotifications& owed,
                                             const FormerRelations& former,
                                             const std::set<std::string>& away = {});
  Transition& add(Transition transition);
  /// Null between hand_over() and add().
  const Transition* newest() const { return has_newest_ ? &all_.front() : nullptr; }

  /// The newest comes first.
  auto begin() { return all_.begin(); }
  auto end() { return all_.end(); }
  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end(); }

  /// These do the same as those of Transition, for all of them.
  bool awaits(const std::string& key) const;
  bool will_send(const std::string& key) const;
  std::set<std::string> fenced_nodes() const;
  void finish(const std::string& key, bool success);
  bool take_back(const std::string& key);
  void abort();
  bool ended() const;

  /// The sets that are running now get another plan when they are idle.
  void mark_partial();

  void check(Invariants& invariants, const InFlight& in_flight) const;

 private:
  const Transition* maker_of(const std::string& key) const;

  std::list<Transition> all_;
  bool has_newest_ = false;
};

}  // namespace mainstay::controller
