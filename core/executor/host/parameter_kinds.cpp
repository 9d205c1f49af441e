// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/parameter_kinds.h"

#include <algorithm>
#include <array>

namespace mainstay::executor::host {
namespace {

void add(std::string& list, const std::string& name) {
  list += list.empty() ? " " + name + " " : name + " ";
}

}  // namespace

bool shows_parameters(std::string_view standard, std::string_view action) {
  constexpr std::array<std::string_view, 7> kActions = {
      "start", "monitor", "promote", "reload", "reload-agent", "migrate_to", "migrate_from"};
  return standard == "ocf" && std::ranges::contains(kActions, action);
}

model::ParameterKinds parameter_kinds(const agent::AgentInfo& info) {
  constexpr std::array<std::string_view, 3> kSecrets = {"password", "passwd", "user"};
  const bool reloads = agent::has_action(info, "reload-agent");
  model::ParameterKinds kinds;
  if (reloads || agent::has_action(info, "reload")) {
    kinds.restart.emplace();
  }
  for (const agent::ParameterInfo& parameter : info.parameters) {
    if (kinds.restart && (reloads ? !parameter.reloadable : parameter.unique)) {
      add(*kinds.restart, parameter.name);
    }
    if (parameter.secret || std::ranges::contains(kSecrets, parameter.name)) {
      add(kinds.secret, parameter.name);
    }
  }
  return kinds;
}

}  // namespace mainstay::executor::host
