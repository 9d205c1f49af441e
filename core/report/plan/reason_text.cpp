// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/reason_text.h"

#include <map>
#include <string_view>

#include "core/base/format.h"
#include "core/model/setback.h"

namespace mainstay::report {
namespace {

using model::Reason;
using scheduler::ScoreReason;

/// How two resources belong together that no constraint names; empty: a constraint does.
std::string belonging(scheduler::Bond bond) {
  switch (bond) {
    case scheduler::Bond::group:
      return "in its group";
    case scheduler::Bond::bundle:
      return "in its bundle";
    case scheduler::Bond::container:
      return "as its container";
    case scheduler::Bond::constraint:
      break;
  }
  return "";
}

std::string colocation_phrase(const ScoreReason& reason, const std::string& other) {
  const std::string how = belonging(reason.bond);
  return how.empty() ? formatted("from colocation constraint {} with {}", reason.source, other)
                     : formatted("because it is colocated with {} {}", other, how);
}

std::string attraction_phrase(const ScoreReason& reason, const std::string& other) {
  const std::string how = belonging(reason.bond);
  return formatted("from the preferences of {}, which is colocated with it {}", other,
                   how.empty() ? "by constraint " + reason.source : how);
}

/// Of what a resource does; empty: something else.
std::string_view past_tense(std::string_view task) {
  static const std::map<std::string_view, std::string_view> known = {
      {"start", "started"},   {"running", "started"},  {"stop", "stopped"},
      {"stopped", "stopped"}, {"promote", "promoted"}, {"promoted", "promoted"},
      {"demote", "demoted"},  {"demoted", "demoted"}};
  const auto found = known.find(task);
  return found == known.end() ? std::string_view() : found->second;
}

const char* advantage(scheduler::NodeCriterion criterion) {
  switch (criterion) {
    case scheduler::NodeCriterion::capacity:
      return "has more free capacity";
    case scheduler::NodeCriterion::load:
      return "had fewer resources assigned to it";
    case scheduler::NodeCriterion::current:
      return "already runs the resource";
    default:
      return "is first by name";
  }
}

}  // namespace

std::string tie_break_text(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
                           int resource) {
  const auto tie = trace.ties.find(resource);
  const int node = trace.placement.node[scheduler::at(resource)];
  if (tie == trace.ties.end() || node < 0) {
    return "";
  }
  return formatted(
      "{0} and {1} have the same score, and {0} {2}", state.nodes[scheduler::at(node)].name,
      state.nodes[scheduler::at(tie->second.rival)].name, advantage(tie->second.criterion));
}

std::string cause(const Reason& reason) {
  using Kind = Reason::Kind;
  if (!reason.constraint.empty()) {
    return formatted("because too few resources of {} can be started", reason.constraint);
  }
  const bool fences = reason.resource.empty() && reason.task == "stonith";
  const std::string_view past = past_tense(reason.task);
  switch (reason.kind) {
    case Kind::no_quorum:
    case Kind::quorum_freeze:
      return "because the partition has no quorum";
    case Kind::multiply_active:
      return "because it is active on multiple nodes";
    case Kind::definition_changed:
      return "because its definition has changed";
    case Kind::colocation:
      return formatted("because it is colocated with {}, which cannot run on that node",
                       reason.resource);
    case Kind::unrunnable:
      if (fences) {
        return "because a node must be fenced first and fencing is not possible";
      }
      if (!past.empty()) {
        return formatted("because {} cannot be {}", reason.resource, past);
      }
      break;
    case Kind::required:
      if (fences) {
        return "because a node must be fenced first";
      }
      if (past == "stopped" || past == "demoted") {
        return formatted("because {} must be {}", reason.resource, past);
      }
      if (!past.empty()) {
        return formatted("because it requires {} to be {}", reason.resource, past);
      }
      break;
    default:
      break;
  }
  return "due to " + model::summary_text(reason);
}

bool is_outage(const model::ClusterState& state, const ScoreReason& reason) {
  const model::Values& attributes = state.nodes[static_cast<std::size_t>(reason.node)].attributes;
  const std::string_view instance = reason.source;
  return reason.cause == model::ScoreCause::fail_limit &&
         (attributes.contains(model::outage_attribute(instance)) ||
          attributes.contains(model::outage_attribute(instance.substr(0, instance.find(':')))));
}

std::string phrase(const model::ClusterState& state, const ScoreReason& reason) {
  using Cause = model::ScoreCause;
  const std::string& node = state.nodes[static_cast<std::size_t>(reason.node)].name;
  const std::string other =
      reason.other < 0 ? "" : state.resources[static_cast<std::size_t>(reason.other)].id;
  switch (reason.cause) {
    case Cause::location:
      return "from location constraint " + reason.source;
    case Cause::stickiness:
      return "because it is active on this node (resource-stickiness)";
    case Cause::hard_error:
      return "because it failed on this node with a hard error (a retry on this node cannot "
             "succeed)";
    case Cause::fatal_error:
      return "because it failed with a fatal error (a retry on any node cannot succeed)";
    case Cause::failure:
      return "because an operation failed on this node";
    case Cause::failed_probe:
      return "because its probe failed on this node";
    case Cause::failed_stop:
      return "because it failed to stop on this node";
    case Cause::failed_for_good:
      return "because an operation with on-fail=stop failed";
    case Cause::ran_on_several:
      return "because it was active on multiple nodes (multiple-active)";
    case Cause::removed:
      return "because it is no longer configured";
    case Cause::unmanaged:
      return "because it is active on this node and unmanaged";
    case Cause::node_closed:
      return formatted("because {} was offline or shutting down", node);
    case Cause::ticket:
      return formatted("because its ticket {} is not granted or is in standby", reason.source);
    case Cause::fail_limit:
      if (is_outage(state, reason)) {
        return formatted("because {} has an outage that affects {}", node, reason.source);
      }
      if (reason.resource >= 0 && state.resource(reason.resource).clears_own_failures()) {
        return formatted("because {} has failed on {}", reason.source, node);
      }
      return formatted(
          "because {} reached its migration-threshold on {}; clear the failures with 'mainstay "
          "resource cleanup'",
          reason.source, node);
    case Cause::discovery:
      return "because resource-discovery=exclusive restricts it to other nodes";
    case Cause::shutdown_lock:
      return formatted("because it is locked to {} during that node's shutdown (shutdown-lock)",
                       reason.source);
    case Cause::colocation:
      return colocation_phrase(reason, other);
    case Cause::attraction:
      return attraction_phrase(reason, other);
    case Cause::limit:
      return formatted("because {} has reached its instance limit, in total or on this node",
                       other.empty() ? reason.source : other);
    case Cause::capacity:
      return formatted("because {} does not have enough free capacity (utilization)", node);
    case Cause::promotion:
      return "from the promotion score that its agent set";
    case Cause::stopped:
      return formatted("because it must be stopped ({})", reason.source);
  }
  return "";
}

std::string condition(const model::NodeState& node) {
  if (!node.online) {
    return node.unclean ? "is lost and must be fenced" : "is offline";
  }
  if (node.unclean) {
    return "is unclean";
  }
  if (node.shutdown) {
    return "is shutting down";
  }
  if (node.pending) {
    return "is still joining";
  }
  if (node.standby || node.standby_on_fail) {
    return "is in standby";
  }
  return node.maintenance ? "is in maintenance mode" : "";
}

std::string obstacle(const model::ClusterOptions& options) {
  return options.lacks_fencing()
             ? "because fencing is enabled (stonith-enabled), but no fence device is configured"
             : "";
}

std::string obstacle(const model::ClusterState& state, const model::Resource& resource) {
  if (std::string general = obstacle(state.options); !general.empty()) {
    return general;
  }
  if (resource.blocked) {
    return resource.running_on.size() > 1U
               ? "because it is active on multiple nodes (multiple-active)"
           : resource.failed ? "because it failed and is blocked until it is cleaned up"
                             : "because it is blocked";
  }
  if (state.options.maintenance_mode) {
    return "because the cluster is in maintenance mode";
  }
  return resource.maintenance ? "because the resource or its node is in maintenance mode"
                              : "because it is unmanaged (is-managed)";
}

int promotable_instance(const model::ClusterState& state, int primitive) {
  for (int index = primitive; index >= 0;) {
    const int parent = state.resources[static_cast<std::size_t>(index)].parent;
    if (parent >= 0 && state.resources[static_cast<std::size_t>(parent)].promotable) {
      return index;
    }
    index = parent;
  }
  return -1;
}

}  // namespace mainstay::report
