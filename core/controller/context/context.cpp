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

/// During a join round, each message keeps its own place among the offers.
std::optional<std::string> Context::packed(const Envelope& envelope) const {
  const auto* cluster = place_.in<InCluster>();
  return cluster != nullptr && !cluster->admission ? pack(envelope) : std::nullopt;
}

void Context::send(Message message, bool lasting) {
  const Envelope envelope = envelope_of(std::move(message));
  if (const std::optional<std::string> bytes = packed(envelope)) {
    transport_.send_in_batch(*bytes, false);
  } else {
    transport_.send(encode(envelope), lasting);
  }
}

void Context::send_edit(cib::Change change) {
  send(EditCib{0, std::move(change), {"mainstayd", "root", self().name}});
}

void Context::send_within(Message message, Duration patience) {
  const Envelope envelope = envelope_of(std::move(message));
  const std::optional<std::string> bytes = packed(envelope);
  if (!bytes) {
    transport_.send(encode(envelope));
    return;
  }
  const bool is_first_due = !holds_messages() || now_.steady + patience < batch_due_;
  transport_.send_in_batch(*bytes, patience > Duration{0});
  if (holds_messages() && is_first_due) {
    batch_due_ = now_.steady + patience;
    emit(ArmTimer{batch, batch_due_});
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
