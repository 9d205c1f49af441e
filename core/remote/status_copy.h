// SPDX-License-Identifier: Apache-2.0
// A remote node's copy of the cluster's status, for the tools of its agents while the cluster does
// not respond. A cluster node has its replica for that. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/ipc/protocol.h"

namespace mainstay::remote {

/// It reads the status again after each change, at a limited rate, and is empty until then.
class StatusCopy {
 public:
  using Send = std::function<void(std::uint64_t link, const std::string& frame)>;

  /// `id` is for its requests, of which it has one at a time. No client may have that ID.
  StatusCopy(ipc::QueryStatus::Scope scope, std::uint64_t id, Send send)
      : scope_(scope), id_(id), send_(std::move(send)) {}

  /// It sends no request before the first call, so a node without such agents causes no load.
  void follow() { is_following_ = true; }
  /// Call it after every event, and regularly. `link`: of the session, or 0.
  void advance(std::uint64_t link, TimePoint now);
  /// Ignores the replies to other IDs.
  void take_reply(std::uint64_t id, const std::string& body, TimePoint now);

  /// The reply to QueryStatus, marked as stale. None if the cluster has reported a later change.
  std::optional<ipc::Reply> last_known() const;

 private:
  enum class Awaited : std::uint8_t { nothing, change, status };

  void ask(Awaited awaited);

  ipc::QueryStatus::Scope scope_;
  std::uint64_t id_;
  Send send_;
  bool is_following_ = false;
  std::uint64_t link_ = 0;
  Awaited awaited_ = Awaited::nothing;
  std::string seen_;   ///< see ipc::AwaitChange
  std::string reply_;  ///< encoded; empty if it is outdated
  TimePoint next_read_{};
};

}  // namespace mainstay::remote
