// SPDX-License-Identifier: Apache-2.0
// The messages that controllers exchange in the cluster's total order, and their wire form (CBOR).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/accepted.h"
#include "core/cib/document.h"
#include "core/cib/lineage.h"
#include "core/controller/wire/action_kinds.h"
#include "core/controller/wire/features.h"
#include "core/controller/wire/remote_messages.h"
#include "core/controller/wire/restart_record.h"
#include "core/fencing/record.h"
#include "core/model/agent_name.h"
#include "core/model/operation.h"
#include "core/model/values.h"
#include "core/model/view.h"
#include "core/records/ledger.h"

namespace mainstay::controller {

/// The frame of every message; another one is refused with a reason, so it stays as it is.
inline constexpr int kWireVersion = 5;

/// A member's state, sent when a view has a new member. `ballot` orders rounds: a higher one
/// replaces a lower one, equal ones belong together. `view` names the view it was made in.
struct Offer {
  std::uint64_t ballot = 0;
  std::uint64_t view = 0;
  std::string name;
  std::string session;  ///< the session of this member if it adopts another member's state
  std::vector<std::uint32_t> seniority;  ///< empty: not part of a running cluster
  bool quorate = false;  ///< its partition was confirmed (InCluster) before this view
  cib::Version version;
  std::uint64_t state_digest = 0;  ///< equal digests: equal replicas
  int level = 0;                   ///< the highest that it understands
  cib::Accepted accepted = {};
  /// Set in the first join of a mainstayd that replaces another one on the same boot.
  std::optional<RestartRecord> restart = {};
  bool store_lost = false;            ///< see StoreLost
  std::set<std::string> fenced = {};  ///< see ClusterNodes::fenced()
  bool uses_remotes = false;          ///< only 0.5.0 reads it
  /// The resources that may be active on the sender.
  std::vector<std::string> started = {};
  bool has_been_member = false;   ///< on this boot, and has not left cleanly since
  IdleRemotes idle_remotes = {};  ///< of an earlier mainstayd in this ring
  Migrations migrations = {};
  cib::Lineage lineage = {};  ///< empty if the sender has never had a configuration
  bool is_forced = false;     ///< its cluster runs with a quorum that an administrator has forced
  int cluster_level = kOldestLevel;  ///< of the offered state
  bool has_all_nodes = false;        ///< all nodes of its corosync.conf are members of the view
  bool is_refusal = false;  ///< It only answers a member that is too old, and belongs to no round.
};

/// An offer with a higher cluster_level must win even as the previous release ranks offers. That
/// release therefore reads Offer::accepted with this bit in its ring.
inline constexpr std::uint64_t kOutranksPrevious = 1ULL << 62U;

/// The round ends here, without those who have not offered yet.
struct EndRound {
  std::uint64_t ballot = 0;
};

struct EditCib {
  std::uint64_t request = 0;  ///< of the sender's client; 0 if no client waits
  cib::Change change;
  cib::Origin origin;
  std::string once = {};  ///< of changes with one such key the first alone counts.
};
struct SwapCib {
  std::uint64_t request = 0;
  std::string xml;
  cib::Origin origin;
};

/// The sender has lost the join round, but its configuration has won. It is void
/// unless the cluster's configuration still has the lineage that it `replaces`.
struct AdoptConfiguration {
  std::string xml;
  cib::Lineage lineage;
  cib::Lineage replaces;
};

/// One action for a node to run. `key` is Pacemaker's transition key, and is unique.
struct DispatchedAction {
  std::string key;
  std::string node;
  std::string resource;
  Task task;
  model::AgentName agent;
  Duration interval{0};
  Duration timeout{0};
  std::string on_fail;
  model::Values parameters;
  /// Names of those that only the operation has.
  std::optional<std::vector<std::string>> own_parameters = {};
  model::Values meta;
  bool operator==(const DispatchedAction&) const = default;
};
struct RunActions {
  std::vector<DispatchedAction> actions;
  /// By key: why a role is withdrawn. Only logs use it.
  std::map<std::string, std::string> reasons = {};
};

/// The DC, or the next one, must send these. See OwedNotifications.
struct OweNotifications {
  std::vector<DispatchedAction> notifications;
};

/// A whole replica for those who joined in the round of that id.
struct Snapshot {
  std::uint64_t round = 0;
  std::string replica;
  std::vector<DispatchedAction> owed = {};  ///< see OweNotifications
};

/// The end of an ordered action, or a changed result of a recurring one. `action.node` ran it.
struct OperationResult {
  DispatchedAction action;
  std::int64_t call_id = 0;
  int rc = 0;
  model::OperationStatus status = model::OperationStatus::done;
  std::string exit_reason;
  Duration took{0};
  Duration queued{0};
  /// For a recurring action: its agent also reports changes.
  bool watched = false;
  std::optional<model::ParameterKinds> kinds = {};  ///< if the agent reports them
  model::FailureKind failure_kind = model::FailureKind::ordinary;
};
/// A recurring operation was ended as ordered.
struct OperationCancelled {
  std::string key;  ///< of the cancel action
  std::string node;
  std::string resource;
  std::string operation;
  Duration interval{0};
};
/// The DC gave up waiting for an answer.
struct OperationLost {
  std::string key;
};

/// A transient attribute of a node; no value: it is deleted. One that is private stays so as long
/// as a node has it.
struct NodeAttribute {
  std::string node;
  std::string name;
  std::optional<std::string> value;
  std::uint64_t request = 0;  ///< of the sender's client; 0 for an update by an agent
  bool is_private = false;
  /// The value is held until no node has changed the attribute for this
  /// long.
  Duration dampening{0};
};
/// The DC's order to write the held values of an attribute. It is void if a node has changed the
/// attribute since: `serial` counts the changes.
struct WriteDampened {
  std::string name;
  std::uint64_t serial = 0;
};

/// The coordinator has done what it could to switch a fenced node on.
struct PowerOnEnded {
  std::string id;       ///< of the reboot
  std::string failure;  ///< empty if the node is on, or must stay off
};

/// The first message of a node that joins after it was fenced.
struct Returned {
  /// Fabric fencing has left its resources running, so it must not regain access to storage.
  bool survived = false;
};

/// The sender requests a graceful shutdown, so its resources must stop first.
struct ShutdownNode {};
/// The sender's last word: it has nothing left to do.
struct Leaving {};
/// The sender has recorded the Leaving of that member, which may now exit.
struct Witnessed {
  std::uint32_t node = 0;
};
/// The DC has waited long enough for the mainstayd of a host that is in the ring.
struct GiveUp {
  std::uint32_t node = 0;
  bool is_tolerated = false;  ///< the node only becomes absent
};
/// That member has sent nothing for long, and becomes a lost daemon.
struct MemberSilent {
  std::uint32_t node = 0;
  std::string session;
};
/// The sender has the configuration up to that version on disk.
struct Stored {
  cib::Version version;
  std::uint64_t ring = 0;  ///< of the cib::Accepted note
  std::string error = {};  ///< the write failed for this reason
};

/// When it returns to its sender, all earlier messages have been delivered there. Other members can
/// ignore it.
struct Barrier {
  std::uint64_t number = 0;  ///< grows with each Barrier of the sender
};

/// Requests fencing or unfencing ("on"). An operation in progress for that node continues, and is
/// extended if this request needs more.
struct FenceRequested {
  std::string id;
  std::string target;
  std::string action;
  std::string client;
  std::string origin;
  fencing::Timing timing{};
};
/// The next attempt of a fencing, its `number`th; the node that it names runs the device's agent.
struct FenceStep {
  std::string id;
  std::uint64_t number = 0;
  fencing::Attempt attempt;
};
struct FenceStepEnded {
  std::string id;
  std::uint64_t number = 0;
  fencing::Outcome outcome = fencing::Outcome::lost;
  std::string reason;
  bool declined = false;  ///< as Attempt's
};
/// A fencing operation has ended. Without an ID, an administrator confirms that the node is off.
struct FenceEnded {
  std::string id;
  fencing::PastFencing result;  ///< without its time
};
/// Clears the fencing history of a node for a client of the sender. An empty name means all nodes.
struct ForgetPast {
  std::uint64_t request = 0;
  std::string target;
};

/// The DC's view. Replicas use it instead of their own views, whose quorum may change at another
/// place in the order.
struct QuorumInfo {
  std::uint32_t dc = 0;
  bool quorate = false;
  std::vector<model::Node> hosts;
  std::vector<model::Node> configured;
  /// The ring's number, if this partition is confirmed (InCluster).
  std::optional<std::uint64_t> ring = {};
  Duration utc_offset{0};  ///< Feature::effective_settings: of the zone of rules
  bool operator==(const QuorumInfo&) const = default;
};

/// How the DC's last plan stands. `position`: the replica's position that it had seen.
struct PlanReport {
  std::uint64_t position = 0;
  bool idle = false;
  std::vector<std::string> blocked;
  std::vector<std::string> waiting = {};  ///< see planner::Plan::waits
  /// If it is idle: the report stays valid after the change of a
  /// transient attribute whose name begins with none of these.
  std::optional<std::vector<std::string>> inputs = {};
  bool operator==(const PlanReport&) const = default;
};

/// `request`: the sender's client that waits for a write, or 0.
struct RecordMessage {
  records::Message message;
  std::uint64_t request = 0;
};

using Message =
    std::variant<Offer, Snapshot, EditCib, SwapCib, RunActions, OperationResult, OperationCancelled,
                 OperationLost, NodeAttribute, ShutdownNode, Leaving, QuorumInfo, PlanReport,
                 GiveUp, Stored, EndRound, Barrier, FenceRequested, FenceStep, FenceStepEnded,
                 FenceEnded, ForgetPast, WriteDampened, Returned, PowerOnEnded, RemoteConnected,
                 RemoteUnreachable, RemoteLost, RemoteReturned, RemoteReport, OweNotifications,
                 MemberSilent, AdoptConfiguration, Witnessed, RecordMessage>;

/// `session` is the sender's. A message is void if the replica has another session for its sender.
struct Envelope {
  std::string session;
  WallTime sent;
  Message message;
};

std::string encode(const Envelope& envelope);
/// Errors: invalid_input names what is wrong; unsupported for another wire version.
Result<Envelope> decode(std::string_view bytes);

/// 64-bit FNV-1a: names views, rounds and replicas. Not a defence against forgery.
std::uint64_t fingerprint(std::string_view bytes, std::uint64_t seed = 14695981039346656037ULL);

}  // namespace mainstay::controller
