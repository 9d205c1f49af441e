// SPDX-License-Identifier: Apache-2.0
// A remote node, guest node or bundle replica in the replicated state.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/controller/messages.h"

namespace mainstay::controller {

struct RemoteNode {
  enum class State : std::uint8_t {
    stopped,    ///< its connection resource is stopped
    searching,  ///< the members are trying to open a session
    connected,
    lost,  ///< no member has reached it in time, and it must be fenced
    down,  ///< it is fenced, shut down or was never reached; the members check whether it is back
  };
  State state = State::stopped;
  std::uint64_t round = 0;  ///< changes with the state and with the session

  std::string owner{};    ///< the member on which the connection resource is started
  std::string holder{};   ///< the member that has the session: the owner, if it can reach the node
  OrderedAction start{};  ///< the connection's last start, which has its parameters
  OrderedAction monitor{};  ///< the connection's recurring monitor, if it has one
  std::string stop{};       ///< the key of a stop that waits for the node
  std::string container{};  ///< of a guest node
  std::string host{};       ///< the node that runs the container
  bool is_replica = false;  ///< of a bundle

  std::string boot{};  ///< this and the next three: see Welcome
  std::string life{};
  std::uint64_t session = 0;
  std::string history{};
  std::uint64_t applied = 0;  ///< the number of the last report

  bool is_clean = false;  ///< it is known to run nothing, and has had no session since
  bool is_new = false;    ///< it was clean when it was added, and has never had a session
  /// Its holder was lost and may have sent it actions that no other member has received.
  bool is_uncertain = false;
  bool was_fenced = false;
  /// It ran resources when the cluster first saw it. An earlier cluster may
  /// have cut it off from the storage.
  bool may_have_survived = false;
  bool was_silent = false;                    ///< the last session ended with a timeout
  std::map<std::string, LinkFault> faults{};  ///< of this round, by member
  std::string reason{};                       ///< of the last fault

  /// Whether actions for the node are accepted. Without a session, they wait for the next one.
  bool is_active() const { return state == State::searching || state == State::connected; }
};

/// Whether this is an action of a connection resource. The replica completes those itself.
template <class Action>
bool is_of_connection(const Action& action) {
  return action.agent.type == "remote" && action.agent.provider == "pacemaker" &&
         action.task != "cancel";
}

template <class Action>
bool starts_connection(const Action& action) {
  return action.task == "start" && is_of_connection(action);
}

}  // namespace mainstay::controller
