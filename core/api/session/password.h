// SPDX-License-Identifier: Apache-2.0
// Who somebody is by PAM's word, and to become him.
#pragma once

#include <string>

#include "core/api/session/messages.h"
#include "core/base/result.h"

namespace mainstay::api {

/// The user's name as the system has it. Asks for the account, too: it may be locked or expired.
/// Waits, some seconds where the password is wrong. `directory`: of PAM's files; empty: the
/// system's. Errors: Errc::permission_denied with the reason, for the audit log only.
Result<std::string> check_password(const Login& login, const std::string& directory);

/// Queries the user database. Errors: Errc::permission_denied if the user is unknown, or is
/// neither root nor a member of haclient.
Status check_membership(const std::string& name);

/// For good: this process has the user's rights and no others, and commands find his home.
/// Errors: Errc::permission_denied, he is neither root nor a member of haclient.
Status become(const std::string& name);

}  // namespace mainstay::api
