// SPDX-License-Identifier: Apache-2.0
// A configuration that has lost a join round is saved on one node. A permanent attribute of that
// node names the file until an administrator removes the attribute.
#pragma once

#include <map>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

inline constexpr const char* kSavedConfiguration = "mainstay-saved-configuration";

/// Empty if the configuration does not list that node.
Change record_saved_configuration(const Document& document, const std::string& node,
                                  const std::string& path);
/// The paths, by node.
std::map<std::string, std::string> saved_configurations(const Document& document);

}  // namespace mainstay::cib
