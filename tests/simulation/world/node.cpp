// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/node.h"

#include <algorithm>
#include <cerrno>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kRestartSec{1'000};  ///< From mainstayd.service.
constexpr Duration kEpoch{1'700'000'000'000};

constexpr std::string_view kDamagedFile = "<cib";

std::string store_path(const std::string& file) {
  return formatted("{}/{}", kStoreDirectory, file);
}

int installed_level(const World& world, NodeId id) {
  const Scenario& scenario = world.scenario;
  const bool is_old = scenario.has("old-level") && id >= scenario.number("old-from", 1) &&
                      id <= node_count(scenario);
  return is_old ? static_cast<int>(scenario.number("old-level", 0)) : world.options.level;
}

}  // namespace

Node::Node(World& world, NodeId number)
    : id(number),
      name(node_name(number)),
      watchdog(world, *this),
      level(installed_level(world, number)),
      world_(world) {
  disk.install(store_path("cib.xml"), "");
  overwrite_store("");
  disk.clock = [this] { return clock().wall; };
  disk.read_error = [this] {
    return suffers(Fault::disk_error) && world_.random.percent(10) ? EIO : 0;
  };
  disk.write_error = [this] { return suffers(Fault::disk_full) ? ENOSPC : disk.read_error(); };
  disk.has_program = [this](const std::string& path) {
    return path.starts_with("/usr/") &&
           !suffers(Fault::agent_missing, path.substr(path.rfind('/') + 1));
  };
}

const std::string& Node::stored_cib() const {
  return disk.synced_content(store_path("cib.xml"));
}

bool Node::is_store_damaged() const {
  return stored_cib() == kDamagedFile;
}

void Node::overwrite_store(std::string_view text) {
  const auto faults = std::exchange(faults_, {});
  for (const std::string& file : disk.list(kStoreDirectory).value_or({})) {
    if (file.ends_with(".xml") || file.starts_with("records")) {
      text.empty() ? disk.remove(store_path(file)) : disk.install(store_path(file), text);
    }
  }
  MAINSTAY_CHECK(disk.sync_directory(kStoreDirectory));
  faults_ = faults;
}

void Node::damage_store() {
  overwrite_store(kDamagedFile);
}

void Node::inject(Fault fault, Duration duration, const std::string& subject, int value) {
  Injected& injected = faults_[{fault, subject}];
  injected = {std::max(injected.end, world_.loop.now() + duration), value};
}

void Node::heal() {
  faults_.clear();
  update_power();
  if (daemon) {
    daemon->loop().resume();
  }
  start_units();
}

std::optional<int> Node::value_of(Fault fault, const std::string& subject) const {
  const auto found = faults_.find({fault, subject});
  const bool lasts = found != faults_.end() && world_.loop.now() < found->second.end;
  return lasts ? std::optional(found->second.value) : std::nullopt;
}

TimePoint Node::end_of(Fault fault, const std::string& subject) const {
  TimePoint last;
  for (const auto& [key, injected] : faults_) {
    if (key.first == fault && (key.second.empty() || key.second == subject)) {
      last = std::max(last, injected.end);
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
  return {.steady = now,
          .wall = WallTime{kEpoch + now.time_since_epoch() + clock_skew},
          .offset = time_zone};
}

/// The machine has two power supplies, one on each PDU. Every other power device cuts both.
bool Node::has_power() const {
  if (!container_of(id).empty()) {
    return host() != nullptr;
  }
  const auto cuts_power = [](const std::string& device) {
    return !device.starts_with("pdu-") && !device.starts_with("san-");
  };
  return !suffers(Fault::power_loss) && std::ranges::none_of(switched_off, cuts_power) &&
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

void Node::power_on() {
  switched_off.clear();
  if (!up_) {
    boot();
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
  world_.causes.on_membership_change();
  watchdog.disarm();
  if (!is_remote()) {
    world_.corosync.kill(id);
  }
  world_.links.close_all(*this, id == kReplicaNode);
  daemon.reset();
  is_writing = false;
  disk.lose_power([this](std::size_t count) {
    return world_.random.between(0, static_cast<std::uint32_t>(count - 1));
  });
  world_.update_guests();
}

void Node::boot() {
  world_.trace("{} boots", name);
  ++boots_;
  up_ = true;
  cut_off_since_boot = deserves_fencing = false;
  // After a reboot, the same programs often receive the same process IDs.
  last_pid_ =
      world_.random.percent(50) ? 500 : static_cast<int>(world_.random.between(501, 30'000));
  wanted_ = false;
  std::erase_if(faults_, [](const auto& entry) {
    const Fault fault = entry.first.first;
    return fault == Fault::daemon_hang || fault == Fault::corosync_hang;
  });
  disk.install("/proc/sys/kernel/random/boot_id", std::to_string(boots_));
  MAINSTAY_CHECK(disk.make_directory(kRunDirectory, 0));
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
  if (!daemon && !suffers(Fault::daemon_down) && !is_writing) {
    world_.trace("{} starts mainstayd", name);
    disturb_for(kRestartSec);
    daemon_started_at = world_.loop.now();
    if (!is_remote() && !world_.so_far.steps.empty() &&
        std::ranges::all_of(world_.nodes, [](const Node& node) { return !node.daemon; })) {
      world_.has_started_again = true;
    }
    is_terminating_ = is_restarting_ = false;
    daemon = std::make_unique<Daemon>(world_, *this);
    daemon->start();
  }
  if (!daemon || (!is_remote() && !world_.corosync.is_running(id))) {
    world_.loop.after(is_writing ? Duration{20} : kRestartSec, [this] { start_units(); });
  }
}

void Node::stop_daemon() {
  wanted_ = false;
  terminate_daemon();
}

void Node::restart_daemon() {
  if (daemon && wanted_) {
    is_restarting_ = true;
    terminate_daemon();
  }
}

/// systemd sends one signal. A later stop only replaces the job.
void Node::terminate_daemon() {
  if (daemon && !std::exchange(is_terminating_, true)) {
    daemon->terminate();
  }
}

std::string Node::jobs() const {
  const bool restarts = is_restarting_ && wanted_ && daemon;
  return formatted("1 {}.service {} running\n", is_remote() ? "mainstay-remoted" : "mainstayd",
                   restarts ? "restart" : "stop");
}

void Node::end_daemon() {
  world_.links.close_all(*this, true);
  daemon.reset();
  std::erase_if(faults_, [](const auto& entry) { return entry.first.first == Fault::daemon_hang; });
}

void Node::crash_daemon() {
  if (daemon) {
    world_.trace("{}: mainstayd crashes", name);
    if (daemon->loop().hangs()) {
      world_.actions.on_results_lost(id, daemon->loop().hung_since());
    }
    end_daemon();
    world_.loop.after(kRestartSec, [this] { start_units(); });
  }
}

void Node::daemon_exited() {
  world_.trace("{}: mainstayd exits", name);
  wanted_ = wanted_ && is_restarting_;
  end_daemon();
  world_.loop.after(world_.random.milliseconds(20, 300), [this] { start_units(); });
}

void Node::disturb_for(Duration duration) {
  disturbed_until = std::max(disturbed_until, world_.loop.now() + duration);
}

}  // namespace mainstay::simulation
