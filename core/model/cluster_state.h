// SPDX-License-Identifier: Apache-2.0
// What a CIB says, as typed values: options, nodes, resources with their current state,
// constraints. Made by core/scheduler/read/reader.h, read by the scheduler and the status text.
// Nodes and resources are named by their index in the vectors here; -1 means none.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.h"
#include "core/model/agent_name.h"
#include "core/model/cluster_settings.h"
#include "core/model/constraints.h"
#include "core/model/erasure.h"
#include "core/model/node_map.h"
#include "core/model/policies.h"
#include "core/model/reason.h"
#include "core/model/score.h"
#include "core/model/values.h"

namespace mainstay::model {

enum class Variant { primitive, group, clone, bundle };

/// The settings as they apply to this partition, and its state.
struct ClusterOptions : ClusterSettings {
  bool have_quorum = false;
  bool have_watchdog = false;
  bool have_fencing_device = false;
  bool have_unfencing = false;
  bool have_remotes = false;
  std::string dc_id;
  std::string feature_set;
  /// Fencing is wanted, and nothing could carry it out: nothing may start.
  bool lacks_fencing() const { return fencing_enabled && !have_fencing_device && !have_watchdog; }
};

/// A view of a terminated string, in half the memory of a std::string_view.
struct TextRef {
  TextRef(const char* terminated = "") : text(terminated) {}
  operator std::string_view() const { return text; }
  bool empty() const { return *text == '\0'; }
  bool operator==(std::string_view other) const { return other == text; }

  const char* text;
};

/// One lrm_rsc_op. There is one for each resource and node, so its texts, and those of
/// HistoryResource, are views into the CIB's tree: it must outlive whoever reads them.
struct HistoryEntry {
  std::string_view id;
  std::string_view key;  ///< RESOURCE_TASK_INTERVAL, as its node names the resource
  std::string_view task;
  Duration interval{0};
  int rc = 0;
  int status = 0;
  int call_id = 0;
  int expected_rc = -1;
  std::int64_t last_change = 0;  ///< seconds, 0: unknown
  int exec_time = -1;            ///< how long it ran, milliseconds; -1: unknown
  int queue_time = -1;           ///< how long it waited before
  bool tells_node = false;       ///< it says on which node it was
  bool forgotten = false;        ///< a recurring failure that expired: to be started anew
  std::string_view exit_reason;
  TextRef magic;
  TextRef digest;
  TextRef restart_digest;
  std::optional<TextRef> restart_parameters;  ///< none: all of them
  TextRef secure_digest;
  TextRef secure_parameters;
  TextRef feature_set;  ///< of the node that recorded it
  TextRef migrate_source;
  TextRef migrate_target;
};

/// One lrm_resource of a node, operations in the order in which they were done.
struct HistoryResource {
  std::string_view id;
  TextRef standard;  ///< of the agent, as provider and type
  TextRef provider;
  TextRef type;
  TextRef container;
  std::vector<HistoryEntry> entries;
  int resource = -1;  ///< the resource (instance) that it was attached to
};

enum class NodeType { member, remote };
/// The worst of a node's #health… attributes, where a health strategy looks at them.
enum class Health { red, yellow, green };

/// A resource that has lost its history on a node on which it may be active.
struct UnprobedResource {
  int resource = -1;  ///< for an anonymous clone, a member of any instance
  Erasure erasure = Erasure::join;
  /// A monitor was in flight when the history was erased. Its result does not replace the probe.
  bool has_only_monitors = false;
};

struct NodeState {
  std::string id;
  std::string name;
  NodeType type = NodeType::member;
  int remote_resource = -1;  ///< connection resource of a remote or guest node
  Values attributes;         ///< permanent and transient, with #uname, #id, #kind, …
  Values utilization;
  std::map<std::string, int> fail_counts;             ///< "RSC#OP_INTERVAL" -> count
  std::map<std::string, std::int64_t> last_failures;  ///< same keys, seconds
  std::map<int, int> failures;  ///< by resource: those of fail_counts that have not expired
  std::map<std::string, std::string> digests;
  bool online = false;
  bool unclean = false;
  bool pending = false;
  bool standby = false;
  bool standby_on_fail = false;
  bool maintenance = false;
  bool shutdown = false;
  bool unseen = true;
  bool expected_up = false;
  bool is_dc = false;
  bool history_known = false;
  bool records_as_run = false;  ///< its history has the parameters that each action really had
  bool rsc_discovery = true;
  bool absent = false;  ///< see cib::set_absent()
  bool remote_requires_reset = false;
  bool remote_maintenance = false;
  bool remote_was_fenced = false;
  bool configured = false;  ///< has an element in <nodes>
  bool of_removed = false;  ///< a remote node whose connection was removed from the configuration
  bool of_bundle = false;   ///< allowed for what is in its replica only
  Health health = Health::green;
  int priority = 0;
  int base_score = 0;        ///< with which every resource starts there
  Reason fence_reason;       ///< if there is one, the node is to be fenced
  int fence_order = -1;      ///< in which place it was found
  std::vector<int> running;  ///< primitives
  std::vector<HistoryResource> history;
  std::vector<UnprobedResource> unprobed;

  int failures_of(int resource) const {
    const auto found = failures.find(resource);
    return found == failures.end() ? 0 : found->second;
  }
};

/// A configured (or implied) operation.
struct Operation {
  std::string id;
  std::string name;
  Duration interval{0};
  bool enabled = true;
  Values meta;        ///< op_defaults and the op's own, resolved
  Values parameters;  ///< its own instance attributes
};

/// By task.
using OperationDefaults = std::map<std::string, Values, std::less<>>;

/// Instance attributes may depend on the node by rules.
struct Parameters {
  Values common;
  std::map<int, Values> by_node;
  const Values& on(int node) const {
    const auto it = by_node.find(node);
    return it == by_node.end() ? common : it->second;
  }
};

/// What a bundle consists of, once per replica; -1: there is none.
struct BundleReplica {
  int container = -1;
  int ip = -1;
  int remote = -1;  ///< the connection to `node`
  int child = -1;   ///< the instance inside
  int node = -1;
  std::string address;
};

struct Resource {
  std::string id;    ///< with ":N" for an instance of a clone
  std::string base;  ///< without it
  Variant variant = Variant::primitive;
  int parent = -1;
  std::vector<int> children;
  AgentName agent;
  Values meta;           ///< resolved
  Values explicit_meta;  ///< of a collective: what the element itself says
  Values utilization;
  Parameters parameters;
  std::vector<Operation> operations;
  /// op_defaults for what is not configured; instances, and all resources if no rule tells them
  /// apart, share them. Null: there are none.
  std::shared_ptr<const OperationDefaults> operation_defaults;

  bool unique = false;
  bool promotable = false;
  bool notify = false;
  bool ordered = false;     ///< clone: instances start in order; group: members do
  bool colocated = true;    ///< group
  bool interleave = false;  ///< clone
  bool managed = true;
  bool blocked = false;
  bool failed = false;
  bool stop_if_failed = false;
  bool promotion_is_assumed = false;  ///< only cib::kMayBePromoted shows its role
  bool removed = false;               ///< known from history only
  bool removed_filler = false;
  bool critical = true;
  bool self_healing = false;
  bool allows_data_loss = false;
  bool maintenance = false;
  bool failure_ignored = false;
  bool start_pending = false;
  bool allow_migrate = false;
  bool exclusive_discovery = false;
  bool is_remote = false;
  bool container_nested = false;

  int priority = 0;
  int stickiness = 0;
  int migration_threshold = kInfinity;
  Duration failure_timeout{0};
  Duration remote_reconnect{0};
  MultipleActive multiple_active = MultipleActive::stop_start;
  Requires requirement = Requires::quorum;
  bool provides_unfencing = false;
  std::string container;  ///< of a guest's connection
  int container_index = -1;
  int remote_node = -1;      ///< the node that a connection resource stands for
  std::vector<int> fillers;  ///< what lives in this container
  std::string history_id;    ///< the name under which a history knew it last

  std::vector<BundleReplica> replicas;  ///< bundle
  std::string image;                    ///< bundle
  int bundled = -1;                     ///< bundle: the clone inside
  int contained = -1;                   ///< replica's container: the instance inside
  bool is_bundle_container = false;

  int clone_max = 1;
  int clone_node_max = 1;
  int clone_min = 0;
  int promoted_max = 0;
  int promoted_node_max = 0;

  Role role = Role::unknown;
  Role next_role = Role::unknown;  ///< as far as reading limits it (target-role, failures)
  Role target_role = Role::unknown;
  /// Collectives name a node once for each member there that is not managed.
  std::vector<int> running_on;
  NodeSet known_on;
  std::vector<int> dangling_migrations;
  int partial_migration_source = -1;
  int partial_migration_target = -1;
  std::string pending_task;
  Duration pending_interval{0};
  int pending_node = -1;
  int lock_node = -1;
  std::int64_t lock_time = 0;

  /// The instances of an anonymous clone share one name.
  const std::string& name_in_history() const { return unique ? id : base; }
  /// An explicit failure-timeout or reconnect_interval takes precedence over self-healing.
  bool clears_own_failures() const {
    return self_healing && failure_timeout == Duration{0} && !meta.contains("failure-timeout");
  }
};

/// A failed operation as status lists it.
struct FailedOperation {
  int resource = -1;
  int node = -1;
  std::string task;
  Duration interval{0};
  int rc = 0;
  int status = 0;
  int call_id = 0;
  std::int64_t last_change = 0;  ///< seconds, 0: unknown
  std::string exit_reason;
  std::string id;
  std::string key;  ///< as HistoryEntry's, which may be empty; and its times
  int exec_time = -1;
  int queue_time = -1;
  bool tells_node = false;
};

/// Something that reading the history already decided.
struct HistoryDemand {
  enum class Kind { stop, demote, clear_failcount, clear_history };
  Kind kind = Kind::stop;
  int resource = -1;
  int node = -1;
  Reason reason{};
  bool optional = false;  ///< a later entry made it needless; it only counts if something else asks
};

/// A node's score that follows from what was read of a resource, before any constraint.
struct HistoryScore {
  ScoreCause cause = ScoreCause::failure;
  int resource = -1;
  int node = -1;  ///< -1: every node
  int score = 0;
  std::string ticket{};
  bool inherited = true;  ///< by what is in the resource
};

struct ClusterState {
  ClusterOptions options;
  std::vector<NodeState> nodes;  ///< in natural order of their names
  std::vector<Resource> resources;
  std::vector<int> top_level;  ///< by priority, then in the CIB's order
  std::vector<HistoryScore> history_scores;
  std::vector<LocationConstraint> locations;
  std::vector<ColocationConstraint> colocations;
  std::vector<OrderingConstraint> orderings;  ///< in the CIB's order
  std::map<std::string, Ticket> tickets;
  std::vector<TicketConstraint> ticket_constraints;
  std::vector<FailedOperation> failed_operations;
  std::vector<HistoryDemand> demands;
  std::vector<std::string> problems;  ///< of the configuration, crm_verify's words
  /// When the same CIB means something else only because time has passed; nothing: it never does.
  std::optional<WallTime> recheck_at;
  std::map<std::string, std::vector<std::string>> tags;
  /// Indices in the order of the names, from index_names(). Later additions are searched linearly.
  std::vector<int> resources_by_id;
  std::vector<int> nodes_by_name;

  const Resource& resource(int index) const { return resources[static_cast<std::size_t>(index)]; }
  const NodeState& node(int index) const { return nodes[static_cast<std::size_t>(index)]; }
  /// Speeds up the two searches. Afterwards, no node or resource may be renamed or removed.
  void index_names();
  int find_resource(const std::string& id) const;
  int find_node(std::string_view name_or_id) const;
  /// The outermost resource that holds this one.
  int top_of(int resource) const;
};

}  // namespace mainstay::model
