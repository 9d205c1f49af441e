// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/recorded_procedure.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/procedure_marks.h"

namespace mainstay::cli {
namespace {

/// The verb check-no-procedure of orders.sh tests this lock.
constexpr const char* kProcedureLock = "/run/mainstay-procedure.lock";

/// Without --force, because the files that it would destroy may be in use by the next run.
Strings repetition_of(const Invocation& invocation, Strings words, const Strings& more) {
  words.insert(words.end(), more.begin(), more.end());
  for (const auto& [name, value] : invocation.options) {
    const std::string option = value == "true" ? "--" + name : formatted("--{}={}", name, value);
    if (!value.empty() && std::ranges::count(words, option) == 0) {
      words.push_back(option);
    }
  }
  if (!invocation.wait.empty()) {
    words.push_back("--wait=" + invocation.wait);
  }
  return words;
}

HostStep step_of_record(const Strings& hosts, NodeCommand command, std::string failure) {
  return {.announced = {},
          .hosts = hosts,
          .action = std::move(command),
          .failure = std::move(failure),
          .skips_older_releases = true};
}

}  // namespace

std::optional<report::ProcedureRecord> unfinished_procedure_here() {
  const auto text = read_file(RebootState::kProcedureRecord, kMaxRemoteOutput);
  auto record = text ? report::parse_procedure_record(*text) : text.error();
  return record ? std::optional(std::move(*record)) : std::nullopt;
}

HostStep end_of_procedure(const Strings& hosts) {
  return step_of_record(hosts, {"end-procedure"},
                        formatted("unable to remove {}", RebootState::kProcedureRecord));
}

RecordedProcedure::RecordedProcedure(const Invocation& invocation, const Strings& subject,
                                     const Strings& more)
    : record_{join(subject, " "), repetition_of(invocation, subject, more), host_name()},
      earlier_(unfinished_procedure_here()),
      corosync_conf_(corosync_conf_here().value_or("")),
      running_(invocation, cib_edit::procedure::kHostChange) {
  if (earlier_ && earlier_->subject != record_.subject) {
    earlier_.reset();
  }
}

bool RecordedProcedure::has_unused_files(const std::string& host, Way way) const {
  const RemoteOutcome unused = do_everywhere({host}, NodeCommand{"check-unused"}, {}, way).front();
  const auto record = report::parse_procedure_record(unused.output);
  return !unused.error && (earlier_ || (record && record->subject == record_.subject));
}

/// A user other than root cannot take the lock, but may be able to set up other hosts over ssh.
Status RecordedProcedure::lock(const std::string& token) {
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

bool RecordedProcedure::begin(const Strings& hosts, Procedure checks, Way way,
                              const std::string& saved) {
  // The token tells this command's own lock from that of another one.
  const auto token = new_cluster_uuid();
  if (const Status locked = token ? lock(*token) : token.error(); !locked) {
    print_error(locked.error());
    return false;
  }
  checks.push_back(step_of_record(hosts, {"check-no-procedure", {*token}}, "nothing was changed"));
  if (execute(checks, way) != kDone) {
    return false;
  }
  if (corosync_conf_here().value_or("") != corosync_conf_) {
    print_error(fail(Errc::conflict,
                     "nothing was changed: another command has just changed corosync.conf. Run "
                     "this command again"));
    return false;
  }
  record_.saved = saved;
  return execute({step_of_record(hosts, {"begin-procedure", {report::record_text(record_)}},
                                 formatted("unable to write {}", RebootState::kProcedureRecord))},
                 way) == kDone;
}

}  // namespace mainstay::cli
