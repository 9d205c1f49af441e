// SPDX-License-Identifier: Apache-2.0
#include "core/cib/options.h"

#include <algorithm>
#include <array>

namespace mainstay::cib {
namespace {

using Kind = ValueKind;
constexpr OptionOwner kCluster = OptionOwner::cluster;
constexpr OptionOwner kResource = OptionOwner::resource;
constexpr OptionOwner kOperation = OptionOwner::operation;
constexpr OptionOwner kNode = OptionOwner::node;
constexpr ReadBy kNobody = ReadBy::nobody;
constexpr ReadBy kScheduler = ReadBy::scheduler;
constexpr ReadBy kController = ReadBy::controller;
constexpr ReadBy kAgents = ReadBy::agents;

constexpr auto kOptions = std::to_array<Option>({
    {kCluster, "batch-limit", Kind::integer, "0", kController,
     "How many actions may be in flight in the whole cluster; 0: 512"},
    {kCluster, "cancel-removed-actions", Kind::boolean, "true", kScheduler,
     "Whether monitors that are no longer configured are cancelled", "stop-orphan-actions"},
    {kCluster, "cluster-delay", Kind::time, "60s", kNobody,
     "How long an answer may take beyond the timeout of its action"},
    {kCluster, "cluster-ipc-limit", Kind::integer, "500", kNobody,
     "How many messages may wait for a client"},
    {kCluster, "cluster-name", Kind::text, "", kScheduler,
     "A name for the cluster, which rules may ask for as #cluster-name"},
    {kCluster, "cluster-recheck-interval", Kind::time, "15min", kController,
     "How often the cluster looks again where nothing happens"},
    {kCluster, "concurrent-fencing", Kind::boolean, "true", kScheduler,
     "Whether several nodes may be fenced at the same time"},
    {kCluster, "dc-deadtime", Kind::time, "20s", kNobody,
     "How long a starting node waits for an answer of others"},
    {kCluster, "election-timeout", Kind::time, "2min", kNobody, "How long an election may take"},
    {kCluster, "enable-acl", Kind::boolean, "false", kController,
     "Whether access control lists decide who may change what"},
    {kCluster, "enable-startup-probes", Kind::boolean, "true", kScheduler,
     "Whether a node that joins is asked which resources it runs already"},
    {kCluster, "fence-reaction", Kind::fence_reaction, "stop", kController,
     "What a node does that learns of its own fencing"},
    {kCluster, "fence-remote-without-quorum", Kind::boolean, "false", kScheduler,
     "Whether remote nodes are fenced without quorum, too"},
    {kCluster, "fencing-action", Kind::fencing_action, "reboot", kScheduler,
     "What is done to a node that is fenced", "stonith-action"},
    {kCluster, "fencing-enabled", Kind::boolean, "true", kScheduler,
     "Whether nodes that are lost, or cannot stop a resource, are fenced; false only where two "
     "active copies of a resource can do no harm",
     "stonith-enabled"},
    {kCluster, "fencing-max-attempts", Kind::integer, "10", kController,
     "How often fencing of one node may fail before it is not tried any more",
     "stonith-max-attempts"},
    {kCluster, "fencing-timeout", Kind::time, "60s", kScheduler, "How long fencing a node may take",
     "stonith-timeout"},
    {kCluster, "fencing-watchdog-timeout", Kind::time, "0s", kController,
     "After which time a lost node counts as reset by its own watchdog; 0: never",
     "stonith-watchdog-timeout"},
    {kCluster, "join-finalization-timeout", Kind::time, "30min", kNobody,
     "How long the last step of joining may take"},
    {kCluster, "join-integration-timeout", Kind::time, "3min", kNobody,
     "How long the first step of joining may take"},
    {kCluster, "load-threshold", Kind::percentage, "80%", kNobody,
     "How busy nodes may be before they are given less to do at once"},
    {kCluster, "lost-daemon-timeout", Kind::time, "60s", kController,
     "How long the resources of a host are left alone whose mainstayd is gone while the host is "
     "still there, and how long a cluster that starts waits for it where it may know newer changes "
     "of the configuration"},
    {kCluster, "maintenance-mode", Kind::boolean, "false", kScheduler,
     "Whether all resources are left alone, monitors included"},
    {kCluster, "migration-limit", Kind::integer, "-1", kNobody,
     "How many live migrations may run at once on a node"},
    {kCluster, "no-quorum-policy", Kind::quorum_policy, "stop", kScheduler,
     "What a part of the cluster without quorum does with its resources"},
    {kCluster, "node-action-limit", Kind::integer, "0", kController,
     "How many actions may be in flight on one node; 0: 64"},
    {kCluster, "node-health-base", Kind::score, "0", kScheduler,
     "With the strategy progressive: the score with which a healthy node begins"},
    {kCluster, "node-health-green", Kind::score, "0", kScheduler,
     "The score of an attribute of health that is green"},
    {kCluster, "node-health-red", Kind::score, "-INFINITY", kScheduler,
     "The score of an attribute of health that is red"},
    {kCluster, "node-health-strategy", Kind::health_strategy, "none", kScheduler,
     "How the attributes of a node that begin with #health keep resources away from it"},
    {kCluster, "node-health-yellow", Kind::score, "0", kScheduler,
     "The score of an attribute of health that is yellow"},
    {kCluster, "node-pending-timeout", Kind::time, "0s", kScheduler,
     "How long a host may be in the ring without joining before it is fenced; 0: any time"},
    {kCluster, "pe-error-series-max", Kind::integer, "-1", kNobody,
     "How many inputs of the scheduler that led to errors are kept"},
    {kCluster, "pe-input-series-max", Kind::integer, "4000", kNobody,
     "How many inputs of the scheduler are kept"},
    {kCluster, "pe-warn-series-max", Kind::integer, "5000", kNobody,
     "How many inputs of the scheduler that led to warnings are kept"},
    {kCluster, "placement-strategy", Kind::placement_strategy, "default", kScheduler,
     "How utilization and capacity count when resources are placed"},
    {kCluster, "priority-fencing-delay", Kind::time, "0s", kController,
     "How long fencing of the node waits whose resources have the higher priority"},
    {kCluster, "shutdown-escalation", Kind::time, "20min", kController,
     "How long a node that leaves may take to stop its resources"},
    {kCluster, "shutdown-lock", Kind::boolean, "false", kScheduler,
     "Whether resources wait for their node when that is stopped in an orderly way"},
    {kCluster, "shutdown-lock-limit", Kind::time, "0s", kScheduler,
     "How long they wait for it; 0: any time"},
    {kCluster, "start-failure-is-fatal", Kind::boolean, "true", kController,
     "Whether one failed start bans a resource from the node, instead of migration-threshold"},
    {kCluster, "startup-fencing", Kind::boolean, "true", kScheduler,
     "Whether nodes are fenced that nobody has seen since the cluster was started"},
    {kCluster, "stop-all-resources", Kind::boolean, "false", kScheduler,
     "Whether the cluster keeps all resources stopped"},
    {kCluster, "stop-removed-resources", Kind::boolean, "true", kScheduler,
     "Whether resources are stopped that are no longer configured", "stop-orphan-resources"},
    {kCluster, "symmetric-cluster", Kind::boolean, "true", kScheduler,
     "Whether resources may run anywhere unless a constraint says otherwise"},

    {kResource, "agent-implementation", Kind::text, "", kAgents,
     "shell: run the agent's script even if there is a native agent"},
    {kResource, "allow-migrate", Kind::boolean, "false", kScheduler,
     "Whether the resource can be moved while it runs (live migration)"},
    {kResource, "allow-unhealthy-nodes", Kind::boolean, "false", kScheduler,
     "Whether it may run on nodes that their health keeps others away from"},
    {kResource, "clone-max", Kind::integer, "", kScheduler,
     "Clone: how many instances there are; one for each node if not set"},
    {kResource, "clone-min", Kind::integer, "0", kScheduler,
     "Clone: how many instances must run before what is ordered after them starts"},
    {kResource, "clone-node-max", Kind::integer, "1", kScheduler,
     "Clone: how many instances one node may run"},
    {kResource, "container", Kind::text, "", kScheduler,
     "The resource in which this one lives, and with which it fails"},
    {kResource, "critical", Kind::boolean, "true", kScheduler,
     "Whether it takes what it is colocated with along when it has to move"},
    {kResource, "failure-timeout", Kind::time, "0s", kScheduler,
     "After which time without another failure one is forgotten; 0: never"},
    {kResource, "globally-unique", Kind::boolean, "false", kScheduler,
     "Clone: whether each instance does something else"},
    {kResource, "interleave", Kind::boolean, "false", kScheduler,
     "Clone: whether an instance waits only for the instances on its own node"},
    {kResource, "is-managed", Kind::boolean, "true", kScheduler,
     "Whether the cluster starts and stops it"},
    {kResource, "maintenance", Kind::boolean, "false", kScheduler,
     "Whether it is left alone, monitors included"},
    {kResource, "migration-threshold", Kind::count, "INFINITY", kScheduler,
     "After how many failures it leaves a node"},
    {kResource, "monitor-tolerance", Kind::integer, "1", kController,
     "How many monitors in a row must time out to count as one failure"},
    {kResource, "multiple-active", Kind::multiple_active, "stop_start", kScheduler,
     "What is done when it is found running on several nodes"},
    {kResource, "notify", Kind::boolean, "false", kScheduler,
     "Clone: whether its instances are told before and after others act"},
    {kResource, "ordered", Kind::boolean, "", kScheduler,
     "Whether the members of a group (true if not set), or the instances of a clone (false), start "
     "one after the other"},
    {kResource, "priority", Kind::score, "0", kScheduler,
     "Where not everything can run, what has more goes first"},
    {kResource, "promotable", Kind::boolean, "false", kScheduler,
     "Clone: whether instances can be promoted"},
    {kResource, "promoted-max", Kind::integer, "1", kScheduler,
     "Promotable clone: how many instances may be promoted", "master-max"},
    {kResource, "promoted-node-max", Kind::integer, "1", kScheduler,
     "Promotable clone: how many of them on one node", "master-node-max"},
    {kResource, "remote-addr", Kind::text, "", kScheduler, "The address of the remote node"},
    {kResource, "remote-connect-timeout", Kind::time, "60s", kScheduler,
     "How long connecting to the remote node may take"},
    {kResource, "remote-node", Kind::text, "", kScheduler,
     "The name of the node that this resource, a virtual machine, is"},
    {kResource, "remote-port", Kind::integer, "3121", kScheduler, "The port of the remote node"},
    {kResource, "requires", Kind::requirement, "", kScheduler,
     "What must be so before it may start; fencing where fencing is enabled, else quorum"},
    {kResource, "resource-stickiness", Kind::score, "0", kScheduler,
     "How much it would rather stay where it is; 1 for instances of clones"},
    {kResource, "target-role", Kind::role, "Started", kScheduler,
     "What the cluster tries to make of it"},

    {kOperation, "OCF_CHECK_LEVEL", Kind::integer, "0", kAgents,
     "How thoroughly a monitor looks, by what the agent offers"},
    {kOperation, "description", Kind::text, "", kNobody, "For people"},
    {kOperation, "enabled", Kind::boolean, "true", kScheduler, "Whether the operation is done"},
    {kOperation, "id", Kind::text, "", kScheduler, "The name of the entry in the configuration"},
    {kOperation, "interval", Kind::time, "0s", kScheduler,
     "How often it is repeated; 0: it is not"},
    {kOperation, "interval-origin", Kind::text, "", kScheduler,
     "A date from which intervals are counted, as 2024-01-01 03:00Z; it decides about start-delay"},
    {kOperation, "name", Kind::text, "", kScheduler, "The action"},
    {kOperation, "on-fail", Kind::on_fail, "", kScheduler,
     "What is done when it fails; restart if not set, and for a stop fence or, without fencing, "
     "block"},
    {kOperation, "record-pending", Kind::boolean, "true", kController,
     "Whether the status tells of it while it is under way"},
    {kOperation, "role", Kind::role, "", kScheduler, "The role in which a monitor is done"},
    {kOperation, "start-delay", Kind::time, "0s", kController,
     "How long after it was ordered the operation begins"},
    {kOperation, "timeout", Kind::time, "20s", kScheduler, "How long it may take"},

    {kNode, "maintenance", Kind::boolean, "false", kScheduler,
     "Whether the resources of the node are left alone"},
    {kNode, "site-name", Kind::text, "", kScheduler,
     "Where the node is, which rules may ask for as #site-name; the cluster's name if not set"},
    {kNode, "standby", Kind::boolean, "false", kScheduler, "Whether the node runs no resources"},
});

constexpr bool is_before(const Option& a, const Option& b) {
  return a.owner != b.owner ? a.owner < b.owner : a.name < b.name;
}
static_assert(std::is_sorted(kOptions.begin(), kOptions.end(), is_before));

}  // namespace

std::span<const Option> options() {
  return kOptions;
}

std::span<const Option> options_of(OptionOwner owner) {
  return {std::ranges::lower_bound(kOptions, owner, {}, &Option::owner),
          std::ranges::upper_bound(kOptions, owner, {}, &Option::owner)};
}

const Option* find_option(OptionOwner owner, std::string_view name) {
  const auto own = options_of(owner);
  auto found = std::ranges::find(own, name, &Option::name);
  if (found == own.end() && !name.empty()) {
    found = std::ranges::find(own, name, &Option::older);
  }
  return found == own.end() ? nullptr : &*found;
}

}  // namespace mainstay::cib
