// SPDX-License-Identifier: Apache-2.0
// The logs of the cluster's nodes. Only root can reach the other nodes, so a root service queries
// them for each user who may read this node's journal.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/client/invocation.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {

struct ClusterJournals {
  std::map<std::string, std::string> by_node;
  Strings warnings;  ///< one for each journal that is missing or truncated
};
/// `verb`: "journal" or "audit".
ClusterJournals journals_of_cluster(const std::string& verb, WallTime since,
                                    std::optional<WallTime> until);

/// A time in any format of journalctl, or such as "yesterday 22:00". Errors: Errc::invalid_input.
Result<WallTime> journal_time(const std::string& text);

/// Passes whole lines of the local mainstayd's journal to `on_lines` as they are written. Returns
/// after a signal, or when the standard output is closed. Errors: journalctl has exited.
Status follow_journal(WallTime since, const std::function<void(const std::string&)>& on_lines);

/// `host journals`, the service: the order on stdin, what came of it on stdout.
int serve_journals(const Invocation& invocation);

}  // namespace mainstay::cli
