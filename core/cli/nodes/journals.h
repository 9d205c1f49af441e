// SPDX-License-Identifier: Apache-2.0
// What the cluster's hosts have logged. Only root reaches the others, so a service of his asks them
// for everybody who may read this host's journal.
#pragma once

#include <map>
#include <string>

#include "core/cli/context/invocation.h"
#include "core/cli/nodes/verbs.h"

namespace mainstay::cli {

/// By host. Who does not answer is told, and missing. `order`: the verb "journal" or
/// "audit".
std::map<std::string, std::string> journals_of_cluster(const NodeCommand& order);

/// `host journals`, the service: the order on stdin, what came of it on stdout.
int serve_journals(const Invocation& invocation);

}  // namespace mainstay::cli
