// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/node.h"

#include <algorithm>
#include <filesystem>

#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

constexpr Duration kRestartSec{1'000};  ///< From mainstayd.service.
constexpr Duration kEpoch{1'700'000'000'000};

int installed_level(const Scenario& scenario, NodeId id) {
  const bool is_old = scenario.has("old-level") && id >= scenario.number("old-from", 1) &&
                      id <= node_count(scenario);
  return is_old ? static_cast<int>(scenario.number("old-level", 0)) : controller::kLevel;
}

}  // namespace

Node::Node(World& world, NodeId number)
    : id(number),
      name(node_name(number)),
      level(installed_level(world.scenario, number)),
      world_(world) {}

void Node::inject(Fault fault, Duration duration, const std::string& subject) {
  TimePoint& end = faults_[{fault, subject}];
  end = std::max(end, world_.loop.now() + duration);
}

TimePoint Node::end_of(Fault fault, const std::string& subject) const {
  TimePoint last;
  for (const auto& [key, end] : faults_) {
    if (key.first == fault && (key.second.empty() || key.second == subject)) {
      last = std::max(last, end);
    }
  }
  return last;
}

bool Node::suffers(Fault fault, const std::string& subject) const {
  return world_.loop.now() < end_of(fault, subject);
}

const Node* Node::host() const {
  const std::string container = container_of(id);
  for (const Node* machine : world_.machines) {
    if (container.empty() || machine->services.contains(container)) {
      return container.empty() ? nullptr : machine;
    }
  }
  return nullptr;
}

bool Node::reaches_data() const {
  const Args paths = fabric_devices(world_.scenario);
  return paths.empty() || std::ranges::any_of(paths, [this](const std::string& path) {
           return !switched_off.contains(path);
         });
}

bool Node::is_alone() const {
  if (!daemon || daemon->controller() == nullptr) {
    return false;
  }
  const controller::ClusterInfo info = daemon->controller()->info();
  return !info.connected && !info.view.hosts.empty();
}

Now Node::clock() const {
  const TimePoint now = world_.loop.now();
  return {.steady = now, .wall = WallTime{kEpoch + now.time_since_epoch() + clock_skew}};
}

std::string Node::run_directory() const {
  return world_.options.run_directory + "/" + name;
}

/// The machine has two power supplies, one on each PDU.
bool Node::has_power() const {
  if (!container_of(id).empty()) {
    return host() != nullptr;
  }
  return !suffers(Fault::power_loss) && !switched_off.contains(kBrokenHardware) &&
         !switched_off.contains("ipmi") &&
         !(switched_off.contains("pdu-a") && switched_off.contains("pdu-b"));
}

void Node::update_power() {
  if (!has_power()) {
    halt();
  } else if (!up_) {
    const int speed = id == kReplicaNode ? 20 : 1;
    world_.loop.after(world_.random.milliseconds(4'000, 12'000) / speed, [this, boots = boots_] {
      if (boots == boots_) {
        boot();
      }
    });
  }
}

void Node::reset() {
  halt();
  update_power();
}

void Node::halt() {
  ++boots_;
  if (!std::exchange(up_, false)) {
    return;
  }
  world_.trace("{} is down", name);
  services.clear();
  world_.actions.on_daemon_ended(id);
  world_.causes.on_membership_change();
  disarm_watchdog();
  if (!is_remote()) {
    world_.corosync.kill(id);
  }
  world_.links.close_all(*this, id == kReplicaNode);
  daemon.reset();
  world_.update_guests();
}

void Node::boot() {
  world_.trace("{} boots", name);
  ++boots_;
  up_ = true;
  had_quorum = cut_off_since_boot = deserves_fencing = false;
  restart_record.reset();
  wanted_ = false;
  std::erase_if(faults_, [](const auto& entry) {
    const Fault fault = entry.first.first;
    return fault == Fault::daemon_hang || fault == Fault::corosync_hang;
  });
  std::filesystem::remove_all(run_directory());
  start_cluster();
}

void Node::start_cluster() {
  if (up_ && (is_remote() || world_.corosync.is_listed(id))) {
    if (!std::exchange(wanted_, true)) {
      world_.causes.on_membership_change();
      has_promotion_score = false;
    }
    start_units();
  }
}

/// Tries again for as long as a fault keeps one of the two units from starting.
void Node::start_units() {
  if (!up_ || !wanted_) {
    return;
  }
  if (!is_remote() && !suffers(Fault::corosync_down)) {
    world_.corosync.start(id);
  }
  if (!daemon && !suffers(Fault::daemon_down)) {
    world_.trace("{} starts mainstayd", name);
    disturb_for(kRestartSec);
    daemon_started_at = world_.loop.now();
    daemon = std::make_unique<Daemon>(world_, *this);
  }
  if (!daemon || (!is_remote() && !world_.corosync.is_running(id))) {
    world_.loop.after(kRestartSec, [this] { start_units(); });
  }
}

void Node::stop_daemon() {
  wanted_ = false;
  if (daemon) {
    daemon->shut_down();
  }
}

void Node::restart_daemon() {
  if (daemon && wanted_) {
    daemon->restart();
  }
}

void Node::end_daemon() {
  if (!is_remote()) {
    world_.corosync.leave_group(id);
  }
  world_.links.close_all(*this, true);
  world_.actions.on_daemon_ended(id);
  has_promotion_score =
      has_promotion_score &&
      controller::supports(daemon->level(), controller::Feature::seamless_restart);
  daemon.reset();
  std::erase_if(faults_, [](const auto& entry) { return entry.first.first == Fault::daemon_hang; });
}

void Node::crash_daemon() {
  if (daemon) {
    world_.trace("{}: mainstayd crashes", name);
    end_daemon();
    world_.loop.after(kRestartSec, [this] { start_units(); });
  }
}

void Node::daemon_exited() {
  world_.trace("{}: mainstayd exits", name);
  wanted_ = wanted_ && daemon->is_restarting();
  end_daemon();
  world_.loop.after(world_.random.milliseconds(20, 300), [this] { start_units(); });
}

void Node::disturb_for(Duration duration) {
  disturbed_until = std::max(disturbed_until, world_.loop.now() + duration);
}

void Node::feed_watchdog() {
  const TimePoint deadline = world_.loop.now() + kWatchdogTimeout;
  watchdog_deadline_ = deadline;
  world_.loop.at(deadline, [this, deadline] {
    if (watchdog_deadline_ == deadline) {
      world_.trace("{} is reset by its watchdog", name);
      world_.oracle.on_fenced(*this);
      reset();
    }
  });
}

}  // namespace mainstay::generated
