// SPDX-License-Identifier: Apache-2.0
#include "core/membership/relay.h"

#include <string>
#include <utility>

namespace mainstay::membership {

Relay::Relay(Link& link, Sender send)
    : send_(std::move(send)),
      connection_(link, {.on_view =
                             [this](const model::View& view) {
                               send_(ViewFrame{connection_.self(), view});
                             },
                         .on_message =
                             [this](std::uint32_t from, std::string_view payload) {
                               send_(MessageFrame{from, payload});
                             }}) {}

Relay::Sources Relay::awaited() const {
  return {.daemon = connection_.takes_more() && !is_leaving_,
          .cpg = connection_.reads_cpg(),
          .quorum = true,
          .configuration = true};
}

Status Relay::turn(Sources ready, std::string_view from_daemon, TimePoint now) {
  constexpr Duration kBusyPingInterval{500};
  Status going = connection_.wake(now);
  if (going && ready.quorum) {
    going = connection_.read_quorum(now);
  }
  if (going && ready.configuration) {
    going = connection_.read_configuration();
  }
  if (going && ready.cpg) {
    going = connection_.read_cpg(now);
  }
  if (ready.daemon) {
    frames_.add(from_daemon);
  }
  // The daemon's pings wait behind a payload that corosync does not accept yet.
  if (!connection_.takes_more() && next_ping_ <= now) {
    next_ping_ = now + kBusyPingInterval;
    send_(PingFrame{});
  }
  return going ? take_frames(now) : going;
}

Status Relay::take_frames(TimePoint now) {
  Status going = Done{};
  while (going && awaited().daemon) {
    const auto frame = frames_.next();
    if (!frame) {
      return frame.error();
    }
    if (!*frame) {
      break;
    }
    if (const auto* payload = std::get_if<PayloadFrame>(&**frame)) {
      going = connection_.send(std::string(payload->payload), now);
    } else if (std::holds_alternative<LeaveFrame>(**frame)) {
      is_leaving_ = true;
      going = connection_.leave(now);
    } else if (std::holds_alternative<PingFrame>(**frame)) {
      send_(PingFrame{});
    }
  }
  return going;
}

}  // namespace mainstay::membership
