// SPDX-License-Identifier: Apache-2.0
#include "core/cli/context/from_afar.h"

#include <algorithm>
#include <array>
#include <cstdlib>

namespace mainstay::cli {
namespace {

/// Of those with a body in core/cli. The others are functions of values and touch nothing else.
constexpr auto kAllowed = std::to_array<std::string_view>({
    "agents",
    "audit",
    "cluster config",
    "cluster config show",
    "cluster corosync",
    "cluster status",
    "events",
    "quorum",
    "quorum config",
    "quorum status",
    "resource",
    "resource agents",
    "resource create",
    "resource delete",
    "resource describe",
    "resource latency",
    "resource list",
    "resource master",
    "resource move",
    "resource promotable",
    "resource providers",
    "resource relocate run",
    "resource relocate show",
    "resource restart",
    "resource standards",
    "resource status",
    "resource update",
    "status",
    "status cluster",
    "status corosync",
    "status nodes",
    "status quorum",
    "status resources",
    "stonith confirm",
    "stonith create",
    "stonith delete",
    "stonith describe",
    "stonith fence",
    "stonith history cleanup",
    "stonith list",
    "stonith update",
});

std::string usual_socket() {
  const char* const given = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  return given == nullptr ? ipc::kDefaultSocket : given;
}

}  // namespace

bool is_from_afar() {
  return std::getenv("MAINSTAY_FROM_AFAR") != nullptr;  // NOLINT(concurrency-mt-unsafe)
}

bool may_come_from_afar(const Command& command, std::string_view path,
                        const Invocation& invocation) {
  const bool here_only = !invocation.cib_file.empty() || invocation.has("corosync_conf") ||
                         invocation.socket != usual_socket();
  return !here_only && (command.run != nullptr ||
                        std::find(kAllowed.begin(), kAllowed.end(), path) != kAllowed.end());
}

}  // namespace mainstay::cli
