// SPDX-License-Identifier: Apache-2.0
#include "core/remote/remote_daemon.h"

#include <csignal>
#include <random>

#include "core/base/format.h"
#include "core/base/log_outlet.h"
#include "core/base/read_file.h"
#include "core/daemon/startup.h"

namespace mainstay::remote {

namespace {

constexpr std::size_t kMaxRecord = 16UL << 20U;

std::string record_path(const daemon::Options& options) {
  return options.run_dir + "/remote-restart-record";
}

}  // namespace

struct RemoteDaemon::Performer {
  RemoteDaemon& self;

  void operator()(controller::RunAction& effect) const { self.run(std::move(effect)); }
  void operator()(const controller::CancelAction& effect) const {
    self.executor_.cancel(effect.call_id);
  }
  void operator()(const controller::EndWatch& effect) const {
    self.executor_.unwatch(effect.resource);
  }
  void operator()(const controller::ArmTimer& effect) const { self.timers_.arm(effect); }
  void operator()(const controller::CancelTimer& effect) const {
    self.timers_.cancel(effect.timer);
  }
  void operator()(const controller::SendOnLink& effect) const {
    self.listener_.send(effect.link, effect.frame);
  }
  void operator()(const controller::CloseLink& effect) const { self.listener_.close(effect.link); }
  void operator()(const controller::Relayed& effect) const {
    self.relay_.take_reply(effect.id, effect.body);
  }
  void operator()(const controller::Condition& effect) const {
    self.manager_.notify("STATUS=" + effect.text);
  }
  void operator()(const controller::Note& effect) const {
    log(effect.level, effect.event, effect.message, effect.fields);
  }
  /// The run directory is in memory, so this does not wait for a disk.
  void operator()(const controller::SaveRestartRecord& effect) const {
    daemon::save_restart_record(record_path(self.options_), effect.record);
  }
  void operator()(const controller::Left& effect) const {
    if (effect.watchdog_withdrawn) {
      self.watchdog_.release();
    }
    self.exit();
  }
  template <class OnlyOnClusterNodes>
  void operator()(const OnlyOnClusterNodes&) const {}
};

RemoteDaemon::RemoteDaemon(boost::asio::io_context& io, const daemon::Options& options)
    : io_(io),
      options_(options),
      timer_service_(io),
      timers_(timer_service_, [this](const controller::Event& event) { handle(event); }),
      executor_(io, timer_service_, daemon::executor_options(options)),
      socket_(io,
              {.on_request = [this](std::uint64_t id, const ipc::Request& request,
                                    const daemon::Peer& peer) { on_request(id, request, peer); },
               .on_client_gone = [this](std::uint64_t id) { relay_.withdraw(id); }}),
      listener_(io, [this](const controller::Event& event) { handle(event); }),
      relay_({.send = [this](std::uint64_t link,
                             const std::string& frame) { listener_.send(link, frame); },
              .answer = [this](std::uint64_t id,
                               const ipc::Reply& reply) { socket_.answer(id, reply); }}),
      watchdog_(io, options.run_dir + "/had-quorum",
                [this] { return controller_->may_feed_watchdog(executor::steady_now()); }),
      list_jobs_(io, "mainstay-remoted.service"),
      signals_(io, SIGTERM, SIGINT) {}

Status RemoteDaemon::start(const std::string& address, std::uint16_t port) {
  Status opened = listener_.listen(address, port);
  opened = opened ? socket_.listen(options_.socket_path()) : opened;
  if (opened && !options_.watchdog.empty()) {
    opened = watchdog_.open(options_.watchdog, std::chrono::seconds(options_.watchdog_timeout));
  }
  if (!opened) {
    return opened;
  }
  constexpr std::size_t kBootIdSize = 36;
  std::random_device random;
  const std::string life = formatted("{:08x}{:08x}", random(), random());
  controller_.emplace(
      RemoteController::Host{.boot = read_file("/proc/sys/kernel/random/boot_id", kBootIdSize + 1)
                                         .value_or(life)
                                         .substr(0, kBootIdSize),
                             .life = life,
                             .started = [this] { return executor_.started(); },
                             .watchdog = watchdog_.timeout(),
                             .relies_on_watchdog = watchdog_.is_relied_on()});
  watchdog_.set_quorum(watchdog_.is_relied_on());
  handle(controller::Restarted{read_file(record_path(options_), kMaxRecord).value_or("")});
  executor_.on_change(
      [this](const std::string& resource) { handle(controller::ResourceChanged{resource}); });
  executor_.on_attribute(
      [this](const model::AttributeUpdate& update) { handle(controller::AttributeSet{update}); });
  executor_.on_agents([this] { handle(controller::AgentsChanged{}); });
  await_signal();
  manager_.notify("READY=1\nSTATUS=Waiting for the cluster");
  beat();
  return Done{};
}

void RemoteDaemon::handle(const controller::Event& event) {
  const Now now = executor::read_clocks();
  std::vector<controller::Effect> effects = controller_->handle(event, now);
  follow_watchdog();
  for (controller::Effect& effect : effects) {
    std::visit(Performer{*this}, effect);
  }
  relay_.advance(controller_->session_link(), now.steady);
}

/// A session is to a remote node's watchdog what quorum is to a cluster node's.
void RemoteDaemon::follow_watchdog() {
  if (controller_->relies_on_watchdog() && !watchdog_.is_relied_on()) {
    watchdog_.set_quorum(true);
  } else if (!controller_->relies_on_watchdog() && watchdog_.is_relied_on()) {
    watchdog_.suspend();
  }
}

void RemoteDaemon::run(controller::RunAction&& action) {
  if (is_handing_over_) {
    postponed_.push_back(std::move(action));
    return;
  }
  const std::size_t changes = action.request.action == "monitor" ? 0 : 1;
  changing_ += changes;
  executor_.run(std::move(action.request), [this, changes](model::ActionOutcome outcome) {
    changing_ -= changes;
    handle(controller::OperationFinished{std::move(outcome)});
    if (is_handing_over_ && changing_ == 0 && !list_jobs_.running()) {
      stop_or_hand_over();
    }
  });
}

/// A monitor must not fail because the cluster is changing the session.
void RemoteDaemon::on_request(std::uint64_t id, const ipc::Request& request,
                              const daemon::Peer& peer) {
  const auto* set = std::get_if<ipc::ChangeAttribute>(&request);
  if (controller_->name().empty()) {
    socket_.answer(id, {.error = RequestRelay::not_connected()});
  } else if (std::holds_alternative<ipc::QueryTimes>(request)) {
    socket_.answer(id, {.times = controller_->monitor_times()});
  } else if (set != nullptr && controller_->session_link() == 0 &&
             (set->node.empty() || set->node == controller_->name())) {
    handle(controller::AttributeSet{set->update});
    socket_.answer(id, {.detail = "the value is written when the cluster has connected"});
  } else {
    relay_.add(id, request, peer.command, executor::steady_now());
    relay_.advance(controller_->session_link(), executor::steady_now());
  }
}

void RemoteDaemon::beat() {
  flush_log();
  if (manager_.timeout()) {
    manager_.notify("WATCHDOG=1");
  }
  listener_.beat();
  const TimePoint now = executor::steady_now();
  relay_.advance(controller_->session_link(), now);
  timer_service_.arm(now + controller::link::kHeartbeat, [this] { beat(); });
}

void RemoteDaemon::await_signal() {
  signals_.async_wait([this](const boost::system::error_code& error, int) {
    if (!error) {
      manager_.is_systemd() && !list_jobs_.running() ? stop_or_hand_over() : shut_down();
      await_signal();
    }
  });
}

/// systemd sends the same signal for a stop and for a restart. The cluster waits for a restart.
void RemoteDaemon::stop_or_hand_over() {
  list_jobs_.run([this](bool is_restart) {
    is_handing_over_ = is_restart;
    if (!is_handing_over_) {
      shut_down();
    } else if (changing_ == 0) {
      exit();
    }
  });
}

void RemoteDaemon::shut_down() {
  is_handing_over_ = false;
  log(LogLevel::notice, "shutdown_started", "shutting down; leaving the cluster gracefully");
  manager_.notify("STOPPING=1\nSTATUS=Waiting for the cluster to stop the resources");
  for (controller::RunAction& action : std::exchange(postponed_, {})) {
    run(std::move(action));
  }
  handle(controller::ShutdownRequested{});
}

void RemoteDaemon::exit() {
  socket_.close();
  io_.stop();
}

}  // namespace mainstay::remote
