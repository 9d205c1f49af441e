// SPDX-License-Identifier: Apache-2.0
// The marks that commands with several steps leave in the configuration. With them, a command
// recognizes its own changes, and `status` reports a command that has not finished.
#pragma once

#include <string>
#include <string_view>

#include "core/base/words.h"
#include "core/ipc/protocol.h"

namespace mainstay::cib_edit {

/// The names under which the commands announce themselves (ipc::Hold).
namespace procedure {
inline constexpr const char* kApply = "apply";
inline constexpr const char* kDelete = "delete";
inline constexpr const char* kDrill = "drill";
inline constexpr const char* kHostChange = "host-change";  ///< see report::ProcedureRecord
inline constexpr const char* kMove = "move";
inline constexpr const char* kRestart = "restart";
inline constexpr const char* kRollingReboot = "rolling-reboot";
}  // namespace procedure

/// Node attributes with the progress of a drill or a rolling reboot.
inline constexpr const char* kDrillAttribute = "mainstay-drill";
inline constexpr const char* kRebootAttribute = "mainstay-reboot";

/// A meta attribute of a resource that a procedure has disabled. Its value names the procedure.
inline constexpr const char* kPauseMark = "mainstay-paused-by";

/// Procedures spell these values as no other command does. If an administrator sets the same state
/// meanwhile, the text changes, and the procedure does not undo that decision.
inline constexpr const char* kPausedRole = "stopped";
inline constexpr const char* kProcedureStandby = "yes";

/// The ends of the IDs of temporary constraints.
inline constexpr const char* kMoveSuffix = "-for-a-move";
inline constexpr const char* kRestartSuffix = "-for-a-restart";

/// The meta attributes target-role and kPauseMark of a resource. An empty value is not set.
struct PauseState {
  std::string role;
  std::string mark;

  Options values() const { return {{"target-role", role}, {kPauseMark, mark}}; }
  /// The procedure that keeps the resource disabled; empty if none does.
  std::string procedure() const;
};
/// A resource that is disabled stays as it is. With an empty `procedure`, no mark is set.
PauseState paused(const PauseState& now, std::string_view procedure);
/// The state before the pause, unless another command has set a role since.
PauseState resumed(const PauseState& now, const PauseState& before);

/// Whether a command of that name is running on any node. Also true if that is unknown, because the
/// members run different releases.
bool may_be_running(const ipc::ClusterStatus& cluster, std::string_view name);

}  // namespace mainstay::cib_edit
