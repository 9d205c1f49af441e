// SPDX-License-Identifier: Apache-2.0
// Hides the secrets in a copy of the CIB, for reports and for users with read-only access.
#pragma once

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// Replaces the secret that `element` itself holds, if any: the value of a secret <nvpair>, or the
/// credentials in the URL of an alert's <recipient>. Does not descend into its children.
void redact(pugi::xml_node element);

}  // namespace mainstay::cib
