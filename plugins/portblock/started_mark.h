// SPDX-License-Identifier: Apache-2.0
// The state file of a portblock resource. The rule alone does not show whether a resource is
// active, because an unblock resource removes the rule of a block resource.
#pragma once

#include <optional>

#include "core/agent/mainstay_agent.h"
#include "plugins/portblock/rules.h"
#include "plugins/shared/pseudo/state_file.h"

namespace mainstay::portblock {

/// Uses the file of the installed script. Older scripts name it after the resource. Newer ones name
/// it after the traffic, and compare its time with that of the opposite resource's file.
class StartedMark {
 public:
  StartedMark(const agent::ActionContext& context, const Traffic& traffic, Tool tool, bool blocks);

  agent::ActionResult set() const;
  agent::ActionResult clear() const;
  /// Whether the resource runs, given the state of the firewall.
  bool is_running(bool is_blocked) const;

 private:
  bool blocks_;
  pseudo::StateFile of_resource_;
  std::optional<pseudo::StateFile> of_traffic_;
  std::optional<pseudo::StateFile> of_opposite_;
};

}  // namespace mainstay::portblock
