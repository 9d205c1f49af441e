// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/dependencies.h"

#include <cstdlib>
#include <set>
#include <tuple>

#include "core/report/plan/score_text.h"

namespace mainstay::report {
namespace {

using model::OrderKind;
using model::OrderSet;

std::string order_label(OrderKind kind, const std::string& first, const std::string& then) {
  if (kind == OrderKind::serialize) {
    return "serialized with";
  }
  return first == "start" && then == "start" ? "after" : then + " after " + first;
}

std::string colocation_label(const model::ColocationConstraint& constraint) {
  std::string label = constraint.score < 0 ? "not with" : "with";
  if (constraint.dependent_role > model::Role::started) {
    label = std::string(model::role_text(constraint.dependent_role)) + " " + label;
  }
  if (constraint.primary_role > model::Role::started) {
    label += " " + std::string(model::role_text(constraint.primary_role));
  }
  label += constraint.node_attribute == "#uname" ? "" : " by " + constraint.node_attribute;
  return std::abs(constraint.score) >= model::kInfinity
             ? label
             : label + " (" + score_text(constraint.score) + ")";
}

class DependencyList {
 public:
  explicit DependencyList(const ResourceTree& tree) : tree_(tree) {}

  /// The two ends of `dependency` are indexes in ClusterState::resources.
  void add(Dependency dependency) {
    for (int* end : {&dependency.dependent, &dependency.required}) {
      *end = *end < 0 ? -1 : tree_.entry_of[static_cast<std::size_t>(*end)];
    }
    if (dependency.dependent >= 0 && dependency.required >= 0 &&
        dependency.dependent != dependency.required &&
        known_.emplace(dependency.dependent, dependency.required, dependency.source).second) {
      all.push_back(std::move(dependency));
    }
  }

  void add_sets(const model::OrderSetConstraint& constraint) {
    const OrderSet* previous = nullptr;
    for (const OrderSet& set : constraint.sets) {
      for (std::size_t i = 1; set.sequential && i < set.resources.size(); ++i) {
        add({Dependency::Type::order, set.resources[i], set.resources[i - 1], constraint.id,
             order_label(set.kind, set.task, set.task), set.kind == OrderKind::mandatory});
      }
      if (previous != nullptr && !previous->resources.empty() && !set.resources.empty()) {
        link_sets(constraint, *previous, set);
      }
      previous = &set;
    }
  }

  std::vector<Dependency> all;

 private:
  /// The order within a sequential set implies the dependencies of its inner members.
  void link_sets(const model::OrderSetConstraint& constraint, const OrderSet& first,
                 const OrderSet& then) {
    const std::string label =
        order_label(constraint.kind, first.task, then.task) + (first.require_all ? "" : " (any)");
    const bool is_mandatory = constraint.kind == OrderKind::mandatory && first.require_all;
    const std::vector<int> required = first.sequential && first.require_all
                                          ? std::vector{first.resources.back()}
                                          : first.resources;
    for (const int later : then.sequential ? std::vector{then.resources.front()} : then.resources) {
      for (const int earlier : required) {
        add({Dependency::Type::order, later, earlier, constraint.id, label, is_mandatory});
      }
    }
  }

  const ResourceTree& tree_;
  std::set<std::tuple<int, int, std::string>> known_;
};

}  // namespace

std::vector<Dependency> dependencies(const model::ClusterState& state, const ResourceTree& tree) {
  DependencyList list(tree);
  for (const model::Resource& group : state.resources) {
    const bool is_linked =
        group.variant == model::Variant::group && (group.ordered || group.colocated);
    for (std::size_t i = 1; is_linked && i < group.children.size(); ++i) {
      list.add({Dependency::Type::group, group.children[i], group.children[i - 1], group.base, ""});
    }
  }
  for (const model::OrderingConstraint& ordering : state.orderings) {
    if (const auto* const pair = std::get_if<model::OrderConstraint>(&ordering)) {
      list.add({Dependency::Type::order, pair->then, pair->first, pair->id,
                order_label(pair->kind, pair->first_task, pair->then_task),
                pair->kind == OrderKind::mandatory});
    } else if (const auto* const sets = std::get_if<model::OrderSetConstraint>(&ordering)) {
      list.add_sets(*sets);
    }
  }
  for (const model::ColocationConstraint& each : state.colocations) {
    list.add({Dependency::Type::colocation, each.dependent, each.primary, each.id,
              colocation_label(each), std::abs(each.score) >= model::kInfinity});
  }
  return std::move(list.all);
}

}  // namespace mainstay::report
