// SPDX-License-Identifier: Apache-2.0
// `mainstay audit`: who has done or tried what, from where, on all hosts.
#pragma once

#include <map>
#include <string>

#include "core/base/audit.h"

namespace mainstay::report {

/// "alice from 192.0.2.7: node standby node2: denied: why".
std::string audit_sentence(const AuditEntry& entry);

/// `journals`: what that script printed, by host.
std::string audit_text(const std::map<std::string, std::string>& journals);
std::string audit_json(const std::map<std::string, std::string>& journals);

}  // namespace mainstay::report
