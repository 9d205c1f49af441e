// SPDX-License-Identifier: Apache-2.0
#include "core/report/plan/reason_text.h"

#include <map>
#include <string_view>

#include "core/base/format.h"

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
  return how.empty() ? formatted("by the colocation {} with {}", reason.source, other)
                     : formatted("because it goes with {} {}", other, how);
}

std::string attraction_phrase(const ScoreReason& reason, const std::string& other) {
  const std::string how = belonging(reason.bond);
  return formatted("by the wishes of {}, which goes with it {}", other,
                   how.empty() ? "by the colocation " + reason.source : how);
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

}  // namespace

std::string cause(const Reason& reason) {
  using Kind = Reason::Kind;
  if (!reason.constraint.empty()) {
    return formatted("because too few of {} can be started", reason.constraint);
  }
  const bool fences = reason.resource.empty() && reason.task == "stonith";
  const std::string_view past = past_tense(reason.task);
  switch (reason.kind) {
    case Kind::no_quorum:
    case Kind::quorum_freeze:
      return "because there is no quorum";
    case Kind::multiply_active:
      return "because it runs on several nodes";
    case Kind::definition_changed:
      return "because its definition has changed";
    case Kind::colocation:
      return formatted("because {}, which it has to be with, cannot be there", reason.resource);
    case Kind::unrunnable:
      if (fences) {
        return "because a node has to be fenced first, which cannot be done";
      }
      if (!past.empty()) {
        return formatted("because {} cannot be {}", reason.resource, past);
      }
      break;
    case Kind::required:
      if (fences) {
        return "because a node has to be fenced first";
      }
      if (past == "stopped" || past == "demoted") {
        return formatted("because {} has to be {}", reason.resource, past);
      }
      if (!past.empty()) {
        return formatted("because it needs {} to be {}", reason.resource, past);
      }
      break;
    default:
      break;
  }
  return "due to " + model::summary_text(reason);
}

std::string phrase(const model::ClusterState& state, const ScoreReason& reason) {
  using Cause = model::ScoreCause;
  const std::string& node = state.nodes[static_cast<std::size_t>(reason.node)].name;
  const std::string other =
      reason.other < 0 ? "" : state.resources[static_cast<std::size_t>(reason.other)].id;
  switch (reason.cause) {
    case Cause::location:
      return "by the location constraint " + reason.source;
    case Cause::stickiness:
      return "because it runs there (resource-stickiness)";
    case Cause::hard_error:
      return "because it failed there in a way that trying again does not mend";
    case Cause::fatal_error:
      return "because it failed in a way that trying elsewhere does not mend";
    case Cause::failure:
      return "because an operation failed there";
    case Cause::failed_probe:
      return "because its probe failed there";
    case Cause::failed_stop:
      return "because it could not be stopped there";
    case Cause::failed_for_good:
      return "because an operation failed whose on-fail is stop";
    case Cause::ran_on_several:
      return "because it ran on several nodes (multiple-active)";
    case Cause::removed:
      return "because it is no longer configured";
    case Cause::unmanaged:
      return "because it runs there and is not managed";
    case Cause::node_closed:
      return formatted("because {} was offline or shutting down", node);
    case Cause::ticket:
      return formatted("because its ticket {} is not granted, or in standby", reason.source);
    case Cause::fail_limit:
      return formatted(
          "because {} failed on {} as often as migration-threshold allows; clean it up to allow it "
          "again",
          reason.source, node);
    case Cause::discovery:
      return "because its discovery is exclusive to other nodes";
    case Cause::shutdown_lock:
      return formatted("because it is locked to {} while that shuts down", reason.source);
    case Cause::colocation:
      return colocation_phrase(reason, other);
    case Cause::attraction:
      return attraction_phrase(reason, other);
    case Cause::limit:
      return formatted("because {} has enough instances there",
                       other.empty() ? reason.source : other);
    case Cause::capacity:
      return formatted("because {} has not enough capacity left", node);
    case Cause::promotion:
      return "by the promotion score that its agent set";
    case Cause::stopped:
      return formatted("because it is to be stopped ({})", reason.source);
  }
  return "";
}

std::string condition(const model::NodeState& node) {
  if (!node.online) {
    return node.unclean ? "is lost and has to be fenced" : "is offline";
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
  return node.maintenance ? "is in maintenance" : "";
}

std::string obstacle(const model::ClusterOptions& options) {
  return options.lacks_fencing()
             ? "because fencing is enabled (stonith-enabled), but no fencing device is configured"
             : "";
}

std::string obstacle(const model::ClusterState& state, const model::Resource& resource) {
  if (std::string general = obstacle(state.options); !general.empty()) {
    return general;
  }
  if (resource.blocked) {
    return resource.running_on.size() > 1U ? "because it runs on several nodes (multiple-active)"
           : resource.failed ? "because it failed and is blocked until it is cleaned up"
                             : "because it is blocked";
  }
  if (state.options.maintenance_mode) {
    return "because the cluster is in maintenance";
  }
  return resource.maintenance ? "because it, or its node, is in maintenance"
                              : "because it is not managed (is-managed)";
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
