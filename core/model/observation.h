// SPDX-License-Identifier: Apache-2.0
// The observations of every member, in the order of the cluster's messages: the input of its
// history.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "core/model/cluster_event.h"

namespace mainstay::model::observed {

enum class Presence : std::uint8_t {
  online,
  leaving,         ///< it has requested a shutdown
  without_daemon,  ///< a corosync member whose mainstayd is not running
  down,            ///< cleanly shut down or fenced
  lost,
};

struct Membership {
  std::map<std::string, Presence> nodes;
  bool quorate = false;
  bool operator==(const Membership&) const = default;
};

/// This node no longer receives the cluster's messages. A Membership follows when it does again.
struct Detached {};

/// No action is scheduled or in flight.
struct Idle {};

struct CibChanged {
  std::string user;
  std::string node;
  std::string version;
  std::string summary;
};

/// An action that ends a role on a node was dispatched: stop, demote or migrate_to.
struct Withdrawal {
  std::string resource;
  std::string node;
  std::string task;
  std::string reason;  ///< "because …"; empty if it is unknown
};

struct ActionEnded {
  ResourceEvent result;
  std::string exit_reason;
  bool is_ignored = false;  ///< on-fail=ignore
};

struct FencingRequested {
  std::string node;
  std::string action;
  std::string client;
};

/// A fence device may power the node off after `delay`.
struct PowerOffAttempt {
  std::string node;
  Duration delay{0};
};

using Observation = std::variant<Membership, Detached, Idle, CibChanged, Withdrawal, ActionEnded,
                                 FencingRequested, PowerOffAttempt, FencingEvent>;

}  // namespace mainstay::model::observed
