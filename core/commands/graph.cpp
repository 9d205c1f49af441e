// SPDX-License-Identifier: Apache-2.0
// `mainstay graph`.

#include <pugixml.hpp>

#include "core/base/number.h"
#include "core/commands/groups.h"
#include "core/report/plan/dependencies.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> show_graph(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() > 1) {
    return usage_error("'graph' accepts at most one resource ID. Omit it for all resources");
  }
  report::GraphScope scope{request.args.empty() ? "" : request.args.front()};
  if (request.has("depth")) {
    const int depth = parse_number<int>(request.value_of("depth")).value_or(-1);
    if (depth < 0 || request.args.empty()) {
      return usage_error("--depth requires a resource ID and a whole number, such as 1");
    }
    scope.depth = depth;
  }
  const auto state = scheduler::read_cluster_state(at.cib.root(), cib_edit::moment_of(at));
  if (!state) {
    return state.error();
  }
  return answer(request.has("json") ? report::dependency_json(*state, scope)
                                    : report::dependency_dot(*state, scope));
}

constexpr auto kGraphOptions = std::to_array<OptionSpec>(
    {{"--depth", "Follow at most this many constraints from RESOURCE (default: all)"}, kJson});

}  // namespace

Command graph_command() {
  return {.names = "graph",
          .text =
              "Print the dependencies between resources for Graphviz\n"
              "An arrow leads from a resource to one that it depends on. With RESOURCE, the graph "
              "has only the resources that it depends on and those that depend on it. To draw the "
              "graph, pipe the output to 'dot -Tsvg'.",
          .args = "[RESOURCE]",
          .example =
              "mainstay graph\n"
              "mainstay graph Web --depth 1",
          .run = show_graph,
          .options = kGraphOptions};
}

}  // namespace mainstay::cli
