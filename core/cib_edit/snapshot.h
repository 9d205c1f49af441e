// SPDX-License-Identifier: Apache-2.0
// The state that a command reads when it begins.
#pragma once

#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/ipc/protocol.h"

namespace mainstay::cib_edit {

struct Snapshot {
  cib::Document cib;
  std::optional<ipc::ClusterStatus> cluster = {};  ///< nothing: the CIB is a file's
  std::string host = {};                           ///< the node that was queried
  LocalTime now = {};
  bool is_partial = false;  ///< ACLs hide a part of the CIB from this user
  std::string stamp = {};   ///< of a file when it was read
};

/// The time of the snapshot. A file may record it, so that the failures and rules of that time are
/// explained.
LocalTime moment_of(const Snapshot& snapshot);

/// From the daemon, or derived from a file.
ipc::ClusterStatus cluster_of(const Snapshot& snapshot);

/// The node that is meant where none is named.
inline const std::string& local_node(const Snapshot& snapshot) {
  return snapshot.cluster ? snapshot.cluster->self.name : snapshot.host;
}

}  // namespace mainstay::cib_edit
