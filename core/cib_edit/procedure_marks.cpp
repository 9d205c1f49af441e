// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/procedure_marks.h"

#include <algorithm>

#include "core/base/text.h"

namespace mainstay::cib_edit {

std::string PauseState::procedure() const {
  return role == kPausedRole ? mark : "";
}

PauseState paused(const PauseState& now, std::string_view procedure) {
  return lower_case(now.role) == kPausedRole ? now
                                             : PauseState{kPausedRole, std::string(procedure)};
}

PauseState resumed(const PauseState& now, const PauseState& before) {
  return now.role == kPausedRole ? before : PauseState{now.role, ""};
}

bool may_be_running(const ipc::ClusterStatus& cluster, std::string_view name) {
  const auto value_of = [&](const std::string& node, const char* attribute) -> std::string_view {
    const auto own = cluster.private_attributes.find(node);
    return own == cluster.private_attributes.end() || !own->second.contains(attribute)
               ? std::string_view()
               : own->second.at(attribute);
  };
  for (const auto& [node, attributes] : cluster.private_attributes) {
    for (std::string_view names = value_of(node, ipc::kProceduresAttribute); !names.empty();) {
      if (take_until(names, ' ') == name) {
        return true;
      }
    }
  }
  return std::ranges::any_of(cluster.view.members, [&](const model::Member& member) {
    return value_of(member.name, model::kVersionAttribute) != cluster.daemon_version;
  });
}

}  // namespace mainstay::cib_edit
