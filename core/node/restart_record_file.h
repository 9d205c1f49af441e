// SPDX-License-Identifier: Apache-2.0
// The state that an earlier daemon of this boot has left in the run directory.
#pragma once

#include <optional>
#include <string>

#include "core/base/saved_state.h"
#include "core/controller/context/event.h"

namespace mainstay::node {

/// The file of controller::SaveRestartRecord.
class RestartRecordFile {
 public:
  RestartRecordFile(Files& files, const RestartState& state);

  /// None if the file is missing or unreadable.
  std::optional<controller::Restarted> read() const;
  /// A failure is logged, and removes the previous record, which would be trusted.
  void save(const std::string& record);

  /// 0.2.0 writes no restart record, so the package saves that daemon's CIB before it restarts the
  /// daemon. If RestartState::upgrade_cib exists, this function converts it into the record and
  /// removes it. Returns read(), with the time of that file. `has_started`: the executor has
  /// records of started resources.
  std::optional<controller::Restarted> read_after_upgrade(const std::string& node,
                                                          bool has_started);

 private:
  RestartFile record_;
  RestartFile saved_cib_;
};

}  // namespace mainstay::node
