// SPDX-License-Identifier: Apache-2.0
#include "core/report/journal/events.h"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/log_line.h"
#include "core/base/printable.h"
#include "core/report/journal/audit.h"
#include "core/report/journal/journal.h"

namespace mainstay::report {
namespace {

/// Each host tells of the same thing when it hears of it.
constexpr WallTime::duration kSameMoment = std::chrono::seconds(2);

struct Event {
  WallTime at;
  Strings hosts;
  const char* kind;  ///< "plan", "failure", "change", or "other"
  std::string text;
};

const char* kind_of(const LogLine& line) {
  return line.event == "planned"         ? "plan"
         : line.event == "action_failed" ? "failure"
         : audit_entry(line)             ? "change"
                                         : "other";
}

std::string sentence(const LogLine& line) {
  const auto field = [&](const char* name) {
    const auto found = std::find_if(line.fields.begin(), line.fields.end(),
                                    [&](const auto& each) { return each.first == name; });
    return found == line.fields.end() ? std::string() : found->second;
  };
  const auto with = [](const char* before, const std::string& text, const char* behind = "") {
    return text.empty() ? text : before + text + behind;
  };
  if (line.event == "planned") {
    return formatted("{}: {}{}{}{}", field("resource"), field("action"),
                     with(" (", field("details"), ")"), with(", due to ", field("reason")),
                     field("blocked") == "yes" ? "; the action is blocked" : "");
  }
  if (line.event == "action_failed") {
    return formatted("{}: {} failed, exit code {}{}", field("resource"), field("action"),
                     field("rc"), with(": ", field("reason")));
  }
  if (const auto entry = audit_entry(line)) {
    return audit_sentence(*entry);
  }
  std::string text = line.message;
  const char* separator = ":";
  for (const auto& [name, value] : line.fields) {
    if (!value.empty()) {
      text += formatted("{} {} {}", std::exchange(separator, ","), name, value);
    }
  }
  return text;
}

void read_events(const std::string& host, const std::string& journal, std::vector<Event>& events) {
  for (const JournalLine& line : read_journal(journal)) {
    events.push_back({.at = line.at,
                      .hosts = {host},
                      .kind = kind_of(line.entry),
                      .text = sentence(line.entry)});
  }
}

/// In the order of time, with one event where several hosts tell the same.
std::vector<Event> reported_once(std::vector<Event> events) {
  std::stable_sort(events.begin(), events.end(),
                   [](const Event& a, const Event& b) { return a.at < b.at; });
  std::vector<Event> once;
  for (Event& event : events) {
    const auto known = std::find_if(once.rbegin(), once.rend(), [&](const Event& before) {
      return before.at + kSameMoment < event.at || before.text == event.text;
    });
    if (known == once.rend() || known->text != event.text || known->at + kSameMoment < event.at) {
      once.push_back(std::move(event));
    } else if (std::find(known->hosts.begin(), known->hosts.end(), event.hosts[0]) ==
               known->hosts.end()) {
      known->hosts.push_back(event.hosts[0]);
    }
  }
  return once;
}

bool mentions(const Event& event, const Strings& about) {
  return about.empty() || std::any_of(about.begin(), about.end(), [&](const std::string& word) {
           return event.text.find(word) != std::string::npos ||
                  std::find(event.hosts.begin(), event.hosts.end(), word) != event.hosts.end();
         });
}

std::vector<Event> events_about(const std::map<std::string, std::string>& journals,
                                const Strings& about) {
  std::vector<Event> events;
  for (const auto& [host, journal] : journals) {
    read_events(host, journal, events);
  }
  events = reported_once(std::move(events));
  std::erase_if(events, [&](const Event& event) { return !mentions(event, about); });
  return events;
}

}  // namespace

std::string journal_moment(const std::string& output, LocalTime now) {
  std::istringstream text(output);
  Strings words(std::istream_iterator<std::string>(text), {});
  std::erase(words, "at");
  if (words.size() == 2 && words[0].find(':') != std::string::npos) {  // "22:00 yesterday"
    std::swap(words[0], words[1]);
  }
  if (words.size() != 2 || (words[0] != "yesterday" && words[0] != "today")) {
    return output;
  }
  const std::chrono::year_month_day day =
      std::chrono::floor<std::chrono::days>(now.utc + now.offset) -
      std::chrono::days(words[0] == "yesterday" ? 1 : 0);
  return formatted("{:04}-{:02}-{:02} {}", static_cast<int>(day.year()),
                   static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()), words[1]);
}

std::string events_text(const std::map<std::string, std::string>& journals, const Strings& about) {
  std::string text;
  for (const Event& event : events_about(journals, about)) {
    text += formatted("{}  {:<12}  {}\n", cib_edit::local_time(event.at), join(event.hosts, " "),
                      printable(event.text));
  }
  return text;
}

std::string events_json(const std::map<std::string, std::string>& journals, const Strings& about) {
  OrderedJson json = OrderedJson::array();
  for (const Event& event : events_about(journals, about)) {
    const auto since_epoch = std::chrono::duration<double>(event.at.time_since_epoch());
    json.push_back({{"at", since_epoch.count()},
                    {"hosts", event.hosts},
                    {"kind", event.kind},
                    {"text", event.text}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
