// SPDX-License-Identifier: Apache-2.0
#include "core/history/audit.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {
namespace {

constexpr WallTime::duration kMaxCommand = std::chrono::hours(1);

AuditedAction audited_action_of(const std::string& host, WallTime logged, const AuditEntry& entry) {
  AuditedAction action{logged, host, entry};
  for (const auto& [name, value] : entry.details) {
    if (name == "received") {
      action.at = WallTime(Duration(logged_number(value)));
    } else if (name == "object") {
      action.changes.push_back({value, {}, {}, {}});
    } else if (name == "name" && !action.changes.empty()) {
      action.changes.back().name = value;
    } else if ((name == "old" || name == "new") && !action.changes.empty()) {
      (name == "old" ? action.changes.back().before : action.changes.back().after) = value;
    }
  }
  action.command = field_of(entry.details, "command");
  action.purpose = field_of(entry.details, "purpose");
  action.cib = field_of(entry.details, "cib");
  action.omitted_changes = logged_number(field_of(entry.details, "omitted"));
  if (!action.cib.empty()) {
    action.versions[action.cib.substr(0, action.cib.find(';'))] = action.at;
  }
  return action;
}

void add_request(AuditedAction& command, AuditedAction request) {
  if (!command.entry.did.ends_with(request.entry.did)) {  // otherwise it is a retry
    command.entry.did += "; " + request.entry.did;
  }
  if (command.entry.result != "denied") {  // the undoing of earlier requests must not hide that
    command.entry.result = request.entry.result;
    command.entry.reason = request.entry.reason;
  }
  command.cib = request.cib.empty() ? command.cib : request.cib;
  command.versions.merge(request.versions);
  command.omitted_changes += request.omitted_changes;
  for (cib::ValueChange& change : request.changes) {
    const auto known = std::ranges::find_if(command.changes, [&](const cib::ValueChange& each) {
      return each.object == change.object && each.name == change.name &&
             each.after == change.before;
    });
    if (known == command.changes.end()) {
      command.changes.push_back(std::move(change));
    } else if (known->before == change.after &&
               !change.after.value_or("").ends_with(kHiddenSecret)) {
      command.changes.erase(known);
    } else {
      known->after = change.after;
    }
  }
}

/// mainstayd logs each request of a command. For a command of the REST API, mainstay-session then
/// logs its origin and purpose. Returns false if `later` is about another command.
bool merge_into(AuditedAction& earlier, const AuditedAction& later) {
  if (earlier.at + kMaxCommand < later.at || !earlier.entry.from.empty()) {
    return false;
  }
  if (!later.entry.from.empty()) {
    earlier.entry.from = later.entry.from;
    earlier.purpose = later.purpose;
    return true;
  }
  if (earlier.command != later.command || earlier.entry.user != later.entry.user) {
    return false;
  }
  add_request(earlier, later);
  return true;
}

OrderedJson value_or_null(const std::optional<std::string>& value) {
  return value ? OrderedJson(*value) : OrderedJson();
}

}  // namespace

std::vector<AuditedAction> audited_actions(const JournalLines& journals) {
  std::vector<AuditedAction> all;
  for (const auto& [host, lines] : journals) {
    std::map<std::string, std::size_t> by_process;
    for (const JournalLine& line : lines) {
      const auto entry = audit_entry(line.entry);
      if (!entry) {
        continue;
      }
      AuditedAction action = audited_action_of(host, line.at, *entry);
      const std::string process = field_of(entry->details, "pid");
      const auto known = by_process.find(process);
      if (logged_number(process) == 0 || known == by_process.end() ||
          !merge_into(all[known->second], action)) {
        by_process[process] = all.size();
        all.push_back(std::move(action));
      }
    }
  }
  std::ranges::stable_sort(all, {}, &AuditedAction::at);
  return all;
}

void keep_own_commands(std::vector<AuditedAction>& actions, const std::string& user) {
  std::erase_if(actions, [&](const AuditedAction& each) { return each.entry.user != user; });
  for (AuditedAction& action : actions) {
    action.omitted_changes += std::exchange(action.changes, {}).size();
  }
}

std::string audit_sentence(const AuditedAction& action) {
  const AuditEntry& entry = action.entry;
  return formatted("{}{}{}: {}: {}{}{}", entry.user,
                   entry.from.empty()   ? ""
                   : entry.user.empty() ? "host "
                                        : " from ",
                   entry.from, action.command.empty() ? entry.did : action.command, entry.result,
                   entry.reason.empty() ? "" : ": " + entry.reason,
                   action.purpose.empty() ? "" : " (" + action.purpose + ")");
}

std::string audit_text(const std::vector<AuditedAction>& actions) {
  std::string text;
  for (const AuditedAction& action : actions) {
    text += formatted("{}  {:<12}  {}\n", cib_edit::local_time(action.at), action.host,
                      printable(audit_sentence(action)));
    for (const auto& [object, name, before, after] : action.changes) {
      text += printable(formatted("    {}: {}: {} -> {}", object, name, before.value_or("(unset)"),
                                  after.value_or("(unset)"))) +
              "\n";
    }
    if (action.omitted_changes > 0) {
      text += formatted("    ({} values are omitted)\n", action.omitted_changes);
    } else if (action.changes.empty() && !action.command.empty()) {
      // The client supplies the command, so it must not be the only evidence.
      text += formatted("    Requests: {}\n", printable(action.entry.did));
    }
  }
  return text;
}

std::string audit_json(const std::vector<AuditedAction>& actions) {
  OrderedJson json = OrderedJson::array();
  for (const AuditedAction& action : actions) {
    OrderedJson changes = OrderedJson::array();
    for (const auto& [object, name, before, after] : action.changes) {
      changes.push_back({{"object", object},
                         {"name", name},
                         {"old", value_or_null(before)},
                         {"new", value_or_null(after)}});
    }
    const AuditEntry& entry = action.entry;
    json.push_back({{"at", std::chrono::duration<double>(action.at.time_since_epoch()).count()},
                    {"host", action.host},
                    {"user", entry.user},
                    {"from", entry.from},
                    {"did", entry.did},
                    {"result", entry.result},
                    {"reason", entry.reason},
                    {"purpose", action.purpose},
                    {"cib", action.cib},
                    {"command", action.command},
                    {"changes", std::move(changes)},
                    {"omitted_changes", action.omitted_changes}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
