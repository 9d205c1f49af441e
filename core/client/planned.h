// SPDX-License-Identifier: Apache-2.0
// Changes that are only planned, or done only if they still are what was agreed to, and only once.
#pragma once

#include <functional>
#include <optional>

#include "core/base/command_line.h"
#include "core/client/invocation.h"
#include "core/forecast/assumptions.h"
#include "core/report/plan/change_plan.h"

namespace mainstay::cli {

inline constexpr int kOtherVersion = 3;  ///< the exit code if --if-version does not match
inline constexpr int kOtherPlan = 4;     ///< the exit code if --if-plan does not match

inline constexpr OptionSpec kPlanOption{"--plan",
                                        "Dry run: show the actions that the command would cause, "
                                        "and change nothing. --plan=json prints JSON",
                                        OptionSpec::Kind::flag};
inline constexpr OptionSpec kIfVersionOption{
    "--if-version",
    "Apply the change only if the configuration has this version, such as 0.42; otherwise exit "
    "with 3. Must precede the command"};
inline constexpr OptionSpec kIfPlanOption{
    "--if-plan",
    "Apply the change only if --plan=json still gives the plan with this ID; otherwise print the "
    "new plan and exit with 4. Must precede the command"};
inline constexpr OptionSpec kIdempotencyOption{
    "--idempotency-key,--once",
    "Skip the change if this user recently made a change with the same key, on any node. Must "
    "precede the command"};

/// --plan, --if-version, --if-plan and --once, in front of the command.
void add_conditions(Grammar grammar, Invocation& invocation);

bool is_only_planned(const Invocation& invocation);

/// If `change`, built from `at`, must not be applied, prints the reason and returns the exit code.
/// apply_as_agreed() checks this; so does a command that changes something else first.
std::optional<int> look_before(const Invocation& invocation, const Snapshot& at,
                               const CibChange& change, const forecast::Assumptions& events = {});

/// look_before() for a command that causes `events` instead of changing the configuration. It reads
/// the CIB only if the command line has a condition or requests a dry run.
std::optional<int> look_before(const Invocation& invocation, const forecast::Assumptions& events);

/// look_before() for a command that makes its own plan. `make_plan` is called only if necessary.
std::optional<int> check_conditions(const Invocation& invocation, const Snapshot& at,
                                    const std::function<Result<report::ChangePlan>()>& make_plan);

/// If the key of --once has been used, reports that and returns the exit code.
std::optional<int> look_for_repetition(const Invocation& invocation);

struct AgreedChange {
  std::optional<int> exit_code;  ///< set if nothing was applied; the reason has been printed
  CibChange change = {};         ///< the change that was applied
};

/// CibAccess::change() under --plan, --if-version, --if-plan and --once. The conditions are checked
/// again whenever the change is rebuilt.
AgreedChange apply_as_agreed(const Invocation& invocation, const Snapshot& read,
                             const ChangeBuilder& build);

/// Records the key of --once for a command that has succeeded without a change that carried it.
void record_once(const Invocation& invocation);

/// Once they are met; the key of --once stays.
Invocation without_conditions(Invocation invocation);

/// Errors: the partition has no quorum, so that a change to the configuration `after` may be lost.
/// Exempt are --force, a cluster that is still being set up, and no-quorum-policy=ignore.
Status check_quorum(const Invocation& invocation, const cib::Document& after);

}  // namespace mainstay::cli
