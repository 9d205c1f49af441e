// SPDX-License-Identifier: Apache-2.0
// The child processes of a simulated daemon.
#pragma once

#include "core/os/processes.h"

namespace mainstay::simulation {

class Node;
class ProcessLoop;
struct World;

class Programs final : public os::Processes {
 public:
  Programs(World& world, Node& node, ProcessLoop& daemon)
      : world_(world), node_(node), daemon_(daemon) {}

  std::unique_ptr<os::ProgramRunner> make_runner() override;
  Result<std::unique_ptr<os::Helper>> start_helper(os::HelperRequest request,
                                                   os::Helper::Listener listener) override;
  void kill_group(int process_group) override;
  void clear_cgroups(const std::string& /*parent*/) override {}

 private:
  World& world_;
  Node& node_;
  ProcessLoop& daemon_;
};

}  // namespace mainstay::simulation
