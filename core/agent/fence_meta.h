// SPDX-License-Identifier: Apache-2.0
// The meta values that describe the purpose of a fence action to an agent host.
#pragma once

namespace mainstay::agent {

inline constexpr const char* kTargetMeta = "fence_target";
inline constexpr const char* kPortMeta = "fence_port";  ///< the device's name for the target
inline constexpr const char* kDeviceMeta = "fence_device";
/// Set when the target itself runs the action.
inline constexpr const char* kOnTargetMeta = "fence_on_target";
/// The target's corosync node id, if it has one.
inline constexpr const char* kNodeIdMeta = "fence_node_id";
/// Set on an "on" that runs only if the agent's metadata marks the action as automatic.
inline constexpr const char* kIfAutomaticMeta = "fence_if_automatic";
/// Set on a "reboot" that may end with the target off, because an "on" follows.
inline constexpr const char* kDefersPowerOnMeta = "fence_defers_power_on";
/// Set on the "on" that completes a reboot. The value is the action before it: "off" or "reboot".
/// The agent's metadata decides whether it is run.
inline constexpr const char* kCompletesRebootMeta = "fence_completes_reboot";
/// Set when a node fences itself to recover. No node would power it on afterwards.
inline constexpr const char* kMustRestartMeta = "fence_must_restart";
/// Set on a "status" that succeeds only if the target is off.
inline constexpr const char* kExpectsOffMeta = "fence_expects_off";
/// The exit reason of that action if the device has answered.
inline constexpr const char* kIsPoweredOn = "the node is powered on";

}  // namespace mainstay::agent
