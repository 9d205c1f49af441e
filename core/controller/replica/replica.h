// SPDX-License-Identifier: Apache-2.0
// The replicated state: the CIB and what goes with it. Changes only by what every member sees at
// the same place of the order, so that the replicas of synced members are equal to the byte.
//
// The parts own the state. This class applies each message to the parts that it concerns.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/controller/replica/fencing_records.h"
#include "core/controller/replica/operation_records.h"
#include "core/controller/replica/remote_nodes.h"

namespace mainstay::controller {

class Replica {
 public:
  explicit Replica(cib::Document document, const cib::Accepted& accepted = {},
                   cib::Lineage lineage = {}, int level = kOldestLevel)
      : parts_(std::make_unique<Parts>(std::move(document), accepted, std::move(lineage))) {
    parts_->cib.set_level(level);
  }

  const cib::Document& document() const { return parts_->cib.document(); }
  /// The cluster's protocol level. It never falls.
  int level() const { return parts_->cib.level(); }
  bool supports(Feature feature) const { return parts_->cib.supports(feature); }
  /// See ReplicatedCib::settings().
  cib::Settings settings() const { return parts_->cib.settings(); }
  cib::Settings settings_at(LocalTime now) const { return parts_->cib.settings_at(now); }
  /// Grows with everything that a plan may depend on.
  std::uint64_t position() const { return parts_->cib.position(); }
  const Configurations& configurations() const { return parts_->configurations; }
  const ClusterNodes& nodes() const { return parts_->nodes; }
  const Attributes& attributes() const { return parts_->attributes; }
  const FencingRecords& fencings() const { return parts_->fencings; }
  const RemoteNodes& remotes() const { return parts_->remotes; }
  /// Ordered and not ended, by key. Recurring operations are here until their first result.
  const InFlight& in_flight() const { return parts_->actions.in_flight(); }
  InFlightStamp in_flight_stamp() const { return {position(), in_flight().size()}; }
  const PlanReport& report() const { return parts_->report; }

  /// The connection is lost: what other members do is not known from here on.
  void forget_cluster();
  /// This node alone, with what is known about what runs on it. The `running` actions stay in
  /// flight, so that its stops are ordered after them. The `inherited` resources are probed.
  void stand_alone(std::uint32_t id, const Member& self,
                   const std::vector<DispatchedAction>& running,
                   const std::vector<std::string>& inherited = {});
  /// For the state of an earlier daemon. All its members have restarted since.
  void resume();
  /// Members that are gone from the view.
  void depart(const std::vector<std::uint32_t>& gone);
  /// Members that begin a session. Their operation history is void. From here on, all members
  /// support `level`. A joiner in `restarts` keeps its transient attributes. The resources that a
  /// joiner may run, by its history or by `started`, are marked for a probe.
  void admit(const std::map<std::uint32_t, Member>& joiners,
             const std::vector<std::uint32_t>& seniority, int level, const cib::Accepted& accepted,
             const std::map<std::uint32_t, RestartRecord>& restarts = {},
             const std::map<std::uint32_t, std::vector<std::string>>& started = {});

  /// Members of the view that send nothing. A former cluster member may still run its resources, so
  /// it is treated as lost.
  void miss(const std::vector<std::uint32_t>& silent);
  /// A node whose release is too old. It is down if it runs nothing, and otherwise a lost daemon.
  void exclude(std::uint32_t id, const Offer& offer);
  /// See RemoteNodes::learn_of_idle().
  void learn_of_idle_remotes(const std::map<std::string, std::string>& nodes) {
    parts_->remotes.learn_of_idle(nodes);
  }
  /// Adds to ClusterNodes::fenced(). With fabric fencing, requests the fencing of the `suspects`
  /// that are not in it. They must not be unfenced, and nothing proves that they are cut off.
  void learn_of_fencings(const std::set<std::string>& fenced,
                         const std::set<std::string>& suspects);

  /// For the winners of a new cluster, whose equal configurations may have different lineages.
  void set_lineage(cib::Lineage lineage) { parts_->configurations.set_lineage(std::move(lineage)); }

  /// Calls `apply_message()` at the time of that message. The replica keeps the time only if its
  /// position changes, so a heartbeat leaves its digest alone. A later view uses the kept time.
  template <class Apply>
  void at_time_of(WallTime sent, const Apply& apply_message) {
    const std::uint64_t position_before = position();
    const WallTime time_before = parts_->cib.time();
    parts_->cib.set_time(sent);
    apply_message();
    if (position() == position_before) {
      parts_->cib.set_time(time_before);
    }
  }
  /// The time for those who read document() and decide only for this node. It is not replicated.
  void set_local_time(LocalTime now) { parts_->cib.document().set_time(now); }

  /// `author`, here and below: the session of the sender.
  Status apply(const EditCib& edit, WallTime sent, const std::string& author = {});
  Status apply(const SwapCib& swap, WallTime sent, const std::string& author = {});
  Status apply(const AdoptConfiguration& adoption, WallTime sent);
  /// Records the actions that members must run. It completes those that need no executor
  /// (clear_failcount, lrm_delete) itself.
  void apply(const RunActions& run, WallTime sent);
  /// Returns whether a failure from before a restart is in the history again.
  bool apply(const OperationResult& result, WallTime sent);
  void apply(const OperationCancelled& cancelled);
  void apply(const OperationLost& lost, WallTime sent);
  /// False: it had that value already, or the value is held back by dampening.
  bool apply(const NodeAttribute& update);
  /// Call it after a client's update from the member `writer` was applied.
  void note_writer(const NodeAttribute& update, const std::string& writer, WallTime sent) {
    parts_->attributes.note_writer(update, writer != update.node, sent);
  }
  /// See Attributes::renew_foreign_values().
  void renew_foreign_values(const std::string& node, bool has_survived) {
    parts_->attributes.renew_foreign_values(node, has_survived);
  }
  /// Removes and returns the held values, which the caller applies. Empty if the order is void.
  std::vector<NodeAttribute> take_dampened(const WriteDampened& write) {
    return parts_->attributes.take_dampened(write);
  }
  void apply(const FenceRequested& requested);
  /// False, here and below: its sender did not know what has happened meanwhile, and it is void.
  bool apply(const FenceStep& step) { return parts_->fencings.apply(step); }
  bool apply(const FenceStepEnded& ended) { return parts_->fencings.apply(ended); }
  /// The node is treated as fenced from the success on, and not before.
  bool apply(const FenceEnded& ended, WallTime sent);
  void apply(const ForgetPast& forget) { parts_->fencings.apply(forget); }
  /// False: there is no such record in FencingRecords::power_ons().
  bool apply(const PowerOnEnded& ended, WallTime sent) {
    return parts_->fencings.apply(ended, sent);
  }
  /// False: the member is not in ClusterNodes::fenced().
  bool apply_return(std::uint32_t from, const Returned& returned);
  void apply_shutdown(std::uint32_t from, WallTime sent);
  void apply_leaving(std::uint32_t from);
  void apply(const GiveUp& given_up);
  Status apply(const QuorumInfo& quorum_info, WallTime sent);
  void apply(const PlanReport& report) { parts_->report = report; }

  /// `from`, here and below: the name of the sender.
  Connection apply(const RemoteConnected& connected, const std::string& from, WallTime sent);
  /// False, here and below: the message is void.
  bool apply(const RemoteUnreachable& unreachable, const std::string& from) {
    return parts_->remotes.apply(unreachable, from);
  }
  bool apply(const RemoteLost& lost) { return parts_->remotes.apply(lost); }
  bool apply(const RemoteReturned& returned) { return parts_->remotes.apply(returned); }
  /// Only counts it. The caller applies its content.
  bool apply(const RemoteReport& report) { return parts_->remotes.apply(report); }
  /// The results of connection resources that the last message has caused, which the caller must
  /// apply before the next message.
  std::vector<OperationResult> take_connection_results() { return parts_->remotes.take_results(); }
  /// The remote nodes that have changed since the last call. This is not replicated state.
  std::set<std::string> take_changed_remotes() { return parts_->remotes.take_changed(); }
  /// See Evidence::take_new_doubt().
  bool take_new_doubt() { return parts_->evidence.take_new_doubt(); }

  /// A time for housekeeping; changes nothing that can be seen.
  void rest() { parts_->cib.document().rest(); }

  std::string encode() const;
  static Result<Replica> decode(const std::string& bytes);
  /// Of everything; costs as much as encode().
  std::uint64_t digest() const;

  void check(Invariants& invariants) const;

 private:
  /// They refer to each other, so they stay in place when the replica moves.
  struct Parts {
    Parts(mainstay::cib::Document document, const mainstay::cib::Accepted& accepted,
          mainstay::cib::Lineage lineage)
        : cib(std::move(document)), configurations(cib, accepted, std::move(lineage)) {}

    /// Whether the node is a member or an active remote node.
    bool accepts_actions(const std::string& node) const {
      const RemoteNode* remote = remotes.find(node);
      return nodes.find(node) != nullptr || (remote != nullptr && remote->is_active());
    }

    ReplicatedCib cib;
    Configurations configurations;
    ClusterNodes nodes{cib, configurations};
    Attributes attributes{cib};
    FencingRecords fencings{cib, nodes};
    Evidence evidence{cib, [this](const std::string& node) { return accepts_actions(node); }};
    Actions actions{cib, evidence};
    RemoteNodes remotes{cib, {nodes, attributes, evidence, actions}};
    PlanReport report;
  };
  friend void fields(Codec& codec, Parts& parts);

  void admit(std::uint32_t id, const Member& member, const RestartRecord* restart,
             const std::vector<std::string>& started);
  std::map<std::string, std::string> attributes_after(std::uint32_t id, const std::string& name,
                                                      const RestartRecord& restart) const;
  void judge_lost(const std::vector<model::Node>& hosts);
  void take_as_gone(std::uint32_t id, const Member& member);
  void take_as_fenced(const std::string& target, const std::string& session);
  void await_quorum_info();
  std::set<std::string> online_nodes() const;
  void follow_configuration(WallTime sent, bool are_new_remotes_clean, const std::string& author);

  std::unique_ptr<Parts> parts_;
};

/// Identifies what the disk holds of it. Only a daemon that finds this there may resume its state.
std::string stored_identity(const Replica& replica);

/// Whether it is empty, and no confirmed cluster has ever accepted that.
bool has_no_configuration(const Replica& replica);

}  // namespace mainstay::controller
