// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/counters.h"

#include <fnmatch.h>

#include "core/base/format.h"
#include "core/base/words.h"
#include "core/controller/wire/messages.h"
#include "core/controller/wire/transport.h"

namespace mainstay::simulation {
namespace {

bool is_heartbeat(const std::string& payload) {
  const auto message = controller::Transport(0).receive(1, payload);
  if (!message || !message->has_value()) {
    return false;
  }
  const Result<controller::Envelope> envelope = controller::decode(message->value());
  return envelope && std::holds_alternative<controller::Barrier>(envelope->message);
}

}  // namespace

bool matches_fields(const std::string& pattern, const std::string& event) {
  return ::fnmatch((pattern + ":*").c_str(), (event + ":").c_str(), 0) == 0;
}

void Counters::add(const std::string& event) {
  if (is_enabled_) {
    ++counts_[event];
  }
}

void Counters::on_effect(const std::string& node, const controller::Effect& effect) {
  if (!is_enabled_) {
    return;
  }
  if (const auto* sent = std::get_if<controller::Broadcast>(&effect);
      sent != nullptr && !is_heartbeat(sent->payload)) {
    add("message:" + node);
    on_activity();
  } else if (const auto* note = std::get_if<controller::Log>(&effect)) {
    add(formatted("log:{}:{}", note->event, node));
    for (const auto& [name, value] : note->fields) {
      add(formatted("field:{}:{}:{}={}", note->event, node, name, value));
    }
  } else if (const auto* happened = std::get_if<controller::PublishEvent>(&effect)) {
    if (const auto* attribute = std::get_if<model::AttributeEvent>(&happened->event)) {
      add(formatted("attribute-alert:{}:{}", attribute->name, node));
    }
  } else if (const auto* audited = std::get_if<controller::ValuesChanged>(&effect)) {
    for (const cib::ValueChange& change : audited->changes) {
      add(formatted("audit:{}:{}", change.name, node));
    }
  } else if (std::holds_alternative<controller::ComputePlan>(effect)) {
    add("background-plan:" + node);
  } else if (const auto* run = std::get_if<controller::RunAction>(&effect)) {
    for (const std::string& name : run->request.own_parameters.value_or(Strings{})) {
      add(formatted("operation-parameter:{}:{}", run->request.resource, name));
    }
  }
}

std::size_t Counters::count(const std::string& pattern) const {
  std::size_t sum = 0;
  for (const auto& [event, times] : counts_) {
    sum += matches_fields(pattern, event) ? times : 0;
  }
  return sum;
}

}  // namespace mainstay::simulation
