// SPDX-License-Identifier: Apache-2.0
// The protocol features of each release. A cluster uses the lowest protocol level of its members
// (Replica::level()). A new message, a new field that matters, and any change to what all replicas
// compute are a Feature. The first one after a release raises kLevel.
#pragma once

namespace mainstay::controller {

/// The highest protocol level of this release. 0.1.0 has level 0, 0.2.0 has 2, 0.3.0 has 3, and
/// 0.4.0 has 4.
inline constexpr int kLevel = 5;

enum class Feature {
  lost_daemon_grace,  ///< a lost mainstayd is waited for while its host is a corosync member
  distinct_names,     ///< joiners with the same name get different names
  closable_rounds,    ///< a join round can end without silent members

  full_history,   ///< operations and cleared failures are recorded as Pacemaker records them
  store_reports,  ///< members report what is on their disks, and note what was accepted
  view_bound_quorum_info,  ///< a QuorumInfo about another view is ignored
  fencing,                 ///< lost and unknown nodes are fenced
  idempotent_changes,      ///< a change that is repeated with the same key is applied once

  store_failures,     ///< members report failed writes
  seamless_restart,   ///< a node keeps its transient attributes when its mainstayd restarts
  shared_dampening,   ///< the dampened values of all nodes are written together
  protected_history,  ///< a client cannot erase what is active on an offline node
  clean_new_nodes,    ///< a node that is added to a running cluster is cleanly down
  safe_unfencing,     ///< a fenced node is unfenced only after it has shown that it runs nothing
  heartbeats,         ///< members send a Barrier regularly, and use the DC's clock for timestamps
  deferred_power_on,  ///< a reboot succeeds when the target is off; it is switched on afterwards
  operator_fencing,   ///< an operator's request has its own times, and may be for any host
  remote_nodes,       ///< remote nodes, guest nodes and bundles run
  packed_messages,    ///< actions and results have a compact form, and results share a payload

  lasting_evidence,  ///< erased history and abandoned actions leave evidence of active resources
  absent_nodes,      ///< an unreachable node in maintenance mode is not probed
  inherited_state,   ///< a new cluster learns of idle remote nodes and of earlier fabric fencing

  outages,          ///< nodes are checked, and outages and early failures are recorded
  announced_stops,  ///< a stop names the resources that stop after it
  ended_monitors,  ///< a failed start removes the monitors of an earlier promotion from the history
  owed_notifications,  ///< a new DC sends the notifications of its predecessor's actions
  named_waits,         ///< the DC reports why actions wait
  foreign_values,  ///< a node that joins again keeps the attributes that other nodes have set for
                   ///< it
  silent_members,  ///< a member that sends nothing is treated like a lost daemon
  lineage,         ///< the ancestry of a configuration decides a join round
  resumed_state,   ///< failures outlast a restart, and a cluster continues from its last snapshot
  resumed_connections,  ///< a connection that was stopped for lack of quorum returns with it
  self_healing,         ///< the DC retries failed resources, and clears recovered failures
  agent_details,        ///< nodes publish the details that agents report about instances
  repeated_unfencing,   ///< a lost remote node is unfenced again after a failed fencing
  records,              ///< the members keep a durable record for each resource
  merged_messages,      ///< the frequent messages of all kinds share payloads
  chained_monitors,     ///< a start carries the monitors that follow it
  ignored_attributes,   ///< an attribute that no plan reads needs no new report of the DC
  lasting_refresh,      ///< the mark of a refresh records whether the resource was unmanaged
  retried_guests,       ///< a guest whose connection fails to start is not lost
  unanswered_actions,   ///< a failure for lack of a result ends when its remote node returns
  kept_guests,          ///< a new cluster remembers the guests that a stopped node has left running
};

constexpr int level_of(Feature feature) {
  switch (feature) {
    case Feature::lost_daemon_grace:
    case Feature::distinct_names:
    case Feature::closable_rounds:
      return 1;
    case Feature::full_history:
    case Feature::store_reports:
    case Feature::view_bound_quorum_info:
    case Feature::fencing:
    case Feature::idempotent_changes:
      return 2;
    case Feature::store_failures:
    case Feature::seamless_restart:
    case Feature::shared_dampening:
    case Feature::protected_history:
    case Feature::clean_new_nodes:
    case Feature::safe_unfencing:
    case Feature::heartbeats:
    case Feature::deferred_power_on:
    case Feature::operator_fencing:
    case Feature::remote_nodes:
    case Feature::packed_messages:
      return 3;
    case Feature::lasting_evidence:
    case Feature::absent_nodes:
    case Feature::inherited_state:
      return 4;
    case Feature::outages:
    case Feature::announced_stops:
    case Feature::ended_monitors:
    case Feature::owed_notifications:
    case Feature::named_waits:
    case Feature::foreign_values:
    case Feature::silent_members:
    case Feature::lineage:
    case Feature::resumed_state:
    case Feature::resumed_connections:
    case Feature::self_healing:
    case Feature::agent_details:
    case Feature::repeated_unfencing:
    case Feature::records:
    case Feature::merged_messages:
    case Feature::chained_monitors:
    case Feature::ignored_attributes:
    case Feature::lasting_refresh:
    case Feature::retried_guests:
    case Feature::unanswered_actions:
    case Feature::kept_guests:
      return 5;
  }
  return kLevel;
}

constexpr bool supports(int level, Feature feature) {
  return level >= level_of(feature);
}

}  // namespace mainstay::controller
