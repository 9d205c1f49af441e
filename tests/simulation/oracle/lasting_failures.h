// SPDX-License-Identifier: Apache-2.0
// The failures that, as in Pacemaker, last until the administrator runs a cleanup.
#pragma once

#include <map>
#include <string>

#include "core/model/cluster_event.h"
#include "core/model/operation.h"
#include "tests/simulation/oracle/check.h"
#include "tests/simulation/oracle/configuration.h"

namespace mainstay::simulation {

class Node;
struct World;

/// Whether the scenario has options with which the cluster does not react to a dead service.
bool overlooks_failures(const Scenario& scenario);

class LastingFailures {
 public:
  explicit LastingFailures(World& world) : world_(world) {}

  void on_fault(TimePoint end);
  void on_action(const Node& node, const model::ActionRequest& request,
                 const model::ActionOutcome& outcome);
  /// A member has received the result of a failed action.
  void on_failure(const model::ResourceEvent& result);
  /// The cluster counts an action as failed because the node's daemon did not report it in time.
  void on_unanswered(const std::string& task, const std::string& resource, NodeId node);

  bool needs_cleanup() const { return needs_cleanup_; }
  /// Whether it is time for that cleanup, which the caller must then run.
  bool take_cleanup_request();
  /// Names a failure of any time that can keep the resource from recovering without a cleanup.
  Exception holding(const std::string& resource) const;
  bool has_failed(const std::string& resource) const { return failed_.contains(resource); }
  /// Whether the resource may have died without the cluster's knowledge.
  bool may_be_overlooked(const std::string& resource) const;
  /// The nodes on which the cluster must assume that the resource has started.
  NodeSet unanswered_starts(const std::string& resource) const;

 private:
  void require_cleanup(TimePoint after);
  void add_lasting(const std::string& resource, TimePoint after);

  World& world_;
  Names lasting_;           ///< The resources with a failed start or stop that lasts.
  Names failed_;            ///< The resources with any failure.
  TimePoint last_failure_;  ///< The end of the last action that requires a cleanup.
  TimePoint needed_since_;
  TimePoint last_start_;  ///< The end of the last start.
  std::map<std::string, NodeSet> unanswered_starts_;
  int cleanups_ = 0;
  bool had_fault_ = false;
  bool needs_cleanup_ = false;
};

}  // namespace mainstay::simulation
