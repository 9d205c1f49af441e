// SPDX-License-Identifier: Apache-2.0
// A resource that was started on a node stays known until a stop succeeds, a probe does not find it
// or the node is fenced. These functions keep that true when history or actions are dropped.
#include <algorithm>

#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/cib/unfinished.h"
#include "core/controller/remote_policy.h"
#include "core/controller/replica.h"

namespace mainstay::controller {

cib::Evidence Replica::evidence() const {
  return supports(Feature::lasting_evidence) ? cib::Evidence::all_operations
                                             : cib::Evidence::last_action;
}

/// The history may lack these actions, because of record-pending or a refresh.
void Replica::abandon_actions(const std::string& node) {
  std::erase_if(in_flight_, [&](const auto& entry) {
    const OrderedAction& action = entry.second;
    if (action.node != node) {
      return false;
    }
    if (supports(Feature::lasting_evidence) && is_unrecorded(document_, action)) {
      cib::record_operation(document_, pending_record(action, level_));
    }
    return true;
  });
}

/// For a node that runs nothing.
void Replica::forget_history(const std::string& node) {
  if (supports(Feature::protected_history)) {
    auto targets = cib::forget_migration_targets(document_, node, evidence());
    std::erase_if(targets, [this](const auto& target) { return !accepts_actions(target.node); });
    mark_unprobed(targets, cib::Erasure::join);
  }
  cib::forget_node_history(document_, node);
}

/// For a node that may run the resources in its history, and those that it reports as `started`.
void Replica::renew_history(const std::string& node, const std::vector<std::string>& started) {
  std::vector<cib::ActiveResource> active = cib::active_resources(document_, node);
  for (const std::string& resource : started) {
    active.push_back({.node = node, .resource = resource});
  }
  forget_history(node);
  mark_unprobed(active, cib::Erasure::join);
}

void Replica::mark_unprobed(const std::vector<cib::ActiveResource>& resources,
                            cib::Erasure erasure) {
  if (supports(Feature::lasting_evidence)) {
    cib::mark_unprobed(document_, resources, erasure);
  }
}

/// Clearing a failure also removes a failed probe, which may have been the only evidence.
void Replica::clear_history(const OrderedAction& action) {
  const std::vector<cib::ActiveResource> active =
      cib::active_resources(document_, action.node, action.resource);
  if (forgets_history(action)) {
    // The stop of a surplus instance would wait for a new probe, after which this is planned again.
    if (active.empty() || !supports(Feature::lasting_evidence)) {
      cib::forget_resource(document_, action.node, action.resource);
    }
  } else {
    cib::clear_failures(document_, action.node, action.resource, "", std::nullopt);
    if (supports(Feature::full_history)) {
      cib::forget_failure(document_, action.node, action.resource);
    }
    // The stop has ended the monitors. Their last results must not count again.
    if (supports(Feature::lasting_evidence) && !is_of_connection(action) &&
        accepts_actions(action.node) &&
        cib::has_failed_stop(document_, action.node, action.resource)) {
      cib::forget_resource(document_, action.node, action.resource);
    }
  }
  mark_unprobed(active, cib::Erasure::join);
}

/// A node that is not a member cannot be probed: its history is the only evidence of what it runs.
Status Replica::edit_keeping_evidence(const EditCib& edit, WallTime sent) {
  std::set<std::string> online;
  for (const auto& [id, member] : members_) {
    online.insert(member.name);
  }
  for (const auto& [name, node] : remotes_) {
    if (node.state == RemoteNode::State::connected && !node.owner.empty()) {
      online.insert(name);
    }
  }
  std::vector<cib::SavedHistory> saved;
  if (supports(Feature::protected_history) && cib::is_fencing_enabled(document_)) {
    saved = cib::active_histories(document_, online, evidence());
  }
  std::vector<cib::ActiveResource> active;
  if (!std::ranges::all_of(edit.change, [](const cib::Edit& each) {
        return each.path.starts_with("/cib/configuration");
      })) {
    active = cib::active_resources(document_, "");
    std::erase_if(active, [this](const cib::ActiveResource& each) {
      return !is_present(each.node) && !accepts_actions(each.node);
    });
  }
  Status done = document_.apply(edit.change, edit.origin, sent);
  cib::restore_histories(document_, saved, evidence());
  std::erase_if(active, [this](const cib::ActiveResource& each) {
    return cib::is_unprobed(document_, each.node, each.resource);
  });
  mark_unprobed(active, cib::Erasure::refresh);
  return done;
}

/// Monitors change nothing, so their results are not needed. The next session cancels those that
/// the history lacks.
void Replica::take_as_absent(const std::string& node) {
  std::erase_if(in_flight_, [&](const auto& entry) {
    const OrderedAction& action = entry.second;
    if (action.node != node || (action.task != "monitor" && action.task != "cancel")) {
      return false;
    }
    if (!is_probe(action)) {
      cib::forget_operation(document_, node, action.resource, "monitor", action.interval);
    }
    return true;
  });
  cib::set_absent(document_, node, true);
  ++position_;
}

/// A node that is no longer tolerated is fenced soon. Until then, starts wait for its probes.
void Replica::review_absent_nodes() {
  for (const std::string& name : cib::absent_nodes(document_)) {
    if (remotes_.contains(name) ? !tolerates_loss(*this, name)
                                : !cib::is_in_maintenance(document_, name)) {
      cib::set_absent(document_, name, false);
    }
  }
}

}  // namespace mainstay::controller
