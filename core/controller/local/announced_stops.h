// SPDX-License-Identifier: Apache-2.0
// The resources that the cluster is about to stop on this node. The stop of one resource can end
// another, as with systemd's BindsTo=, and that is no failure. Pure.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

class AnnouncedStops {
 public:
  /// The time for the next stop to arrive. If none does, the transition was replaced.
  static constexpr Duration kGap{2'000};

  /// Takes the list of an action that begins, and removes it from the action.
  void begin(DispatchedAction& action, TimePoint now) {
    if (const auto list = action.meta.find(kLaterStops); list != action.meta.end()) {
      std::erase_if(lists_, [now](const auto& each) { return each.second.until < now; });
      lists_[action.resource] = {" " + list->second + " ", now + action.timeout + kGap};
      action.meta.erase(kLaterStops);
    }
  }
  void end(const DispatchedAction& action, TimePoint now) {
    if (const auto found = lists_.find(action.resource);
        found != lists_.end() && is_withdrawal(action.task)) {
      found->second.until = std::min(found->second.until, now + kGap);
    }
  }
  bool contains(std::string_view resource, TimePoint now) const {
    const std::string word = " " + std::string(resource) + " ";
    return std::ranges::any_of(lists_, [&](const auto& each) {
      return now < each.second.until && each.second.names.contains(word);
    });
  }

 private:
  struct List {
    std::string names;
    TimePoint until;
  };

  std::map<std::string, List> lists_;  ///< by the resource that stops first
};

}  // namespace mainstay::controller
