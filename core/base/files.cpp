// SPDX-License-Identifier: Apache-2.0
#include "core/base/files.h"

#include <unistd.h>

#include <filesystem>

namespace mainstay {

Status Files::move_into_place(const std::string& temporary, const std::string& path) {
  Status renamed = rename(temporary, path);
  if (!renamed) {
    remove(temporary);
  }
  return renamed;
}

Status Files::replace(const std::string& path, std::string_view text, mode_t mode) {
  const std::string temporary = path + ".new." + std::to_string(::getpid());
  if (Status written = create(temporary, text, mode); !written) {
    return written;
  }
  if (Status renamed = move_into_place(temporary, path); !renamed) {
    return renamed;
  }
  const std::string directory = std::filesystem::path(path).parent_path().string();
  return sync_directory(directory.empty() ? "." : directory);
}

Status Files::replace_unsynced(const std::string& path, std::string_view text) {
  const std::string temporary = path + ".new";
  if (Status written = overwrite(temporary, text); !written) {
    remove(temporary);
    return written;
  }
  return move_into_place(temporary, path);
}

}  // namespace mainstay
