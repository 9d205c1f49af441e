// SPDX-License-Identifier: Apache-2.0
// How an operation ended, in the numbers of OCF and of Pacemaker. A CIB's history may hold any
// number, so there they are compared as such.
#pragma once

#include "core/agent/mainstay_agent_abi.h"

namespace mainstay::model {

/// op-status: how the execution ended.
enum class OperationStatus {
  done = 0,
  cancelled = 1,
  timed_out = 2,
  not_supported = 3,
  error = 4,
  error_hard = 5,
  error_fatal = 6,
  not_installed = 7,
};

using agent::FailureKind;

inline constexpr int kOpDone = static_cast<int>(OperationStatus::done);
inline constexpr int kOpCancelled = static_cast<int>(OperationStatus::cancelled);
inline constexpr int kOpError = static_cast<int>(OperationStatus::error);
inline constexpr int kOpErrorHard = static_cast<int>(OperationStatus::error_hard);
inline constexpr int kOpErrorFatal = static_cast<int>(OperationStatus::error_fatal);
inline constexpr int kOpNotInstalled = static_cast<int>(OperationStatus::not_installed);
// This status occurs only in a history.
inline constexpr int kOpPending = -1;
inline constexpr int kOpNotConnected = 8;
inline constexpr int kOpNoFenceDevice = 10;
inline constexpr int kOpNoSecrets = 11;

/// rc-code: the agent's exit code.
constexpr int number_of(agent::OcfExitCode code) {
  return static_cast<int>(code);
}
inline constexpr int kOcfOk = number_of(agent::OcfExitCode::success);
inline constexpr int kOcfErrGeneric = number_of(agent::OcfExitCode::err_generic);
inline constexpr int kOcfErrArgs = number_of(agent::OcfExitCode::err_args);
inline constexpr int kOcfErrUnimplemented = number_of(agent::OcfExitCode::err_unimplemented);
inline constexpr int kOcfErrPerm = number_of(agent::OcfExitCode::err_perm);
inline constexpr int kOcfErrInstalled = number_of(agent::OcfExitCode::err_installed);
inline constexpr int kOcfErrConfigured = number_of(agent::OcfExitCode::err_configured);
inline constexpr int kOcfNotRunning = number_of(agent::OcfExitCode::not_running);
inline constexpr int kOcfRunningPromoted = number_of(agent::OcfExitCode::running_promoted);
inline constexpr int kOcfFailedPromoted = number_of(agent::OcfExitCode::failed_promoted);
inline constexpr int kOcfDegraded = number_of(agent::OcfExitCode::degraded);
inline constexpr int kOcfDegradedPromoted = number_of(agent::OcfExitCode::degraded_promoted);
inline constexpr int kOcfUnknown = 193;  ///< Pacemaker's: there is none yet

/// A meta attribute of a probe: if the configured parameters find the resource active, they
/// replace those with which it was started.
inline constexpr const char* kAdoptsParameters = "mainstay-adopts-parameters";
/// A meta attribute of the probe of a deleted resource: the node forgets that it has started the
/// resource, and reports it as stopped. The service keeps running outside the cluster.
inline constexpr const char* kReleases = "mainstay-releases";

/// The text of an OCF exit code: "not running".
const char* exit_code_text(int code);
/// The text of an op-status: "complete".
const char* status_code_text(int status);

}  // namespace mainstay::model
