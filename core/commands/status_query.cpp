// SPDX-License-Identifier: Apache-2.0
// `mainstay status query` and `status wait`: the status for scripts.
#include "core/cib/duration.h"
#include "core/cib/value_kind.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/report/status/resource_query.h"
#include "core/report/status/status_view.h"

namespace mainstay::cli {
namespace {

/// Exit code 2 is an answer here, so every error has exit code 1.
int query_status(const Invocation& invocation) {
  constexpr int kFalse = 2;
  const Strings& args = invocation.args;
  if (args.size() < 3 || args[0] != "resource" || args[1].empty()) {
    return print_error(
        fail(Errc::invalid_input, "'status query' requires 'resource', a resource ID and a query"));
  }
  const auto snapshot = invocation.cib().load();
  const auto view = snapshot ? report::make_status_view(
                                   snapshot->cib, cib_edit::cluster_of(*snapshot), snapshot->now)
                             : snapshot.error();
  const auto reply =
      view ? report::query_resource(view->state, args[1], {args.begin() + 2, args.end()})
           : view.error();
  if (!reply) {
    return print_error(reply.error());
  }
  Strings lines = reply->lines;
  if (reply->verdict) {
    lines.insert(lines.begin(), *reply->verdict ? "True" : "False");
  }
  if (!lines.empty() && !(reply->verdict && invocation.has("quiet"))) {
    print(join(lines, "\n") + "\n");
  }
  return reply->verdict.value_or(true) ? kDone : kFalse;
}

int wait_until_settled(const Invocation& invocation) {
  const std::string timeout = invocation.args.empty() ? "0" : invocation.args[0];
  if (invocation.args.size() > 1 || !cib::is_plain_duration(timeout)) {
    return print_usage_error("'status wait' accepts one timeout, such as 90 or 5min");
  }
  if (invocation.cib().is_file()) {
    return print_error(
        fail(Errc::unsupported, "Specified option '-f' is not supported in this command"));
  }
  Invocation waiting = invocation;
  waiting.wait = cib::parse_duration(timeout) == Duration(0) ? "3600" : timeout;
  return await_outcome(waiting);
}

constexpr auto kQueryOptions = std::to_array<OptionSpec>(
    {{"--quiet", "Do not print True or False; use the exit code", OptionSpec::Kind::flag}});

constexpr auto kStatusQueryCommands = command_table({
    {"wait",
     "Wait until the cluster has no actions left to run\n"
     "TIMEOUT is a number of seconds, or a duration such as 5min. The default, and 0, is one hour. "
     "The exit code is 1 after the timeout.",
     "[TIMEOUT]", "mainstay status wait 90", remote(wait_until_settled)},
    {"query",
     "Query the state of a resource in a script\n"
     "The exit code is 0 for True, 2 for False and 1 for any error. ID:N is an instance of a "
     "clone.\n"
     "STATE is started, stopped, promoted, unpromoted, active, enabled, disabled, managed, "
     "unmanaged, maintenance, failed, failure_ignored, blocked, orphaned, pending, starting, "
     "stopping, promoting, demoting, migrating, monitoring or locked_to [NODE]. By default, all "
     "members of a group and any instance of a clone must have the state.",
     "resource ID exists|is-stonith|get-type|get-nodes|get-members|get-index-in-group\n"
     "resource ID is-type primitive|group|clone|bundle [unique] [promotable]\n"
     "resource ID is-state STATE [on-node NODE] [members all|any|none] [instances all|any|none]\n"
     "resource ID is-in-group|is-in-clone|is-in-bundle [ID]",
     "mainstay status query resource Web is-state started on-node node1\n"
     "mainstay status query resource db-clone get-nodes",
     remote(query_status), kQueryOptions},
});

}  // namespace

CommandList status_query_commands() {
  return kStatusQueryCommands;
}

}  // namespace mainstay::cli
