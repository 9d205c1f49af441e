// SPDX-License-Identifier: Apache-2.0
// See context.h.
#include "core/controller/context/context.h"

#include <algorithm>
#include <iterator>

#include "core/cib/node_names.h"
#include "core/controller/wire/packed_messages.h"

namespace mainstay::controller {

bool Context::is_dc() const {
  return synced() && !nodes().seniority().empty() && nodes().seniority().front() == self().id &&
         !nodes().members().at(self().id).leaving;
}

bool Context::is_idle() const {
  return synced() && replica_.report().idle && in_flight().empty() &&
         fencings().running().empty() && replica_.report().position == replica_.position();
}

/// Timestamps in the CIB come from `sent`, and the DC compares them with its own clock to expire
/// failures. They are therefore given in the DC's time. A Barrier shows the sender's own clock.
Envelope Context::envelope_of(Message message) const {
  WallTime sent = now_.wall;
  if (!nodes().seniority().empty() && !std::holds_alternative<Barrier>(message)) {
    sent += clocks_.offset(nodes().seniority().front());
  }
  return {.session = session(), .sent = sent, .message = std::move(message)};
}

/// A join round may admit an older release before the message is delivered.
bool Context::may_pack() const {
  const auto* cluster = place_.in<InCluster>();
  return cluster != nullptr && !cluster->admission && supports(Feature::packed_messages);
}

void Context::send(Message message, bool lasting) {
  const Envelope envelope = envelope_of(std::move(message));
  std::optional<std::string> packed = may_pack() ? pack(envelope) : std::nullopt;
  transport_.send(packed ? std::move(*packed) : encode(envelope), lasting);
}

void Context::send_edit(cib::Change change) {
  send(EditCib{0, std::move(change), {"mainstayd", "root", self().name}});
}

/// Each payload makes corosync pass its token around the ring 30 times, whatever its size.
void Context::send_result(OperationResult result, std::size_t outstanding) {
  constexpr std::size_t kWorthABatch = 16;
  constexpr Duration kMaxDelay{20};
  const bool is_good = (is_expected(result) || has_found_active(result)) &&
                       result.failure_kind == model::FailureKind::ordinary;
  const bool is_open = transport_.has_open_batch();
  if ((!is_open && outstanding < kWorthABatch) || !may_pack() || !is_good) {
    send(std::move(result));
    return;
  }
  transport_.send_in_batch(*pack(envelope_of(std::move(result))));
  if (outstanding == 0) {
    transport_.close_batch();
  } else if (!is_open) {
    arm(result_batch, kMaxDelay);
  }
}

void Context::emit(std::vector<Effect> effects) {
  std::move(effects.begin(), effects.end(), std::back_inserter(out_));
}

void Context::note(LogLevel level, const char* event, std::string message, LogFields fields) {
  emit(Log{level, event, std::move(message), std::move(fields)});
}

/// A member's own word counts; others go by the cluster engine's, else by the configuration's.
std::string Context::known_name(std::uint32_t id) const {
  for (const auto* members : {&nodes().members(), &nodes().lost()}) {
    if (const auto member = members->find(id); member != members->end()) {
      return member->second.name;
    }
  }
  if (id == self().id) {
    return self().name;
  }
  for (const auto* listed : {&view().configured, &nodes().quorum_info().configured}) {
    for (const model::Node& node : *listed) {
      if (node.id == id && !node.name.empty()) {
        return node.name;
      }
    }
  }
  return cib::name_of_node(cib(), id);
}

std::string Context::name_of(std::uint32_t id) const {
  const std::string known = known_name(id);
  return known.empty() ? "node" + std::to_string(id) : known;
}

}  // namespace mainstay::controller
