// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/attributes.h"

#include <algorithm>

#include "core/cib/failures.h"
#include "core/cib/history.h"

namespace mainstay::controller {

bool is_cluster_maintained(const std::string& attribute) {
  return cib::is_failure_attribute(attribute) ||
         (attribute.starts_with('#') && !attribute.starts_with("#health")) ||
         attribute == "terminate" || attribute == "shutdown";
}

std::optional<std::string> Attributes::value(const std::string& node,
                                             const std::string& name) const {
  if (const auto own = private_.find(node); own != private_.end()) {
    if (const auto found = own->second.find(name); found != own->second.end()) {
      return found->second;
    }
  }
  return cib::transient_attribute(cib_.document(), node, name);
}

bool Attributes::is_private(const std::string& attribute) const {
  return std::any_of(private_.begin(), private_.end(),
                     [&](const auto& of_node) { return of_node.second.contains(attribute); });
}

std::optional<std::string> Attributes::latest(const std::string& node,
                                              const std::string& name) const {
  const auto held = dampened_.find(name);
  return held != dampened_.end() && held->second.values.contains(node)
             ? held->second.values.at(node)
             : value(node, name);
}

bool Attributes::apply(const NodeAttribute& update) {
  if (const auto node = foreign_.find(update.node); node != foreign_.end()) {
    if (const auto foreign = node->second.find(update.name);
        foreign != node->second.end() && foreign->second.value != update.value) {
      foreign->second.is_current = false;
    }
  }
  if (update.dampening > Duration{0}) {
    DampenedAttribute& held = dampened_[update.name];
    held.delay = update.dampening;
    held.serial = ++dampened_changes_;
    held.values[update.node] = update.value;
    return false;
  }
  if (const auto held = dampened_.find(update.name); held != dampened_.end()) {
    held->second.values.erase(update.node);
  }
  const auto present = value(update.node, update.name);
  std::optional<std::string> wanted = update.value;
  if (wanted) {
    wanted = cib::counted_value(*wanted, present);
  }
  if (wanted == present) {
    return false;
  }
  if (is_private(update.name) || (update.is_private && !present)) {
    if (wanted) {
      private_[update.node][update.name] = *wanted;
    } else {
      private_[update.node].erase(update.name);
    }
    return true;
  }
  cib::set_transient_attribute(cib_.document(), update.node, update.name, wanted);
  cib_.advance();
  return true;
}

std::vector<NodeAttribute> Attributes::take_dampened(const WriteDampened& write) {
  std::vector<NodeAttribute> updates;
  const auto held = dampened_.find(write.name);
  if (held != dampened_.end() && held->second.serial == write.serial) {
    for (const auto& [node, held_value] : held->second.values) {
      updates.push_back({.node = node, .name = write.name, .value = held_value});
    }
    dampened_.erase(held);
  }
  return updates;
}

void Attributes::note_writer(const NodeAttribute& update, bool is_foreign, WallTime sent) {
  constexpr std::size_t kMaxPerNode = 1'000;
  if (!is_foreign || is_cluster_maintained(update.name)) {
    return;
  }
  ForeignValues& values = foreign_[update.node];
  if (values.size() < kMaxPerNode || values.contains(update.name)) {
    values[update.name] = {latest(update.node, update.name), is_private(update.name), sent};
  }
}

ForeignValues Attributes::foreign_values(const std::string& node) const {
  const auto found = foreign_.find(node);
  return found == foreign_.end() ? ForeignValues() : found->second;
}

void Attributes::renew_foreign_values(const std::string& node, bool has_survived) {
  if (!has_survived) {
    foreign_.erase(node);
  }
  for (const auto& [name, foreign] : foreign_values(node)) {
    if (foreign.is_current) {
      apply({.node = node, .name = name, .value = foreign.value, .is_private = foreign.is_private});
    }
  }
}

void Attributes::forget(const std::string& node) {
  private_.erase(node);
  for (auto& [name, held] : dampened_) {
    held.values.erase(node);
  }
}

void Attributes::forget_cluster() {
  private_.clear();
  dampened_.clear();
}

void Attributes::check(Invariants& invariants) const {
  for (const auto& [name, held] : dampened_) {
    invariants.require(held.serial <= dampened_changes_ && held.delay > Duration{0},
                       "a dampened attribute has a delay and the number of a past change", name);
  }
}

}  // namespace mainstay::controller
