// SPDX-License-Identifier: Apache-2.0
// Hides the secrets in a copy of the CIB, for reports and for users with read-only access.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// Whether an agent or a container receives this XML attribute of `element`: the value of a
/// parameter, or the options and command of a bundle. Logs and reports show it only if it is
/// harmless.
bool is_passed_to_agent(const pugi::xml_node& element, std::string_view attribute);

struct MaskedValue {
  std::string place;  ///< "parameter passwd of fence1"
  std::string value;
};

/// Masks the secrets of the element itself, and returns them: the value of a secret <nvpair>, the
/// credentials in the URL of a <recipient>, and each value that is passed to an agent and is not
/// known to be harmless (core/base/harmless_values.h).
std::vector<MaskedValue> mask_secrets(pugi::xml_node element);
/// The same for all elements below `root`.
std::vector<MaskedValue> mask_for_report(pugi::xml_node root);

}  // namespace mainstay::cib
