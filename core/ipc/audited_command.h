// SPDX-License-Identifier: Apache-2.0
// The command line behind a request, which the client sends for the audit log.
#pragma once

#include <string>
#include <string_view>

#include "core/base/words.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

inline constexpr std::size_t kMaxAuditedCommand = 1000;

/// The detail of the reply to QueryStatus if the ACLs hide no element or attribute from the user.
inline constexpr const char* kNothingHidden = "complete";

/// `text`, or its first `limit` bytes and "…".
std::string abbreviated(std::string text, std::size_t limit);

/// Whether an argument can be XML, YAML or JSON, in which secrets cannot be found reliably.
bool is_document(std::string_view argument);

/// A program's arguments, from its name on, as one line. Secrets are masked, documents are replaced
/// by their size, and the line is abbreviated to kMaxAuditedCommand.
std::string audited_command(const Strings& argv);

struct AuditedRequest {
  Request request;
  std::string command;  ///< empty if the client sent none
};

/// Errors: invalid_input.
std::string encode(const Request& request, const std::string& command);
Result<AuditedRequest> decode_audited_request(std::string_view json);

/// Every DaemonClient of this process sends this command from now on. Threading: one thread.
void set_own_command(std::string command);
const std::string& own_command();

}  // namespace mainstay::ipc
