// SPDX-License-Identifier: Apache-2.0
// mainstay-corosync PROTOCOL: the member of corosync's process group on behalf of mainstayd, which
// starts it with a socket as descriptor 3. corosync's libraries wait for answers that may take tens
// of seconds; whoever waits here holds up nobody. One run is one connection: it ends with the link,
// and with the daemon, so that no dead daemon stays a member.
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <string>
#include <string_view>

#include "core/base/error.h"
#include "core/membership/connection.h"
#include "core/membership/corosync_frames.h"
#include "core/membership/corosync_link.h"

namespace mainstay::membership {
namespace {

constexpr int kDaemon = 3;
constexpr Duration kBusyPingInterval{500};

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

class Engine {
 public:
  explicit Engine(CorosyncLink& link)
      : link_(link),
        connection_(link, {.on_view =
                               [this](const model::View& view) {
                                 send_event(ViewFrame{connection_.self(), view});
                               },
                           .on_message =
                               [](std::uint32_t from, std::string_view payload) {
                                 send_event(MessageFrame{from, payload});
                               }}) {}

  Status run() {
    Status going = connection_.begin(now());
    while (going && !connection_.left()) {
      going = turn();
    }
    return going;
  }

 private:
  Status turn() {
    // Descriptors below zero are passed over.
    std::array<pollfd, 4> ready{
        pollfd{connection_.takes_more() && !leaving_ ? kDaemon : -1, POLLIN, 0},
        pollfd{connection_.reads_cpg() ? link_.cpg_fd() : -1, POLLIN, 0},
        pollfd{link_.quorum_fd(), POLLIN, 0}, pollfd{link_.cmap_fd(), POLLIN, 0}};
    if (::poll(ready.data(), ready.size(), wait_ms()) < 0 && errno != EINTR) {
      return fail_errno("cannot poll the connection to corosync");
    }
    Status going = connection_.wake(now());
    if (going && ready[2].revents != 0) {
      going = connection_.read_quorum(now());
    }
    if (going && ready[3].revents != 0) {
      going = connection_.read_configuration();
    }
    if (going && ready[1].revents != 0) {
      going = connection_.read_cpg(now());
    }
    if (going && ready[0].revents != 0) {
      read_daemon();
    }
    ping_if_busy();
    return going ? obey() : going;
  }

  /// The daemon's pings wait behind a payload that corosync does not accept yet.
  void ping_if_busy() {
    if (!connection_.takes_more() && next_ping_ <= now()) {
      next_ping_ = now() + kBusyPingInterval;
      send_event(PingFrame{});
    }
  }

  int wait_ms() const {
    const auto due = connection_.wakes_at();
    return due ? static_cast<int>(std::clamp<Duration::rep>((*due - now()).count(), 0, 60'000))
               : -1;
  }

  void read_daemon() {
    std::array<char, 65'536> bytes{};
    const ssize_t count = ::recv(kDaemon, bytes.data(), bytes.size(), MSG_DONTWAIT);
    if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) {
      std::_Exit(0);  // the daemon is gone, and so is its member
    }
    frames_.add({bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0))});
  }

  /// What the daemon wants, as far as corosync takes it.
  Status obey() {
    while (connection_.takes_more() && !leaving_) {
      const auto frame = frames_.next();
      if (!frame) {
        return frame.error();
      }
      if (!*frame) {
        break;
      }
      Status done = Done{};
      if (const auto* payload = std::get_if<PayloadFrame>(&**frame)) {
        done = connection_.send(std::string(payload->payload), now());
      } else if (std::holds_alternative<LeaveFrame>(**frame)) {
        leaving_ = true;
        done = connection_.leave(now());
      } else if (std::holds_alternative<PingFrame>(**frame)) {
        send_event(PingFrame{});
      }
      if (!done) {
        return done;
      }
    }
    return Done{};
  }

  CorosyncLink& link_;
  Connection connection_;
  FrameReader frames_;
  TimePoint next_ping_{};
  bool leaving_ = false;
};

Status serve(std::string_view protocol) {
  if (protocol != std::to_string(kProtocol)) {
    return fail(Errc::unsupported,
                "mainstay was upgraded while this mainstayd was running. Restart mainstayd");
  }
  const auto link = CorosyncLink::open();
  return link ? Engine(**link).run() : Status(link.error());
}

[[noreturn]] void run(std::string_view protocol) {
  // The daemon ends us when it is done; a signal for all of its group is not for us.
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
    std::signal(signal, SIG_IGN);
  }
  // Inside a library that waits for corosync nobody looks at the socket.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  char byte = 0;
  if (::recv(kDaemon, &byte, 1, MSG_PEEK | MSG_DONTWAIT) != 0) {  // it lives
    if (const Status served = serve(protocol); !served) {
      send_event(EndFrame{served.error()});
    }
  }
  std::_Exit(0);  // closes everything at once; the libraries would ask corosync for leave
}

}  // namespace
}  // namespace mainstay::membership

// An exception that nobody expected ends in a core, which tells more than a message would.
int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
  mainstay::membership::run(argc == 2 ? argv[1] : "");
}
