// SPDX-License-Identifier: Apache-2.0
// `mainstay audit`: who has done or tried what, from where, on all hosts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/base/audit.h"
#include "core/cib/value_changes.h"
#include "core/history/journal.h"

namespace mainstay::report {

/// One command, with all its requests, or one login.
struct AuditedAction {
  WallTime at;  ///< of its first request
  std::string host;
  AuditEntry entry;  ///< with the result of its last request
  std::string command{};
  std::string purpose{};
  std::string cib{};
  std::map<std::string, WallTime> versions{};  ///< of the CIB, after each request
  std::vector<cib::ValueChange> changes{};     ///< without those that the command has undone
  std::size_t omitted_changes = 0;
};

/// In the order of time.
std::vector<AuditedAction> audited_actions(const JournalLines& journals);

/// For a user from whom the ACLs hide a part of the CIB: only that user's commands, without values.
void keep_own_commands(std::vector<AuditedAction>& actions, const std::string& user);

/// "alice from 192.0.2.7: mainstay node standby node2: denied: why".
std::string audit_sentence(const AuditedAction& action);

std::string audit_text(const std::vector<AuditedAction>& actions);
std::string audit_json(const std::vector<AuditedAction>& actions);

}  // namespace mainstay::report
