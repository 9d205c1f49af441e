// SPDX-License-Identifier: Apache-2.0
// As in Pacemaker, a refresh in maintenance releases the service of a deleted resource. This class
// decides from the order of the commands whether the cluster may do that.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/oracle/check.h"
#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

class Releases {
 public:
  explicit Releases(const Scenario& scenario);

  /// A command may take effect at any time between these two calls.
  void on_command(NodeId node, const Args& args);
  void on_acknowledged(NodeId node, const Args& args);

  /// The node is about to forget the resource.
  Check on_release(NodeId node, const std::string& resource);
  bool is_released(NodeId node, const std::string& resource) const {
    return released_.contains({node, resource});
  }

 private:
  Names deleted_;
  /// The nodes in maintenance, and the properties that keep a deleted resource running.
  Names unmanaged_;
  std::multiset<std::string> pending_unmanaged_;
  int pending_refreshes_ = 0;
  Names releasable_;
  std::set<std::pair<NodeId, std::string>> released_;
};

}  // namespace mainstay::simulation
