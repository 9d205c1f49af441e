// SPDX-License-Identifier: Apache-2.0
// The remote nodes in a replica, and the transitions between their states.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/cib/remote_nodes.h"
#include "core/controller/replica/attributes.h"
#include "core/controller/replica/cluster_nodes.h"
#include "core/controller/replica/connections.h"

namespace mainstay::controller {

enum class Connection {
  ignored,    ///< the message is void
  continued,  ///< the history of the node is still valid, or it had none
  reset,      ///< the history was erased, and the node must be probed
};

class RemoteNodes {
 public:
  struct Parts {
    const ClusterNodes& nodes;
    Attributes& attributes;
    Evidence& evidence;
    Actions& actions;
  };
  RemoteNodes(ReplicatedCib& cib, Parts parts);

  /// The remote nodes of which something is known. Any other may run anything.
  const std::map<std::string, RemoteNode>& all() const { return all_; }
  /// One of all(), or null.
  const RemoteNode* find(const std::string& name) const;
  const cib::RemoteDefinitions& definitions() const { return definitions_; }
  /// Whether the name is one of all(), or is configured as a remote node, guest or replica.
  bool is_remote(const std::string& name) const;
  bool is_guest(const std::string& name) const;
  /// Those that have no connection and run nothing, each with the boot that was fenced, if any.
  std::map<std::string, std::string> idle() const;
  RemoteFailures failures() const;
  /// Whether the cluster leaves the node alone: by maintenance mode, or an unmanaged connection.
  bool is_unmanaged(const std::string& name) const;
  /// Whether one of all() is not fenced when its connection is lost.
  bool tolerates_loss(const std::string& name) const;
  /// Whether the cluster also has the complete history of that node. See cib::set_absent().
  bool can_become_absent(const std::string& name) const;

  // Messages; see Replica
  Connection apply(const RemoteConnected& connected, const std::string& from, WallTime sent);
  bool apply(const RemoteUnreachable& unreachable, const std::string& from);
  bool apply(const RemoteLost& lost);
  bool apply(const RemoteReturned& returned);
  bool apply(const RemoteReport& report);

  // Actions
  /// For an action of a connection resource.
  void run_connection(const DispatchedAction& action, WallTime sent);
  /// For any other action, before it is put in flight.
  void follow(const DispatchedAction& action);
  /// For a result that the history has recorded.
  void follow(const OperationResult& result);
  /// An action on that node has ended.
  void stop_connection_if_due(const std::string& name);

  // Other nodes
  void take_as_down(const std::string& name, bool was_fenced);
  /// The fencing of the node has failed, but may have cut it off from the storage.
  void doubt_access(const std::string& name);
  /// The member has no sessions any more.
  void lose_holder(const Member& member);
  /// Moves the connections of a cluster node that is gone to the members.
  void hand_over_connections(const std::string& from);
  /// The partition has quorum. Starts the connections of the nodes that have stayed active.
  void resume_connections(WallTime sent);
  /// No container runs on that node.
  void end_guests(const std::string& host);
  /// Adds those that are not in all() yet. See idle().
  void learn_of_idle(const std::map<std::string, std::string>& nodes);
  /// They return when their node connects, unless it has rebooted or was fenced.
  void learn_of_failures(const RemoteFailures& failures);
  /// Keeps only the guests of these hosts.
  void forget_all(const std::set<std::string>& stopped_hosts);

  // The CIB
  /// The configuration has changed. `are_new_ones_clean`: added nodes have never run anything.
  void reconfigure(bool are_new_ones_clean);
  /// History may have been erased.
  void restore_connections();

  std::vector<OperationResult> take_results() { return connections_.take_results(); }
  void mark_changed(const std::string& name) { changed_.insert(name); }
  std::set<std::string> take_changed() { return std::exchange(changed_, {}); }

  void code(Codec& codec);
  void check(Invariants& invariants) const;

 private:
  RemoteNode* find_in_round(const std::string& name, std::uint64_t round);
  void set_state(const std::string& name, RemoteState state);
  bool may_run_resources(const std::string& name) const;
  bool continues_history(const RemoteNode& node, const Welcome& welcome) const;
  std::vector<std::string> heirs_of(const std::string& from) const;
  bool drop_actions(const std::string& name);
  void renew_history(const std::string& name, const Welcome& welcome);
  void forget_attributes(const std::string& name);
  void clear(const std::string& name);
  void start_connection(const DispatchedAction& action, WallTime sent);
  void note_arrival(const DispatchedAction& action);
  void follow_survivor(const OperationResult& result);
  void follow_container(const OperationResult& result);
  void relocate_guest(const std::string& container);
  void end_guest(const std::string& container);
  void add_idle(const std::string& name, const std::string& fenced_boot = {});
  void forget(const std::string& name);
  void forget_if_unconfigured(const std::string& name);

  ReplicatedCib& cib_;
  Parts parts_;
  Connections connections_;
  std::map<std::string, RemoteNode> all_;
  std::map<std::string, std::string> guests_;  ///< by container
  RemoteFailures inherited_;                   ///< see learn_of_failures()
  cib::RemoteDefinitions definitions_;         ///< derived from the CIB
  std::set<std::string> changed_;              ///< not replicated
};

}  // namespace mainstay::controller
