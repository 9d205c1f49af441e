// SPDX-License-Identifier: Apache-2.0
// stonith:fence_ipmilan. The script serves every parameter that is not listed here.
#include <unistd.h>

#include <array>

#include "core/base/script_traits.h"
#include "core/base/text.h"
#include "plugins/fence_ipmilan/bmc_session.h"

namespace mainstay::ipmi {
namespace {

using agent::ActionContext;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "ip", .shortdesc = "IP address or host name of the BMC"},
    {.name = "ipaddr", .shortdesc = "Alias for ip"},
    {.name = "ipport", .shortdesc = "UDP port of the BMC", .default_value = "623"},
    {.name = "username", .shortdesc = "Login name"},
    {.name = "login", .shortdesc = "Alias for username"},
    {.name = "password", .shortdesc = "Login password"},
    {.name = "passwd", .shortdesc = "Alias for password"},
    {.name = "lanplus", .shortdesc = "Use IPMI 2.0"},
    {.name = "cipher", .shortdesc = "Cipher suite", .default_value = "3"},
    {.name = "privlvl", .shortdesc = "Privilege level", .default_value = "administrator"},
    {.name = "method", .shortdesc = "Reboot method", .default_value = "onoff"},
    {.name = "power_wait", .shortdesc = "Seconds to wait after a power request"},
    {.name = "power_timeout", .shortdesc = "Has no effect. The timeout of the action applies"},
});

constexpr agent::Description kDescription{
    .standard = "stonith",
    .provider = "",
    .type = "fence_ipmilan",
    .shortdesc = "Fence agent for IPMI",
    .longdesc = "Powers a machine off and on through its BMC, using IPMI 2.0.",
    .parameters = kParameters,
    .actions = power::kActions,
    .capabilities = "",
    .tested_scripts = "4.12=edd8ce7f1442 4.16/4.17=393e8d243b7c",
    .script_defaults =
        "action plug_separator login_timeout power_timeout power_wait shell_timeout "
        "stonith_status_sleep retry_on ipmitool_path ipmitool_timeout sudo_path",
};

class IpmilanAgent final : public power::PowerAgent {
  /// Debian does not install ipmitool with the script.
  bool can_run_script(const ActionContext& context) const override {
    return context.has_script() && (::access("/usr/bin/ipmitool", X_OK) == 0 ||
                                    !script_traits::kNeedsIpmitool.is_in(context.script_code()));
  }

  Status check(const ActionContext& context) const override {
    const std::string level = lower_case(context.parameter("privlvl"));
    const std::string method = lower_case(context.parameter("method"));
    if (!power::is_enabled(context.parameter("lanplus")) || context.parameter("cipher") != "3" ||
        (level != "operator" && level != "administrator") ||
        power::parameter(context, "ip", "ipaddr").empty()) {
      return fail(Errc::unsupported,
                  "the native agent requires ip, lanplus=1, cipher=3, and privlvl=operator or "
                  "privlvl=administrator");
    }
    if ((method != "onoff" && method != "cycle") || !power::port_of(context)) {
      return fail(Errc::unsupported, "the value of method or ipport requires the script");
    }
    return Done{};
  }

  Result<std::unique_ptr<power::PowerSwitch>> connect(const ActionContext& context,
                                                      const std::string& address,
                                                      power::Clock::time_point deadline) override {
    constexpr unsigned kOperator = 3;
    constexpr unsigned kAdministrator = 4;
    const std::string level = lower_case(context.parameter("privlvl"));
    return open_session({.address = address,
                         .port = std::string(context.parameter("ipport")),
                         .user = power::parameter(context, "username", "login"),
                         .password = power::parameter(context, "password", "passwd"),
                         .privilege = level == "operator" ? kOperator : kAdministrator},
                        deadline);
  }
};

}  // namespace
}  // namespace mainstay::ipmi

MAINSTAY_AGENT_PLUGIN(mainstay::ipmi::IpmilanAgent, mainstay::ipmi::kDescription)
