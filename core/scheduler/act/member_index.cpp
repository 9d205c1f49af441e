// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/act/member_index.h"

#include "core/scheduler/act/plan.h"

namespace mainstay::scheduler {

MemberIndex::MemberIndex(const Plan& plan)
    : plan_(plan), is_tallied_(plan.state.resources.size()), tallies_of_(at(plan.table.size())) {
  constexpr std::size_t kQuickToSearch = 8;
  for (int index = 0; index < static_cast<int>(plan.state.resources.size()); ++index) {
    const model::Resource& whole = plan.resource(index);
    is_tallied_[at(index)] = whole.variant != model::Variant::bundle &&
                             whole.children.size() > kQuickToSearch &&
                             std::ranges::all_of(whole.children, [&](int member) {
                               return plan.resource(member).variant == model::Variant::primitive;
                             });
    for (const int member : instances_of(plan, index)) {
      add_member(index, member);
    }
    if (whole.variant == model::Variant::clone && whole.children.size() > kQuickToSearch &&
        plan.resource(whole.children.front()).variant == model::Variant::group) {
      add_cloned_group(index);
    }
  }
}

void MemberIndex::add_cloned_group(int clone) {
  ClonedGroup& index = cloned_groups_[clone];
  index.changes = plan_.resource(clone).children;
  for (const int instance : index.changes) {
    for (const int member : plan_.resource(instance).children) {
      for (const int action : plan_.table.of(member)) {
        index.by_node[plan_.table[action].node].insert(instance);
      }
    }
  }
}

MemberIndex::ClonedGroup* MemberIndex::cloned_group(int clone) const {
  const auto found = cloned_groups_.find(clone);
  return found == cloned_groups_.end() ? nullptr : &found->second;
}

void MemberIndex::add_member(int collective, int member) {
  for (const bool now : {false, true}) {
    const int node = plan_.location(member, now);
    if (node >= 0 && plan_.resource(collective).variant >= model::Variant::clone) {
      instances_[{collective, now, node}].push_back(member);
    }
  }
  if (!is_tallied_[at(collective)]) {
    return;
  }
  for (const int index : plan_.table.of(member)) {
    const Action& action = plan_.table[index];
    if (plan_.table.find(member, action.task) == index) {
      tallies_of_[at(index)][0] = &tallies_[{collective, -1, action.task}];
    }
    if (action.node >= 0 && plan_.table.find(member, action.task, action.node) == index) {
      tallies_of_[at(index)][1] = &tallies_[{collective, action.node, action.task}];
    }
    count(index, 1);
  }
}

std::optional<MemberIndex::Tally> MemberIndex::tally(int collective, std::string_view task,
                                                     int node) const {
  if (!is_tallied_[at(collective)]) {
    return std::nullopt;
  }
  const auto found = tallies_.find({collective, node, task});
  return found == tallies_.end() ? Tally{} : found->second;
}

void MemberIndex::count(int index, int sign) {
  const Action& action = plan_.table[index];
  for (int inner = action.resource; sign > 0 && inner >= 0; inner = plan_.resource(inner).parent) {
    ClonedGroup* clone = cloned_group(plan_.resource(inner).parent);
    if (clone != nullptr) {
      clone->changes.push_back(inner);
    }
  }
  for (Tally* each : tallies_of_[at(index)]) {
    if (each != nullptr) {
      each->present += sign;
      each->required += action.optional ? 0 : sign;
      each->runnable += action.runnable ? sign : 0;
    }
  }
}

const std::vector<int>& MemberIndex::candidates(int collective, int node, bool now) const {
  static const std::vector<int> none;
  const auto found = instances_.find({collective, now, node});
  return found == instances_.end() ? none : found->second;
}

bool MemberIndex::has_candidates(int collective, bool now) const {
  return instances_.lower_bound({collective, now, 0}) !=
         instances_.lower_bound({collective, now, plan_.node_count()});
}

}  // namespace mainstay::scheduler
