// SPDX-License-Identifier: Apache-2.0
#include "core/controller/quorum/votes.h"

#include <algorithm>

namespace mainstay::controller {

std::uint64_t votes_outside(const model::View& view, const NodeIds& nodes) {
  std::uint64_t votes = 0;
  for (const model::Node& node : view.configured) {
    votes += nodes.contains(node.id) ? 0 : view.votes_of(node.id);
  }
  return votes;
}

bool is_majority(const model::View& view, const NodeIds& nodes) {
  return view.configured.empty() || 2 * votes_outside(view, nodes) < view.all_votes();
}

bool survivor_acknowledges(const model::View& view) {
  return view.quorum.wait_for_all && view.configured.size() == 2;
}

bool regains_quorum_alone(const model::View& view) {
  return view.configured.size() <= 1 ||
         (view.quorate && !view.quorum.wait_for_all && !view.quorum.shrinks);
}

bool others_are_down(const model::View& view, const NodeIds& members, const NodeIds& down) {
  return std::all_of(view.configured.begin(), view.configured.end(), [&](const model::Node& node) {
    return members.contains(node.id) || down.contains(node.id);
  });
}

}  // namespace mainstay::controller
