// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/peer.h"

#include <sys/socket.h>

#include <cerrno>
#include <string_view>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/words.h"

namespace mainstay::daemon {
namespace {

constexpr std::string_view kNoLogin = "4294967295";

constexpr std::string_view kEndOfIdentity = "end";

}  // namespace

const char* identity_script();  // The build generates it from identity.sh.

std::vector<std::string> identity_command(uid_t uid) {
  return {"timeout",
          "10",
          "sh",
          "-c",
          identity_script(),
          "identity.sh",
          std::to_string(uid),
          std::string(kEndOfIdentity)};
}

Result<cib::User> user_of(uid_t uid, const Result<std::string>& identity) {
  std::vector<std::string> names;
  std::string_view rest = identity ? std::string_view(*identity) : std::string_view();
  while (rest.contains('\0')) {
    names.emplace_back(take_until(rest, '\0'));
  }
  if (names.size() < 2 || rest != kEndOfIdentity) {
    return fail(Errc::permission_denied,
                formatted("cannot look up user {0} and its groups: {1}. Check the user database "
                          "with: id {0}",
                          uid, identity ? "the list is incomplete" : identity.error().context));
  }
  return cib::User{.name = names.front(),
                   .groups = {names.begin() + 1, names.end()},
                   .privileged = names.front() == "hacluster"};
}

std::vector<gid_t> groups_of_peer(int socket) {
  socklen_t size = 0;
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERGROUPS, nullptr, &size) == 0 || errno != ERANGE) {
    return {};
  }
  std::vector<gid_t> groups(size / sizeof(gid_t));  // The kernel's limit is NGROUPS_MAX.
  return ::getsockopt(socket, SOL_SOCKET, SO_PEERGROUPS, groups.data(), &size) == 0
             ? groups
             : std::vector<gid_t>();
}

std::string login_of(pid_t process) {
  const auto login = read_file(formatted("/proc/{}/loginuid", process), 16);
  return login && *login != kNoLogin ? *login : "";
}

}  // namespace mainstay::daemon
