// SPDX-License-Identifier: Apache-2.0
// The client of the control socket, as the kernel identifies it.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cib/access.h"

namespace mainstay::daemon {

/// The command that looks up a user and its groups. Its output does not depend on the locale.
std::vector<std::string> identity_command(uid_t uid);

/// The user in the result of identity_command(). Errors: Errc::permission_denied if the lookup has
/// failed or is incomplete, because a missing group could be one that an ACL denies something.
Result<cib::User> user_of(uid_t uid, const Result<std::string>& identity);

/// The supplementary groups of the process at the other end of a Unix socket, however many.
std::vector<gid_t> groups_of_peer(int socket);

/// The user id behind a process's session (its loginuid); empty: it has none.
std::string login_of(pid_t process);

}  // namespace mainstay::daemon
