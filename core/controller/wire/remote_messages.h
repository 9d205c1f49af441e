// SPDX-License-Identifier: Apache-2.0
// The ordered messages about remote nodes . A message with a `round` is void
// unless that is still the node's RemoteNode::round.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace mainstay::controller {

/// Why a link to a remote node could not be opened, or has ended.
enum class LinkFault : std::uint8_t {
  closed,    ///< one side closed it
  silent,    ///< the host does not respond
  refused,   ///< the host is up, but nothing listens on the port
  rejected,  ///< a wrong key, another program or an invalid message: a retry will not help
};

/// The state of a mainstay-remoted at the beginning of a session.
struct Welcome {
  int level = 0;
  std::string boot{};
  std::string life{};              ///< identifies the process
  std::uint64_t session = 0;       ///< grows within a life
  std::string history{};           ///< identifies the sequence of its reports
  std::uint64_t acknowledged = 0;  ///< the last report that a cluster has applied
  /// The keys of the actions whose results are not acknowledged, each with the number of its
  /// report. The number is 0 while the action runs.
  std::map<std::string, std::uint64_t> actions{};
  bool runs_resources = false;
  std::vector<std::string> started{};  ///< the resources that may be active
};

/// The sender has a session with the node.
struct RemoteConnected {
  std::string node{};
  Welcome welcome{};
};
/// The sender has lost its session, or cannot open one.
struct RemoteUnreachable {
  std::string node{};
  std::uint64_t round = 0;
  LinkFault fault = LinkFault::closed;
  std::string reason{};
};
/// The DC has waited long enough for a session. A node whose loss is
/// tolerated only becomes absent.
struct RemoteLost {
  std::string node{};
  std::uint64_t round = 0;
};
/// A node that was down responds.
struct RemoteReturned {
  std::string node{};
  std::uint64_t round = 0;
};
/// A result, cancellation or attribute of the node. `envelope` is an encoded Envelope.
struct RemoteReport {
  std::string node{};
  std::uint64_t round = 0;
  std::uint64_t number = 0;
  std::string envelope{};
};

}  // namespace mainstay::controller
