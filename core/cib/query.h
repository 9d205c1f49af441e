// SPDX-License-Identifier: Apache-2.0
// The few questions that the controller asks a CIB, for those who may not see XML.
#pragma once

#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib/settings.h"

namespace mainstay::cib {

/// Whether nobody has configured anything yet: nothing but the list of nodes, which the cluster
/// writes by itself.
bool is_unconfigured(const Document& document);

/// Whether a node is fenced of which nobody knows what it runs.
bool fences_the_unknown(const Settings& settings);

/// Whether configuration/nodes has an entry of that name.
bool lists_node(const Document& document, const std::string& uname);

/// The entries of configuration/nodes, without remote nodes.
std::size_t count_cluster_nodes(const Document& document);

/// Whether there is a resource of that id; "VIP:0" is an instance of VIP.
bool has_resource(const Document& document, const std::string& id);
/// Those of `ids` for which has_resource() is false, at the cost of one call.
std::vector<std::string> undefined_resources(const Document& document,
                                             std::vector<std::string> ids);

/// Those of `ids` that are not fence devices.
std::vector<std::string> without_fence_devices(const Document& document,
                                               std::vector<std::string> ids);

/// Whether the status section knows a result of that recurring operation on that node.
bool has_recurring_history(const Document& document, const std::string& node,
                           const std::string& resource, const std::string& operation,
                           Duration interval);

/// Whether the status section knows anything of that resource on that node.
bool has_history(const Document& document, const std::string& node, const std::string& resource);

/// Whether the operation with this transition key is in that history.
bool is_recorded(const Document& document, const std::string& node, const std::string& resource,
                 const std::string& transition_key);

/// See mark_unprobed().
bool is_unprobed(const Document& document, const std::string& node, const std::string& resource);
/// Whether that mark is model::Erasure::release. The result of any probe would remove it.
bool awaits_release(const Document& document, const std::string& node, const std::string& resource);

/// Whether the options let a resource run on a node without being probed there.
bool may_hide_resources(const Document& document);

/// Whether the history of that resource on that node has a failure, however old.
bool has_failed(const Document& document, const std::string& node, const std::string& resource);

/// Resources whose last operation on that node is a stop that failed: they may be active there.
std::vector<std::string> failed_stops(const Document& document, const std::string& node);

/// Erases the history of the resource on that node, so that the cluster probes it there again.
Edit history_removal(const std::string& node, const std::string& resource);

/// Removes the entries of one result, by its transition-magic. Later results stay.
Edit result_removal(const std::string& node, const std::string& resource, const std::string& magic);

/// Removes a transient attribute of that node, if it has it.
Edit attribute_removal(const std::string& node, const std::string& name);

/// Removes the fail counts and failure times of the resource on that node. With an `operation`,
/// only those of that one.
Change failure_removal(const Document& document, const std::string& node,
                       const std::string& resource, const std::string& operation = "");

/// How long the last start of the resource took on that node; 0 if the history does not show it.
Duration start_duration(const Document& document, const std::string& node,
                        const std::string& resource);

/// Makes the cluster look again at what could not be looked at or started on that node because its
/// agent, its unit or what these need was not installed. Empty: there is nothing of that kind.
Change forget_not_installed(const Document& document, const std::string& node);

}  // namespace mainstay::cib
