// SPDX-License-Identifier: Apache-2.0
// Cluster properties, and what is set on nodes.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// An empty value removes. Unknown names and values that do not fit are refused unless `force`.
Result<CibChange> set_properties(const cib::Document& cib, const Options& values, bool force);
Result<CibChange> unset_properties(const cib::Document& cib, const Strings& names, bool force);

/// A permanent attribute of each node; an empty value removes it.
Result<CibChange> set_node_attribute(const cib::Document& cib, const Strings& nodes,
                                     const std::string& name, const std::string& value);

/// The description of a resource, node, alert, recipient, ACL role or ACL permission.
/// Errors: Errc::not_found, and Errc::invalid_input for an element of another kind.
Result<std::string> description_of(const cib::Document& cib, const std::string& id);
/// An empty `text` removes it. Errors: the same.
Result<CibChange> set_description(const cib::Document& cib, const std::string& id,
                                  const std::string& text);

}  // namespace mainstay::cib_edit
