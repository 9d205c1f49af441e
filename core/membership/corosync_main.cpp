// SPDX-License-Identifier: Apache-2.0
// mainstay-corosync PROTOCOL: the member of corosync's process group on behalf of mainstayd, which
// starts it with a socket as descriptor 3. corosync's libraries wait for replies that may take tens
// of seconds, and in this process that delays nothing else. One run is one connection: it ends with
// the link, and with the daemon, so that no dead daemon stays a member.
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/error.h"
#include "core/membership/corosync_link.h"
#include "core/membership/relay.h"

namespace mainstay::membership {
namespace {

constexpr int kDaemon = 3;

TimePoint now() {
  return TimePoint(
      std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch()));
}

/// Waits for a daemon that is slow; ends when there is none.
void send_event(const Frame& frame) {
  const std::string bytes = encode(frame);
  for (std::size_t sent = 0; sent < bytes.size();) {
    const ssize_t count = ::send(kDaemon, bytes.data() + sent, bytes.size() - sent, MSG_NOSIGNAL);
    if (count < 0 && errno != EINTR) {
      std::_Exit(0);
    }
    sent += static_cast<std::size_t>(std::max<ssize_t>(count, 0));
  }
}

/// corosync has no event for the vote of a quorum device, unless quorum changes with it.
class DeviceWatch {
 public:
  explicit DeviceWatch(CorosyncLink& link) : link_(link) {}

  std::optional<TimePoint> wakes_at() const {
    return link_.has_device() || reported_ != false ? std::optional(due_) : std::nullopt;
  }

  void wake() {
    constexpr Duration kInterval{2'000};
    if (const auto due = wakes_at(); !due || now() < *due) {
      return;
    }
    if (const auto is_silent = link_.is_device_silent(); is_silent && is_silent != reported_) {
      reported_ = is_silent;
      send_event(DeviceFrame{*is_silent});
    }
    due_ = now() + kInterval;
  }

 private:
  CorosyncLink& link_;
  TimePoint due_;
  std::optional<bool> reported_;
};

int poll_timeout(const Relay& relay, const DeviceWatch& device) {
  auto due = relay.wakes_at();
  if (const auto other = device.wakes_at()) {
    due = std::min(due.value_or(*other), *other);
  }
  return due ? static_cast<int>(std::clamp<Duration::rep>((*due - now()).count(), 0, 60'000)) : -1;
}

Status turn(const CorosyncLink& link, Relay& relay, const DeviceWatch& device) {
  const Relay::Sources awaited = relay.awaited();
  // poll() ignores negative descriptors.
  std::array<pollfd, 5> fds{pollfd{awaited.daemon ? kDaemon : -1, POLLIN, 0},
                            pollfd{awaited.cpg ? link.cpg_fd() : -1, POLLIN, 0},
                            pollfd{link.quorum_fd(), POLLIN, 0}, pollfd{link.cmap_fd(), POLLIN, 0},
                            pollfd{link.cfg_fd(), POLLIN, 0}};
  if (::poll(fds.data(), fds.size(), poll_timeout(relay, device)) < 0 && errno != EINTR) {
    return fail_errno("cannot poll the connection to corosync");
  }
  const Relay::Sources ready{.daemon = fds[0].revents != 0,
                             .cpg = fds[1].revents != 0,
                             .quorum = fds[2].revents != 0,
                             .configuration = fds[3].revents != 0};
  std::array<char, 65'536> bytes;  // NOLINT(*-member-init): recv() fills what is read
  ssize_t count = 0;
  if (ready.daemon) {
    count = ::recv(kDaemon, bytes.data(), bytes.size(), MSG_DONTWAIT);
    if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) {
      std::_Exit(0);  // The daemon is gone, so its member must go too.
    }
  }
  const Status relayed = relay.turn(
      ready, {bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0))}, now());
  return relayed && fds[4].revents != 0 ? link.refuse_halt() : relayed;
}

Status serve(std::string_view protocol) {
  if (protocol != std::to_string(kProtocol)) {
    return fail(Errc::unsupported,
                "mainstay was upgraded while this mainstayd was running. Restart mainstayd");
  }
  const auto link = CorosyncLink::open();
  if (!link) {
    return link.error();
  }
  Relay relay(**link, send_event);
  DeviceWatch device(**link);
  Status going = relay.begin(now());
  while (going && !relay.has_left()) {
    device.wake();
    going = turn(**link, relay, device);
  }
  return going;
}

[[noreturn]] void run(std::string_view protocol) {
  // The daemon ends us when it is done; a signal for all of its group is not for us.
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
    std::signal(signal, SIG_IGN);
  }
  // The socket is not polled while a library waits for corosync.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  char byte = 0;
  if (::recv(kDaemon, &byte, 1, MSG_PEEK | MSG_DONTWAIT) != 0) {  // it lives
    if (const Status served = serve(protocol); !served) {
      send_event(EndFrame{served.error()});
    }
  }
  std::_Exit(0);  // The libraries would wait for corosync to close their connections.
}

}  // namespace
}  // namespace mainstay::membership

// An unexpected exception causes a core dump, which is more useful than a message.
int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
  mainstay::membership::run(argc == 2 ? argv[1] : "");
}
