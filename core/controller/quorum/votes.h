// SPDX-License-Identifier: Apache-2.0
// Questions about the votes of a view. Pure.
#pragma once

#include <cstdint>
#include <set>

#include "core/model/view.h"

namespace mainstay::controller {

using NodeIds = std::set<std::uint32_t>;

/// The votes of the configured nodes that are not among `nodes`.
std::uint64_t votes_outside(const model::View& view, const NodeIds& nodes);

/// Whether these nodes have more than half of the configured votes.
bool is_majority(const model::View& view, const NodeIds& nodes);

/// Two nodes with wait_for_all. A node that was down regains quorum only together with the other
/// one, so the survivor alone may acknowledge changes. In return, quorum does not prove that a node
/// has all acknowledged changes.
bool survivor_acknowledges(const model::View& view);

/// For a node that is alone: whether it has quorum again after a reboot, without any other node.
bool regains_quorum_alone(const model::View& view);

/// Whether every configured node is one of the `members` or is `down`.
bool others_are_down(const model::View& view, const NodeIds& members, const NodeIds& down);

}  // namespace mainstay::controller
