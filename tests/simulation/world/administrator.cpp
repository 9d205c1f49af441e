// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/administrator.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "core/cib/duration.h"
#include "core/model/node_activity.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/cib_command.h"
#include "tests/simulation/world/cluster_command.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// The commands that restrict resources, and their opposites, which take the same first argument.
constexpr auto kOpposites = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"node standby", "node unstandby"},
    {"node maintenance", "node unmaintenance"},
    {"resource disable", "resource enable"},
    {"resource unmanage", "resource manage"},
    {"resource ban", "resource clear"},
    {"resource move-with-constraint", "resource clear"},
});

constexpr Duration kUpgradePause = std::chrono::seconds(20);

bool is_member(const Node& node) {
  return node.daemon && node.daemon->controller() != nullptr &&
         node.daemon->controller()->info().synced;
}

/// Removes the words of the form --NAME[=VALUE] from `args`.
Options take_options(Args& args) {
  Options options;
  std::erase_if(args, [&options](std::string_view word) {
    if (!word.starts_with("--")) {
      return false;
    }
    const std::string name(take_until(word, '=').substr(2));
    options[name] = word;
    return true;
  });
  return options;
}

/// The command is `attrd_updater NAME VALUE [NODE]`. The value "-" deletes the attribute.
model::AttributeUpdate attribute_update(const Args& args, const Options& options) {
  return {.name = args.at(1),
          .value = args.at(2) == "-" ? std::nullopt : std::optional(args[2]),
          .dampening = options.contains("delay") ? cib::parse_duration(options.at("delay")).value()
                                                 : Duration{0},
          .is_private = options.contains("private")};
}

}  // namespace

Administrator::Administrator(World& world) : world_(world) {
  for (const Args& command : world.scenario.setup) {
    remember_undo(1, command);
  }
}

void Administrator::run(Node& node, const Args& args) {
  last_command_ = args;
  last_reply_ = "pending";
  if (node.is_remote()) {
    run_on_remote(node, args);
  } else if (args[0] == "install") {
    node.level = args.at(1) == "current" ? world_.options.level : std::stoi(args[1]);
  } else if (node.is_up() && world_.corosync.is_listed(node.id)) {
    remember_undo(node.id, args);
    execute(node, args, [] {});
  }
}

void Administrator::on_reply(const Args& args, const ipc::Reply& reply) {
  if (args != last_command_) {
    return;
  }
  if (reply.error) {
    last_reply_ = formatted("error: {}: {}", reply.error->code.message(), reply.error->context);
  } else {
    last_reply_ = has_warning(reply) ? "warning: " + reply.detail : "ok";
  }
}

/// There, these commands stand for systemctl.
void Administrator::run_on_remote(Node& node, const Args& args) {
  const std::string command = join(args, " ");
  if (command == "restart" || args[0] == "cluster" || command == "attrd_updater standby on") {
    world_.causes.on_command(node, args);
  }
  if (command == "restart") {
    node.restart_daemon();
  } else if (command == "cluster start") {
    node.start_cluster();
  } else if (command == "cluster stop" && node.id != kReplicaNode) {
    on_stopped(node);
    node.stop_daemon();
  } else if (command == "wait" || args[0] == "attrd_updater") {
    send_request(node, args, [] {});
  }
}

void Administrator::remember_undo(NodeId node, const Args& args) {
  const std::string line = join(args, " ");
  for (const auto& [restriction, opposite] : kOpposites) {
    if (line.starts_with(restriction)) {
      undo_.insert(split(formatted("{} {}", opposite, args[0] == "node" ? "--all" : args.at(2))));
    }
  }
  if (line == "property set maintenance-mode=true") {
    undo_.insert(split("property set maintenance-mode=false"));
  } else if (args.back() == "maintenance=true" || args.back() == "is-managed=false") {
    Args opposite = args;
    opposite.back() = args.back() == "maintenance=true" ? "maintenance=false" : "is-managed=true";
    undo_.insert(opposite);
  } else if (line == "resource defaults update target-role=Stopped") {
    // It also disables the fence devices.
    undo_.insert(split("resource defaults update target-role=Started"));
  } else if (line == "resource op defaults update on-fail=block") {
    // It also blocks the stop that an interrupted action requires, and no cleanup replaces that.
    undo_.insert(split("resource op defaults update on-fail="));
  } else if (line == "attrd_updater standby on") {
    undo_.insert({"attrd_updater", "standby", "off", node_name(node)});
  }
}

void Administrator::execute(Node& node, const Args& args, const std::function<void()>& on_success) {
  if (args[0] == "record") {  // It is no cause for any action.
    send_request(node, args, on_success);
    return;
  }
  world_.oracle.on_command(node, args);
  if (args == Args{"restart", "--all"}) {
    for (Node& each : world_.nodes) {
      each.restart_daemon();
    }
  } else if (args[0] == "restart" || args[0] == "upgrade") {
    node.level = args[0] == "upgrade" ? world_.options.level : node.level;
    node.restart_daemon();
  } else if (args == Args{"stop"}) {
    on_stopped(node);
    node.stop_daemon();
  } else if (args == Args{"quorum", "unblock"}) {
    send_request(node, {"attrd_updater", model::kForcedQuorumAttribute, "1"},
                 [this, &node] { world_.corosync.force_quorum(node.id); });
  } else if (args[0] == "cluster") {
    // Two people do not edit corosync.conf at the same time.
    const bool edits = args.at(1) == "node";
    if (edits && std::exchange(changes_nodelist_, true)) {
      return;
    }
    ++running_procedures_;
    run_cluster_command(world_, node, args, [this, edits] {
      --running_procedures_;
      changes_nodelist_ = changes_nodelist_ && !edits;
    });
  } else if (args[0] == "stonith" || args[0] == "attrd_updater" || args[0] == "wait") {
    send_request(node, args, on_success);
  } else {
    run_cib_command(world_, node, args, on_success);
  }
}

/// For the commands that are one request to the daemon.
void Administrator::send_request(Node& node, const Args& args,
                                 const std::function<void()>& on_success) {
  if (!node.daemon ||
      (node.daemon->controller() == nullptr && !node.is_remote() && args[0] != "wait")) {
    return;
  }
  const auto handler = [this, args, on_success](const ipc::Reply& reply) {
    world_.trace("`{}`: {}", join(args, " "), reply.error ? reply.error->context : "done");
    on_reply(args, reply);
    if (!reply.error || reply.error->code == Errc::not_found) {
      on_success();
    }
  };
  Args words = args;
  const Options options = take_options(words);
  const cib::User user = options.contains("user")
                             ? cib::User{.name = options.at("user"), .privileged = false}
                             : cib::User{};
  Daemon& daemon = *node.daemon;
  const auto send = [&](ipc::Request request) {
    daemon.request(std::move(request), handler, user);
  };
  const std::string named = words.size() > 3 ? words[3] : "";
  if (words[0] == "wait") {
    send(ipc::AwaitIdle{});
  } else if (words[0] == "record") {
    world_.records.run(node, words, options, handler);
  } else if (options.contains("agent")) {
    daemon.after(Duration{0}, [&daemon, update = attribute_update(words, options)] {
      daemon.handle(controller::AttributeSet{update});
    });
  } else if (words[0] == "attrd_updater") {
    send(ipc::ChangeAttribute{named, attribute_update(words, options)});
  } else if (words.at(1) == "history") {
    send(ipc::ForgetFencings{named});
  } else if (words[1] == "fence") {
    world_.oracle.on_fault(Duration{0});
    send(ipc::FenceNode{words.at(2), options.contains("off") ? "off" : "reboot", "mainstay"});
  } else if (words[1] != "confirm") {
    world_.oracle.report("simulation", formatted("`{}` is not a command", join(args, " ")));
  } else if (const NodeId target = node_id(words.at(2));
             options.contains("force") ||
             (world_.exists(target) &&
              world_.node(target).switched_off.contains(kBrokenHardware))) {
    // Confirming a node that may run voids every promise, so that requires --force.
    send(ipc::ConfirmFenced{words[2], "mainstay"});
  }
}

void Administrator::insist(const Args& args) {
  undo_.insert(args);
  const auto member = std::ranges::find_if(world_.nodes, is_member);
  if (member == world_.nodes.end()) {
    return;
  }
  // The resource or the node may have been deleted, or never have existed.
  const cib::Document& document = member->daemon->controller()->cib();
  const bool lacks_resource = args[0] == "resource" && args.size() > 2 &&
                              std::ranges::count(args, "defaults") == 0 &&
                              Configuration(document).primitives_in(args[2]).empty();
  const bool lacks_node =
      args[0] == "node" && args.at(1) == "attribute" && world_.exists(node_id(args.at(2))) &&
      !world_.node(node_id(args[2])).is_remote() && !world_.corosync.is_listed(node_id(args[2]));
  if (lacks_resource || lacks_node) {
    undo_.erase(args);
  } else {
    execute(*member, args, [this, args] { undo_.erase(args); });
  }
}

void Administrator::on_stopped(const Node& node) {
  stopped_.insert(node.id);
}

/// Upgrades of several nodes may overlap, unless the watchdog of a remote node requires a daemon.
void Administrator::upgrade(Node& node) {
  if (world_.loop.now() < next_upgrade_) {
    return;
  }
  if (has_watchdog(world_.scenario) && !world_.remotes.empty()) {
    next_upgrade_ = world_.loop.now() + kUpgradePause;
  }
  execute(node, {"upgrade"}, {});
}

bool Administrator::repair_node(Node& node) {
  if (!node.is_up() && !container_of(node.id).empty() && node.host() == nullptr) {
    return true;  // The check of the resources decides whether its container must run.
  }
  if (!node.is_up()) {
    // A node that is merely booting has nothing switched off.
    const Args paths = fabric_devices(world_.scenario);
    if (std::erase_if(node.switched_off, [&](const std::string& device) {
          return std::ranges::find(paths, device) == paths.end();
        }) > 0) {
      node.update_power();
    }
  } else if (node.is_remote() && !node.cut_off_since_boot) {
    if (!node.daemon) {
      node.start_cluster();
    }
    return node.daemon && node.is_enabled();
  } else if (!node.is_remote() && !world_.corosync.is_listed(node.id)) {
    return true;
  } else if (node.cut_off_since_boot || (node.deserves_fencing && node.is_alone())) {
    world_.causes.on_fault(node, {}, Reach::node);
    node.reset();  // Fabric fencing leaves the reboot to the administrator.
  } else if (!node.daemon && !node.is_enabled()) {
    if (has_stopped(node.id) && changes_nodelist_) {
      return true;  // The command may be removing this node, or waiting for another repair.
    }
    const bool is_new = node.stored_cib().empty();
    if (has_stopped(node.id) || is_new) {
      node.start_cluster();
    } else if (world_.oracle.was_fenced(node.id)) {
      node.reset();  // It has left because the cluster fenced it.
    }
  } else if (node.level != world_.options.level) {
    upgrade(node);
  } else {
    return is_member(node) && world_.corosync.is_quorate(node.id);
  }
  return false;
}

bool Administrator::repair() {
  bool all_joined = true;
  for (Node& node : world_.nodes) {
    all_joined = repair_node(node) && all_joined;
  }
  bool are_remotes_up = true;
  for (auto& [id, node] : world_.remotes) {
    are_remotes_up = repair_node(node) && are_remotes_up;
  }
  // A node that cannot stop a resource waits for the cleanup before it leaves.
  if (world_.failures.take_cleanup_request()) {
    insist({"resource", overlooks_failures(world_.scenario) ? "refresh" : "cleanup"});
    owes_refresh_ = overlooks_failures(world_.scenario) && !all_joined && !world_.remotes.empty();
  } else if (all_joined && std::exchange(owes_refresh_, false)) {
    insist({"resource", "refresh"});
  } else if (all_joined && !undo_.empty()) {
    insist(Args(*undo_.begin()));
  }
  // The old daemon waits for its running actions.
  const bool is_upgrading = std::ranges::any_of(world_.nodes, [](const Node& node) {
    return node.daemon && node.daemon->level() != node.level;
  });
  return all_joined && are_remotes_up && !is_upgrading && undo_.empty() && !is_busy() &&
         !owes_refresh_ && !world_.failures.needs_cleanup();
}

}  // namespace mainstay::simulation
