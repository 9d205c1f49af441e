// SPDX-License-Identifier: Apache-2.0
// Keeps systemd from starting the units that the cluster manages. core/daemon/guarded_units.h has
// the mechanism.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/model/managed_unit.h"
#include "core/node/settings.h"
#include "core/os/system.h"

namespace mainstay::node {

class UnitGuard {
 public:
  UnitGuard(os::System system, const Settings& settings);

  /// A start by hand is allowed or refused at once. systemd learns of other units soon after.
  void guard(const model::ManagedUnits& units);
  /// For `status`. Empty if all units are guarded.
  const std::string& problem() const { return problem_; }

 private:
  void permit(const model::ManagedUnits& units);
  void install();

  Files& files_;
  std::string program_;
  std::string permits_;
  std::set<std::string> resources_;
  std::vector<std::string> wanted_;  ///< the arguments of the program
  std::optional<std::vector<std::string>> installed_;
  std::string problem_;
  std::unique_ptr<os::ProgramRunner> runner_;
  os::Timer retry_;
};

}  // namespace mainstay::node
