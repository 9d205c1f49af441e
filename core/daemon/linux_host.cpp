// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/linux_host.h"

#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "core/base/write_file.h"
#include "core/ipc/start_failure.h"
#include "core/os/linux/host_cgroup.h"

namespace mainstay::daemon {
namespace {

bool mask_termination(int how) {
  sigset_t signals;
  ::sigemptyset(&signals);
  ::sigaddset(&signals, SIGTERM);
  return ::pthread_sigmask(how, &signals, nullptr) == 0;
}

}  // namespace

void defer_termination() {
  mask_termination(SIG_BLOCK);
}
namespace {

node::Settings with_cgroup(const node::Settings& configured) {
  node::Settings settings = configured;
  settings.cgroup = os::delegated_cgroup();
  return settings;
}

void abort_test(const std::string& violation) {
  std::fprintf(stderr, "invariant violated: %s\n", violation.c_str());
  std::abort();
}

}  // namespace

LinuxHost::LinuxHost(boost::asio::io_context& io, os::System system, const Options& options,
                     node::Service service)
    : io_(io),
      socket_path_(options.socket_path()),
      socket_(io, {.on_request =
                       [this](std::uint64_t id, ipc::Request&& request, const node::Peer& peer) {
                         role_->on_request(id, std::move(request), peer);
                       },
                   .on_client_gone = [this](std::uint64_t id) { role_->on_client_gone(id); }}),
      signals_(io, SIGTERM, SIGINT, SIGHUP),
      is_terminable_(mask_termination(SIG_UNBLOCK)),
      node_({.system = system,
             .watchdog = watchdog_,
             .manager = manager_,
             .clients = socket_,
             .exit = while_alive_([this](int status) {
               exit_status_ = status;
               io_.stop();
             }),
             .on_violation =
                 std::getenv("MAINSTAY_ABORT_ON_VIOLATION") != nullptr ? abort_test : nullptr},
            with_cgroup(options), service) {}

Status LinuxHost::start(node::Role& role, std::function<void()> on_hangup) {
  role_ = &role;
  on_hangup_ = std::move(on_hangup);
  await_signal();
  const Status listening = socket_.listen(socket_path_);
  Status started = listening ? node_.start(role) : listening;
  // The journal also has the reason, so an error with this file changes nothing.
  const std::string record = ipc::start_failure_path(socket_path_);
  if (started) {
    ::unlink(record.c_str());
  } else {
    static_cast<void>(write_file(record, started.error().context, 0644));
  }
  return started;
}

int LinuxHost::run() {
  io_.run();
  return exit_status_;
}

/// SIGHUP never ends the daemon: systemd would take that for a clean exit and not restart it.
void LinuxHost::await_signal() {
  signals_.async_wait(while_alive_([this](const boost::system::error_code& error, int signal) {
    if (!error) {
      signal == SIGHUP ? on_hangup_() : node_.terminate();
      await_signal();
    }
  }));
}

}  // namespace mainstay::daemon
