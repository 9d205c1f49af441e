// SPDX-License-Identifier: Apache-2.0
#include "core/history/chronicle.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/history/splice.h"

namespace mainstay::history {
namespace {

/// Gives each change its command. The audit entry is dated no later than the change, so that it
/// precedes its effects although another node's clock has dated those.
void link_commands(std::vector<Fact>& facts, std::vector<report::AuditedAction>& audit) {
  std::multimap<std::string, std::pair<WallTime, report::AuditedAction*>> by_version;
  for (report::AuditedAction& action : audit) {
    for (const auto& [version, at] : action.versions) {
      by_version.emplace(version, std::pair(at, &action));
    }
  }
  for (Fact& fact : facts) {
    if (fact.kind != Kind::changed) {
      continue;
    }
    for (auto [each, last] = by_version.equal_range(fact.task); each != last; ++each) {
      const auto [at, action] = each->second;
      if (std::chrono::abs(at - fact.at) < report::kMaxClockSkew) {
        fact.process = std::to_string(action - audit.data());
        fact.detail = action->command.empty() ? fact.detail : action->command;
        action->at = std::min(action->at, fact.at);
      }
    }
  }
}

}  // namespace

bool Query::selects_service(const std::string& name, const std::string& top) const {
  const auto matches = [&](const std::string& word) { return word == name || word == top; };
  return (resource.empty() || matches(resource)) &&
         (about.empty() || std::ranges::any_of(about, matches));
}

Chronicle::Chronicle(const std::map<std::string, std::string>& journals, Query wanted)
    : query(std::move(wanted)),
      period{query.since, query.now},
      lines(report::read_journals(journals)),
      audit(report::audited_actions(lines)),
      facts(splice(lines, query.live, query.now)) {
  if (!facts.empty()) {
    period.to = std::max(period.to, facts.back().at);  // that node's clock may be ahead
  }
  period.to = std::min(period.to, query.until.value_or(period.to));
  period.from = std::min(period.from, period.to);
  std::erase_if(facts, [this](const Fact& fact) { return fact.at > period.to; });
  link_commands(facts, audit);
  if (query.visibility) {
    query.visibility->restrict(facts);
    lines.clear();
    audit.clear();
  }
  timeline = timeline_of(facts, period.to);
}

std::vector<Period> Chronicle::clipped(const std::vector<Period>& periods) const {
  std::vector<Period> parts;
  for (const Period& each : periods) {
    const Period part{std::max(each.from, period.from), std::min(each.to, period.to)};
    if (part.from < part.to) {
      parts.push_back(part);
    }
  }
  return parts;
}

OrderedJson periods_json(const std::vector<Period>& periods) {
  OrderedJson json = OrderedJson::array();
  for (const Period& each : periods) {
    json.push_back({{"from", epoch_ms(each.from)}, {"to", epoch_ms(each.to)}});
  }
  return json;
}

OrderedJson coverage_json(const Chronicle& chronicle) {
  return {{"from", epoch_ms(chronicle.period.from)},
          {"to", epoch_ms(chronicle.period.to)},
          {"unknown", periods_json(chronicle.clipped(chronicle.timeline.gaps))},
          {"warnings", chronicle.query.warnings}};
}

std::string duration_text(Duration duration) {
  const std::int64_t seconds = duration.count() / 1000;
  if (seconds < 60) {
    return formatted("{}.{:03} s", seconds, duration.count() % 1000);
  }
  const std::int64_t hours = seconds / 3600;
  return hours == 0   ? formatted("{} min {} s", seconds / 60, seconds % 60)
         : hours < 24 ? formatted("{} h {} min", hours, seconds / 60 % 60)
                      : formatted("{} d {} h", hours / 24, hours % 24);
}

}  // namespace mainstay::history
