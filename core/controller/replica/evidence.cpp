// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/evidence.h"

#include <algorithm>

#include "core/cib/history.h"
#include "core/cib/managed_units.h"
#include "core/cib/query.h"
#include "core/cib/unfinished.h"
#include "core/controller/replica/operation_records.h"

namespace mainstay::controller {
namespace {

bool moves_resource(const DispatchedAction& action) {
  return action.task == Task::migrate_to && !is_of_connection(action);
}

}  // namespace

void Evidence::forget_history(const std::string& node) {
  for (const cib::MigrationTarget& target : cib::forget_migration_targets(cib_.document(), node)) {
    if (accepts_actions_(target.node)) {
      const cib::ActiveResource& there = target;
      cib::mark_unprobed(cib_.document(), {there}, model::Erasure::join);
    } else if (target.is_unfinished && cib_.supports(Feature::late_arrivals)) {
      // The target was fenced first, so it may have booted and received the resource since.
      cib::record_arrival(cib_.document(), {.node = node,
                                            .resource = target.resource,
                                            .agent = target.agent,
                                            .meta = {{"migrate_target", target.node}}});
      has_new_doubt_ = true;
    }
  }
  cib::forget_node_history(cib_.document(), node);
}

void Evidence::forget_fence_devices(const std::string& node) {
  for (const cib::ActiveResource& each : cib::active_resources(cib_.document(), node)) {
    if (each.agent.standard == "stonith") {
      cib::forget_resource(cib_.document(), node, each.resource);
    }
  }
}

void Evidence::renew_history(const std::string& node, const std::vector<std::string>& started) {
  replace_history(node, cib::active_resources(cib_.document(), node), started);
}

void Evidence::replace_history(const std::string& node, std::vector<cib::ActiveResource> active,
                               const std::vector<std::string>& started) {
  for (const std::string& resource : started) {
    active.push_back({.node = node, .resource = resource});
  }
  forget_history(node);
  cib::mark_unprobed(cib_.document(), active, model::Erasure::join);
}

void Evidence::continue_history(const std::string& node, const std::vector<std::string>& started,
                                const cib::Failures* recorded) {
  const cib::Failures failures =
      recorded != nullptr ? *recorded : cib::counted_failures(cib_.document(), node);
  const cib::MonitoredRoles roles =
      recorded != nullptr ? cib::MonitoredRoles() : cib::monitored_roles(cib_.document(), node);
  std::vector<cib::ActiveResource> active = cib::active_resources(cib_.document(), node);
  for (cib::ActiveResource& each : active) {
    // The probe after a failed stop shows no role. A doubt would demote the healthy instance.
    each.may_be_promoted = each.may_be_promoted && !each.is_stuck_unpromoted;
  }
  replace_history(node, std::move(active), started);
  cib::keep_failures(cib_.document(), node, failures);
  cib::keep_roles(cib_.document(), node, roles);
}

/// Clearing a failure also removes a failed probe, which may have been the only evidence.
void Evidence::clear_history(const DispatchedAction& action) {
  const std::vector<cib::ActiveResource> active =
      cib::active_resources(cib_.document(), action.node, action.resource);
  if (forgets_history(action)) {
    // The stop of a surplus instance would wait for a new probe, after which this is planned again.
    if (active.empty()) {
      cib::forget_resource(cib_.document(), action.node, action.resource);
    }
  } else {
    cib::clear_failures(cib_.document(), action.node, action.resource, "", std::nullopt);
    cib::forget_failure(cib_.document(), action.node, action.resource);
    // The stop has ended the monitors. Their last results must not count again.
    if (!is_of_connection(action) && accepts_actions_(action.node) &&
        cib::has_failed_stop(cib_.document(), action.node, action.resource)) {
      cib::forget_resource(cib_.document(), action.node, action.resource);
    }
  }
  cib::mark_unprobed(cib_.document(), active, model::Erasure::join);
}

Evidence::StartsByHand Evidence::starts_by_hand(const std::set<std::string>& online) const {
  const cib::Settings settings = cib_.settings();
  const auto is_in_maintenance = [&](const auto& node) { return settings.is_in_maintenance(node); };
  if (!cib_.supports(Feature::starts_by_hand) ||
      (settings.unmanaged_resources().empty() && std::ranges::none_of(online, is_in_maintenance))) {
    return {};
  }
  StartsByHand allowed;
  const model::ManagedUnits all = cib::managed_units(settings);
  for (const std::string& node : online) {
    for (const model::ManagedUnit& each : cib::units_on(settings, all, node)) {
      if (each.may_start_by_hand) {
        allowed[node].insert(each.resource);
      }
    }
  }
  return allowed;
}

/// The monitor checks the node that ran the resource. A probe there would adopt new parameters.
void Evidence::look_for(const StartsByHand& before) {
  cib::Document& document = cib_.document();
  for (auto [node, resources] : before) {
    const cib::Settings settings = cib_.settings();
    std::erase_if(resources, [&](const std::string& resource) {
      return !settings.is_managed(node, resource) || !cib::has_history(document, node, resource) ||
             cib::may_run_resource(document, node, resource);
    });
    cib::Failures failures =
        resources.empty() ? cib::Failures() : cib::counted_failures(document, node);
    std::erase_if(failures, [&](const auto& each) { return !resources.contains(each.first); });
    for (const std::string& resource : resources) {
      cib::forget_resource(document, node, resource);
    }
    cib::keep_failures(document, node, failures);
  }
}

Status Evidence::edit(const EditCib& edit, WallTime sent, const std::set<std::string>& online,
                      const NodeFilter& is_present) {
  std::vector<cib::SavedHistory> saved;
  if (cib_.settings().cluster().fencing_enabled) {
    saved = cib::active_histories(cib_.document(), online);
  }
  std::vector<cib::ActiveResource> active;
  if (!std::ranges::all_of(edit.change, [](const cib::Edit& each) {
        return each.path.starts_with("/cib/configuration");
      })) {
    active = cib::active_resources(cib_.document(), "");
    std::erase_if(active, [&](const cib::ActiveResource& each) {
      return !is_present(each.node) && !accepts_actions_(each.node);
    });
  }
  Status done = cib_.document().apply(edit.change, edit.origin, sent);
  cib::restore_histories(cib_.document(), saved);
  std::erase_if(active, [this](const cib::ActiveResource& each) {
    return cib::is_unprobed(cib_.document(), each.node, each.resource);
  });
  cib::mark_refreshed(cib_.document(), cib_.settings(), active);
  return done;
}

/// A target that is not a member is either marked already, or was fenced.
void Evidence::note_arrival(const DispatchedAction& action) {
  if (moves_resource(action) && accepts_actions_(migration_target(action))) {
    cib::record_arrival(cib_.document(), record_of(action));
  }
}

/// The fencing of a target does not wait for the migration, so the target may have booted since.
void Evidence::note_late_arrival(const DispatchedAction& action) {
  if (moves_resource(action) && !accepts_actions_(migration_target(action))) {
    cib::record_arrival(cib_.document(), record_of(action));
  }
}

}  // namespace mainstay::controller
