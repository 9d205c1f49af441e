// SPDX-License-Identifier: Apache-2.0
#include "core/client/change_wait.h"

#include <poll.h>

#include "core/ipc/daemon_client.h"

namespace mainstay::cli {

bool await_status_change(const std::string& socket, std::string& seen, Duration tick,
                         int interrupt) {
  auto client = ipc::DaemonClient::connect(socket);
  const auto reply =
      client ? client->call(ipc::AwaitChange{seen}, tick, interrupt) : client.error();
  if (reply) {
    seen = reply->detail;
    return true;
  }
  if (reply.error().code == Errc::timed_out || reply.error().code == std::errc::interrupted) {
    return false;
  }
  pollfd signal{.fd = interrupt, .events = POLLIN, .revents = 0};
  ::poll(&signal, 1, static_cast<int>(tick.count()));
  seen.clear();
  return true;
}

Status check_daemon_responds(const std::string& socket) {
  auto client = ipc::DaemonClient::connect(socket);
  const auto reply =
      client ? client->call(ipc::AwaitChange{}, std::chrono::seconds(5)) : client.error();
  if (!reply && reply.error().code == Errc::timed_out) {
    return fail(Errc::timed_out,
                "mainstayd did not respond within 5 s. Check 'systemctl status mainstayd'");
  }
  return reply ? Status(Done{}) : reply.error();
}

}  // namespace mainstay::cli
