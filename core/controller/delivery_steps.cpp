// SPDX-License-Identifier: Apache-2.0
// Turns the payloads of corosync into messages, and defers them while the DC needs a stable CIB.
#include <utility>

#include "core/controller/controller_state.h"
#include "core/controller/packed_messages.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxDeferredBytes = 16UL << 20U;

template <class... Types>
bool is_one_of(const Message& message) {
  return (std::holds_alternative<Types>(message) || ...);
}

bool cannot_wait(const Message& message) {
  return is_one_of<Offer, EndRound, Snapshot, FenceAsked, FenceStep, FenceStepEnded, FenceEnded>(
      message);
}

}  // namespace

void Controller::State::on(const MessageArrived& event) {
  if (event.from == self_.id) {
    note_delivery();
  }
  if (!is<Outside>() && !is<Solo>()) {
    deliver(event.from, event.payload);
  }
}

void Controller::State::deliver(std::uint32_t from, const std::string& payload) {
  Result<std::optional<std::string>> message = transport_.receive(from, payload);
  if (!message) {
    note(LogLevel::warning, "message_refused",
         "discarded an invalid cluster message. Check that all nodes run compatible releases",
         {{"reason", message.error().context}});
    return;
  }
  if (!*message) {
    return;
  }
  Result<std::vector<Envelope>> envelopes = decode_all(**message, level_);
  if (!envelopes) {
    note(LogLevel::warning, "message_refused",
         "discarded an invalid cluster message. Check that all nodes run compatible releases",
         {{"node", name_of(from)}, {"reason", envelopes.error().context}});
    return;
  }
  if (is<Solo>() || (deferred_.empty() && !dc_.defers_messages())) {
    for (Envelope& envelope : *envelopes) {
      receive(from, std::move(envelope));
    }
    return;
  }
  deferred_bytes_ += (*message)->size();
  deferred_.push_back({from, std::move(*envelopes), (*message)->size()});
  receive_deferred(cannot_wait(deferred_.back().envelopes.front().message) ||
                   deferred_bytes_ > kMaxDeferredBytes);
}

/// Each payload is handled as if corosync had delivered it only now.
void Controller::State::receive_deferred(bool is_urgent) {
  while (!deferred_.empty() && (is_urgent || !dc_.defers_messages())) {
    Deferred& next = deferred_.front();
    if (!is<Outside>() && !is<Solo>() && !is<Gone>()) {
      for (Envelope& envelope : next.envelopes) {
        receive(next.from, std::move(envelope));
      }
      settle();
      record_progress();
    }
    deferred_bytes_ -= next.bytes;
    deferred_.pop_front();
  }
}

}  // namespace mainstay::controller
