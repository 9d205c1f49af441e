// SPDX-License-Identifier: Apache-2.0
// One machine: its true state, its power, its watchdog device, and what systemd does on it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"
#include "tests/simulation/generated/daemon.h"
#include "tests/simulation/generated/scenario.h"

namespace mainstay::generated {

struct World;

/// Faults that last until a given time.
enum class Fault : std::uint8_t {
  power_loss,
  daemon_down,
  daemon_hang,
  corosync_down,
  corosync_hang,
  disk_full,
  disk_hang,
  agent_error,
  agent_hang,
  agent_missing,
  device_error,
  device_hang,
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
  void inject(Fault fault, Duration duration, const std::string& subject = {});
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
  std::string run_directory() const;

  /// Call after `switched_off` or a power loss has changed.
  void update_power();
  void boot();
  void reset();

  /// `systemctl start mainstayd`, which also starts corosync.
  void start_cluster();
  void stop_daemon();
  void restart_daemon();
  void crash_daemon();
  /// The daemon has exited with status 0.
  void daemon_exited();
  bool is_enabled() const { return wanted_; }

  /// A fault or a restart may hide the node's state from the cluster for this long.
  void disturb_for(Duration duration);

  void feed_watchdog();
  void disarm_watchdog() { watchdog_deadline_.reset(); }

  const NodeId id;
  const std::string name;
  std::unique_ptr<Daemon> daemon;
  std::map<std::string, Service> services;
  std::set<std::string> switched_off;  ///< The fence devices that have cut this node off.
  bool cut_off_since_boot = false;     ///< A fabric device has done so, and none has undone it.
  TimePoint cut_off_at;                ///< The minimum if a partition without quorum has done it.
  TimePoint daemon_started_at;
  bool deserves_fencing =
      false;  ///< A stop, or a monitor with on-fail=fence, failed since the boot.
  bool has_settled_with_quorum = false;  ///< The cluster has had the time to learn of its watchdog.
  bool has_promotion_score = false;  ///< An agent has set it since the node last left the cluster.
  TimePoint disturbed_until;
  std::string stored_cib;
  bool is_store_damaged = false;  ///< Until the next successful write.
  Duration clock_skew{0};
  int level;                                  ///< The protocol level of the installed release.
  bool had_quorum = false;                    ///< The watchdog's record in /run.
  std::optional<std::string> restart_record;  ///< The controller's record in /run.

 private:
  bool has_power() const;
  void halt();
  void start_units();
  void end_daemon();

  World& world_;
  std::map<std::pair<Fault, std::string>, TimePoint> faults_;
  bool up_ = false;
  bool wanted_ = false;  ///< systemd keeps mainstayd running.
  std::uint64_t boots_ = 0;
  std::optional<TimePoint> watchdog_deadline_;
};

}  // namespace mainstay::generated
