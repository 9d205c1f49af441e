// SPDX-License-Identifier: Apache-2.0
// mainstay-metrics [--checks]: serves the metrics and the checks of load balancers, or only those.
// With listening sockets from systemd, it forks for each connection, because a unit for each check
// would be slow and would fill the journal. Otherwise, standard input and output are one
// connection.
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/child_process.h"
#include "core/base/number.h"
#include "core/metrics/connection.h"
#include "core/metrics/limits.h"

namespace mainstay::metrics {
namespace {

constexpr int kFirstListener = 3;  ///< see sd_listen_fds(3)
constexpr int kReapIntervalMs = 1'000;
constexpr int kIdleTimeoutMs = 120'000;

int number_in(const char* variable) {
  const char* value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe)
  return value == nullptr ? 0 : parse_number<int>(value).value_or(0);
}

/// The bytes of the peer's IP address; empty for another kind of socket.
std::string source_of(int connection) {
  sockaddr_in6 peer{};  // A sockaddr_in fits, and has its address in place of sin6_flowinfo.
  socklen_t size = sizeof peer;
  ::getpeername(connection, reinterpret_cast<sockaddr*>(&peer), &size);  // NOLINT(*-cast)
  if (peer.sin6_family == AF_INET6) {
    return {std::begin(peer.sin6_addr.s6_addr), std::end(peer.sin6_addr.s6_addr)};
  }
  return peer.sin6_family == AF_INET ? std::to_string(peer.sin6_flowinfo) : "";
}

/// Whether a package upgrade has replaced this program.
bool is_outdated() {
  struct stat program {};
  return ::stat("/proc/self/exe", &program) == 0 && program.st_nlink == 0;
}

class Server {
 public:
  Server(int listeners, Offer offer)
      : offer_(offer),
        limits_(limits_of_socket(offer == Offer::checks ? "mainstay-checks.socket"
                                                        : "mainstay-metrics.socket")) {
    for (int fd = kFirstListener; fd < kFirstListener + listeners; ++fd) {
      ::fcntl(fd, F_SETFL, O_NONBLOCK);
      listeners_.push_back({fd, POLLIN, 0});
    }
  }

  /// Ends when it is idle or outdated. systemd keeps the sockets, and starts it again.
  void run() {
    while (true) {
      const bool was_idle = sources_.empty();
      const int ready =
          ::poll(listeners_.data(), listeners_.size(), was_idle ? kIdleTimeoutMs : kReapIntervalMs);
      for (pid_t child = 0; (child = ::waitpid(-1, nullptr, WNOHANG)) > 0;) {
        sources_.erase(child);
      }
      if (sources_.empty() && ((was_idle && ready == 0) || is_outdated())) {
        return;
      }
      for (const pollfd& listener : listeners_) {
        if (ready > 0 && listener.revents != 0) {
          accept_from(listener.fd);
        }
      }
    }
  }

 private:
  /// A connection beyond the limits is closed.
  void accept_from(int listener) {
    const UniqueFd connection(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC));
    if (connection.get() < 0) {
      return;
    }
    const std::string source = source_of(connection.get());
    const auto is_same = [&source](const auto& each) { return each.second == source; };
    if (sources_.size() >= limits_.connections ||
        std::cmp_greater_equal(std::ranges::count_if(sources_, is_same), limits_.per_source)) {
      return;
    }
    if (const pid_t child = ::fork(); child > 0) {
      sources_[child] = source;
    } else if (child == 0) {
      for (const pollfd& each : listeners_) {
        ::close(each.fd);
      }
      ::dup2(connection.get(), STDIN_FILENO);
      ::dup2(connection.get(), STDOUT_FILENO);
      serve_connection(offer_, turns_.get());
    }
  }

  Offer offer_;
  Limits limits_;
  std::vector<pollfd> listeners_;
  std::map<pid_t, std::string> sources_;  ///< by the process that serves the connection
  UniqueFd turns_{::memfd_create("turns", MFD_CLOEXEC)};
};

}  // namespace
}  // namespace mainstay::metrics

int main(int argc, char** argv) {
  using namespace mainstay::metrics;
  const Offer offer =
      argc > 1 && std::string(argv[1]) == "--checks" ? Offer::checks : Offer::everything;
  // A socket unit with Accept=yes passes the connection itself.
  int is_listening = 0;
  socklen_t size = sizeof is_listening;
  if (number_in("LISTEN_PID") != ::getpid() ||
      ::getsockopt(kFirstListener, SOL_SOCKET, SO_ACCEPTCONN, &is_listening, &size) != 0 ||
      is_listening == 0) {
    serve_connection(offer);
  }
  Server(number_in("LISTEN_FDS"), offer).run();
  return 0;
}
