// SPDX-License-Identifier: Apache-2.0
// Claims on the local daemon that end with this process (ipc::Hold).
#pragma once

#include <optional>
#include <string>

#include "core/client/invocation.h"
#include "core/ipc/daemon_client.h"

namespace mainstay::cli {

/// Waits until no action of the resource runs on this node. While the result exists, and for at
/// most `limit`, the cluster's actions of the resource wait. The result is empty if the daemon is
/// not running, or this user is not root. Errors: Errc::limit_exceeded.
Result<std::optional<ipc::DaemonClient>> take_turn(const Invocation& invocation,
                                                   const std::string& resource,
                                                   const std::string& action, Duration limit);

/// While it exists, `status` shows the procedure as running instead of interrupted.
class RunningProcedure {
 public:
  /// `name` is one of cib_edit::procedure. Does nothing for a file or a dry run.
  RunningProcedure(const Invocation& invocation, const char* name);

  /// Announces the procedure again if the daemon has restarted.
  void renew();

  /// The value for cib_edit::kPauseMark. It is empty for a user whom ACLs restrict, because such a
  /// user may be allowed to write only target-role.
  const char* mark_in(const cib::Document& cib) const;

 private:
  std::string socket_;  ///< empty: nothing is announced
  const char* name_;
  std::optional<ipc::DaemonClient> connection_;
};

}  // namespace mainstay::cli
