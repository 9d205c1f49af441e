// SPDX-License-Identifier: Apache-2.0
// Lets only one command at a time change corosync.conf or the other files of a cluster's nodes.
// Each such command edits a copy and sends it to all nodes, so two of them would lose a change.
#pragma once

#include <string>

#include "core/base/unique_fd.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {

class HostsLock {
 public:
  /// Create it before reading corosync.conf.
  HostsLock();

  /// Takes this host's lock, runs the checks, and tests the locks of the hosts. Returns false after
  /// printing an error: a check has failed, another such command is running, or corosync.conf has
  /// changed since it was read.
  bool acquire(const Strings& hosts, Procedure checks = {}, Way way = Way::automatic);

 private:
  Status lock(const std::string& token);

  std::string corosync_conf_;
  UniqueFd lock_;
};

}  // namespace mainstay::cli
