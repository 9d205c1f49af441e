// SPDX-License-Identifier: Apache-2.0
// A fencing device: a resource of class "stonith", and what its pcmk_* parameters mean.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/agent/fence_meta.h"
#include "core/base/time.h"
#include "core/fencing/record.h"
#include "core/model/agent_name.h"
#include "core/model/operation.h"
#include "core/model/values.h"

namespace mainstay::fencing {

/// The name of the built-in watchdog device in topologies and messages. Use DeviceKind to identify
/// the device, because a resource may have the same id. A node reports in the attribute how many
/// seconds after losing quorum it is reset.
inline constexpr const char* kWatchdog = "watchdog";
inline constexpr const char* kWatchdogAttribute = "#watchdog";

struct Device {
  std::string id{};
  model::AgentName agent{};
  model::Values parameters{};
  /// Nodes that may run it and are there, those first where it was seen to work.
  std::vector<std::string> places{};
  /// A node may use shared storage only after this device has unfenced it. The node runs that "on"
  /// action itself (fence_scsi).
  bool unfences = false;
  DeviceKind kind = DeviceKind::agent;
  bool force_shell = false;  ///< agent-implementation=shell
  /// Where rules give a node other parameters, such as its own route to the device.
  std::map<std::string, model::Values> parameters_by_node{};
  /// The target is online and may run it. It is not among the `places`.
  bool runs_on_target = false;
  /// It has reported the target as off while that was answering. It then has no `places`.
  bool is_distrusted = false;
  bool operator==(const Device&) const = default;
};

/// The name and the value of the transient attribute with which a node distrusts a device. The
/// value changes with the parameters that name the machine.
inline constexpr const char* kDistrustPrefix = "#distrusts-";
std::string distrust_of(const Device& device);

/// The device with the parameters that apply when `node` runs it.
Device as_on_node(Device device, const std::string& node);

inline bool uses(const Attempt& attempt, const Device& device) {
  return attempt.kind == device.kind && attempt.device == device.id;
}

/// The action that queries whether the device can fence a node: "list" or "status". Empty if its
/// parameters decide that. An agent that cannot list can then fence no node.
std::string query_of(const Device& device);
/// By its parameters. False if the device must be queried.
bool can_fence(const Device& device, std::string_view target);

/// The device's name for the target: its port in pcmk_host_map, or the node name.
std::string port_of(const Device& device, const std::string& target);

/// The delay before `action`: pcmk_delay_base and a random part up to pcmk_delay_max.
Duration delay_of(const Device& device, const std::string& target, std::string_view action,
                  std::uint64_t random);

/// pcmk_delay_max; zero if the device has none.
Duration random_delay_limit(const Device& device);
/// The parameter `delay`, for which the agent itself waits.
Duration agents_own_delay(const Device& device);

/// For all tries of the agent together; `usual`: without a pcmk_ACTION_timeout.
Duration timeout_of(const Device& device, std::string_view action, Duration usual);

/// Node names are compared without regard to case.
bool is_same_node(std::string_view a, std::string_view b);

/// How many actions of the device one node may run at a time (pcmk_action_limit).
std::size_t action_limit(const Device& device);

/// The agent's run, without a call id. `action` is that of an Attempt.
model::ActionRequest request_for(const Device& device, const std::string& target,
                                 const std::string& action, Duration timeout);

}  // namespace mainstay::fencing
