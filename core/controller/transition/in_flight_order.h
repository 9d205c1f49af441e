// SPDX-License-Identifier: Apache-2.0
// Pacemaker computes no transition while an action is in flight, so its graphs have all orderings.
// A graph here may lack an action in flight, or the constraint under which that action began. These
// functions make the related actions wait for it. Unrelated resources continue.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "core/cib/document.h"
#include "core/cib/relations.h"
#include "core/controller/transition/transition.h"

namespace mainstay::controller {

/// The relations under which actions in flight began, if the configuration has changed them since.
/// Every member keeps them, because it may become the DC. They are not replicated: a DC is the most
/// senior member, so it has seen those changes.
class FormerRelations {
 public:
  using Snapshot = std::shared_ptr<const cib::Relations>;

  /// Call it before the configuration changes. The result is null if no action can be affected.
  static Snapshot before_change(const cib::Document& document, const InFlight& in_flight);
  void after_change(const Snapshot& before, const cib::Document& document,
                    const InFlight& in_flight);

  /// May also have keys of actions that have ended.
  const std::map<std::string, Snapshot>& by_key() const { return by_key_; }

 private:
  std::map<std::string, Snapshot> by_key_;
};

/// Holds the actions of `transition` that could be ordered after an action in flight, unless the
/// graph itself has that ordering.
void hold_for_actions_in_flight(Transition& transition, const cib::Document& document,
                                const InFlight& in_flight, const FormerRelations& former);

/// An action whose node has `lost` its daemon has no known result. Until the node is
/// probed or fenced, the relatives of its resource are not started or promoted. Other instances of
/// a clone do not depend on it.
void hold_for_interrupted_actions(Transition& transition, const cib::Document& document,
                                  const std::set<std::string>& lost);

/// The scheduler counts an instance as unpromoted after a failed demotion, because a stop follows.
/// That stop cannot run on a `lost` node. Until the node is probed or fenced, no other instance is
/// promoted.
void hold_for_unconfirmed_demotions(Transition& transition, const cib::Document& document,
                                    const std::set<std::string>& lost);

}  // namespace mainstay::controller
