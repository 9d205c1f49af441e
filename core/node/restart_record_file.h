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

 private:
  RestartFile record_;
};

}  // namespace mainstay::node
