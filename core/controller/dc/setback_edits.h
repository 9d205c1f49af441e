// SPDX-License-Identifier: Apache-2.0
// What Outages and StartRetries read from the CIB, and how they lift a ban. Pure.
#pragma once

#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/model/setback.h"

namespace mainstay::controller {

/// Whether another node could start the resource without a stop anywhere.
inline bool lacks_node(const cib::Document& cib, const model::Setback& setback) {
  return setback.is_enabled &&
         (setback.has_spare_instance || cib::node_that_may_run(cib, setback.resource).empty());
}

/// Adds the probes that must precede a start that no administrator has requested. The service may
/// have been repaired and started by hand on any node.
inline void probe_everywhere(cib::Change& change, const cib::Document& cib,
                             const model::Setback& setback) {
  for (const model::Setback::Site& site : setback.sites) {
    if (!cib::may_run_resource(cib, site.node, setback.resource)) {
      change.push_back(cib::history_removal(site.node, setback.resource));
    }
  }
}

}  // namespace mainstay::controller
