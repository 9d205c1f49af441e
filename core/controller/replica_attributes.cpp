// SPDX-License-Identifier: Apache-2.0
// Transient node attributes in the replicated state: in the CIB, private, or held by dampening.
#include <algorithm>

#include "core/cib/history.h"
#include "core/controller/replica.h"

namespace mainstay::controller {

std::optional<std::string> Replica::attribute(const std::string& node,
                                              const std::string& name) const {
  if (const auto own = private_.find(node); own != private_.end()) {
    if (const auto found = own->second.find(name); found != own->second.end()) {
      return found->second;
    }
  }
  return cib::transient_attribute(document_, node, name);
}

bool Replica::is_private(const std::string& attribute) const {
  return std::any_of(private_.begin(), private_.end(),
                     [&](const auto& of_node) { return of_node.second.contains(attribute); });
}

std::optional<std::string> Replica::latest_attribute(const std::string& node,
                                                     const std::string& name) const {
  const auto held = dampened_.find(name);
  return held != dampened_.end() && held->second.values.contains(node)
             ? held->second.values.at(node)
             : attribute(node, name);
}

bool Replica::apply(const NodeAttribute& update) {
  if (update.dampening > Duration{0} && supports(Feature::shared_dampening)) {
    DampenedAttribute& held = dampened_[update.name];
    held.delay = update.dampening;
    held.serial = ++dampened_changes_;
    held.values[update.node] = update.value;
    return false;
  }
  if (const auto held = dampened_.find(update.name); held != dampened_.end()) {
    held->second.values.erase(update.node);
  }
  const auto present = attribute(update.node, update.name);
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
  cib::set_transient_attribute(document_, update.node, update.name, wanted);
  if (update.name == "maintenance") {
    changed_remotes_.insert(update.node);
  }
  ++position_;
  return true;
}

std::vector<NodeAttribute> Replica::take_dampened(const WriteDampened& write) {
  std::vector<NodeAttribute> updates;
  const auto held = dampened_.find(write.name);
  if (held != dampened_.end() && held->second.serial == write.serial) {
    for (const auto& [node, value] : held->second.values) {
      updates.push_back({.node = node, .name = write.name, .value = value});
    }
    dampened_.erase(held);
  }
  return updates;
}

/// Those that are not in the CIB.
void Replica::forget_attributes(const std::string& node) {
  private_.erase(node);
  for (auto& [name, held] : dampened_) {
    held.values.erase(node);
  }
}

/// The transient attributes with which a restarted member joins. The cluster's values take
/// precedence, because a client may have changed them while the daemon was down.
std::map<std::string, std::string> Replica::attributes_after(std::uint32_t id,
                                                             const std::string& name,
                                                             const RestartRecord& restart) const {
  const auto lost = lost_.find(id);
  const bool is_tracked =
      members_.contains(id) || (lost != lost_.end() && !lost->second.session.empty());
  std::map<std::string, std::string> attributes;
  if (is_tracked) {
    attributes = cib::transient_attributes(document_, name);
    attributes.erase("maintenance");  // judge_lost() has overwritten it
    if (const auto own = restart.attributes.find("maintenance"); own != restart.attributes.end()) {
      attributes.insert(*own);
    }
  } else if (!fenced_.contains(name)) {
    attributes = restart.attributes;
  }
  attributes.erase("shutdown");  // a request of the previous daemon
  return attributes;
}

}  // namespace mainstay::controller
