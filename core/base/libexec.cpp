// SPDX-License-Identifier: Apache-2.0
// Apart from own_program.cpp, because this file alone depends on the installation's directories.
#include <unistd.h>

#include <cstdlib>

#include "core/base/own_program.h"

namespace mainstay {

std::string libexec_program(const std::string& name) {
  const char* given = std::getenv("MAINSTAY_LIBEXEC");  // NOLINT(concurrency-mt-unsafe): one thread
  if (given != nullptr && *given != '\0') {
    return given + ("/" + name);
  }
  const std::filesystem::path beside = own_program().parent_path() / name;
  return beside.is_absolute() && ::access(beside.c_str(), X_OK) == 0
             ? beside.string()
             : MAINSTAY_LIBEXEC_DIR "/" + name;
}

}  // namespace mainstay
