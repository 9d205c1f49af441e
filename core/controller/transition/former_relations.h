// SPDX-License-Identifier: Apache-2.0
// The relations under which actions in flight began, if the configuration has changed them since.
// Every member keeps them for the actions that it may inherit as the next DC. They are not
// replicated: a DC is the most senior member, so it has seen those changes.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/cib/relations.h"
#include "core/controller/replica/actions.h"

namespace mainstay::controller {

class FormerRelations {
 public:
  using Snapshot = std::shared_ptr<const cib::Relations>;

  /// Call it before the configuration changes. The result is null if no action can be affected.
  static Snapshot before_change(const cib::Document& document, const InFlight& in_flight);
  /// An `owed` notification belongs to the action that it reports.
  void after_change(const Snapshot& before, const cib::Document& document,
                    const InFlight& in_flight, const std::vector<DispatchedAction>& owed);

  /// Null if the action with that key began under the present relations.
  Snapshot of(const std::string& key) const;

 private:
  std::map<std::string, Snapshot> by_key_;
};

}  // namespace mainstay::controller
