// SPDX-License-Identifier: Apache-2.0
#include "core/client/temporary_directory.h"

#include <stdlib.h>  // NOLINT(modernize-deprecated-headers): mkdtemp is POSIX's

#include <filesystem>
#include <system_error>

namespace mainstay::cli {

TemporaryDirectory::TemporaryDirectory()
    : path_(std::filesystem::temp_directory_path() / "mainstay-XXXXXX") {
  if (::mkdtemp(path_.data()) == nullptr) {
    path_.clear();
  }
}

TemporaryDirectory::~TemporaryDirectory() {
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

}  // namespace mainstay::cli
