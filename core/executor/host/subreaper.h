// SPDX-License-Identifier: Apache-2.0
// Finds the processes that a script leaves running, in whichever cgroup or session they are. The
// script runs below a subreaper (PR_SET_CHILD_SUBREAPER), which inherits them when the script
// exits.
//
// If the script does not complete, the subreaper kills all of its descendants. This happens at the
// timeout, if a signal terminates the script, and if the agent host exits.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/process.h"
#include "core/executor/host/process_table.h"

namespace mainstay::executor::host {

/// The first argument with which mainstay-agent-host is the subreaper.
inline constexpr std::string_view kSubreaperMode = "--subreaper";

/// The subreaper's main function. `arguments` are a cgroup (or ""), the mark (process_mark.h), the
/// agent host's process ID, and the script's command line. It exits as the script does.
int run_subreaper(const std::vector<std::string>& arguments);

/// One run of a script below a subreaper.
class Subreaper {
 public:
  /// Makes `script` run below the subreaper, in `cgroup` unless that is empty. The script gets the
  /// calling thread's mark.
  void wrap(ProcessRequest& script, const std::string& cgroup);
  /// The processes that the script has left. Empty before its exit, and after a timeout.
  std::vector<ProcessId> orphans() const;

 private:
  UniqueFd report_;
};

}  // namespace mainstay::executor::host
