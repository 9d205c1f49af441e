// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/expected_losses.h"

#include <algorithm>
#include <vector>

namespace mainstay::controller {
namespace {

template <class Node>
void erase_lost(std::vector<Node>& before, const std::vector<Node>& after,
                const std::set<std::uint32_t>& fenced) {
  std::erase_if(before, [&](const Node& node) {
    return fenced.contains(node.id) && std::ranges::count(after, node.id, &Node::id) == 0;
  });
}

}  // namespace

bool is_expected_loss(model::View before, const model::View& after,
                      const std::set<std::uint32_t>& fenced) {
  erase_lost(before.hosts, after.hosts, fenced);
  erase_lost(before.members, after.members, fenced);
  before.ring_seq = after.ring_seq;
  return !fenced.empty() && before == after;
}

bool is_expected_loss(QuorumInfo before, const QuorumInfo& after,
                      const std::set<std::uint32_t>& fenced) {
  erase_lost(before.hosts, after.hosts, fenced);
  if (before.ring && after.ring) {
    before.ring = after.ring;
  }
  return !fenced.empty() && before == after;
}

}  // namespace mainstay::controller
