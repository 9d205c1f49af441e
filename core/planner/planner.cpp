// SPDX-License-Identifier: Apache-2.0
#include "core/planner/planner.h"

#include <array>
#include <utility>

#include "core/planner/rules.h"

namespace mainstay::planner {
namespace {

using Rule = Waits (*)(const Draft&);

/// Each rule sees the waits of those before it.
// clang-format off
constexpr std::array<Rule, 18> kRules{
    for_busy_sets,
    for_impossible_actions,
    for_interrupted_actions,
    for_returning_daemons,

    for_capacity,
    for_departures,
    for_connections,
    for_renamed_resources,

    for_promotions,
    for_migration_targets,
    for_migration_sources,
    for_forgotten_migrations,
    for_containers,

    for_unprobed_resources,
    for_restarted_nodes,
    for_unseen_remotes,
    for_unseen_hosts,
    for_uncertain_remotes,
};
// clang-format on

}  // namespace

Plan make_plan(model::TransitionGraph graph, const cib::Document& document,
               const Situation& situation, const Schedule& schedule) {
  repair(graph);
  Draft draft(std::move(graph), document, situation, schedule);
  for (const Rule rule : kRules) {
    for (const Wait& wait : rule(draft)) {
      draft.add(wait);
    }
  }
  for (const std::size_t index : probes_after_restart(draft)) {
    draft.note_probing(draft[index].node);
  }
  for (const std::size_t index : probes_of_restarted_nodes(draft)) {
    if (draft.is_left_out(index)) {
      draft.note_later_probe(draft[index].node);
    }
  }
  return std::move(draft).finish();
}

}  // namespace mainstay::planner
