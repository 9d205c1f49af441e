// SPDX-License-Identifier: Apache-2.0
// The report of one run of `mainstay` beside its stdout, for the REST API.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace mainstay::ipc {

/// Names the descriptor to which `mainstay` writes the report, instead of printing to stderr.
inline constexpr const char* kReportVariable = "MAINSTAY_REPORT_FD";
/// The name of the host whose order `mainstay host order` carries out.
inline constexpr const char* kOrderingHostVariable = "MAINSTAY_ORDERING_HOST";

struct CommandReport {
  std::vector<std::string> messages = {};
  std::vector<std::string> warnings = {};
  /// The first error. Later errors and messages are further lines of its text.
  std::optional<Error> error = {};
  std::string version = {};  ///< of the configuration after a change
};

std::string encode(const CommandReport& report);
/// An error of the operating system arrives without a code. Errors: Errc::invalid_input.
Result<CommandReport> decode_command_report(std::string_view text);

}  // namespace mainstay::ipc
