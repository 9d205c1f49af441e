// SPDX-License-Identifier: Apache-2.0
// The state that an earlier mainstayd of this boot has left in the run directory.
#pragma once

#include <optional>
#include <string>

#include "core/controller/event.h"

namespace mainstay::daemon {

std::string restart_record_path(const std::string& run_dir);

/// Whether a live migration may have brought a resource here since the last daemon exited.
bool expected_migration(const std::string& run_dir);

/// Returns none if no daemon ran on this boot, or if the last one left the cluster.
/// `has_started`: the executor has records of started resources.
///
/// 0.2.0 writes no restart record, so the package saves that daemon's CIB as `upgrade-cib.xml`
/// before it restarts the daemon. This function converts that file into a restart record.
std::optional<controller::Restarted> read_predecessor(const std::string& run_dir,
                                                      const std::string& node, bool has_started);

}  // namespace mainstay::daemon
