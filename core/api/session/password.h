// SPDX-License-Identifier: Apache-2.0
// Authenticates a user with PAM, and switches to that user.
#pragma once

#include <string>

#include "core/api/session/messages.h"
#include "core/base/result.h"

namespace mainstay::api {

/// Returns the system's name of the user. Also checks the account, which may be locked or expired.
/// Blocks, for some seconds if the password is wrong. `directory`: of PAM's files; empty for the
/// system's. Errors: Errc::permission_denied with the reason, for the audit log only.
Result<std::string> check_password(const Login& login, const std::string& directory);

/// Whether PAM still admits the account. It requires root.
bool is_account_valid(const Login& login, const std::string& directory);

/// Queries the user database. Errors: Errc::permission_denied if the user is unknown, or is
/// neither root nor a member of haclient.
Status check_membership(const std::string& name);

/// Irreversibly gives this process only the user's privileges, and sets the home directory. Errors:
/// Errc::permission_denied if the user is neither root nor a member of haclient.
Status become(const std::string& name);

}  // namespace mainstay::api
