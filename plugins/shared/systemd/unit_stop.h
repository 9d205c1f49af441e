// SPDX-License-Identifier: Apache-2.0
// Stops a unit and everything that belongs to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "plugins/shared/systemd/bus.h"

namespace mainstay::systemd {

enum class Escalation : std::uint8_t {
  none,     ///< only the unit's own settings end its processes
  signals,  ///< SIGTERM after half of the action's timeout, and later SIGKILL
};

struct StopRules {
  Escalation escalation = Escalation::none;
  /// Whether the cluster runs that unit as a resource of its own.
  std::function<bool(const std::string& unit)> is_resource = {};
  /// Called before the stop of a socket, timer or path that could start the unit again.
  std::function<void(const std::string& trigger)> on_trigger_stop = {};
};

/// Returns the unit's last state when it has stopped, together with the units that its stop ends,
/// and their processes are gone. The unit's triggers and the services of a socket stop too. A
/// trigger that is a resource stops only if the unit does not stay down. Until the deadline, a job
/// that was canceled or has failed is repeated.
/// Errors: Errc::timed_out names what remains; Errc::unavailable for a lost bus.
Result<UnitState> stop_completely(const agent::ActionContext& context, Bus& bus,
                                  const std::string& unit, const StopRules& rules,
                                  Deadline deadline);

/// The number of processes that keep a unit active although systemd calls it stopped. With
/// SendSIGKILL=no, systemd gives up at TimeoutStopSec and leaves them running.
Result<std::size_t> lingering_processes(Bus& bus, const std::string& unit, const UnitState& state,
                                        Deadline deadline);

}  // namespace mainstay::systemd
