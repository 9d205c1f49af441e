// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/partial/socket.h"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <thread>

#include "core/agent/mainstay_agent_values.h"

namespace mainstay::partial {

TimeLimit::TimeLimit(const agent::ActionContext& context, std::chrono::milliseconds longest)
    : context_(context), deadline_(std::min(agent::time_left(context), longest)) {}

bool TimeLimit::await(int socket, short events) const {
  constexpr std::chrono::milliseconds kCancellationCheck{50};
  pollfd one{socket, events, 0};
  while (!has_passed()) {
    if (agent::detail::Deadline(std::min(deadline_.left(), kCancellationCheck)).wait({&one, 1})) {
      return true;
    }
  }
  return false;
}

bool TimeLimit::pause() const {
  constexpr std::chrono::milliseconds kPause{20};
  std::this_thread::sleep_for(kPause);
  return deadline_.left() > kPause && !has_passed();
}

bool await(const agent::ActionContext& context, int socket, short events) {
  return TimeLimit(context).await(socket, events);
}

bool is_connected_to(int socket, const agent::Process& server) {
  ucred peer{};
  socklen_t size = sizeof peer;
  return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
         peer.pid == server.pid && agent::is_running(server);
}

}  // namespace mainstay::partial
