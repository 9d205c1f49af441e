// SPDX-License-Identifier: Apache-2.0
// One stay in the process group, from joining to the loss of the link: corosync's events become
// views and messages in their order, and what we send waits until corosync takes it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/membership/agreement.h"
#include "core/membership/link.h"
#include "core/model/view.h"

namespace mainstay::membership {

/// No clock, no loop: the owner calls what is due. Every error ends the connection; its owner drops
/// it with its link and makes new ones.
class Connection {
 public:
  struct Outlet {
    std::function<void(const model::View&)> on_view;
    /// The payload is valid during the call only.
    std::function<void(std::uint32_t from, std::string_view payload)> on_message;
  };

  /// The link outlives the connection.
  Connection(Link& link, Outlet outlet);

  Status begin(TimePoint now);

  /// Call it when corosync has events.
  Status read_cpg(TimePoint now);
  Status read_quorum(TimePoint now);
  Status read_configuration();
  /// False while CPG stands at a change that quorum has not confirmed: what is behind it belongs to
  /// the new view and waits in corosync.
  bool reads_cpg() const { return !agreement_.waiting(); }

  /// To be called at that time, if there is one.
  Status wake(TimePoint now);
  std::optional<TimePoint> wakes_at() const;

  /// False while corosync has not taken the last payload: send() and leave() have to wait.
  bool takes_more() const { return !unsent_; }
  Status send(std::string payload, TimePoint now);
  Status leave(TimePoint now);
  /// This process has left the group, and the connection has no further use.
  bool left() const { return left_; }

  /// This host; its name is known from begin() on.
  const model::Node& self() const { return self_; }

 private:
  Status join(TimePoint now);
  Status take(CpgEvent event);
  Status take_group(const GroupChanged& change);
  void publish();
  void watch_agreement(TimePoint now);
  void configure(Link::Configuration configuration);

  Link& link_;
  Outlet outlet_;
  Agreement agreement_;
  model::Node self_;
  Duration timeout_{0};
  bool in_group_ = false;
  bool leaving_ = false;
  bool left_ = false;
  std::optional<std::string> unsent_;
  Duration resend_delay_;
  std::optional<TimePoint> join_at_;
  std::optional<TimePoint> resend_at_;
  std::optional<TimePoint> next_warning_at_;  // corosync takes longer than its settings allow
  bool warned_ = false;
};

}  // namespace mainstay::membership
