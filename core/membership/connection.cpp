// SPDX-License-Identifier: Apache-2.0
#include "core/membership/connection.h"

#include <algorithm>
#include <utility>

#include "core/base/log.h"

namespace mainstay::membership {
namespace {

constexpr Duration kFirstResend{1};
constexpr Duration kLastResend{20};
constexpr int kEventsPerTurn = 64;  // Other work of the event loop then gets its turn.

}  // namespace

Connection::Connection(Link& link, Outlet outlet)
    : link_(link),
      outlet_(std::move(outlet)),
      agreement_(link.self().host),
      self_{link.self().host, {}},
      resend_delay_(kFirstResend) {}

Status Connection::begin(TimePoint now) {
  auto configuration = link_.configuration();
  if (!configuration) {
    return configuration.error();
  }
  configure(std::move(*configuration));
  return join(now);
}

void Connection::configure(Link::Configuration configuration) {
  timeout_ = configuration.timeout;
  agreement_.gathering_is(configuration.timeout);
  agreement_.set_quorum_options(configuration.quorum);
  for (const model::Node& node : configuration.nodes) {
    if (node.id == self_.id) {
      self_.name = node.name;
    }
  }
  agreement_.nodelist_is(std::move(configuration.nodes), std::move(configuration.votes));
}

Status Connection::join(TimePoint now) {
  const auto joined = link_.join();
  if (!joined) {
    return joined.error();
  }
  join_at_.reset();
  if (*joined == Link::Sent::try_again) {  // corosync is forming a ring
    join_at_ = now + kLastResend;
  }
  return Done{};
}

// --- events from corosync ---

Status Connection::read_cpg(TimePoint now) {
  for (int count = 0; count < kEventsPerTurn && reads_cpg(); ++count) {
    auto event = link_.take_cpg();
    if (!event) {
      return event.error();
    }
    if (!*event) {
      break;
    }
    if (Status taken = take(std::move(**event)); !taken) {
      return taken;
    }
  }
  watch_agreement(now);
  return Done{};
}

Status Connection::read_quorum(TimePoint now) {
  const auto changes = link_.take_quorum();
  if (!changes) {
    return changes.error();
  }
  for (const QuorumChanged& change : *changes) {
    agreement_.quorum_is(change.ring, change.quorate);
    publish();
  }
  watch_agreement(now);
  return Done{};
}

Status Connection::read_configuration() {
  const auto changed = link_.take_configuration_changed();
  if (!changed) {
    return changed.error();
  }
  if (*changed) {
    auto configuration = link_.configuration();
    if (!configuration) {
      return configuration.error();
    }
    configure(std::move(*configuration));
    publish();
  }
  return Done{};
}

Status Connection::take(CpgEvent event) {
  if (const auto* message = std::get_if<Message>(&event)) {
    if (in_group_ && !leaving_) {
      outlet_.on_message(message->from, message->payload);
    }
    return Done{};
  }
  if (auto* ring = std::get_if<RingChanged>(&event)) {
    agreement_.ring_is(ring->ring, std::move(ring->hosts));
  } else if (const auto* group = std::get_if<GroupChanged>(&event)) {
    if (Status taken = take_group(*group); !taken) {
      return taken;
    }
  }
  publish();
  return Done{};
}

Status Connection::take_group(const GroupChanged& change) {
  const Process us = link_.self();
  const auto is_us = [&](const Process& process) { return process == us; };
  const bool inside = std::any_of(change.members.begin(), change.members.end(), is_us);
  const bool second = std::any_of(
      change.members.begin(), change.members.end(),
      [&](const Process& process) { return process.host == us.host && process.pid != us.pid; });
  // Joins are in CPG's order too: this is true only for the one that came later.
  if (second && std::any_of(change.joined.begin(), change.joined.end(), is_us)) {
    return fail(Errc::already_exists,
                "another mainstayd on this node has already joined the cluster. Stop one of them");
  }
  if (in_group_ && !inside && !leaving_) {
    return fail(
        Errc::unavailable,
        "corosync removed this mainstayd from the process group. Check the journal of corosync");
  }
  in_group_ = inside;
  agreement_.group_is(change.members, change.ring_follows);
  return Done{};
}

void Connection::publish() {
  const std::optional<model::View> view = agreement_.take_view();
  if (!view || leaving_) {
    return;
  }
  for (const model::Node& node : view->hosts) {
    if (node.id == self_.id) {
      self_.name = node.name;
    }
  }
  outlet_.on_view(*view);
}

// A ring whose quorum is not known is waited for, however long it takes: leaving would change
// nothing for corosync and cost this node its history.
void Connection::watch_agreement(TimePoint now) {
  if (!agreement_.waiting()) {
    if (std::exchange(warned_, false)) {
      log(LogLevel::notice, "quorum_confirmed", "corosync has reported the quorum state");
    }
    next_warning_at_.reset();
  } else if (!next_warning_at_ && !warned_) {
    next_warning_at_ = now + timeout_;
  }
}

// --- what we send ---

Status Connection::send(std::string payload, TimePoint now) {
  const auto sent = link_.send(payload);
  if (!sent) {
    return sent.error();
  }
  if (*sent == Link::Sent::sent) {
    resend_delay_ = kFirstResend;
    resend_at_.reset();
    unsent_.reset();
    return Done{};
  }
  unsent_ = std::move(payload);
  resend_at_ = now + resend_delay_;
  resend_delay_ = std::min(2 * resend_delay_, kLastResend);
  return Done{};
}

Status Connection::leave(TimePoint now) {
  leaving_ = true;
  const auto left = link_.leave();
  if (!left) {
    return left.error();
  }
  left_ = *left == Link::Sent::sent;
  resend_at_ = now + kLastResend;
  return Done{};
}

// --- time ---

std::optional<TimePoint> Connection::wakes_at() const {
  std::optional<TimePoint> first;
  for (const auto& due : {join_at_, resend_at_, next_warning_at_}) {
    if (due && (!first || *due < *first)) {
      first = due;
    }
  }
  return first;
}

Status Connection::wake(TimePoint now) {
  if (next_warning_at_ && *next_warning_at_ <= now) {
    next_warning_at_.reset();
    warned_ = true;
    log(LogLevel::warning, "quorum_delayed",
        "corosync has not reported the quorum state within its configured timeouts; still waiting. "
        "Check that the quorum device is reachable",
        {{"state", agreement_.describe()}});
  }
  if (join_at_ && *join_at_ <= now) {
    if (Status joined = join(now); !joined) {
      return joined;
    }
  }
  if (resend_at_ && *resend_at_ <= now) {
    resend_at_.reset();
    if (unsent_) {
      return send(std::move(*std::exchange(unsent_, std::nullopt)), now);
    }
    if (leaving_) {
      return leave(now);
    }
  }
  return Done{};
}

}  // namespace mainstay::membership
