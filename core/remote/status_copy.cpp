// SPDX-License-Identifier: Apache-2.0
#include "core/remote/status_copy.h"

#include <algorithm>
#include <utility>

#include "core/controller/wire/link_protocol.h"
#include "core/ipc/audited_command.h"

namespace mainstay::remote {
namespace {

/// The limit of the load on the cluster node: 32 kB per second, and 256 kB at once.
constexpr std::size_t kBytesPerMillisecond = 32;
constexpr Duration kBurst{8'000};

}  // namespace

void StatusCopy::advance(std::uint64_t link, TimePoint now) {
  if (!is_following_ || link == 0) {
    return;
  }
  if (std::exchange(link_, link) != link) {
    awaited_ = Awaited::nothing;
    seen_.clear();
    reply_.clear();
  }
  if (awaited_ == Awaited::nothing && next_read_ <= now) {
    ask(seen_.empty() ? Awaited::change : Awaited::status);
  }
}

void StatusCopy::take_reply(std::uint64_t id, const std::string& body, TimePoint now) {
  if (id != id_ || awaited_ == Awaited::nothing) {
    return;
  }
  reply_.clear();
  const Awaited awaited = std::exchange(awaited_, Awaited::nothing);
  const Result<ipc::Reply> reply = ipc::decode_reply(body);
  if (!reply || reply->error || (awaited == Awaited::status && !reply->status)) {
    next_read_ = now + controller::link::kHeartbeat;
  } else if (awaited == Awaited::change) {
    seen_ = reply->detail;
  } else {
    reply_ = body;
    next_read_ = std::max(next_read_, now - kBurst) + Duration(body.size() / kBytesPerMillisecond);
    // `seen_` is from before the read, so no change in between is missed.
    ask(Awaited::change);
  }
}

void StatusCopy::ask(Awaited awaited) {
  awaited_ = awaited;
  const ipc::Request request =
      awaited == Awaited::change ? ipc::Request(ipc::AwaitChange{seen_}) : ipc::QueryStatus{scope_};
  send_(link_, controller::link::to_frame(
                   controller::link::Relay{id_, ipc::encode(request, "mainstay-remoted")}));
}

std::optional<ipc::Reply> StatusCopy::last_known() const {
  Result<ipc::Reply> reply = ipc::decode_reply(reply_);
  if (!reply || !reply->status) {
    return std::nullopt;
  }
  reply->status->stale = true;
  reply->status->is_last_known = true;
  return std::move(*reply);
}

}  // namespace mainstay::remote
