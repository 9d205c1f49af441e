// SPDX-License-Identifier: Apache-2.0
// The work of the DC: it publishes its view, plans, dispatches actions, gives up on
// lost daemons and unanswered actions, and reports progress. Every node has one of these objects;
// it is idle except on the DC.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/controller/context/context.h"
#include "core/controller/dc/action_deadlines.h"
#include "core/controller/dc/announcements.h"
#include "core/controller/dc/background_plan.h"
#include "core/controller/dc/dampening_timers.h"
#include "core/controller/dc/decision_log.h"
#include "core/controller/dc/pace.h"
#include "core/controller/dc/setback_review.h"
#include "core/controller/fencing/fencing_coordinator.h"
#include "core/controller/transition/scheduler.h"
#include "core/controller/transition/transitions.h"
#include "core/scheduler/used_attributes.h"

namespace mainstay::controller {

class DesignatedController {
 public:
  /// `node`, `fencer` and `migrations` outlive it. `uuid` ends the transition keys of this process.
  DesignatedController(Context& node, FencingCoordinator& fencer, const Migrations& migrations,
                       Scheduler schedule, std::string uuid)
      : node_(node),
        fencer_(fencer),
        migrations_(migrations),
        schedule_(std::move(schedule)),
        uuid_(std::move(uuid)) {}

  void explain_with(Explainer explain) { explain_ = explain; }
  /// See Controller::plan_in_background().
  void plan_in_background(std::size_t above_elements) { inline_limit_ = above_elements; }
  void plan_computed(std::uint64_t number);
  /// Whether ordered messages should wait for the plan that is being computed, because they have
  /// overtaken the previous plans. For the protocol, that is only a slow delivery to this node.
  bool defers_messages() const;

  /// Does all that is due. Nothing is planned until the replica has this `quorum_info`.
  /// `silent_hosts`: the names of those that the cluster waits for. `alone`: this node has left its
  /// cluster, and only stops its own resources.
  void lead(const QuorumInfo& quorum_info, const std::vector<std::string>& silent_hosts,
            bool alone);
  /// This node is not the DC, or not any more.
  void resign();
  bool is_leading() const { return term_.has_value(); }

  /// The transitions are out of date. They start no further action.
  void replan();
  /// Like replan(), unless the transitions expect the change. Call the first before the replica
  /// loses the members that have left.
  void view_changed(const model::View& before);
  void quorum_info_changed();
  /// Every member calls these before and after a change of the configuration.
  FormerRelations::Snapshot relations_before_change() const;
  void relations_may_differ(const FormerRelations::Snapshot& before);
  /// Causes a new plan if the scheduler can read this transient attribute.
  void attribute_changed(const std::string& node, const std::string& name);
  /// Advances the plan, or causes a new one if the result is not expected.
  void take_result(const OperationResult& result);
  void take_check(const OperationResult& result);
  const std::vector<DispatchedAction>& owed() const { return owed_.all(); }
  /// For those that this DC has not recorded itself.
  void take_owed(const OweNotifications& message);
  /// Whether a plan expects the end of that action or fencing operation.
  bool awaits(const std::string& key) const;
  void finish(const std::string& key, bool success);
  /// A dispatched action has its place in the order. False: this DC did not wait for it.
  bool delivered(const DispatchedAction& action);
  bool delivered(const std::string& key);
  /// The replica has not accepted a dispatched action.
  void action_dropped(const DispatchedAction& action);
  /// An edit that this node sent for no client was applied or refused.
  void own_edit_applied(const cib::Change& change, const Status& done);
  /// A new mainstayd runs on that host, so the lost-daemon timeout begins again.
  void daemon_returned(std::uint32_t id) { log_.lost_since.erase(id); }
  void give_up_delivered(std::uint32_t id);
  /// The history of that remote node was erased. Nothing starts or stops until it is probed.
  void await_probes(const std::string& remote);
  /// See RemoteDeadlines::is_any_uncertain().
  void hold_starts(bool holds);
  /// For Timer::recheck.
  void recheck_due();
  /// For Timer::deadline.
  void give_up_overdue();

  void check(Invariants& invariants) const;

 private:
  struct PendingPlan {
    BackgroundPlan plan;
    TimePoint began;
    TimePoint defers_until;  ///< see defers_messages()
    bool is_computed = false;
  };
  /// A transition after which the scheduler has run once more.
  struct Review {
    std::uint64_t plan = 0;
    std::uint64_t actions = 0;  ///< their fingerprint
  };
  /// Exists only while this node is the DC.
  struct Term {
    bool outdated = true;       ///< something happened that the plan does not include
    bool needs_plan = false;    ///< for the idle sets; the transitions of the others continue
    bool needs_review = false;  ///< see review_ended_transitions()
    bool pauses = false;        ///< see watch_restarts()
    Transitions transitions;
    std::optional<TimePoint> outdated_since;  ///< see next_plan_time()
    std::optional<Review> review;
    std::optional<PendingPlan> pending;
    bool superseded = false;      ///< see BackgroundPlan
    bool is_provisional = false;  ///< the newest plan waits for the probes of a restarted node
    /// Until then, the transition finishes its probes although some have found active resources.
    TimePoint probes_until;
    bool only_probes = false;  ///< it does so now
    int wasted_plans = 0;  ///< consecutive background plans whose ready actions could not all start
    Duration plan_time{0};                                     ///< of the last background plan
    std::optional<scheduler::UsedAttributes> used_attributes;  ///< a cache
    bool logged = false;                                       ///< its decisions
    std::set<std::string> undelivered;  ///< keys of actions that are sent and not yet delivered
    ActionDeadlines deadlines;
    QuickActions quick_actions;
    std::optional<std::pair<InFlightStamp, ActionBudget>> budget;  ///< a cache
    QuorumInfo planned_for;
    std::optional<QuorumInfo> sent_quorum_info;
    std::optional<PlanReport> sent_report;
    cib::Change tried_names;                      ///< the last correction of the list of nodes
    bool correcting_names = false;                ///< it is sent and not yet delivered
    std::set<std::uint32_t> given_up;             ///< GiveUp is sent and not yet delivered
    std::map<std::uint32_t, std::string> probed;  ///< sessions of restarted members, once probed
    std::set<std::string> unprobed_remotes;
    /// By remote node: the round in which it last had no connection for an action.
    std::map<std::string, std::uint64_t> dropped_in;
    Announcements announcements;
    DampeningTimers dampening;
    SetbackReview setbacks;
  };
  /// Outlives a term, so that no number is reused, nothing is logged twice and no timeout restarts.
  struct PlanLog {
    Pace pace;
    std::uint64_t plans = 0;
    std::uint64_t background_plans = 0;
    DecisionLog decisions;
    std::string error;
    bool hurry = false;
    std::map<std::uint32_t, TimePoint> lost_since;  ///< hosts whose mainstayd is gone
  };

  void plan_idle_sets();
  const scheduler::UsedAttributes& used_attributes();
  std::set<std::uint32_t> expected_losses() const;
  bool correct_names();
  bool has_work() const;
  void review_ended_transitions();
  void review_setbacks();
  planner::Situation situation(bool alone);
  TimePoint next_plan_time(bool alone);
  bool plan_if_due(bool alone);
  void plan(bool alone);
  Transition* install(Result<planner::Plan> made);
  void take_background_plan(bool alone);
  void note_probed(const planner::Plan& plan);
  bool continues_probes();
  void dispatch(Transition::Only only);
  void add_action(Transition& transition, Transition::Dispatch next, RunActions& run);
  void record_owed();
  void report_if_slow(const std::vector<std::string>& silent_hosts);
  void forget_ended_losses();
  void watch_lost();
  void watch_restarts();
  void report(const std::vector<std::string>& silent_hosts);
  void note_decisions();
  void arm_recheck(std::optional<WallTime> due);

  Context& node_;
  FencingCoordinator& fencer_;
  const Migrations& migrations_;
  Scheduler schedule_;
  Explainer explain_ = nullptr;
  std::optional<std::size_t> inline_limit_;
  Reasons reasons_;  ///< of the last plan
  std::string uuid_;
  std::optional<Term> term_;
  PlanLog log_;
  FormerRelations former_relations_;
  OwedNotifications owed_;
  bool holds_starts_ = false;
};

}  // namespace mainstay::controller
