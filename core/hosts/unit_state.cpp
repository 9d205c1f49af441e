// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/unit_state.h"

#include <algorithm>
#include <array>
#include <system_error>

#include "core/base/read_file.h"

namespace mainstay::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxProcesses = 1UL << 20U;  // bytes of their list

/// Where systemd keeps the cgroups of services, by version and way of mounting.
constexpr std::array kSlices = {"sys/fs/cgroup/system.slice", "sys/fs/cgroup/systemd/system.slice",
                                "sys/fs/cgroup/unified/system.slice"};

bool has_processes(const fs::path& root, const std::string& service) {
  return std::any_of(kSlices.begin(), kSlices.end(), [&](const char* slice) {
    const auto processes =
        read_file((root / slice / service / "cgroup.procs").string(), kMaxProcesses);
    return processes && !processes->empty();
  });
}

/// Whether a target there has it in Wants=.
bool is_wanted(const fs::path& directory, const std::string& service) {
  std::error_code none;
  const fs::directory_iterator entries(directory, none);
  return std::any_of(begin(entries), end(entries), [&](const fs::directory_entry& entry) {
    const std::string kind = entry.path().extension().string();
    return (kind == ".wants" || kind == ".requires") &&
           fs::is_symlink(fs::symlink_status(entry.path() / service, none));
  });
}

}  // namespace

std::optional<report::DaemonState> state_of_running_unit(const std::string& unit,
                                                         const fs::path& root) {
  const std::string service = unit + ".service";
  const fs::path own = root / "etc/systemd/system";
  const fs::path passing = root / "run/systemd/system";
  std::error_code none;
  // Masked, replaced or enabled until the next boot: rare, and systemctl has words for it.
  const bool is_special = fs::exists(fs::symlink_status(own / service, none)) ||
                          fs::exists(fs::symlink_status(passing / service, none)) ||
                          is_wanted(passing, service);
  if (is_special || !has_processes(root, service)) {
    return std::nullopt;
  }
  return report::DaemonState{.name = unit,
                             .active = "active",
                             .enabled = is_wanted(own, service) ? "enabled" : "disabled"};
}

}  // namespace mainstay::cli
