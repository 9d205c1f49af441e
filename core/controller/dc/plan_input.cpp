// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/plan_input.h"

#include "core/cib/excerpt.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib/unseen_nodes.h"
#include "core/controller/remote/remote_policy.h"
#include "core/planner/planner.h"

namespace mainstay::controller {
namespace {

/// Another partition may use these nodes. This one treats them like a node without its daemon.
std::set<std::string> remotes_out_of_reach(const Context& node, bool alone) {
  const Replica& replica = node.replica();
  std::set<std::string> names;
  if (!replica.remotes().all().empty() && (alone || !controls_remotes(replica, node.view()))) {
    for (const auto& [name, remote] : replica.remotes().all()) {
      if (!may_use(replica, remote, false)) {
        names.insert(name);
      }
    }
  }
  return names;
}

/// While quorum is awaited, no connection can start, so a move to such a node would only stop the
/// resource.
void spare_unconnected_remotes(cib::Document& cib, const Context& node) {
  for (const auto& [name, definition] : node.remotes().definitions()) {
    const RemoteNode* remote = node.remotes().find(name);
    if (definition.kind != cib::RemoteDefinition::Kind::bundle && !definition.is_cloned &&
        (remote == nullptr || remote->owner.empty())) {
      cib::set_transient_attribute(cib, name, "maintenance", "true");
    }
  }
}

}  // namespace

std::optional<cib::Document> document_for_plan(const Context& node, bool alone) {
  std::optional<cib::Document> copy;
  if (alone) {
    copy.emplace(node.cib()).set_attribute("leaving-alone", "1");
    cib::forget_other_nodes(*copy, node.self().name);
  } else if (node.view().quorate && !node.nodes().quorum_info().quorate) {
    copy.emplace(node.cib()).set_attribute("quorum-awaited", "1");
    spare_unconnected_remotes(*copy, node);
  }
  const auto adjusted = [&]() -> cib::Document& { return copy ? *copy : copy.emplace(node.cib()); };
  for (const std::string& name : remotes_out_of_reach(node, alone)) {
    cib::set_transient_attribute(adjusted(), name, "maintenance", "true");
  }
  // A daemon that is too old starts nothing, and answers no probe.
  for (const std::uint32_t id : node.place().too_old()) {
    if (node.nodes().down().contains(id) || node.nodes().is_tracked(id)) {
      cib::set_absent(adjusted(), node.name_of(id), true);
    }
  }
  for (const auto& [name, remote] : node.remotes().all()) {
    if (remote.life.empty() && !remote.is_clean()) {
      cib::mark_remote_unseen(adjusted(), name);
    }
  }
  // An attribute creates the node_state of a node that was never connected.
  for (const std::string& name : cib::nodes_with_only_attributes(copy ? *copy : node.cib())) {
    if (node.remotes().is_remote(name)) {
      cib::mark_remote_unseen(adjusted(), name);
    }
  }
  return copy;
}

std::set<std::string> nodes_without_executor(const Context& node, bool alone) {
  const Replica& replica = node.replica();
  std::set<std::string> names = remotes_out_of_reach(node, alone);
  for (const auto& [id, member] : replica.nodes().lost()) {
    names.insert(member.name);
  }
  for (const std::string& name : cib::absent_nodes(node.cib())) {
    if (replica.remotes().is_unmanaged(name)) {
      names.insert(name);
    }
  }
  for (const auto& [name, remote] : replica.remotes().all()) {
    if (!may_use(replica, remote, true) &&
        (replica.remotes().is_unmanaged(name) || node.is_in_maintenance(remote.host))) {
      names.insert(name);  // The host of this guest has left in maintenance.
    }
  }
  return names;
}

std::set<std::string> returning_nodes(const Context& node) {
  std::set<std::string> names;
  for (const auto& [id, member] : node.nodes().lost()) {
    if (!node.is_in_maintenance(member.name) && !node.place().too_old().contains(id)) {
      names.insert(member.name);
    }
  }
  return names;
}

std::vector<planner::UnseenHost> unseen_hosts(const Context& node) {
  const ClusterNodes& nodes = node.nodes();
  std::vector<planner::UnseenHost> hosts;
  for (const model::Node& host : nodes.quorum_info().hosts) {
    const auto lost = nodes.lost().find(host.id);
    const bool is_lost = lost != nodes.lost().end();
    if (!nodes.members().contains(host.id) && !nodes.down().contains(host.id) &&
        (!is_lost || lost->second.session.empty())) {
      hosts.push_back({node.name_of(host.id), is_lost});
    }
  }
  return hosts;
}

}  // namespace mainstay::controller
