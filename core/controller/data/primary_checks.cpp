// SPDX-License-Identifier: Apache-2.0
#include "core/controller/data/primary_checks.h"

#include <algorithm>

#include "core/cib/remote_nodes.h"

namespace mainstay::controller {

bool PrimaryChecks::is_in_charge_of(const std::string& node) const {
  return node == node_.self().name || sessions_.holds(node);
}

bool PrimaryChecks::can_check(const std::string& node) const {
  const RemoteNode* remote = node_.remotes().find(node);
  return remote == nullptr || (!remote->is_replica && sessions_.can_check_primary(node));
}

bool PrimaryChecks::is_monitored(const std::string& node, const std::string& primitive) const {
  if (node == node_.self().name) {
    return local_.last_found_promoted(primitive).has_value();
  }
  return std::ranges::any_of(
      cib::recorded_operations(node_.cib(), node).recurring,
      [&](const std::string& key) { return key.starts_with(primitive + "_monitor_"); });
}

PrimaryChecks::Check PrimaryChecks::begin(const std::string& node, const std::string& primitive) {
  if (node != node_.self().name) {
    return {node, primitive, ++remote_checks_};
  }
  Check check{node, primitive, local_.next_call()};
  if (is_monitored(node, primitive)) {
    node_.emit(local_.changed(primitive, node_.now().steady));
  }
  return check;
}

bool PrimaryChecks::has_passed(const Check& check) {
  if (!is_in_charge_of(check.node)) {
    return false;
  }
  if (!can_check(check.node) || !is_monitored(check.node, check.primitive)) {
    return node_.is_idle();
  }
  return check.node == node_.self().name
             ? local_.last_found_promoted(check.primitive) >= check.number
             : sessions_.has_confirmed(check.node, {check.primitive, check.number});
}

}  // namespace mainstay::controller
