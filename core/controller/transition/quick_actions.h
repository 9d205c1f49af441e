// SPDX-License-Identifier: Apache-2.0
// The kinds of actions that have last ended within milliseconds, as most of native agents do. The
// round trip through corosync takes longer than they do, so more of them may be in flight. Pure.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <tuple>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

class QuickActions {
 public:
  void note(const OperationResult& result) {
    constexpr Duration kQuick{10};
    const auto known = kinds_.find(kind_of(result.action));
    const bool is_quick = result.status == model::OperationStatus::done && result.took <= kQuick;
    if (is_quick && known == kinds_.end()) {
      kinds_.emplace(kind_of(result.action));
    } else if (!is_quick && known != kinds_.end()) {
      kinds_.erase(known);
    }
  }
  template <class Action>
  bool contains(const Action& action) const {
    return kinds_.contains(kind_of(action));
  }

 private:
  template <class Action>
  static std::tuple<const std::string&, const model::AgentName&, const std::string&> kind_of(
      const Action& action) {
    return {action.node, action.agent, action.task.name()};
  }

  std::set<std::tuple<std::string, model::AgentName, std::string>, std::less<>> kinds_;
};

}  // namespace mainstay::controller
