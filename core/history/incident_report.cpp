// SPDX-License-Identifier: Apache-2.0
#include "core/history/incident_report.h"

#include <algorithm>
#include <array>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/cib_edit/words.h"
#include "core/ipc/audited_command.h"
#include "core/report/name_list.h"

namespace mainstay::history {
namespace {

constexpr std::size_t kMaxTextSteps = 30;
constexpr std::size_t kMaxJsonSteps = 200;
constexpr std::size_t kMaxTitleCause = 100;
constexpr auto kSeverities = std::to_array<const char*>({"info", "warning", "critical"});
constexpr auto kProgresses = std::to_array<const char*>({"resolved", "ongoing", "unknown"});

bool involves(const Incident& incident, const std::string& resource) {
  return std::ranges::any_of(incident.services, [&](const auto& each) {
    const Fact& last = *each.second.last;
    return !last.is_hidden && (resource.empty() || resource == each.first || resource == last.top);
  });
}

bool is_selected(const Incident& incident, const Query& query) {
  const auto is_named = [&](const std::string& word) {
    return incident.nodes.contains(word) || involves(incident, word);
  };
  const bool is_of_cluster = !incident.is_planned && !incident.steps.front()->is_about_service();
  return incident.severity >= query.severity &&
         (involves(incident, query.resource) || (query.resource.empty() && is_of_cluster)) &&
         (query.node.empty() || incident.nodes.contains(query.node)) &&
         (query.about.empty() || std::ranges::any_of(query.about, is_named));
}

std::string cause_of(const Incident& incident) {
  const Fact& cause = *incident.steps.front();
  if (cause.is_hidden) {
    return "the ACLs hide the cause";
  }
  if (cause.kind == Kind::end) {
    return "resources went down while no reachable node was recording, as in a power loss of all "
           "nodes";
  }
  return cause.kind == Kind::service ? cause.subject + " was not running" : fact_text(cause);
}

std::string outcome_of(const Fact& last) {
  if (!last.on.empty()) {
    return "running on " + report::listed_names(report::comma_list(last.on));
  }
  switch (last.state) {
    case State::disabled:
      return "disabled";
    case State::removed:
      return "deleted";
    case State::unknown:
      return "in an unknown state";
    default:
      return "down";
  }
}

/// The parts of an incident that the user may see, in words.
struct IncidentView {
  IncidentView(const Incident& incident, const Query& query, std::size_t max_steps)
      : cause(cause_of(incident)) {
    std::map<std::string, Strings> outcomes;
    for (const auto& [name, impact] : incident.services) {
      if (!impact.last->is_hidden) {
        resources.push_back(name);
        outcomes[outcome_of(*impact.last)].push_back(name);
        if (impact.downtime > Duration{0}) {
          outages.emplace_back(name, impact.downtime);
        }
      }
    }
    std::ranges::stable_sort(outages, std::greater(), [](const auto& each) { return each.second; });
    Strings parts;
    for (const auto& [outcome, names] : outcomes) {
      parts.push_back(formatted("{} {} {}", report::listed_names(names),
                                names.size() == 1 ? "is" : "are", outcome));
    }
    result = parts.empty() ? "no resource was affected" : join(parts, "; ");
    choose_steps(incident, query, max_steps);
  }

  /// If there are too many, those of nodes and of the requested resources have priority.
  void choose_steps(const Incident& incident, const Query& query, std::size_t limit) {
    std::copy_if(incident.steps.begin() + 1, incident.steps.end(), std::back_inserter(steps),
                 [](const Fact* step) { return !step->is_hidden; });
    std::ranges::stable_sort(steps, {}, [&](const Fact* step) {
      return !step->is_about_service()                         ? 0
             : query.selects_service(step->subject, step->top) ? 1
                                                               : 2;
    });
    omitted_steps = steps.size() - std::min(steps.size(), limit);
    steps.resize(steps.size() - omitted_steps);
    std::ranges::sort(steps);
  }

  Duration downtime() const { return outages.empty() ? Duration{0} : outages.front().second; }

  std::string title(const Incident& incident) const {
    Strings down;
    for (const auto& [name, time] : outages) {
      down.push_back(name);
    }
    return printable(formatted(
        "{}; {}", ipc::abbreviated(cause, kMaxTitleCause),
        down.empty() ? "no downtime"
                     : formatted("{} down for {}{}", report::listed_names(down, 3),
                                 incident.has_gaps ? "at least " : "", duration_text(downtime()))));
  }

  std::string cause;
  std::string result;
  Strings resources;
  std::vector<std::pair<std::string, Duration>> outages;  ///< the longest first
  std::vector<const Fact*> steps;
  std::size_t omitted_steps = 0;
};

OrderedJson incident_json(const Incident& incident, const Query& query) {
  const IncidentView view(incident, query, kMaxJsonSteps);
  OrderedJson actions = OrderedJson::array();
  for (const Fact* step : view.steps) {
    actions.push_back({{"at", epoch_ms(step->at)},
                       {"resource", step->is_about_service() ? step->subject : ""},
                       {"node", step->is_about_node() ? step->subject : step->node},
                       {"text", fact_text(*step)}});
  }
  OrderedJson outages = OrderedJson::array();
  for (const auto& [name, downtime] : view.outages) {
    outages.push_back({{"resource", name}, {"downtime_ms", downtime.count()}});
  }
  return {{"id", incident.id},
          {"from", epoch_ms(incident.from)},
          {"to", epoch_ms(incident.to)},
          {"status", kProgresses[static_cast<std::size_t>(incident.progress)]},
          {"severity", kSeverities[static_cast<std::size_t>(incident.severity)]},
          {"planned", incident.is_planned},
          {"title", view.title(incident)},
          {"cause", view.cause},
          {"result", view.result},
          {"resources", view.resources},
          {"nodes", incident.nodes},
          {"downtime_ms", view.downtime().count()},
          {"complete", !incident.has_gaps},
          {"outages", std::move(outages)},
          {"actions", std::move(actions)},
          {"omitted_actions", view.omitted_steps}};
}

}  // namespace

SelectedIncidents select_incidents(const Chronicle& chronicle) {
  std::vector<const Incident*> found;
  for (const Incident& incident : chronicle.timeline.incidents) {
    if (incident.overlaps(chronicle.period) && is_selected(incident, chronicle.query)) {
      found.push_back(&incident);
    }
  }
  // An old incident that is still ongoing must not be omitted.
  std::ranges::stable_sort(found, {}, [](const Incident* each) { return each->to; });
  const std::size_t omitted = found.size() - std::min(found.size(), kMaxIncidents);
  found.erase(found.begin(), found.begin() + static_cast<std::ptrdiff_t>(omitted));
  std::ranges::sort(found, {}, [](const Incident* each) { return std::pair(each->from, each); });
  return {std::move(found), omitted};
}

std::string incident_text(const Incident& incident, const Query& query) {
  const IncidentView view(incident, query, kMaxTextSteps);
  std::string text = formatted("{}  Incident ({}, {})\n", cib_edit::local_time(incident.from),
                               kSeverities[static_cast<std::size_t>(incident.severity)],
                               incident.progress == Progress::unknown
                                   ? "outcome unknown"
                                   : kProgresses[static_cast<std::size_t>(incident.progress)]);
  const auto add = [&text](const std::string& label, const std::string& line) {
    text += formatted("    {:<12} {}\n", label, printable(line));
  };
  add("Cause:", view.cause);
  for (const Fact* step : view.steps) {
    add("+" + duration_text(step->at - incident.from), fact_text(*step));
  }
  if (view.omitted_steps > 0) {
    add("",
        formatted("({} more actions; specify a resource to see its actions)", view.omitted_steps));
  }
  add("Result:", view.result);
  Strings outages;
  for (const auto& [name, downtime] : view.outages) {
    outages.push_back(formatted("{} {}", name, duration_text(downtime)));
  }
  add("Downtime:", (outages.empty() ? "none" : report::listed_names(outages)) +
                       (incident.has_gaps ? " (at least: a part was not recorded)" : ""));
  return text;
}

std::string incidents_json(const Chronicle& chronicle) {
  const SelectedIncidents selected = select_incidents(chronicle);
  OrderedJson incidents = OrderedJson::array();
  for (const Incident* incident : selected.incidents) {
    incidents.push_back(incident_json(*incident, chronicle.query));
  }
  OrderedJson json = coverage_json(chronicle);
  json["incidents"] = std::move(incidents);
  json["omitted_incidents"] = selected.omitted;
  return to_document(json);
}

std::optional<Severity> severity_named(const std::string& name) {
  const auto* const found = std::find(kSeverities.begin(), kSeverities.end(), name);
  return found == kSeverities.end()
             ? std::nullopt
             : std::optional(static_cast<Severity>(found - kSeverities.begin()));
}

}  // namespace mainstay::history
