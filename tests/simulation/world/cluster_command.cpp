// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/cluster_command.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/hosts/cluster.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/cib_command.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kPollInterval{200};

Args names_of(const NodeSet& nodes) {
  Args names;
  for (const NodeId id : nodes) {
    names.push_back(node_name(id));
  }
  return names;
}

class ProcedureRun : public std::enable_shared_from_this<ProcedureRun> {
 public:
  ProcedureRun(World& world, cli::Procedure steps, NodeSet nodelist, std::function<void()> on_exit)
      : world_(world),
        steps_(std::move(steps)),
        nodelist_(std::move(nodelist)),
        on_exit_(std::move(on_exit)) {}

  void begin_step() {
    const auto is_down = [this](const std::string& host) { return !node_of(host).is_up(); };
    if (next_ == steps_.size() || std::ranges::any_of(steps_[next_].hosts, is_down)) {
      on_exit_();
      return;
    }
    const cli::HostStep& step = steps_[next_++];
    if (const auto* order = std::get_if<cli::NodeCommand>(&step.action)) {
      for (const std::string& host : step.hosts) {
        execute(node_of(host), *order);
      }
    }
    await_step();
  }

 private:
  Node& node_of(const std::string& host) { return world_.node(node_id(host)); }

  void await_step() {
    world_.loop.after(kPollInterval, [self = shared_from_this()] {
      std::erase_if(self->stopping_,
                    [](Node* node) { return !node->daemon || node->is_enabled(); });
      if (self->stopping_.empty()) {
        self->complete_step();
      } else {
        self->await_step();
      }
    });
  }

  void complete_step() {
    for (Node* node : std::exchange(destroyed_, {})) {
      stop_corosync(*node);
      node->overwrite_store("");
      // Removing a node leaves its unmanaged resources running, so the administrator reboots it.
      node->services.clear();
      world_.update_guests();
      node->watchdog.disarm();
    }
    begin_step();
  }

  void stop_corosync(Node& node) {
    if (!node.is_enabled()) {
      world_.corosync.stop(node.id);
    }
  }

  void execute(Node& node, const cli::NodeCommand& order) {
    world_.trace("{}: {} {}", node.name, order.verb, join(order.arguments, " "));
    if (order.verb == "start") {
      node.start_cluster();
    } else if (order.verb == "stop-manager" || order.verb == "destroy") {
      if (world_.corosync.is_listed(node.id)) {
        world_.administrator.on_stopped(node);
      }
      node.stop_daemon();
      stopping_.push_back(&node);
      if (order.verb == "destroy") {
        destroyed_.push_back(&node);
      }
    } else if (order.verb == "stop-corosync") {
      stop_corosync(node);
    } else if (order.verb == "reload-corosync") {
      reload();
    } else if (order.verb == "forget-node") {
      world_.administrator.insist({"crm_node", "--remove", order.arguments.front()});
    } else {
      world_.oracle.report("simulation", "unknown host order " + order.verb);
    }
  }

  /// The model has one corosync.conf for all nodes, so it changes only while all can be reached.
  void reload() {
    const auto is_reachable = [this](NodeId id) {
      return world_.node(id).is_up() && !world_.node(id).suffers(Fault::corosync_hang);
    };
    const auto is_leaving = [this](const Node& node) {
      return nodelist_.contains(node.id) || !world_.corosync.is_running(node.id);
    };
    if (!world_.corosync.is_partitioned() && std::ranges::all_of(nodelist_, is_reachable) &&
        std::ranges::all_of(world_.nodes, is_leaving)) {
      world_.corosync.reload(nodelist_);
    } else {
      next_ = steps_.size();
    }
  }

  World& world_;
  cli::Procedure steps_;
  NodeSet nodelist_;
  std::function<void()> on_exit_;
  std::size_t next_ = 0;
  std::vector<Node*> stopping_;
  std::vector<Node*> destroyed_;
};

/// Returns no steps for a change that the command or a careful administrator refuses.
cli::Procedure change_nodelist(World& world, const Node& node, const Args& args,
                               NodeSet& nodelist) {
  const std::string& target = args.at(3);
  const NodeId id = node_id(target);
  if (args[2] == "add" && world.exists(id) && !nodelist.contains(id)) {
    const Args others = names_of(nodelist);
    nodelist.insert(id);
    return cli::add_node(target, others, {}, {}, {.start = args.back() == "--start"});
  }
  // Watchdog fencing requires three nodes.
  const std::size_t fewest = has_watchdog(world.scenario) ? 3 : 2;
  if (args[2] == "remove" && id != node.id && nodelist.size() > fewest && nodelist.erase(id) > 0) {
    return cli::remove_nodes({target}, names_of(nodelist), {}, false);
  }
  return {};
}

}  // namespace

void run_cluster_command(World& world, Node& node, const Args& args,
                         std::function<void()> on_exit) {
  NodeSet nodelist = world.corosync.nodelist();
  const Args hosts = args.back() == "--all" ? names_of(nodelist) : Args{node.name};
  cli::Procedure steps = args.at(1) == "start" ? cli::start_cluster(hosts)
                         : args[1] == "stop"   ? cli::stop_cluster(hosts)
                                               : change_nodelist(world, node, args, nodelist);
  std::make_shared<ProcedureRun>(world, std::move(steps), std::move(nodelist), std::move(on_exit))
      ->begin_step();
}

}  // namespace mainstay::simulation
