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

void AttributeHandler::on(const ChangeAttribute& event) {
  if (!parts_.clients.accept(event)) {
    return;
  }
  const std::string& node = event.node.empty() ? node_.self().name : event.node;
  // A node_state would make the scheduler take an unseen remote node for clean.
  if (node_.remotes().is_remote(node) && node_.remotes().find(node) == nullptr) {
    node_.emit(Reply{event.request,
                     fail(Errc::unavailable,
                          "remote node " + node + " is offline. Set a permanent attribute instead"),
                     {}});
    return;
  }
  if (!node_.remotes().is_remote(node) && !cib::lists_node(node_.cib(), node)) {
    node_.emit(
        Reply{event.request, fail(Errc::not_found, "the cluster has no node named " + node), {}});
    return;
  }
  if (!parts_.clients.permit(
          event.request,
          cib::may_set_attribute(node_.cib(), node, event.update.name, event.user))) {
    return;
  }
  model::AttributeUpdate update = event.update;
  update.dampening = std::min(dampening_of(update, node_.replica()), kMaxDampening);
  const bool is_dampened = update.dampening > Duration{0};
  const bool cluster_dampens = node_.supports(Feature::shared_dampening) && !update.is_private &&
                               !node_.attributes().is_private(update.name);
  // An agent repeats its value in every monitor, which must not restart the delay.
  const bool is_repeated = node_.attributes().latest(node, update.name) == update.value;
  const bool is_own = node == node_.self().name;
  if (is_dampened && (is_repeated || (is_own && !cluster_dampens))) {
    if (is_own) {
      parts_.attributes.set(update);
    }
    node_.emit(
        Reply{event.request, std::nullopt, "the value is written after the dampening delay"});
    return;
  }
  parts_.clients.sent(event.request);
  node_.send(NodeAttribute{node, update.name, update.value, event.request, update.is_private,
                           cluster_dampens ? update.dampening : Duration{0}});
}

void AttributeHandler::apply(std::uint32_t from, const NodeAttribute& message) {
  const std::uint64_t before = node_.replica().position();
  if (message.request != 0 && from == node_.self().id) {
    node_.emit(ValuesChanged{
        message.request,
        {cib::masked({"node " + message.node, message.name,
                      node_.attributes().value(message.node, message.name), message.value})}});
  }
  const bool changed = parts_.replica.apply(message);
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
    apply(from, update);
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
