// SPDX-License-Identifier: Apache-2.0
// The daemon as a service: its signals, its signs of life, what it does without corosync, its end.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <utility>

#include <boost/asio/post.hpp>

#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/daemon/daemon.h"
#include "core/daemon/predecessor.h"

namespace mainstay::daemon {
namespace {

constexpr std::chrono::seconds kSlowestBeat{5};
/// Beats within the service manager's patience: under heavy load some of them come late.
constexpr int kBeats = 4;
/// A beat that is later than this was not held up by load: the process stood still.
constexpr std::chrono::seconds kLate{2};

}  // namespace

void Daemon::await_signal() {
  signals_.async_wait(while_alive_([this](const boost::system::error_code& error, int signal) {
    if (!error) {
      on_signal(signal);
      await_signal();
    }
  }));
}

/// SIGHUP never ends the daemon: systemd takes that for a clean end and would not restart it.
void Daemon::on_signal(int signal) {
  if (signal == SIGHUP) {
    reload();
    return;
  }
  if (!manager_.is_systemd() || list_jobs_.running()) {
    shut_down();
  } else {
    stop_or_hand_over();
  }
}

/// A service manager ends a service by the same signal for a stop and for a restart. Where the
/// cluster waits for a daemon that is gone, a restart need not stop anything.
void Daemon::stop_or_hand_over() {
  list_jobs_.run([this](bool is_restart) {
    if (shutting_down_) {
      return;
    }
    if (is_restart && controller_ && controller_->info().may_restart) {
      hand_over();
    } else {
      shut_down();
    }
  });
}

void Daemon::shut_down() {
  shutting_down_ = true;
  handing_over_ = false;
  engine_.let_go();
  log(LogLevel::notice, "shutdown_started", "shutting down; leaving the cluster gracefully");
  manager_.notify("STOPPING=1");
  for (controller::RunAction& action : std::exchange(postponed_, {})) {
    run(std::move(action));
  }
  handle(controller::ShutdownRequested{});
}

/// The next daemon finds what runs; only what is half started or stopped it could not judge.
void Daemon::hand_over() {
  if (!std::exchange(handing_over_, true)) {
    log(LogLevel::notice, "restart_started",
        "restarting; resources keep running and the new mainstayd takes them over");
    manager_.notify("STOPPING=1\nSTATUS=Waiting for running actions to complete");
  }
  if (changing_ == 0) {
    handle(controller::HandingOver{});
    leave();
  }
}

/// Who is in the cluster, and where things lie, is settled for as long as the daemon lives.
void Daemon::reload() {
  manager_.notify("RELOADING=1");
  if (const auto options = read_again(parts_.options)) {
    set_log_level(options->log_level);
    history_.request_checkpoint();
    log(LogLevel::notice, "config_reloaded",
        "reloaded the log level; changes to other settings require a restart");
  } else {
    log(LogLevel::error, "config_reload_failed",
        "cannot reload the configuration file because it is invalid; keeping the current settings",
        {{"file", kConfigFile}});
  }
  manager_.notify("READY=1");
}

/// The loop turns: the service manager hears it, and the log is offered what it did not take.
void Daemon::beat() {
  flush_log();
  const bool has_watchdog = watchdog_.timeout() > std::chrono::seconds(0);
  std::chrono::microseconds pause = has_watchdog ? Watchdog::kFeedInterval : kSlowestBeat;
  if (const auto timeout = manager_.timeout()) {
    if (!planner_.is_stuck()) {
      manager_.notify("WATCHDOG=1");
    }
    pause = std::min(pause, *timeout / kBeats);
  }
  heartbeat_.expires_after(pause);
  heartbeat_.async_wait(while_alive_([this](const boost::system::error_code& error) {
    if (error) {
      return;
    }
    if (awaits_corosync_conf_) {
      await_corosync_conf();
    } else if (corosync_) {
      handle(controller::Tick{});  // before the next beat is set, so that a pause is noticed
    }
    beat();
    history_.tick();
  }));
}

/// The membership is chosen at the start, so the service manager must start the daemon again.
void Daemon::await_corosync_conf() {
  if (uses_corosync(parts_.options.membership, corosync_conf::kCorosyncConfPath)) {
    log(LogLevel::notice, "corosync_conf_restored",
        "corosync.conf was restored; mainstayd exits so that systemd restarts it");
    exit_code_ = 1;
    leave();
  }
}

/// True once after a pause (SIGSTOP, a host that was suspended), before anything else is done.
bool Daemon::stood_still() {
  if (std::chrono::steady_clock::now() < heartbeat_.expiry() + kLate) {
    return false;
  }
  beat();
  return true;
}

void Daemon::leave() {
  if (std::exchange(leaving_, true)) {
    return;
  }
  const bool expects_migration =
      controller_ ? controller_->expects_migration() : expected_migration(parts_.options.run_dir);
  if (parts_.executor.started().empty() && !expects_migration) {
    watchdog_.release();
  } else if (!handing_over_ && watchdog_.timeout() > std::chrono::seconds(0)) {
    log(LogLevel::error, "watchdog_stays_armed",
        "resources are still active and the cluster relies on the watchdog; the watchdog will "
        "reset this node");
  }
  history_.close();
  socket_.close();
  parts_.membership.leave();
  boost::asio::post(parts_.io, [this] { parts_.io.stop(); });
}

}  // namespace mainstay::daemon
