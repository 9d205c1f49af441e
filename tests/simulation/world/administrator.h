// SPDX-License-Identifier: Apache-2.0
// The person who types commands, and who takes back at the end what keeps resources from running.
#pragma once

#include <functional>
#include <set>

#include "core/base/time.h"
#include "core/ipc/protocol.h"
#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/world/votequorum.h"

namespace mainstay::simulation {

class Node;
struct World;

class Administrator {
 public:
  explicit Administrator(World& world);

  void run(Node& node, const Args& args);
  /// Has repair() repeat the command until it succeeds, and tries it now.
  void insist(const Args& args);
  void on_reply(const Args& args, const ipc::Reply& reply);
  /// The result of the last command of a step: "pending", "ok", "warning: ..." or "error: ...".
  const std::string& last_reply() const { return last_reply_; }
  void on_stopped(const Node& node);
  bool has_stopped(NodeId id) const { return stopped_.contains(id); }

  /// Whether the node may have the transient attribute `standby`.
  bool has_set_standby(NodeId id) const {
    return undo_.contains({"attrd_updater", "standby", "off", node_name(id)});
  }
  /// Whether a command is in force that repair() will take back.
  bool restricts_resources() const { return !undo_.empty(); }
  bool is_busy() const { return running_procedures_ > 0; }

  /// Does the next part of the work that the cluster cannot do by itself. Returns true if none is
  /// left.
  bool repair();

 private:
  void execute(Node& node, const Args& args, const std::function<void()>& on_success);
  void send_request(Node& node, const Args& args, const std::function<void()>& on_success);
  void run_on_remote(Node& node, const Args& args);
  void remember_undo(NodeId node, const Args& args);
  void upgrade(Node& node);
  bool repair_node(Node& node);

  World& world_;
  Args last_command_;
  std::string last_reply_;
  std::set<Args> undo_;
  bool owes_refresh_ = false;  ///< a partition without quorum cannot refresh remote nodes
  NodeSet stopped_;
  TimePoint next_upgrade_;
  int running_procedures_ = 0;
  bool changes_nodelist_ = false;
};

}  // namespace mainstay::simulation
