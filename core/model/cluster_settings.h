// SPDX-License-Identifier: Apache-2.0
// The cluster properties as typed values. core/cib/options.cpp has their defaults and descriptions.
#pragma once

#include <cstddef>
#include <string>

#include "core/base/time.h"
#include "core/model/policies.h"

namespace mainstay::model {

struct ClusterSettings {
  bool fencing_enabled = true;
  bool symmetric = true;
  bool maintenance_mode = false;
  bool start_failure_is_fatal = true;
  bool startup_fencing = true;
  bool fence_remote_without_quorum = false;
  bool stop_all_resources = false;
  bool stop_removed_resources = true;
  bool cancel_removed_actions = true;
  bool concurrent_fencing = true;
  bool startup_probes = true;
  bool shutdown_lock = false;
  bool self_healing = false;
  bool enable_acl = false;
  bool panics_when_fenced = false;
  QuorumPolicy quorum_policy = QuorumPolicy::stop;  ///< never `fence` if fencing is disabled
  std::string fencing_action = "reboot";            ///< or "off"
  std::string placement_strategy = "default";
  std::string cluster_name;
  std::string health_strategy;
  int health_base = 0;
  int health_red = 0;
  int health_yellow = 0;
  int health_green = 0;
  // A limit of 0 selects the built-in behavior.
  std::size_t batch_limit = 0;
  std::size_t node_action_limit = 0;
  std::size_t migration_limit = 0;
  std::size_t load_threshold = 0;  ///< percent
  std::size_t fencing_max_attempts = 0;
  Duration fencing_timeout{60'000};
  Duration watchdog_timeout{0};
  Duration priority_fencing_delay{0};
  Duration node_pending_timeout{0};
  Duration shutdown_lock_limit{0};
  Duration shutdown_escalation{0};
  Duration cluster_delay{0};
  Duration recheck_interval{0};
  Duration transition_delay{0};
  Duration dc_deadtime{0};
  Duration lost_daemon_timeout{0};

  bool ignores_quorum() const { return quorum_policy == QuorumPolicy::ignore; }
  bool stops_without_quorum() const {
    return !ignores_quorum() && quorum_policy != QuorumPolicy::freeze;
  }
  /// Whether a node that the cluster has not seen is unclean.
  bool fences_at_startup() const { return fencing_enabled && startup_fencing; }

  bool operator==(const ClusterSettings&) const = default;
};

}  // namespace mainstay::model
