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
constexpr ReadBy kUnread = ReadBy::nobody;
constexpr ReadBy kScheduler = ReadBy::scheduler;
constexpr ReadBy kController = ReadBy::controller;
constexpr ReadBy kAgents = ReadBy::agents;

constexpr auto kOptions = std::to_array<Option>({
    {kCluster, "batch-limit", Kind::integer, "0", kController,
     "Maximum number of actions that run concurrently in the whole cluster. 0 selects the built-in "
     "limit of 512, toward which an action that takes up to 10 ms counts as an eighth"},
    {kCluster, "cancel-removed-actions", Kind::boolean, "true", kScheduler,
     "Whether the cluster cancels recurring operations, such as monitors, that were removed from "
     "the configuration",
     "stop-orphan-actions"},
    {kCluster, "cluster-delay", Kind::time, "60s", kController,
     "Time that the DC waits for the result of an action in addition to the action's timeout. The "
     "action then counts as failed. A value below 60s counts as 60s"},
    {kCluster, "cluster-ipc-limit", Kind::integer, "500", kUnread,
     "In Pacemaker, the maximum number of IPC messages that are queued for one client"},
    {kCluster, "cluster-name", Kind::text, "", kScheduler,
     "Name of the cluster. Rules can test it as the node attribute #cluster-name"},
    {kCluster, "cluster-recheck-interval", Kind::time, "15min", kController,
     "Interval at which the scheduler runs even if no event has occurred. 0 disables these "
     "periodic runs"},
    {kCluster, "concurrent-fencing", Kind::boolean, "true", kScheduler,
     "Whether the cluster may fence several nodes at the same time. If false, it fences them one "
     "after another"},
    {kCluster, "dc-deadtime", Kind::time, "20s", kController,
     "Time that a starting cluster waits for the nodes that it has not seen, before it fences them "
     "(see startup-fencing). It counts from the start of mainstayd on the DC. No resource starts "
     "meanwhile"},
    {kCluster, "election-timeout", Kind::time, "2min", kUnread,
     "In Pacemaker, the timeout for the election of a DC"},
    {kCluster, "enable-acl", Kind::boolean, "false", kController,
     "Whether access control lists (ACLs) restrict which parts of the CIB a user may read and "
     "change"},
    {kCluster, "enable-startup-probes", Kind::boolean, "true", kScheduler,
     "Whether the cluster probes a node that joins, to find resources that are already active on "
     "it"},
    {kCluster, "fence-reaction", Kind::fence_reaction, "stop", kController,
     "Reaction of a node that is still running when it is notified of its own fencing. With "
     "'stop', the node stops its resources and leaves the cluster. With 'panic', it resets itself "
     "immediately"},
    {kCluster, "fence-remote-without-quorum", Kind::boolean, "false", kScheduler,
     "Whether a partition without quorum "
     "may fence remote nodes"},
    {kCluster, "fencing-action", Kind::fencing_action, "reboot", kScheduler,
     "Action that the fence device performs on a node that must be fenced: reboot it or power it "
     "off",
     "stonith-action"},
    {kCluster, "fencing-enabled", Kind::boolean, "true", kScheduler,
     "Whether the cluster fences a node that is lost or that fails to stop a resource. If false, a "
     "resource can be active on multiple nodes (split brain). Disable fencing only if that cannot "
     "cause damage",
     "stonith-enabled"},
    {kCluster, "fencing-max-attempts", Kind::integer, "10", kController,
     "Number of failed attempts to fence a node after which the cluster pauses between further "
     "attempts. The cluster never stops retrying",
     "stonith-max-attempts"},
    // Not an entry with an older name, because released listings have fence-reaction as its own.
    {kCluster, "fencing-reaction", Kind::fence_reaction, "stop", kController,
     "The name of fence-reaction since Pacemaker 3.0.2. The node resets itself if either is "
     "'panic'"},
    {kCluster, "fencing-timeout", Kind::time, "60s", kScheduler,
     "Timeout for fencing a node. A fence device can override it with pcmk_reboot_timeout or "
     "pcmk_off_timeout",
     "stonith-timeout"},
    {kCluster, "fencing-watchdog-timeout", Kind::time, "0s", kController,
     "Time after which the cluster assumes that a lost node has been reset by its own watchdog. It "
     "must be at least twice the node's watchdog-timeout. 0 disables watchdog fencing",
     "stonith-watchdog-timeout"},
    {kCluster, "join-finalization-timeout", Kind::time, "30min", kUnread,
     "In Pacemaker, the timeout for the last phase of joining the cluster"},
    {kCluster, "join-integration-timeout", Kind::time, "3min", kUnread,
     "In Pacemaker, the timeout for the first phase of joining the cluster"},
    {kCluster, "load-threshold", Kind::percentage, "0%", kController,
     "Load average per processor above which a cluster node runs fewer actions concurrently. As in "
     "Pacemaker, the node runs half as many above 1.2 times this value, a quarter above 1.6 times, "
     "and one above twice the value. 0% disables this. Pacemaker's default is 80%"},
    {kCluster, "lost-daemon-timeout", Kind::time, "60s", kController,
     "Time for which a node's resources stay unmanaged if mainstayd is not running on the node but "
     "the node is still a corosync member. A starting cluster also waits this long for such a node "
     "if the node may have a newer configuration"},
    {kCluster, "maintenance-mode", Kind::boolean, "false", kScheduler,
     "Whether the whole cluster is in maintenance mode. If true, the cluster does not start, stop "
     "or monitor any resource, and active resources keep running"},
    {kCluster, "migration-limit", Kind::integer, "-1", kController,
     "Maximum number of concurrent live migrations from or to one node. -1 and 0 mean no limit"},
    {kCluster, "no-quorum-policy", Kind::quorum_policy, "stop", kScheduler,
     "Behavior of a partition without quorum. 'stop' stops its resources. 'freeze' keeps them "
     "running but does not take over others. 'demote' demotes promotable resources and stops the "
     "others. 'ignore' continues as with quorum. 'fence' and 'suicide' fence the nodes of the "
     "partition"},
    {kCluster, "node-action-limit", Kind::integer, "0", kController,
     "Maximum number of actions that run concurrently on one node. 0 selects the built-in limit of "
     "64, toward which an action that takes up to 10 ms counts as an eighth"},
    {kCluster, "node-health-base", Kind::score, "0", kScheduler,
     "Base health score of a node, to which the scores of its health attributes are added. Used "
     "only with node-health-strategy=progressive"},
    {kCluster, "node-health-green", Kind::score, "0", kScheduler,
     "Score of a node health attribute with the value 'green'. See node-health-strategy"},
    {kCluster, "node-health-red", Kind::score, "-INFINITY", kScheduler,
     "Score of a node health attribute with the value 'red'. See node-health-strategy"},
    {kCluster, "node-health-strategy", Kind::health_strategy, "none", kScheduler,
     "How node health attributes (those whose names begin with #health) affect the placement of "
     "resources. 'none' ignores them. 'migrate-on-red' bans resources from a node with a red "
     "attribute, and 'only-green' also from a node with a yellow one. 'progressive' and 'custom' "
     "use the scores of node-health-red, node-health-yellow and node-health-green"},
    {kCluster, "node-health-yellow", Kind::score, "0", kScheduler,
     "Score of a node health attribute with the value 'yellow'. See node-health-strategy"},
    {kCluster, "node-pending-timeout", Kind::time, "0s", kScheduler,
     "Time after which the cluster fences a node that is a corosync member but has not joined the "
     "cluster. 0 disables this timeout"},
    {kCluster, "pe-error-series-max", Kind::integer, "-1", kUnread,
     "In Pacemaker, the number of saved scheduler inputs that caused errors"},
    {kCluster, "pe-input-series-max", Kind::integer, "4000", kUnread,
     "In Pacemaker, the number of saved scheduler inputs that caused no errors or warnings"},
    {kCluster, "pe-warn-series-max", Kind::integer, "5000", kUnread,
     "In Pacemaker, the number of saved scheduler inputs that caused warnings"},
    {kCluster, "placement-strategy", Kind::placement_strategy, "default", kScheduler,
     "How the utilization of resources and the capacity of nodes affect placement. 'default' "
     "ignores them. The other strategies use only nodes with enough free capacity: 'utilization' "
     "balances the number of resources, 'balanced' prefers the node with the most free capacity, "
     "and 'minimal' uses as few nodes as possible"},
    {kCluster, "priority-fencing-delay", Kind::time, "0s", kController,
     "Delay before fencing the node whose resources have the highest total priority. When two "
     "nodes try to fence each other, the delay lets that node survive. 0 disables the delay"},
    {kCluster, "remove-after-stop", Kind::boolean, "false", kUnread,
     "In Pacemaker 2, whether the history of a resource is erased after its stop"},
    {kCluster, "self-healing", Kind::boolean, "false", kScheduler,
     "Whether the cluster retries failed resources, moves a resource that keeps failing, and "
     "clears recovered failures, without a cleanup by an administrator",
     "", "0.5"},
    {kCluster, "shutdown-escalation", Kind::time, "20min", kController,
     "Maximum time that a node waits for its resources to stop during a graceful shutdown. After "
     "this time, the node leaves the cluster even if resources are still active"},
    {kCluster, "shutdown-lock", Kind::boolean, "false", kScheduler,
     "Whether resources stay locked to a node that is shut down gracefully. If true, they remain "
     "stopped until they start on that node again or shutdown-lock-limit expires, instead of "
     "failing over. 'resource refresh' ends a lock"},
    {kCluster, "shutdown-lock-limit", Kind::time, "0s", kScheduler,
     "Maximum time for which shutdown-lock keeps resources locked to a node. After this time, they "
     "can start on other nodes. 0 means no limit"},
    {kCluster, "start-failure-is-fatal", Kind::boolean, "true", kController,
     "Whether a single failed start bans the resource from the node. If false, a failed start "
     "counts toward migration-threshold like any other failure"},
    {kCluster, "startup-fencing", Kind::boolean, "true", kScheduler,
     "Whether the cluster fences nodes that it has not seen since it started. If false, the "
     "cluster assumes that these nodes run no resources, which risks split brain"},
    {kCluster, "stop-all-resources", Kind::boolean, "false", kScheduler,
     "Whether the cluster stops all resources and keeps them stopped"},
    {kCluster, "stop-removed-resources", Kind::boolean, "true", kScheduler,
     "Whether the cluster stops active resources that were removed from the configuration. If "
     "false, they keep running unmanaged",
     "stop-orphan-resources"},
    {kCluster, "symmetric-cluster", Kind::boolean, "true", kScheduler,
     "Whether resources may run on any node by default. If false, a resource runs only on nodes "
     "that a location constraint allows"},
    {kCluster, "transition-delay", Kind::time, "0s", kController,
     "Time that the cluster waits after a change or a failure before it reacts, so that it can "
     "react to related events together. This delays every recovery, including fencing"},

    {kResource, "agent-implementation", Kind::text, "", kAgents,
     "Set to 'shell' to run the agent's script even if a native agent exists. By default, the "
     "native agent is preferred"},
    {kResource, "allow-data-loss", Kind::boolean, "false", kScheduler,
     "Whether the cluster may promote a replica that is known to lack acknowledged data. Set it "
     "for a cache",
     "", "0.6"},
    {kResource, "allow-migrate", Kind::boolean, "false", kScheduler,
     "Whether the cluster moves the resource by live migration instead of stopping and starting "
     "it. The agent must support migrate_to and migrate_from"},
    {kResource, "allow-unhealthy-nodes", Kind::boolean, "false", kScheduler,
     "Whether the resource may run on nodes from which node-health-strategy bans other resources"},
    {kResource, "clone-max", Kind::integer, "", kScheduler,
     "For clones: the number of instances. The default is the number of nodes"},
    {kResource, "clone-min", Kind::integer, "0", kScheduler,
     "For clones: the number of instances that must be running before resources that are ordered "
     "after the clone can start"},
    {kResource, "clone-node-max", Kind::integer, "1", kScheduler,
     "For clones: the maximum number of instances on one node"},
    {kResource, "container", Kind::text, "", kScheduler,
     "ID of the resource that contains this resource, such as a virtual machine. After a failure, "
     "the cluster recovers the two together"},
    {kResource, "critical", Kind::boolean, "true", kScheduler,
     "Default 'influence' for colocation constraints in which this resource is the dependent. If "
     "true, the primary resource also moves when this resource reaches its migration-threshold"},
    {kResource, "event-monitoring", Kind::boolean, "true", kAgents,
     "Whether an event, such as the exit of a process, triggers a monitor immediately. If false, "
     "only the recurring monitor detects failures, and leftover processes of a failed script "
     "resource are not terminated. A running resource uses a new value after 'resource refresh'"},
    {kResource, "failure-timeout", Kind::time, "0s", kScheduler,
     "Time after the most recent failure at which the resource's failures expire and its fail "
     "count is cleared. 0 means that failures never expire"},
    {kResource, "globally-unique", Kind::boolean, "false", kScheduler,
     "For clones: whether each instance performs a distinct function. If false, the instances are "
     "interchangeable"},
    {kResource, "guard-unit", Kind::boolean, "true", kController,
     "Whether the resource's systemd unit can start only on a node where the cluster has started "
     "the resource, or does not manage it",
     "", "0.6"},
    {kResource, "health-check-url", Kind::text, "", kAgents,
     "A check that must pass in addition to the agent's start and recurring monitor: "
     "tcp://ADDRESS:PORT or http://ADDRESS[:PORT][/PATH]. ADDRESS is an IP address or localhost. A "
     "running resource uses a new value after 'resource refresh'"},
    {kResource, "interleave", Kind::boolean, "false", kScheduler,
     "For clones that are ordered relative to another clone: whether an instance waits only for "
     "the other clone's instance on the same node, instead of for all instances"},
    {kResource, "is-managed", Kind::boolean, "true", kScheduler,
     "Whether the cluster may start and stop the resource. If false, the resource is unmanaged, "
     "but its monitors keep running"},
    {kResource, "maintenance", Kind::boolean, "false", kScheduler,
     "Whether the resource is in maintenance mode. If true, the cluster does not start, stop or "
     "monitor it"},
    {kResource, "migration-threshold", Kind::count, "INFINITY", kScheduler,
     "Number of failures on a node after which the resource is banned from that node and fails "
     "over. The ban lasts until the failures are cleaned up or expire (failure-timeout)"},
    {kResource, "monitor-tolerance", Kind::integer, "1", kController,
     "Number of consecutive monitor timeouts that count as one failure. Earlier timeouts are only "
     "logged. Other monitor failures always count immediately"},
    {kResource, "multiple-active", Kind::multiple_active, "stop_start", kScheduler,
     "Recovery of a resource that is found active on multiple nodes. 'stop_start' stops all "
     "instances and starts one. 'stop_only' stops all instances. 'stop_unexpected' stops all "
     "except the expected instance. 'block' makes the resource unmanaged"},
    {kResource, "notify", Kind::boolean, "false", kScheduler,
     "For clones: whether the cluster calls the agent's notify action on the instances before and "
     "after an instance is started, stopped, promoted or demoted"},
    {kResource, "ordered", Kind::boolean, "", kScheduler,
     "Whether the members of a group or the instances of a clone start one after another. The "
     "default is true for groups and false for clones"},
    {kResource, "priority", Kind::score, "0", kScheduler,
     "Priority of the resource. If not all resources can run, the cluster keeps those with a "
     "higher priority active. See also priority-fencing-delay"},
    {kResource, "promotable", Kind::boolean, "false", kScheduler,
     "For clones: whether instances can be promoted. The agent must support promote and demote"},
    {kResource, "promoted-max", Kind::integer, "1", kScheduler,
     "For promotable clones: the maximum number of promoted instances", "master-max"},
    {kResource, "promoted-node-max", Kind::integer, "1", kScheduler,
     "For promotable clones: the maximum number of promoted instances on one node",
     "master-node-max"},
    {kResource, "remote-addr", Kind::text, "", kScheduler,
     "IP address or host name of the guest "
     "node"},
    {kResource, "remote-connect-timeout", Kind::time, "60s", kScheduler,
     "Timeout for connecting to the guest "
     "node"},
    {kResource, "remote-node", Kind::text, "", kScheduler,
     "Name of the guest node that this "
     "resource (a virtual machine) provides"},
    {kResource, "remote-port", Kind::integer, "3121", kScheduler,
     "TCP port for the connection to the "
     "guest node"},
    {kResource, "requires", Kind::requirement, "", kScheduler,
     "Condition for starting the resource. 'quorum' requires quorum. 'fencing' also requires that "
     "failed nodes have been fenced, and 'unfencing' also that the resource's node has been "
     "unfenced. The default is 'fencing' if fencing is enabled ('unfencing' if a fence device "
     "provides it), and otherwise 'quorum'"},
    {kResource, "resource-stickiness", Kind::score, "0", kScheduler,
     "Score that is added to the node on which the resource is active. A higher value makes the "
     "resource less likely to move. For clone instances, and with self-healing, the default is 1"},
    {kResource, "self-healing", Kind::boolean, "", kScheduler,
     "Whether the cluster retries this resource and clears its recovered failures. The default is "
     "the cluster property of the same name",
     "", "0.5"},
    {kResource, "target-role", Kind::role, "Started", kScheduler,
     "Role in which the cluster tries to keep the resource. 'Stopped' disables the resource. "
     "'Unpromoted' prevents the promotion of a promotable clone"},

    {kOperation, "OCF_CHECK_LEVEL", Kind::integer, "0", kAgents,
     "Depth of the check that a monitor performs. The agent defines which levels it supports"},
    {kOperation, "description", Kind::text, "", kUnread, "Free-form description of the operation"},
    {kOperation, "enabled", Kind::boolean, "true", kScheduler,
     "Whether the operation is enabled. Set it to false to pause a recurring monitor without "
     "removing it"},
    {kOperation, "id", Kind::text, "", kScheduler,
     "Unique ID of the operation in the configuration"},
    {kOperation, "interval", Kind::time, "0s", kScheduler,
     "Interval at which the operation recurs. 0 means that it does not recur"},
    {kOperation, "interval-origin", Kind::text, "", kScheduler,
     "Date and time to which the runs of a recurring operation are aligned, such as 2024-01-01 "
     "03:00Z. The cluster calculates start-delay from it"},
    {kOperation, "name", Kind::text, "", kScheduler,
     "Action that the agent performs, such as start, stop or monitor"},
    {kOperation, "on-fail", Kind::on_fail, "", kScheduler,
     "Recovery action if the operation fails. The default is 'restart'. For a stop operation, the "
     "default is 'fence', or 'block' if fencing is disabled"},
    {kOperation, "record-pending", Kind::boolean, "true", kController,
     "Whether the operation is recorded in the CIB while it is in progress, so that the status "
     "shows it as pending"},
    {kOperation, "role", Kind::role, "", kScheduler,
     "Role that the resource must have for this monitor to run, such as Promoted"},
    {kOperation, "start-delay", Kind::time, "0s", kController,
     "Delay between the request for the operation and its execution"},
    {kOperation, "timeout", Kind::time, "20s", kScheduler,
     "Maximum duration of the operation. If it takes longer, it fails"},

    {kNode, "maintenance", Kind::boolean, "false", kScheduler,
     "Whether the node is in maintenance mode. If true, the cluster does not start, stop or "
     "monitor resources on the node"},
    {kNode, "site-name", Kind::text, "", kScheduler,
     "Name of the node's site. Rules can test it as the node attribute #site-name. The default is "
     "the cluster name"},
    {kNode, "standby", Kind::boolean, "false", kScheduler,
     "Whether the node is in standby. A node in standby runs no resources but still votes for "
     "quorum"},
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
