// SPDX-License-Identifier: Apache-2.0
// Makes a command that changes whole nodes safe to interrupt. `status` reports it on each of its
// nodes until it has finished, the same command continues it, and only one runs at a time.
#pragma once

#include <optional>
#include <string>

#include "core/client/holds.h"
#include "core/hosts/hosts_lock.h"
#include "core/report/status/procedure_record.h"

namespace mainstay::cli {

/// None also if this user cannot read the record.
std::optional<report::ProcedureRecord> unfinished_procedure_here();

/// The step that removes the record from the hosts.
HostStep end_of_procedure(const Strings& hosts);

class RecordedProcedure {
 public:
  /// Create it before reading corosync.conf. `subject` is the command with the arguments that
  /// identify it, and `more` has its other arguments.
  RecordedProcedure(const Invocation& invocation, const Strings& subject, const Strings& more = {});

  /// This host's record, if it is of an unfinished run of the same command.
  const std::optional<report::ProcedureRecord>& earlier() const { return earlier_; }

  /// Whether an unfinished run of the same command has set the host up, and mainstayd has not used
  /// those files since. They can then be replaced without --force.
  bool has_unused_files(const std::string& host, Way way) const;

  /// Acquires the HostsLock, and then writes the record on the hosts. The caller must run
  /// end_of_procedure() after its last change. Returns false after printing an error.
  bool begin(const Strings& hosts, Procedure checks, Way way = Way::automatic,
             const std::string& saved = {});

  /// See RunningProcedure::renew().
  void renew() { running_.renew(); }

 private:
  report::ProcedureRecord record_;
  std::optional<report::ProcedureRecord> earlier_;
  HostsLock lock_;
  RunningProcedure running_;
};

}  // namespace mainstay::cli
