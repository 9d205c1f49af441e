// SPDX-License-Identifier: Apache-2.0
// The record of an action whose processes may exist, for a later agent host.
#pragma once

#include <sys/resource.h>

#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/executor/host/process_table.h"

namespace mainstay::executor::host {

struct ActionRecord {
  rlim_t mark = 0;  ///< see process_mark.h
  /// The agent host while the action runs in it. A thread of a killed process can still complete a
  /// system call such as mount(2).
  ProcessId host = {};
  pid_t session = 0;  ///< of the agent host
};

/// One symbolic link whose target is "MARK HOST-PID HOST-START-TIME SESSION". Each access is one
/// atomic system call. The directory must be one that a reboot clears.
class ActionRecordFile {
 public:
  ActionRecordFile(const std::string& directory, const std::string& resource);

  std::optional<ActionRecord> read() const;
  /// Creates the directory if it is missing.
  Status write(const ActionRecord& record) const;
  void remove() const;

 private:
  std::string path_;
};

}  // namespace mainstay::executor::host
