// SPDX-License-Identifier: Apache-2.0
#include "core/history/fact.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "core/base/format.h"
#include "core/history/journal.h"

namespace mainstay::history {
namespace {

/// journald splits a line at 48 KiB, and quoting can double the size of a value.
constexpr std::size_t kLineBytes = 16UL * 1024;

// Journals keep these names, so they never change. They are in the order of the enumerators.
constexpr auto kKindNames = std::to_array<std::string_view>(
    {"checkpoint",     "alive",   "end",   "idle",        "quorum", "changed",    "node",
     "joined",         "leaving", "left",  "daemon_lost", "lost",   "fencing",    "fenced",
     "fencing_failed", "service", "begun", "done",        "failed", "duplicated", "stranded"});
constexpr auto kStateNames = std::to_array<std::string_view>(
    {"", "up", "stopped", "failed", "disabled", "removed", "device"});
constexpr auto kFieldNames = std::to_array<std::string_view>(
    {"at", "position", "fact", "state", "node", "task", "detail", "on", "top", "stack", "lead_ms"});
/// This field ends a fact. Any other field is omitted if the previous fact has the same value.
constexpr const char* kSubjectField = "of";

using FieldValues = std::array<std::string, kFieldNames.size()>;

template <class Names>
std::size_t index_in(const Names& names, std::string_view name) {
  return static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
}

FieldValues values_of(const Fact& fact) {
  return {std::to_string(fact.at.time_since_epoch().count()),
          std::to_string(fact.position),
          std::string(kKindNames[static_cast<std::size_t>(fact.kind)]),
          std::string(kStateNames[static_cast<std::size_t>(fact.state)]),
          fact.node,
          fact.task,
          fact.detail,
          fact.on,
          fact.top,
          fact.stack,
          fact.lead > Duration{0} ? std::to_string(fact.lead.count()) : ""};
}

std::string after(const char* separator, const std::string& text) {
  return text.empty() ? text : separator + text;
}

const char* progress_text(const Fact& fact) {
  const bool is_done = fact.kind == Kind::done;
  if (fact.task == "stop") {
    return is_done ? "stopped on" : "began to stop on";
  }
  if (fact.task == "demote") {
    return is_done ? "was demoted on" : "began its demotion on";
  }
  if (fact.task.starts_with("migrate")) {
    return is_done ? "migrated to" : "began to migrate from";
  }
  if (fact.task.starts_with("reload")) {
    return "was reloaded on";
  }
  return fact.task == "promote" ? "was promoted on" : "started on";
}

std::string service_text(const Fact& fact) {
  if (fact.is_hidden) {
    return {};
  }
  const std::string resource = fact.subject.substr(0, fact.subject.find(':'));
  switch (fact.kind) {
    case Kind::begun:
    case Kind::done:
      return formatted("{} {} {}{}", resource, progress_text(fact), fact.node,
                       after(", ", fact.detail));
    case Kind::failed:
      return formatted("{}: {} failed on {}{}", fact.subject, fact.task, fact.node,
                       after(": ", fact.detail));
    case Kind::duplicated:
      return formatted("{} was active on {}", resource, join(report::comma_list(fact.on), " and "));
    case Kind::stranded:
      return formatted("{} went down with {}", fact.subject, fact.node);
    default:
      return {};
  }
}

}  // namespace

LogFields take_line(std::deque<Fact>& facts) {
  LogFields fields;
  FieldValues previous;
  for (std::size_t size = 0; !facts.empty() && size < kLineBytes; facts.pop_front()) {
    const auto add = [&](std::string_view name, const std::string& value) {
      size += name.size() + value.size() + 2;
      fields.emplace_back(name, value);
    };
    FieldValues values = values_of(facts.front());
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (values[i] != previous[i]) {
        add(kFieldNames[i], values[i]);
      }
    }
    add(kSubjectField, facts.front().subject);
    previous = std::move(values);
  }
  return fields;
}

std::vector<Fact> facts_in(const LogFields& fields) {
  std::vector<Fact> facts;
  FieldValues values;
  const auto& [at, position, kind, state, node, task, detail, on, top, stack, lead] = values;
  for (const auto& [name, value] : fields) {
    if (const std::size_t index = index_in(kFieldNames, name); index < values.size()) {
      values[index] = value;
    } else if (name == kSubjectField && index_in(kKindNames, kind) < kKindNames.size()) {
      facts.push_back(
          {.kind = static_cast<Kind>(index_in(kKindNames, kind)),
           .subject = value,
           .state = static_cast<State>(index_in(kStateNames, state) % kStateNames.size()),
           .node = node,
           .task = task,
           .detail = detail,
           .on = on,
           .top = top,
           .stack = stack,
           .lead = Duration(report::logged_number(lead)),
           .at = WallTime(Duration(report::logged_number(at))),
           .position = report::logged_number(position)});
    }
  }
  return facts;
}

std::string fact_text(const Fact& fact) {
  switch (fact.kind) {
    case Kind::quorum:
      return fact.state == State::up ? "the cluster gained quorum" : "the cluster lost quorum";
    case Kind::changed:
      return fact.detail.empty() ? "the CIB was changed" : fact.subject + ": " + fact.detail;
    case Kind::joined:
      return fact.subject + " joined the cluster";
    case Kind::leaving:
      return fact.subject + " began to shut down";
    case Kind::left:
      return fact.subject + " left the cluster";
    case Kind::daemon_lost:
      return "mainstayd exited on " + fact.subject;
    case Kind::lost:
      return fact.subject + " was lost";
    case Kind::fencing:
      return formatted("fencing ({}) of {} was requested{}", fact.task, fact.subject,
                       after(" by ", fact.detail));
    case Kind::fenced:
      return formatted("{} was fenced ({}){}", fact.subject, fact.task, after(" by ", fact.node));
    case Kind::fencing_failed:
      return formatted("fencing ({}) of {} failed{}", fact.task, fact.subject,
                       after(": ", fact.detail));
    default:
      return service_text(fact);
  }
}

}  // namespace mainstay::history
