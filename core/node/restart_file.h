// SPDX-License-Identifier: Apache-2.0
// The state that an earlier daemon of this boot has left in the run directory.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "core/base/files.h"
#include "core/controller/context/event.h"

namespace mainstay::node {

/// The file of controller::SaveRestartRecord.
class RestartFile {
 public:
  RestartFile(Files& files, std::string path) : files_(files), path_(std::move(path)) {}

  /// None if the file is missing or unreadable.
  std::optional<controller::Restarted> read() const;
  /// A failure is logged, and removes the previous record, which would be trusted.
  void save(const std::string& record);

  /// 0.2.0 writes no restart record, so the package saves that daemon's CIB before it restarts the
  /// daemon. If the file `saved_cib` exists, this function converts it into the record and removes
  /// it. Returns read(), with the time of that file. `has_started`: the executor has records of
  /// started resources.
  std::optional<controller::Restarted> read_after_upgrade(const std::string& saved_cib,
                                                          const std::string& node,
                                                          bool has_started);

 private:
  Files& files_;
  std::string path_;
};

}  // namespace mainstay::node
