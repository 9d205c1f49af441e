// SPDX-License-Identifier: Apache-2.0
// The cluster options, as they apply to this partition.
#include <utility>

#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {

void read_options(Reading& reading) {
  using model::QuorumPolicy;
  model::Values values = cib::read_properties(reading.configuration, reading.ids, reading.clock);
  model::ClusterOptions& options = reading.state.options;
  options.have_watchdog = read_bool(values, "have-watchdog", false);  // Only the cluster sets it.
  static_cast<model::ClusterSettings&>(options) = cib::typed_properties(std::move(values));
  options.have_quorum = is_true(attr(reading.cib, "have-quorum"));
  if (options.quorum_policy == QuorumPolicy::fence && !options.have_quorum &&
      !is_true(attr(reading.cib, "no-quorum-panic"))) {
    options.quorum_policy = QuorumPolicy::stop;
  }
  // The controller sets it while nodes that make the quorum have not joined yet.
  if (is_true(attr(reading.cib, "quorum-awaited")) && !options.ignores_quorum()) {
    options.quorum_policy = QuorumPolicy::freeze;
  }
  // The controller sets this on a node that stops its resources outside its cluster.
  if (is_true(attr(reading.cib, "leaving-alone"))) {
    options.fencing_enabled = false;
    options.quorum_policy = QuorumPolicy::stop;
  }
  options.dc_id = attr(reading.cib, "dc-uuid");
  options.feature_set = attr(reading.cib, "crm_feature_set");
}

}  // namespace mainstay::scheduler
