// SPDX-License-Identifier: Apache-2.0
#include "core/base/write_file.h"

#include <sys/stat.h>

#include "core/base/files.h"

namespace mainstay {
namespace {

mode_t usual_mode(const std::string& path) {
  struct stat old {};
  if (::stat(path.c_str(), &old) == 0) {
    return old.st_mode & 07777U;
  }
  const mode_t mask = ::umask(0);
  ::umask(mask);
  return 0666U & ~mask;
}

}  // namespace

Status write_file(const std::string& path, std::string_view text, std::optional<mode_t> mode) {
  return system_files().replace(path, text, mode ? *mode : usual_mode(path));
}

}  // namespace mainstay
