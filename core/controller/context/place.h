// SPDX-License-Identifier: Apache-2.0
// This node's place in its cluster: its name, its view, its phase and its session.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "core/controller/context/phase.h"
#include "core/model/view.h"

namespace mainstay::controller {

class Place {
 public:
  explicit Place(model::Node self) : self_(std::move(self)) {}

  const model::Node& self() const { return self_; }
  /// The last one; it has no nodes while corosync is not connected.
  const model::View& view() const { return view_; }
  const std::string& session() const { return session_; }

  /// The data of the current phase; null in another phase.
  template <class Kind>
  const Kind* in() const {
    return std::get_if<Kind>(&phase_);
  }
  template <class Kind>
  Kind* in() {
    return std::get_if<Kind>(&phase_);
  }
  /// This process may have started something, and other nodes know that.
  bool was_in_cluster() const { return was_in_cluster_; }
  /// It was stalled, and has not received all that was ordered meanwhile.
  bool is_behind() const { return is_behind_; }
  /// The members of the view that the last round has not admitted because of their release.
  const std::set<std::uint32_t>& too_old() const { return too_old_; }
  /// Takes part in the cluster's decisions, be it a cluster of one.
  bool synced() const {
    const auto* cluster = in<InCluster>();
    return in<LocalShutdown>() != nullptr ||
           (cluster != nullptr && !is_behind_ && cluster->configuration_from == 0 &&
            !cluster->admission);
  }

  void enter(Phase phase) {
    phase_ = std::move(phase);
    was_in_cluster_ = was_in_cluster_ || in<InCluster>() != nullptr;
  }
  /// Returns the previous view.
  model::View change_view(model::View view) {
    for (const model::Member& member : view_.members) {
      if (std::ranges::none_of(view.members,
                               [&](auto& each) { return each.same_process(member); })) {
        too_old_.erase(member.id);
      }
    }
    return std::exchange(view_, std::move(view));
  }
  void set_too_old(std::set<std::uint32_t> members) { too_old_ = std::move(members); }
  void begin_session(const Member& self) {
    self_.name = self.name;
    session_ = self.session;
  }
  void set_behind(bool is_behind) { is_behind_ = is_behind; }

 private:
  model::Node self_;
  model::View view_;
  Phase phase_;
  std::string session_;
  std::set<std::uint32_t> too_old_;
  bool was_in_cluster_ = false;
  bool is_behind_ = false;
};

}  // namespace mainstay::controller
