// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/partial/socket.h"

#include <poll.h>
#include <sys/socket.h>

#include "core/agent/mainstay_agent_descriptor.h"
#include "core/agent/mainstay_agent_values.h"

namespace mainstay::partial {

bool await(const agent::ActionContext& context, int socket, short events) {
  const agent::detail::Deadline deadline(agent::time_left(context));
  pollfd one{socket, events, 0};
  return !deadline.has_passed() && deadline.wait({&one, 1});
}

bool is_connected_to(int socket, const agent::Process& server) {
  ucred peer{};
  socklen_t size = sizeof peer;
  return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
         peer.pid == server.pid && agent::is_running(server);
}

}  // namespace mainstay::partial
