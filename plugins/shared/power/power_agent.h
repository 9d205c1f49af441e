// SPDX-License-Identifier: Apache-2.0
// A fence agent for a device that switches and reports the power of one machine.
#pragma once

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/base/result.h"

namespace mainstay::power {

using Clock = agent::ActionContext::Clock;

/// `unknown`: the last query failed.
enum class Power { on, off, unknown };

/// One session with a device. Each call returns by its deadline; the destructor ends the session.
/// A call fails with Errc::permission_denied if the device refuses the login.
class PowerSwitch {
 public:
  virtual ~PowerSwitch() = default;
  virtual Result<Power> read(Clock::time_point deadline) = 0;
  /// `wanted` is on or off. Success means only that the device has accepted the request.
  virtual Status request(Power wanted, Clock::time_point deadline) = 0;
};

/// For the plugin's description. The agent host turns a reboot into "off" and "on".
inline constexpr auto kActions = std::to_array<agent::Action>(
    {{.name = "on"}, {.name = "off"}, {.name = "reboot"}, {.name = "status"}, {.name = "monitor"}});

/// Reads the parameters ip, ipaddr, power_wait and power_timeout, which the plugin must describe.
/// Like the script in a cluster, it ignores the value of power_timeout.
class PowerAgent : public agent::ResourceAgent {
 public:
  agent::ActionResult start(const agent::ActionContext& context) override {
    return monitor(context);
  }
  agent::ActionResult stop(const agent::ActionContext& /*context*/) override { return {}; }
  agent::ActionResult monitor(const agent::ActionContext& context) override;
  agent::ActionResult validate_all(const agent::ActionContext& context) override;
  agent::ActionResult power_off(const agent::ActionContext& context) override {
    return switch_to(Power::off, context);
  }
  agent::ActionResult power_on(const agent::ActionContext& context) override {
    return switch_to(Power::on, context);
  }

 protected:
  /// Errc::unsupported if the values of the parameters require the script.
  virtual Status check(const agent::ActionContext& /*context*/) const { return Done{}; }
  /// Whether the script and the programs that it requires are installed.
  virtual bool can_run_script(const agent::ActionContext& context) const {
    return context.has_script();
  }
  /// Returns as soon as the device at the numeric `address` has responded. After an error the
  /// script runs the action: it may support what the plugin does not.
  virtual Result<std::unique_ptr<PowerSwitch>> connect(const agent::ActionContext& context,
                                                       const std::string& address,
                                                       Clock::time_point deadline) = 0;

 private:
  struct Session {
    std::unique_ptr<PowerSwitch> device;
    Power state;
  };
  agent::ActionResult result_of(const agent::ActionContext& context, const Error& error) const;
  Status check_values(const agent::ActionContext& context) const;
  Result<Session> open(const agent::ActionContext& context);
  agent::ActionResult switch_to(Power wanted, const agent::ActionContext& context);
};

/// The value of a parameter that also has an older name; empty if neither is configured.
std::string parameter(const agent::ActionContext& context, const char* name,
                      const char* older_name);

/// The parameter ipport. Nothing unless it is a plain decimal number.
std::optional<unsigned short> port_of(const agent::ActionContext& context);

/// Whether the fence-agents library takes this value as true.
bool is_enabled(std::string_view value);

}  // namespace mainstay::power
