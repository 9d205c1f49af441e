// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/installed.h"

#include <filesystem>

#include "core/base/own_program.h"

#ifndef MAINSTAY_AGENT_DIR
#error "the build must define MAINSTAY_AGENT_DIR"
#endif

namespace mainstay::executor::host {

std::string plugin_directory() {
  const std::filesystem::path beside =
      own_program().parent_path().parent_path() / "lib/mainstay/agents";
  std::error_code failure;
  return std::filesystem::is_directory(beside, failure) ? beside.string() : MAINSTAY_AGENT_DIR;
}

}  // namespace mainstay::executor::host
