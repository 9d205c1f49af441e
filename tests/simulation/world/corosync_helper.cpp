// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/corosync_helper.h"

#include <utility>

#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

CorosyncHelper::CorosyncHelper(Place place, Listener listener)
    : Helper(place, std::move(listener)) {
  node().corosync_helper = this;
  after(world().random.milliseconds(5, 300), [this] { connect(); });
}

CorosyncHelper::~CorosyncHelper() {
  on_death();
}

void CorosyncHelper::on_death() {
  if (node().corosync_helper == this) {
    node().corosync_helper = nullptr;
  }
  relay_.reset();
  link_.reset();
}

void CorosyncHelper::connect() {
  Corosync& corosync = world().corosync;
  if (!corosync.is_running(node().id)) {
    follow(fail(Errc::unavailable, "corosync is not running"));
  } else if (!corosync.answers(node().id)) {
    after(Duration{50}, [this] { connect(); });  // Its libraries block.
  } else {
    link_ = std::make_unique<CpgClient>(
        corosync, membership::Process{node().id, static_cast<std::uint32_t>(pid())},
        [this] { turn_soon(); });
    relay_.emplace(*link_, [this](const membership::Frame& frame) { send_frame(frame); });
    follow(relay_->begin(world().loop.now()));
  }
}

void CorosyncHelper::receive(const std::string& bytes) {
  unread_ += bytes;
  turn_soon();
}

void CorosyncHelper::turn_soon() {
  if (!std::exchange(is_turn_due_, true)) {
    after(world().random.milliseconds(0, 1), [this] { turn(); });
  }
}

void CorosyncHelper::turn() {
  is_turn_due_ = false;
  if (!relay_) {
    return;
  }
  membership::Relay::Sources ready = relay_->awaited();
  // Quorum has its own connection, on which it may arrive after what CPG has sent later.
  ready.quorum = !ready.cpg || !link_->has_cpg() || world().random.percent(50);
  const std::string bytes = ready.daemon ? std::exchange(unread_, {}) : "";
  follow(relay_->turn(ready, bytes, world().loop.now()));
}

void CorosyncHelper::follow(const Status& status) {
  if (!status) {
    send_frame(membership::EndFrame{status.error()});
  }
  if (!status || relay_->has_left()) {
    end({.exit_status = 0});
    return;
  }
  const membership::Relay::Sources awaited = relay_->awaited();
  if (link_->has_quorum() || (awaited.cpg && link_->has_cpg()) ||
      (awaited.daemon && !unread_.empty())) {
    turn_soon();
  }
  if (const auto due = relay_->wakes_at(); std::exchange(wakes_at_, due) != due && due) {
    after(*due - world().loop.now(), [this] { turn_soon(); });
  }
}

void CorosyncHelper::send_frame(const membership::Frame& frame) {
  write(membership::encode(frame));
  if (const auto* view = std::get_if<membership::ViewFrame>(&frame)) {
    if (view->view.quorate && !world().corosync.had_quorum(node().id, view->view.ring_seq)) {
      world().oracle.report("split-brain", node().name + " has a quorum that corosync never gave");
    }
    world().loop.after(Duration{0},
                       [&world = world(), id = node().id] { world.announce("view", id); });
  }
}

}  // namespace mainstay::simulation
