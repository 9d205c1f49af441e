// SPDX-License-Identifier: Apache-2.0
// The next step of a fencing operation. It follows from the attempts so far and the cluster's
// devices, so that another node can continue at any moment.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "core/fencing/fencing_config.h"
#include "core/fencing/record.h"

namespace mainstay::fencing {

/// An attempt runs.
struct Wait {
  bool operator==(const Wait&) const = default;
};
struct Succeeded {
  std::string delegate;  ///< the node that ran the last required step
  bool operator==(const Succeeded&) const = default;
};
struct Failed {
  std::string reason;  ///< the devices that were tried, with their errors
  bool operator==(const Failed&) const = default;
};
using Next = std::variant<Wait, Attempt, Succeeded, Failed>;

/// With a topology: the first level of which every device succeeds; a reboot by several devices is
/// "off" for all and then "on". Without: each device that can fence the target, from the best node,
/// then from the others. A device whose parameters do not name its targets is queried for them
/// first. `random` is for the delay of the attempt.
Next next(const Fencing& fencing, const FencingConfig& config, std::uint64_t random);

/// Whether a device received an action for the target. False if no device was usable for it.
bool reached_device(const Fencing& fencing);

/// Completes a reboot that has succeeded: each device that switched the
/// target off switches it on, from one node after the other. Failed: the target is still off.
Next next_power_on(const Fencing& reboot, const FencingConfig& config);

/// Whether a power state "off" on this device proves that the target cannot fence anyone, so that
/// the attempt's delay has no purpose.
bool proves_target_off(const Device& device, const FencingConfig& config);

/// Whether the device may be used against the target, and must then agree with the membership.
bool is_worth_checking(const Device& device, const FencingConfig& config,
                       const std::string& target);

}  // namespace mainstay::fencing
