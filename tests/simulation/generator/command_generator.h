// SPDX-License-Identifier: Apache-2.0
// Draws the commands that set an option or add a constraint, for the setup and for the steps.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/cib/options.h"
#include "tests/simulation/generator/random.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class CommandGenerator {
 public:
  /// The settings of `scenario` must be complete.
  CommandGenerator(Random& random, const Scenario& scenario);

  Args option();
  /// A location, or orderings and a colocation between two resources; sometimes nothing.
  std::vector<Args> constraints();

  /// A cluster node, or sometimes a remote node.
  std::string any_machine();
  /// A primitive whose agent is simulated.
  std::string any_primitive() { return random_.one_of(primitives_); }

 private:
  std::string owner_of_meta(const cib::Option& option);
  std::string operation_for(const std::string& assignment);
  Args location();
  void add_orderings(const std::string& first, const std::string& then, std::vector<Args>& to);
  Args colocation(const std::string& dependent, const std::string& primary);

  Random& random_;
  const Scenario& scenario_;
  Args primitives_;
  Args clones_;
  /// The resources that constraints name. Each depends only on an earlier one, which avoids loops.
  Args units_;
  std::set<std::string> dependents_;
  int locations_ = 0;
};

}  // namespace mainstay::simulation
