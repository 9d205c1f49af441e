// SPDX-License-Identifier: Apache-2.0
#include "core/history/availability.h"

#include <algorithm>
#include <array>

#include "core/base/format.h"
#include "core/base/printable.h"
#include "core/cib_edit/words.h"

namespace mainstay::history {
namespace {

constexpr auto kConditions =
    std::to_array<const char*>({"up", "planned", "unplanned", "disabled", "unknown"});

struct AvailabilityRow {
  std::string name;
  const ServiceTimeline* service = nullptr;
  std::vector<Phase> phases{};  ///< within the period
  std::array<Duration, kConditions.size()> totals{};
  std::size_t outages = 0;

  Duration total(Condition condition) const { return totals[static_cast<std::size_t>(condition)]; }
  Duration downtime() const { return total(Condition::planned) + total(Condition::unplanned); }
  /// In thousandths of a percent, rounded down so that an outage never shows as 100 %.
  std::optional<std::int64_t> share() const {
    const Duration up = total(Condition::up);
    if (up + downtime() == Duration{0}) {
      return std::nullopt;
    }
    return static_cast<std::int64_t>(std::chrono::duration<double>(up) / (up + downtime()) *
                                     100'000);
  }
};

Duration unrecorded_time(const Chronicle& chronicle) {
  Duration sum{0};
  for (const Period& gap : chronicle.clipped(chronicle.timeline.gaps)) {
    sum += gap.length();
  }
  return sum;
}

AvailabilityRow row_of(const Chronicle& chronicle, const std::string& name,
                       const ServiceTimeline& service) {
  AvailabilityRow row{name, &service};
  bool was_down = false;
  for (const Phase& phase : service.phases) {
    const std::vector<Period> part = chronicle.clipped({{phase.from, phase.to}});
    if (!part.empty() && phase.condition != Condition::absent) {
      row.phases.push_back({part.front(), phase.condition, phase.incident});
      row.totals[static_cast<std::size_t>(phase.condition)] += part.front().length();
      row.outages += is_outage(phase.condition) && !was_down ? 1U : 0U;
      was_down = is_outage(phase.condition);
    }
  }
  return row;
}

std::vector<AvailabilityRow> rows_of(const Chronicle& chronicle) {
  const Query& query = chronicle.query;
  const Duration unrecorded = unrecorded_time(chronicle);
  std::vector<AvailabilityRow> rows;
  for (const auto& [name, service] : chronicle.timeline.services) {
    const auto runs = service.runs.find(query.node);
    if (service.is_hidden || !query.selects_service(name, service.top) ||
        (!query.node.empty() &&
         (runs == service.runs.end() || chronicle.clipped(runs->second).empty()))) {
      continue;
    }
    AvailabilityRow row = row_of(chronicle, name, service);
    row.totals[static_cast<std::size_t>(Condition::unknown)] += unrecorded;
    if (!row.phases.empty() ||
        (!service.phases.empty() && unrecorded == chronicle.period.length())) {
      rows.push_back(std::move(row));
    }
  }
  std::ranges::stable_sort(rows, std::greater(), &AvailabilityRow::downtime);
  return rows;
}

OrderedJson row_json(const Chronicle& chronicle, const AvailabilityRow& row) {
  OrderedJson json{
      {"resource", row.name}, {"parent", row.service->top}, {"availability_percent", nullptr}};
  if (const auto share = row.share()) {
    json["availability_percent"] = static_cast<double>(*share) / 1000;
  }
  for (std::size_t i = 0; i < kConditions.size(); ++i) {
    json[formatted("{}_ms", kConditions[i])] = row.totals[i].count();
  }
  json["outage_count"] = row.outages;
  json["spans"] = OrderedJson::array();
  for (const auto& [node, runs] : row.service->runs) {
    for (const Period& run : chronicle.clipped(runs)) {
      json["spans"].push_back({{"node", node},
                               {"role", row.name.ends_with(":promoted") ? "Promoted" : "Started"},
                               {"from", epoch_ms(run.from)},
                               {"to", epoch_ms(run.to)}});
    }
  }
  json["outages"] = OrderedJson::array();
  for (const Phase& phase : row.phases) {
    if (phase.condition != Condition::up) {
      json["outages"].push_back(
          {{"kind", kConditions[static_cast<std::size_t>(phase.condition)]},
           {"from", epoch_ms(phase.from)},
           {"to", epoch_ms(phase.to)},
           {"ongoing", phase.to == chronicle.period.to},
           {"incident", phase.incident ? chronicle.timeline.incidents[*phase.incident].id : ""}});
    }
  }
  return json;
}

}  // namespace

std::string availability_text(const Chronicle& chronicle) {
  const std::vector<AvailabilityRow> rows = rows_of(chronicle);
  std::size_t width = std::string_view("Resource").size();
  for (const AvailabilityRow& row : rows) {
    width = std::max(width, row.name.size());
  }
  std::string text = formatted("From {} to {}\n\n", cib_edit::local_time(chronicle.period.from),
                               cib_edit::local_time(chronicle.period.to));
  const auto add = [&](const Strings& cells, const char* note) {
    text +=
        formatted("{:<{}}  {:>9}  {:>7}  {:>11}  {:>11}  {:>11}  {:>11}{}\n", printable(cells[0]),
                  width, cells[1], cells[2], cells[3], cells[4], cells[5], cells[6], note);
  };
  if (rows.empty()) {
    text += "No matching resource was recorded in this period.\n";
  } else {
    add({"Resource", "Available", "Outages", "Unplanned", "Planned", "Disabled", "Unknown"}, "");
  }
  for (const AvailabilityRow& row : rows) {
    const auto share = row.share();
    Strings cells{row.name, share ? formatted("{}.{:03}%", *share / 1000, *share % 1000) : "-",
                  std::to_string(row.outages)};
    for (const Condition each :
         {Condition::unplanned, Condition::planned, Condition::disabled, Condition::unknown}) {
      cells.push_back(row.total(each) > Duration{0} ? duration_text(row.total(each)) : "-");
    }
    const bool is_still_down = !row.phases.empty() && is_outage(row.phases.back().condition) &&
                               row.phases.back().to == chronicle.period.to;
    add(cells, is_still_down ? "  still down" : "");
  }
  if (const Duration unrecorded = unrecorded_time(chronicle); unrecorded > Duration{0}) {
    text += formatted("\nNo reachable node has recorded {} of this period. That time is unknown.\n",
                      duration_text(unrecorded));
  }
  return text;
}

std::string availability_json(const Chronicle& chronicle) {
  const std::string& wanted = chronicle.query.node;
  OrderedJson json = coverage_json(chronicle);
  for (const char* list : {"resources", "nodes", "fencing"}) {
    json[list] = OrderedJson::array();
  }
  for (const AvailabilityRow& row : rows_of(chronicle)) {
    json["resources"].push_back(row_json(chronicle, row));
  }
  for (const auto& [node, offline] : chronicle.timeline.offline) {
    if (wanted.empty() || wanted == node) {
      json["nodes"].push_back(
          {{"node", node}, {"offline", periods_json(chronicle.clipped(offline))}});
    }
  }
  for (const Fact& fact : chronicle.facts) {
    if ((fact.kind == Kind::fenced || fact.kind == Kind::fencing_failed) &&
        fact.at >= chronicle.period.from && (wanted.empty() || wanted == fact.subject)) {
      json["fencing"].push_back({{"at", epoch_ms(fact.at)},
                                 {"node", fact.subject},
                                 {"action", fact.task},
                                 {"succeeded", fact.kind == Kind::fenced},
                                 {"text", fact_text(fact)}});
    }
  }
  return to_document(json);
}

}  // namespace mainstay::history
