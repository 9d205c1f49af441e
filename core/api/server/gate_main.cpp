// SPDX-License-Identifier: Apache-2.0
// mainstay-gate: listens on the socket from systemd, and exits when it is idle.
#include <fcntl.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <functional>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/api/server/gate.h"
#include "core/api/transport/https_server.h"
#include "core/base/command_line.h"
#include "core/base/log.h"
#include "core/base/saved_state.h"
#include "core/base/secrets.h"
#include "core/base/unique_fd.h"

namespace mainstay::api {
namespace {

constexpr std::chrono::seconds kBeat{15};
constexpr int kIdleBeats = 6;

struct Options {
  std::string state = RebootState::kHostKeyDirectory;
  std::string session = "/run/mainstay-gate/session.sock";
  std::string page;
};

TimePoint now() {
  return TimePoint(
      std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch()));
}

/// sd_listen_fds(3), for one socket.
Result<UniqueFd> given_socket() {
  const char* const process = std::getenv("LISTEN_PID");  // NOLINT(concurrency-mt-unsafe)
  if (process == nullptr || std::to_string(::getpid()) != process) {
    return fail(Errc::invalid_input,
                "systemd passed no listening socket. Run: systemctl start mainstay-gate.socket");
  }
  constexpr int kFirst = 3;
  ::fcntl(kFirst, F_SETFD, FD_CLOEXEC);
  return UniqueFd(kFirst);
}

class Program {
 public:
  explicit Program(const Options& options)
      : gate_(io_,
              {.session_socket = options.session, .page_directory = options.page, .clock = now}),
        server_(io_, [this](const auto& request, const auto& exchange) {
          gate_.on_request(request, exchange);
        }) {}

  Status run(const Options& options) {
    const auto key = open_host_key(options.state);
    if (!key) {
      return key.error();
    }
    auto socket = given_socket();
    if (!socket) {
      return socket.error();
    }
    const std::string for_browsers = options.state + "/" + kBrowsersCertificate;
    if (Status listens = server_.listen(*key, std::move(*socket), for_browsers); !listens) {
      return listens;
    }
    await_beat();
    io_.run();
    return Done{};
  }

 private:
  void await_beat() {
    beat_.expires_after(kBeat);
    beat_.async_wait([this](const boost::system::error_code&) {
      gate_.beat();
      idle_beats_ = gate_.is_idle() && server_.connections() == 0 ? idle_beats_ + 1 : 0;
      if (idle_beats_ >= kIdleBeats) {
        io_.stop();  // systemd listens on, and starts it again
      } else {
        await_beat();
      }
    });
  }

  boost::asio::io_context io_{1};
  boost::asio::steady_timer beat_{io_};
  Gate gate_;
  HttpsServer server_;
  int idle_beats_ = 0;
};

}  // namespace
}  // namespace mainstay::api

int main(int argc, char** argv) try {
  using namespace mainstay;
  api::Options options;
  const CommandLine command_line(
      "mainstay-gate",
      "API server of mainstay: serves the web UI, the REST API and requests from other nodes.");
  const Grammar grammar = command_line.grammar();
  command_line.set_version(MAINSTAY_VERSION);
  grammar.add_option("--state", options.state, "Directory that holds this host's key");
  grammar.add_option("--session", options.session, "Path of the mainstay-session socket");
  grammar.add_option("--page", options.page,
                     "Serve the web UI from this directory instead of the built-in files");
  if (const auto stop = command_line.read({argv + 1, argv + argc})) {
    return stop->explain();
  }
  leave_no_core();
  std::signal(SIGPIPE, SIG_IGN);
  const Status ended = api::Program(options).run(options);
  if (!ended) {
    log(LogLevel::error, "gate_failed", "cannot run the API server: " + ended.error().context);
  }
  return ended ? 0 : 1;
} catch (const std::exception& error) {
  std::fprintf(stderr, "mainstay-gate: %s\n", error.what());
  return 1;
}
