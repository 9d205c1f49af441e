// SPDX-License-Identifier: Apache-2.0
// Answers the checks of load balancers. While the state of a resource is unknown, after a restart
// of the daemon or a refresh, its last answer stays valid for a time that is shorter than any
// takeover by another node.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/saved_state.h"
#include "core/cib/serving.h"
#include "core/controller/controller.h"

namespace mainstay::node {

class RoleAnswers {
 public:
  struct Moment {
    const cib::Document& cib;
    const controller::Controller* controller;  ///< null before the first view
    TimePoint now;
    /// The other nodes need this long to notice the loss of this one. None without corosync.
    std::optional<Duration> until_missed;
  };

  RoleAnswers(Files& files, const std::string& run_dir);

  /// Continues with the answers of the previous daemon. Call it when clients can connect.
  void take_over(TimePoint now);
  /// Never `unknown`. None if there is no such resource.
  std::optional<cib::Serving> answer(const std::string& id, const Moment& at);
  /// Call it with all effects of the controller. A stop or demotion voids the last answers.
  void observe(const std::vector<controller::Effect>& effects);
  /// Leaves the current answer for each resource that was ever checked.
  void hand_over(const Moment& at);

 private:
  struct Answer {
    cib::Serving state = cib::Serving::stopped;
    TimePoint until;
  };

  RestartFile file_;
  std::map<std::string, Answer> last_;  ///< only for resources that exist or have existed
};

}  // namespace mainstay::node
