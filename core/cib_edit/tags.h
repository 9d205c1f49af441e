// SPDX-License-Identifier: Apache-2.0
// Tags: names that stand for several resources.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

/// "TAG RESOURCE [RESOURCE]…".
Result<CibChange> create_tag(const cib::Document& cib, const Strings& args);

/// "TAG [add RESOURCE…] [remove RESOURCE…]"; `before` and `after` are members beside which those
/// that are added go.
Result<CibChange> update_tag(const cib::Document& cib, const Strings& args,
                             const std::string& before, const std::string& after);

/// Not those that constraints name.
Result<CibChange> delete_tags(const cib::Document& cib, const Strings& ids);

/// Adds the edits that remove all references to resources that are about to be deleted: from tags,
/// constraints, fencing levels and ACLs. A tag that becomes empty is deleted in the same way.
void release_references(CibChange& change, const cib::Document& cib, Strings resources);

/// Tags that a resource has.
std::vector<pugi::xml_node> tags_of(const cib::Document& cib, const std::string& resource);

}  // namespace mainstay::cib_edit
