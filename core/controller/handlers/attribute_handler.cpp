// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/attribute_handler.h"

#include <algorithm>
#include <utility>

#include "core/cib/duration.h"
#include "core/cib/query.h"
#include "core/model/agent_report.h"
#include "core/model/attribute_delay.h"

namespace mainstay::controller {
namespace {

constexpr Duration kAttributeAnswer{500};

/// The update's own delay, or else the longest one that a node has set for the attribute.
Duration dampening_of(const model::AttributeUpdate& update, const Replica& replica) {
  Duration delay = update.dampening;
  if (delay > Duration{0}) {
    return delay;
  }
  for (const auto& [node, attributes] : replica.attributes().private_values()) {
    if (const auto set = attributes.find(model::delay_attribute(update.name));
        set != attributes.end()) {
      delay = std::max(delay, cib::parse_duration(set->second).value_or(Duration{0}));
    }
  }
  return delay;
}

}  // namespace

const std::string& AttributeHandler::target_of(const ChangeAttribute& event) const {
  return event.node.empty() ? node_.self().name : event.node;
}

Status AttributeHandler::check(const ChangeAttribute& event) const {
  const std::string& node = target_of(event);
  // A node_state would make the scheduler take an unseen remote node for clean.
  if (node_.remotes().is_remote(node) && node_.remotes().find(node) == nullptr) {
    return fail(Errc::unavailable,
                "remote node " + node + " is offline. Set a permanent attribute instead");
  }
  if (!node_.remotes().is_remote(node) && !cib::lists_node(node_.cib(), node)) {
    return fail(Errc::not_found, "the cluster has no node named " + node);
  }
  return cib::may_set_attribute(node_.cib(), node, event.update.name, event.user);
}

void AttributeHandler::on(const ChangeAttribute& event) {
  if (parts_.clients.accept(event) && parts_.clients.permit(event.request, check(event))) {
    parts_.clients.sent(event.request);
    if (!write(event)) {
      parts_.clients.done(event.request, "the value is written after the dampening delay");
    }
  }
  if (parts_.clients.is_waiting(event.request)) {
    unanswered_.emplace_back(node_.now().steady + kAttributeAnswer, event);
    node_.emit(ArmTimer{Timer::attribute_answer, unanswered_.front().first});
  }
}

void AttributeHandler::advance() {
  if (node_.is<InCluster>()) {
    for (const ChangeAttribute& event : std::exchange(queued_, {})) {
      if (check(event)) {
        write(event);
      }
    }
  }
  const std::size_t before = unanswered_.size();
  for (; !unanswered_.empty(); unanswered_.pop_front()) {
    const auto& [due, event] = unanswered_.front();
    if (!parts_.clients.is_waiting(event.request)) {
      continue;
    }
    if (node_.now().steady < due) {
      break;
    }
    answer_early(event);
  }
  if (before != unanswered_.size()) {
    node_.emit(unanswered_.empty()
                   ? Effect(CancelTimer{Timer::attribute_answer})
                   : Effect(ArmTimer{Timer::attribute_answer, unanswered_.front().first}));
  }
}

/// A member's messages keep their order, so the write precedes the result of the agent's action.
void AttributeHandler::answer_early(const ChangeAttribute& event) {
  const model::AttributeUpdate& update = event.update;
  if (parts_.clients.is_held(event.request)) {
    const Status allowed =
        queued_.size() < kMaxQueued
            ? check(event)
            : fail(Errc::limit_exceeded, "too many attributes are queued. Try again later");
    if (!allowed) {
      return;  // Only the cluster's state can decide that.
    }
    node_.is<InCluster>() ? static_cast<void>(write(event)) : queued_.push_back(event);
  }
  // If this node loses the next join round, it sends its own values again.
  if (target_of(event) == node_.self().name && !update.value.value_or("").starts_with("value+")) {
    parts_.attributes.own().adopt(update.name, update.value,
                                  update.is_private || node_.attributes().is_private(update.name));
  }
  parts_.clients.done(event.request, "the value is written when the cluster responds");
  parts_.clients.forget(event.request);
}

/// False if no message carries the request, because the value is dampened.
bool AttributeHandler::write(const ChangeAttribute& event) {
  const std::string& node = target_of(event);
  model::AttributeUpdate update = event.update;
  update.dampening = std::min(dampening_of(update, node_.replica()), kMaxDampening);
  const bool is_dampened = update.dampening > Duration{0};
  const bool cluster_dampens = !update.is_private && !node_.attributes().is_private(update.name);
  // An agent repeats its value in every monitor, which must not restart the delay.
  const bool is_repeated = node_.attributes().latest(node, update.name) == update.value;
  const bool is_own = node == node_.self().name;
  if (is_dampened && (is_repeated || (is_own && !cluster_dampens))) {
    if (is_own) {
      parts_.attributes.set(update);
    }
    return false;
  }
  node_.send(NodeAttribute{node, update.name, update.value, event.request, update.is_private,
                           cluster_dampens ? update.dampening : Duration{0}});
  return true;
}

void AttributeHandler::apply(std::uint32_t from, WallTime sent, const NodeAttribute& message) {
  const std::uint64_t before = node_.replica().position();
  if (message.request != 0 && from == node_.self().id) {
    node_.emit(ValuesChanged{
        message.request,
        {cib::masked({"node " + message.node, message.name,
                      node_.attributes().value(message.node, message.name), message.value})}});
  }
  const bool changed = parts_.replica.apply(message);
  parts_.data.note(message);
  parts_.devices.note(message);
  const bool is_held = !changed && message.dampening > Duration{0};
  const auto value = is_held ? message.value : node_.attributes().value(message.node, message.name);
  if (changed && !model::is_agent_report(message.name)) {
    node_.note(
        LogLevel::info, "attribute_changed", "node attribute changed",
        {{"node", message.node}, {"name", message.name}, {"value", value.value_or("(deleted)")}});
    announce(message.node, message.name);
    if (node_.replica().position() != before) {
      parts_.dc.attribute_changed(message.node, message.name);
    }
  }
  if (message.request != 0) {
    parts_.replica.note_writer(message, node_.name_of(from), sent);
  }
  const bool counted = value != message.value;
  if ((message.request != 0 || counted) && message.node == node_.self().name) {
    parts_.attributes.own().adopt(message.name, value, node_.attributes().is_private(message.name));
  }
  if (message.request != 0 || counted) {
    parts_.sessions.send(message.node,
                         link::Adopt{message.name, value.has_value(), value.value_or(""),
                                     node_.attributes().is_private(message.name)});
  }
  if (message.request != 0 && from == node_.self().id) {
    parts_.clients.done(message.request);
  }
}

void AttributeHandler::apply(std::uint32_t from, const WriteDampened& message) {
  for (const NodeAttribute& update : parts_.replica.take_dampened(message)) {
    apply(from, {}, update);
  }
}

void AttributeHandler::announce(const std::string& node, const std::string& name) {
  if (!node_.is_dc() || node_.attributes().is_private(name)) {
    return;
  }
  model::AttributeEvent event{
      .node = {.id = 0, .name = node}, .name = name, .value = node_.attributes().value(node, name)};
  for (const auto& [id, member] : node_.nodes().members()) {
    if (member.name == node) {
      event.node.id = id;
    }
  }
  node_.emit(PublishEvent{std::move(event)});
}

}  // namespace mainstay::controller
