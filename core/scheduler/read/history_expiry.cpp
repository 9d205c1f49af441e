// SPDX-License-Identifier: Apache-2.0
// Which recorded results still count: a failure is forgotten failure-timeout after it happened, if
// nothing of the resource failed since on that node; and once the parameters it failed with are
// others. Pacemaker Explained, "Failure Timeout".
#include <algorithm>

#include "core/model/operation_codes.h"
#include "core/scheduler/read/digests.h"
#include "core/scheduler/read/history.h"

namespace mainstay::scheduler {
namespace {

using model::HistoryDemand;
using model::HistoryEntry;
using model::Resource;
using model::Role;

bool is_last_failure(const HistoryEntry& entry) {
  return entry.id.ends_with("_last_failure_0");
}

/// Tells where the resource runs, and so is no failure to forget.
bool is_finding(int rc) {
  return rc == model::kOcfOk || rc == model::kOcfNotRunning || rc == model::kOcfRunningPromoted ||
         rc == model::kOcfDegraded || rc == model::kOcfDegradedPromoted;
}

}  // namespace

/// The failed monitor of a connection that is retried stands until its node was fenced.
bool HistoryReading::waits_for_fencing(const HistoryEntry& entry) {
  const Resource& r = resource();
  return r.remote_reconnect > Duration(0) && reading_.state.options.fencing_enabled &&
         entry.task == "monitor" && entry.interval > Duration(0) && r.remote_node >= 0 &&
         !reading_.node(r.remote_node).remote_was_fenced;
}

bool HistoryReading::failure_expired(const HistoryEntry& entry) {
  Resource& r = resource();
  const Duration timeout = r.failure_timeout;
  if (timeout <= Duration(0) || entry.last_change <= 0) {
    return false;
  }
  const int failures = fail_count(reading_, index_, node_);
  if (failures > 0 && failure_blocks(r, entry)) {
    r.failure_timeout = Duration(0);  // whatever else of it failed stays, too
    return false;
  }
  if (waits_for_fencing(entry)) {
    return false;
  }
  Second end = after(entry.last_change, timeout);
  if (failures > 0) {
    const auto all = end_of_failures(reading_, index_, node_);
    if (!all) {
      return false;
    }
    end = std::max(end, *all);
  } else if (entry.rc == entry.expected_rc && !is_last_failure(entry)) {
    return false;  // there is nothing to forget
  }
  if (!reading_.clock.reached(end)) {
    return false;
  }
  if (failures > 0) {
    demand(HistoryDemand::Kind::clear_failcount, {model::Reason::Kind::failure_expired});
  } else if (is_last_failure(entry) && r.remote_reconnect > Duration(0)) {
    demand(HistoryDemand::Kind::clear_failcount, {model::Reason::Kind::reconnects_later});
  }
  return true;
}

bool HistoryReading::parameters_changed(const HistoryEntry& entry) {
  if (!is_last_failure(entry) || is_named_by_host(resource(), node_) ||
      (entry.task != "start" && entry.task != "monitor")) {
    return false;
  }
  return differs(compare_digests(reading_.state, resource(), node_, entry));
}

bool HistoryReading::expired(const HistoryEntry& entry) {
  if (entry.status == model::kOpNotInstalled) {
    return false;  // somebody has to see to it, whatever the parameters are now
  }
  // The last action on a node without its daemon is the only evidence of the resource's role.
  const model::NodeState& node = reading_.node(node_);
  if (node.records_as_run && entry.interval == Duration(0) && !is_last_failure(entry) &&
      (entry.status == model::kOpPending || node.maintenance)) {
    return false;
  }
  const bool result = failure_expired(entry);
  if (!result && parameters_changed(entry)) {
    demand(HistoryDemand::Kind::clear_failcount, {model::Reason::Kind::parameters_changed});
  }
  return result && !(is_probe(entry) && is_finding(entry.rc));
}

bool HistoryReading::forget(HistoryEntry& entry, int rc) {
  Resource& r = resource();
  if (masks_failure(entry) && entry.rc != entry.expected_rc) {
    r.role = r.role <= Role::stopped ? Role::unknown : r.role;  // to be probed again
    return true;
  }
  if (rc == entry.expected_rc) {
    return false;
  }
  if (entry.interval == Duration(0)) {
    // The action may have left the resource active, and an option may omit the ordinary probe.
    if (reading_.node(node_).records_as_run && !r.is_remote && !is_last_failure(entry)) {
      reading_.node(node_).unprobed.push_back({.resource = index_});
    }
    return true;
  }
  const model::NodeState& node = reading_.node(node_);
  if (!node.online || node.unclean) {
    return false;
  }
  entry.forgotten = true;
  return true;
}

/// Only one that was expected.
bool rules::counts_though_expired(const HistoryEntry& entry, int rc) {
  return rc == entry.expected_rc;
}

}  // namespace mainstay::scheduler
