// SPDX-License-Identifier: Apache-2.0
// dlm_stonith: the fence agent of dlm_controld, which blocks all locks of a lost node until this
// program succeeds. The program of that name in DLM's package requires Pacemaker's fencer.

#include <algorithm>
#include <cstdlib>
#include <string>

#include "core/base/read_file.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/status/fence_history.h"

namespace mainstay::cli::crm {
namespace {

struct LostNode {
  std::string id;
  std::string since;  ///< in seconds since the epoch
};

/// dlm_controld writes lines of NAME=VALUE.
LostNode read_lost_node() {
  constexpr std::size_t kMaxInput = 4096;
  const std::string lines = "\n" + read_file("/dev/stdin", kMaxInput).value_or("");
  const auto value = [&](const std::string& prefix) {
    const std::size_t at = lines.find(prefix);
    const std::string rest = at == std::string::npos ? "" : lines.substr(at + prefix.size());
    return rest.substr(0, rest.find('\n'));
  };
  return {.id = value("\nnode="), .since = value("\nfail_time=")};
}

int ensure_fenced(Run& run, const LostNode& lost) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const auto node = std::ranges::find(known->state.nodes, lost.id, &model::NodeState::id);
  if (node == known->state.nodes.end()) {
    return run.print_error(kNoSuch, "no node has the corosync ID '" + lost.id + "'");
  }
  const std::chrono::seconds since(std::strtoll(lost.since.c_str(), nullptr, 10));
  if (since.count() > 0 && known->snapshot.cluster &&
      report::is_fenced_since(*known->snapshot.cluster, *node, since)) {
    return kOk;
  }
  const Status done =
      run.cluster().fence({node->name, known->state.options.fencing_action, run.program()});
  return done ? kOk : run.print_error(done.error());
}

}  // namespace

int dlm_stonith(int argc, char** argv) {
  Run run("dlm_stonith");
  LostNode lost;
  const Grammar app = run.grammar();
  app.add_option("-n", lost.id, "Corosync ID of the lost node");
  app.add_option("-t", lost.since, "Time at which the node was lost, in seconds since the epoch");
  const auto ended = run.parse(argc, argv);
  return ended ? *ended : run.end(ensure_fenced(run, argc > 1 ? lost : read_lost_node()));
}

}  // namespace mainstay::cli::crm
