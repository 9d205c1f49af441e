// SPDX-License-Identifier: Apache-2.0
// One machine: its true state, its power, its watchdog device, and what systemd does on it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/world/daemon.h"
#include "tests/simulation/world/disk.h"
#include "tests/simulation/world/watchdog_device.h"

namespace mainstay::simulation {

class AgentHost;
class Helper;
struct World;

inline constexpr const char* kStateDirectory = "/var/lib/mainstay";
inline constexpr const char* kStoreDirectory = "/var/lib/mainstay/cib";
inline constexpr const char* kRunDirectory = "/run/mainstay";

/// Faults that last until a given time.
enum class Fault : std::uint8_t {
  power_loss,
  daemon_down,
  daemon_hang,
  corosync_down,
  corosync_hang,
  disk_full,
  disk_hang,
  disk_error,
  scheduler_slow,
  agent_error,
  agent_hang,
  agent_missing,
  agent_exit,  ///< The subject is ACTION:RESOURCE, and the value is the exit code.
  agent_slow,
  monitor_slow,
  agent_score,      ///< The value is the score that the promotable resource sets in either role.
  agent_scoreless,  ///< The promotable resource sets no score, except that a stop removes it.
  link_down,
  replication_broken,
  storage_missing,
  service_fragile,
  service_bound,
  device_error,
  device_hang,
  // These belong to the target of a fencing operation. The subject is the device.
  fence_error,
  fence_lie,
  fence_miswired,
  fence_unanswered,
  fence_late,
  fence_slow,
  unreachable,  ///< Of a remote node; the subject is a cluster node.
  wrong_key,
};

/// An entry of Node::switched_off that no fence device clears.
inline constexpr const char* kBrokenHardware = "hardware";

/// A resource is active from the beginning of its start until the end of a successful stop.
struct Service {
  TimePoint ready;  ///< A monitor reports "not running" before this time.
  bool promoted = false;
};

class Node {
 public:
  Node(World& world, NodeId number);

  /// Faults of one kind may overlap. `subject` is a resource or device; empty means all.
  void inject(Fault fault, Duration duration, const std::string& subject = {}, int value = 0);
  /// Ends all faults of this node.
  void heal();
  /// The value with which the fault was injected, while it lasts. Times are in milliseconds.
  std::optional<int> value_of(Fault fault, const std::string& subject) const;
  bool suffers(Fault fault, const std::string& subject = {}) const;
  TimePoint end_of(Fault fault, const std::string& subject = {}) const;

  bool is_up() const { return up_; }
  bool is_remote() const { return id >= kGuestNode; }
  /// The machine that runs the container of this guest; otherwise null.
  const Node* host() const;
  std::uint64_t boots() const { return boots_; }
  bool reaches_data() const;
  /// Whether its mainstayd has left the cluster and is stopping the node's resources by itself.
  bool is_alone() const;
  Now clock() const;
  /// Null unless mainstayd runs and has had a view.
  const controller::Controller* controller() const {
    return daemon ? daemon->controller() : nullptr;
  }
  int next_pid() { return ++last_pid_; }

  /// The configuration that no power cut can take away. Empty if there is none.
  const std::string& stored_cib() const;
  bool is_store_damaged() const;
  /// Replaces the content of every file of the store. Empty text removes the files.
  void overwrite_store(std::string_view text);
  void damage_store();

  /// Call after `switched_off` or a power loss has changed.
  void update_power();
  /// Restores the power, and boots without the usual delay.
  void power_on();
  void boot();
  void reset();

  /// `systemctl start mainstayd`, which also starts corosync.
  void start_cluster();
  void stop_daemon();
  void restart_daemon();
  void crash_daemon();
  /// The daemon has exited with status 0.
  void daemon_exited();
  bool is_restarting() const { return is_restarting_ && wanted_; }
  bool is_terminating() const { return is_terminating_ && daemon; }
  bool is_enabled() const { return wanted_; }
  /// What `systemctl list-jobs` prints.
  std::string jobs() const;

  /// A fault or a restart may hide the node's state from the cluster for this long.
  void disturb_for(Duration duration);

  const NodeId id;
  const std::string name;
  Disk disk;
  WatchdogDevice watchdog;
  std::vector<AgentHost*> agent_hosts;
  Helper* corosync_helper = nullptr;
  bool is_writing = false;  ///< mainstay-cib-writer runs, and holds the lock of the store.
  std::unique_ptr<Daemon> daemon;
  std::map<std::string, Service> services;
  std::set<std::string> switched_off;  ///< The fence devices that have cut this node off.
  bool cut_off_since_boot = false;     ///< A fabric device has done so, and none has undone it.
  TimePoint cut_off_at;                ///< The minimum if a partition without quorum has done it.
  TimePoint daemon_started_at;
  bool deserves_fencing =
      false;              ///< A stop, or a monitor with on-fail=fence, failed since the boot.
  NodeSet know_watchdog;  ///< These nodes have had the time to learn of its watchdog.
  bool has_promotion_score = false;  ///< An agent has set it since the node last left the cluster.
  TimePoint disturbed_until;
  Duration clock_skew{0};
  std::chrono::hours time_zone{0};
  int level;  ///< The protocol level of the installed release.

 private:
  struct Injected {
    TimePoint end;
    int value = 0;
  };

  bool has_power() const;
  void halt();
  void start_units();
  void terminate_daemon();
  void end_daemon();

  World& world_;
  std::map<std::pair<Fault, std::string>, Injected> faults_;
  bool up_ = false;
  bool wanted_ = false;  ///< systemd keeps mainstayd running.
  std::uint64_t boots_ = 0;
  int last_pid_ = 0;
  bool is_terminating_ = false;  ///< The daemon has received its SIGTERM.
  bool is_restarting_ = false;
};

}  // namespace mainstay::simulation
