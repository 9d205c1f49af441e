// SPDX-License-Identifier: Apache-2.0
// All parts of one simulation run.
#pragma once

#include <cstdio>
#include <deque>
#include <format>
#include <functional>
#include <string>
#include <string_view>

#include "core/base/format.h"
#include "core/controller/wire/features.h"
#include "tests/simulation/generator/random.h"
#include "tests/simulation/generator/scenario.h"
#include "tests/simulation/oracle/action_log.h"
#include "tests/simulation/oracle/causes.h"
#include "tests/simulation/oracle/counters.h"
#include "tests/simulation/oracle/lasting_failures.h"
#include "tests/simulation/oracle/oracle.h"
#include "tests/simulation/oracle/releases.h"
#include "tests/simulation/world/administrator.h"
#include "tests/simulation/world/corosync.h"
#include "tests/simulation/world/event_loop.h"
#include "tests/simulation/world/links.h"
#include "tests/simulation/world/node.h"
#include "tests/simulation/world/record_writer.h"

namespace mainstay::simulation {

struct RunOptions {
  bool trace = false;                    ///< Prints every event on stdout.
  std::string input_directory = {};      ///< Receives the scheduler's inputs, unless it is empty.
  std::uint64_t* fingerprint = nullptr;  ///< If set, every effect of every node changes it.
  std::string promise = {};              ///< If set, the oracle ignores the other promises.
  int level = controller::kLevel;        ///< The protocol level of the newest release.
};

struct World {
  World(const Scenario& to_run, const RunOptions& run_options);
  World(const World&) = delete;
  World& operator=(const World&) = delete;
  ~World();

  Node& node(NodeId id) { return id < kGuestNode ? nodes.at(id - 1) : remotes.at(id); }
  bool exists(NodeId id) const { return (id >= 1 && id <= nodes.size()) || remotes.contains(id); }
  /// `members`, and the remote and guest nodes that should be online with them.
  NodeSet with_remotes(NodeSet members) const;
  /// The machines on which a service of the primitive is active. An empty role is any role.
  NodeSet nodes_with(const std::string& resource, const std::string& role) const;
  /// Call it when a service has started or ended: a guest runs while its container does.
  void update_guests();

  /// These return early after a violation.
  void run_for(Duration duration);
  /// Evaluates the condition first, after each event, and at the limit.
  void run_until(const std::function<bool()>& condition, Duration limit);
  /// Waits for an event that a step names as its trigger. Returns its node, or 0 after `limit`.
  NodeId run_until_event(const std::string& event, Duration limit);
  void announce(std::string_view event, NodeId where, std::string_view resource = {});

  template <class... Values>
  void trace(std::format_string<Values...> pattern, const Values&... values) const {
    if (options.trace) {
      print_to(stdout, "{:>7} {}\n", loop.now().time_since_epoch().count(),
               formatted<Values...>(pattern, values...));
    }
  }

  const Scenario& scenario;
  Scenario so_far;  ///< Without the steps that have not begun.
  const RunOptions& options;
  EventLoop loop;
  Random random;
  const Node* running_node = nullptr;  ///< Whose process has run last, for the log.
  bool has_started_again = false;      ///< After a step, a daemon has started while no other ran.
  /// The configured nodes, and a spare one for `cluster node add`.
  std::deque<Node> nodes;
  std::map<NodeId, Node> remotes;  ///< Guest nodes, too.
  std::vector<Node*> machines;     ///< Both kinds.
  Links links{*this};
  Corosync corosync;
  Administrator administrator;
  RecordWriter records{*this};
  Plans plans{loop, options.input_directory};
  ActionLog actions{loop};
  Causes causes{*this};
  LastingFailures failures{*this};
  Releases releases{scenario};
  Counters counters{loop, scenario.has_expectations()};
  Oracle oracle;

 private:
  bool run_one(TimePoint limit);
  void review_causes();

  std::string awaited_event_;
  NodeId event_node_ = 0;
};

}  // namespace mainstay::simulation
