// SPDX-License-Identifier: Apache-2.0
// The DC's part in the search for remote nodes: it declares a node lost when the time is over.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/controller/context/context.h"

namespace mainstay::controller {

class RemoteDeadlines {
 public:
  /// `node` outlives it.
  explicit RemoteDeadlines(Context& node) : node_(node) {}

  /// Call it when the remote node or the partition has changed. The time counts only while this
  /// node is the DC and search_timeout() has a limit.
  void review(const std::string& name, bool is_dc, bool controls);
  /// For Timer::remote_deadline.
  void expire();
  /// Whether a node may run a resource that its history does not show (remote_state::Searching).
  /// Nothing may start until that node is connected or lost.
  bool is_any_uncertain() const { return !uncertain_.empty(); }

 private:
  struct Search {
    std::uint64_t round = 0;
    TimePoint began{};
    std::optional<TimePoint> due{};  ///< none: RemoteLost was sent
  };
  void arm(TimePoint due);

  Context& node_;
  std::map<std::string, Search> searches_;
  std::set<std::string> uncertain_;
  std::optional<TimePoint> armed_;
};

}  // namespace mainstay::controller
