// SPDX-License-Identifier: Apache-2.0
// Finding and making the parts of the status section, for core/cib; and what it calls the
// attributes that only we write, for whoever reads them.
#pragma once

#include <string>

#include "core/cib/tree.h"
#include "core/model/agent_name.h"

namespace mainstay::cib {

inline constexpr const char* kDebugOrigin = "mainstayd";
/// Attribute of a recurring lrm_rsc_op: "true" when the agent also tells of changes by itself.
inline constexpr const char* kWatched = "mainstay-watched";
/// Attribute of an lrm_resource: the second since when shutdown-lock keeps it for that node.
inline constexpr const char* kShutdownLock = "shutdown-lock";
/// Attribute of an lrm_resource: the node from which a live migration may have brought the
/// resource. It stays until the next action on this node has ended, whatever becomes of the
/// source's history.
inline constexpr const char* kArrivingFrom = "mainstay-arriving-from";
/// Attribute of an lrm_resource: see mark_unprobed(). Its value names a model::Erasure.
inline constexpr const char* kUnprobed = "mainstay-unprobed";
/// Attribute of an lrm_resource: the instance may be promoted, although its entries do not show it.
inline constexpr const char* kMayBePromoted = "mainstay-may-be-promoted";
/// Attribute of an lrm_resource: see keep_failures(). Its entry has the call ID 1 if it was the
/// latest, and otherwise 0.
inline constexpr const char* kKeptFailure = "mainstay-kept-failure";
/// Attribute of an lrm_resource: see keep_roles().
inline constexpr const char* kKeptRole = "mainstay-kept-role";
/// Attribute of <cib> in a copy for the scheduler: unprobed resources are treated as active.
inline constexpr const char* kUnprobedAreActive = "unprobed-are-active";
/// Attribute of a node_state: see set_absent().
inline constexpr const char* kAbsent = "mainstay-absent";
/// Attribute of a node_state: the second since when its host is in the ring without its daemon, if
/// that never was there. Pacemaker writes such times into in_ccm from feature set 3.18.0 on, which
/// tools of earlier ones take for "offline".
inline constexpr const char* kPendingSince = "mainstay-pending-since";

/// The node_state of that uname; null if there is none.
pugi::xml_node find_node_state(const Document::Tree& tree, const std::string& uname);

/// The same, made if missing; its id is taken from <nodes>, else `id`, else the uname.
pugi::xml_node node_state(Document::Tree& tree, const std::string& uname,
                          const std::string& id = {});

/// The lrm_resource of that id, or null. Only the first call for a node reads all of its history.
pugi::xml_node find_history(const Document::Tree& tree, const std::string& uname,
                            const std::string& id);

/// The same, made if missing.
pugi::xml_node resource_history(Document::Tree& tree, const std::string& uname,
                                const std::string& id);
void write_agent(pugi::xml_node history, const model::AgentName& agent);

/// Calls `visit(pugi::xml_node)` for the node_state of `uname`, or for each if it is empty.
template <class Visit>
void for_each_node_state(const Document::Tree& tree, const std::string& uname, Visit visit) {
  for (const pugi::xml_node& state : tree.status().children("node_state")) {
    if (uname.empty() || value_of(state, "uname") == uname) {
      visit(state);
    }
  }
}

}  // namespace mainstay::cib
