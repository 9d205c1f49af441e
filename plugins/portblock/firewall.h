// SPDX-License-Identifier: Apache-2.0
// The rules of one portblock resource in iptables or nftables, as the script writes them.
#pragma once

#include <cstdint>

#include "core/agent/mainstay_agent.h"
#include "plugins/portblock/rules.h"

namespace mainstay::portblock {

/// As in the script, a firewall that reports an error has no rule. Otherwise, a node without
/// netfilter would fail its probe and its stop, and be fenced. The methods throw if the firewall's
/// program times out.
class Firewall {
 public:
  Firewall(const agent::ActionContext& context, Tool tool, Traffic traffic);

  static bool is_installed(Tool tool);

  bool is_blocked() const;
  /// Creates the table of nftables and its chains.
  agent::ActionResult prepare() const;
  agent::ActionResult block() const;
  /// Removes every copy of a rule. With iptables 1.8.9, each run of an older script adds one.
  agent::ActionResult unblock() const;

 private:
  enum class Verdict : std::uint8_t { drop, any };

  /// The arguments that remove the rule from the chain; empty if it is not there. A script with
  /// method=reject adds an nftables rule that has another verdict.
  Rule find(Chain chain, Verdict verdict = Verdict::drop) const;

  const agent::ActionContext& context_;
  Tool tool_;
  Traffic traffic_;
};

}  // namespace mainstay::portblock
