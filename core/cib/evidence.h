// SPDX-License-Identifier: Apache-2.0
// Decides from the status section whether a resource may be active on a node, and preserves that
// evidence when operation history is erased.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/cib/settings.h"
#include "core/model/agent_name.h"
#include "core/model/erasure.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// Whether the resource of an <lrm_resource> may be active. It is not if the element is null or
/// empty, or if a stop or a probe has shown that and nothing has contradicted it since.
bool may_be_active(const pugi::xml_node& history);

/// Whether a recurring monitor has found the resource stopped, and no action has ended since.
bool is_found_stopped(const Document& document, const std::string& node,
                      const std::string& resource);

/// The same as may_be_active(), by name.
bool may_run_resource(const Document& document, const std::string& node,
                      const std::string& resource);
/// Whether that is true of any resource.
bool may_run_resources(const Document& document, const std::string& node);
/// The first node that may run the resource; empty if there is none.
std::string node_that_may_run(const Document& document, const std::string& resource);

struct ActiveResource {
  std::string node{};
  std::string resource{};
  model::AgentName agent{};     ///< may be empty
  bool is_unprobed = false;     ///< see mark_unprobed()
  bool may_be_promoted = true;  ///< false only if its history rules that out
  /// Its last action is a failed stop, and the scheduler reads it as unpromoted.
  bool is_stuck_unpromoted = false;
};
/// The resources that may be active on `node`, or on any node if it is empty. Connection resources
/// are left out, because no agent runs them.
std::vector<ActiveResource> active_resources(const Document& document, const std::string& node);
/// The same for one resource on one node.
std::vector<ActiveResource> active_resources(const Document& document, const std::string& node,
                                             const std::string& resource);

/// Marks those of the resources whose last action or probe is no longer recorded. Until the result
/// of the next one on that node, a marked resource may be active there. Unless a recurring monitor
/// shows its state, the scheduler probes it whatever the options are.
/// `may_be_promoted` lasts until a result shows the role, because that probe may fail or never run.
/// Nodes without a node_state are skipped.
void mark_unprobed(Document& document, const std::vector<ActiveResource>& resources,
                   model::Erasure erasure);
/// The same after a refresh. Each mark records how the resource is managed now, because the
/// administrator may end the maintenance before the probe is planned.
void mark_refreshed(Document& document, const Settings& settings,
                    const std::vector<ActiveResource>& resources);
/// Call it before a reload is recorded. Its entry counts as a start and replaces that of the
/// promotion, so the instance would seem unpromoted.
void keep_role(Document& document, const std::string& node, const std::string& resource);
/// The resources that may be active on an offline node, or where their last action is no start.
std::set<std::string> resources_found_active(const Document& document);
/// Makes the scheduler treat the marked resources as active. Only for a copy that is used for one
/// plan.
void assume_unprobed_active(Document& document);

struct MigrationTarget : ActiveResource {
  bool is_unfinished = false;  ///< the source has reported no result
};
/// Call it before the history of `source` is erased. A live migration from there may have ended
/// after its target stopped the resource, so the target must be probed again. Returns those
/// targets.
std::vector<MigrationTarget> forget_migration_targets(Document& document,
                                                      const std::string& source);

/// A copy of one lrm_resource element.
struct SavedHistory {
  std::string node;
  std::string resource;
  std::string xml;
};

/// The histories of resources that may be active on nodes other than the `online` ones.
std::vector<SavedHistory> active_histories(const Document& document,
                                           const std::set<std::string>& online);

/// Puts back those that are missing, unless their node's state was removed entirely.
void restore_histories(Document& document, const std::vector<SavedHistory>& histories);

}  // namespace mainstay::cib
