// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/checkpoints.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "core/base/saved_state.h"
#include "core/hosts/backup.h"

namespace mainstay::cli {

Result<std::vector<cib_store::Generation>> checkpoints() {
  const std::string directory = std::filesystem::path(RebootState::kCib).parent_path();
  if (::access(directory.c_str(), R_OK | X_OK) != 0 && errno != ENOENT) {
    return fail_errno("cannot read the checkpoints in " + directory);
  }
  return cib_store::past_generations(system_files(), directory);
}

Result<cib::Document> load_checkpoint(const std::string& word) {
  const auto all = checkpoints();
  if (!all) {
    return all.error();
  }
  const auto found = std::ranges::find_if(
      *all, [&](const cib_store::Generation& each) { return std::to_string(each.number) == word; });
  auto loaded = found == all->end()
                    ? fail(Errc::not_found, "checkpoint '" + word +
                                                "' does not exist on this node. List the "
                                                "checkpoints with 'mainstay config checkpoint'")
                    : cib_store::load_generation(system_files(), found->path);
  return loaded ? Result<cib::Document>(std::move(loaded->document)) : loaded.error();
}

}  // namespace mainstay::cli
