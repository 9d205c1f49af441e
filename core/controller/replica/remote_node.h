// SPDX-License-Identifier: Apache-2.0
// A remote node, guest node or bundle replica in the replicated state. Each state has what exists
// only while it lasts. core/remote/README.md has the transitions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "core/controller/wire/messages.h"

namespace mainstay::controller {

namespace remote_state {

/// Its connection resource is stopped.
struct Stopped {};

/// The members are trying to open a session.
struct Searching {
  /// Its holder was lost and may have sent it actions that no other member has received.
  bool is_uncertain = false;
  bool was_silent = false;  ///< the last session ended with a timeout
};

struct Connected {
  std::string holder{};  ///< the member that has the session: the owner, if it can reach the node
};

/// No member has reached it in time, and it must be fenced.
struct Lost {};

/// It is fenced, shut down or was never reached. The members check whether it is back.
struct Down {};

}  // namespace remote_state

/// The position of a state is its number in a snapshot.
using RemoteState = std::variant<remote_state::Stopped, remote_state::Searching,
                                 remote_state::Connected, remote_state::Lost, remote_state::Down>;

struct RemoteNode {
  RemoteState state{};
  std::uint64_t round = 0;                    ///< changes with the state and with the session
  std::map<std::string, LinkFault> faults{};  ///< of this round, by member
  std::string reason{};                       ///< of the last fault

  std::string owner{};         ///< the member on which the connection resource is started
  DispatchedAction start{};    ///< the connection's last start, which has its parameters
  DispatchedAction monitor{};  ///< the connection's recurring monitor, if it has one
  std::string stop{};          ///< the key of a stop that waits for the node
  std::string container{};     ///< of a guest node
  std::string host{};          ///< the node that runs the container
  bool is_replica = false;     ///< of a bundle

  std::string boot{};  ///< this and the next three: see Welcome
  std::string life{};
  std::uint64_t session = 0;
  std::string history{};
  std::uint64_t applied = 0;  ///< the number of the last report

  /// Whether resources may run on the node. This outlasts its states.
  enum class Resources : std::uint8_t {
    possible,
    none,        ///< it is known to run nothing, and has had no session since
    never_used,  ///< it ran nothing when it was added, and has never had a session
  };
  Resources resources = Resources::possible;
  bool was_fenced = false;  ///< since its last session
  /// It ran resources when the cluster first saw it. An earlier cluster may
  /// have cut it off from the storage.
  bool may_have_survived = false;

  template <class State>
  bool is() const {
    return std::holds_alternative<State>(state);
  }
  /// Whether actions for the node are accepted. Without a session, they wait for the next one.
  bool is_active() const { return is<remote_state::Searching>() || is<remote_state::Connected>(); }
  bool is_clean() const { return resources != Resources::possible; }
  bool is_held_by(const std::string& member) const {
    const auto* connected = std::get_if<remote_state::Connected>(&state);
    return connected != nullptr && connected->holder == member;
  }
};

}  // namespace mainstay::controller
