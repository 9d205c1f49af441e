// SPDX-License-Identifier: Apache-2.0
// The inside of Controller: one object whose steps are spread over controller.cpp (events),
// sync_steps.cpp (views and joining), order_steps.cpp (ordered messages), quorum_steps.cpp (what
// this partition may do), store_steps.cpp (disks and acknowledgements), fence_steps.cpp (fencing)
// and leave_steps.cpp (shutdown).
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/controller/clients.h"
#include "core/controller/context.h"
#include "core/controller/controller.h"
#include "core/controller/designated_controller.h"
#include "core/controller/durability.h"
#include "core/controller/fencing_coordinator.h"
#include "core/controller/local_operations.h"
#include "core/controller/own_attributes.h"
#include "core/controller/phase.h"
#include "core/controller/plan.h"
#include "core/controller/remote_deadlines.h"
#include "core/controller/remote_sessions.h"
#include "core/controller/replica.h"

namespace mainstay::controller {

class Controller::State : private Context {
 public:
  State(model::Node self, Replica stored, std::string instance_id, Planner planner, int level);

  std::vector<Effect> handle(const Event& event, Now now);
  using Context::cib;
  void explain_with(Explainer explain) { dc_.explain_with(explain); }
  void plan_in_background(std::size_t above) { dc_.plan_in_background(above); }
  ClusterInfo info() const;
  void rest() { replica_.rest(); }
  std::vector<model::MonitorTimes> monitor_times() const { return local_.times(); }
  bool is_in_contact(TimePoint now, Duration patience) const;
  bool expects_migration() const { return !arriving_.empty(); }
  bool has_done(const std::string& once) const { return replica_.has_done(once); }

 private:
  // events (controller.cpp)
  void on(const ViewChanged& event);
  void on(const Disconnected& event);
  void on(const Resumed& event);
  void on(const Restarted& event);
  void on(const StoreLost& event);
  void on(const Tick& event);
  void on(const MessageArrived& event);
  void on(const OperationFinished& event);
  void on(const ResourceChanged& event);
  void on(const StartedHere& event);
  void on(const AgentsChanged& event);
  void on(const AttributeSet& event);
  void on(const TimerFired& event);
  void on(const PlanComputed& event) { dc_.plan_computed(event.number); }
  void on(const ChangeCib& event);
  void on(const ReplaceCib& event);
  void on(const ChangeAttribute& event);
  void on(const AwaitIdle& event);
  void on(const ClientGone& event);
  void on(const RequestFencing& event);
  void on(const ConfirmFencing& event);
  void on(const ForgetFencings& event);
  void on(const ShutdownRequested& event);
  void on(const HandingOver& event);
  void deliver(std::uint32_t from, const std::string& payload);
  void receive_deferred(bool is_urgent);
  void settle();
  bool is_idle() const;
  void forget_missing_agents();
  void probe_hidden(const std::vector<std::string>& started);
  void send_barrier();
  void note_delivery();
  void note_silence();
  std::vector<std::string> notices() const;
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
  void review_authority(const model::View& next, bool after_gap);
  bool can_raise_level() const;
  std::optional<RestartRecord> restart_to_offer() const;
  std::vector<std::string> started_to_offer() const;
  void tell_of_hosts(const model::View& before);
  std::uint64_t view_fingerprint() const;
  void receive_offer(std::uint32_t from, const Offer& offer);
  void conclude_round(std::vector<std::uint32_t> silent = {});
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
  void act(std::uint32_t from, WallTime sent, const PowerOnEnded& message);
  void act(std::uint32_t from, WallTime sent, const ForgetPast& message);
  void act(std::uint32_t from, WallTime sent, const WriteDampened& message);
  void act(std::uint32_t from, WallTime sent, const Returned& message);
  void observe(std::uint32_t from, const Envelope& envelope);
  void answer_change(std::uint32_t from, std::uint64_t request, const Status& done,
                     bool is_configuration);
  template <class Request>
  Status apply_and_record(std::uint32_t from, WallTime sent, const Request& message);
  void note_arrival(const OrderedAction& action);
  void settle_migration(const OrderedAction& ended);
  void run_here(const OrderedAction& action);
  void refuse_here(const OrderedAction& action);
  void note_result(const OperationResult& result);
  void tell_of_attribute(const std::string& node, const std::string& name);
  void align_monitors_with_history();

  // remote nodes (remote_steps.cpp)
  void on(const LinkFrame& event);
  void on(const LinkClosed& event);
  void act(std::uint32_t from, WallTime sent, const RemoteConnected& message);
  void act(std::uint32_t from, WallTime sent, const RemoteUnreachable& message);
  void act(std::uint32_t from, WallTime sent, const RemoteLost& message);
  void act(std::uint32_t from, WallTime sent, const RemoteReturned& message);
  void act(std::uint32_t from, WallTime sent, const RemoteReport& message);
  void apply_connection_results(std::uint32_t from, WallTime sent);
  void review_remotes();
  void beat_remotes();
  void note_presence(const std::string& name);
  Status check_new_remotes(const std::function<Result<cib::Document>()>& changed) const;

  // the history (history_steps.cpp)
  void add_to_history(model::observed::Observation observation);
  void record_progress();
  void record_withdrawals(const RunActions& run);
  model::observed::Presence presence_of(const model::Node& node) const;

  // what this partition may do (quorum_steps.cpp)
  bool is_dc() const;
  NodeIds active_members() const;
  bool has_all_changes() const;
  bool awaits_configuration() const { return store_lost_ && !was_in_cluster_; }
  bool is_confirmed() const;
  std::vector<std::string> silent_hosts() const;
  bool waits_for_silent_hosts();
  Facts wanted_facts();
  void take_authority_from(const Facts& facts);
  bool may_restart() const;

  // disks and acknowledgements (store_steps.cpp)
  void on(const CibStored& event);
  void store_configuration();
  void report_disk(Stored report);
  void answer_stored_changes();
  void watch_disks();
  void review_restart_record(bool is_for_result);
  void save_restart_record();

  // this node's transient attributes across a restart or a reconnection (restore_steps.cpp)
  void prepare_reconnection();
  std::map<std::string, std::string> attributes_to_restore() const;
  void restore_attributes();
  void adopt_restored_attributes();

  // fencing (fence_steps.cpp)
  void react_to_own_fencing();
  void report_return(bool runs_resources);
  void answer_fence_clients(const std::string& target, const std::optional<Error>& error);
  std::optional<Error> cannot_fence(const std::string& target) const;
  std::optional<Error> refusal_of(const RequestFencing& event) const;
  void request_fencing(RequestFencing event);
  void confirm_fencing(const ConfirmFencing& event);
  void forget_fencings(const ForgetFencings& event);

  // the cluster's knowledge of this node's watchdog (watchdog_steps.cpp)
  void record_watchdog();
  void follow_maintenance();
  bool withdraw_watchdog();
  bool is_watchdog_withdrawn() const;

  // shutdown (leave_steps.cpp)
  void begin_departure();
  void begin_departure_anew();
  void ask_to_leave();
  void say_farewell();
  std::string waits_for(const std::string& node) const;
  void note_departure();
  void go_solo(std::optional<Missed> missed = {});
  void judge_outage();
  void leave(const std::string& why_early);
  void come_back();
  void end_solo();

  template <class Kind>
  bool is() const {
    return std::holds_alternative<Kind>(phase_);
  }
  /// Takes part in the cluster's decisions, be it a cluster of one.
  bool synced() const;

  std::string instance_;
  std::string transition_uuid_;
  int level_;  ///< the highest that this node understands

  LocalOperations local_;
  Clients clients_;
  FencingCoordinator fencer_;
  DesignatedController dc_;
  std::map<std::string, std::set<std::uint64_t>> fence_clients_;  ///< waiting requests, by target
  std::uint64_t fence_requests_ = 0;
  /// Resources that a live migration may have brought here; the executor has no record of them.
  std::set<std::string> arriving_;
  OwnAttributes attributes_;
  std::optional<TimePoint> attributes_armed_;
  std::string watchdog_checked_;  ///< the digest of the configuration at follow_maintenance()
  /// Every later quorum has a configuration without the record of this node's watchdog.
  bool watchdog_unrecorded_ = false;

  /// If any of this changes, all remote nodes are reviewed.
  struct RemoteSituation {
    std::string session{};  ///< empty: this node may hold no sessions
    bool controls = false;
    bool is_dc = false;
    std::vector<std::uint32_t> standing{};
    std::size_t lost = 0;
    std::string configuration{};
    bool operator==(const RemoteSituation&) const = default;
  };
  RemoteSituation remote_situation_;
  RemoteSessions remotes_{*this, local_, transition_uuid_};
  RemoteDeadlines remote_deadlines_{*this};
  std::map<std::string, model::observed::Presence> remote_presence_;
  bool have_remotes_arrived_ = false;
  bool beats_remotes_ = false;          ///< Timer::remote_heartbeat is armed
  std::vector<std::uint32_t> too_old_;  ///< not admitted in the last round

  struct Deferred {
    std::uint32_t from = 0;
    std::vector<Envelope> envelopes;
    std::size_t bytes = 0;
  };
  std::deque<Deferred> deferred_;  ///< see DesignatedController::defers_messages()
  std::size_t deferred_bytes_ = 0;

  std::uint64_t ballot_ = 0;                    ///< highest seen
  std::map<std::uint32_t, int> member_levels_;  ///< as offered in the last round
  bool was_in_cluster_ = false;  ///< this process may have started something, and others know it
  std::optional<Departure> departure_;
  bool behind_ = false;    ///< stood still, and has not heard all that was ordered meanwhile
  std::string condition_;  ///< as last told

  std::uint64_t echoes_ = 0;                            ///< sent so far
  std::uint64_t barrier_ = 0;                           ///< the Echo that ends `behind_`
  std::optional<std::uint64_t> agents_changed_before_;  ///< that Echo
  std::optional<Now> heartbeat_sent_;                   ///< no own message was delivered since then
  bool stale_ = false;  ///< for longer than corosync needs to form a ring

  std::optional<RestartRecord> predecessor_;  ///< until this process has joined
  WallTime predecessor_saved_{};
  std::vector<std::string> started_earlier_;  ///< by earlier daemons; until this one has joined
  IdleRemotes inherited_remotes_;             ///< until all hosts of that ring have offered theirs
  std::uint64_t inherited_ring_ = 0;
  std::uint64_t own_probes_ = 0;
  std::optional<RestartRecord> saved_record_;
  bool record_may_differ_ = false;
  bool is_record_late_ = false;  ///< Timer::late_record is armed
  bool store_lost_ = false;      ///< see StoreLost
  NodeIds without_store_;        ///< members that offered that in the last round

  std::optional<model::observed::Membership> observed_members_;  ///< none: not recording
  bool members_may_differ_ = false;
  std::uint64_t observed_idle_ = 0;  ///< the position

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
  std::string storing_session_;
  Disks disks_;
  std::optional<TimePoint> answer_deadline_;  ///< as armed
  bool watching_disks_ = false;               ///< Timer::store_watch is armed
  cib::Version watched_version_;              ///< what members should have stored when it fires
  std::vector<std::string> lagging_;          ///< members that were late when it last fired
};

}  // namespace mainstay::controller
