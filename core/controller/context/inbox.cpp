// SPDX-License-Identifier: Apache-2.0
#include "core/controller/context/inbox.h"

#include <utility>

#include "core/base/variants.h"
#include "core/controller/wire/packed_messages.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxDeferredBytes = 16UL << 20U;

}  // namespace

std::optional<Inbox::Delivery> Inbox::decode(std::uint32_t from, const std::string& payload) {
  Result<std::optional<std::string>> message = transport_.receive(from, payload);
  if (!message) {
    node_.note(LogLevel::warning, "message_refused",
               "discarded an invalid cluster message. Check that all nodes run compatible releases",
               {{"reason", message.error().context}});
    return std::nullopt;
  }
  if (!*message) {
    return std::nullopt;
  }
  Result<std::vector<Envelope>> envelopes = decode_all(**message);
  if (!envelopes) {
    node_.note(LogLevel::warning, "message_refused",
               "discarded an invalid cluster message. Check that all nodes run compatible releases",
               {{"node", node_.name_of(from)}, {"reason", envelopes.error().context}});
    return std::nullopt;
  }
  return Delivery{from, std::move(*envelopes), (*message)->size()};
}

bool Inbox::defer(Delivery delivery) {
  const bool is_urgent =
      holds_one_of<Offer, EndRound, Snapshot, FenceRequested, FenceStep, FenceStepEnded,
                   FenceEnded>(delivery.envelopes.front().message);
  deferred_bytes_ += delivery.bytes;
  deferred_.push_back(std::move(delivery));
  return !is_urgent && deferred_bytes_ <= kMaxDeferredBytes;
}

void Inbox::drop_oldest() {
  deferred_bytes_ -= deferred_.front().bytes;
  deferred_.pop_front();
}

}  // namespace mainstay::controller
