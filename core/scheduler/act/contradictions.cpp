// SPDX-License-Identifier: Apache-2.0
// Only what a start of everything does, or a stop of everything, is looked at: there each of these
// actions happens, and a circle among them stands still. The CIB's order decides who is right: what
// resources consist of first, then each constraint that closes no circle with those before it.
#include "core/scheduler/act/contradictions.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "core/base/format.h"
#include "core/scheduler/act/constraint_orderings.h"
#include "core/scheduler/act/plan.h"

namespace mainstay::scheduler {
namespace {

constexpr std::array kTasks = {task::kStart, task::kRunning, task::kPromote, task::kPromoted,
                               task::kStop,  task::kStopped, task::kDemote,  task::kDemoted};
constexpr std::size_t kRising = 4;  // the first of them
constexpr int kUnread = -1;

/// One task of one resource.
using Step = int;

struct Link {
  Step to = -1;
  int source = kUnread;  ///< in the order of the constraints
};

struct OrderedBy {
  Step first = -1;
  Step then = -1;
};

/// The effects of an ordering that hold only on one node, during a migration or for some instances.
constexpr Effects kConditional =
    kOnSameNode | kIfRequiredOnSameNode | kOnSameNodeOrTarget | kUnlessMigrating;

class Circles {
 public:
  explicit Circles(const model::ClusterState& state)
      : unplaced_(unplaced(state)),
        plan_(state, unplaced_, {}),
        links_(state.resources.size() * kTasks.size()) {}

  std::vector<Contradiction> find() {
    add_internal_orderings(plan_);
    for (const OrderedBy& link : take_orderings()) {
      join(link, kUnread);
    }
    std::vector<std::vector<OrderedBy>> requested;
    for (const model::OrderingConstraint& source : plan_.state.orderings) {
      add_constraint_ordering(plan_, source);
      requested.push_back(take_orderings());
    }
    const std::vector<char> stuck = stuck_with(requested);
    std::vector<Contradiction> found;
    for (std::size_t source = 0; !stuck.empty() && source < requested.size(); ++source) {
      for (const OrderedBy& link : requested[source]) {
        const std::vector<Step> back = stuck[at(link.first)] != 0 && stuck[at(link.then)] != 0
                                           ? path(link.then, link.first)
                                           : std::vector<Step>();
        if (!back.empty()) {
          forget(static_cast<int>(source));
          found.push_back({source, name_of(static_cast<int>(source)), why_impossible(link, back),
                           remedy_for(back)});
          break;
        }
        join(link, static_cast<int>(source));
      }
    }
    return found;
  }

 private:
  /// Orderings are the same wherever resources are.
  static Placement unplaced(const model::ClusterState& state) {
    Placement placement;
    placement.node.assign(state.resources.size(), -1);
    placement.role.assign(state.resources.size(), model::Role::stopped);
    placement.managed.assign(state.resources.size(), 1);
    return placement;
  }

  std::optional<Step> step_of(int resource, std::string_view name) const {
    const auto* const known = std::find(kTasks.begin(), kTasks.end(), name);
    if (resource < 0 || known == kTasks.end()) {
      return std::nullopt;
    }
    return resource * static_cast<int>(kTasks.size()) + static_cast<int>(known - kTasks.begin());
  }

  static int resource_of(Step step) { return step / static_cast<int>(kTasks.size()); }
  static std::size_t task_of(Step step) { return static_cast<std::size_t>(step) % kTasks.size(); }
  static bool rises(Step step) { return task_of(step) < kRising; }

  bool holds(int outer, int inner) const {
    for (int up = inner; up >= 0; up = plan_.resource(up).parent) {
      if (up == outer) {
        return true;
      }
    }
    return false;
  }

  /// An action outside a collective waits for the collective's end.
  std::string_view awaited(const Ordering& ordering) const {
    const int first = ordering.first.resource;
    const bool whole = plan_.resource(first).variant != model::Variant::primitive &&
                       !holds(first, ordering.then.resource);
    const std::string_view name = ordering.first.task;
    return !whole                   ? name
           : name == task::kStart   ? task::kRunning
           : name == task::kStop    ? task::kStopped
           : name == task::kPromote ? task::kPromoted
           : name == task::kDemote  ? task::kDemoted
                                    : name;
  }

  std::vector<OrderedBy> take_orderings() {
    std::vector<OrderedBy> links;
    for (const Ordering& ordering : plan_.orderings) {
      if (ordering.first.resource < 0 || ordering.then.resource < 0 ||
          has(ordering.effects, kConditional)) {
        continue;
      }
      const auto first = step_of(ordering.first.resource, awaited(ordering));
      const auto then = step_of(ordering.then.resource, ordering.then.task);
      if (first && then && rises(*first) == rises(*then)) {
        links.push_back({*first, *then});
      }
    }
    plan_.orderings.clear();
    return links;
  }

  void join(const OrderedBy& link, int source) {
    links_[at(link.first)].push_back({link.then, source});
  }

  void forget(int source) {
    for (std::vector<Link>& links : links_) {
      std::erase_if(links, [source](const Link& link) { return link.source == source; });
    }
  }

  /// Repeatedly removes each step that waits for nothing. Cycles and their successors remain. Empty
  /// if nothing remains.
  std::vector<char> stuck_with(const std::vector<std::vector<OrderedBy>>& requested) const {
    std::vector<std::vector<Step>> after(links_.size());
    std::vector<int> awaits(links_.size(), 0);
    const auto add = [&](Step first, Step then) {
      after[at(first)].push_back(then);
      ++awaits[at(then)];
    };
    for (std::size_t first = 0; first < links_.size(); ++first) {
      for (const Link& link : links_[first]) {
        add(static_cast<Step>(first), link.to);
      }
    }
    for (const auto& links : requested) {
      for (const OrderedBy& link : links) {
        add(link.first, link.then);
      }
    }
    std::vector<char> stuck(links_.size(), 1);
    std::vector<Step> free;
    const auto take = [&](Step step) {
      stuck[at(step)] = 0;
      free.push_back(step);
    };
    for (std::size_t step = 0; step < awaits.size(); ++step) {
      if (awaits[step] == 0) {
        take(static_cast<Step>(step));
      }
    }
    // NOLINTNEXTLINE(modernize-loop-convert): take() lets it grow
    for (std::size_t next = 0; next < free.size(); ++next) {
      for (const Step then : after[at(free[next])]) {
        if (--awaits[at(then)] == 0) {
          take(then);
        }
      }
    }
    return free.size() == stuck.size() ? std::vector<char>() : stuck;
  }

  /// The way from one step to another, both included; empty: there is none.
  std::vector<Step> path(Step from, Step to) const {
    std::vector<Step> came_from(links_.size(), -1);
    std::vector<Step> open{from};
    came_from[at(from)] = from;
    for (std::size_t next = 0; next < open.size() && came_from[at(to)] < 0; ++next) {
      for (const Link& link : links_[at(open[next])]) {
        if (came_from[at(link.to)] < 0) {
          came_from[at(link.to)] = open[next];
          open.push_back(link.to);
        }
      }
    }
    if (came_from[at(to)] < 0) {
      return {};
    }
    std::vector<Step> way{to};
    while (way.back() != from) {
      way.push_back(came_from[at(way.back())]);
    }
    std::reverse(way.begin(), way.end());
    return way;
  }

  std::string why_impossible(const OrderedBy& link, const std::vector<Step>& back) const {
    return formatted("{} {} before {} {} contradicts {}", begun_by(kTasks[task_of(link.first)]),
                     id_of(link.first), begun_by(kTasks[task_of(link.then)]), id_of(link.then),
                     mainstay::join(reasons_on(back), " and "));
  }

  const std::string& id_of(Step step) const { return plan_.resource(resource_of(step)).id; }

  /// The constraint that orders one step right after another; kUnread: they are so by nature.
  int source_of(Step first, Step then) const {
    const auto& links = links_[at(first)];
    return std::find_if(links.begin(), links.end(),
                        [&](const Link& link) { return link.to == then; })
        ->source;
  }

  /// The collective that contains the resources of both steps, or -1.
  int common_parent(Step a, Step b) const {
    const int parent = plan_.resource(resource_of(a)).parent;
    return parent == plan_.resource(resource_of(b)).parent ? parent : -1;
  }

  /// Of what stands on the way, only constraints and the order within a group can be changed.
  std::string remedy_for(const std::vector<Step>& way) const {
    std::string remedy = "delete the constraint";
    for (std::size_t i = 1; i < way.size(); ++i) {
      if (source_of(way[i - 1], way[i]) != kUnread) {
        return "delete one of these constraints";
      }
      const int parent = common_parent(way[i - 1], way[i]);
      if (parent >= 0 && plan_.resource(parent).variant == model::Variant::group) {
        remedy =
            formatted("delete the constraint, or change the order of the members in group '{}'",
                      plan_.resource(parent).id);
      }
    }
    return remedy;
  }

  std::vector<std::string> reasons_on(const std::vector<Step>& way) const {
    std::vector<std::string> reasons;
    const auto add = [&](std::string reason) {
      if (!std::ranges::contains(reasons, reason)) {
        reasons.push_back(std::move(reason));
      }
    };
    for (std::size_t i = 1; i < way.size(); ++i) {
      const int source = source_of(way[i - 1], way[i]);
      const int parent = common_parent(way[i - 1], way[i]);
      if (source != kUnread) {
        add(formatted("constraint '{}'", name_of(source)));
      } else if (parent >= 0) {
        add(formatted("the order of {} '{}'",
                      plan_.resource(parent).variant == model::Variant::group ? "group" : "clone",
                      plan_.resource(parent).id));
      }
    }
    if (reasons.empty()) {
      add(formatted("the implicit order of the actions of '{}'", id_of(way.front())));
    }
    return reasons;
  }

  const std::string& name_of(int source) const {
    return model::id_of(plan_.state.orderings[at(source)]);
  }

  Placement unplaced_;
  Plan plan_;
  std::vector<std::vector<Link>> links_;  ///< by step: what comes after it
};

}  // namespace

std::string Contradiction::text() const {
  return formatted("Constraint '{}' cannot be satisfied: {}", constraint, reason);
}

std::vector<Contradiction> find_contradictions(const model::ClusterState& state) {
  const bool ordered = std::any_of(
      state.orderings.begin(), state.orderings.end(),
      [](const auto& each) { return !std::holds_alternative<model::ColocationConstraint>(each); });
  return ordered ? Circles(state).find() : std::vector<Contradiction>();
}

}  // namespace mainstay::scheduler
