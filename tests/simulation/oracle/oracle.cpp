// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/oracle.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/oracle/order_check.h"
#include "tests/simulation/oracle/recovery_check.h"
#include "tests/simulation/oracle/waivers.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

/// The text that a command leaves in the configuration, if no generated command removes it again.
std::string evidence_of(const Args& args) {
  if (args[0] == "tag") {
    return formatted("<obj_ref id=\"{}\"", args.back());
  }
  if (args[0] == "resource" && args[1] == "create") {
    return formatted("<primitive id=\"{}\"", args[2]);
  }
  const std::string& last = args.back();
  return last.starts_with("mark") ? formatted("name=\"{}\"", last.substr(0, last.find('='))) : "";
}

bool loses_state(const Args& args) {
  return args[0] == "restart" || args[0] == "upgrade" || args[0] == "cluster" ||
         args[0] == "stonith" ||
         (args[0] == "resource" && (args[1] == "refresh" || args[1] == "cleanup"));
}

}  // namespace

bool overlooks_failures(const Scenario& scenario) {
  return scenario.sets("enabled=false") || scenario.sets("on-fail=ignore");
}

void Oracle::report(const std::string& promise, const std::string& text, const Plan* decided_in) {
  if (!violation_ && !text.empty() && !is_waived(world_.scenario, promise)) {
    world_.trace("VIOLATION of {}: {}", promise, text);
    violation_ = {promise, text, decided_in == nullptr ? "" : decided_in->input};
  }
}

void Oracle::report_lasting(const std::string& promise, const std::string& text) {
  for (const Node& node : world_.nodes) {
    if (node.daemon && node.daemon->controller() != nullptr) {
      world_.trace("{} shows as blocked: {}", node.name,
                   join(node.daemon->controller()->info().blocked, " | "));
    }
  }
  if (!violation_) {
    report(promise, text, promise == "durability" ? nullptr : world_.plans.last());
    if (violation_) {
      // The colocations are checked only if the status is true.
      violation_->may_be_falsified =
          promise == "status" || (promise == "recovery" && (had_fault_ || has_lost_state_));
    }
  }
}

void Oracle::on_fault(Duration duration) {
  had_fault_ = true;
  end_of_faults_ = std::max(end_of_faults_, world_.loop.now() + duration);
  if (overlooks_failures(world_.scenario)) {
    require_cleanup(end_of_faults_);
  }
}

void Oracle::on_hand_over(const Node& node) {
  for (const Action& action : world_.actions.running()) {
    if (action.node == node.id && action.changes_state()) {
      report("restart", formatted("a graceful restart interrupts the {}", action.text()));
    }
  }
}

/// The marks of a resource are removed with it.
void Oracle::on_command(Node& node, const Args& args) {
  world_.causes.on_command(node, args);
  has_lost_state_ = has_lost_state_ || loses_state(args);
  if (args[0] == "resource" && (args[1] == "delete" || args[1] == "rename")) {
    removed_.insert(args.at(2));
    std::erase_if(acknowledged_, [&](const auto& entry) {
      return std::ranges::count(split(entry.second), args[2]) > 0;
    });
  }
}

Action Oracle::action_of(const Node& node, const model::ActionRequest& request) const {
  const auto meta = [&request](const char* name) {
    return request.meta.contains(name) ? request.meta.at(name) : "";
  };
  return {.node = node.id,
          .instance = request.resource,
          .resource = primitive_of(request.resource),
          .task = request.action,
          .notification = request.action == "notify"
                              ? meta("notify_type") + "-" + meta("notify_operation")
                              : "",
          .target = node_id(meta("migrate_target")),
          .ends_migration = request.action == "stop" && !node.services.contains(request.resource) &&
                            world_.scenario.sets("allow-migrate=true"),
          .plan = world_.plans.of(request)};
}

void Oracle::on_request(const Node& node, const model::ActionRequest& request) {
  if (request.interval == Duration{0}) {
    const Action action = action_of(node, request);
    const Disorder disorder = concurrent_action(world_, action);
    report("one-action", disorder.text, disorder.is_within_plan ? action.plan : nullptr);
  }
}

void Oracle::before_action(const Node& node, const model::ActionRequest& request) {
  if (request.action == "monitor") {
    return;
  }
  const Action action = action_of(node, request);
  const Disorder disorder = broken_order(world_, action);
  report("order", disorder.text, disorder.is_within_plan ? action.plan : nullptr);
  const auto service = node.services.find(request.resource);
  if (service != node.services.end() &&
      (action.task == "stop" || (action.task == "demote" && service->second.promoted)) &&
      !world_.causes.explain_withdrawal(action)) {
    report("needless-disruption", formatted("the {} has no cause", action.text()));
  }
}

void Oracle::on_action(const Node& node, const model::ActionRequest& request,
                       const model::ActionOutcome& outcome) {
  const std::string& action = request.action;
  if (request.interval == Duration{0}) {
    journal_[node.id].push_back(action == "monitor" ? "probe" : action + ":" + request.resource);
    Action begun = action_of(node, request);
    begun.end = world_.loop.now() + outcome.took;
    begun.exit_code = outcome.exit_code;
    world_.actions.on_begin(begun);
  }
  if (request.interval == Duration{0} || outcome.status != model::OperationStatus::done) {
    world_.causes.extend(outcome.took);
  }
  if (actions_forbidden_ && action != "monitor") {
    report("restart", formatted("a daemon restart causes {} of {} on {}", action, request.resource,
                                node.name));
  }
  if (action != "monitor") {
    last_change_ = world_.loop.now() + outcome.took;
  }
  // The service of an interrupted start may come up later, and only a probe after that finds it.
  if (action == "start" && overlooks_failures(world_.scenario)) {
    last_failure_ = std::max(last_failure_, last_change_);
  }
  const bool failed = outcome.exit_code != model::kOcfOk &&
                      (action != "monitor" || outcome.exit_code == model::kOcfErrGeneric ||
                       outcome.status == model::OperationStatus::not_installed);
  const bool blocks = action == "stop" && !can_fence(world_.scenario);
  const bool bans = action == "start" && !world_.scenario.has("failure-timeout") &&
                    outcome.status != model::OperationStatus::not_installed;
  // Only fencing would have erased the fail count of the earlier stop.
  const bool keeps_ban = action == "stop" && !failed && node.deserves_fencing &&
                         !world_.scenario.has("failure-timeout");
  if ((failed && (blocks || bans)) || keeps_ban) {
    require_cleanup(world_.loop.now() + outcome.took);
  }
}

void Oracle::require_cleanup(TimePoint after) {
  needs_cleanup_ = true;
  last_failure_ = std::max(last_failure_, after);
}

void Oracle::on_recorded(const model::ResourceEvent& result) {
  // As in Pacemaker, a disabled connection stops although maintenance keeps the node's resources.
  if (const NodeId id = node_id(result.resource);
      result.task == "stop" && world_.exists(id) && world_.actions.has_unstopped(id) &&
      !world_.plans.configurations().back().manages_everything()) {
    on_fault(Duration{0});
    world_.node(id).deserves_fencing = true;
    world_.causes.on_fault(world_.node(id), {}, Reach::node);
  }
  const bool has_found_state = result.task == "monitor" && result.interval == Duration{0} &&
                               result.status == model::OperationStatus::done &&
                               result.rc != model::kOcfErrGeneric;
  if (!model::is_failure(result) || has_found_state || result.task == "notify") {
    return;
  }
  world_.causes.on_failure(result);
  // The connection to a guest has no agent, and its failed start bans it like any other resource.
  // A remote node's return clears that failure only if a member remembers the start.
  const NodeId remote = node_id(result.resource);
  const bool stays_banned = !container_of(remote).empty() ||
                            (remote >= kFirstRemoteNode && world_.scenario.sets("--all"));
  if (result.task == "start" && stays_banned && !world_.scenario.has("failure-timeout")) {
    require_cleanup(world_.loop.now());
  }
  // With these options, one failure bans, blocks or stops the resource until a cleanup.
  for (const char* option : {"migration-threshold=", "multiple-active=", "on-fail=block",
                             "on-fail=stop", "on-fail=standby", "on-fail=ignore"}) {
    if (world_.scenario.sets(option)) {
      require_cleanup(world_.loop.now());
    }
  }
}

void Oracle::on_unanswered(const std::string& action) {
  // A guest in maintenance is not fenced.
  const bool stays_failed =
      !can_fence(world_.scenario) || !world_.plans.configurations().back().manages_everything();
  // A remote node that returns before it is fenced keeps its fail count.
  const bool bans = action.starts_with("start ") ||
                    (action.starts_with("stop ") && node_id(split(action).back()) >= kGuestNode);
  if ((action.starts_with("stop ") && stays_failed) ||
      (bans && !world_.scenario.has("failure-timeout"))) {
    require_cleanup(world_.loop.now());
  }
}

bool Oracle::is_quiet() const {
  const Duration expiry = world_.scenario.has("failure-timeout") ? kFailureTimeout : Duration{0};
  return world_.loop.now() > last_change_ + kMonitorInterval + expiry;
}

bool Oracle::take_cleanup_request() {
  // A cleanup that interrupts the recovery from a failure makes the next probe report it again.
  const std::chrono::seconds patience{cleanups_ < 5 ? 1 : 40};
  if (!needs_cleanup_ || world_.loop.now() <= last_failure_ + patience) {
    return false;
  }
  needs_cleanup_ = false;
  ++cleanups_;
  return true;
}

void Oracle::on_fenced(const Node& node) {
  fenced_.insert(node.id);
  journal_[node.id].emplace_back("fenced");
  world_.counters.add("fenced:" + node.name);
  if (actions_forbidden_) {
    report("restart", formatted("a daemon restart causes the fencing of {}", node.name));
  }
  // `cluster stop` can cost the quorum, leave unmanaged resources behind, or leave a node unseen
  // by a cluster that starts later. Each is a valid reason to fence.
  const bool any_stopped = std::ranges::any_of(world_.machines, [this](const Node* each) {
    return world_.administrator.has_stopped(each->id);
  });
  // An added node is unseen, too, unless a running cluster of 0.3.0 or later sees it being added.
  // So is a remote node whose connection the configuration does not allow to start.
  const bool restarts_all =
      std::ranges::count(world_.scenario.steps, Args{"restart", "--all"}, &Step::args) > 0;
  const bool may_be_unseen =
      node.is_remote()
          ? !world_.links.was_ever_connected(node.id) ||
                (restarts_all && may_stay_offline(world_, world_.plans.configurations().back(),
                                                  world_.corosync.nodelist(), node.id))
          : node.id > node_count(world_.scenario) &&
                (predates_0_3(world_.scenario) || world_.scenario.has("cold") || restarts_all);
  if (!had_fault_ && !any_stopped && !may_be_unseen) {
    report("needless-fencing", formatted("{} is fenced without any fault", node.name));
  }
  if (node.is_up() && !may_be_unseen && !world_.causes.explain_fencing(node)) {
    report("needless-disruption", formatted("the fencing of {} has no cause", node.name));
  }
}

void Oracle::on_acknowledged(const Node& node, const Args& args) {
  // Until the upgrade to 0.3.0 is complete, changes are acknowledged by weaker rules.
  const bool is_upgraded = controller::supports(node.daemon->controller()->info().level,
                                                controller::Feature::store_failures);
  const bool is_removed =
      std::ranges::any_of(args, [this](const std::string& id) { return removed_.contains(id); });
  if (const std::string evidence = evidence_of(args);
      is_upgraded && !is_removed && !evidence.empty()) {
    acknowledged_[evidence] = join(args, " ");
    check_stored(evidence);
    if (args[1] == "create") {
      created_.push_back(args[2]);
    }
  }
}

/// A majority without the change could have quorum after a power failure.
void Oracle::check_stored(const std::string& evidence) {
  const NodeSet& all = world_.corosync.nodelist();
  NodeSet without;
  for (const NodeId id : all) {
    if (world_.node(id).stored_cib().find(evidence) == std::string::npos) {
      without.insert(id);
    }
  }
  const bool quorum_shrinks = world_.scenario.setting("quorum") == "last_man_standing";
  if (without.size() > (quorum_shrinks ? all.size() - 1 : all.size() / 2)) {
    report("durability", formatted("`{}` is acknowledged before it is on the disks of {}",
                                   acknowledged_.at(evidence), list_of(without)));
  }
}

void Oracle::check_exclusive(const Node& changed) {
  if (!can_fence(world_.scenario) && !world_.scenario.has_expectations()) {
    return;
  }
  // A partition cannot learn which nodes a partition without quorum has cut off.
  if (world_.scenario.setting("no-quorum-policy") == "ignore" &&
      world_.corosync.nodelist().size() > 2 && !fabric_devices(world_.scenario).empty()) {
    return;
  }
  for (const auto& [instance, service] : changed.services) {
    const std::string resource = primitive_of(instance);
    const bool promoted = resource == kPromotable && service.promoted;
    const bool is_anonymous =
        instance == kPromotable || instance == kPing || instance == "W" || instance == "X";
    NodeSet nodes = world_.nodes_with(resource, promoted ? "Promoted" : "");
    std::erase_if(nodes, [&, &name = instance](NodeId id) {
      const Node& node = world_.node(id);
      return !node.reaches_data() || !node.services.contains(name);
    });
    if (nodes.size() > 1 &&
        (!is_anonymous ||
         (promoted && nodes.size() > world_.scenario.largest("promoted-max", 1)))) {
      report("split-brain", formatted("{} is {} on {}", instance, promoted ? "promoted" : "active",
                                      list_of(nodes)));
    }
  }
}

std::string Oracle::lost_change() const {
  for (const NodeId id : world_.corosync.nodelist()) {
    for (const auto& [evidence, command] : acknowledged_) {
      if (world_.node(id).stored_cib().find(evidence) == std::string::npos) {
        return formatted("`{}` was acknowledged and is not on the disk of {}", command,
                         node_name(id));
      }
    }
  }
  return {};
}

std::string Oracle::missing_recovery(const Configuration& configuration,
                                     const NodeSet& nodes) const {
  // Stopped nodes may have the only copies of a new resource; the final check requires it.
  const bool any_stopped = std::ranges::any_of(
      world_.nodes, [this](const Node& each) { return world_.administrator.has_stopped(each.id); });
  for (const std::string& id : created_) {
    if (!configuration.primitives.contains(id) && !any_stopped) {
      return id + " is not configured";
    }
  }
  if (std::string missing = missing_resource(world_, configuration, nodes); !missing.empty()) {
    return missing;
  }
  int level = controller::kLevel;
  for (const Node& node : world_.nodes) {
    level = node.daemon && nodes.contains(node.id) ? std::min(level, node.daemon->level()) : level;
  }
  for (const NodeId id : nodes) {
    const Node& node = world_.node(id);
    if (!node.daemon || node.daemon->controller() == nullptr ||
        !node.daemon->controller()->info().idle) {
      return node.name + " is not an idle member";
    }
    if (node.daemon->has_open_requests()) {
      return node.name + " has not answered a request";
    }
    if (node.daemon->controller()->info().level < level) {
      return node.name + " uses an older protocol level than all members support";
    }
  }
  return {};
}

}  // namespace mainstay::simulation
