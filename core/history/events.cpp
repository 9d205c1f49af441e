// SPDX-License-Identifier: Apache-2.0
#include "core/history/events.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/log_line.h"
#include "core/base/printable.h"
#include "core/cib/value_kind.h"
#include "core/history/audit.h"
#include "core/history/incident_report.h"
#include "core/history/journal.h"

namespace mainstay::report {
namespace {

/// Each node logs the same event when it receives it.
constexpr WallTime::duration kSameMoment = std::chrono::seconds(2);

struct Event {
  WallTime at;
  Strings hosts;
  const char* kind;  ///< "plan", "failure", "change", or "other"
  std::string text;
  const history::Fact* fact = nullptr;
};

const char* kind_of(const LogLine& line) {
  return line.event == "planned" ? "plan" : line.event == "action_failed" ? "failure" : "other";
}

std::string sentence(const LogLine& line) {
  const auto field = [&](const char* name) { return field_of(line.fields, name); };
  const auto with = [](const char* before, const std::string& text, const char* behind = "") {
    return text.empty() ? text : before + text + behind;
  };
  if (line.event == "planned") {
    return formatted(
        "{}: {}{}{}{}", field("resource"), field("action"), with(" (", field("details"), ")"),
        with(", due to ", field("reason")),
        field("blocked") == "yes" ? "; the action is blocked" : "; the action was scheduled");
  }
  if (line.event == "action_failed") {
    return formatted("{}: {} failed, exit code {}{}", field("resource"), field("action"),
                     field("rc"), with(": ", field("reason")));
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

/// Whether the facts of the history replace the line. A blocked action leaves no fact.
bool is_restated(const LogLine& line) {
  return (line.event == "planned" && field_of(line.fields, "blocked") != "yes") ||
         (cib::is_one_of(line.event, {"fencing_requested", "fencing_ended"}) &&
          field_of(line.fields, "action") != "on") ||
         cib::is_one_of(line.event, {"action_failed", "membership_changed", "shutdown_requested"});
}

void add_line(const std::string& host, const JournalLine& line, bool is_recorded,
              std::vector<Event>& events) {
  if (!cib::is_one_of(line.entry.event, {"history", "audit"}) &&
      !(is_recorded && is_restated(line.entry))) {
    events.push_back({line.at, {host}, kind_of(line.entry), sentence(line.entry)});
  }
}

void add_fact(const history::Fact& fact, std::vector<Event>& events) {
  using history::Kind;
  std::string text = history::fact_text(fact);
  if (text.empty() ||
      (fact.kind == Kind::changed && (!fact.process.empty() || fact.detail.empty()))) {
    return;  // The audit entry reports the change, or the user may not see it.
  }
  const bool is_failure =
      fact.kind >= Kind::failed || fact.kind == Kind::lost || fact.kind == Kind::fencing_failed;
  const char* const kind = is_failure                   ? "failure"
                           : fact.is_about_service()    ? "plan"
                           : fact.kind == Kind::changed ? "change"
                                                        : "other";
  const std::string& node = fact.is_about_node() ? fact.subject : fact.node;
  events.push_back({fact.at, {node.empty() ? fact.host : node}, kind, std::move(text), &fact});
}

/// In the order of time, with one event if several nodes have logged the same line.
std::vector<Event> reported_once(std::vector<Event> events) {
  std::ranges::stable_sort(events, {}, &Event::at);
  std::vector<Event> once;
  std::map<std::string, std::size_t> latest;
  for (Event& event : events) {
    const auto known = latest.find(event.text);
    if (event.fact != nullptr || known == latest.end() ||
        once[known->second].at + kSameMoment < event.at) {
      latest[event.text] = once.size();
      once.push_back(std::move(event));
    } else if (Strings& hosts = once[known->second].hosts;
               std::ranges::count(hosts, event.hosts[0]) == 0) {
      hosts.push_back(event.hosts[0]);
    }
  }
  return once;
}

bool is_wanted_event(const Event& event, const history::Query& query) {
  const auto mentions = [&](const std::string& word) {
    return event.text.contains(word) || std::ranges::count(event.hosts, word) > 0 ||
           (event.fact != nullptr && event.fact->top == word);
  };
  return mentions(query.resource) && mentions(query.node) &&
         (query.about.empty() || std::ranges::any_of(query.about, mentions));
}

std::vector<Event> events_of(const history::Chronicle& chronicle) {
  std::vector<Event> events;
  for (const AuditedAction& action : chronicle.audit) {
    events.push_back({action.at, {action.host}, "change", audit_sentence(action)});
  }
  const std::vector<history::Period>& gaps = chronicle.timeline.gaps;
  for (const auto& [host, lines] : chronicle.lines) {
    for (const JournalLine& line : lines) {
      const WallTime at = std::min(line.at, chronicle.period.to);
      const auto gap = std::ranges::lower_bound(gaps, at, {}, &history::Period::to);
      add_line(host, line, gap == gaps.end() || at < gap->from, events);
    }
  }
  for (const history::Fact& fact : chronicle.facts) {
    add_fact(fact, events);
  }
  events = reported_once(std::move(events));
  const history::Query& query = chronicle.query;
  std::erase_if(events, [&](const Event& event) {
    return event.at < query.since || event.at > query.until.value_or(event.at) ||
           !is_wanted_event(event, query);
  });
  return events;
}

std::string event_line(const Event& event) {
  return formatted("{}  {:<12}  {}\n", cib_edit::local_time(event.at), join(event.hosts, " "),
                   printable(event.text));
}

template <class AnyJson>
AnyJson event_json(const Event& event) {
  return {{"at", std::chrono::duration<double>(event.at.time_since_epoch()).count()},
          {"hosts", event.hosts},
          {"kind", event.kind},
          {"text", event.text}};
}

std::string with_incidents(const history::Chronicle& chronicle, const std::vector<Event>& events) {
  const history::SelectedIncidents selected = history::select_incidents(chronicle);
  std::set<const history::Fact*> grouped;
  for (const history::Incident* incident : selected.incidents) {
    grouped.insert(incident->steps.begin(), incident->steps.end());
  }
  std::multimap<WallTime, std::string> blocks;
  for (const Event& event : events) {
    if (!grouped.contains(event.fact)) {
      blocks.emplace(event.at, event_line(event));
    }
  }
  for (const history::Incident* incident : selected.incidents) {
    blocks.emplace(incident->from, history::incident_text(*incident, chronicle.query));
  }
  for (const history::Period& gap : chronicle.clipped(chronicle.timeline.gaps)) {
    blocks.emplace(
        gap.from,
        formatted("{}  Incidents are unknown for {}: no reachable node has recorded them\n",
                  cib_edit::local_time(gap.from), history::duration_text(gap.length())));
  }
  std::string text;
  for (const auto& [at, block] : blocks) {
    text += block;
  }
  if (selected.omitted > 0) {
    text +=
        formatted("{} earlier incidents are omitted. Use --until to see them.\n", selected.omitted);
  }
  return text;
}

}  // namespace

std::string journal_moment(const std::string& output, LocalTime now) {
  std::istringstream text(output);
  Strings words(std::istream_iterator<std::string>(text), {});
  std::erase(words, "at");
  if (words.size() == 2 && words[0].contains(':')) {  // "22:00 yesterday"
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

std::string events_text(const history::Chronicle& chronicle) {
  return with_incidents(chronicle, events_of(chronicle));
}

std::string incidents_text(const history::Chronicle& chronicle) {
  return with_incidents(chronicle, {});
}

std::string events_json(const history::Chronicle& chronicle) {
  OrderedJson json = OrderedJson::array();
  for (const Event& event : events_of(chronicle)) {
    json.push_back(event_json<OrderedJson>(event));
  }
  return to_document(json);
}

std::string followed_events(const std::string& host, const std::string& lines,
                            const history::Query& query, bool as_json) {
  std::string text;
  for (const JournalLine& line : read_journal(lines)) {
    auto facts = history::facts_in(line.entry.event == "history" ? line.entry.fields : LogFields());
    std::vector<Event> events;
    if (query.visibility) {
      query.visibility->restrict(facts);
    } else {
      add_line(host, line, true, events);
    }
    for (history::Fact& fact : facts) {
      fact.host = host;
      add_fact(fact, events);
    }
    for (const Event& event : events) {
      if (is_wanted_event(event, query)) {
        text += as_json ? to_line(event_json<Json>(event)) + "\n" : event_line(event);
      }
    }
  }
  return text;
}

}  // namespace mainstay::report
