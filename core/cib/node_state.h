// SPDX-License-Identifier: Apache-2.0
// Decides from a <node_state> whether a node is down.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "core/cib/document.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// The membership attributes of a <node_state>. Pacemaker writes them as words or as times.
struct Membership {
  bool is_recorded = false;  ///< the cluster has seen the node
  bool is_in_ring = false;
  bool has_daemon = false;
  std::int64_t in_ring_since = 0;  ///< in Unix seconds; 0 if it is not recorded
  std::string join{};
  std::string expected{};
};
Membership membership_of(const pugi::xml_node& node_state);

/// Whether the state shows that the node cannot be probed: it or its daemon has left, or the
/// cluster has no connection to it. This does not prove that its resources have stopped.
bool is_offline(const pugi::xml_node& node_state);

/// The ids of nodes that were fenced or left cleanly, and have not joined since.
std::set<std::uint32_t> cleanly_down_nodes(const Document& document);

/// For forecasts: the node has left without notice, or it is down and runs nothing.
void write_as_lost(pugi::xml_node node_state);
void write_as_down(pugi::xml_node node_state);

/// An absent node is unreachable, and the cluster waits for it without a time limit, for example
/// because it is in maintenance mode. Its history is complete, so the scheduler does not probe it.
/// The next update of the node's membership or connection removes the mark.
void set_absent(Document& document, const std::string& node, bool is_absent);
std::set<std::string> absent_nodes(const Document& document);
bool is_absent(const Document& document, const std::string& node);

/// Removes the state of all other cluster nodes. Only for a copy that is used for one plan.
void forget_other_nodes(Document& document, const std::string& node);

}  // namespace mainstay::cib
