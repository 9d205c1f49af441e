// SPDX-License-Identifier: Apache-2.0
#include "core/base/files.h"

#include <unistd.h>

#include <filesystem>

namespace mainstay {
namespace {

std::string directory_of(const std::string& path) {
  const std::string directory = std::filesystem::path(path).parent_path();
  return directory.empty() ? "." : directory;
}

}  // namespace

Status Files::make_durable_directory(const std::string& path) {
  const std::string parent = directory_of(path);
  if (parent == path || exists(path)) {
    return Done{};
  }
  Status made = make_durable_directory(parent);
  made = made ? make_directory(path, std::nullopt) : made;
  return made ? sync_directory(parent) : made;
}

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
  return sync_directory(directory_of(path));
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
