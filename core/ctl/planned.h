// SPDX-License-Identifier: Apache-2.0
// Changes that are only planned, or done only if they still are what was agreed to, and only once.
#pragma once

#include <optional>
#include <string_view>

#include "core/base/command_line.h"
#include "core/ctl/invocation.h"

namespace mainstay::ctl {

inline constexpr int kOtherVersion = 3;  ///< exit code: than --if-version wants
inline constexpr int kOtherPlan = 4;     ///< exit code: than --if-plan wants

/// --plan, --if-version, --if-plan and --once, in front of the command.
void add_conditions(Grammar grammar, Invocation& invocation);

/// Whether a command with a body of its own (core/ctl) comes to one change.
bool can_be_planned(std::string_view path);
bool is_only_planned(const Invocation& invocation);

/// The exit code, all being told, if the change is not to be made. carry_out() asks; so does who
/// changes something before.
std::optional<int> look_before(const Invocation& invocation, const CibChange& change);

/// The exit code, all being told, if the key of --once has been used.
std::optional<int> look_for_repetition(const Invocation& invocation);

/// Applies the edits with the demands of --if-version and --once: what has happened since they were
/// looked at is found by all copies alike.
Status apply_as_agreed(const Invocation& invocation, cib::Change edits);

/// The exit code of a change that was refused.
int code_of_failure(const Invocation& invocation, const Error& error);

/// Once they are met; the key of --once stays.
Invocation without_conditions(Invocation invocation);

}  // namespace mainstay::ctl
