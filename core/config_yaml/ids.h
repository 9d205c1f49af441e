// SPDX-License-Identifier: Apache-2.0
// The IDs of elements for which a file gives none. They follow the patterns of pcs.
#pragma once

#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// Gives each element of `target` that lacks a required ID one that neither tree uses.
void generate_ids(Element& target, const Element& current);

/// Whether the element is a constraint or a fencing level whose ID was chosen by its author.
bool has_custom_id(const Element& element);

}  // namespace mainstay::config_yaml
