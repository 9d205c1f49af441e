// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/outline.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/format.h"
#include "core/report/name_list.h"
#include "core/report/plan/reason_text.h"

namespace mainstay::report {
namespace {

using model::Decision;
using Verb = Decision::Verb;

struct ImpactNames {
  const char* key;
  const char* heading;
};
constexpr auto kImpactNames =
    std::to_array<ImpactNames>({{"outage", "Outages"},
                                {"interruption", "Interruptions"},
                                {"none", "Reduced redundancy"},  // Scripts know three keys.
                                {"none", "Other actions"}});

const ImpactNames& names_of(Impact impact) {
  return kImpactNames.at(static_cast<std::size_t>(impact));
}

/// The primitives, by configured ID, that still serve after the transition.
struct Survivors {
  std::multiset<std::string> active;
  std::set<std::string> promoted;
};

Survivors survivors_of(const model::ClusterState& state, const model::TransitionGraph& graph,
                       const DecisionText& words) {
  std::vector<bool> has_decision(state.resources.size());
  Survivors survivors;
  for (const Decision& decision : graph.decisions) {
    const int index = words.resource_of(decision);
    if (index < 0) {
      continue;
    }
    has_decision[scheduler::at(index)] = true;
    if (!decision.blocked && decision.verb != Verb::stop) {
      survivors.active.insert(state.resource(index).base);
      if (decision.next_role == model::Role::promoted) {
        survivors.promoted.insert(state.resource(index).base);
      }
    }
  }
  for (std::size_t i = 0; i < state.resources.size(); ++i) {
    const model::Resource& resource = state.resources[i];
    if (!has_decision[i] && resource.id != resource.base && !resource.running_on.empty()) {
      survivors.active.insert(resource.base);
      if (resource.role == model::Role::promoted) {
        survivors.promoted.insert(resource.base);
      }
    }
  }
  return survivors;
}

Impact impact_of(const Decision& decision, const model::Resource& resource, bool was_active,
                 const Survivors& survivors) {
  const bool survives = survivors.active.contains(resource.base);
  if (resource.agent.standard == "stonith") {
    return decision.verb == Verb::stop && !survives ? Impact::redundancy : Impact::none;
  }
  if (decision.role == model::Role::promoted && decision.verb != Verb::reload) {
    return survivors.promoted.contains(resource.base) ? Impact::interruption : Impact::outage;
  }
  if (decision.blocked || decision.verb == Verb::stop) {
    if (!was_active || survivors.active.count(resource.base) > 1) {
      return Impact::none;
    }
    return survives ? Impact::redundancy : Impact::outage;
  }
  switch (decision.verb) {
    case Verb::start:
      return was_active ? Impact::interruption : Impact::none;
    case Verb::move:
    case Verb::recover:
    case Verb::restart:
      return Impact::interruption;
    default:
      return Impact::none;
  }
}

int group_of(const model::ClusterState& state, int resource) {
  const int parent = state.resource(resource).parent;
  return parent >= 0 && state.resource(parent).variant == model::Variant::group ? parent : -1;
}

void describe_step(PlanStep& step, const model::ClusterState& state, const DecisionText& words) {
  if (step.subjects.size() == 1) {
    step.text = words.sentence(step.decision);
    return;
  }
  const model::Resource& group = state.resource(group_of(state, words.resource_of(step.decision)));
  if (step.subjects.size() == group.children.size()) {
    step.group = group.id;
    step.text = words.sentence(step.decision,
                               formatted("Group {} ({})", group.id, listed_names(step.subjects)));
    return;
  }
  step.text = formatted("{} The same applies to {} in group {}.", words.sentence(step.decision),
                        listed_names({step.subjects.begin() + 1, step.subjects.end()}), group.id);
}

const char* infinitive(Verb verb) {
  switch (verb) {
    case Verb::start:
      return "start";
    case Verb::stop:
      return "stop";
    case Verb::move:
      return "move";
    case Verb::migrate:
      return "migrate";
    case Verb::recover:
      return "recover";
    case Verb::restart:
      return "restart";
    case Verb::reload:
      return "reload";
    case Verb::promote:
      return "promote";
    case Verb::demote:
      return "demote";
    case Verb::repromote:
      return "demote and promote again";
    case Verb::fence:
      return "fence";
    case Verb::shutdown:
      return "shut down";
  }
  return "";
}

/// The steps with one verb, or all blocked steps.
struct Tally {
  std::optional<Verb> verb;
  std::size_t nodes = 0;
  std::size_t groups = 0;
  std::size_t resources = 0;
  const PlanStep* first = nullptr;
};

std::string tally_text(const Tally& tally) {
  const Decision& first = tally.first->decision;
  if (tally.verb == Verb::promote && tally.groups + tally.resources == 1) {
    const std::string& id = tally.first->group.empty() ? first.subject : tally.first->group;
    return formatted("{} to promote on {}", id.substr(0, id.find(':')),
                     first.to.empty() ? first.from : first.to);
  }
  Strings parts;
  for (const auto& [count, noun] :
       {std::pair(tally.nodes, "node"), std::pair(tally.groups, "group"),
        std::pair(tally.resources, "resource")}) {
    if (count > 0) {
      parts.push_back(counted(count, noun));
    }
  }
  return listed_names(parts) +
         (tally.verb ? std::string(" to ") + infinitive(*tally.verb) : " blocked");
}

std::string summary_of(const std::vector<PlanStep>& steps, const model::ClusterOptions& options) {
  if (steps.empty()) {
    const std::string why = obstacle(options);
    return "Nothing would happen" + (why.empty() ? "" : ", " + why) + ".";
  }
  std::vector<Tally> tallies;
  for (const PlanStep& step : steps) {
    const auto verb = step.decision.blocked ? std::nullopt : std::optional(step.decision.verb);
    const auto known = std::ranges::find(tallies, verb, &Tally::verb);
    Tally& tally =
        known != tallies.end() ? *known : tallies.emplace_back(Tally{.verb = verb, .first = &step});
    if (step.decision.is_about_node()) {
      ++tally.nodes;
    } else if (!step.group.empty()) {
      ++tally.groups;
    } else {
      tally.resources += step.subjects.size();
    }
  }
  Strings parts;
  for (const Tally& tally : tallies) {
    parts.push_back(tally_text(tally));
  }
  return join(parts, ", ") + ".";
}

}  // namespace

PlanOutline outline_of(const model::ClusterState& state, const model::TransitionGraph& graph,
                       const DecisionText& words) {
  const Survivors survivors = survivors_of(state, graph, words);
  std::vector<PlanStep> steps;
  std::map<std::tuple<int, Verb, Impact, bool, std::string>, std::size_t> steps_of_groups;
  for (const Decision& decision : graph.decisions) {
    const int resource = words.resource_of(decision);
    const bool is_unfencing = decision.verb == Verb::fence && decision.fence_action == "on";
    const Impact impact = resource >= 0  ? impact_of(decision, state.resource(resource),
                                                     words.was_active(decision), survivors)
                          : is_unfencing ? Impact::none
                                         : Impact::outage;
    if (const int group = resource < 0 ? -1 : group_of(state, resource); group >= 0) {
      const auto [step, is_new] = steps_of_groups.try_emplace(
          {group, decision.verb, impact, decision.blocked, details_text(decision)}, steps.size());
      if (!is_new) {
        steps[step->second].subjects.push_back(decision.subject);
        continue;
      }
    }
    steps.push_back({.impact = impact, .decision = decision, .subjects = {decision.subject}});
  }
  for (PlanStep& step : steps) {
    describe_step(step, state, words);
  }
  std::ranges::stable_sort(steps, {}, [](const PlanStep& step) {
    return std::pair(step.impact, !step.decision.is_about_node());
  });
  return {.summary = summary_of(steps, state.options), .steps = std::move(steps)};
}

std::string outline_text(const PlanOutline& outline, const Strings& warnings) {
  std::string text = (outline.steps.empty() ? "" : "Summary: ") + outline.summary + "\n";
  std::optional<Impact> section;
  for (const PlanStep& step : outline.steps) {
    if (std::exchange(section, step.impact) != step.impact) {
      const bool is_only_section = outline.steps.front().impact == Impact::none;
      text += formatted("{}:\n", is_only_section ? "Actions" : names_of(step.impact).heading);
    }
    text += "  " + step.text + "\n";
  }
  for (const std::string& warning : warnings) {
    text += "Warning: " + warning + "\n";
  }
  return text;
}

void add_outline(OrderedJson& json, const PlanOutline& outline) {
  OrderedJson steps = OrderedJson::array();
  for (const PlanStep& step : outline.steps) {
    steps.push_back({{"impact", names_of(step.impact).key},
                     {"verb", verb_text(step.decision.verb)},
                     {"subjects", step.subjects},
                     {"group", step.group},
                     {"blocked", step.decision.blocked},
                     {"reduces_redundancy", step.impact == Impact::redundancy},
                     {"text", step.text}});
  }
  json["summary"] = outline.summary;
  json["steps"] = std::move(steps);
}

}  // namespace mainstay::report
