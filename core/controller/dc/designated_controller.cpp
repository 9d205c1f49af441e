// SPDX-License-Identifier: Apache-2.0
// See designated_controller.h.
#include "core/controller/dc/designated_controller.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/printable.h"
#include "core/cib/excerpt.h"
#include "core/cib/history.h"
#include "core/cib/node_names.h"
#include "core/cib/node_state.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/dc/expected_losses.h"
#include "core/controller/dc/missing_daemons.h"
#include "core/controller/dc/plan_input.h"
#include "core/controller/transition/dispatched.h"
#include "core/model/node_activity.h"
#include "core/planner/planner.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kNodeLimit = 64;    ///< actions in flight per node
constexpr std::size_t kBatchLimit = 512;  ///< actions in flight in all

constexpr Duration kSlowPlan{10'000};
constexpr Duration kProbingTime{3'000};  ///< see continues_probes()
constexpr int kMaxWastedPlans = 2;       ///< see defers_messages()

std::size_t limit_of(std::size_t configured, std::size_t fallback) {
  return configured == 0 ? fallback : std::min(configured, fallback);
}

ActionBudget budget_of(const Context& node, const QuickActions& quick) {
  const cib::Settings settings = node.settings();
  const model::ClusterSettings& limits = settings.cluster();
  // An administrator's limit counts every action in full.
  const bool is_exact =
      limits.batch_limit > 0 || limits.node_action_limit > 0 || limits.load_threshold > 0;
  ActionBudget budget(limit_of(limits.batch_limit, kBatchLimit),
                      limit_of(limits.node_action_limit, kNodeLimit), node.in_flight(),
                      limit_of(limits.migration_limit, ActionBudget::kNoLimit),
                      is_exact ? nullptr : &quick);
  if (limits.load_threshold > 0) {
    for (const auto& [name, attributes] : node.attributes().private_values()) {
      if (const auto limit = attributes.find(model::kActionLimitAttribute);
          limit != attributes.end()) {
        budget.restrict(name, parse_number<std::size_t>(limit->second).value_or(kNodeLimit));
      }
    }
  }
  return budget;
}

/// The start of a promotable instance sets its score, and the next plan may require another
/// monitor.
bool may_chain_monitors(const Context& node, const DispatchedAction& action) {
  return action.task == Task::start && !is_of_connection(action) &&
         !action.meta.contains("promoted-max") && node.nodes().find(action.node) != nullptr;
}

}  // namespace

void DesignatedController::resign() {
  if (!node_.is<InCluster>()) {
    owed_.clear();
  }
  if (node_.synced()) {
    forget_ended_losses();
  }
  if (!term_) {
    return;
  }
  term_.reset();
  for (const Timer timer : {plan_timer, recheck, deadline, lost_daemon, silent_host, fence_retry,
                            dampening, setbacks}) {
    node_.emit(CancelTimer{timer});
  }
}

/// Only the DC has transitions that can become outdated.
void DesignatedController::replan() {
  if (term_) {
    term_->outdated = true;
    term_->transitions.abort();
    term_->used_attributes.reset();
  }
}

/// The running transitions continue, and their sets get another plan when they are idle.
void DesignatedController::plan_idle_sets() {
  term_->transitions.mark_partial();
  term_->needs_plan = true;
}

/// A node that leaves never reports its actions, so no transition may wait for one.
std::set<std::uint32_t> DesignatedController::expected_losses() const {
  std::set<std::uint32_t> ids;
  if (!term_ || term_->pending) {
    return ids;
  }
  std::set<std::string> names = term_->transitions.fenced_nodes();
  for (const auto& [key, action] : node_.in_flight()) {
    names.erase(action.node);
  }
  for (const model::Node& node : term_->planned_for.configured) {
    if (names.contains(node.name)) {
      ids.insert(node.id);
    }
  }
  return ids;
}

void DesignatedController::view_changed(const model::View& before) {
  is_expected_loss(before, node_.view(), expected_losses()) ? plan_idle_sets() : replan();
}

void DesignatedController::quorum_info_changed() {
  if (term_) {
    is_expected_loss(term_->planned_for, node_.nodes().quorum_info(), expected_losses())
        ? plan_idle_sets()
        : replan();
  }
}

FormerRelations::Snapshot DesignatedController::relations_before_change() const {
  return FormerRelations::before_change(node_.cib(), node_.in_flight());
}

void DesignatedController::relations_may_differ(const FormerRelations::Snapshot& before) {
  if (before) {
    former_relations_.after_change(before, node_.cib(), node_.in_flight(), owed_.all());
  }
}

void DesignatedController::take_owed(const OweNotifications& message) {
  owed_.add(message.notifications);
}

void DesignatedController::hold_starts(bool holds) {
  if (std::exchange(holds_starts_, holds) != holds) {
    replan();
  }
}

const scheduler::UsedAttributes& DesignatedController::used_attributes() {
  std::optional<scheduler::UsedAttributes>& cache = term_->used_attributes;
  return cache ? *cache : cache.emplace(node_.cib());
}

void DesignatedController::attribute_changed(const std::string& node, const std::string& name) {
  if (!term_) {
    return;
  }
  // The first attribute of an unknown node creates its node_state.
  const bool changes_node =
      scheduler::controls_node(name) || !cib::has_recorded_state(node_.cib(), node);
  if (!changes_node && !used_attributes().contains(name)) {
    return;
  }
  term_->transitions.abort();
  if (!changes_node && term_->pending) {
    term_->pending->plan.missed_attribute();
  } else {
    term_->outdated = true;
  }
}

void DesignatedController::give_up_delivered(std::uint32_t id) {
  if (term_) {
    term_->given_up.erase(id);
  }
}

void DesignatedController::take_result(const OperationResult& result) {
  if (!term_) {
    return;
  }
  if (is_handed_back(result)) {
    if (!term_->transitions.take_back(result.action.key)) {
      finish(result.action.key, true);  // The plan that has replaced its transition waits for it.
    }
    return;
  }
  term_->quick_actions.note(result);
  // The result of a notification is ignored, because failed instances are also notified.
  const bool is_planned = result.action.task == Task::notify
                              ? result.status != model::OperationStatus::cancelled
                              : awaits(result.action.key) && is_expected(result);
  finish(result.action.key, is_planned);
  if (is_planned) {
    return;
  }
  if (term_->pending) {
    term_->pending->plan.missed_surprise(result);
    term_->transitions.abort();
  } else if (has_found_active(result)) {
    term_->only_probes = true;
  } else {
    term_->outdated = true;
    term_->transitions.abort();
  }
}

void DesignatedController::take_check(const OperationResult& result) {
  if (term_) {
    term_->setbacks.take_check(node_, result);
  }
}

void DesignatedController::plan_computed(std::uint64_t number) {
  if (term_ && term_->pending && number == log_.background_plans) {
    term_->pending->is_computed = true;
  }
}

bool DesignatedController::defers_messages() const {
  return term_ && term_->pending && !term_->outdated && term_->wasted_plans >= kMaxWastedPlans &&
         node_.now().steady < term_->pending->defers_until;
}

/// Installs a background plan that is complete. A node that is alone has a deadline for its stops,
/// and does not wait.
void DesignatedController::take_background_plan(bool alone) {
  Term& own = *term_;
  if (!own.pending || (!own.pending->is_computed && !alone)) {
    return;
  }
  if (alone) {
    replan();
  }
  if (own.pending->is_computed) {
    BackgroundPlan& computed = own.pending->plan;
    own.plan_time = node_.now().steady - own.pending->began;
    own.superseded = computed.is_superseded();
    own.probes_until = node_.now().steady + (computed.is_urgent() ? Duration{0} : kProbingTime);
    Transition* transition = install(computed.take(reasons_));
    const bool has_withheld = transition != nullptr && computed.catch_up(*transition);
    const bool is_wasted = own.outdated || has_withheld || (own.superseded && own.is_provisional);
    own.wasted_plans = is_wasted ? own.wasted_plans + 1 : 0;
    record_owed();
  }
  own.pending.reset();
}

bool DesignatedController::awaits(const std::string& key) const {
  return term_ &&
         (term_->transitions.awaits(key) || (term_->pending && term_->pending->plan.awaits(key)));
}

void DesignatedController::finish(const std::string& key, bool success) {
  if (!term_) {
    return;
  }
  term_->transitions.finish(key, success);
  if (term_->pending) {
    term_->pending->plan.missed_end(key, success);
  }
  record_owed();
}

void DesignatedController::record_owed() {
  OweNotifications message;
  for (Transition& transition : term_->transitions) {
    for (Transition::Dispatch& next : transition.take_owed()) {
      message.notifications.push_back(as_dispatched(*next.action, std::move(next.key)));
    }
  }
  owed_.add(message.notifications);
  if (!message.notifications.empty()) {
    node_.send(std::move(message));
  }
}

bool DesignatedController::delivered(const DispatchedAction& action) {
  if (action.task == Task::notify && !returning_nodes(node_).contains(action.node)) {
    owed_.note_sent(action.key);
  }
  return delivered(action.key);
}

bool DesignatedController::delivered(const std::string& key) {
  return term_ && term_->undelivered.erase(key) > 0;
}

void DesignatedController::action_dropped(const DispatchedAction& action) {
  for (const std::string& node :
       {action.node, migration_target(action), starts_connection(action) ? action.resource : ""}) {
    const RemoteNode* remote = node_.remotes().find(node);
    if (term_ && remote != nullptr && !remote->is_active()) {
      term_->dropped_in[node] = remote->round;
    }
  }
  replan();
}

/// A configuration from elsewhere may have other names for the nodes, and no member would run the
/// actions for those names. True while the list is being corrected, by a change that members of all
/// versions apply identically.
bool DesignatedController::correct_names() {
  Term& own = *term_;
  if (own.correcting_names) {
    return true;
  }
  cib::Change change = cib::correct_nodes(node_.cib(), node_.nodes().quorum_info().configured);
  if (change.empty() || change == own.tried_names) {
    return false;
  }
  node_.note(LogLevel::warning, "node_list_corrected",
             "the node list in the CIB does not match corosync's nodelist; correcting the CIB");
  own.tried_names = change;
  own.correcting_names = true;
  node_.send(EditCib{
      .request = 0, .change = std::move(change), .origin = {"mainstayd", "", node_.self().name}});
  return true;
}

void DesignatedController::own_edit_applied(const cib::Change& change, const Status& done) {
  if (!term_ || !term_->correcting_names || change != term_->tried_names) {
    return;
  }
  if (!done) {
    node_.note(LogLevel::error, "node_list_not_corrected",
               "cannot correct the node list in the CIB", {{"reason", done.error().context}});
  }
  term_->correcting_names = false;
}

void DesignatedController::lead(const QuorumInfo& quorum_info,
                                const std::vector<std::string>& silent_hosts, bool alone) {
  if (!term_) {
    term_ = Term{};
  }
  Term& own = *term_;
  if (!(node_.nodes().quorum_info() == quorum_info)) {
    if (!own.sent_quorum_info || !(*own.sent_quorum_info == quorum_info)) {
      own.sent_quorum_info = quorum_info;
      node_.send(quorum_info);
    }
    return;
  }
  own.sent_quorum_info.reset();
  watch_lost();
  watch_restarts();
  own.dampening.watch(node_);
  if (!own.undelivered.empty()) {
    return;  // their place in the order is not known yet
  }
  own.deadlines.watch(node_);
  take_background_plan(alone);
  review_ended_transitions();
  if (continues_probes()) {
    return;
  }
  const bool is_planned = (own.superseded && !own.outdated) || plan_if_due(alone);
  if (is_planned && !own.is_provisional) {
    note_decisions();
  }
  dispatch(Transition::Only::everything);
  if (own.pending) {
    report_if_slow(silent_hosts);
  }
  if (!is_planned) {
    return;
  }
  if (own.superseded) {
    own.only_probes = true;
    node_.arm(plan_timer, Duration{0});
  } else if (!alone && !own.is_provisional) {
    review_setbacks();
  }
  report(silent_hosts);
}

/// The transition-delay counts from the first event, so that later ones cannot postpone a recovery.
/// A node that is alone has a deadline for its stops.
TimePoint DesignatedController::next_plan_time(bool alone) {
  const TimePoint now = node_.now().steady;
  if (!term_->outdated || alone) {
    return log_.pace.next(now);
  }
  term_->outdated_since = term_->outdated_since.value_or(now);
  return std::max(log_.pace.next(now),
                  *term_->outdated_since + node_.settings().cluster().transition_delay);
}

/// Returns whether the newest plan is complete and up to date.
bool DesignatedController::plan_if_due(bool alone) {
  Term& own = *term_;
  const Transition* newest = own.transitions.newest();
  if (!own.pending &&
      (own.outdated || own.needs_plan || (newest != nullptr && newest->needs_next_plan()))) {
    if (const TimePoint next = next_plan_time(alone); next > node_.now().steady) {
      node_.emit(ArmTimer{plan_timer, next});
      return false;
    }
    if (correct_names()) {
      return false;
    }
    plan(alone);
  }
  return !own.pending;
}

void DesignatedController::review_setbacks() {
  const auto forecast =
      [this](const Outages::Assumption& assume) -> std::optional<model::TransitionGraph> {
    if (inline_limit_ && cib::has_more_elements(node_.cib(), *inline_limit_)) {
      return std::nullopt;
    }
    cib::Document copy = document_for_plan(node_, false).value_or(node_.cib());
    assume(copy);
    return schedule_(copy, node_.now().local()).value_or({});
  };
  if (term_->transitions.newest() != nullptr && term_->undelivered.empty()) {
    term_->setbacks.run(node_, term_->transitions, forecast);
  }
}

bool DesignatedController::has_work() const {
  return !node_.in_flight().empty() || !owed_.all().empty() || !term_->transitions.ended();
}

/// The scheduler runs once more on the results. For some histories it plans the same actions every
/// time, which Pacemaker repeats only at its next event.
void DesignatedController::review_ended_transitions() {
  Term& own = *term_;
  const Transition* newest = own.transitions.newest();
  if (own.outdated || !own.needs_review || newest == nullptr || has_work()) {
    return;
  }
  own.needs_review = false;
  if (!newest->plan().busy_sets.empty()) {
    own.needs_plan = true;
    return;
  }
  std::string actions;
  for (const model::GraphAction& action : newest->graph().actions) {
    actions += describe(action);
  }
  const Review review{.plan = log_.plans, .actions = fingerprint(actions)};
  const bool is_repeated =
      own.review && own.review->plan + 1 == review.plan && own.review->actions == review.actions;
  if (!is_repeated) {
    own.review = review;
    own.needs_plan = true;
  }
}

void DesignatedController::report_if_slow(const std::vector<std::string>& silent_hosts) {
  const PendingPlan& pending = *term_->pending;
  if (node_.now().steady < pending.began + kSlowPlan) {
    return;
  }
  if (defers_messages()) {
    node_.emit(ArmTimer{plan_timer, pending.defers_until});
  }
  report(silent_hosts);
}

/// After a restart, thousands of probes may find active resources, and only a few fit in flight. A
/// large plan for each group of them would take minutes.
bool DesignatedController::continues_probes() {
  Term& own = *term_;
  if (!own.only_probes || own.outdated) {
    return false;
  }
  const auto probes = [](const auto& entry) { return is_probe(entry.second); };
  if (node_.now().steady >= own.probes_until ||
      (std::ranges::none_of(own.transitions, &Transition::has_ready_probe) &&
       std::ranges::none_of(node_.in_flight(), probes))) {
    own.outdated = true;
    own.transitions.abort();
    return false;
  }
  dispatch(Transition::Only::probes);
  node_.emit(ArmTimer{plan_timer, own.probes_until});
  return true;
}

void DesignatedController::await_probes(const std::string& remote) {
  replan();
  if (term_) {
    term_->unprobed_remotes.insert(remote);
  }
}

planner::Situation DesignatedController::situation(bool alone) {
  Term& own = *term_;
  planner::Situation known{.unfinished = own.transitions.hand_over(
                               node_.in_flight(), owed_, former_relations_, returning_nodes(node_)),
                           .without_executor = nodes_without_executor(node_, alone),
                           .returning = returning_nodes(node_),
                           .is_restart_likely = own.pauses,
                           .restarted = own.unprobed_remotes,
                           .unseen_hosts = unseen_hosts(node_),
                           .has_uncertain_remotes = holds_starts_,
                           .fencings = fencer_.state_for_plan(),
                           .migrations = migrations_};
  for (const auto& [id, member] : node_.nodes().members()) {
    const bool has_inherited = node_.nodes().has_restarted(id) || !node_.place().was_in_cluster();
    if (has_inherited && own.probed[id] != member.session) {
      known.restarted.insert(member.name);
    }
  }
  for (const auto& [name, remote] : node_.remotes().all()) {
    if (remote.is_active() && node_.nodes().find(remote.host) != nullptr) {
      known.hosts[name] = remote.host;
    }
  }
  // The replica would drop the actions for these nodes again, until their state changes.
  std::erase_if(own.dropped_in, [this](const auto& entry) {
    const RemoteNode* remote = node_.remotes().find(entry.first);
    return remote == nullptr || remote->round != entry.second;
  });
  for (const auto& [name, round] : own.dropped_in) {
    known.without_executor.insert(name);
    if (node_.remotes().find(name)->is<remote_state::Lost>()) {
      known.lost_guests.insert(name);
    }
  }
  return known;
}

void DesignatedController::plan(bool alone) {
  Term& own = *term_;
  own.outdated = own.needs_plan = own.superseded = own.only_probes = false;
  own.outdated_since.reset();
  own.probes_until = {};
  own.planned_for = node_.nodes().quorum_info();
  log_.pace.planned(node_.now().steady);
  const bool exhausted = log_.pace.exhausted();
  if (exhausted && !log_.hurry) {
    node_.note(LogLevel::warning, "scheduler_throttled",
               "too many consecutive transitions; throttling the scheduler. A resource may be "
               "failing repeatedly: see 'mainstay status --full'");
  }
  log_.hurry = exhausted;
  planner::Situation known = situation(alone);
  std::set<std::string> awaited;
  for (const planner::Unfinished& each : known.unfinished) {
    awaited.insert(each.key);
  }
  for (const auto& [target, running] : known.fencings.running) {
    awaited.insert(running.id);
  }
  own.needs_review = !awaited.empty();
  std::optional<cib::Document> adjusted = document_for_plan(node_, alone);
  auto compute = [schedule = schedule_, explain = explain_, known = std::move(known),
                  now = node_.now().local()](const cib::Document& document,
                                             Reasons& reasons) -> Result<planner::Plan> {
    auto graph = (explain != nullptr ? real_scheduler(explain, &reasons) : schedule)(document, now);
    if (!graph) {
      return graph.error();
    }
    return planner::make_plan(std::move(*graph), document, known,
                              [&](const cib::Document& other) { return schedule(other, now); });
  };
  if (alone || !inline_limit_ || !cib::has_more_elements(node_.cib(), *inline_limit_)) {
    own.wasted_plans = 0;
    install(compute(adjusted ? *adjusted : node_.cib(), reasons_));
    return;
  }
  BackgroundPlan background(
      std::bind_front(std::move(compute),
                      adjusted ? std::move(*adjusted) : cib::resting_copy(node_.cib())),
      std::move(awaited));
  node_.emit(ComputePlan{++log_.background_plans, background.job()});
  own.pending = PendingPlan{std::move(background), node_.now().steady,
                            node_.now().steady + std::max(kSlowPlan, 2 * own.plan_time)};
  node_.arm(plan_timer, kSlowPlan);
}

/// Null if the scheduler has failed.
Transition* DesignatedController::install(Result<planner::Plan> made) {
  Term& own = *term_;
  if (!made) {
    if (log_.error != made.error().context) {
      log_.error = made.error().context;
      node_.note(LogLevel::error, "scheduler_failed", "the scheduler cannot compute a transition",
                 {{"reason", log_.error}});
    }
    return nullptr;
  }
  log_.error.clear();
  Transition& transition = own.transitions.add({std::move(*made), ++log_.plans, uuid_});
  if (own.outdated) {
    transition.abort();
    return &transition;
  }
  note_probed(transition.plan());
  own.announcements.skip_repeated(transition);
  own.logged = false;
  own.setbacks.restart();
  SetbackReview::ban_flapping(node_, transition.graph().healing);
  arm_recheck(transition.graph().recheck_at);
  return &transition;
}

/// A restarted node has been probed when a plan has no further probe for it.
void DesignatedController::note_probed(const planner::Plan& plan) {
  Term& own = *term_;
  own.is_provisional = !plan.probing.empty();
  const auto is_probed = [&](const std::string& name) {
    return !plan.probing.contains(name) && !plan.probed_later.contains(name);
  };
  std::erase_if(own.unprobed_remotes, is_probed);
  for (const auto& [id, member] : node_.nodes().members()) {
    if (is_probed(member.name)) {
      own.probed[id] = member.session;
    }
  }
}

void DesignatedController::arm_recheck(std::optional<WallTime> due) {
  const Duration interval = node_.settings().cluster().recheck_interval;
  const bool polled = interval > Duration{0};  // as in Pacemaker, zero switches the polling off
  if (due) {
    const auto until =
        std::max(Duration{1}, std::chrono::duration_cast<Duration>(*due - node_.now().wall));
    node_.arm(recheck, polled ? std::min(until, interval) : until);
  } else if (polled) {
    node_.arm(recheck, interval);
  } else {
    node_.emit(CancelTimer{recheck});
  }
}

/// As in Pacemaker, this interrupts no transition. A failure that expires would otherwise cancel
/// its own recovery.
void DesignatedController::recheck_due() {
  if (term_) {
    plan_idle_sets();
  }
}

void DesignatedController::note_decisions() {
  const Transition* newest = term_->transitions.newest();
  if (newest != nullptr && !std::exchange(term_->logged, true)) {
    log_.decisions.note(node_, newest->plan(), reasons_);
  }
}

void DesignatedController::dispatch(Transition::Only only) {
  Term& own = *term_;
  const std::set<std::string> away =
      owed_.all().empty() ? std::set<std::string>() : returning_nodes(node_);
  std::vector<DispatchedAction> due =
      owed_.due(node_.in_flight(), [&](const DispatchedAction& each) {
        return own.transitions.will_send(each.key) || away.contains(each.node);
      });
  if (due.empty() && std::ranges::none_of(own.transitions, &Transition::has_ready)) {
    return;
  }
  // The nodes report their load in private attributes, which do not change the stamp.
  if (const InFlightStamp stamp = node_.replica().in_flight_stamp();
      !own.budget || own.budget->first != stamp || node_.settings().cluster().load_threshold > 0) {
    own.budget.emplace(stamp, budget_of(node_, own.quick_actions));
  }
  ActionBudget budget = own.budget->second;
  RunActions run;
  for (DispatchedAction& notification : due) {
    if (budget.on(notification.node)) {
      budget.take(notification.node);
      own.undelivered.insert(notification.key);
      run.actions.push_back(std::move(notification));
    }
  }
  for (Transition& transition : own.transitions) {
    for (Transition::Dispatch& next : transition.take_ready(budget, only)) {
      add_action(transition, std::move(next), run);
    }
  }
  if (!run.actions.empty()) {
    node_.send(std::move(run));
  }
  record_owed();
}

void DesignatedController::add_action(Transition& transition, Transition::Dispatch next,
                                      RunActions& run) {
  const model::GraphAction& action = *next.action;
  Term& own = *term_;
  own.undelivered.insert(next.key);
  own.announcements.note(action);
  // Every graph has the announcement of an action that cannot run, the cancellation of a failed
  // monitor in maintenance, and the deletion of the history of a surplus instance that cannot stop.
  // Planning again because of them would never end.
  own.needs_review =
      own.needs_review || (action.task != Task::notify && action.task != Task::cancel &&
                           action.task != Task::lrm_delete);
  if (action.kind == model::ActionKind::fence) {
    fencer_.request(next.key, action);
    return;
  }
  if (changes_state(action.task) && !is_of_connection(action)) {
    note_decisions();  // A provisional plan has proved right.
  }
  if (is_withdrawal(action.task) && !reasons_.empty()) {
    run.reasons[next.key] = printable(reason_in(reasons_, action.resource + " " + action.node));
  }
  run.actions.push_back(as_dispatched(action, std::move(next.key)));
  if (is_withdrawal(action.task)) {
    if (const std::vector<std::string> later = transition.later_stops(action); !later.empty()) {
      run.actions.back().meta[kLaterStops] = join(later, " ");
    }
  }
  if (may_chain_monitors(node_, run.actions.back())) {
    const std::string start = run.actions.back().key;
    for (Transition::Dispatch& monitor : transition.take_monitors_after(action)) {
      add_action(transition, std::move(monitor), run);
      run.actions.back().meta[kAfterStart] = start;
    }
  }
}

void DesignatedController::check(Invariants& invariants) const {
  if (!term_) {
    return;
  }
  term_->transitions.check(invariants, node_.in_flight());
  invariants.require(!term_->outdated || term_->transitions.ended(),
                     "no transition continues after an event that it does not include");
  invariants.require(!term_->pending || term_->transitions.newest() == nullptr,
                     "one plan is computed at a time");
}

void DesignatedController::report(const std::vector<std::string>& silent_hosts) {
  Term& own = *term_;
  PlanReport report;
  if (const Transition* newest = own.transitions.newest()) {
    report.blocked = newest->plan().blocked;
    report.waiting = newest->waits();
  } else if (own.pending) {
    report.blocked = {
        "the scheduler is still computing a transition. No new action starts until it is complete"};
  } else if (!log_.error.empty()) {
    report.blocked = {"the scheduler cannot compute a transition: " + log_.error};
  }
  for (std::string& sentence : fencer_.retries_in_progress()) {
    report.blocked.push_back(std::move(sentence));
  }
  report.blocked.append_range(missing_daemons(node_, silent_hosts));
  report.idle = !own.outdated && !own.pauses && !own.only_probes && !own.pending &&
                own.undelivered.empty() && node_.fencings().running().empty() && !has_work();
  if (report.idle) {
    own.announcements = {};  // Their actions were blocked, and may run much later.
    report.waiting.clear();
  }
  if (report.idle) {
    report.inputs = used_attributes().prefixes();
  }
  // The replicas advance the position of the last report themselves if its inputs are unchanged.
  const std::uint64_t position = report.idle ? node_.replica().position() : 0;
  const PlanReport& known = node_.replica().report();
  report.position = own.sent_report && known.inputs && known.position == position
                        ? own.sent_report->position
                        : position;
  if (own.sent_report != report) {
    report.position = position;
    own.sent_report = report;
    node_.send(report);
  }
}

/// See planner::Situation::is_restart_likely.
void DesignatedController::watch_restarts() {
  TimePoint until;
  for (const auto& [id, since] : log_.lost_since) {
    const Member& member = node_.nodes().lost().at(id);
    if (!member.session.empty() && !member.leaving) {
      until = std::max(until, since + kDaemonRestart);
    }
  }
  const bool pauses = node_.now().steady < until;
  if (std::exchange(term_->pauses, pauses) && !pauses) {
    plan_idle_sets();
  }
  if (pauses) {
    node_.emit(ArmTimer{restart_pause, until});
  }
}

/// A former DC does this too. Otherwise, it would count the next loss from the earlier one.
void DesignatedController::forget_ended_losses() {
  std::erase_if(log_.lost_since,
                [this](const auto& entry) { return !node_.nodes().lost().contains(entry.first); });
}

/// A lost daemon does not time out while its node is in maintenance mode, or while a daemon that
/// is too old runs there.
void DesignatedController::watch_lost() {
  forget_ended_losses();
  std::map<std::uint32_t, TimePoint>& since = log_.lost_since;
  std::erase_if(term_->given_up,
                [this](std::uint32_t id) { return !node_.nodes().lost().contains(id); });
  std::optional<TimePoint> next;
  for (const auto& [id, member] : node_.nodes().lost()) {
    if (node_.place().too_old().contains(id)) {
      since.erase(id);
      continue;
    }
    const bool is_tolerated = node_.is_in_maintenance(member.name);
    const TimePoint due = since.emplace(id, node_.now().steady).first->second +
                          (is_tolerated ? kAbsenceTimeout : lost_daemon_timeout(node_.cib()));
    if (term_->given_up.contains(id) ||
        (is_tolerated && (member.session.empty() || cib::is_absent(node_.cib(), member.name)))) {
      continue;
    }
    if (due <= node_.now().steady) {
      term_->given_up.insert(id);
      if (!is_tolerated) {
        node_.note(LogLevel::error, "daemon_lost",
                   "mainstayd on a node did not return within lost-daemon-timeout; treating the "
                   "node as lost",
                   {{"node", member.name}});
      }
      node_.send(GiveUp{id, is_tolerated});
    } else {
      next = std::min(next.value_or(due), due);
    }
  }
  if (next) {
    node_.emit(ArmTimer{lost_daemon, *next});
  }
}

void DesignatedController::give_up_overdue() {
  if (term_) {
    term_->deadlines.give_up_overdue(node_);
  }
}

}  // namespace mainstay::controller
