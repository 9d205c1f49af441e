// SPDX-License-Identifier: Apache-2.0
// How the wishes of dependents (and of theirs) pull a primary that is about to be placed, weighted
// by the score of each link on the way, rounded half away from zero. Pacemaker Explained,
// "Colocation".
#include <algorithm>
#include <map>
#include <optional>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;
using model::Resource;
using model::Role;
using model::Variant;

/// Marks a positive score that a pull would have made negative: it ends as 1.
constexpr int kSpoiled = -100 * kInfinity;

/// Only the first member of a group has the group's locations; another member that was colocated
/// explicitly brings them into its wishes.
std::optional<Weights> with_locations_of_group(const Assignment& work, const ColocationLink& link,
                                               int source) {
  const int parent = work.resource(source).parent;
  if (link.bond != Bond::constraint || source != link.dependent || parent < 0 ||
      work.resource(parent).variant != Variant::group ||
      work.resource(parent).children.front() == source) {
    return std::nullopt;
  }
  Weights wishes = work.weights(source);
  for (const model::LocationConstraint& location : work.state.locations) {
    if (location.resource != parent || location.role != Role::unknown) {
      continue;
    }
    for (const auto& [node, score] : location.nodes) {
      const Weight old = wishes[node];
      wishes.set(node, {old.allowed ? model::add_scores(old.score, score) : score, true});
    }
  }
  return wishes;
}

bool allowed_on_one(const Weights& weights) {
  return weights.count_if([](Weight weight) { return weight.is_eligible(); }) == 1;
}

/// Whether a node that an anti-colocated dependent cannot use should attract the primary: only if
/// the dependent has no choice and matters more than staying.
bool double_negative(const Assignment& work, const ColocationLink& link, float factor, int score) {
  return factor < 0 && score < 0 &&
         (work.resource(link.primary).stickiness >= -score || !has_influence(work, link) ||
          !allowed_on_one(work.weights(link.dependent)));
}

Weights with_preferences(const Assignment& work, int source, int target, const ColocationLink& link,
                         float factor, bool nonnegative, const Weights& nodes) {
  model::NodeMap<int> changes = preferences(work, source, target, link);
  changes.update([&](int& score) {
    score = double_negative(work, link, factor, score) ? 0 : weighted_score(factor, score);
  });
  return nodes.combined(changes, [nonnegative](Weight weight, int change) {
    if (!weight.allowed || weight.score == kSpoiled) {
      return weight;
    }
    const int sum = model::add_scores(change, weight.score);
    if (nonnegative && sum < 0 && weight.score >= 0) {
      return Weight{weight.score > 0 ? kSpoiled : 0, true};
    }
    return Weight{sum, true};
  });
}

Links further_links(const Assignment& work, int source, PullMode mode) {
  return mode.follow_primaries ? work.rules.links_with_others(work, source)
                               : work.rules.links_with_this(work, source);
}

/// Continues the pull with the resources that are colocated with `source`.
void add_further(Assignment& work, int source, int target, float factor, PullMode mode,
                 Weights& nodes) {
  mode.roll_back = true;
  for (const int index : further_links(work, source, mode)) {
    const ColocationLink& next = work.colocations[index];
    const float scaled = factor * static_cast<float>(next.score) / static_cast<float>(kInfinity);
    // The factor of a long chain of optional links reaches zero, and the rest has no effect.
    if ((mode.follow_primaries || has_influence(work, next)) && (scaled != 0 || mode.nonnegative)) {
      rules::add_colocated_scores(work, mode.follow_primaries ? next.primary : next.dependent,
                                  target, &next, scaled, mode, nodes);
    }
  }
}

/// Completes a pull with PullMode::per_node. `merged` is `nodes` with the preferences of `source`.
void add_further_per_node(Assignment& work, int source, int target, float factor, PullMode mode,
                          Weights merged, Weights& nodes) {
  if (!mode.roll_back && further_links(work, source, mode).empty()) {
    nodes = std::move(merged);
    return;
  }
  if (!mode.roll_back) {
    nodes = merged;
  }
  merged.update(work.placement.available, [](Weight& weight, bool available) {
    weight = available && weight.is_eligible() ? weight : Weight{};
  });
  if (any_node_usable(work, merged)) {
    add_further(work, source, target, factor, mode, merged);
    nodes.update(merged,
                 [](Weight& weight, Weight result) { weight = result.allowed ? result : weight; });
  }
}

/// The member of a group that speaks for it.
int spokesman(const Assignment& work, int group, bool initial) {
  const auto& members = work.resource(group).children;
  return initial ? members.back() : members.front();
}

}  // namespace

int weighted_score(float factor, int score) {
  const float exact = factor * static_cast<float>(score);
  const int rounded = static_cast<int>(exact < 0 ? exact - 0.5F : exact + 0.5F);
  if (rounded == 0 && score != 0 && factor != 0) {
    return factor > 0 ? 1 : -1;
  }
  return rounded;
}

model::NodeMap<int> preferences(const Assignment& work, int source, int target,
                                const ColocationLink& link) {
  const std::optional<Weights> changed = with_locations_of_group(work, link, source);
  auto scores =
      (changed ? *changed : work.weights(source))
          .combined(work.placement.available, [](Weight weight, bool available) {
            return weight.allowed && available ? std::max(weight.score, -kInfinity) : -kInfinity;
          });
  if (matches_by_name(work, link, source, target)) {
    if (work.nameless.contains(true)) {
      int best = -kInfinity;
      scores.zip(work.nameless, [&](int, int, int score, bool nameless) {
        best = nameless ? std::max(best, score) : best;
      });
      scores.update(work.nameless,
                    [&](int& score, bool nameless) { score = nameless ? best : score; });
    }
    return scores;
  }
  std::map<std::string_view, int, LessIgnoringCase> by_value;
  for (const auto& [begin, end, score] : scores.runs()) {
    for (int node = begin; node < end && score > -kInfinity; ++node) {
      int& best =
          by_value
              .try_emplace(work.rules.node_value(work, node, link.node_attribute, source), score)
              .first->second;
      best = std::max(best, score);
    }
  }
  return model::NodeMap<int>::generate(work.node_count(), [&](int node) {
    const auto found =
        by_value.find(work.rules.node_value(work, node, link.node_attribute, target));
    return found == by_value.end() ? -kInfinity : found->second;
  });
}

void rules::add_colocated_scores(Assignment& work, int source, int target,
                                 const ColocationLink* link, float factor, PullMode mode,
                                 Weights& nodes) {
  if (work.of(source).merging) {
    return;
  }
  const Resource& r = work.resource(source);
  if (r.variant == Variant::group) {
    if (!r.children.empty()) {
      work.of(source).merging = true;
      rules::add_colocated_scores(work, spokesman(work, source, link == nullptr), target, link,
                                  factor, mode, nodes);
      work.of(source).merging = false;
    }
    return;
  }
  work.of(source).merging = true;
  Weights merged = link == nullptr ? work.weights(source)
                                   : with_preferences(work, source, target, *link, factor,
                                                      mode.nonnegative, nodes);
  if (mode.per_node) {
    add_further_per_node(work, source, target, factor, mode, std::move(merged), nodes);
  } else if (any_node_usable(work, merged)) {
    add_further(work, source, link == nullptr ? source : target, factor, mode, merged);
    nodes = std::move(merged);
  } else if (mode.roll_back) {
    work.of(source).merging = false;
    return;
  } else {
    nodes = std::move(merged);
  }
  if (mode.nonnegative) {
    nodes.update(
        [](Weight& weight) { weight.score = weight.score == kSpoiled ? 1 : weight.score; });
  }
  work.of(source).merging = false;
}

void pull(Assignment& work, const ColocationLink& link, int primary) {
  if (!has_influence(work, link)) {
    return;
  }
  PullMode mode;
  mode.roll_back = true;
  mode.nonnegative = work.resource(primary).variant == Variant::clone;
  const float factor = static_cast<float>(link.score) / static_cast<float>(kInfinity);
  const Weights before = work.traces_reasons_of(primary) ? work.weights(primary) : Weights{};
  if (mode.nonnegative || !work.chain_gains.apply(work, link, primary)) {
    work.rules.add_colocated_scores(work, link.dependent, primary, &link, factor, mode,
                                    work.change_weights(primary));
  }
  record_difference(work, link, primary, model::ScoreCause::attraction, before);
}

}  // namespace mainstay::scheduler
