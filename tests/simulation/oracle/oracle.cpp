// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/oracle.h"

#include <algorithm>
#include <utility>

#include "core/model/operation_codes.h"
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

Check Oracle::with_waiver(Check check) const {
  check.exception = check.exception.empty() ? waiver_of(world_, check) : check.exception;
  return check;
}

void Oracle::record(const Check& check) {
  const std::string& only = world_.options.promise;
  if (violation_ || (!only.empty() && only != check.promise)) {
    return;
  }
  const Exception exception = with_waiver(check).exception;
  coverage_[check.promise].insert(exception);
  if (check.defect.empty()) {
    return;
  }
  if (!exception.empty()) {
    world_.trace("exception to {} ({}): {}", check.promise, exception, check.defect);
    return;
  }
  world_.trace("VIOLATION of {}: {}", check.promise, check.defect);
  violation_ = {std::string(check.promise), check.defect,
                check.decided_in == nullptr ? "" : check.decided_in->input};
}

void Oracle::record_lasting(const Checks& checks, const std::string& when) {
  if (violation_) {
    return;
  }
  for (Check check : checks) {
    check.defect += check.defect.empty() ? "" : when;
    check.decided_in = check.promise == "durability" ? nullptr : world_.plans.last();
    record(check);
  }
  if (!violation_) {
    return;
  }
  // The colocations come last, so their violation implies a true status.
  violation_->may_be_falsified =
      violation_->promise == "status" ||
      (violation_->promise == "recovery" && (had_fault_ || has_lost_state_));
  for (const Node& node : world_.nodes) {
    if (node.controller() != nullptr) {
      world_.trace("{} shows as blocked: {}", node.name,
                   join(node.controller()->info().blocked, " | "));
    }
  }
}

void Oracle::on_fault(Duration duration) {
  had_fault_ = true;
  end_of_faults_ = std::max(end_of_faults_, world_.loop.now() + duration);
  world_.failures.on_fault(end_of_faults_);
}

void Oracle::on_hand_over(const Node& node, Exception exception) {
  Check check{.promise = "restart", .exception = exception};
  for (const Action& action : world_.actions.running()) {
    if (action.node == node.id && action.changes_state()) {
      check.defect = formatted("a graceful restart interrupts the {}", action.text());
    }
  }
  record(check);
}

/// The marks of a resource are removed with it.
void Oracle::on_command(Node& node, const Args& args) {
  world_.causes.on_command(node, args);
  world_.releases.on_command(node.id, args);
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
  if (request.meta.contains(model::kReleases)) {
    record(world_.releases.on_release(node.id, primitive_of(request.resource)));
  }
  if (request.interval == Duration{0}) {
    for (const Check& check : check_exclusion(world_, action_of(node, request))) {
      record(check);
    }
  }
}

void Oracle::before_action(const Node& node, const model::ActionRequest& request) {
  if (request.action == "monitor") {
    return;
  }
  const Action action = action_of(node, request);
  for (const Check& check : check_order(world_, action)) {
    record(check);
  }
  if (const Check check = notifications_.check(action, request); !check.defect.empty()) {
    record(check);
  }
  const auto service = node.services.find(request.resource);
  if (service != node.services.end() &&
      (action.task == "stop" || (action.task == "demote" && service->second.promoted)) &&
      !world_.causes.explain_withdrawal(action)) {
    record(
        {"needless-disruption", action.resource, formatted("the {} has no cause", action.text())});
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
    record(
        {"restart", primitive_of(request.resource),
         formatted("a daemon restart causes {} of {} on {}", action, request.resource, node.name)});
  }
  if (action != "monitor") {
    last_change_ = world_.loop.now() + outcome.took;
  }
  world_.failures.on_action(node, request, outcome);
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
  world_.failures.on_failure(result);
}

bool Oracle::is_quiet() const {
  const Duration expiry = world_.scenario.has("failure-timeout") ? kFailureTimeout : Duration{0};
  return world_.loop.now() > last_change_ + kMonitorInterval + expiry;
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
  // An added node is unseen, too, unless a running cluster sees it being added.
  // So is a remote node whose connection the configuration does not allow to start.
  const bool may_be_unseen =
      node.is_remote() ? !world_.links.was_ever_connected(node.id)
                       : node.id > node_count(world_.scenario) && world_.scenario.has("cold");
  if (!had_fault_) {
    record({"needless-fencing", kAnyResource,
            formatted("{} is fenced without any fault", node.name),
            first_of({{any_stopped, "cluster stop was used"},
                      {may_be_unseen, "the node may be unseen"}})});
  }
  if (node.is_up() && !world_.causes.explain_fencing(node)) {
    record({"needless-disruption", kAnyResource,
            formatted("the fencing of {} has no cause", node.name),
            may_be_unseen ? "the node may be unseen" : ""});
  }
}

void Oracle::on_acknowledged(const Node& node, const Args& args) {
  world_.releases.on_acknowledged(node.id, args);
  const bool is_removed =
      std::ranges::any_of(args, [this](const std::string& id) { return removed_.contains(id); });
  const std::string evidence = evidence_of(args);
  if (is_removed || evidence.empty()) {
    return;
  }
  acknowledged_[evidence] = join(args, " ");
  check_stored(evidence);
  if (args[1] == "create") {
    created_.push_back(args[2]);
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
  const bool is_safe = without.size() <= all.size() / 2;
  report("durability", is_safe ? ""
                               : formatted("`{}` is acknowledged before it is on the disks of {}",
                                           acknowledged_.at(evidence), list_of(without)));
}

void Oracle::check_exclusive(const Node& changed) {
  for (const auto& [instance, service] : changed.services) {
    const std::string resource = primitive_of(instance);
    const bool promoted = resource == kPromotable && service.promoted;
    const bool is_anonymous =
        instance == kPromotable || instance == kPing || instance == "W" || instance == "X";
    if (is_anonymous && !promoted) {
      continue;
    }
    NodeSet nodes = world_.nodes_with(resource, promoted ? "Promoted" : "");
    std::erase_if(nodes, [&, &name = instance](NodeId id) {
      const Node& node = world_.node(id);
      return !node.reaches_data() || !node.services.contains(name);
    });
    const std::size_t most = is_anonymous ? world_.so_far.largest("promoted-max", 1) : 1;
    record({"split-brain", resource,
            nodes.size() <= most ? ""
                                 : formatted("{} is {} on {}", instance,
                                             promoted ? "promoted" : "active", list_of(nodes))});
  }
}

Checks Oracle::check_disks(const NodeSet& nodes) const {
  Checks checks;
  for (const NodeId id : nodes) {
    for (const auto& [evidence, command] : acknowledged_) {
      const bool is_stored = world_.node(id).stored_cib().find(evidence) != std::string::npos;
      checks.push_back(
          with_waiver({"durability",
                       {},
                       is_stored ? ""
                                 : formatted("`{}` was acknowledged and is not on the disk of {}",
                                             command, node_name(id))}));
    }
  }
  return checks;
}

Checks Oracle::check_created(const Configuration& configuration) const {
  Checks checks;
  for (const std::string& id : created_) {
    checks.push_back(
        {"recovery", {}, configuration.primitives.contains(id) ? "" : id + " is not configured"});
  }
  return checks;
}

}  // namespace mainstay::simulation
