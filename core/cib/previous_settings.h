// SPDX-License-Identifier: Apache-2.0
// The settings that change the replicated state, as 0.5.0 reads them. A cluster at protocol level 5
// must compute the same state as that release. The next release deletes this file, with
// Settings::of_previous_release() and RemoteDefinition::was_managed. For core/cib only.
#pragma once

#include <set>
#include <string>

#include "core/cib/document.h"
#include "core/model/cluster_settings.h"

namespace mainstay::cib::previous {

/// Has only those that a replica reads.
model::ClusterSettings properties(const Document& document);
bool has_maintenance_attribute(const Document& document, const std::string& node);
std::set<std::string> unmanaged_resources(const Document& document);
/// For a connection, the container of a guest, or a bundle.
bool is_managed_remote(const pugi::xml_node& resource);

}  // namespace mainstay::cib::previous
