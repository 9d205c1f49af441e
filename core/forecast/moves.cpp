// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/moves.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/cib_edit/bans.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/forecast/places.h"
#include "core/forecast/prediction.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::forecast {
namespace {

/// A resource that may go nowhere else would only be stopped and started again.
Status check_destination(const Move& move, const model::ClusterState& state) {
  for (const model::NodeState& node : state.nodes) {
    const bool usable = node.online && !node.standby && !node.maintenance && !node.unclean;
    if (usable && node.name != move.from && (move.to.empty() || node.name == move.to)) {
      return Done{};
    }
  }
  return fail(Errc::conflict, move.to.empty()
                                  ? "no other node is available to run '" + move.resource + "'"
                                  : "node '" + move.to + "' cannot run resources now: it is " +
                                        "offline, in standby or in maintenance");
}

Status check_kind(const pugi::xml_node& outer, const model::ClusterState& state, bool promoted) {
  const std::string_view kind = outer.name();
  const int found = state.find_resource(cib_edit::id_of(outer));
  const bool promotable = found >= 0 && state.resources[static_cast<std::size_t>(found)].promotable;
  if (promoted && !promotable) {
    return fail(Errc::invalid_input, "--promoted requires a promotable clone, but '" +
                                         cib_edit::id_of(outer) + "' is not promotable");
  }
  return promoted || kind == "primitive" || kind == "group"
             ? Status(Done{})
             : fail(Errc::unsupported,
                    formatted("cannot move {} resources{}", kind,
                              promotable ? ". Use --promoted to move the promoted role" : ""));
}

struct Foreseen {
  Strings nodes;    ///< of what moves
  Strings touched;  ///< all that something is done to
};

/// `cib` becomes what the change and all that follows from it make of it.
Result<Foreseen> play_change(cib::Document& cib, LocalTime now, const Move& move,
                             const Result<cib_edit::CibChange>& change) {
  const Status applied = change ? cib.apply(change->edits, {}, now.utc) : change.error();
  const auto played = applied ? play(cib, now) : applied.error();
  if (!played) {
    return played.error();
  }
  auto nodes = active_nodes(cib, now, move.resource, move.promoted);
  if (!nodes) {
    return nodes.error();
  }
  Foreseen foreseen{.nodes = std::move(*nodes), .touched = {}};
  for (const model::Decision& decision : played->graph.decisions) {
    if (!decision.blocked) {
      foreseen.touched.push_back(decision.subject);
    }
  }
  return foreseen;
}

}  // namespace

bool Move::has_arrived(const Strings& nodes) const {
  return nodes.size() == 1 && (to.empty() ? nodes[0] != from : nodes[0] == to);
}

Result<Move> plan_move(const cib::Document& cib, LocalTime now, Move wanted) {
  const pugi::xml_node resource = cib_edit::find_resource(cib, wanted.resource);
  if (!resource) {
    return fail(Errc::not_found,
                "bundle/clone/group/resource '" + wanted.resource + "' does not exist");
  }
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  const Status movable =
      state ? check_kind(cib_edit::outermost(resource), *state, wanted.promoted) : state.error();
  if (!movable) {
    return movable.error();
  }
  Move move = std::move(wanted);
  move.resource = cib_edit::id_of(cib_edit::outermost(resource));
  if (!move.to.empty() && !cib_edit::is_node_name(cib, move.to)) {
    return cib_edit::no_such_node(move.to);
  }
  const Strings active = active_nodes(cib, *state, move.resource, move.promoted);
  const char* const what = move.promoted ? "promoted" : "running";
  if (active.empty()) {
    return fail(Errc::conflict, move.promoted
                                    ? "'" + move.resource + "' is not promoted on any node"
                                    : "It is not possible to move stopped resources: '" +
                                          move.resource + "' is stopped");
  }
  if (active.size() > 1) {
    return fail(Errc::conflict, formatted("'{}' is {} on more than one node: {}", move.resource,
                                          what, quoted_list(active)));
  }
  move.from = active.front();
  if (move.from == move.to) {
    return fail(Errc::conflict, formatted("resource '{}' is already {} on node '{}'", move.resource,
                                          what, move.to));
  }
  const Status possible = check_destination(move, *state);
  return possible ? Result<Move>(std::move(move)) : possible.error();
}

Result<cib_edit::CibChange> constraint_for(const cib::Document& cib, const Move& move) {
  const cib_edit::BannedRole role =
      move.promoted ? cib_edit::BannedRole::promoted : cib_edit::BannedRole::any;
  return cib_edit::begin_move(cib, move.resource, move.from, move.to, role);
}

Result<cib_edit::CibChange> without_constraint(const cib::Document& cib, const Move& move) {
  return cib_edit::end_move(cib, move.resource, move.from, move.to);
}

Status foresee(const cib::Document& cib, LocalTime now, const Move& move, bool strict) {
  const auto refusal = [&move](const std::string& why) {
    return fail(Errc::conflict, formatted("Unable to move resource '{}' (nothing was changed): {}",
                                          move.resource, why));
  };
  cib::Document future = cib;
  const auto moved = play_change(future, now, move, constraint_for(future, move));
  if (moved && !move.has_arrived(moved->nodes)) {
    return refusal(
        formatted("in a simulation of the move, it {}. For details, run: mainstay explain {}",
                  whereabouts_text(moved->nodes, move.promoted), move.resource));
  }
  const auto freed =
      moved ? play_change(future, now, move, without_constraint(future, move)) : moved;
  if (!freed) {
    return freed.error();
  }
  // Agents give other scores for promotion once the roles have changed: that cannot be foreseen.
  if (freed->nodes != moved->nodes && !move.promoted) {
    return refusal(
        "it would move away again because of its constraints or insufficient resource-stickiness. "
        "To keep it on the new node, run: mainstay resource move-with-constraint " +
        move.resource + (move.to.empty() ? "" : " " + move.to));
  }
  return strict && !freed->touched.empty()
             ? Status(refusal("removing the temporary constraint would affect " +
                              quoted_list(freed->touched)))
             : Done{};
}

}  // namespace mainstay::forecast
