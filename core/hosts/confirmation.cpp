// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/confirmation.h"

#include <unistd.h>

#include <iostream>

#include "core/cib/value_kind.h"
#include "core/hosts/cluster_hosts.h"
#include "core/membership/quorum_forecast.h"

namespace mainstay::cli {
namespace {

bool can_prompt() {
  return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;
}

bool prompt_to_continue() {
  print_notice("Are you sure you want to continue? [y/N]");
  std::string reply;
  std::getline(std::cin, reply);
  if (cib::is_one_of(reply, {"y", "Y", "yes"})) {
    return true;
  }
  print_error(
      "the command was not confirmed, so nothing was changed. Use --yes to skip this prompt");
  return false;
}

}  // namespace

bool confirm(const Invocation& invocation, const std::string& consequence) {
  if (!invocation.force && !invocation.has("yes")) {
    return require_confirmation(invocation, consequence);
  }
  print_warning(consequence);
  return true;
}

bool require_confirmation(const Invocation& invocation, const std::string& consequence) {
  if (invocation.has("yes")) {
    return true;
  }
  if (!can_prompt()) {
    print_error(fail(Errc::invalid_input, "confirmation is required, because " + consequence +
                                              ". Use --yes in scripts"));
    return false;
  }
  print_warning(consequence);
  return prompt_to_continue();
}

std::optional<std::string> quorum_loss(const Strings& nodes) {
  // A corosync that hangs must not keep the administrator from stopping it.
  Strings query = {"timeout", "5", libexec_program("mainstay-quorum"), "without"};
  for (const std::string& node : nodes) {
    query.push_back(is_this_host(node) ? membership::kLocalNode : node);
  }
  const auto ended = run_captured(query);
  if (!ended || ended->exit_status != membership::kExitLosesQuorum) {
    return std::nullopt;
  }
  return "stopping " + quoted_list(nodes) +
         " causes a loss of quorum: the remaining nodes then follow "
         "no-quorum-policy, which by default stops all resources";
}

bool confirm_quorum_loss(const Invocation& invocation, const Strings& nodes) {
  const auto loss = quorum_loss(nodes);
  return !loss || confirm(invocation, *loss);
}

}  // namespace mainstay::cli
