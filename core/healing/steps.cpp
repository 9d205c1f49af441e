// SPDX-License-Identifier: Apache-2.0
#include "core/healing/steps.h"

#include <algorithm>
#include <set>
#include <span>

#include <pugixml.hpp>

#include "core/base/unix_time.h"
#include "core/cib/history.h"
#include "core/healing/edits.h"
#include "core/healing/interruptions.h"
#include "core/healing/sites.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/schedule.h"

namespace mainstay::healing {
namespace {

using model::ClusterState;
using model::HealingStep;
using Kind = HealingStep::Kind;
using Sites = std::vector<const Site*>;
using Batch = std::span<const Site* const>;

constexpr std::size_t kMaxSteps = 200;
/// A step that is due, but is not taken yet, is considered again after this time.
constexpr Second kWhileBusy = 5;

/// A trial is a run of the scheduler, and delays the plan that includes it.
std::size_t trials_for(const ClusterState& state) {
  constexpr std::size_t kBudget = 100'000;
  constexpr std::size_t kFewest = 3;
  constexpr std::size_t kMost = 32;
  return std::clamp(kBudget / (state.resources.size() * state.nodes.size() + 1), kFewest, kMost);
}

bool has_work(const model::GraphAction& action) {
  return action.runnable && action.kind == model::ActionKind::resource &&
         (changes_state(action.task) || action.task == model::Task::monitor);
}

bool is_promotable(const ClusterState& state, int resource) {
  return resource >= 0 && (state.resource(resource).promotable ||
                           is_promotable(state, state.resource(resource).parent));
}

class Decider {
 public:
  Decider(const cib::Document& cib, const ClusterState& state, const model::TransitionGraph& graph,
          LocalTime now, const std::vector<Site>& sites)
      : cib_(cib),
        state_(state),
        graph_(graph),
        now_(now),
        second_(to_unix_seconds(now.utc)),
        sites_(sites),
        trials_(trials_for(state)) {
    for (const model::GraphAction& action : graph.actions) {
      if (has_work(action)) {
        busy_.insert(action.resource);
      }
    }
  }

  Decision run() {
    Sites due;
    for (const Site& site : sites_) {
      if (site.next && is_due(site)) {
        due.push_back(&site);
      } else if (site.next) {
        wake(site.due);
      }
    }
    std::ranges::stable_sort(due, {}, &Site::due);
    const auto select = [&due](Kind kind, bool deferred) {
      Sites some;
      std::ranges::copy_if(due, std::back_inserter(some), [&](const Site* site) {
        return site->next == kind && site->is_deferred() == deferred;
      });
      return some;
    };
    settle(select(Kind::ban, false));
    retry(select(Kind::retry, false));
    retry(rotated(select(Kind::retry, true)));
    settle(available(select(Kind::clear, false)));
    if (busy_.empty()) {  // These trials are not urgent, so they must not delay a recovery.
      settle(available(rotated(select(Kind::clear, true))));
    }
    for (const Site* site : available(select(Kind::forget, false))) {
      decision_.steps.push_back(step_of(*site));
    }
    // The DC omits the steps of a resource that has an action in flight.
    if (std::ranges::any_of(due, [](const Site* site) { return !site->is_deferred(); }) ||
        !decision_.steps.empty()) {
      wake(second_ + kWhileBusy);
    }
    return std::move(decision_);
  }

 private:
  /// A time far in the future stems from a clock that has since been set back.
  bool is_due(const Site& site) const {
    const Second longest = site.next == Kind::forget ? kSeriesGap : kLongestPause;
    return site.due <= second_ || site.due > second_ + longest + kStablePeriod;
  }

  void wake(Second time) {
    const WallTime wall = from_unix_seconds(time);
    decision_.recheck_at = std::min(decision_.recheck_at.value_or(wall), wall);
  }

  /// If the trials do not suffice for all deferred sites, each still gets its turn.
  Sites rotated(Sites sites) const {
    if (!sites.empty()) {
      std::rotate(sites.begin(), sites.begin() + second_ % std::ssize(sites), sites.end());
    }
    return sites;
  }

  Sites available(Sites sites) const {
    std::erase_if(sites, [this](const Site* site) { return busy_.contains(site->resource); });
    sites.resize(std::min(sites.size(), kMaxSteps - std::min(decision_.steps.size(), kMaxSteps)));
    return sites;
  }

  /// A resource is tried on one node at a time. With two open nodes, a failure on the first would
  /// make the scheduler move it to the second, and no trial would have covered that move.
  void retry(Sites open) {
    while (trials_ > 0 && !(open = available(std::move(open))).empty()) {
      std::set<std::string_view> chosen;
      const auto rest = std::stable_partition(open.begin(), open.end(), [&](const Site* site) {
        return !state_.resource(site->instance).unique || chosen.insert(site->resource).second;
      });
      settle({open.begin(), rest});
      open.erase(open.begin(), rest);
    }
  }

  /// Takes the steps that interrupt nothing, and defers the others.
  void settle(Batch batch) {
    if (batch.empty() || trials_ == 0) {
      return;
    }
    const std::string victim = trial(batch);
    if (victim.empty()) {
      std::ranges::for_each(batch, [this](const Site* site) { take(*site); });
    } else if (batch.size() > 1 && trials_ >= 2) {
      settle(batch.first(batch.size() / 2));
      settle(batch.subspan(batch.size() / 2));
    } else {
      std::ranges::for_each(batch,
                            [&](const Site* site) { defer(*site, victim, batch.size() == 1); });
    }
  }

  void take(const Site& site) {
    decision_.steps.push_back(step_of(site));
    taken_.push_back(&site);
    if (site.next == Kind::retry) {
      busy_.insert(site.resource);
    }
  }

  void defer(const Site& site, const std::string& victim, bool is_certain) {
    if (site.next == Kind::ban ||
        (site.is_deferred() && (!is_certain || site.record.protects == victim))) {
      return;
    }
    Record record = site.record;
    record.tried = std::max(second_, site.last_failure);
    record.protects = victim;
    decision_.steps.push_back({.kind = Kind::defer,
                               .resource = site.resource,
                               .node = state_.node(site.node).name,
                               .record = record_text(record),
                               .protects = victim});
  }

  HealingStep step_of(const Site& site) const {
    const bool is_retry = site.next == Kind::retry;
    return {.kind = site.next.value_or(Kind::forget),
            .resource = site.resource,
            .node = state_.node(site.node).name,
            .record = record_text({.failures = site.failures,
                                   .last = site.last_failure,
                                   .retries = is_retry ? site.retries + 1 : 0,
                                   .tried = is_retry ? second_ : 0,
                                   .protects = ""}),
            .results = site.results,
            .probes = site.probes};
  }

  /// The transition after these steps and those that were already taken.
  Result<model::TransitionGraph> transition_after(Batch batch) const {
    Sites all = taken_;
    all.insert(all.end(), batch.begin(), batch.end());
    cib::Document copy = cib_;
    model::HealingSteps steps;
    for (const Site* site : all) {
      steps.push_back(step_of(*site));
      // A returning instance will have a promotion score. Even the lowest may move the role.
      const std::string score = "master-" + site->resource;
      if (site->next == Kind::retry && !site->is_down && is_promotable(state_, site->instance) &&
          !state_.node(site->node).attributes.contains(score)) {
        cib::set_transient_attribute(copy, steps.back().node, score, "1");
      }
    }
    if (const Status assumed = assume(copy, steps, now_.utc); !assumed) {
      return assumed.error();
    }
    const auto state = scheduler::read_cluster_state(copy.root(), now_);
    return state ? Result<model::TransitionGraph>(scheduler::schedule_possible(*state))
                 : state.error();
  }

  /// The resource or node that the steps would interrupt; empty if there is none.
  std::string trial(Batch batch) {
    --trials_;
    const auto graph = transition_after(batch);
    if (!graph) {
      return batch.front()->resource;
    }
    if (!interruptions_) {
      interruptions_.emplace(state_, graph_, sites_);
    }
    const std::string victim = interruptions_->first_in(*graph);
    return batch.front()->next == Kind::ban ? victim_of_bans(batch, *graph, victim) : victim;
  }

  /// A resource may take others along to a node on which it has not failed recently. It must not
  /// drag them back and forth. Nor must a ban keep it stopped until its failure-timeout.
  std::string victim_of_bans(Batch batch, const model::TransitionGraph& graph,
                             const std::string& victim) const {
    for (const Site* site : batch) {
      const auto start = std::ranges::find_if(graph.actions, [&](const model::GraphAction& action) {
        return action.runnable && action.task == model::Task::start &&
               action.resource == site->resource;
      });
      if (start == graph.actions.end() && !state_.resource(site->instance).clears_own_failures()) {
        return site->resource;
      }
      if (!victim.empty() && (start == graph.actions.end() || has_failed_on(*site, start->node))) {
        return victim;
      }
    }
    return "";
  }

  bool has_failed_on(const Site& site, const std::string& node) const {
    return std::ranges::any_of(sites_, [&](const Site& other) {
      return other.resource == site.resource && state_.node(other.node).name == node;
    });
  }

  const cib::Document& cib_;
  const ClusterState& state_;
  const model::TransitionGraph& graph_;
  LocalTime now_;
  Second second_;
  const std::vector<Site>& sites_;
  std::size_t trials_;
  std::set<std::string> busy_;  ///< the resources that have actions, or will have after a retry
  std::optional<Interruptions> interruptions_;
  Sites taken_;
  Decision decision_;
};

}  // namespace

Decision decide(const cib::Document& cib, const ClusterState& state,
                const model::TransitionGraph& graph, LocalTime now) {
  if (state.options.maintenance_mode) {
    return {};
  }
  const std::vector<Site> sites = find_sites(state);
  return sites.empty() ? Decision() : Decider(cib, state, graph, now, sites).run();
}

}  // namespace mainstay::healing
