// SPDX-License-Identifier: Apache-2.0
#include "plugins/portblock/firewall.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <stdexcept>
#include <utility>

#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_values.h"
#include "core/base/format.h"
#include "core/base/words.h"

namespace mainstay::portblock {
namespace {

using agent::ActionResult;

const char* program_of(Tool tool) {
  return tool == Tool::nft ? "nft" : "iptables";
}

Rule with_operation(const char* operation, Rule rule) {
  rule.insert(rule.begin(), {"-w", operation});
  return rule;
}

agent::ProgramResult run(const agent::ActionContext& context, Tool tool, Rule arguments) {
  arguments.insert(arguments.begin(), program_of(tool));
  agent::ProgramResult ended = agent::run_program(arguments, agent::time_left(context));
  if (ended.exit_code < 0) {
    throw std::runtime_error(ended.result.reason);
  }
  return ended;
}

}  // namespace

Firewall::Firewall(const agent::ActionContext& context, Tool tool, Traffic traffic)
    : context_(context), tool_(tool), traffic_(std::move(traffic)) {}

bool Firewall::is_installed(Tool tool) {
  const char* path = std::getenv("PATH");  // NOLINT(concurrency-mt-unsafe)
  for (std::string_view rest = path != nullptr ? path : "/usr/sbin"; !rest.empty();) {
    if (::access(formatted("{}/{}", take_until(rest, ':'), program_of(tool)).c_str(), X_OK) == 0) {
      return true;
    }
  }
  return false;
}

bool Firewall::is_blocked() const {
  return std::ranges::none_of(chains_of(traffic_),
                              [this](Chain chain) { return find(chain).empty(); });
}

ActionResult Firewall::prepare() const {
  return tool_ == Tool::nft ? run(context_, tool_, {kNftTable}).result : ActionResult::ok();
}

ActionResult Firewall::block() const {
  for (const Chain chain : chains_of(traffic_)) {
    if (!find(chain).empty()) {
      continue;
    }
    const Rule insertion = tool_ == Tool::nft
                               ? Rule{formatted("{}; insert rule inet portblock {} {}", kNftTable,
                                                name_of(chain), nft_rule(traffic_, chain))}
                               : with_operation("-I", iptables_rule(traffic_, chain));
    if (const auto inserted = run(context_, tool_, insertion); !inserted) {
      return inserted.result;
    }
  }
  return ActionResult::ok();
}

ActionResult Firewall::unblock() const {
  for (const Chain chain : chains_of(traffic_)) {
    for (Rule removal = find(chain, Verdict::any); !removal.empty();) {
      const auto removed = run(context_, tool_, removal);
      // Another resource with the same rule may have removed it in the meantime.
      if (const Rule tried = std::exchange(removal, find(chain, Verdict::any));
          !removed && tried == removal) {
        return removed.result;
      }
    }
  }
  return ActionResult::ok();
}

Rule Firewall::find(Chain chain, Verdict verdict) const {
  if (tool_ == Tool::nft) {
    const auto listed =
        run(context_, tool_, {"-a", "list", "chain", "inet", "portblock", name_of(chain)});
    const std::string handle =
        nft_handle(listed.output, verdict == Verdict::drop ? nft_rule(traffic_, chain)
                                                           : nft_match(traffic_, chain));
    return handle.empty() ? Rule() : Rule{"delete",       "rule",   "inet", "portblock",
                                          name_of(chain), "handle", handle};
  }
  const Rule rule = iptables_rule(traffic_, chain);
  const auto checked = run(context_, tool_, with_operation("-C", rule));
  if (checked.exit_code > 1) {
    context_.log(agent::LogSeverity::warning, checked.result.reason);
  }
  return checked.exit_code == 0 ? with_operation("-D", rule) : Rule();
}

}  // namespace mainstay::portblock
