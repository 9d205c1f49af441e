// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/act/open_edges.h"

namespace mainstay::scheduler {

bool OpenEdges::is_from_member(const Edge& edge) const {
  const int member = plan_.table[edge.first].resource;
  return member >= 0 && plan_.resource(member).variant <= model::Variant::group &&
         plan_.resource(member).parent == plan_.table[edge.then].resource &&
         !has(edge.effects, ~(kFirstBlocksThen | kFirstRequiresThen | kFirstBringsThen));
}

void OpenEdges::reopen_changed() {
  for (; seen_changes_ < plan_.changed_actions().size(); ++seen_changes_) {
    const int action = plan_.changed_actions()[seen_changes_];
    for (int member = action < 0 ? -1 : plan_.table[action].resource; member >= 0;
         member = plan_.resource(member).parent) {
      for (auto [each, end] = closed_.equal_range(member); each != end;
           each = closed_.erase(each)) {
        each->second.first->open.insert(each->second.second);
      }
    }
  }
}

int OpenEdges::next(int then, std::size_t& remaining) {
  constexpr std::size_t kQuickToSearch = 8;
  const Action& action = plan_.table[then];
  if (action.before.size() <= kQuickToSearch || begun_by(action.task) == action.task ||
      action.resource < 0 || plan_.resource(action.resource).variant == model::Variant::bundle) {
    return remaining == 0 ? -1 : action.before[--remaining];
  }
  reopen_changed();
  Inputs& inputs = inputs_[then];
  for (; inputs.known < action.before.size(); ++inputs.known) {
    inputs.open.insert(inputs.open.end(), inputs.known);
  }
  auto position = inputs.open.lower_bound(remaining);
  if (position == inputs.open.begin()) {
    return -1;
  }
  remaining = *--position;
  if (const Edge& edge = plan_.table.edge(action.before[remaining]); is_from_member(edge)) {
    inputs.open.erase(position);
    closed_.emplace(plan_.table[edge.first].resource, std::pair(&inputs, remaining));
  }
  return action.before[remaining];
}

}  // namespace mainstay::scheduler
