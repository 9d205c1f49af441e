// SPDX-License-Identifier: Apache-2.0
#include "core/node/node.h"

#include <algorithm>
#include <utility>

#include "core/base/log.h"
#include "core/base/log_outlet.h"

namespace mainstay::node {
namespace {

constexpr Duration kSlowestBeat{5'000};
/// The beats within the service manager's timeout. Under heavy load, some of them are late.
constexpr int kBeats = 4;
/// Load does not delay a beat by more than this: the process was stalled.
constexpr Duration kLate{2'000};

executor::AgentExecutorOptions executor_options(const Settings& settings,
                                                const RestartState& state) {
  return {.host_program = settings.libexec_dir + "/mainstay-agent-host",
          .plugin_directory = settings.agent_dir,
          .cgroup = settings.cgroup,
          .started_directory = state.started,
          .processes_directory = state.processes,
          .actions_directory = state.actions};
}

}  // namespace

Node::Node(Host host, const Settings& settings, Service service)
    : host_(std::move(host)),
      settings_(settings),
      state_(settings.run_dir, service.restart_file),
      executor_(host_.system, executor_options(settings, state_)),
      holds_(host_.system.loop, executor_, host_.clients,
             [this](const auto& update) { handle(controller::AttributeSet{update}); }),
      watchdog_(host_.system, host_.watchdog, state_.last_feed,
                [this] { return role_->is_in_contact(); }),
      restart_file_(host_.system.files, state_),
      restart_query_(host_.system.processes, service.unit),
      timers_(host_.system.loop, [this](const controller::Event& event) { handle(event); }),
      next_beat_(host_.system.loop),
      next_disk_check_(host_.system.loop),
      next_result_check_(host_.system.loop) {}

Status Node::start(Role& role) {
  role_ = &role;
  if (!settings_.watchdog.empty()) {
    const std::chrono::seconds timeout(settings_.watchdog_timeout);
    if (Status armed = watchdog_.open(settings_.watchdog, timeout); !armed) {
      return armed;
    }
  }
  executor_.on_change(
      [this](const std::string& resource) { handle(controller::ResourceChanged{resource}); });
  executor_.on_attribute(
      [this](const model::AttributeUpdate& update) { handle(controller::AttributeSet{update}); });
  executor_.on_agents([this] { handle(controller::AgentsChanged{}); });
  beat();
  return role.start();
}

// Events and effects

struct Node::Performer {
  Node& self;
  controller::Effect& effect;

  void operator()(controller::RunAction& action) const { self.run(std::move(action)); }
  void operator()(controller::CancelAction& cancel) const { self.executor_.cancel(cancel.call_id); }
  void operator()(controller::AbandonActions& /*all*/) const { self.executor_.abandon(); }
  void operator()(controller::EndWatch& end) const { self.executor_.unwatch(end.resource); }
  /// The answer is posted, because the remaining effects come first.
  void operator()(controller::ListStarted& /*request*/) const {
    self.host_.system.loop.post(self.while_alive_(
        [&node = self] { node.handle(controller::StartedHere{node.executor_.started()}); }));
  }
  void operator()(controller::GuardUnits& all) const {
    if (self.host_.manager.is_systemd()) {
      self.unit_guard_.guard(all.units);
    }
  }
  void operator()(controller::ArmTimer& arm) const { self.timers_.arm(arm); }
  void operator()(controller::CancelTimer& cancel) const { self.timers_.cancel(cancel.timer); }
  void operator()(controller::SaveRestartRecord& save) const {
    self.restart_file_.save(save.record);
  }
  void operator()(controller::SetServiceStatus& condition) const {
    self.host_.manager.notify("STATUS=" + condition.text);
  }
  void operator()(controller::Log& note) const {
    log(note.level, note.event, note.message, note.fields);
  }
  void operator()(controller::ResetHost& /*request*/) const { self.watchdog_.reset_machine(); }
  void operator()(controller::Left& left) const {
    if (left.watchdog_withdrawn) {
      self.watchdog_.release();
    }
    self.exit(0);
    self.role_->perform(effect);
  }
  template <class OfRole>
  void operator()(OfRole& /*other*/) const {
    self.role_->perform(effect);
  }
};

void Node::handle(const controller::Event& event) {
  // After a stall, such as SIGSTOP or a suspended machine, any event may be outdated.
  if (host_.system.loop.steady() >= next_beat_.due() + kLate) {
    beat();
    dispatch(controller::Resumed{});
  }
  dispatch(event);
}

void Node::dispatch(const controller::Event& event) {
  if (is_exiting_) {
    return;
  }
  for (controller::Effect& effect : role_->decide(event, host_.system.loop.now())) {
    if (host_.observe) {
      host_.observe(effect);
    }
    std::visit(Performer{*this, effect}, effect);
  }
  role_->after_event();
  if (host_.on_violation) {
    const Invariants checked = check();
    for (const Invariants::Violation& violation : checked.violations()) {
      host_.on_violation(text_of(violation));
    }
  }
}

Invariants Node::check() {
  Invariants invariants;
  role_->check(invariants);
  executor_.check(invariants);
  return invariants;
}

void Node::run(controller::RunAction&& action) {
  const std::string resource = action.request.resource;
  const std::size_t changes = action.request.action == "monitor" ? 0 : 1;
  changing_ += changes;
  executor_.run(std::move(action.request), [this, resource, changes](model::ActionOutcome outcome) {
    changing_ -= changes;
    last_change_ = changes > 0 ? host_.system.loop.steady() : last_change_;
    role_->on_agent_note(resource, outcome.note);
    handle(controller::OperationFinished{std::move(outcome)});
    if (phase_ == Phase::handing_over && changing_ == 0) {
      stop_or_hand_over();  // A restart that had to wait may have become a stop.
    }
  });
}

/// Shows the service manager that the loop is running, and retries pending log lines.
void Node::beat() {
  flush_log();
  Duration pause = watchdog_.timeout().count() > 0 ? Watchdog::kFeedInterval : kSlowestBeat;
  if (const auto timeout = host_.manager.timeout()) {
    if (role_->is_healthy()) {
      host_.manager.notify("WATCHDOG=1");
    }
    pause = std::min(pause, std::chrono::ceil<Duration>(*timeout / kBeats));
  }
  next_beat_.after(pause, [this] {
    role_->on_beat();  // This comes first, so that its event detects a stall.
    self_check_.report(check());
    beat();
  });
}

// The end of the daemon

void Node::terminate() {
  if (host_.manager.is_systemd() && !restart_query_.running()) {
    stop_or_hand_over();
  } else {
    shut_down();
  }
}

void Node::stop_or_hand_over() {
  if (restart_query_.running()) {
    return;
  }
  restart_query_.run([this](bool is_restart) {
    if (is_restart && role_->requires_this_release()) {
      hand_over_unless_downgraded();
    } else {
      leave(is_restart);
    }
  });
}

/// A successor that cannot join would neither monitor the resources, nor report their stop.
void Node::hand_over_unless_downgraded() {
  restart_query_.check_downgrade(settings_.version, [this](bool is_downgrade) {
    if (is_downgrade) {
      log(LogLevel::warning, "downgrade_after_upgrade",
          "the installed release is too old for this cluster; moving the resources to other nodes");
    }
    leave(!is_downgrade);
  });
}

void Node::leave(bool has_successor) {
  if (phase_ != Phase::shutting_down) {
    has_successor && role_->may_restart() ? hand_over() : shut_down();
  }
}

void Node::shut_down() {
  phase_ = Phase::shutting_down;
  log(LogLevel::notice, "shutdown_started", "shutting down; leaving the cluster gracefully");
  host_.manager.notify("STOPPING=1");
  role_->on_shutdown();
  handle(controller::ShutdownRequested{});
}

/// The next daemon cannot start, and so cannot feed the watchdog, until the write has ended.
void Node::await_disk() {
  constexpr Duration kInterval{20};
  next_disk_check_.after(kInterval,
                         [this] { role_->awaits_disk() ? await_disk() : stop_or_hand_over(); });
}

/// The next daemon probes the resources. It could not judge one that is half started or stopped.
/// This one runs all further actions meanwhile, because the cluster may depend on them.
void Node::hand_over() {
  if (role_->awaits_disk()) {
    host_.manager.notify("STATUS=Waiting for the configuration to be written to disk");
    phase_ = Phase::running;
    await_disk();
    return;
  }
  if (std::exchange(phase_, Phase::handing_over) != Phase::handing_over) {
    log(LogLevel::notice, "restart_started",
        "restarting; resources keep running and the next daemon takes them over");
    host_.manager.notify("STOPPING=1\nSTATUS=Waiting for running actions to complete");
  }
  exit_after_results();
}

/// Without a result, the cluster would repeat a recovery's stop, or miss the count of a failure.
void Node::exit_after_results() {
  constexpr Duration kInterval{5};
  constexpr Duration kLimit{500};  // The cluster may be unreachable.
  if (phase_ != Phase::handing_over || changing_ > 0) {
    return;
  }
  if (host_.system.loop.steady() < last_change_ + kLimit && role_->owes_results()) {
    next_result_check_.after(kInterval, [this] { exit_after_results(); });
    return;
  }
  handle(controller::HandingOver{});
  exit(0);
}

void Node::exit(int status) {
  if (std::exchange(is_exiting_, true)) {
    return;
  }
  const bool needs_watchdog = role_->needs_watchdog();
  if (!needs_watchdog) {
    watchdog_.release();
  } else if (phase_ != Phase::handing_over && watchdog_.timeout().count() > 0) {
    log(LogLevel::error, "watchdog_stays_armed",
        "resources are still active and the cluster relies on the watchdog; the watchdog will "
        "reset this node");
  }
  host_.clients.close();
  role_->on_exit();
  const auto post_end = [&loop = host_.system.loop, end = host_.exit, status] {
    loop.post([end, status] { end(status); });
  };
  // The daemon feeds the watchdog while it waits, which would delay a reset that others count on.
  const bool is_armed = needs_watchdog && watchdog_.timeout().count() > 0;
  phase_ == Phase::shutting_down && !is_armed ? role_->await_children(post_end) : post_end();
}

}  // namespace mainstay::node
