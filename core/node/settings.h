// SPDX-License-Identifier: Apache-2.0
// The settings of a node, from its command line and mainstay.conf.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace mainstay::node {

/// automatic: corosync if /etc/corosync/corosync.conf describes a cluster, otherwise standalone.
enum class MembershipKind : std::uint8_t { automatic, corosync, standalone };

struct Settings {
  std::string version;  ///< of this release
  MembershipKind membership = MembershipKind::automatic;
  std::string node_name;                ///< applies if corosync.conf has none
  std::string state_dir;                ///< on disk
  std::string run_dir;                  ///< in memory; a reboot clears it
  std::string agent_dir;                ///< of the agent plugins
  std::string libexec_dir;              ///< of the helper programs
  std::string cgroup;                   ///< that systemd has delegated to this service; empty: none
  std::string watchdog;                 ///< the path of the device; empty: none
  std::uint32_t watchdog_timeout = 10;  ///< in seconds
  std::vector<std::string> warnings;    ///< about lines of mainstay.conf that have no effect

  std::string cib_dir() const { return state_dir + "/cib"; }
};

}  // namespace mainstay::node
