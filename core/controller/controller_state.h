// SPDX-License-Identifier: Apache-2.0
// The inside of Controller: one object whose steps are spread over controller.cpp (events),
// sync_steps.cpp (views and joining), order_steps.cpp (ordered messages), lead_steps.cpp (the DC),
// fence_steps.cpp (fencing) and leave_steps.cpp (shutdown).
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/controller/clients.h"
#include "core/controller/controller.h"
#include "core/controller/fence_work.h"
#include "core/controller/leadership.h"
#include "core/controller/local_operations.h"
#include "core/controller/own_attributes.h"
#include "core/controller/phase.h"
#include "core/controller/plan.h"
#include "core/controller/replica.h"
#include "core/controller/transport.h"
#include "core/fencing/means.h"

namespace mainstay::controller {

class Controller::State {
 public:
  State(model::Node self, Replica stored, std::string instance_id, Planner planner, int level);

  std::vector<Effect> handle(const Event& event, Now now);
  const cib::Document& cib() const { return replica_.document(); }
  ClusterInfo info() const;
  void rest() { replica_.rest(); }
  std::vector<model::MonitorTimes> monitor_times() const { return local_.times(); }
  bool has_done(const std::string& once) const { return replica_.has_done(once); }

 private:
  enum Timer : std::uint64_t {
    plan_timer = 1,
    recheck,
    sync_watch,
    escalation,
    deadline,
    store,
    attributes,
    listen,
    lost_daemon,
    silent_host,
    outage,
    departure,
    fence_delay,
    fence_deadline
  };

  // events (controller.cpp)
  void on(const ViewChanged& event);
  void on(const Disconnected& event);
  void on(const Resumed& event);
  void on(const MessageArrived& event);
  void on(const OperationFinished& event);
  void on(const ResourceChanged& event);
  void on(const StartedHere& event);
  void on(const AgentsChanged& event);
  void on(const AttributeSet& event);
  void on(const TimerFired& event);
  void on(const CibStored& event);
  void on(const ChangeCib& event);
  void on(const ReplaceCib& event);
  void on(const ChangeAttribute& event);
  void on(const AwaitIdle& event);
  void on(const ClientGone& event);
  void on(const RequestFencing& event);
  void on(const ConfirmFencing& event);
  void on(const ForgetFencings& event);
  void on(const ShutdownRequested& event);
  void deliver(std::uint32_t from, const std::string& payload);
  void settle();
  bool is_idle() const;
  void store_configuration();
  void tell_stored(const cib::Version& version);
  template <class Request>
  bool accept(const Request& event);
  bool permitted(std::uint64_t request, const Status& allowed);
  void take_held_requests();
  void refuse_all(const std::string& why);
  void answer_idle();
  void tell_attributes();
  void tell_condition();
  std::string condition() const;

  // views and joining (sync_steps.cpp)
  SyncRound* round();
  void begin_round(std::uint64_t ballot);
  void begin_anew(const Member& self);
  void offer_when_met();
  bool all_hosts_are_there() const;
  Offer make_offer() const;
  void tell_of_hosts(const model::View& before);
  std::uint64_t view_fingerprint() const;
  void receive_offer(std::uint32_t from, const Offer& offer);
  void conclude_round(const std::vector<std::uint32_t>& silent = {});
  void lose_round(const SyncResult& result, const std::vector<std::uint32_t>& strangers);
  void receive_snapshot(const Snapshot& snapshot);
  void keep_aside_if_diverged(const Replica& cluster, bool was_apart);
  void sync_overdue();
  void go_on_without_silent();
  bool may_close_round() const;
  void end_round(const EndRound& end);
  void enter_cluster(bool knows_all, std::vector<std::uint32_t> strangers);

  // ordered messages (order_steps.cpp)
  void receive(std::uint32_t from, Envelope envelope);
  void act(std::uint32_t from, WallTime sent, const Offer& message);
  void act(std::uint32_t from, WallTime sent, const Snapshot& message);
  void act(std::uint32_t from, WallTime sent, const EditCib& message);
  void act(std::uint32_t from, WallTime sent, const SwapCib& message);
  void act(std::uint32_t from, WallTime sent, const RunActions& message);
  void act(std::uint32_t from, WallTime sent, const OperationResult& message);
  void act(std::uint32_t from, WallTime sent, const OperationCancelled& message);
  void act(std::uint32_t from, WallTime sent, const OperationLost& message);
  void act(std::uint32_t from, WallTime sent, const NodeAttribute& message);
  void act(std::uint32_t from, WallTime sent, const ShutdownNode& message);
  void act(std::uint32_t from, WallTime sent, const Leaving& message);
  void act(std::uint32_t from, WallTime sent, const Facts& message);
  void act(std::uint32_t from, WallTime sent, const PlanReport& message);
  void act(std::uint32_t from, WallTime sent, const GiveUp& message);
  void act(std::uint32_t from, WallTime sent, const Stored& message);
  void act(std::uint32_t from, WallTime sent, const EndRound& message);
  void act(std::uint32_t from, WallTime sent, const Echo& message);
  void act(std::uint32_t from, WallTime sent, const FenceAsked& message);
  void act(std::uint32_t from, WallTime sent, const FenceStep& message);
  void act(std::uint32_t from, WallTime sent, const FenceStepEnded& message);
  void act(std::uint32_t from, WallTime sent, const FenceEnded& message);
  void act(std::uint32_t from, WallTime sent, const ForgetPast& message);
  void answer_change(std::uint32_t from, std::uint64_t request, const Status& done,
                     const cib::Version& before);
  Clients::Copies copies_elsewhere() const;
  std::string caveat() const;
  void run_here(const OrderedAction& action);
  void refuse_here(const OrderedAction& action);
  void note_result(const OperationResult& result);
  void tell_of_attribute(const std::string& node, const std::string& name);
  void drop_orphaned_monitors();

  // the DC (lead_steps.cpp)
  bool is_dc() const;
  void lead();
  void stop_leading();
  void replan();
  const model::GraphAction* wanted_action(const std::string& key) const;
  void finish(const std::string& key, bool success);
  Facts wanted_facts(bool quorate) const;
  bool most_are_members() const;
  bool changes_last() const;
  std::vector<std::string> silent_hosts() const;
  bool waits_for_silent_hosts();
  bool correct_names();
  void names_corrected(const Status& done);
  void plan();
  /// What may start now; with `late_news` only what tells of the past.
  void dispatch(bool late_news = false);
  void watch_lost();
  Duration patience_with_lost() const;
  bool may_restart() const;
  void watch_deadlines();
  void give_up_overdue();
  void report();
  void note_decisions();
  void arm_recheck();

  // fencing (fence_steps.cpp)
  std::string fencing_circumstances() const;
  Fencings fencings_for_plan();
  std::vector<std::string> fencings_tried_again() const;
  void ask_to_fence(const std::string& id, const model::GraphAction& action);
  bool conducts(const std::string& target) const;
  void conduct_fencings();
  void conduct(const fencing::Fencing& fencing);
  bool is_busy(const fencing::Attempt& next, const fencing::Means& means) const;
  void mark_as_unfenced(const std::string& node, const model::Values& marks);
  void await_fence_step(const fencing::Fencing& fencing);
  void begin_due_fence_steps();
  void begin_fence_step(FenceWork::Duty& duty);
  void end_fence_step(const model::ActionOutcome& outcome);
  void react_to_own_fencing();
  void answer_fence_clients(const std::string& target, const std::optional<Error>& error);
  std::optional<Error> cannot_fence(const std::string& target) const;
  void request_fencing(const RequestFencing& event);
  void confirm_fencing(const ConfirmFencing& event);
  void forget_fencings(const ForgetFencings& event);

  // shutdown (leave_steps.cpp)
  void begin_departure();
  void arm_escalation();
  void begin_departure_anew();
  void ask_to_leave();
  void say_farewell();
  std::string waits_for(const std::string& node) const;
  void note_departure();
  void go_solo(std::optional<Missed> missed = {});
  void judge_outage();
  void leave(const std::string& why_early);
  void come_back();

  void send(Message message, bool lasting = true);
  void emit(std::vector<Effect> effects);
  /// The Effect is made in its place.
  template <class Kind>
  void emit(Kind effect) {
    out_.emplace_back(std::move(effect));
  }
  void note(LogLevel level, std::string message, LogFields fields = {});
  void arm(Timer timer, Duration delay) { emit(ArmTimer{timer, now_.steady + delay}); }
  /// Empty: nobody has said it yet.
  std::string known_name(std::uint32_t id) const;
  std::string name_of(std::uint32_t id) const;
  template <class Kind>
  bool is() const {
    return std::holds_alternative<Kind>(phase_);
  }
  /// Takes part in the cluster's decisions, be it a cluster of one.
  bool synced() const;

  model::Node self_;
  std::string instance_;
  Planner planner_;
  int level_;  ///< the highest that this node understands
  Now now_{};
  std::vector<Effect> out_;

  Transport transport_;
  Replica replica_;
  LocalOperations local_;
  Clients clients_;
  FenceWork fence_work_;
  OwnAttributes attributes_;
  std::optional<TimePoint> attributes_armed_;

  Phase phase_;
  model::View view_;          ///< the last one; of nobody while outside
  std::uint64_t ballot_ = 0;  ///< highest seen
  std::string session_;
  bool was_in_cluster_ = false;  ///< this process may have started something, and others know it
  std::optional<Departure> departure_;
  bool behind_ = false;    ///< stood still, and has not heard all that was ordered meanwhile
  std::string condition_;  ///< as last told

  std::optional<Leadership> leadership_;
  PlanLog plan_log_;
  std::string transition_uuid_;

  struct DiskCopy {
    std::string digest;
    cib::Accepted accepted;
    bool operator==(const DiskCopy&) const = default;
  };
  DiskCopy disk_copy() const { return {replica_.config_digest(), replica_.accepted()}; }
  DiskCopy on_disk_;
  std::string not_stored_;  ///< why the last attempt failed
  std::optional<cib::Version> storing_;
  DiskCopy storing_copy_;
};

}  // namespace mainstay::controller
