// SPDX-License-Identifier: Apache-2.0
// A fencing operation from its request to its end, with all attempts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace mainstay::fencing {

/// `lost`: the node that ran the agent has left, and the device's result is unknown.
enum class Outcome { running, succeeded, failed, timed_out, lost };

/// The built-in watchdog device runs no agent: the target resets itself within the attempt's delay.
/// A configured resource is always an agent, whatever its id.
enum class DeviceKind { agent, watchdog };

/// The action of an attempt that runs "on" only if the agent's metadata marks that as automatic. It
/// succeeds without the agent otherwise.
inline constexpr const char* kAutomaticOn = "automatic-on";

/// One action of one device, run from one node.
struct Attempt {
  std::string device{};
  std::string action{};  ///< reboot, off or on
  std::string executor{};
  Duration delay{0};  ///< before the agent runs, not part of the timeout
  Duration timeout{0};
  Outcome outcome = Outcome::running;
  std::string reason{};  ///< why it failed, for people
  DeviceKind kind = DeviceKind::agent;
  /// It failed before it reached the device: the agent is missing there, or its metadata excludes
  /// the action.
  bool declined = false;
  bool operator==(const Attempt&) const = default;
};

/// The times that an operator has chosen for one request.
struct Timing {
  std::optional<Duration> timeout{};  ///< replaces fencing-timeout
  Duration delay{0};                  ///< before the first device, in addition to its own delay
  bool skips_device_delays = false;
  bool operator==(const Timing&) const = default;
};

struct Fencing {
  std::string id{};
  std::string target{};
  /// Names the target's life as a member when this began; empty: it was none.
  std::string session{};
  std::string action{};  ///< reboot or off; or on, which unfences a node that is there
  std::string client{};  ///< the requesting program
  std::string origin{};  ///< and its node
  std::vector<Attempt> attempts{};
  Timing timing{};
  bool operator==(const Fencing&) const = default;
};

/// One that is over.
struct PastFencing {
  std::string target{};
  std::string action{};
  std::string client{};
  std::string origin{};
  std::string delegate{};  ///< the node that ran it, or "a human" for a confirmation
  bool succeeded = false;
  std::string reason{};  ///< of a failure
  WallTime ended{};
  bool operator==(const PastFencing&) const = default;
};

/// Pacemaker's name for the delegate of a confirmation.
inline constexpr const char* kHuman = "a human";

}  // namespace mainstay::fencing
