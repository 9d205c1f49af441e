// SPDX-License-Identifier: Apache-2.0
// Decides whether a change of the membership is only the loss of nodes that the transitions fence.
// As in Pacemaker, such a loss aborts no transition. Pure.
#pragma once

#include <cstdint>
#include <set>

#include "core/controller/wire/messages.h"
#include "core/model/view.h"

namespace mainstay::controller {

/// Whether nothing differs, except that `after` is a later ring and may lack some of the `fenced`
/// nodes. False if `fenced` is empty.
bool is_expected_loss(model::View before, const model::View& after,
                      const std::set<std::uint32_t>& fenced);
bool is_expected_loss(QuorumInfo before, const QuorumInfo& after,
                      const std::set<std::uint32_t>& fenced);

}  // namespace mainstay::controller
