// SPDX-License-Identifier: Apache-2.0
// A private directory that is removed with the object.
#pragma once

#include <string>

namespace mainstay::cli {

class TemporaryDirectory {
 public:
  TemporaryDirectory();
  ~TemporaryDirectory();
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
  /// Empty if it could not be created, because the disk is full or not writable.
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace mainstay::cli
