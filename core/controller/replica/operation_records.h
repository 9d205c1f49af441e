// SPDX-License-Identifier: Apache-2.0
// Converts dispatched actions and their results into records of the operation history. Pure.
#pragma once

#include "core/cib/history.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

/// Whether this outcome matches `expected_rc`. Degraded counts as running.
bool is_expected(const OperationResult& result, int expected_rc);
/// The same for the exit code in the key of its action.
bool is_expected(const OperationResult& result);
/// Whether this is a probe that has found its resource active and healthy.
bool has_found_active(const OperationResult& result);
/// Whether this is a chained monitor that its node has not run.
bool is_handed_back(const OperationResult& result);
/// The result of an impaired resource as the history records it: the resource is active.
OperationResult as_intact(OperationResult impaired);
/// The value of the outage attribute. It is never empty.
std::string outage_text(const OperationResult& failure);

/// Whether all that an ordered action does is to forget what is recorded of its resource.
bool forgets_history(const DispatchedAction& action);
/// Whether applying an ordered action to the replica completes it, so that no node runs it.
bool only_changes_status(const DispatchedAction& action);
/// The history entry of an action, without a result.
cib::OperationRecord record_of(const DispatchedAction& action);
/// The history entry of an action in flight.
cib::OperationRecord pending_record(const DispatchedAction& action);
/// Whether an action in flight may change the state of its resource, and has no history entry.
bool is_unrecorded(const cib::Document& document, const DispatchedAction& action);

}  // namespace mainstay::controller
