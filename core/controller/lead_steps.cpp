// SPDX-License-Identifier: Apache-2.0
// What the DC does: tells what its view says, plans when something changed, hands out what is
// ready, gives up on what never answers, reports.
#include <algorithm>
#include <utility>

#include "core/cib/node_names.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

constexpr Duration kAnswerGrace{60'000};  ///< Pacemaker's cluster-delay
constexpr Duration kRestart{15'000};      ///< more than a mainstayd needs to be back in its cluster
constexpr std::size_t kNodeLimit = 64;    ///< actions in flight per node
constexpr std::size_t kBatchLimit = 512;  ///< actions in flight in all

std::size_t limit_of(const cib::Document& cib, const std::string& option, std::size_t fallback) {
  const std::string text = cib::cluster_option(cib, option);
  std::size_t value = 0;
  for (const char c : text) {
    if (c < '0' || c > '9' || value > fallback) {
      return fallback;
    }
    value = value * 10 + static_cast<std::size_t>(c - '0');
  }
  return value == 0 ? fallback : std::min(value, fallback);
}

}  // namespace

bool Controller::State::is_dc() const {
  return synced() && !replica_.standing().empty() && replica_.standing().front() == self_.id;
}

void Controller::State::stop_leading() {
  leadership_.reset();
  for (const Timer timer : {plan_timer, recheck, deadline, lost_daemon, silent_host}) {
    emit(CancelTimer{timer});
  }
}

/// What happened is for the DC's next plan; nobody else has one.
void Controller::State::replan() {
  if (leadership_) {
    leadership_->outdated = true;
  }
}

/// The action of the DC's plan that an operation in flight stands for.
const model::GraphAction* Controller::State::wanted_action(const std::string& key) const {
  return leadership_ && leadership_->transition ? leadership_->transition->action_of(key) : nullptr;
}

void Controller::State::finish(const std::string& key, bool success) {
  if (leadership_ && leadership_->transition) {
    leadership_->transition->finish(key, success);
  }
}

/// By votes, as quorum counts.
bool Controller::State::most_are_members() const {
  std::uint64_t votes = 0;
  for (const auto& [id, member] : replica_.members()) {
    votes += view_.votes_of(id);
  }
  return 2 * votes > view_.all_votes();
}

/// Whether whoever can go on later knows what is accepted now.
bool Controller::State::changes_last() const {
  return view_.quorate && (most_are_members() || view_.hosts.size() == replica_.members().size());
}

/// Hosts that make the quorum and whose mainstayd may know accepted changes that nobody here knows.
/// Each change is on the disks of most nodes, so most nodes together know them all. And hosts whose
/// mainstayd was silent when this cluster began, which may run anything.
std::vector<std::string> Controller::State::silent_hosts() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  std::vector<std::string> names;
  if (cluster == nullptr || !view_.quorate) {
    return names;
  }
  const bool all_is_known = cluster->knows_all || most_are_members();
  for (const model::Node& host : view_.hosts) {
    const bool stranger = std::find(cluster->strangers.begin(), cluster->strangers.end(),
                                    host.id) != cluster->strangers.end();
    if (!replica_.members().contains(host.id) && (stranger || !all_is_known)) {
      names.push_back(name_of(host.id));
    }
  }
  return names;
}

/// Until they have joined, or for so long, the cluster counts as without quorum.
bool Controller::State::waits_for_silent_hosts() {
  if (silent_hosts().empty()) {
    return false;
  }
  std::optional<TimePoint>& since = std::get<InCluster>(phase_).silent_since;
  since = since.value_or(now_.steady);
  const TimePoint due = *since + patience_with_lost();
  if (due <= now_.steady) {
    return false;
  }
  emit(ArmTimer{silent_host, due});
  return true;
}

Facts Controller::State::wanted_facts(bool quorate) const {
  Facts facts{.dc = self_.id, .quorate = quorate, .hosts = view_.hosts, .configured = {}};
  for (const model::Node& node : view_.configured) {
    if (std::string name = known_name(node.id); !name.empty()) {
      facts.configured.push_back({node.id, std::move(name)});
    }
  }
  for (const auto& member : replica_.members()) {
    const bool listed =
        std::any_of(facts.configured.begin(), facts.configured.end(),
                    [&](const model::Node& node) { return node.id == member.first; });
    if (!listed) {
      facts.configured.push_back({member.first, member.second.name});
    }
  }
  if (quorate && replica_.level() >= 2 && changes_last()) {
    facts.ring = view_.ring_seq;
  }
  return facts;
}

/// A configuration from elsewhere may call our nodes otherwise, and what is planned for those names
/// reaches nobody. True: its list is being corrected, by a change that members of all versions make
/// alike.
bool Controller::State::correct_names() {
  Leadership& own = *leadership_;
  if (own.correcting_names) {
    return true;
  }
  cib::Change change = cib::correct_nodes(cib(), replica_.facts().configured);
  if (change.empty() || change == own.tried_names) {
    return false;
  }
  note(LogLevel::warning,
       "the configuration lists nodes otherwise than the cluster knows them; it is corrected");
  own.tried_names = change;
  own.correcting_names = true;
  send(EditCib{.request = 0, .change = std::move(change), .origin = {"mainstayd", "", self_.name}});
  return true;
}

void Controller::State::names_corrected(const Status& done) {
  if (!done) {
    note(LogLevel::error, "the configuration's list of nodes could not be corrected",
         {{"reason", done.error().context}});
  }
  leadership_->correcting_names = false;
}

void Controller::State::lead() {
  if (!leadership_) {
    leadership_.emplace();
  }
  Leadership& own = *leadership_;
  const Facts facts = wanted_facts(view_.quorate && !waits_for_silent_hosts());
  if (!(replica_.facts() == facts)) {
    if (!own.sent_facts || !(*own.sent_facts == facts)) {
      own.sent_facts = facts;
      send(facts);
    }
    return;
  }
  own.sent_facts.reset();
  watch_lost();
  watch_deadlines();
  if (!own.undelivered.empty()) {
    return;  // their place in the order is not known yet
  }
  if (own.transition && own.transition->ended() && own.transition->moved() &&
      replica_.in_flight().empty()) {
    own.outdated = true;  // look once more at what came out
  }
  if (own.outdated) {
    dispatch(true);  // the new plan will not know of it
    if (!own.undelivered.empty()) {
      return;
    }
    const TimePoint next = plan_log_.pace.next(now_.steady);
    if (next > now_.steady) {
      emit(ArmTimer{plan_timer, next});
      return;
    }
    if (correct_names()) {
      return;
    }
    plan();
  }
  dispatch();
  report();
}

void Controller::State::plan() {
  leadership_->outdated = false;
  leadership_->transition.reset();  // the next one takes its memory
  plan_log_.pace.planned(now_.steady);
  const bool exhausted = plan_log_.pace.exhausted();
  if (exhausted && !plan_log_.hurry) {
    note(LogLevel::warning,
         "plans follow each other without end; they are made more slowly now. Something fails or "
         "changes as soon as it is done");
  }
  plan_log_.hurry = exhausted;
  std::set<std::string> lost;
  for (const auto& [id, member] : replica_.lost()) {
    lost.insert(member.name);
  }
  std::optional<cib::Document> awaiting;
  if (view_.quorate && !replica_.facts().quorate) {
    awaiting.emplace(replica_.document()).set_attribute("quorum-awaited", "1");
  }
  Result<Transition> made =
      make_plan(planner_, awaiting ? *awaiting : replica_.document(), replica_.in_flight(), lost,
                fencings_for_plan(), now_.local());
  if (!made) {
    if (plan_log_.error != made.error().context) {
      plan_log_.error = made.error().context;
      note(LogLevel::error, "no plan can be made", {{"reason", plan_log_.error}});
    }
    return;
  }
  plan_log_.error.clear();
  leadership_->transition = std::move(*made);
  ++plan_log_.plans;
  note_decisions();
  arm_recheck();
}

void Controller::State::arm_recheck() {
  const Duration interval = cib::cluster_duration(cib(), "cluster-recheck-interval");
  const bool polled = interval > Duration{0};  // as in Pacemaker, zero switches the polling off
  const std::optional<WallTime> due = leadership_->transition->graph().recheck_at;
  if (due) {
    const auto until =
        std::max(Duration{1}, std::chrono::duration_cast<Duration>(*due - now_.wall));
    arm(recheck, polled ? std::min(until, interval) : until);
  } else if (polled) {
    arm(recheck, interval);
  } else {
    emit(CancelTimer{recheck});
  }
}

void Controller::State::note_decisions() {
  const model::TransitionGraph& graph = leadership_->transition->graph();
  std::set<model::Decision> decisions;
  for (const model::Decision& decision : graph.decisions) {
    decisions.insert(decision);
    if (!plan_log_.decisions.contains(decision)) {
      note(LogLevel::notice, "planned",
           {{"action", verb_text(decision.verb)},
            {"resource", decision.subject},
            {"details", details_text(decision)},
            {"reason", model::summary_text(decision.reason)},
            {"blocked", decision.blocked ? "yes" : "no"}});
    }
  }
  plan_log_.decisions = std::move(decisions);
  for (const std::string& warning : graph.warnings) {
    const std::vector<std::string>& known = plan_log_.warnings;
    if (std::find(known.begin(), known.end(), warning) == known.end()) {
      note(LogLevel::warning, warning);
    }
  }
  plan_log_.warnings = graph.warnings;
}

void Controller::State::dispatch(bool late_news) {
  std::optional<Transition>& transition = leadership_->transition;
  if (!transition || !transition->has_ready()) {
    return;
  }
  const Room room(limit_of(cib(), "batch-limit", kBatchLimit),
                  limit_of(cib(), "node-action-limit", kNodeLimit), replica_.in_flight());
  const auto name = [this](const model::GraphAction& action) {
    return std::to_string(action.id) + ":" + std::to_string(plan_log_.plans) + ":" +
           std::to_string(action.expected_rc) + ":" + transition_uuid_;
  };
  RunActions run;
  for (const Transition::Dispatch& next : transition->take_ready(room, name, late_news)) {
    const model::GraphAction& action = *next.action;
    leadership_->undelivered.insert(next.key);
    if (action.kind == model::ActionKind::fence) {
      ask_to_fence(next.key, action);
      continue;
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
                           .own_parameters = replica_.level() >= 2
                                                 ? std::optional(action.own_parameters)
                                                 : std::nullopt,
                           .meta = action.meta});
  }
  if (!run.actions.empty()) {
    send(std::move(run));
  }
}

void Controller::State::report() {
  Leadership& own = *leadership_;
  PlanReport report;
  if (own.transition) {
    report.blocked = own.transition->blocked();
  } else if (!plan_log_.error.empty()) {
    report.blocked = {"no plan can be made: " + plan_log_.error};
  }
  for (std::string& sentence : fencings_tried_again()) {
    report.blocked.push_back(std::move(sentence));
  }
  for (const auto& [id, member] : replica_.lost()) {
    report.blocked.push_back(
        member.name + "'s mainstayd is gone and its host is there: what it ran is left alone " +
        (cib::is_in_maintenance(cib(), member.name)
             ? "until it is back or its maintenance ends"
             : "until it is back, or for " + std::to_string(patience_with_lost().count() / 1000) +
                   " s (lost-daemon-timeout)"));
  }
  for (const std::string& host : silent_hosts()) {
    report.blocked.push_back(
        host +
        "'s mainstayd is silent, and may run what nobody knows of or know newer changes: until it "
        "has joined, or for " +
        std::to_string(patience_with_lost().count() / 1000) +
        " s (lost-daemon-timeout), what runs goes on and nothing else starts");
  }
  report.idle = !own.outdated && own.undelivered.empty() && replica_.in_flight().empty() &&
                replica_.fencings().empty() && (!own.transition || own.transition->ended());
  report.position = report.idle ? replica_.position() : 0;
  if (!own.sent_report || !(*own.sent_report == report)) {
    own.sent_report = report;
    send(report);
  }
}

Duration Controller::State::patience_with_lost() const {
  return cib::cluster_duration(cib(), "lost-daemon-timeout");
}

/// Members of the first release, or of little patience, start at once what ran here.
bool Controller::State::may_restart() const {
  return is<InCluster>() &&
         (view_.members.size() == 1 || (replica_.level() >= 1 && patience_with_lost() >= kRestart));
}

/// What a node in maintenance runs stays its own until somebody says otherwise.
void Controller::State::watch_lost() {
  std::map<std::uint32_t, TimePoint>& since = plan_log_.lost_since;
  std::erase_if(since,
                [this](const auto& entry) { return !replica_.lost().contains(entry.first); });
  std::optional<TimePoint> next;
  for (const auto& [id, member] : replica_.lost()) {
    const TimePoint due = since.emplace(id, now_.steady).first->second + patience_with_lost();
    if (cib::is_in_maintenance(cib(), member.name) || leadership_->given_up.contains(id)) {
      continue;
    }
    if (due <= now_.steady) {
      leadership_->given_up.insert(id);
      note(LogLevel::error, "a node's mainstayd did not come back; what it ran counts as lost",
           {{"node", member.name}});
      send(GiveUp{id});
    } else {
      next = std::min(next.value_or(due), due);
    }
  }
  if (next) {
    emit(ArmTimer{lost_daemon, *next});
  }
}

void Controller::State::watch_deadlines() {
  std::map<std::string, TimePoint>& deadlines = leadership_->deadlines;
  bool changed = false;
  // Both are in the order of their keys, and this follows every message: one walk, no search.
  auto known = deadlines.begin();
  for (const auto& [key, action] : replica_.in_flight()) {
    int order = 1;
    while (known != deadlines.end() && (order = known->first.compare(key)) < 0) {
      known = deadlines.erase(known);
    }
    if (order == 0) {
      ++known;
      continue;
    }
    deadlines.emplace_hint(known, key,
                           now_.steady + start_delay(action) + action.timeout + kAnswerGrace);
    changed = true;
  }
  deadlines.erase(known, deadlines.end());
  if (changed) {
    const auto first =
        std::min_element(deadlines.begin(), deadlines.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    emit(ArmTimer{deadline, first->second});
  }
}

void Controller::State::give_up_overdue() {
  if (!leadership_) {
    return;
  }
  for (auto& [key, due] : leadership_->deadlines) {
    if (due <= now_.steady) {
      due = now_.steady + kAnswerGrace;
      send(OperationLost{key});
    }
  }
  if (!leadership_->deadlines.empty()) {
    arm(deadline, kAnswerGrace);
  }
}

}  // namespace mainstay::controller
