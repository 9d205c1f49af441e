// SPDX-License-Identifier: Apache-2.0
// mainstay-session: standard input is a connection of mainstay-gate, accepted by systemd.
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/api/session/session.h"
#include "core/api/transport/invitation.h"
#include "core/api/transport/known_hosts.h"
#include "core/base/command_line.h"
#include "core/base/log.h"
#include "core/base/own_program.h"
#include "core/base/saved_state.h"
#include "core/base/secrets.h"
#include "core/ipc/protocol.h"

namespace {

/// Beside this program in a build directory, or else the installed one.
std::string command() {
  const std::string beside = mainstay::own_program().parent_path() / "mainstay";
  return std::filesystem::is_regular_file(beside) ? beside : MAINSTAY_COMMAND;
}

std::string control_socket() {
  const char* const given = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  return given == nullptr ? mainstay::ipc::kDefaultSocket : given;
}

mainstay::TimePoint now() {
  return mainstay::TimePoint(std::chrono::duration_cast<mainstay::Duration>(
      std::chrono::steady_clock::now().time_since_epoch()));
}

}  // namespace

int main(int argc, char** argv) try {
  using namespace mainstay;
  std::string pam_directory;
  std::string known_hosts = RebootState::kKnownHosts;
  std::string invitations = api::kInvitationsPath;
  const CommandLine command_line(
      "mainstay-session",
      "Runs one user's API requests for mainstay-gate, with that user's permissions.");
  command_line.set_version(MAINSTAY_VERSION);
  command_line.grammar().add_option("--pam-directory", pam_directory,
                                    "PAM configuration directory (default: /etc/pam.d)");
  command_line.grammar().add_option("--known-hosts", known_hosts,
                                    "File that lists the hosts authorized to manage this host");
  command_line.grammar().add_option("--invitations", invitations,
                                    "Directory that holds this host's invitations");
  if (const auto stop = command_line.read({argv + 1, argv + argc})) {
    return stop->explain();
  }
  leave_no_core();
  std::signal(SIGPIPE, SIG_IGN);
  boost::asio::io_context io(1);
  ipc::FrameSocket::Socket gate(io);
  boost::system::error_code failure;
  gate.assign(boost::asio::local::stream_protocol(), ::dup(STDIN_FILENO), failure);
  if (failure) {
    log(LogLevel::error, "session_misused",
        "standard input is not a socket. Do not run mainstay-session directly; "
        "mainstay-session.socket starts it for each login");
    return 2;
  }
  const api::Session session(io, std::move(gate),
                             {.command = command(),
                              .control_socket = control_socket(),
                              .pam_directory = pam_directory,
                              .known_hosts = known_hosts,
                              .invitations = invitations,
                              .clock = now});
  io.run();
  return 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "mainstay-session: %s\n", error.what());
  return 1;
}
