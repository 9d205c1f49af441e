// SPDX-License-Identifier: Apache-2.0
#include "core/report/journal/audit.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/cib_edit/words.h"
#include "core/report/journal/journal.h"

namespace mainstay::report {
namespace {

constexpr WallTime::duration kMaxCommand = std::chrono::hours(1);

struct AuditedAction {
  WallTime at;
  std::string host;
  AuditEntry entry;
};

std::string detail(const AuditEntry& entry, const char* name) {
  const auto found = std::find_if(entry.details.begin(), entry.details.end(),
                                  [&](const auto& each) { return each.first == name; });
  return found == entry.details.end() ? std::string() : found->second;
}

/// What was done through the web page has two lines: mainstayd knows what has changed, and
/// mainstay-session, a moment later, from where and why it was asked for.
bool is_reported_twice(std::vector<AuditedAction>& audited_actions, const AuditedAction& later) {
  const std::string process = detail(later.entry, "pid");
  bool found = false;
  for (auto audited = audited_actions.rbegin();
       !process.empty() && audited != audited_actions.rend() &&
       audited->at + kMaxCommand > later.at;
       ++audited) {
    if (audited->entry.from.empty() && !later.entry.from.empty() &&
        detail(audited->entry, "pid") == process) {
      audited->entry.from = later.entry.from;
      audited->entry.details.emplace_back("purpose", detail(later.entry, "purpose"));
      found = true;
    }
  }
  return found;
}

/// In the order of time.
std::vector<AuditedAction> audited_actions_in(const std::map<std::string, std::string>& journals) {
  std::vector<AuditedAction> all;
  for (const auto& [host, journal] : journals) {
    std::vector<AuditedAction> here;
    for (const JournalLine& line : read_journal(journal)) {
      if (auto entry = audit_entry(line.entry)) {
        AuditedAction audited{line.at, host, std::move(*entry)};
        if (!is_reported_twice(here, audited)) {
          here.push_back(std::move(audited));
        }
      }
    }
    std::move(here.begin(), here.end(), std::back_inserter(all));
  }
  std::stable_sort(all.begin(), all.end(),
                   [](const AuditedAction& a, const AuditedAction& b) { return a.at < b.at; });
  return all;
}

}  // namespace

std::string audit_sentence(const AuditEntry& entry) {
  const std::string purpose = detail(entry, "purpose");
  return formatted("{}{}{}: {}: {}{}{}", entry.user,
                   entry.from.empty()   ? ""
                   : entry.user.empty() ? "host "
                                        : " from ",
                   entry.from, entry.did, entry.result,
                   entry.reason.empty() ? "" : ": " + entry.reason,
                   purpose.empty() ? "" : " (" + purpose + ")");
}

std::string audit_text(const std::map<std::string, std::string>& journals) {
  std::string text;
  for (const AuditedAction& audited : audited_actions_in(journals)) {
    text += formatted("{}  {:<12}  {}\n", cib_edit::local_time(audited.at), audited.host,
                      printable(audit_sentence(audited.entry)));
  }
  return text;
}

std::string audit_json(const std::map<std::string, std::string>& journals) {
  OrderedJson json = OrderedJson::array();
  for (const auto& [at, host, entry] : audited_actions_in(journals)) {
    const auto since_epoch = std::chrono::duration<double>(at.time_since_epoch());
    json.push_back({{"at", since_epoch.count()},
                    {"host", host},
                    {"user", entry.user},
                    {"from", entry.from},
                    {"did", entry.did},
                    {"result", entry.result},
                    {"reason", entry.reason},
                    {"purpose", detail(entry, "purpose")},
                    {"cib", detail(entry, "cib")}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
