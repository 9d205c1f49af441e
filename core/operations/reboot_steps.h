// SPDX-License-Identifier: Apache-2.0
// The progress of a rolling reboot, and the conditions for each step. The progress is a node
// attribute, so it survives reboots and any node can resume from it.
#pragma once

#include <cstdint>
#include <optional>

#include "core/cib_edit/cib_change.h"
#include "core/forecast/forecast.h"

namespace mainstay::operations {

/// A node that is done has no record.
enum class RebootStage : std::uint8_t { pending, draining, rebooting, restoring, done };

struct RebootRecord {
  std::string node = {};
  RebootStage stage = RebootStage::pending;
  bool is_forced = false;      ///< resources may be down, and broken replicas may be promoted
  bool keeps_standby = false;  ///< the node was in standby before
  Strings accepted_down = {};  ///< services that were down before, or that --force gives up
  std::string boot_id = {};    ///< of the node before its reboot
  /// The services that were degraded before. None: it is unknown, or they were too many.
  std::optional<Strings> accepted_degraded = {};
  bool has_own_standby = false;  ///< it is spelled as cib_edit::kProcedureStandby
  bool operator==(const RebootRecord&) const = default;
};

/// The records in the order of work: the node in progress first, and `local_node` last.
std::vector<RebootRecord> reboot_records(const cib::Document& cib, const std::string& local_node);

/// Stores the records. A node is put in standby for RebootStage::draining, and is taken out of it
/// when it goes from there or from RebootStage::rebooting to any stage but the latter. A standby
/// that an administrator has confirmed meanwhile remains.
Result<cib_edit::CibChange> store_records(const cib::Document& cib,
                                          const std::vector<RebootRecord>& records);

struct RebootPlan {
  RebootRecord record;        ///< of a pending node: completed with what draining must store
  Strings actions = {};       ///< of draining the node
  std::string obstacle = {};  ///< why the node must not be drained now; empty: it may
};

/// The plan for a pending node, from the present state. Errors: Errc::not_found for an unknown
/// node.
Result<RebootPlan> plan_reboot(const forecast::Situation& cluster, const RebootRecord& record);

/// The services that are down and that the record does not accept.
Strings unexpectedly_down(const model::ClusterState& state, const RebootRecord& record);

/// The resources that have a failure on the node.
Strings failed_on(const model::ClusterState& state, const std::string& node);

/// One line or entry for each node, with the stage of its record. `has_stopped`: no process is
/// working on these records.
std::string reboot_text(const std::vector<RebootPlan>& plans, bool has_stopped = false);
std::string reboot_json(const std::vector<RebootPlan>& plans, bool has_stopped = false);

}  // namespace mainstay::operations
