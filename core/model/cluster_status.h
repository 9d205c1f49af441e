// SPDX-License-Identifier: Apache-2.0
// The state of a cluster that is not in the CIB, as one node sees it.
#pragma once

#include <string>
#include <vector>

#include "core/model/attribute.h"
#include "core/model/view.h"

namespace mainstay::model {

struct ClusterStatus {
  Node self;
  bool connected = false;  ///< a view was given and not lost
  bool synced = false;     ///< the CIB here is the cluster's
  View view;
  std::string dc;                      ///< name; empty while none is agreed
  bool idle = false;                   ///< nothing is planned or in flight
  std::vector<std::string> in_flight;  ///< "start VIP on node1"
  /// Decisions of the last plan that cannot be carried out, full sentences.
  std::vector<std::string> blocked;
  /// The actions that wait for others although the scheduler does not order them, and why.
  std::vector<std::string> waiting = {};
  PrivateAttributes private_attributes;
  /// corosync has stopped delivering messages, so everything here may be out of date.
  bool stale = false;
  bool is_device_silent = false;  ///< A quorum device is configured, but gives this node no vote.
  bool has_had_quorum = false;    ///< with this configuration or an earlier one
  std::vector<std::string> too_old = {};  ///< nodes whose daemon runs, but cannot join
};

}  // namespace mainstay::model
