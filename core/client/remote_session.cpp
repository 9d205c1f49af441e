// SPDX-License-Identifier: Apache-2.0
#include "core/client/remote_session.h"

#include <cstdlib>

namespace mainstay::cli {
namespace {

std::string usual_socket() {
  const char* const given = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  return given == nullptr ? ipc::kDefaultSocket : given;
}

}  // namespace

bool is_remote_session() {
  return std::getenv("MAINSTAY_FROM_AFAR") != nullptr;  // NOLINT(concurrency-mt-unsafe)
}

bool is_allowed_remotely(const Command& command, const Invocation& invocation) {
  const bool here_only = !invocation.cib_file.empty() || invocation.has("corosync_conf") ||
                         invocation.has("show-secrets") || invocation.has("booth-conf") ||
                         invocation.socket != usual_socket();
  return !here_only && command.run.allowed_remotely;
}

}  // namespace mainstay::cli
