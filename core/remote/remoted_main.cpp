// SPDX-License-Identifier: Apache-2.0
// mainstay-remoted: runs resources on a remote node, a guest node or in a bundle's container.
#include <unistd.h>

#include <limits>
#include <random>

#include "core/base/format.h"
#include "core/base/log_outlet.h"
#include "core/base/number.h"
#include "core/daemon/linux_host.h"
#include "core/daemon/startup.h"
#include "core/os/linux/linux_system.h"
#include "core/remote/container_init.h"
#include "core/remote/listener.h"
#include "core/remote/remote_role.h"

namespace mainstay::remote {
namespace {

Status serve(const daemon::Options& options, const std::string& address, int port) {
  if (port < 1 || port > std::numeric_limits<std::uint16_t>::max()) {
    return fail(Errc::invalid_input, formatted("{} is not a valid port. Use 1 to 65535", port));
  }
  const Result<UniqueFd> lock = daemon::claim_host(options);
  if (!lock) {
    return lock.error();
  }
  boost::asio::io_context io;
  os::LinuxSystem machine(io);
  daemon::LinuxHost host(io, machine.parts(), options, RemoteRole::kService);
  Listener listener(io, [&host](const controller::Event& event) { host.node().handle(event); });
  std::random_device random;
  RemoteRole role(host.node(), listener, formatted("{:08x}{:08x}", random(), random()));
  Status started = listener.listen(address, static_cast<std::uint16_t>(port));
  started = started ? host.start(role, [] {}) : started;
  if (started) {
    log(LogLevel::notice, "remoted_started", "mainstay-remoted started",
        {{"version", daemon::kVersion}, {"port", std::to_string(port)}});
    host.run();
  }
  return started;
}

int run_program(std::vector<std::string> arguments) {
  if (const std::optional<int> ended = ::getpid() == 1 ? serve_as_init() : std::nullopt) {
    return *ended;
  }
  daemon::Options options;
  std::string address;
  int port = *parse_number<int>(controller::link::kDefaultPort);
  const CommandLine command_line("mainstay-remoted",
                                 "Runs resources on a remote node of a mainstay cluster");
  command_line.set_version(formatted("mainstay-remoted {}", daemon::kVersion));
  const Grammar grammar = command_line.grammar();
  grammar.add_option("-p,--port", port, "TCP port to listen on")
      .from_environment("PCMK_remote_port")
      .last_counts();
  grammar.add_option("--address", address, "Address to listen on (default: all)")
      .from_environment("PCMK_remote_address")
      .last_counts();
  daemon::add_host_options(grammar, options);
  // The run commands of images that were made for Pacemaker use these.
  grammar.add_flag(
      "-V,--verbose", [] {}, "Ignored; use --log-level");
  grammar
      .add_option(
          "-l,--logfile", [](const std::string&) {}, "Ignored; the log goes to stderr")
      .may_repeat();
  if (const auto stop = command_line.read(std::move(arguments))) {
    return stop->explain();
  }
  daemon::prepare_process(options);
  const Status ended = serve(options, address, port);
  if (!ended) {
    log(LogLevel::error, "daemon_failed", "mainstay-remoted cannot run: " + ended.error().context);
  }
  flush_log();
  return ended ? 0 : 1;
}

}  // namespace
}  // namespace mainstay::remote

int main(int argc,
         char** argv) {  // NOLINT(bugprone-exception-escape): the cluster recovers from it
  return mainstay::remote::run_program({argv + 1, argv + argc});
}
