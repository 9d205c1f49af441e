// SPDX-License-Identifier: Apache-2.0
// The replicated state: the CIB and what goes with it. Changes only by what every member sees at
// the same place of the order, so that the replicas of synced members are equal to the byte.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/cib/remote_nodes.h"
#include "core/controller/messages.h"
#include "core/controller/remote_node.h"
#include "core/model/attribute.h"
#include "core/model/view.h"

namespace mainstay::controller {

/// A member as the replica knows it.
struct Member {
  std::string name;
  std::string session;  ///< changes when the member joins anew
  bool leaving = false;
  bool operator==(const Member&) const = default;
};

/// A configuration that was once current.
struct PastConfiguration {
  std::uint64_t admin_epoch = 0;
  std::uint64_t epoch = 0;
  std::string digest;
  bool operator==(const PastConfiguration&) const = default;
};

/// The values of one attribute that wait for its dampening to end.
struct DampenedAttribute {
  Duration delay{0};
  std::uint64_t serial = 0;                                  ///< of the last change
  std::map<std::string, std::optional<std::string>> values;  ///< by node; none: to be deleted
};

/// Whether all that an ordered action does is to forget what is recorded of its resource.
bool forgets_history(const OrderedAction& action);
/// Whether applying an ordered action to the replica completes it, so that no node runs it.
bool only_changes_status(const OrderedAction& action);
/// The history entry of an action in flight, at that protocol level.
cib::OperationRecord pending_record(const OrderedAction& action, int level = kLevel);
/// Whether an action in flight may change the state of its resource, and has no history entry.
bool is_unrecorded(const cib::Document& document, const OrderedAction& action);

class Replica {
 public:
  static constexpr std::size_t kPastConfigurations = 32;
  static constexpr std::size_t kDoneChanges = 256;

  explicit Replica(cib::Document document, const cib::Accepted& accepted = {});

  const cib::Document& document() const { return document_; }
  const std::vector<std::uint32_t>& standing() const { return standing_; }
  const std::map<std::uint32_t, Member>& members() const { return members_; }
  /// Members that are gone while their host is in the ring: what they ran is left alone until they
  /// are back or given up.
  const std::map<std::uint32_t, Member>& lost() const { return lost_; }
  /// Nodes that were fenced or left cleanly, and have not joined since.
  const std::set<std::uint32_t>& down() const { return down_; }
  /// The names of nodes that were fenced and have not shown since that they run nothing.
  const std::set<std::string>& fenced() const { return fenced_; }
  /// Whether the member replaced another mainstayd on the same boot when it joined.
  bool has_restarted(std::uint32_t member) const { return restarted_.contains(member); }
  /// Ordered and not ended, by key. Recurring operations are here until their first result.
  const std::map<std::string, OrderedAction>& in_flight() const { return in_flight_; }
  /// Under way, by target.
  const std::map<std::string, fencing::Fencing>& fencings() const { return fencings_; }
  /// Reboots that have succeeded, and whose targets may not be switched on yet; by target.
  const std::map<std::string, fencing::Fencing>& power_ons() const { return power_ons_; }
  /// One of fencings() or power_ons(), or null.
  const fencing::Fencing* fencing_by_id(const std::string& id) const;
  /// Whether its target has joined anew since it began: then there is nobody to fence.
  bool is_back(const fencing::Fencing& fencing) const;
  /// Those that are over, the oldest first.
  const std::vector<fencing::PastFencing>& past_fencings() const { return past_fencings_; }
  /// A node's attribute of lifetime "reboot", private or in the CIB.
  std::optional<std::string> attribute(const std::string& node, const std::string& name) const;
  /// The same, or the value that is held back by dampening.
  std::optional<std::string> latest_attribute(const std::string& node,
                                              const std::string& name) const;
  const std::map<std::string, DampenedAttribute>& dampened() const { return dampened_; }
  bool is_private(const std::string& attribute) const;
  const model::PrivateAttributes& private_attributes() const { return private_; }
  const Facts& facts() const { return facts_; }
  const PlanReport& report() const { return report_; }
  /// What every member understands; new forms and new results begin with it (see kLevel).
  int level() const { return level_; }
  bool supports(Feature feature) const { return controller::supports(level_, feature); }
  /// Grows with everything that a plan may depend on.
  std::uint64_t position() const { return position_; }
  /// From level 2 on.
  const cib::Accepted& accepted() const { return accepted_; }
  /// Digest of the stored form, computed once per configuration.
  const std::string& config_digest() const { return past_.back().digest; }
  /// Whether a configuration of that version and digest was once ours; unknown when too old.
  std::optional<bool> had_configuration(const cib::Version& version,
                                        const std::string& digest) const;

  /// Whether one of the last kDoneChanges changes that had a key had this one.
  bool has_done(const std::string& once) const;

  /// The remote nodes of which something is known. Any other may run anything.
  const std::map<std::string, RemoteNode>& remotes() const { return remotes_; }
  /// One of remotes(), or null.
  const RemoteNode* remote(const std::string& name) const;
  const cib::RemoteDefinitions& remote_definitions() const { return remote_definitions_; }
  /// Whether the name is one of remotes(), or is configured as a remote node, guest or replica.
  bool is_remote(const std::string& name) const;
  bool is_guest(const std::string& name) const;
  bool is_being_fenced(const std::string& name) const;
  /// Those that have no connection and run nothing, each with the boot that was fenced, if any.
  std::map<std::string, std::string> idle_remotes() const;
  /// Whether that cluster node is a member or one of lost().
  bool is_present(const std::string& name) const;

  /// The connection is lost: what other members do is not known from here on.
  void forget_cluster();
  /// This node alone, with what is known about what runs on it. The `running` actions stay in
  /// flight, so that its stops are ordered after them.
  void stand_alone(std::uint32_t id, const Member& self, const std::vector<OrderedAction>& running);
  /// Members that are gone from the view.
  void depart(const std::vector<std::uint32_t>& gone);
  /// Members that start anew: nothing that was known about what runs there holds. From here on all
  /// understand `level`. A joiner in `restarts` keeps its transient attributes. The resources that
  /// a joiner may run, by its history or by `started`, are marked for a probe.
  void admit(const std::map<std::uint32_t, Member>& joiners,
             const std::vector<std::uint32_t>& standing, int level, const cib::Accepted& accepted,
             const std::map<std::uint32_t, RestartRecord>& restarts = {},
             const std::map<std::uint32_t, std::vector<std::string>>& started = {});

  /// Members of the view that say nothing. Who was in the cluster before may still run what it ran
  /// then: it counts as lost. From level 2 on.
  void miss(const std::vector<std::uint32_t>& silent);
  /// Adds those that are not in remotes() yet. See idle_remotes().
  void learn_of_idle_remotes(const std::map<std::string, std::string>& nodes);
  /// With fabric fencing, requests the fencing of those members that are not in fenced(). They must
  /// not be unfenced, and nothing proves that they are cut off.
  void fence_again(const std::set<std::string>& suspects);
  /// Adds to fenced().
  void learn_of_fencings(const std::set<std::string>& nodes) {
    fenced_.insert(nodes.begin(), nodes.end());
  }

  Status apply(const EditCib& edit, WallTime sent);
  Status apply(const SwapCib& swap, WallTime sent);
  /// Records what is to be run by members; actions that are no node's work (clear_failcount,
  /// lrm_delete) are done by this and not in flight afterwards.
  void apply(const RunActions& run, WallTime sent);
  void apply(const OperationResult& result, WallTime sent);
  void apply(const OperationCancelled& cancelled);
  void apply(const OperationLost& lost, WallTime sent);
  /// False: it had that value already, or the value is held back by dampening.
  bool apply(const NodeAttribute& update);
  /// Removes and returns the held values, which the caller applies. Empty if the order is void.
  std::vector<NodeAttribute> take_dampened(const WriteDampened& write);
  void apply(const FenceAsked& requested);
  /// False, here and below: its sender did not know what has happened meanwhile, and it is void.
  bool apply(const FenceStep& step);
  bool apply(const FenceStepEnded& ended);
  /// A success is where the node counts as switched off, and not before.
  bool apply(const FenceEnded& ended, WallTime sent);
  void apply(const ForgetPast& forget);
  /// False: there is no such record in power_ons().
  bool apply(const PowerOnEnded& ended, WallTime sent);
  /// False: the member is not in fenced().
  bool apply_return(std::uint32_t from, const Returned& returned);
  void apply_shutdown(std::uint32_t from, WallTime sent);
  void apply_leaving(std::uint32_t from);
  void apply(const GiveUp& given_up);
  Status apply(const Facts& facts, WallTime sent);
  void apply(const PlanReport& report) { report_ = report; }

  enum class Connection {
    ignored,    ///< the message is void
    continued,  ///< the history of the node is still valid, or it had none
    reset,      ///< the history was erased, and the node must be probed
  };
  /// `from`, here and below: the name of the sender.
  Connection apply(const RemoteConnected& connected, const std::string& from, WallTime sent);
  /// False, here and below: the message is void.
  bool apply(const RemoteUnreachable& unreachable, const std::string& from);
  bool apply(const RemoteLost& lost);
  bool apply(const RemoteReturned& returned);
  /// Only counts it. The caller applies its content.
  bool apply(const RemoteReport& report);
  /// The results of connection resources that the last message has caused, which the caller must
  /// apply before the next message.
  std::vector<OperationResult> take_connection_results() {
    return std::exchange(connection_results_, {});
  }
  /// The remote nodes that have changed since the last call. This is not replicated state.
  std::set<std::string> take_changed_remotes() { return std::exchange(changed_remotes_, {}); }

  /// A time for housekeeping; changes nothing that can be seen.
  void rest() { document_.rest(); }

  std::string encode() const;
  static Result<Replica> decode(const std::string& bytes);
  /// Of everything; costs as much as encode().
  std::uint64_t digest() const { return fingerprint(encode()); }

 private:
  void configuration_changed();
  void note_accepted();
  void record_failure(const OperationResult& result, WallTime sent);
  bool stays_behind(const Member& member) const;
  void change_level(int level);
  void admit(std::uint32_t id, const Member& member, const RestartRecord* restart,
             const std::vector<std::string>& started);
  std::map<std::string, std::string> attributes_after(std::uint32_t id, const std::string& name,
                                                      const RestartRecord& restart) const;
  void forget_if_removed(std::uint32_t id);
  void note_arrival(const OrderedAction& action);
  void forget_attributes(const std::string& node);
  void take_as_down(const model::Node& node);
  void note_down_nodes();
  void take_as_member(std::uint32_t id, const Member& member);
  void take_as_gone(std::uint32_t id, const Member& member);
  void judge_lost(const std::vector<model::Node>& hosts);
  void suspect_strangers(const std::vector<model::Node>& hosts);
  void update_presence(const model::Node& node, bool present, WallTime sent);
  Status list_node(const model::Node& node, WallTime sent);
  void list_nodes(WallTime sent);
  fencing::Fencing* find_fencing(const std::string& id);
  const std::pair<const std::uint32_t, Member>* find_member(const std::string& name) const;
  bool is_written_off(const std::string& node) const;
  void lose_executor(const std::string& name);
  void cancel_power_on(const std::string& target);
  void remember(fencing::PastFencing result, WallTime ended);
  void take_as_fenced(const std::string& target, const std::string& session);
  bool accepts_actions(const std::string& node) const;
  void record_pending(const OrderedAction& action, WallTime sent);

  // the evidence of active resources (replica_evidence.cpp)
  cib::Evidence evidence() const;
  void abandon_actions(const std::string& node);
  void forget_history(const std::string& node);
  void renew_history(const std::string& node, const std::vector<std::string>& started);
  void mark_unprobed(const std::vector<cib::ActiveResource>& resources, cib::Erasure erasure);
  void clear_history(const OrderedAction& action);
  Status edit_keeping_evidence(const EditCib& edit, WallTime sent);
  void take_as_absent(const std::string& node);
  void review_absent_nodes();

  // the state of remote nodes (replica_remotes.cpp)
  RemoteNode* remote_in_round(const std::string& name, std::uint64_t round);
  void set_state(const std::string& name, RemoteNode::State state);
  bool continues_history(const RemoteNode& node, const Welcome& welcome) const;
  bool drop_actions(const std::string& name);
  void renew_remote_history(const std::string& name, const Welcome& welcome);
  void take_remote_as_down(const std::string& name, bool was_fenced);
  void clear_remote(const std::string& name);
  bool has_actions(const std::string& node) const;
  void follow_survivor(const OperationResult& result);
  void follow_container(const OperationResult& result);
  void end_guests(const std::string& host);
  void relocate_guest(const std::string& container);
  void end_guest(const std::string& container);
  void lose_holder(const Member& member);
  void add_idle_remote(const std::string& name, const std::string& fenced_boot = {});
  void forget_remote(const std::string& name);
  void forget_remotes();
  void forget_if_unconfigured(const std::string& name);
  void reconfigure_remotes(bool are_new_ones_clean);

  // their connection resources (replica_connections.cpp)
  OperationResult connection_result(const OrderedAction& action, int rc);
  void complete(const OrderedAction& action, int rc, const std::string& reason = {});
  void run_connection(const OrderedAction& action, WallTime sent);
  void start_connection(const OrderedAction& action, WallTime sent);
  void stop_connection_if_due(const std::string& name);
  void fail_connection(const std::string& name);
  void forgive_connection(const std::string& name);
  void end_connection(const std::string& name);
  void record_connection(const std::string& name);
  void restore_connections();
  void hand_over_connections(const std::string& from);

  cib::Document document_;
  std::vector<std::uint32_t> standing_;
  std::map<std::uint32_t, Member> members_;
  std::map<std::uint32_t, Member> lost_;
  std::map<std::string, OrderedAction> in_flight_;
  model::PrivateAttributes private_;
  Facts facts_;
  PlanReport report_;
  std::set<std::uint32_t> known_;  ///< hosts that have a node_state
  std::uint64_t position_ = 0;
  int level_ = 0;
  std::vector<PastConfiguration> past_;
  cib::Accepted accepted_;
  std::map<std::string, fencing::Fencing> fencings_;
  std::map<std::string, fencing::Fencing> power_ons_;
  std::vector<fencing::PastFencing> past_fencings_;
  std::vector<std::uint64_t> done_;  ///< fingerprints of keys, the oldest first
  std::set<std::string> fenced_;
  std::set<std::uint32_t> restarted_;
  std::set<std::uint32_t> configured_;  ///< in the last Facts, whatever the view has become
  std::map<std::string, DampenedAttribute> dampened_;
  std::uint64_t dampened_changes_ = 0;
  std::set<std::uint32_t> down_;  ///< derived from the CIB, so that reading it wakes no CIB

  std::map<std::string, RemoteNode> remotes_;
  std::map<std::string, std::string> guests_;  ///< by container
  std::uint64_t connection_calls_ = 0;
  WallTime remotes_time_{};  ///< of the last message about them, for records that no message causes
  cib::RemoteDefinitions remote_definitions_;  ///< derived from the CIB
  std::vector<OperationResult> connection_results_;
  std::set<std::string> changed_remotes_;
};

/// Whether this outcome is what `expected_rc` asked for (degraded counts as running).
bool is_expected(const OperationResult& result, int expected_rc);

}  // namespace mainstay::controller
