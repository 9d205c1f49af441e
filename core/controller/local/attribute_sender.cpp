// SPDX-License-Identifier: Apache-2.0
#include "core/controller/local/attribute_sender.h"

#include <algorithm>
#include <utility>

#include "core/fencing/device.h"
#include "core/model/agent_report.h"

namespace mainstay::controller {

std::optional<std::string> AttributeSender::watchdog() const {
  return own_.value(fencing::kWatchdogAttribute);
}

void AttributeSender::set(const model::AttributeUpdate& update) {
  if (!own_.set(update, node_.now().steady)) {
    node_.note(LogLevel::warning, "too_many_attributes",
               "cannot set a transient node attribute: this node has too many attributes",
               {{"name", update.name}});
  }
}

/// Without the cluster's state, it is unknown which values the cluster has.
void AttributeSender::send_due() {
  if (!node_.synced()) {
    return;
  }
  const auto known = [this](const std::string& name) {
    return node_.attributes().latest(node_.self().name, name);
  };
  for (model::AttributeUpdate& update : own_.due(node_.now().steady, known)) {
    node_.send(NodeAttribute{node_.self().name, std::move(update.name), std::move(update.value), 0,
                             update.is_private, std::min(update.dampening, kMaxDampening)});
  }
  const auto next = own_.next();
  if (next && next != armed_) {
    node_.emit(ArmTimer{Timer::attributes, *next});
  }
  armed_ = next;
}

}  // namespace mainstay::controller
