// SPDX-License-Identifier: Apache-2.0
#include "core/model/reason.h"

#include <array>
#include <string_view>

#include "core/base/format.h"

namespace mainstay::model {
namespace {

using Kind = Reason::Kind;

struct Strings {
  Kind kind;
  std::string_view text;  ///< after the resource's name, where the reason has one
};

constexpr auto kWords = std::to_array<Strings>({
    {Kind::no_quorum, "no quorum"},
    {Kind::quorum_freeze, "quorum freeze"},
    {Kind::no_node, "node availability"},
    {Kind::multiply_active, "being multiply active"},
    {Kind::definition_changed, "resource definition change"},
    {Kind::action_changed, "action definition changed"},
    {Kind::parameters_changed, "resource parameters have changed"},
    {Kind::removed, "it is removed"},
    {Kind::runs_already, "it is already active"},
    {Kind::lock_expired, "shutdown lock expired"},
    {Kind::failure_expired, "it expired"},
    {Kind::reconnects_later, "reconnect interval is set"},
    {Kind::container_failed, "restart container"},
    {Kind::device_changed, "Device definition changed"},
    {Kind::device_parameters_changed, "Device parameters changed"},
    {Kind::device_reloaded, "Device parameters changed (reload)"},
    {Kind::device_rescheduled, "Device parameters changed (reschedule)"},
    {Kind::node_unclean, "node is unclean"},
    {Kind::node_unseen, "peer has not been seen by the cluster"},
    {Kind::node_unexpectedly_down, "peer is unexpectedly down"},
    {Kind::node_banned, "peer failed Pacemaker membership criteria"},
    {Kind::requested_node, "fencing was requested"},
    {Kind::node_pending_too_long, "peer pending timed out on joining the process group"},
    {Kind::node_left, "peer is no longer part of the cluster"},
    {Kind::node_process_gone, "peer process is no longer available"},
    {Kind::node_state_unknown, "peer was in an unknown state"},
    {Kind::node_without_quorum, "cluster does not have quorum"},
    {Kind::node_lost_ticket, "deadman ticket was lost"},
    {Kind::stop_unrunnable, "stop is unrunnable"},
    {Kind::failed_there, "failed there"},
    {Kind::active_there, "is thought to be active there"},
    {Kind::active_unless_met,
     "is active there (fencing will be revoked if remote connection can be re-established "
     "elsewhere)"},
    {Kind::guest_unclean, "guest is unclean"},
    {Kind::guest_container_failed, "container failed"},
    {Kind::connection_lost, "the connection is unrecoverable"},
    {Kind::connection_failed, "remote connection is unrecoverable"},
    {Kind::connection_lost_with_active, "resources are active but connection is unrecoverable"},
    {Kind::connection_lost_with_unknown,
     "resources are in unknown state and connection is unrecoverable"},
});

std::string joined(std::string_view first, std::string_view then) {
  return first.empty() ? std::string(then) : formatted("{} {}", first, then);
}

}  // namespace

std::string summary_text(const Reason& reason) {
  switch (reason.kind) {
    case Kind::none:
      return "";
    case Kind::required:
      return "required " + joined(reason.resource, reason.task);
    case Kind::unrunnable:
      return "unrunnable " + joined(reason.resource, reason.task);
    case Kind::unfences:
      return "required by " + joined(reason.resource, reason.task);
    case Kind::colocation:
      return "colocation with " + reason.resource;
    default:
      break;
  }
  for (const Strings& words : kWords) {
    if (words.kind == reason.kind) {
      return joined(reason.resource, words.text);
    }
  }
  return "";
}

}  // namespace mainstay::model
