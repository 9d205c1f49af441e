// SPDX-License-Identifier: Apache-2.0
// mainstayd: reads its options, builds every part by constructor and runs the loop.
#include <chrono>
#include <memory>

#include <boost/asio/io_context.hpp>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/unique_fd.h"
#include "core/cib_store/cib_store.h"
#include "core/cib_store/external_edit.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/daemon/cluster_engine.h"
#include "core/daemon/daemon.h"
#include "core/daemon/options.h"
#include "core/daemon/startup.h"
#include "core/executor/agent_executor.h"
#include "core/executor/timer_service.h"
#include "core/membership/corosync.h"
#include "core/membership/standalone.h"

namespace mainstay::daemon {
namespace {

constexpr std::chrono::seconds kFarewell{
    2};  // the membership's own limit for sending what is queued

/// Everything that lives as long as the daemon is in the cluster.
Result<int> serve(boost::asio::io_context& io, const Options& options,
                  membership::Membership& membership, bool corosync, Daemon::Store store) {
  executor::TimerService timers(io);
  executor::AgentExecutor executor(io, timers, executor_options(options));
  Daemon daemon({io, options, membership, executor, timers}, std::move(store), corosync);
  if (auto started = daemon.start(); !started) {
    return started.error();
  }
  log(LogLevel::notice, "daemon_started", "mainstayd started",
      {{"version", kVersion}, {"membership", corosync ? "corosync" : "standalone"}});
  io.run();
  return daemon.exit_code();
}

/// A cluster node gets the configuration from the other nodes.
Daemon::Store without_configuration(const std::string& directory, UniqueFd lock, const Error& why) {
  const Result<std::string> copy = cib_store::copy_damaged(directory);
  std::string notice =
      "the stored configuration was damaged, so this node obtains it from the cluster. " +
      (copy ? "The damaged files are in " + *copy
            : "The damaged files could not be saved: " + copy.error().context);
  log(LogLevel::error, "daemon_notice", notice, {{"reason", why.context}});
  return {std::move(lock), {.document = {}, .accepted = {}, .notices = {std::move(notice)}}, true};
}

Result<Daemon::Store> open_store(const std::string& directory, bool corosync) {
  auto lock = cib_store::lock_directory(directory);
  if (!lock) {
    return lock.error();
  }
  const auto edit = cib_store::reconcile_external_edit(directory);
  auto loaded = cib_store::load_newest(directory);
  if (!loaded && corosync && loaded.error().code == Errc::corrupt) {
    return without_configuration(directory, std::move(*lock), loaded.error());
  }
  if (!loaded) {
    return within("cannot load the CIB", loaded.error());
  }
  if (!edit) {  // A full or read-only disk must not keep the node out of the cluster.
    loaded->notices.push_back(edit.error().context);
  } else if (edit->outcome == cib_store::Reconciled::Outcome::adopted) {
    log(LogLevel::notice, "cib_file_adopted", "using a cib.xml that another program has written",
        {{"version", loaded->document.version().text()}});
  } else if (edit->outcome == cib_store::Reconciled::Outcome::adopted_in_doubt) {
    loaded->notices.push_back(
        formatted("cib.xml was replaced by version {}, which may lack the last change. Check "
                  "'mainstay config'",
                  loaded->document.version().text()));
  } else if (edit->outcome == cib_store::Reconciled::Outcome::rejected) {
    loaded->notices.push_back(formatted(
        "cib.xml was edited or damaged, and is not used: {}. It was saved as {}. The last "
        "stored configuration is in use",
        edit->reason, edit->saved));
  }
  for (const std::string& notice : loaded->notices) {
    log(LogLevel::error, "daemon_notice", notice);
  }
  return Daemon::Store{std::move(*lock), std::move(*loaded)};
}

Result<int> run(const Options& options) {
  const auto lock = claim_host(options);
  if (!lock) {
    return lock.error();
  }
  if (auto made = make_directory(options.cib_dir(), 0750); !made) {
    return made.error();
  }
  const bool corosync = uses_corosync(options.membership, corosync_conf::kCorosyncConfPath);
  auto store = open_store(options.cib_dir(), corosync);
  if (!store) {
    return store.error();
  }

  boost::asio::io_context io;
  std::unique_ptr<membership::Membership> membership;
  if (corosync) {
    membership = std::make_unique<membership::CorosyncMembership>(
        io, options.libexec_dir + "/mainstay-corosync");
  } else {
    membership = std::make_unique<membership::StandaloneMembership>(io, options.node_name);
  }
  Result<int> ended = serve(io, options, *membership, corosync, std::move(*store));
  // What was still queued for the others when we left goes out before the process ends.
  io.restart();
  io.run_for(kFarewell);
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
  mainstay::daemon::prepare_process(parsed.options);
  const auto ended = mainstay::daemon::run(parsed.options);
  if (!ended) {
    mainstay::log(LogLevel::error, "daemon_failed",
                  "mainstayd cannot run: " + ended.error().context);
  }
  mainstay::flush_log();
  return ended.value_or(1);
}
