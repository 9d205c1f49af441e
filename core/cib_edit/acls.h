// SPDX-License-Identifier: Apache-2.0
// Access control lists: roles with permissions, and the users and groups who have them.
#pragma once

#include "core/cib_edit/cib_change.h"

namespace mainstay::cib_edit {

/// The fate of users and groups that lose their last role.
enum class Emptied { stay, go };

/// "ROLE [description=TEXT] [read|write|deny xpath|id WHAT]…".
Result<CibChange> create_acl_role(const cib::Document& cib, const Strings& args);
/// "ROLE read|write|deny xpath|id WHAT…"; a role that is not there is made.
Result<CibChange> add_acl_permissions(const cib::Document& cib, const Strings& args);
Result<CibChange> delete_acl_permission(const cib::Document& cib, const std::string& id);
/// Also takes it from those who have it.
Result<CibChange> delete_acl_role(const cib::Document& cib, const std::string& id,
                                  Emptied emptied = Emptied::stay);

/// `tag`: "acl_target" for a user, "acl_group" for a group. "NAME [ROLE]…".
Result<CibChange> create_acl_holder(const cib::Document& cib, const char* tag, const Strings& args);
Result<CibChange> delete_acl_holder(const cib::Document& cib, const char* tag,
                                    const std::string& name);
/// "ROLE [to|from] [user|group] NAME".
Result<CibChange> assign_acl_role(const cib::Document& cib, const Strings& args);
Result<CibChange> unassign_acl_role(const cib::Document& cib, const Strings& args,
                                    Emptied emptied = Emptied::stay);
/// Adds to `change` what removes the permissions for elements that go.
void release_acl_permissions(CibChange& change, const cib::Document& cib, const Strings& ids);

}  // namespace mainstay::cib_edit
