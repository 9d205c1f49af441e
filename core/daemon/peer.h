// SPDX-License-Identifier: Apache-2.0
// Who is at the other end of the control socket, by the kernel's word.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/cib/access.h"

namespace mainstay::daemon {

struct Peer {
  cib::User user;
  pid_t process = 0;
  /// Who logged in, whatever he has become since; none: a service.
  std::string login = {};
  /// The command line that the client has sent with its request. The kernel does not confirm it.
  std::string command = {};
  /// The remote node that has relayed the request; empty for a local client.
  std::string remote_node = {};
};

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
