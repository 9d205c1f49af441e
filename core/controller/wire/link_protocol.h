// SPDX-License-Identifier: Apache-2.0
// The messages between a cluster node and a mainstay-remoted. A link is one TLS connection. It has
// the session from Resume on. core/remote/README.md describes the protocol.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/controller/wire/messages.h"
#include "core/model/managed_unit.h"

namespace mainstay::controller::link {

/// Both sides use the lower of their levels. A later level may add messages and keys.
inline constexpr int kLevel = 2;
inline constexpr int kOldestLevel = 1;  ///< 0.5.0
inline constexpr const char* kDefaultPort = "3121";
/// Each side sends an empty frame this often.
inline constexpr Duration kHeartbeat{1'000};
/// A cluster node closes a link that has been silent for this long, and opens another.
inline constexpr Duration kSilence{3'000};
/// The largest frame from a remote node.
inline constexpr std::size_t kMaxFromRemote = 1UL << 20U;
/// Of Welcome::started, which must fit in a frame.
inline constexpr std::size_t kMaxStarted = 4'000;
/// A remote node has at most this many unacknowledged reports, and relayed requests, on a link.
inline constexpr std::size_t kWindow = 64;

// From the cluster node

/// Answered by Welcome or Refusal. Unless `is_knock`, it ends the session of any other link.
struct Open {
  int level = kLevel;
  bool is_knock = false;  ///< only checks whether the node is up
};
/// A client has changed an attribute of the node.
struct Adopt {
  std::string name{};
  bool has_value = false;
  std::string value{};
  bool is_private = false;
};
/// The cluster has accepted the session. With another `history`, it has forgotten all reports.
struct Resume {
  std::string history{};
  std::uint64_t applied = 0;
  std::vector<Adopt> written{};  ///< The node may have missed these. See ForeignValue.
};
/// An action whose key is in Welcome::actions is not run again.
struct Run {
  DispatchedAction action{};
};
struct Acknowledge {
  std::uint64_t number = 0;
};
/// The operations that the cluster has recorded (cib::RecordedOperations). The reply is Started.
struct Align {
  std::vector<std::string> recurring{};
  std::vector<std::string> failed{};
  bool is_in_maintenance = false;
  model::ManagedUnits units{};
};
/// The resource may have changed.
struct Hint {
  std::string resource{};
};
/// The connection resource has stopped.
struct Release {};
/// Answered by PrimaryWorks when a later monitor has found the resource promoted. Since level 2.
struct CheckPrimary {
  std::string resource{};
  std::uint64_t number = 0;
};

// From the remote node

struct Refusal {
  std::string reason{};
};
/// Another link has opened a session.
struct Superseded {};
/// See RemoteReport.
struct Report {
  std::uint64_t number = 0;
  std::string envelope{};
};
struct Started {
  std::vector<std::string> resources{};
};
struct AgentsInstalled {};
struct PrimaryWorks {
  CheckPrimary check{};
};

/// A request of a local client (core/ipc), or its reply. An empty request withdraws that id.
struct Relay {
  std::uint64_t id = 0;
  std::string body{};
};

/// The position of a type is its number on the wire: add new types at the end.
using Message =
    std::variant<Open, Welcome, Refusal, Resume, Run, Acknowledge, Align, Adopt, Hint, Release,
                 Superseded, Report, Started, AgentsInstalled, Relay, CheckPrimary, PrimaryWorks>;

std::string to_frame(const Message& message);
/// Errors: invalid_input.
Result<Message> from_frame(std::string_view frame);

}  // namespace mainstay::controller::link
