// SPDX-License-Identifier: Apache-2.0
// The audit log: one form of log line for all programs, which `mainstay audit` reads.
#pragma once

#include <optional>
#include <string>

#include "core/base/log.h"
#include "core/base/log_line.h"

namespace mainstay {

struct AuditEntry {
  std::string user;         ///< empty: another host
  std::string from = {};    ///< an address or a host; empty: this one
  std::string did = {};     ///< "node standby node2"; no secrets
  std::string result = {};  ///< "done", "refused", or "denied" for a lack of permission
  std::string reason = {};  ///< for which it was not done
  LogFields details = {};
};

void log_audit(const AuditEntry& entry);
/// None if the line is not an audit entry.
std::optional<AuditEntry> audit_entry(const LogLine& line);

}  // namespace mainstay
