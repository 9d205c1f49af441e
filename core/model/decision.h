// SPDX-License-Identifier: Apache-2.0
// The decision for one resource or node, as data for reports and logs.
#pragma once

#include <compare>
#include <string>

#include "core/model/policies.h"
#include "core/model/reason.h"

namespace mainstay::model {

/// One entry per line of crm_simulate's "Transition Summary".
struct Decision {
  enum class Verb {
    start,
    stop,
    move,
    migrate,
    recover,
    restart,
    reload,
    promote,
    demote,
    repromote,
    fence,     ///< a node
    shutdown,  ///< a node
  };

  std::string subject;  ///< the resource or the node
  Verb verb = Verb::start;
  std::string from{};  ///< the node where it runs; empty if there is none or it is not stated
  std::string to{};    ///< node where it will run; empty: nowhere, or it stays
  Role role = Role::unknown;
  Role next_role = Role::unknown;
  bool tells_roles = false;    ///< they matter: an instance is promoted, or will be
  std::string fence_action{};  ///< off or reboot
  Reason reason{};
  bool blocked = false;

  bool is_about_node() const { return verb == Verb::fence || verb == Verb::shutdown; }
  auto operator<=>(const Decision&) const = default;
};

/// Pacemaker's word: Start, Re-promote, …
const char* verb_text(Decision::Verb verb);

/// Pacemaker's words for where and how: "node1 -> node2", "Unpromoted node1", "reboot", …
std::string details_text(const Decision& decision);

}  // namespace mainstay::model
