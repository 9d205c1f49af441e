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

constexpr WallTime::duration kLongestCommand = std::chrono::hours(1);

struct Deed {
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
bool is_told_twice(std::vector<Deed>& deeds, const Deed& later) {
  const std::string process = detail(later.entry, "pid");
  bool found = false;
  for (auto deed = deeds.rbegin();
       !process.empty() && deed != deeds.rend() && deed->at + kLongestCommand > later.at; ++deed) {
    if (deed->entry.from.empty() && !later.entry.from.empty() &&
        detail(deed->entry, "pid") == process) {
      deed->entry.from = later.entry.from;
      deed->entry.details.emplace_back("purpose", detail(later.entry, "purpose"));
      found = true;
    }
  }
  return found;
}

/// In the order of time.
std::vector<Deed> deeds_in(const std::map<std::string, std::string>& journals) {
  std::vector<Deed> all;
  for (const auto& [host, journal] : journals) {
    std::vector<Deed> here;
    for (const JournalLine& line : read_journal(journal)) {
      if (auto entry = audit_entry(line.told)) {
        Deed deed{line.at, host, std::move(*entry)};
        if (!is_told_twice(here, deed)) {
          here.push_back(std::move(deed));
        }
      }
    }
    std::move(here.begin(), here.end(), std::back_inserter(all));
  }
  std::stable_sort(all.begin(), all.end(),
                   [](const Deed& a, const Deed& b) { return a.at < b.at; });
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
  for (const Deed& deed : deeds_in(journals)) {
    text += formatted("{}  {:<12}  {}\n", cib_edit::local_time(deed.at), deed.host,
                      printable(audit_sentence(deed.entry)));
  }
  return text;
}

std::string audit_json(const std::map<std::string, std::string>& journals) {
  OrderedJson json = OrderedJson::array();
  for (const auto& [at, host, entry] : deeds_in(journals)) {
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
