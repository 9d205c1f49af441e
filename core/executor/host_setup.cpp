// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host_setup.h"

#include <algorithm>
#include <utility>

namespace mainstay::executor {
namespace {

constexpr Duration kNativeGrace{200};
// The shell host ends a late action by itself: SIGTERM, a second, SIGKILL.
constexpr Duration kShellGrace{3'000};

}  // namespace

std::string file_name(const std::string& path) {
  return path.substr(path.rfind('/') + 1);
}

HostSlot::Setup host_setup(const AgentExecutorOptions& options, const Catalog& catalog,
                           const std::string& host) {
  HostSlot::Setup setup;
  setup.parallel = options.parallel;
  if (!is_plugin(host)) {
    setup.name = host.empty() ? "shell agents" : "fence agents";
    setup.grace = kShellGrace;
    setup.arguments = {options.host_program, "--shell", "--init-dir",
                       options.scripts.init_directory()};
    for (const auto& [option, path] : {std::pair("--process-records", options.processes_directory),
                                       std::pair("--resource-cgroups", options.cgroup)}) {
      if (!path.empty()) {
        setup.arguments.insert(setup.arguments.end(), {option, path});
      }
    }
  } else {
    setup.name = "plugin " + file_name(host);
    setup.plugin = host;
    setup.grace = kNativeGrace;
    setup.arguments = {options.host_program, "--plugin", host};
    const auto agent = std::find_if(catalog.agents.begin(), catalog.agents.end(),
                                    [&](const NativeAgent& item) { return item.file == host; });
    if (agent != catalog.agents.end() && agent->contained) {
      setup.cgroup_parent = options.cgroup;
    }
  }
  if (!options.actions_directory.empty()) {
    setup.arguments.insert(setup.arguments.end(), {"--action-records", options.actions_directory});
  }
  setup.arguments.insert(setup.arguments.end(),
                         {"--ocf-root", options.scripts.ocf_root, "--fence-dir",
                          options.scripts.fence_directory(), "--state-dir", options.state_directory,
                          "--secrets-dir", options.scripts.secrets_directory()});
  return setup;
}

}  // namespace mainstay::executor
