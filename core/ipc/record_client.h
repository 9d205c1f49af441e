// SPDX-License-Identifier: Apache-2.0
// Reads and writes the record of a resource, for the agent host and for scripts.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

struct RecordSource {
  std::string socket = kDefaultSocket;
  /// Of `mainstay agent test`. The records are then files beside it, in a cluster of one node.
  std::string cib_file = {};

  /// From MAINSTAY_SOCKET and CIB_file.
  static RecordSource of_environment();
};

/// Errors: those of DaemonClient.
Result<model::RecordView> read_record(const RecordSource& source, const std::string& resource,
                                      Duration patience);

/// Returns the new version when it is durable. Errors: see WriteRecord; Errc::timed_out.
Result<std::string> write_record(const RecordSource& source, const WriteRecord& write,
                                 Duration patience);

}  // namespace mainstay::ipc
