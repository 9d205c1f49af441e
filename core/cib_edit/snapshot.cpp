// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/snapshot.h"

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cib_edit {

LocalTime moment_of(const Snapshot& snapshot) {
  const auto written =
      snapshot.cluster ? std::nullopt : scheduler::execution_date(snapshot.cib.root());
  return written ? in_local_zone(*written) : snapshot.now;
}

ipc::ClusterStatus cluster_of(const Snapshot& snapshot) {
  if (snapshot.cluster) {
    return *snapshot.cluster;
  }
  ipc::ClusterStatus reported;
  const std::string stack = property(snapshot.cib, "cluster-infrastructure");
  reported.membership = stack.empty() ? "unknown" : stack;
  reported.daemon_version = property(snapshot.cib, "dc-version");
  reported.view.quorate = snapshot.cib.attribute("have-quorum") == "1";
  reported.connected = reported.synced = true;
  return reported;
}

}  // namespace mainstay::cib_edit
