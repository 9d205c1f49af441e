// SPDX-License-Identifier: Apache-2.0
// The commands with several steps that are running or were interrupted, for `status`.
#pragma once

#include <vector>

#include "core/report/status/advice.h"

namespace mainstay::report {

/// An interrupted command raises the level, and has the command that continues or undoes it.
std::vector<Advice> procedure_advice(const StatusView& view);

/// For a procedure that is not known to be running.
Advice unfinished_advice(const ProcedureRecord& record);

}  // namespace mainstay::report
