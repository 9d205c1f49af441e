// SPDX-License-Identifier: Apache-2.0
// Carries out the plan of a configuration file.
#pragma once

#include "core/procedures/file_plan.h"

namespace mainstay::cli {

/// Applies `plan`, which was made from `read`, as one change. Active resources that it deletes are
/// first disabled and awaited; if anything fails after that, they are enabled again.
/// Another change may come first. If `is_agreed`, the plan is then refused. Otherwise it is applied
/// if it still has the same differences and interrupts the same resources.
/// Returns the exit code. Errors are printed.
int apply_file_plan(const Invocation& invocation, FilePlanner& planner, const Snapshot& read,
                    const FilePlan& plan, bool is_agreed);

/// With --wait: waits until the cluster is idle. Fails unless the enabled resources that the plan
/// creates or starts are running. Returns the exit code.
int await_file_plan(const Invocation& invocation, const FilePlan& plan);

/// For a plan that is refused because the cluster has changed. Returns the exit code.
int print_outdated_plan();

}  // namespace mainstay::cli
