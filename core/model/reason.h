// SPDX-License-Identifier: Apache-2.0
// The reasons for decisions and blocked actions, as data for reports and logs.
#pragma once

#include <compare>
#include <string>

namespace mainstay::model {

struct Reason {
  enum class Kind {
    none,  ///< no reason

    // Something else that happens, or cannot.
    required,    ///< `task` of `resource` needs it
    unrunnable,  ///< `task` of `resource` cannot be done
    colocation,  ///< `resource`, which it has to be with, cannot be there

    // The cluster.
    no_quorum,
    quorum_freeze,
    no_node,  ///< none is left for it

    // The resource or its history.
    multiply_active,
    definition_changed,
    action_changed,
    parameters_changed,
    removed,
    runs_already,
    lock_expired,
    failure_expired,
    reconnects_later,
    container_failed,

    // The device that unfences.
    unfences,  ///< `task` of `resource` waits for it
    device_changed,
    device_parameters_changed,
    device_reloaded,
    device_rescheduled,

    // A node that has to be fenced.
    node_unclean,
    node_unseen,
    node_unexpectedly_down,
    node_banned,
    requested_node,
    node_pending_too_long,
    node_left,
    node_process_gone,
    node_state_unknown,
    node_without_quorum,
    node_lost_ticket,
    stop_unrunnable,
    failed_there,       ///< `resource` did
    active_there,       ///< `resource` is thought to be
    active_unless_met,  ///< `resource` is, unless the node's connection comes back elsewhere
    guest_unclean,
    guest_container_failed,
    connection_lost,
    connection_failed,
    connection_lost_with_active,
    connection_lost_with_unknown,
  };

  Kind kind = Kind::none;
  std::string resource{};
  std::string task{};
  std::string constraint{};  ///< that waits for enough of several; `task` is then its milestone

  explicit operator bool() const { return kind != Kind::none; }
  auto operator<=>(const Reason&) const = default;
};

/// The causes that change the score of a node for a resource.
enum class ScoreCause {
  location,    ///< a constraint
  stickiness,  ///< it runs there

  // The resource's history.
  hard_error,       ///< trying again there does not mend it
  fatal_error,      ///< trying elsewhere neither
  failure,          ///< an operation failed whose on-fail is to leave the node
  failed_probe,     ///< nothing can run there
  failed_stop,      ///< it could not be stopped there
  failed_for_good,  ///< an operation failed whose on-fail is stop
  ran_on_several,   ///< and multiple-active is stop_only
  removed,          ///< it is no longer configured
  unmanaged,        ///< it runs there and is left alone
  node_closed,      ///< the node was offline or leaving when the instance was found to be too many

  ticket,         ///< it is not granted, or in standby
  fail_limit,     ///< migration-threshold is reached there
  discovery,      ///< exclusive discovery elsewhere
  shutdown_lock,  ///< it is locked to another node
  colocation,     ///< with what has its place
  attraction,     ///< by the wishes of what is with it
  limit,          ///< the node holds enough instances of the clone already
  capacity,       ///< utilization
  promotion,      ///< a promotion score that the agent set
  stopped,        ///< the resource must stop
};

/// The text that crm_simulate prints after "due to". Empty if there is none.
std::string summary_text(const Reason& reason);

}  // namespace mainstay::model
