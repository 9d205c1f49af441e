// SPDX-License-Identifier: Apache-2.0
// The changes that a drill makes to the configuration, and their reversal. The record is a node
// attribute, so any node can restore the cluster after the drill's process has died.
#pragma once

#include <cstdint>
#include <optional>

#include "core/cib_edit/cib_change.h"
#include "core/forecast/forecast.h"

namespace mainstay::operations {

inline constexpr const char* kDrillConstraintPrefix = "mainstay-drill-";

enum class Fault : std::uint8_t { resource, standby, fence };

/// "resource", "standby" or "fence".
const char* fault_name(Fault fault);

struct DrillTarget {
  Fault fault = Fault::resource;
  std::string node = {};
  std::string resource = {};  ///< for Fault::resource
  bool operator==(const DrillTarget&) const = default;
};

/// The drill that is running or was interrupted.
std::optional<DrillTarget> drill_record(const cib::Document& cib);

/// Records the drill. For Fault::standby, the same change also causes the fault.
Result<cib_edit::CibChange> begin_drill(const cib::Document& cib, const DrillTarget& target);

/// Ends the standby unless an administrator has confirmed it, or clears the failure. A failure that
/// no monitor has found yet is probed.
Result<cib_edit::CibChange> end_fault(const cib::Document& cib, const model::ClusterState& state,
                                      const DrillTarget& target);

/// Clears the failed probes of a fenced node. Some agents report in this way that their service was
/// not shut down cleanly, which the drill has caused.
Result<cib_edit::CibChange> clear_failed_probes(const cib::Document& cib,
                                                const model::ClusterState& state,
                                                const std::string& node);

/// Temporary constraints that return the services to the nodes in `before`. The change is empty if
/// nothing has moved, or if a simulation shows that a service would stop or move away again.
Result<cib_edit::CibChange> fail_back(const cib::Document& cib, const forecast::Providers& before,
                                      LocalTime now);

/// Removes those constraints and the record.
Result<cib_edit::CibChange> end_drill(const cib::Document& cib);

}  // namespace mainstay::operations
