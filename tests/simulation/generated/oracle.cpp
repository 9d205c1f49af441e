// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/oracle.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
namespace {

std::string list_of(const NodeSet& nodes) {
  Args names;
  for (const NodeId id : nodes) {
    names.push_back(node_name(id));
  }
  return names.empty() ? "no node" : join(names, " and ");
}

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

/// The first release has no fencing.
bool can_fence(const Scenario& scenario) {
  return has_fencing(scenario) && scenario.setting("old-level") != "0";
}

}  // namespace

Oracle::Oracle(World& world) : world_(world), required_(single_resources(world.scenario)) {}

void Oracle::report(const std::string& promise, const std::string& text) {
  if (!violation_) {
    world_.trace("VIOLATION of {}: {}", promise, text);
    violation_ = {promise, text};
  }
}

void Oracle::on_fault(Duration duration) {
  had_fault_ = true;
  end_of_faults_ = std::max(end_of_faults_, world_.loop.now() + duration);
}

void Oracle::on_action(const Node& node, const model::ActionRequest& request,
                       const model::ActionOutcome& outcome) {
  const std::string& action = request.action;
  if (request.interval == Duration{0}) {
    journal_[node.id].push_back(action == "monitor" ? "probe" : action + ":" + request.resource);
  }
  if (actions_forbidden_ && action != "monitor") {
    report("restart", formatted("a daemon restart causes {} of {} on {}", action, request.resource,
                                node.name));
  }
  if (action != "monitor") {
    last_change_ = world_.loop.now() + outcome.took;
  }
  const bool failed = outcome.exit_code != model::kOcfOk &&
                      (action != "monitor" || outcome.exit_code == model::kOcfErrGeneric ||
                       outcome.status == model::OperationStatus::not_installed);
  const bool blocks = action == "stop" && !can_fence(world_.scenario);
  const bool bans = action == "start" && !world_.scenario.has("failure-timeout") &&
                    outcome.status != model::OperationStatus::not_installed;
  if (failed && (blocks || bans)) {
    needs_cleanup_ = true;
    last_failure_ = std::max(last_failure_, world_.loop.now() + outcome.took);
  }
}

void Oracle::on_unanswered(const std::string& action) {
  if ((action.starts_with("stop ") && !can_fence(world_.scenario)) ||
      (action.starts_with("start ") && !world_.scenario.has("failure-timeout"))) {
    needs_cleanup_ = true;
    last_failure_ = std::max(last_failure_, world_.loop.now());
  }
}

bool Oracle::is_quiet() const {
  const Duration expiry = world_.scenario.has("failure-timeout") ? kFailureTimeout : Duration{0};
  return world_.loop.now() > last_change_ + kMonitorInterval + expiry;
}

bool Oracle::take_cleanup_request() {
  return world_.loop.now() > last_failure_ + std::chrono::seconds(1) &&
         std::exchange(needs_cleanup_, false);
}

void Oracle::on_fenced(const Node& node) {
  fenced_.insert(node.id);
  journal_[node.id].emplace_back("fenced");
  if (actions_forbidden_) {
    report("restart", formatted("a daemon restart causes the fencing of {}", node.name));
  }
  // `cluster stop` can cost the quorum, leave unmanaged resources behind, or leave a node unseen
  // by a cluster that starts later. Each is a valid reason to fence.
  const bool any_stopped = std::ranges::any_of(world_.machines, [this](const Node* each) {
    return world_.administrator.has_stopped(each->id);
  });
  // An added node is unseen, too, unless a running cluster of this release sees it being added.
  const bool may_be_unseen = node.id > node_count(world_.scenario) &&
                             (world_.scenario.has("old-level") || world_.scenario.has("cold"));
  if (!had_fault_ && !any_stopped && !may_be_unseen) {
    report("needless-fencing", formatted("{} is fenced without any fault", node.name));
  }
}

void Oracle::on_acknowledged(const Node& node, const Args& args) {
  // Until the upgrade is complete, changes are acknowledged by the rules of the earlier release.
  const bool is_upgraded = node.daemon->controller()->info().level == controller::kLevel;
  if (const std::string evidence = evidence_of(args); is_upgraded && !evidence.empty()) {
    acknowledged_[evidence] = join(args, " ");
    check_stored(evidence);
    if (args[1] == "create") {
      required_.push_back(args[2]);
    }
  }
}

/// A majority without the change could have quorum after a power failure.
void Oracle::check_stored(const std::string& evidence) {
  const NodeSet& all = world_.corosync.nodelist();
  NodeSet without;
  for (const NodeId id : all) {
    if (world_.node(id).stored_cib.find(evidence) == std::string::npos) {
      without.insert(id);
    }
  }
  const bool quorum_shrinks = world_.scenario.setting("quorum") == "last_man_standing";
  if (without.size() > (quorum_shrinks ? all.size() - 1 : all.size() / 2)) {
    report("durability", formatted("`{}` is acknowledged before it is on the disks of {}",
                                   acknowledged_.at(evidence), list_of(without)));
  }
}

NodeSet Oracle::holders(const std::string& resource, bool promoted) const {
  NodeSet found;
  for (const Node* machine : world_.machines) {
    const Node& node = *machine;
    const auto service = node.services.find(resource);
    if (service != node.services.end() && (service->second.promoted || !promoted) &&
        node.reaches_data()) {
      found.insert(node.id);
    }
  }
  return found;
}

void Oracle::check_exclusive(const Node& changed) {
  if (!can_fence(world_.scenario)) {
    return;
  }
  // A partition cannot learn which nodes a partition without quorum has cut off.
  if (world_.scenario.setting("no-quorum-policy") == "ignore" &&
      world_.corosync.nodelist().size() > 2 && !fabric_devices(world_.scenario).empty()) {
    return;
  }
  for (const auto& [resource, service] : changed.services) {
    const bool promoted = resource == kPromotable;
    if (const NodeSet nodes = holders(resource, promoted); resource != kPing && nodes.size() > 1) {
      report("split-brain", formatted("{} is {} on {}", resource, promoted ? "promoted" : "active",
                                      list_of(nodes)));
    }
  }
}

std::string Oracle::lost_change() const {
  for (const NodeId id : world_.corosync.nodelist()) {
    for (const auto& [evidence, command] : acknowledged_) {
      if (world_.node(id).stored_cib.find(evidence) == std::string::npos) {
        return formatted("`{}` was acknowledged and is not on the disk of {}", command,
                         node_name(id));
      }
    }
  }
  return {};
}

std::string Oracle::missing_recovery(const NodeSet& nodes) const {
  // Stopped nodes may have the only copies of a new resource; the final check requires it.
  const bool are_all = nodes == world_.corosync.nodelist();
  const bool any_stopped = std::ranges::any_of(
      world_.nodes, [this](const Node& each) { return world_.administrator.has_stopped(each.id); });
  Args resources = !are_all && any_stopped ? single_resources(world_.scenario) : required_;
  if (world_.scenario.has("promotable")) {
    resources.emplace_back(kPromotable);
  }
  const NodeSet online = world_.with_remotes(nodes);
  for (const std::string& resource : resources) {
    const bool promoted = resource == kPromotable;
    NodeSet found = holders(resource, promoted);
    std::erase_if(found, [&](NodeId id) { return !online.contains(id); });
    if (found.size() != 1) {
      return formatted("{} is {} on {}", resource, promoted ? "promoted" : "active",
                       list_of(found));
    }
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

}  // namespace mainstay::generated
