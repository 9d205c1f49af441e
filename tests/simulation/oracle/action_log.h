// SPDX-License-Identifier: Apache-2.0
// The agent actions as they really ran, and the roles that they gave to the resources.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/simulation/oracle/plans.h"

namespace mainstay::simulation {

struct Action {
  NodeId node = 0;
  std::string instance;  ///< The name of the service, which has a number in a unique clone.
  std::string resource;  ///< The ID of its primitive.
  std::string task;
  std::string notification = {};  ///< Such as "pre-start", if the task is "notify".
  NodeId target = 0;              ///< Of a live migration.
  bool ends_migration = false;    ///< It is the stop on a node that the service has already left.
  const Plan* plan = nullptr;
  TimePoint end = {};
  int exit_code = 0;

  bool changes_state() const { return task != "monitor" && task != "notify"; }
  std::string text() const;
};

class ActionLog {
 public:
  explicit ActionLog(const EventLoop& loop) : loop_(loop) {}

  void on_begin(const Action& action);
  /// The agent host has died during an action of the instance.
  void on_killed(NodeId node, const std::string& instance);
  /// The cluster receives no result of the node's stops that end after `since`.
  void on_results_lost(NodeId node, TimePoint since);

  std::vector<Action> running() const;
  TimePoint last_begin() const { return last_begin_; }
  /// The actions of the plan that have begun and change a state.
  const std::vector<Action>& begun_in(const Plan* plan) { return begun_[plan]; }
  /// The nodes to which a live migration has ever begun.
  const NodeSet& migration_targets() const { return migration_targets_; }
  /// Whether an action of the resource from another plan has ended after `later` was made. A start
  /// that is complete does not count, because the plan had to assume that.
  bool has_outlived_its_plan(const std::string& resource, const Plan& later) const;
  /// The nodes on which `task`, "start" or "promote", has succeeded and no action has begun to undo
  /// it. The service may have died there since.
  NodeSet completed(const std::string& task, const std::string& resource) const;
  /// The nodes on which a start has begun or a probe has failed, and no stop has succeeded since.
  NodeSet unstopped(const std::string& resource) const;
  /// Whether that is true of the node for any resource.
  bool has_unstopped(NodeId node) const;

 private:
  struct Progress {
    TimePoint started = TimePoint::max();
    TimePoint promoted = TimePoint::max();
  };
  using Placement = std::pair<NodeId, std::string>;  ///< A node and an instance.

  const EventLoop& loop_;
  TimePoint last_begin_;
  std::vector<Action> recent_;
  NodeSet migration_targets_;
  std::map<const Plan*, std::vector<Action>> begun_;
  std::map<std::string, std::map<Placement, Progress>> progress_;
};

}  // namespace mainstay::simulation
