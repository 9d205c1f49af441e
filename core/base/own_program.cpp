// SPDX-License-Identifier: Apache-2.0
#include "core/base/own_program.h"

#include <cerrno>
#include <system_error>

#include "core/base/bundle_loader.h"

namespace mainstay {
namespace {

std::filesystem::path executed_file() {
  std::error_code failure;
  return std::filesystem::read_symlink("/proc/self/exe", failure);
}

}  // namespace

bool is_in_bundle() {
  static const bool is_loaded = executed_file().filename() == kBundleLoader;
  return is_loaded;
}

std::filesystem::path own_program() {
  return is_in_bundle() ? executed_file().parent_path() / program_invocation_short_name
                        : executed_file();
}

std::string tools_directory() {
  const std::filesystem::path here = own_program().parent_path();
  std::error_code failure;
  for (const std::filesystem::path& tools : {here / "crm", here.parent_path() / "crm"}) {
    if (std::filesystem::is_directory(tools, failure)) {
      return tools.string();
    }
  }
  return {};
}

}  // namespace mainstay
