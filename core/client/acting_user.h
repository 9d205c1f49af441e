// SPDX-License-Identifier: Apache-2.0
// A user on whose behalf a privileged client reads and changes the CIB. pcsd runs pcs as root and
// names the user who has logged in. Administrators try ACLs on a file in the same way.
#pragma once

#include <string>

#include "core/cib/access.h"

namespace mainstay::cli {

/// The user of this name, with the groups that this host lists. An unknown user has no groups.
/// An empty name, root and hacluster are privileged.
cib::User acting_user(const std::string& name);

/// The part of the CIB that the ACLs let the user read.
/// Errors: Errc::permission_denied if that is nothing.
Result<cib::Document> readable_part(cib::Document cib, const cib::User& user);

/// For output that can name anything in the CIB. Errors: Errc::permission_denied.
Status may_read_everything(const cib::Document& cib, const cib::User& user);

}  // namespace mainstay::cli
