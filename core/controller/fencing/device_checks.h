// SPDX-License-Identifier: Apache-2.0
// Compares the power devices with the membership. A device that reports a running node as off
// controls another machine, and would "fence" the node without stopping it.
//
// A dead node stays a member for seconds. So the node that has asked the device only publishes the
// answer. The target distrusts the device when it receives that, which proves that it still runs.
// For a remote node, the holder of its session does so if the link outlasts a silence.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/context.h"
#include "core/fencing/device.h"

namespace mainstay::controller {

class DeviceChecks {
 public:
  /// The call ids of its queries begin here, above those of FencingCoordinator.
  static constexpr std::uint64_t kFirstCall = 3ULL << 61U;

  explicit DeviceChecks(Context& node) : node_(node) {}

  /// After each event.
  void advance();
  void finished(const model::ActionOutcome& outcome);
  /// For each attribute that the replica has applied.
  void note(const NodeAttribute& update);

 private:
  struct Check {
    fencing::Device device;
    std::string target;
    std::string session;  ///< of the target
    TimePoint due{};
    bool is_listed = false;  ///< The device has just said that it knows the target.
  };
  struct Suspicion {
    NodeAttribute distrust;
    std::string session;
    TimePoint due;
  };
  /// The configuration's digest, and the session of each node that answers.
  using Setting = std::pair<std::string, std::map<std::string, std::string>>;

  std::map<std::string, std::string> sessions() const;
  void plan();
  void query(const Check& check);
  void confirm_suspicions();

  Context& node_;
  std::optional<std::uint64_t> position_;  ///< of the replica, when `setting_` was compared
  Setting setting_;
  std::optional<TimePoint> next_plan_;
  std::deque<Check>
      checks_;  ///< those that this node runs, by their time; the first may be running
  std::optional<std::uint64_t> call_;
  std::uint64_t next_call_ = kFirstCall;
  std::map<std::string, Suspicion> suspicions_;  ///< by target and device
  std::optional<TimePoint> armed_;
};

}  // namespace mainstay::controller
