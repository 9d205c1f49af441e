// SPDX-License-Identifier: Apache-2.0
// A folder that only this user sees and that goes with the object.
#pragma once

#include <string>

namespace mainstay::cli {

class TemporaryDirectory {
 public:
  TemporaryDirectory();
  ~TemporaryDirectory();
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
  /// Empty if there is none: the disk is full, or nobody may write there.
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace mainstay::cli
