// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/daemon.h"

#include <utility>

#include "core/cib/accepted.h"
#include "core/fencing/device.h"
#include "core/fencing/watchdog_record.h"
#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

constexpr Duration kWatchdogSec{30'000};  ///< From mainstayd.service.
constexpr Duration kNoticedHang{7'000};   ///< The daemon's heartbeat interval and its tolerance.
constexpr Duration kFeedInterval{1'000};
constexpr Duration kTickInterval{5'000};

}  // namespace

struct Daemon::Performer {
  Daemon& self;

  void operator()(controller::Broadcast& effect) const {
    if (self.life_ != 0) {
      self.world_.corosync.broadcast(self.node_.id, std::move(effect.payload));
    }
  }
  void operator()(controller::RunAction& effect) const {
    if (self.handing_over_) {
      self.postponed_.push_back(std::move(effect.request));
    } else {
      self.run(effect.request);
    }
  }
  void operator()(controller::CancelAction& effect) const { self.executor_.cancel(effect.call_id); }
  void operator()(controller::ListStarted& /*effect*/) const {
    self.after(Duration{0}, [&daemon = self] { daemon.handle(daemon.executor_.started()); });
  }
  void operator()(controller::ArmTimer& effect) const {
    const auto [entry, is_new] = self.timers_.try_emplace(effect.timer, effect.due);
    if (!is_new && std::exchange(entry->second, effect.due) == effect.due) {
      return;
    }
    self.after(effect.due - self.world_.loop.now(), [&daemon = self, effect] {
      const auto armed = daemon.timers_.find(effect.timer);
      if (armed != daemon.timers_.end() && armed->second == effect.due) {
        daemon.timers_.erase(armed);
        daemon.handle(controller::TimerFired{effect.timer});
      }
    });
  }
  void operator()(controller::CancelTimer& effect) const { self.timers_.erase(effect.timer); }
  void operator()(controller::StoreCib& effect) const {
    self.next_write_ = std::move(effect);
    self.write_next();
  }
  void operator()(controller::Reply& effect) const {
    if (const auto request = self.requests_.extract(effect.request)) {
      request.mapped()(effect);
    } else {
      self.world_.oracle.report("recovery", self.node_.name + " answers a request twice");
    }
  }
  void operator()(controller::Left& effect) const {
    if (effect.watchdog_withdrawn) {
      self.node_.disarm_watchdog();
      self.node_.had_quorum = false;
    }
    self.leave();
    if (effect.was_fenced) {
      self.world_.loop.after(Duration{10}, [&world = self.world_, &node = self.node_] {
        if (!node.is_enabled()) {
          world.corosync.stop(node.id);
        }
      });
    }
  }
  void operator()(controller::ResetHost& /*effect*/) const {
    self.world_.oracle.on_fenced(self.node_);
    self.leaving_ = true;
    self.world_.loop.after(Duration{0}, [&node = self.node_] { node.reset(); });
  }
  void operator()(controller::Note& effect) const {
    if (std::string_view(effect.event) == "action_lost") {
      self.world_.oracle.on_unanswered(effect.fields.front().second);
    }
    if (self.world_.options.trace) {
      self.world_.trace("{}: {} {}", self.node_.name, effect.message, render_fields(effect.fields));
    }
  }
  void operator()(controller::Observed& effect) const {
    if (const auto* ended = std::get_if<model::observed::ActionEnded>(&effect.what)) {
      self.world_.oracle.on_recorded(ended->result);
    }
  }
  void operator()(const controller::ValuesChanged&) const {}
  void operator()(controller::SaveRestartRecord& effect) const {
    if (controller::supports(self.level_, controller::Feature::seamless_restart)) {
      self.node_.restart_record = std::move(effect.record);
    }
  }
  void operator()(controller::ComputePlan& effect) const {
    self.after(self.world_.random.milliseconds(0, self.world_.scenario.number("plan-time", 0)),
               [&daemon = self, effect] {
                 effect.compute();
                 daemon.handle(controller::PlanComputed{effect.number});
               });
  }
  /// Compacting costs much time and must change nothing, so few scenarios do it.
  void operator()(controller::Settled& /*effect*/) const {
    if (self.world_.scenario.has("compact")) {
      self.controller_->rest();
    }
  }
  void operator()(controller::OpenLink& effect) const {
    self.world_.links.open(self.node_, effect);
  }
  void operator()(controller::SendOnLink& effect) const {
    self.world_.links.send(self.node_, effect.link, effect.frame);
  }
  void operator()(controller::CloseLink& effect) const {
    self.world_.links.close(self.node_, effect.link);
  }
  void operator()(controller::BeatLinks& /*effect*/) const { self.world_.links.beat(self.node_); }
  /// These effects change nothing in the simulated world.
  void operator()(controller::Relayed& /*effect*/) const {}
  void operator()(controller::EndWatch& /*effect*/) const {}
  void operator()(controller::KeepAside& /*effect*/) const {}

  void operator()(controller::Condition& /*effect*/) const {}
  void operator()(controller::Happened& /*effect*/) const {}
};

Daemon::Daemon(World& world, Node& node)
    : world_(world), node_(node), level_(node.level), executor_(world, node) {
  if (node.is_remote()) {
    start_as_remote();
    return;
  }
  connect();
  tick();
  if (has_watchdog(world_.scenario)) {
    node_.feed_watchdog();
    feed_watchdog();
  }
}

void Daemon::start_as_remote() {
  const bool has_device = has_watchdog(world_.scenario) && node_.id >= kFirstRemoteNode;
  remote_.emplace(remote::RemoteController::Host{
      .boot = std::to_string(node_.boots()),
      .life = std::to_string(world_.loop.callbacks_run()),
      .started = [this] { return executor_.started().resources; },
      .watchdog = has_device ? kWatchdogTimeout : std::chrono::seconds(0),
      .relies_on_watchdog = node_.had_quorum});
  handle(controller::Restarted{node_.restart_record.value_or("")});
  if (has_device) {
    feed_remote_watchdog();
  }
}

void Daemon::feed_remote_watchdog() {
  if (!remote_->relies_on_watchdog() || remote_->may_feed_watchdog(world_.loop.now())) {
    node_.feed_watchdog();
  }
  after(kFeedInterval, [this] { feed_remote_watchdog(); });
}

void Daemon::after(Duration delay, std::function<void()> callback) {
  world_.loop.after(delay, while_alive_([this, callback = std::move(callback)]() mutable {
                      if (hangs_since_) {
                        backlog_.push_back(std::move(callback));
                      } else if (!leaving_) {
                        callback();
                      }
                    }));
}

void Daemon::after_in_agent(Duration delay, std::function<void()> callback) {
  world_.loop.after(delay, while_alive_(std::move(callback)));
}

void Daemon::handle(const controller::Event& event) {
  if (remote_ && !leaving_) {
    for (controller::Effect& effect : remote_->handle(event, node_.clock())) {
      node_.had_quorum = remote_->relies_on_watchdog();
      std::visit(Performer{*this}, effect);
    }
  }
  if (!controller_ || leaving_) {
    return;
  }
  for (controller::Effect& effect : controller_->handle(event, node_.clock())) {
    std::visit(Performer{*this}, effect);
  }
}

void Daemon::connect() {
  after(world_.random.milliseconds(10, 600), [this] {
    if (life_ == 0) {
      world_.corosync.join_group(node_.id);
    }
  });
}

void Daemon::deliver(std::uint64_t life, controller::Event event) {
  if (life == 0 || life != life_) {
    return;
  }
  const TimePoint now = world_.loop.now();
  last_delivery_ = std::max(last_delivery_, now + world_.random.milliseconds(0, 3));
  after(last_delivery_ - now, [this, event = std::move(event)] {
    if (const auto* changed = std::get_if<controller::ViewChanged>(&event)) {
      on_view(changed->view);
      return;
    }
    quorate_ = quorate_ && !std::holds_alternative<controller::Disconnected>(event);
    handle(event);
  });
}

void Daemon::corosync_died() {
  deliver(life_, controller::Disconnected{"corosync crashed", kFailureDetection});
  life_ = 0;
}

void Daemon::tick() {
  after(has_watchdog(world_.scenario) ? kFeedInterval : kTickInterval, [this] {
    handle(controller::Tick{});
    tick();
  });
}

void Daemon::create_controller() {
  const std::string& text = node_.stored_cib;
  controller_.emplace(model::Node{node_.id, node_.name},
                      text.empty() ? cib::Document() : *cib::Document::parse(text, node_.name),
                      formatted("{}-{}", node_.name, life_), world_.plans.planner(), level_,
                      cib::accepted_in(text));
  if (world_.scenario.has("plan-time")) {
    controller_->plan_in_background(0);
  }
  if (node_.is_store_damaged) {
    handle(controller::StoreLost{});
  }
  const std::optional<std::string>& record = node_.restart_record;
  if (record ? !record->empty() : !executor_.started().resources.empty()) {
    handle(controller::Restarted{record.value_or("")});
  }
  handle(executor_.started());
}

void Daemon::on_view(const model::View& view) {
  const bool is_first = !controller_;
  if (is_first) {
    create_controller();
  }
  quorate_ = view.quorate;
  node_.had_quorum = node_.had_quorum || quorate_;
  handle(controller::ViewChanged{view});
  if (is_first) {
    handle(controller::AttributeSet{
        {.name = "#version", .value = std::to_string(level_), .is_private = true}});
  }
  const bool counts = has_watchdog(world_.scenario) && !fencing::watchdog_obstacle(view);
  if (std::exchange(watchdog_counts_, counts) != counts) {
    handle(controller::AttributeSet{
        {.name = fencing::kWatchdogAttribute,
         .value =
             counts ? std::optional(std::to_string(kWatchdogTimeout.count())) : std::nullopt}});
  }
  world_.announce("view", node_.id);
}

void Daemon::run(const model::ActionRequest& request) {
  const int changes = request.action == "monitor" ? 0 : 1;
  changing_actions_ += changes;
  world_.oracle.on_request(node_, request);
  executor_.run(request, [this, changes](model::ActionOutcome outcome) {
    changing_actions_ -= changes;
    handle(controller::OperationFinished{std::move(outcome)});
    if (handing_over_ && changing_actions_ == 0) {
      leave();
    }
  });
}

/// One write runs at a time, and only the newest waiting one follows it.
void Daemon::write_next() {
  if (writing_ || !next_write_) {
    return;
  }
  writing_ = true;
  world_.announce("write", node_.id);
  const Duration stall = std::max(node_.end_of(Fault::disk_hang) - world_.loop.now(), Duration{0});
  after(stall + world_.random.milliseconds(2, 40), [this, write = *next_write_] {
    std::optional<Error> error;
    if (node_.suffers(Fault::disk_full)) {
      error = fail(Errc::unavailable, "No space left on device");
    } else {
      node_.stored_cib = write.text;
      node_.is_store_damaged = false;
    }
    world_.trace("{} {} {}", node_.name, error ? "fails to store" : "stores", write.version.text());
    writing_ = false;
    write_next();
    handle(controller::CibStored{write.version, error});
  });
  next_write_.reset();
}

void Daemon::feed_watchdog() {
  node_.has_settled_with_quorum =
      node_.has_settled_with_quorum || (quorate_ && controller_->info().idle);
  if (!node_.had_quorum ||
      (quorate_ && controller_->is_in_contact(world_.loop.now(), kFailureDetection))) {
    node_.feed_watchdog();
  }
  after(kFeedInterval, [this] { feed_watchdog(); });
}

void Daemon::hang() {
  const TimePoint since = hangs_since_.value_or(world_.loop.now());
  hangs_since_ = since;
  world_.loop.at(node_.end_of(Fault::daemon_hang), while_alive_([this] { resume(); }));
  world_.loop.at(since + kWatchdogSec, while_alive_([this, since] {
                   // systemd cannot kill a process that waits in the kernel.
                   if (hangs_since_ == since && !world_.scenario.has("unkillable")) {
                     node_.crash_daemon();
                   }
                 }));
}

void Daemon::resume() {
  if (!hangs_since_ || node_.suffers(Fault::daemon_hang)) {
    return;
  }
  const Duration lasted = world_.loop.now() - *hangs_since_;
  hangs_since_.reset();
  world_.trace("{}: mainstayd resumes", node_.name);
  if (lasted > kNoticedHang) {
    handle(controller::Resumed{});
  }
  for (const auto& callback : std::exchange(backlog_, {})) {
    if (!leaving_) {
      callback();
    }
  }
}

void Daemon::shut_down() {
  after(Duration{0}, [this] {
    handing_over_ = false;
    world_.announce("shutdown", node_.id);
    for (const model::ActionRequest& request : std::exchange(postponed_, {})) {
      run(request);
    }
    if (controller_ || remote_) {
      handle(controller::ShutdownRequested{});
    } else {
      leave();
    }
  });
}

void Daemon::restart() {
  if (std::exchange(restarting_, true)) {
    return;
  }
  after(Duration{0}, [this] {
    // The first release stops its resources for a restart.
    handing_over_ = remote_ || (level_ > 0 && controller_ && controller_->info().may_restart);
    if (!handing_over_) {
      shut_down();
    } else if (changing_actions_ == 0) {
      leave();
    }
  });
}

void Daemon::leave() {
  if (handing_over_ && !remote_) {
    handle(controller::HandingOver{});
  }
  if (std::exchange(leaving_, true)) {
    return;
  }
  const bool expects_migration =
      controller_
          ? controller_->expects_migration()
          : !controller::decode_restart_record(node_.restart_record.value_or("")).arriving.empty();
  if (executor_.started().resources.empty() && !expects_migration) {
    node_.disarm_watchdog();
    node_.had_quorum = false;
  }
  world_.loop.after(Duration{0}, while_alive_([&node = node_] { node.daemon_exited(); }));
}

}  // namespace mainstay::generated
