// SPDX-License-Identifier: Apache-2.0
// Translates API requests into `mainstay` commands, and their results into API responses.
#pragma once

#include <string>
#include <vector>

#include "core/api/session/messages.h"
#include "core/base/result.h"
#include "core/ipc/command_report.h"

namespace mainstay::api {

struct CommandResult {
  int exit_status = -1;
  std::string output = {};
  ipc::CommandReport report = {};
};

struct Call {
  std::vector<std::string> args;                                  ///< for `mainstay`
  ApiResponse (*respond)(const CommandResult& result) = nullptr;  ///< where it has exited with 0
  /// Describes the change, without values. Empty for a query. Changes are logged, and applied once
  /// for each Idempotency-Key.
  std::string change = {};
  std::string reason = {};  ///< why the user does it
  std::string input = {};   ///< the standard input of the command
};

/// Errors: Errc::not_found, invalid_input: there is no such request.
Result<Call> call_for(const ApiRequest& request);

ApiResponse response_of(const Call& call, const CommandResult& result);

}  // namespace mainstay::api
