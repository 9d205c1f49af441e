// SPDX-License-Identifier: Apache-2.0
// The step "expect", with which a written scenario states its outcome. README.md has the syntax.
#pragma once

#include "tests/simulation/generated/world.h"

namespace mainstay::generated {

/// Reports a violation of "expectation" unless `args` is true of the node.
void check_expectation(World& world, const Node& node, const Args& args);

}  // namespace mainstay::generated
