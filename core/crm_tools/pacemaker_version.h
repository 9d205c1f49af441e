// SPDX-License-Identifier: Apache-2.0
// The Pacemaker release whose interface the tools offer. Every tool accepts the options of all
// releases. The release decides only if one command line has different results.
#pragma once

#include <string>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/report/status/crm_result.h"

namespace mainstay::cli::crm {

/// The build features of Pacemaker that mainstay also has.
inline std::vector<std::string> pacemaker_features() {
  return {"cibsecrets", "corosync-ge-2", "systemd"};
}

struct PacemakerVersion {
  int major;
  const char* release;      ///< "2.1.5"
  const char* feature_set;  ///< "3.16.2"
  const char* api;          ///< the version of the XML results
};

/// 3.0.0 if the file `pacemaker-version` among mainstay's helper programs starts with "3.", and
/// otherwise 2.1.5. The compat package writes the version that it provides into that file.
const PacemakerVersion& pacemaker_version();

/// pcs validates XML results if Pacemaker's schemas are installed. Those of 3.0.2 require the
/// current attribute names, and older ones reject them.
report::ResultFormat result_format();

/// Adapts a state for display. Pacemaker 2.1.5 shows a resource in maintenance as unmanaged, and
/// monitoring checks match that word.
void adapt_to_version(model::ClusterState& state);

}  // namespace mainstay::cli::crm
