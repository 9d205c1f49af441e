// SPDX-License-Identifier: Apache-2.0
#include "core/base/audit.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace mainstay {
namespace {

constexpr const char* kMessage = "audit";

struct Named {
  const char* name;
  std::string AuditEntry::*value;
};
constexpr auto kFields = std::to_array<Named>({{"user", &AuditEntry::user},
                                               {"from", &AuditEntry::from},
                                               {"did", &AuditEntry::did},
                                               {"result", &AuditEntry::result},
                                               {"reason", &AuditEntry::reason}});

}  // namespace

void log_audit(const AuditEntry& entry) {
  LogFields fields;
  for (const Named& field : kFields) {
    if (!(entry.*field.value).empty()) {
      fields.emplace_back(field.name, entry.*field.value);
    }
  }
  std::copy(entry.details.begin(), entry.details.end(), std::back_inserter(fields));
  log(entry.result == "denied" ? LogLevel::warning : LogLevel::notice, "audit", kMessage, fields);
}

std::optional<AuditEntry> audit_entry(const LogLine& line) {
  if (line.event != "audit") {
    return std::nullopt;
  }
  AuditEntry entry;
  for (const auto& field : line.fields) {
    const auto* const named = std::find_if(kFields.begin(), kFields.end(), [&](const Named& each) {
      return each.name == field.first;
    });
    if (named != kFields.end()) {
      entry.*named->value = field.second;
    } else {
      entry.details.push_back(field);
    }
  }
  return entry;
}

}  // namespace mainstay
