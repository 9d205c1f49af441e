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
#include "core/cib/query.h"
#include "core/cib/unseen_nodes.h"
#include "core/controller/context/timeouts.h"
#include "core/controller/local/local_operations.h"
#include "core/controller/remote/remote_policy.h"
#include "core/model/node_activity.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kNodeLimit = 64;    ///< actions in flight per node
constexpr std::size_t kBatchLimit = 512;  ///< actions in flight in all

constexpr Duration kSlowPlan{10'000};
constexpr Duration kProbingTime{3'000};   ///< see continues_probes()
constexpr Duration kRecheckDelay{1'000};  ///< see recheck_due()
constexpr int kMaxWastedPlans = 2;        ///< see defers_messages()

std::size_t limit_of(const cib::Document& cib, const std::string& option, std::size_t fallback) {
  const auto value = parse_number<std::size_t>(cib::cluster_option(cib, option)).value_or(0);
  return value == 0 ? fallback : std::min(value, fallback);
}

/// An action can wait in its node's queue behind a monitor, so a short delay would cause failures.
Duration answer_grace(const cib::Document& cib) {
  return std::max(Duration{60'000}, cib::cluster_duration(cib, "cluster-delay"));
}

ActionBudget budget_of(const Context& node) {
  const cib::Document& cib = node.cib();
  ActionBudget budget(limit_of(cib, "batch-limit", kBatchLimit),
                      limit_of(cib, "node-action-limit", kNodeLimit), node.in_flight(),
                      limit_of(cib, "migration-limit", ActionBudget::kNoLimit));
  if (leading_number<int>(cib::cluster_option(cib, "load-threshold")).value_or(0) > 0) {
    for (const auto& [name, attributes] : node.attributes().private_values()) {
      if (const auto limit = attributes.find(model::kActionLimitAttribute);
          limit != attributes.end()) {
        budget.restrict(name, parse_number<std::size_t>(limit->second).value_or(kNodeLimit));
      }
    }
  }
  return budget;
}

std::set<std::string_view> nodes_with_turns(const Attributes& attributes) {
  static const std::string turn = model::kTurnAttribute;
  std::set<std::string_view> names;
  for (const auto& [name, values] : attributes.private_values()) {
    if (values.contains(turn)) {
      names.insert(name);
    }
  }
  return names;
}

}  // namespace

void DesignatedController::resign() {
  if (!term_) {
    return;
  }
  term_.reset();
  for (const Timer timer : {plan_timer, recheck, deadline, lost_daemon, silent_host, fence_retry,
                            dampening, setbacks}) {
    node_.emit(CancelTimer{timer});
  }
}

/// Only the DC has a transition that can become outdated.
void DesignatedController::replan() {
  if (term_) {
    term_->outdated = true;
    term_->used_attributes.reset();
  }
}

/// The actions in flight, and those that this DC has sent and that follow in the message order.
/// Only their tasks are set.
InFlight DesignatedController::dispatched_tasks() const {
  InFlight all;
  for (const auto& [key, action] : node_.in_flight()) {
    all[key].task = action.task;
  }
  if (term_) {
    for (const std::string& key : term_->undelivered) {
      if (const model::GraphAction* action = wanted_action(key)) {
        all[key].task = action->task;
      }
    }
  }
  return all;
}

FormerRelations::Snapshot DesignatedController::relations_before_change() const {
  return FormerRelations::before_change(node_.cib(), dispatched_tasks());
}

void DesignatedController::relations_may_differ(const FormerRelations::Snapshot& before) {
  if (before) {
    former_relations_.after_change(before, node_.cib(), dispatched_tasks());
  }
}

void DesignatedController::attribute_changed(const std::string& node, const std::string& name) {
  if (!term_) {
    return;
  }
  if (!term_->used_attributes) {
    term_->used_attributes.emplace(node_.cib());
  }
  // The first attribute of an unknown node creates its node_state.
  const bool changes_node =
      scheduler::controls_node(name) || !cib::has_recorded_state(node_.cib(), node);
  if (!changes_node && !term_->used_attributes->contains(name)) {
    return;
  }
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
  if (term_ && !term_->pending) {
    for (Replaced& earlier : term_->replaced) {
      earlier.transition.finish(result);
    }
  }
  if (term_ && term_->pending) {
    term_->pending->plan.missed(result);
  } else if (term_ && !(term_->transition && term_->transition->finish(result))) {
    (has_found_active(result) ? term_->only_probes : term_->outdated) = true;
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

/// Installs a background plan that is complete. If it is outdated, lead() only sends its
/// notifications of past actions. A node that is alone has a deadline for its stops, and does not
/// wait.
bool DesignatedController::awaits_plan(bool alone) {
  Term& own = *term_;
  if (!own.pending || (!own.pending->is_computed && !alone)) {
    return own.pending.has_value();
  }
  own.outdated = own.outdated || alone;
  if (own.pending->is_computed) {
    own.plan_time = node_.now().steady - own.pending->began;
    BackgroundPlan::Outcome outcome = own.pending->plan.take();
    own.superseded = outcome.is_superseded;
    own.probes_until = node_.now().steady + (outcome.is_urgent ? Duration{0} : kProbingTime);
    reasons_ = std::move(outcome.reasons);
    install(std::move(outcome.transition));
    const bool is_wasted =
        own.outdated || outcome.has_withheld || (own.superseded && awaits_probes());
    own.wasted_plans = is_wasted ? own.wasted_plans + 1 : 0;
  }
  own.pending.reset();
  return false;
}

/// The action of the DC's plan that an operation in flight stands for.
const model::GraphAction* DesignatedController::wanted_action(const std::string& key) const {
  return term_ && term_->transition ? term_->transition->action_of(key) : nullptr;
}

void DesignatedController::finish(const std::string& key, bool success) {
  if (term_ && term_->transition) {
    term_->transition->finish(key, success);
  } else if (term_ && term_->pending) {
    term_->pending->plan.missed_end(key, success);
  }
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
  watch_dampening();
  if (!own.undelivered.empty()) {
    return;  // their place in the order is not known yet
  }
  watch_deadlines();
  if (awaits_plan(alone)) {
    report_if_slow(silent_hosts);
    return;
  }
  review_ended_transition();
  if (continues_probes()) {
    return;
  }
  if (own.outdated) {
    send_late_notifications();
    if (!own.undelivered.empty()) {
      return;
    }
    const TimePoint next = log_.pace.next(node_.now().steady);
    if (next > node_.now().steady) {
      node_.emit(ArmTimer{plan_timer, next});
      return;
    }
    if (correct_names()) {
      return;
    }
    plan(alone);
  }
  if (own.pending) {
    return;
  }
  const bool is_provisional = awaits_probes();
  if (own.transition && !is_provisional && !std::exchange(own.logged, true)) {
    note_decisions();
  }
  const auto unheld = holds_starts_ ? Transition::Only::no_starts : Transition::Only::everything;
  dispatch(is_provisional ? Transition::Only::harmless : unheld);
  if (own.superseded) {
    own.only_probes = true;
    node_.arm(plan_timer, Duration{0});
  } else if (own.transition && !alone && !is_provisional && node_.supports(Feature::outages)) {
    review_setbacks();
  }
  report(silent_hosts);
}

void DesignatedController::review_setbacks() {
  const auto forecast =
      [this](const Outages::Assumption& assume) -> std::optional<model::TransitionGraph> {
    if (inline_limit_ && cib::has_more_elements(node_.cib(), *inline_limit_)) {
      return std::nullopt;
    }
    cib::Document copy = document_for_plan(false).value_or(node_.cib());
    assume(copy);
    return planner_(copy, node_.now().local()).value_or({});
  };
  term_->setbacks.run(node_, *term_->transition, forecast);
}

/// The scheduler runs once more on the results. For some histories it plans the same actions every
/// time, which Pacemaker repeats only at its next event.
void DesignatedController::review_ended_transition() {
  Term& own = *term_;
  if (own.outdated || !own.transition || !own.transition->ended() || !own.transition->moved() ||
      !node_.in_flight().empty()) {
    return;
  }
  std::string actions;
  for (const model::GraphAction& action : own.transition->graph().actions) {
    actions += describe(action);
  }
  const Review review{.plan = log_.plans, .actions = fingerprint(actions)};
  const bool is_repeated =
      own.review && own.review->plan + 1 == review.plan && own.review->actions == review.actions;
  if (!is_repeated) {
    own.review = review;
    own.outdated = true;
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

/// The next transition will not have the notifications of actions that have ended.
void DesignatedController::send_late_notifications() {
  dispatch(Transition::Only::late_news);
  for (Replaced& earlier : term_->replaced) {
    dispatch(earlier.transition, earlier.number, Transition::Only::late_news);
  }
}

/// After a restart, thousands of probes may find active resources, and only a few fit in flight. A
/// large plan for each group of them would take minutes.
bool DesignatedController::continues_probes() {
  Term& own = *term_;
  if (!own.only_probes || own.outdated) {
    return false;
  }
  if (node_.now().steady >= own.probes_until || !own.transition ||
      !own.transition->has_ready_probe()) {
    own.outdated = true;
    return false;
  }
  dispatch(Transition::Only::probes);
  node_.emit(ArmTimer{plan_timer, own.probes_until});
  return true;
}

/// Until a restarted member is probed, the plan treats its resources as stopped and may move others
/// for that reason. A superseded plan may have missed the results of the probes.
bool DesignatedController::awaits_probes() {
  bool awaits = false;
  for (const auto& [id, member] : node_.nodes().members()) {
    if (!term_->transition || !node_.nodes().has_restarted(id) ||
        term_->probed[id] == member.session) {
      continue;
    }
    if (term_->superseded || term_->transition->is_probing(member.name)) {
      awaits = true;
    } else {
      term_->probed[id] = member.session;
    }
  }
  const auto is_probing = [this](const std::string& name) {
    const RemoteNode* remote = node_.remotes().find(name);
    return remote != nullptr && remote->is<remote_state::Connected>() && term_->transition &&
           (term_->superseded || term_->transition->is_probing(name));
  };
  std::set<std::string>& remotes = term_->unprobed_remotes;
  remotes.erase(remotes.begin(), std::ranges::find_if(remotes, is_probing));
  return awaits || !remotes.empty();
}

void DesignatedController::await_probes(const std::string& remote) {
  replan();
  if (term_) {
    term_->unprobed_remotes.insert(remote);
  }
}

/// Another partition may use these nodes. This one treats them like a node without its daemon.
std::set<std::string> DesignatedController::remotes_out_of_reach(bool alone) const {
  const Replica& replica = node_.replica();
  std::set<std::string> names;
  if (!replica.remotes().all().empty() && (alone || !controls_remotes(replica, node_.view()))) {
    for (const auto& [name, remote] : replica.remotes().all()) {
      if (!may_use(replica, remote, false)) {
        names.insert(name);
      }
    }
  }
  return names;
}

void DesignatedController::watch_dampening() {
  std::map<std::string, DampeningTimer>& timers = term_->dampening;
  std::erase_if(timers, [this](const auto& entry) {
    return !node_.attributes().dampened().contains(entry.first);
  });
  std::optional<TimePoint> next;
  for (const auto& [name, held] : node_.attributes().dampened()) {
    DampeningTimer& timer = timers[name];
    if (timer.serial != held.serial) {
      timer = {.serial = held.serial, .due = node_.now().steady + held.delay};
    }
    if (timer.due && *timer.due <= node_.now().steady) {
      timer.due.reset();
      node_.send(WriteDampened{name, held.serial});
    } else if (timer.due) {
      next = std::min(next.value_or(*timer.due), *timer.due);
    }
  }
  if (next) {
    node_.emit(ArmTimer{dampening, *next});
  }
}

/// A copy of the CIB with what the scheduler cannot read from it; none if the CIB will do.
std::optional<cib::Document> DesignatedController::document_for_plan(bool alone) const {
  std::optional<cib::Document> copy;
  if (alone) {
    copy.emplace(node_.cib()).set_attribute("leaving-alone", "1");
    cib::forget_other_nodes(*copy, node_.self().name);
  } else if (node_.view().quorate && !node_.nodes().quorum_info().quorate) {
    copy.emplace(node_.cib()).set_attribute("quorum-awaited", "1");
    // No connection can start yet, so a move to such a node would only stop the resource.
    for (const auto& [name, definition] : node_.remotes().definitions()) {
      const RemoteNode* remote = node_.remotes().find(name);
      if (definition.kind != cib::RemoteDefinition::Kind::bundle && !definition.is_cloned &&
          (remote == nullptr || remote->owner.empty())) {
        cib::set_transient_attribute(*copy, name, "maintenance", "true");
      }
    }
  }
  const auto adjusted = [&]() -> cib::Document& {
    return copy ? *copy : copy.emplace(node_.cib());
  };
  for (const std::string& name : remotes_out_of_reach(alone)) {
    cib::set_transient_attribute(adjusted(), name, "maintenance", "true");
  }
  for (const auto& [name, remote] : node_.remotes().all()) {
    if (remote.life.empty() && !remote.is_clean()) {
      cib::mark_remote_unseen(adjusted(), name);
    }
  }
  // An attribute creates the node_state of a node that was never connected.
  for (const std::string& name : cib::nodes_with_only_attributes(copy ? *copy : node_.cib())) {
    if (node_.remotes().is_remote(name)) {
      cib::mark_remote_unseen(adjusted(), name);
    }
  }
  if (!node_.supports(Feature::remote_nodes) && !node_.remotes().definitions().empty()) {
    adjusted().set_attribute(kRemotesUnsupported, "1");
  }
  return copy;
}

/// The actions on these nodes are reported as blocked. The scheduler also plans actions on a lost
/// guest whose container is unmanaged, and they would be dropped again until its state changes.
std::set<std::string> DesignatedController::nodes_without_executor(bool alone) {
  const Replica& replica = node_.replica();
  std::set<std::string> names = remotes_out_of_reach(alone);
  for (const auto& [id, member] : replica.nodes().lost()) {
    names.insert(member.name);
  }
  for (const std::string& name : cib::absent_nodes(node_.cib())) {
    if (replica.remotes().is_unmanaged(name)) {
      names.insert(name);
    }
  }
  for (const auto& [name, remote] : replica.remotes().all()) {
    if (!may_use(replica, remote, true) && replica.remotes().is_unmanaged(name)) {
      names.insert(name);  // The host of this guest has left in maintenance.
    }
  }
  std::erase_if(term_->dropped_in, [&](const auto& entry) {
    const RemoteNode* remote = replica.remotes().find(entry.first);
    return remote == nullptr || remote->round != entry.second;
  });
  for (const auto& [name, round] : term_->dropped_in) {
    names.insert(name);
  }
  return names;
}

void DesignatedController::plan(bool alone) {
  term_->outdated = term_->superseded = term_->only_probes = false;
  term_->probes_until = {};
  if (term_->transition && term_->transition->ended() && !term_->transition->is_continued()) {
    term_->announcements = {};  // Their actions were blocked, and may run much later.
  }
  if (term_->transition && term_->transition->owes_notifications()) {
    term_->replaced.push_back({std::move(*term_->transition), log_.plans});
  }
  term_->transition.reset();  // the next one takes its memory
  log_.pace.planned(node_.now().steady);
  const bool exhausted = log_.pace.exhausted();
  if (exhausted && !log_.hurry) {
    node_.note(LogLevel::warning, "scheduler_throttled",
               "too many consecutive transitions; throttling the scheduler. A resource may be "
               "failing repeatedly: see 'mainstay status --full'");
  }
  log_.hurry = exhausted;
  const std::set<std::string> lost = nodes_without_executor(alone);
  std::optional<cib::Document> adjusted = document_for_plan(alone);
  const InFlight& in_flight = node_.in_flight();
  auto compute = [planner = planner_, explain = explain_, in_flight, lost,
                  former = former_relations_, migrations = migrations_,
                  fencings = fencer_.state_for_plan(),
                  now = node_.now().local()](const cib::Document& document, Reasons& reasons) {
    return make_plan(explain != nullptr ? real_planner(explain, &reasons) : planner, document,
                     in_flight, lost, fencings, now, former, migrations);
  };
  if (alone || !inline_limit_ || !cib::has_more_elements(node_.cib(), *inline_limit_)) {
    term_->wasted_plans = 0;
    install(compute(adjusted ? *adjusted : node_.cib(), reasons_));
    return;
  }
  BackgroundPlan background(
      std::bind_front(std::move(compute),
                      adjusted ? std::move(*adjusted) : cib::resting_copy(node_.cib())),
      in_flight);
  node_.emit(ComputePlan{++log_.background_plans, background.job()});
  term_->pending = PendingPlan{std::move(background), node_.now().steady,
                               node_.now().steady + std::max(kSlowPlan, 2 * term_->plan_time)};
  node_.arm(plan_timer, kSlowPlan);
}

void DesignatedController::install(Result<Transition> made) {
  if (!made) {
    if (log_.error != made.error().context) {
      log_.error = made.error().context;
      node_.note(LogLevel::error, "scheduler_failed", "the scheduler cannot compute a transition",
                 {{"reason", log_.error}});
    }
    return;
  }
  log_.error.clear();
  term_->transition = std::move(*made);
  hold_for_unseen_hosts();
  hold_dropped_connections();
  term_->announcements.skip_repeated(*term_->transition);
  for (Replaced& earlier : term_->replaced) {
    earlier.transition.keep_only(term_->transition->unwanted());
  }
  std::erase_if(term_->replaced,
                [](const Replaced& earlier) { return !earlier.transition.owes_notifications(); });
  ++log_.plans;
  term_->logged = false;
  term_->setbacks.restart();
  arm_recheck();
}

/// A corosync member whose daemon has not joined may run anything. Usually, its probes hold up the
/// starts and promotions. But options can omit them, and the graph lacks those of a pending node.
void DesignatedController::hold_for_unseen_hosts() {
  const Replica& replica = node_.replica();
  term_->unseen_host.clear();
  for (const model::Node& host : replica.nodes().quorum_info().hosts) {
    const auto lost = replica.nodes().lost().find(host.id);
    const bool is_lost = lost != replica.nodes().lost().end();
    if (replica.nodes().members().contains(host.id) || replica.nodes().down().contains(host.id) ||
        (is_lost && !lost->second.session.empty()) || !cib::fences_at_startup(node_.cib())) {
      continue;
    }
    const bool may_hide = cib::may_hide_resources(node_.cib());
    const auto is_held = [&](const model::GraphAction& action) {
      return (action.task == "promote" && (may_hide || !is_lost)) ||
             (action.task == "start" && may_hide && action.agent.standard != "stonith" &&
              !is_of_connection(action));
    };
    if (term_->transition->hold(is_held)) {
      term_->unseen_host = node_.name_of(host.id);
    }
  }
}

/// The scheduler starts the connection of a lost guest if it may not restart the container. The
/// replica would drop that start again until the guest's state changes.
void DesignatedController::hold_dropped_connections() {
  if (term_->dropped_in.empty()) {
    return;
  }
  std::string guest;
  const auto connects_lost_guest = [&](const model::GraphAction& action) {
    const RemoteNode* remote = node_.remotes().find(action.resource);
    const bool is_meant = starts_connection(action) &&
                          term_->dropped_in.contains(action.resource) && remote != nullptr &&
                          remote->is<remote_state::Lost>();
    guest = is_meant ? action.resource : guest;
    return is_meant;
  };
  if (term_->transition->hold(connects_lost_guest)) {
    term_->transition->report_blocked(formatted(
        "guest node {} is lost, and stays offline until its container can be restarted", guest));
  }
}

void DesignatedController::arm_recheck() {
  const Duration interval = cib::cluster_duration(node_.cib(), "cluster-recheck-interval");
  const bool polled = interval > Duration{0};  // as in Pacemaker, zero switches the polling off
  const std::optional<WallTime> due = term_->transition->graph().recheck_at;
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

/// A failure that expires would cancel its own recovery, possibly each time that it recurs.
void DesignatedController::recheck_due() {
  const auto recovers = [](const model::Decision& decision) {
    return decision.verb == model::Decision::Verb::recover && !decision.blocked;
  };
  if (term_ && term_->transition && !term_->transition->ended() &&
      std::ranges::any_of(term_->transition->graph().decisions, recovers)) {
    node_.arm(recheck, kRecheckDelay);
  } else {
    replan();
  }
}

std::string DesignatedController::reason_for(const std::string& resource) const {
  const auto found = reasons_.find(resource);
  return found == reasons_.end() ? "" : found->second;
}

void DesignatedController::note_decisions() {
  const model::TransitionGraph& graph = term_->transition->graph();
  std::set<model::Decision> decisions;
  for (const model::Decision& decision : graph.decisions) {
    decisions.insert(decision);
    if (!log_.decisions.contains(decision)) {
      node_.note(LogLevel::notice, "planned", "planned",
                 {{"action", verb_text(decision.verb)},
                  {"resource", decision.subject},
                  {"details", details_text(decision)},
                  {"reason", decision.reason ? model::summary_text(decision.reason)
                                             : reason_for(decision.subject)},
                  {"blocked", decision.blocked ? "yes" : "no"}});
    }
  }
  log_.decisions = std::move(decisions);
  for (const std::string& warning : graph.warnings) {
    const std::vector<std::string>& known = log_.warnings;
    if (std::find(known.begin(), known.end(), warning) == known.end()) {
      node_.note(LogLevel::warning, "scheduler_warning", warning);
    }
  }
  log_.warnings = graph.warnings;
}

void DesignatedController::dispatch(Transition::Only only) {
  if (term_->transition) {
    dispatch(*term_->transition, log_.plans, only);
  }
}

void DesignatedController::dispatch(Transition& transition, std::uint64_t number,
                                    Transition::Only only) {
  if (!transition.has_ready()) {
    return;
  }
  const ActionBudget budget = budget_of(node_);
  const auto name = [&](const model::GraphAction& action) {
    return std::to_string(action.id) + ":" + std::to_string(number) + ":" +
           std::to_string(action.expected_rc) + ":" + uuid_;
  };
  RunActions run;
  for (const Transition::Dispatch& next : transition.take_ready(budget, name, only)) {
    const model::GraphAction& action = *next.action;
    term_->undelivered.insert(next.key);
    term_->announcements.note(action);
    if (action.kind == model::ActionKind::fence) {
      fencer_.request(next.key, action);
      continue;
    }
    if (is_withdrawal(action.task) && !reasons_.empty()) {
      run.reasons[next.key] = printable(reason_for(action.resource + " " + action.node));
    }
    run.actions.push_back({.key = next.key,
                           .node = action.node,
                           .resource = action.resource,
                           .task = action.task,
                           .agent = action.agent,
                           .interval = action.interval,
                           .timeout = action.timeout,
                           .on_fail = action.on_fail,
                           .parameters = action.parameters,
                           .own_parameters = node_.supports(Feature::full_history)
                                                 ? std::optional(action.own_parameters)
                                                 : std::nullopt,
                           .meta = action.meta});
    if (is_withdrawal(action.task) && node_.supports(Feature::announced_stops)) {
      if (const std::vector<std::string> later = transition.later_stops(action); !later.empty()) {
        run.actions.back().meta[kLaterStops] = join(later, " ");
      }
    }
  }
  if (!run.actions.empty()) {
    node_.send(std::move(run));
  }
}

void DesignatedController::report(const std::vector<std::string>& silent_hosts) {
  Term& own = *term_;
  PlanReport report;
  if (own.transition) {
    report.blocked = own.transition->blocked();
  } else if (own.pending) {
    report.blocked = {
        "the scheduler is still computing a transition. No new action starts until it is complete"};
  } else if (!log_.error.empty()) {
    report.blocked = {"the scheduler cannot compute a transition: " + log_.error};
  }
  for (std::string& sentence : fencer_.retries_in_progress()) {
    report.blocked.push_back(std::move(sentence));
  }
  for (const auto& [id, member] : node_.nodes().lost()) {
    report.blocked.push_back(
        member.name +
        " is a corosync member, but its mainstayd is not running. Its resources are unmanaged " +
        (cib::is_in_maintenance(node_.cib(), member.name)
             ? "until mainstayd returns or the node leaves maintenance mode"
             : "until mainstayd returns, for at most " +
                   std::to_string(lost_daemon_timeout(node_.cib()).count() / 1000) +
                   " s (lost-daemon-timeout)"));
  }
  if (holds_starts_ && own.transition && own.transition->has_ready()) {
    report.blocked.emplace_back(
        "no resource starts until the remote nodes of a lost cluster node are connected or fenced");
  }
  if (own.transition && !own.unseen_host.empty()) {
    report.blocked.push_back(own.unseen_host +
                             " may have active resources, so starts and promotions wait until its "
                             "mainstayd joins or it is fenced");
  }
  for (const std::string& host : silent_hosts) {
    report.blocked.push_back(
        host +
        " is a corosync member, but its mainstayd has not joined. The node may have active "
        "resources or a newer configuration. Until it joins, for at most " +
        std::to_string(lost_daemon_timeout(node_.cib()).count() / 1000) +
        " s (lost-daemon-timeout), active resources keep running and no others are started");
  }
  report.idle = !own.outdated && !own.only_probes && !own.pending && own.undelivered.empty() &&
                node_.in_flight().empty() && node_.fencings().running().empty() &&
                (!own.transition || own.transition->ended());
  report.position = report.idle ? node_.replica().position() : 0;
  if (!own.sent_report || !(*own.sent_report == report)) {
    own.sent_report = report;
    node_.send(report);
  }
}

/// A lost daemon does not time out while its node is in maintenance mode.
void DesignatedController::watch_lost() {
  std::map<std::uint32_t, TimePoint>& since = log_.lost_since;
  std::erase_if(since,
                [this](const auto& entry) { return !node_.nodes().lost().contains(entry.first); });
  std::erase_if(term_->given_up,
                [this](std::uint32_t id) { return !node_.nodes().lost().contains(id); });
  std::optional<TimePoint> next;
  for (const auto& [id, member] : node_.nodes().lost()) {
    const bool is_tolerated = cib::is_in_maintenance(node_.cib(), member.name);
    const TimePoint due = since.emplace(id, node_.now().steady).first->second +
                          (is_tolerated ? kAbsenceTimeout : lost_daemon_timeout(node_.cib()));
    if (term_->given_up.contains(id) ||
        (is_tolerated && (!node_.supports(Feature::absent_nodes) || member.session.empty() ||
                          cib::is_absent(node_.cib(), member.name)))) {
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

/// An action that may be waiting behind a command's turn has no deadline until that turn has ended.
/// A stop would otherwise fail, and its node be fenced, because of a slow `debug-start`.
void DesignatedController::watch_deadlines() {
  std::map<std::string, TimePoint>& deadlines = term_->deadlines;
  const auto delayed = nodes_with_turns(node_.attributes());
  std::optional<Duration> grace;
  // Both are in the order of their keys, and this follows every message: one walk, no search.
  auto known = deadlines.begin();
  for (const auto& [key, action] : node_.in_flight()) {
    if (delayed.contains(action.node)) {
      continue;
    }
    int order = 1;
    while (known != deadlines.end() && (order = known->first.compare(key)) < 0) {
      known = deadlines.erase(known);
    }
    if (order == 0) {
      ++known;
      continue;
    }
    grace = grace ? *grace : answer_grace(node_.cib());
    deadlines.emplace_hint(known, key,
                           node_.now().steady + start_delay(action) + action.timeout + *grace);
  }
  deadlines.erase(known, deadlines.end());
  if (grace) {  // There is a new deadline.
    const auto first =
        std::min_element(deadlines.begin(), deadlines.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    node_.emit(ArmTimer{deadline, first->second});
  }
}

void DesignatedController::give_up_overdue() {
  if (!term_) {
    return;
  }
  constexpr Duration kRepetition{60'000};
  for (auto& [key, due] : term_->deadlines) {
    if (due <= node_.now().steady) {
      due = node_.now().steady + kRepetition;
      node_.send(OperationLost{key});
    }
  }
  if (!term_->deadlines.empty()) {
    node_.arm(deadline, kRepetition);
  }
}

}  // namespace mainstay::controller
