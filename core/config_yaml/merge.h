// SPDX-License-Identifier: Apache-2.0
// Combines a file with the current configuration into the target configuration.
#pragma once

#include <string_view>
#include <unordered_map>

#include "core/config_yaml/element.h"
#include "core/config_yaml/problems.h"

namespace mainstay::config_yaml {

using ResourceIndex = std::unordered_map<std::string_view, const Element*>;

/// The resources and templates by ID. The result points into the tree.
ResourceIndex index_resources(const Element& root);

/// Turns `file` into the target. Its elements take the IDs and kept secrets of their counterparts
/// in `current`, which must outlive it. The elements that the file does not own are added, and new
/// elements get IDs. A kept secret that does not exist is an error in `problems`.
void merge(Element& file, const Element& current, Problems& problems);

}  // namespace mainstay::config_yaml
