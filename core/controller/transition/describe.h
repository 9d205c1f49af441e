// SPDX-License-Identifier: Apache-2.0
// The kinds of actions, and their names in messages.
#pragma once

#include <string>

#include "core/controller/wire/messages.h"
#include "core/model/transition_graph.h"

namespace mainstay::controller {

/// Whether this fence action lets its node reach the storage again.
bool unfences(const model::GraphAction& action);
/// The task of the action, or of the action that it announces.
const std::string& subject_of(const model::GraphAction& action);

/// After "node1 must be fenced, and": why it is not, and what an operator can do.
std::string failed_fencing_text(const std::string& node, const std::string& reason);

/// "start VIP on node1", for people.
std::string describe(const model::GraphAction& action);
std::string describe(const DispatchedAction& action);

}  // namespace mainstay::controller
