// SPDX-License-Identifier: Apache-2.0
// mainstayd: reads its options, builds every part by constructor and runs the loop.
#include <unistd.h>

#include <memory>

#include <boost/asio/io_context.hpp>

#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/saved_state.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/daemon/link_process.h"
#include "core/daemon/linux_host.h"
#include "core/daemon/options.h"
#include "core/daemon/startup.h"
#include "core/membership/corosync.h"
#include "core/membership/standalone.h"
#include "core/node/cluster_role.h"
#include "core/os/linux/linux_system.h"

namespace mainstay::daemon {
namespace {

/// Who is in the cluster, and where things lie, is settled for as long as the daemon lives.
void reload(const Options& current, os::ServiceManager& manager, node::ClusterRole& role) {
  manager.notify("RELOADING=1");
  if (const auto options = read_again(current)) {
    set_log_level(options->log_level);
    role.request_checkpoint();
    log(LogLevel::notice, "config_reloaded",
        "reloaded the log level; changes to other settings require a restart");
  } else {
    log(LogLevel::error, "config_reload_failed",
        "cannot reload the configuration file because it is invalid; keeping the current settings",
        {{"file", kConfigFile}});
  }
  manager.notify("READY=1");
}

/// Everything that lives as long as the daemon is in the cluster.
Result<int> serve(boost::asio::io_context& io, os::System system, const Options& options,
                  membership::Membership& membership, bool corosync) {
  const auto lock = cib_store::lock_directory(options.cib_dir());
  auto stored = lock ? node::open_store(system.files, options.cib_dir(), corosync) : lock.error();
  if (!stored) {
    return stored.error();
  }
  LinuxHost host(io, system, options, node::ClusterRole::kService);
  LinkProcess links(io, options.libexec_dir + "/mainstay-remote-link",
                    [&host](const controller::Event& event) { host.node().handle(event); });
  node::ClusterRole role(host.node(),
                         {.membership = membership,
                          .links = links,
                          .has_corosync = corosync,
                          .store_lock = lock->get(),
                          .process_id = std::to_string(::getpid())},
                         std::move(*stored));
  const auto on_hangup = [&] { reload(options, host.node().host().manager, role); };
  if (const Status started = host.start(role, on_hangup); !started) {
    return started.error();
  }
  log(LogLevel::notice, "daemon_started", "mainstayd started",
      {{"version", kVersion}, {"membership", corosync ? "corosync" : "standalone"}});
  return host.run();
}

Result<int> run(const Options& options) {
  const auto lock = claim_host(options);
  if (!lock) {
    return lock.error();
  }
  Status made = system_files().make_durable_directory(options.cib_dir());
  made = made ? system_files().make_directory(options.cib_dir(), 0750) : made;
  if (!made) {
    return made.error();
  }
  const bool corosync =
      node::uses_corosync(system_files(), options.membership, RebootState::kCorosyncConf);

  boost::asio::io_context io;
  os::LinuxSystem machine(io);
  const os::System system = machine.parts();
  std::unique_ptr<membership::Membership> membership;
  if (corosync) {
    membership = std::make_unique<membership::CorosyncMembership>(
        system, options.libexec_dir + "/mainstay-corosync");
  } else {
    membership = std::make_unique<membership::StandaloneMembership>(system.loop, options.node_name);
  }
  Result<int> ended = serve(io, system, options, *membership, corosync);
  membership->leave();  // After a failed start, it must not call the role that is gone.
  // The queued messages are sent before the process ends. A timer that has outlived its owner must
  // not delay the next daemon.
  machine.cancel_timers();
  io.restart();
  io.run_for(membership::kFarewell);
  return ended;
}

}  // namespace
}  // namespace mainstay::daemon

// An exception that nobody expected ends in a core (with log-level=debug), which tells more than a
// message would.
int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
  using mainstay::LogLevel;
  const auto parsed = mainstay::daemon::parse_options({argv, static_cast<std::size_t>(argc)});
  if (!parsed.run) {
    return parsed.exit_code;
  }
  mainstay::daemon::defer_termination();
  mainstay::daemon::prepare_process(parsed.options);
  const auto ended = mainstay::daemon::run(parsed.options);
  if (!ended) {
    mainstay::log(LogLevel::error, "daemon_failed",
                  "mainstayd cannot run: " + ended.error().context);
  }
  mainstay::flush_log();
  return ended.value_or(1);
}
