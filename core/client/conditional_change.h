// SPDX-License-Identifier: Apache-2.0
// The rule for every CIB edit: it is conditional on the configuration that it was built from, and
// it is rebuilt when another change has overtaken it.
#pragma once

#include <functional>

#include "core/base/time.h"
#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/snapshot.h"
#include "core/client/command.h"

namespace mainstay::cli {

/// Builds a change from a snapshot. It is called again with a newer snapshot after each lost race,
/// so it must use only the snapshot that it is given, and must change nothing itself.
using ChangeBuilder = std::function<Result<CibChange>(const Snapshot&)>;

/// Each lost race means that another writer succeeded, so this many concurrent writers all succeed.
inline constexpr int kMaxChangeAttempts = 128;

/// The builder for a catalog command whose answer for `read` was the change `first`. It runs the
/// command again only for other snapshots. `command`, `request` and `read` must outlive it.
ChangeBuilder builder_for(const Command& command, const CommandArgs& request, const Snapshot& read,
                          CibChange first);

/// `edits`, preceded by the condition that the configuration still has the version of `read`.
/// Empty edits stay empty, and a CIB without a version gives no condition.
cib::Change conditional_on(const cib::Document& read, cib::Change edits);

/// Whether `error` proves that a change was not applied, and a newer configuration can be the
/// cause. After any other error, such as a lost connection, a retry could apply the change twice.
bool may_be_overtaken(const Error& error);

/// Whether the configuration has changed between the two copies. Status updates do not count.
bool is_overtaken(const cib::Document& read, const cib::Document& current);

/// The upper bound of the random pause after the failed attempt number `attempt` (from 1).
Duration max_retry_delay(int attempt);

}  // namespace mainstay::cli
