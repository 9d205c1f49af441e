// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/hosts_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace mainstay::cli {
namespace {

/// The verb check-no-procedure of orders.sh tests this lock.
constexpr const char* kProcedureLock = "/run/mainstay-procedure.lock";

}  // namespace

HostsLock::HostsLock() : corosync_conf_(corosync_conf_here().value_or("")) {}

/// A user other than root cannot take the lock, but may be able to set up other hosts over ssh.
Status HostsLock::lock(const std::string& token) {
  lock_ = UniqueFd(::open(kProcedureLock, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!lock_) {
    return Done{};
  }
  if (::flock(lock_.get(), LOCK_EX | LOCK_NB) != 0) {
    return fail(Errc::conflict,
                "nothing was changed: another command on this host is changing the cluster's "
                "nodes. Run this command when that one has ended");
  }
  return ::write(lock_.get(), token.data(), token.size()) < 0
             ? Status(fail_errno(formatted("cannot write {}", kProcedureLock)))
             : Done{};
}

bool HostsLock::acquire(const Strings& hosts, Procedure checks, Way way) {
  // The token tells this command's own lock from that of another one.
  const auto token = new_cluster_uuid();
  if (const Status locked = token ? lock(*token) : token.error(); !locked) {
    print_error(locked.error());
    return false;
  }
  checks.push_back({.announced = {},
                    .hosts = hosts,
                    .action = NodeCommand{"check-no-procedure", {*token}},
                    .failure = "nothing was changed"});
  if (execute(checks, way) != kDone) {
    return false;
  }
  if (corosync_conf_here().value_or("") != corosync_conf_) {
    print_error(fail(Errc::conflict,
                     "nothing was changed: another command has just changed corosync.conf. Run "
                     "this command again"));
    return false;
  }
  return true;
}

}  // namespace mainstay::cli
