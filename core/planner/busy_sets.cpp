// SPDX-License-Identifier: Apache-2.0
// A set of related resources runs one transition at a time. The scheduler's decisions for a set
// with an unfinished action are not used, because the history does not show that resource's state.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/cib/unfinished.h"
#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

constexpr const char* kBusyCause = "related resources run one transition at a time";

using BySet = std::map<std::string, Indices>;
/// The unfinished actions, by the relations under which they were planned.
using ByRelations = std::vector<std::pair<const cib::Relations*, Indices>>;

Indices without_repeats(Indices indices) {
  std::ranges::sort(indices);
  indices.erase(std::unique(indices.begin(), indices.end()), indices.end());
  return indices;
}

ByRelations with_former_relations(const Draft& draft) {
  ByRelations groups;
  for (const std::size_t index : draft.unfinished(is_any)) {
    const cib::Relations* relations = draft.unfinished_at(index)->relations.get();
    auto group = std::ranges::find(groups, relations, &ByRelations::value_type::first);
    (group == groups.end() ? groups.emplace_back(relations, Indices()) : *group)
        .second.push_back(index);
  }
  std::erase_if(groups, [&](const auto& group) {
    return group.first == nullptr || *group.first == draft.relations();
  });
  return groups;
}

/// The unfinished actions that keep each set busy. An edit can only enlarge a busy set.
BySet busy_sets(const Draft& draft) {
  BySet busy;
  for (const std::size_t index : draft.unfinished(is_any)) {
    busy[draft.set_of(index)].push_back(index);
  }
  const auto has_resource = [](const GraphAction& action) { return !action.resource.empty(); };
  for (const auto& [relations, unfinished] : with_former_relations(draft)) {
    BySet former;
    for (const std::size_t index : unfinished) {
      former[relations->set_of(draft[index].resource)].push_back(index);
    }
    std::set<std::pair<std::string, std::string>> joined;
    for (const std::size_t index : draft.planned(has_resource)) {
      const auto found = former.find(relations->set_of(draft[index].resource));
      if (found != former.end() && joined.emplace(found->first, draft.set_of(index)).second) {
        append(busy[draft.set_of(index)], found->second);
      }
    }
  }
  for (auto& [set, unfinished] : busy) {
    unfinished = without_repeats(std::move(unfinished));
  }
  return busy;
}

/// Whether the action can precede actions of its resource on other nodes.
bool concerns_all_instances(const Unfinished& earlier) {
  const GraphAction& action = earlier.action;
  return earlier.is_in_flight && is_orderable(action.task) &&
         (action.task != Task::stop || !meta_of(action, "ordered").empty());
}

/// Those of the `actions` of other resources that an ordering can place after the unfinished one.
Indices ordered_after(const Draft& draft, const Unfinished& earlier, const Indices& actions) {
  Indices found;
  for (const cib::Relations* relations : {&draft.relations(), earlier.relations.get()}) {
    if (relations == nullptr || !earlier.is_in_flight || !is_orderable(earlier.action.task) ||
        !relations->has_relatives(earlier.action.resource)) {
      continue;
    }
    const cib::Relations::Neighbors neighbors(*relations, earlier.action.resource);
    std::ranges::copy_if(actions, std::back_inserter(found), [&](std::size_t index) {
      const std::string& resource = draft[index].resource;
      return neighbors.contains(resource) &&
             model::without_number(resource) != model::without_number(earlier.action.resource);
    });
  }
  return without_repeats(std::move(found));
}

/// Another partition may start these resources soon, so a stop waits only if its order requires it.
void add_urgent_waits(const Draft& draft, const Indices& unfinished, Indices actions,
                      Waits& waits) {
  std::erase_if(actions,
                [&](std::size_t index) { return draft[index].kind == model::ActionKind::pseudo; });
  Indices activations;
  BySet by_resource;
  for (const std::size_t index : actions) {
    by_resource[model::without_number(draft[index].resource)].push_back(index);
    if (is_activation(subject_of(draft[index]))) {
      activations.push_back(index);
    }
  }
  waits.push_back({Wait::Kind::left_out, std::move(activations), unfinished, kBusyCause});
  for (const std::size_t index : unfinished) {
    const Unfinished& earlier = *draft.unfinished_at(index);
    Indices later = ordered_after(draft, earlier, actions);
    std::ranges::copy_if(by_resource[model::without_number(earlier.action.resource)],
                         std::back_inserter(later), [&](std::size_t each) {
                           return draft[each].node == earlier.action.node ||
                                  concerns_all_instances(earlier);
                         });
    waits.push_back({Wait::Kind::ordered, std::move(later), {index}, "these actions are ordered"});
  }
}

}  // namespace

Waits for_busy_sets(const Draft& draft) {
  const BySet busy = busy_sets(draft);
  BySet planned;
  for (const std::size_t index : busy.empty() ? Indices() : draft.planned(is_any)) {
    if (std::string set = draft.set_of(index); busy.contains(set)) {
      planned[std::move(set)].push_back(index);
    }
  }
  Waits waits;
  for (const auto& [set, unfinished] : busy) {
    if (draft.ignores_sets()) {
      add_urgent_waits(draft, unfinished, std::move(planned[set]), waits);
    } else {
      waits.push_back({Wait::Kind::left_out, std::move(planned[set]), unfinished, kBusyCause});
    }
  }
  return waits;
}

/// The result of such an action is unknown until its node is probed or fenced. The scheduler counts
/// an instance as unpromoted even after a failed demotion, because a stop follows.
Waits for_interrupted_actions(const Draft& draft) {
  Waits waits;
  for (const std::string& node : draft.situation().without_executor) {
    std::map<std::string, std::string> by_set;
    for (const std::string& resource : cib::unconfirmed_changes(draft.document(), node)) {
      by_set.emplace(draft.relations().set_of(resource), resource);
    }
    for (const auto& entry : by_set) {
      waits.push_back(
          {Wait::Kind::forbidden,
           draft.own_operations([&](const GraphAction& action) {
             return is_activation(subject_of(action)) && !is_of_connection(action) &&
                    draft.relations().set_of(action.resource) == entry.first;
           }),
           {},
           formatted("the state of {} on {} is unknown, so related resources are not started or "
                     "promoted until that node is probed or fenced",
                     entry.second, node)});
    }
  }
  return waits;
}

}  // namespace mainstay::planner
