// SPDX-License-Identifier: Apache-2.0
// What a command knows when it begins.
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
  std::string host = {};                           ///< where it was asked
  LocalTime now = {};
};

/// When the cluster was as it is shown. A file may say so: the failures and rules of then are
/// explained.
LocalTime moment_of(const Snapshot& snapshot);

/// A file says itself what the daemon says of a cluster.
ipc::ClusterStatus cluster_of(const Snapshot& snapshot);

/// The node that is meant where none is named.
inline const std::string& local_node(const Snapshot& snapshot) {
  return snapshot.cluster ? snapshot.cluster->self.name : snapshot.host;
}

}  // namespace mainstay::cib_edit
