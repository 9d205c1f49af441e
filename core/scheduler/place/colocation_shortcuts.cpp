// SPDX-License-Identifier: Apache-2.0
#include "core/scheduler/place/colocation_shortcuts.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

using model::kInfinity;

constexpr int kNoRank = std::numeric_limits<int>::max();

/// A later pull can make such a node eligible again.
bool is_penalty(int score) {
  return score < 0 && score > -kInfinity;
}

bool has_penalty(const Weights& weights) {
  return weights.count_if(
             [](Weight weight) { return weight.allowed && is_penalty(weight.score); }) > 0;
}

/// The resource whose scores pull through a link; -1 for an empty group.
int pulling_resource(const Assignment& work, const ColocationLink& link) {
  const model::Resource& dependent = work.resource(link.dependent);
  if (dependent.variant != model::Variant::group) {
    return link.dependent;
  }
  return dependent.children.empty() ? -1 : dependent.children.front();
}

}  // namespace

bool ChainGains::apply(Assignment& work, const ColocationLink& link, int primary) {
  const Weights& weights = work.weights(primary);
  const auto is_left = [](Weight weight) { return weight.allowed && weight.score > -kInfinity; };
  if (!work.rules.shortcuts || weights.count_if(is_left) != 1) {
    return false;
  }
  const Weights::Run only = *std::ranges::find_if(weights.runs(), is_left, &Weights::Run::value);
  if (only.value.score < 0 || !work.is_available(only.begin)) {
    return false;
  }
  const std::optional<int> total =
      work.nameless[only.begin] ? std::nullopt : gain(work, link, primary, only.begin);
  if (total) {
    work.set_score(primary, only.begin, model::add_scores(only.value.score, *total));
  }
  return total.has_value();
}

std::optional<int> ChainGains::gain(const Assignment& work, const ColocationLink& link, int primary,
                                    int node) {
  const int source = pulling_resource(work, link);
  if (link.score != kInfinity || source < 0 || !matches_by_name(work, link, source, primary)) {
    return std::nullopt;
  }
  Entry& entry = entries_[source];
  entry.users.push_back(primary);
  const int own = preferences(work, source, primary, link)[node];
  if (own < 0) {
    return is_penalty(own) ? std::nullopt : std::optional(0);
  }
  // The total has no value while it is computed, so a loop is treated as not being a filter.
  const auto [total, is_new] = entry.by_node.try_emplace(node);
  if (is_new) {
    int sum = 0;
    for (const int index : work.rules.links_with_this(work, source)) {
      const ColocationLink& next = work.colocations[index];
      const std::optional<int> part =
          has_influence(work, next) ? gain(work, next, source, node) : 0;
      if (!part) {
        return std::nullopt;
      }
      sum = model::add_scores(sum, *part);
    }
    total->second = sum;
  }
  return total->second ? std::optional(model::add_scores(own, *total->second)) : std::nullopt;
}

void ChainGains::invalidate(int resource) {
  if (const auto entry = entries_.extract(resource)) {
    for (const int user : entry.mapped().users) {
      invalidate(user);
    }
  }
}

/// Appends the filter of a link and those of all further dependents. `outer` is the filter that
/// leads to the link. Returns false if a link is not a filter or is part of a loop.
bool InstancePulls::append_filters(Assignment& work, const ColocationLink& link, int instance,
                                   float factor, const model::NodeMap<int>& outer,
                                   std::vector<Filter>& filters) {
  const int source = pulling_resource(work, link);
  if (link.score < (are_mandatory_ ? kInfinity : 1) || source < 0 || work.of(source).merging ||
      top_of(work, source) == top_of(work, instance)) {
    return false;
  }
  model::NodeMap<int> scores = preferences(work, source, instance, link);
  if (!are_mandatory_) {
    factor = factor * static_cast<float>(link.score) / static_cast<float>(kInfinity);
    add_to_bounds(scores, factor);
  }
  scores.update(outer, [](int& score, int passed) { score = passed < 0 ? -kInfinity : score; });
  if (scores.count_if(is_penalty) > 0) {
    return false;
  }
  filters.push_back({scores});
  if (scores.count_if([](int score) { return score >= 0; }) == 0) {
    return true;
  }
  work.of(source).merging = true;
  const bool is_filter =
      std::ranges::all_of(work.rules.links_with_this(work, source), [&](int index) {
        const ColocationLink& next = work.colocations[index];
        return !has_influence(work, next) ||
               append_filters(work, next, instance, factor, scores, filters);
      });
  work.of(source).merging = false;
  return is_filter;
}

void InstancePulls::add_to_bounds(const model::NodeMap<int>& scores, float factor) {
  lowest_penalty_ = std::min(lowest_penalty_, -weighted_score(factor, -kInfinity));
  for (const auto& [begin, end, score] : scores.runs()) {
    const int gain = weighted_score(factor, score);
    for (int node = begin; node < end && gain > 0; ++node) {
      int& sum = possible_gains_[at(node)];
      sum = model::add_scores(sum, gain);
      highest_gain_ = std::max(highest_gain_, sum);
    }
  }
}

InstancePulls::InstancePulls(Assignment& work, int clone)
    : possible_gains_(work.state.nodes.size()) {
  const Links& all = work.colocations.with_this[at(clone)];
  are_mandatory_ =
      std::ranges::any_of(all, [&](int link) { return work.colocations[link].mandatory(); });
  const model::NodeMap<int> everywhere(work.node_count(), 0);
  std::vector<Filter> filters;
  bool are_filters = true;
  for (const int index : all) {
    const ColocationLink& link = work.colocations[index];
    if (!has_influence(work, link)) {
      continue;
    }
    const std::size_t first = filters.size();
    // Optional links are applied after all mandatory links, whatever their position.
    const bool is_later = link.mandatory() != are_mandatory_;
    are_filters =
        are_filters && (is_later || append_filters(work, link, work.children(clone).front(), 1,
                                                   everywhere, filters));
    if (are_filters && !is_later) {
      links_.push_back(index);
      filters[first].link = index;
    } else {
      filters.resize(first);
      remaining_.push_back(index);
    }
  }
  rank_nodes(filters, work.node_count());
}

/// Of two nodes, the better one passes the first filter that only one of them passes.
void InstancePulls::rank_nodes(const std::vector<Filter>& filters, int nodes) {
  // No filter distinguishes the nodes of one segment.
  std::vector<int> bounds{0, nodes};
  for (const Filter& filter : filters) {
    for (const auto& run : filter.scores.runs()) {
      bounds.push_back(run.end);
    }
  }
  std::ranges::sort(bounds);
  bounds.erase(std::unique(bounds.begin(), bounds.end()), bounds.end());
  std::vector<std::vector<int>> passed(bounds.size() - 1);
  std::vector<int> gains(passed.size());
  for (std::size_t index = 0; index < filters.size(); ++index) {
    for (const auto& [begin, end, score] : filters[index].scores.runs()) {
      auto segment =
          static_cast<std::size_t>(std::ranges::lower_bound(bounds, begin) - bounds.begin());
      for (; score >= 0 && bounds[segment] < end; ++segment) {
        passed[segment].push_back(static_cast<int>(index));
        gains[segment] = model::add_scores(gains[segment], score);
      }
    }
  }
  for (std::vector<int>& list : passed) {
    list.push_back(kNoRank);
  }
  std::vector<std::vector<int>> sorted = passed;
  std::sort(sorted.begin(), sorted.end());
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  for (const std::vector<int>& list : sorted) {
    Rank& rank = by_rank_.emplace_back();
    for (const int index : list) {
      if (index != kNoRank && filters[at(index)].link >= 0) {
        rank.links.push_back(filters[at(index)].link);
      }
    }
  }
  for (std::size_t segment = 0; segment < passed.size(); ++segment) {
    const auto rank =
        std::lower_bound(sorted.begin(), sorted.end(), passed[segment]) - sorted.begin();
    ranks_.resize(at(bounds[segment + 1]), static_cast<int>(rank));
    model::NodeMap<int>& changes = by_rank_[static_cast<std::size_t>(rank)].changes;
    changes.extend(bounds[segment], -kInfinity);
    changes.extend(bounds[segment + 1], gains[segment]);
  }
  for (Rank& rank : by_rank_) {
    rank.changes.extend(nodes, -kInfinity);
  }
}

bool InstancePulls::can_filter(const Weights& weights) const {
  const auto can_recover = [&](Weight weight) {
    return weight.is_eligible() && weight.score + highest_gain_ >= lowest_penalty_;
  };
  return !has_penalty(weights) && (are_mandatory_ || weights.count_if(can_recover) == 0);
}

void InstancePulls::apply(Assignment& work, int instance) const {
  const Weights& weights = work.weights(instance);
  if (!can_filter(weights)) {
    for (const int link : links_) {
      pull(work, work.colocations[link], instance);
    }
    return;
  }
  int best = kNoRank;
  for (const auto& [begin, end, weight] : weights.runs()) {
    if (weight.is_eligible()) {
      best = std::min(best, *std::min_element(ranks_.begin() + begin, ranks_.begin() + end));
    }
  }
  if (best == kNoRank) {
    return;
  }
  const auto gets_banned = [&](int node) {
    return weights[node].is_eligible() && ranks_[at(node)] != best;
  };
  if (!are_mandatory_ || work.traces(PlacementTrace::Detail::all_nodes) ||
      (work.trace != nullptr &&
       std::ranges::any_of(work.resource(instance).running_on, gets_banned))) {
    // Only the filters that the best nodes pass have an effect. The trace names each of them.
    for (const int link : by_rank_[at(best)].links) {
      pull(work, work.colocations[link], instance);
    }
    return;
  }
  work.change_weights(instance).update(by_rank_[at(best)].changes,
                                       [](Weight& weight, int change) { weight.add(change); });
}

model::NodeSet InstancePulls::nodes_before(const Weights& weights, int node) const {
  // A remaining link could make up for a finite penalty.
  const int limit =
      can_filter(weights) && (are_mandatory_ || remaining_.empty()) ? ranks_[at(node)] : 0;
  model::NodeSet before;
  for (const auto& [begin, end, weight] : weights.runs()) {
    for (int each = weight.is_eligible() ? begin : end; each < end; ++each) {
      if (ranks_[at(each)] < limit) {
        before.extend(each, false);
        before.extend(each + 1, true);
      }
    }
  }
  before.extend(weights.size(), false);
  return before;
}

const std::vector<InstanceBatch>& instance_batches(Assignment& work, int clone) {
  std::vector<InstanceBatch>& batches = work.batches[clone];
  if (!batches.empty()) {
    return batches;
  }
  for (const int instance : work.children(clone)) {
    const int node = work.assigned_node(instance);
    const int size = node < 0 ? 0 : work.node_count();
    if (batches.empty() || batches.back().matches.size() != size) {
      batches.push_back({{}, {size, 0}});
    }
    InstanceBatch& batch = batches.back();
    batch.instances.push_back(instance);
    if (work.nameless[node]) {
      batch.matches.update(work.nameless,
                           [](int& count, bool nameless) { count += nameless ? 1 : 0; });
    } else if (node >= 0) {
      batch.matches.set(node, batch.matches[node] + 1);
    }
  }
  return batches;
}

bool apply_batch(Assignment& work, int dependent, const InstanceBatch& batch,
                 const ColocationLink& link) {
  // A dependent that has a usable node keeps it, so no addition is rolled back.
  if (!work.rules.shortcuts || batch.matches.size() == 0 || link.score < 0 ||
      link.primary_role != model::Role::unknown ||
      work.rules.effect_of(work, dependent, batch.instances.front(), link, false) !=
          LinkEffect::location ||
      !matches_by_name(work, link, dependent, batch.instances.front()) ||
      !any_node_usable(work, work.weights(dependent))) {
    return false;
  }
  work.change_weights(dependent).update(batch.matches, [&](Weight& weight, int count) {
    for (; count > 0; --count) {
      weight.add(link.score);
    }
  });
  return true;
}

bool has_only_links_of_clone(const Assignment& work, int instance) {
  const model::Resource& parent = work.resource(work.resource(instance).parent);
  return parent.variant == model::Variant::clone && parent.parent < 0 &&
         work.resource(instance).variant == model::Variant::primitive &&
         work.colocations.with_this[at(instance)].empty() &&
         work.colocations.with_others[at(instance)].empty();
}

void prepare_instance_pulls(Assignment& work, int collective) {
  // The weights of the dependents must not change, so an instance must not assign another resource.
  const auto is_assigned = [&](int link) {
    return work.of(work.colocations[link].primary).assigned;
  };
  const auto is_plain = [&](int instance) { return has_only_links_of_clone(work, instance); };
  if (work.rules.shortcuts && !work.colocations.with_this[at(collective)].empty() &&
      !work.children(collective).empty() &&
      std::ranges::all_of(work.children(collective), is_plain) &&
      std::ranges::all_of(work.colocations.with_others[at(collective)], is_assigned)) {
    work.instance_pulls.try_emplace(collective, work, collective);
  }
}

const InstancePulls* instance_pulls_of(const Assignment& work, int instance) {
  const auto found = work.instance_pulls.find(work.resource(instance).parent);
  return found == work.instance_pulls.end() || work.of(found->first).ignores_attraction
             ? nullptr
             : &found->second;
}

}  // namespace mainstay::scheduler
