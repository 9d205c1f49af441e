// SPDX-License-Identifier: Apache-2.0
// stonith:fence_redfish. The script serves every parameter that is not listed here.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "core/base/format.h"
#include "plugins/fence_redfish/https_client.h"

namespace mainstay::redfish {
namespace {

using agent::ActionContext;
using power::Clock;
using power::Power;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "ip", .shortdesc = "IP address or host name of the BMC"},
    {.name = "ipaddr", .shortdesc = "Alias for ip"},
    {.name = "ipport", .shortdesc = "TCP port of the BMC", .default_value = "443"},
    {.name = "username", .shortdesc = "Login name"},
    {.name = "login", .shortdesc = "Alias for username"},
    {.name = "password", .shortdesc = "Login password"},
    {.name = "passwd", .shortdesc = "Alias for password"},
    {.name = "ssl_insecure", .shortdesc = "Do not verify the BMC's TLS certificate"},
    {.name = "redfish_uri",
     .shortdesc = "Path of the Redfish service root",
     .default_value = "/redfish/v1"},
    {.name = "systems_uri", .shortdesc = "Path of the Redfish system to power off and on"},
    {.name = "power_wait", .shortdesc = "Seconds to wait after a power request"},
    {.name = "power_timeout", .shortdesc = "Has no effect. The timeout of the action applies"},
});

constexpr agent::Description kDescription{
    .standard = "stonith",
    .provider = "",
    .type = "fence_redfish",
    .shortdesc = "Fence agent for Redfish",
    .longdesc = "Powers a machine off and on through the Redfish service of its BMC.",
    .parameters = kParameters,
    .actions = power::kActions,
    .capabilities = "",
    .tested_scripts = "4.12=e274a1bd57f7 4.16/4.17=40230015f504",
    .script_defaults =
        "action plug_separator login_timeout power_timeout power_wait shell_timeout "
        "stonith_status_sleep retry_on redfish-uri=/redfish/v1 ssl=1 gnutlscli_path",
};

Result<std::string> text_at(const Result<Json>& document, const std::string& pointer) {
  if (!document) {
    return document.error();
  }
  const Json::json_pointer place(pointer);
  if (!document->contains(place) || !document->at(place).is_string()) {
    return fail(Errc::invalid_input, "the BMC's response does not contain " + pointer);
  }
  return document->at(place).get<std::string>();
}

/// A ComputerSystem of the Redfish specification.
class System final : public power::PowerSwitch {
 public:
  System(Server server, std::string root, std::string path)
      : client_(std::move(server)), root_(std::move(root)), path_(std::move(path)) {}

  Status reach(Clock::time_point deadline) { return client_.reach(deadline); }

  /// "PoweringOff" is not off yet.
  Result<Power> read(Clock::time_point deadline) override {
    const Status found = find(deadline);
    const Result<Json> system = found ? client_.get(path_, deadline) : found.error();
    const Result<std::string> state = text_at(system, "/PowerState");
    const Result<std::string> reset = text_at(system, "/Actions/#ComputerSystem.Reset/target");
    if (!state || !reset) {
      return state ? reset.error() : state.error();
    }
    reset_path_ = *reset;
    return *state == "Off" ? Power::off : Power::on;
  }

  Status request(Power wanted, Clock::time_point deadline) override {
    return client_.post(reset_path_, {{"ResetType", wanted == Power::off ? "ForceOff" : "On"}},
                        deadline);
  }

 private:
  /// Without a configured path, the service must have exactly one system.
  Status find(Clock::time_point deadline) {
    if (!path_.empty()) {
      return Done{};
    }
    const Result<std::string> systems = text_at(client_.get(root_, deadline), "/Systems/@odata.id");
    if (!systems) {
      return systems.error();
    }
    const Result<Json> list = client_.get(*systems, deadline);
    const Result<std::string> first = text_at(list, "/Members/0/@odata.id");
    if (!first || list->at("Members").size() != 1) {
      return first ? fail(Errc::unsupported,
                          "the BMC manages several systems. Set systems_uri on the fence device")
                   : first.error();
    }
    path_ = *first;
    return Done{};
  }

  HttpsClient client_;
  std::string root_;
  std::string path_;
  std::string reset_path_;  ///< known after the first read()
};

class RedfishAgent final : public power::PowerAgent {
  Status check(const ActionContext& context) const override {
    const std::string host = power::parameter(context, "ip", "ipaddr");
    if (host.empty() || std::ranges::count(host, ':') == 1 || !power::port_of(context)) {
      return fail(Errc::unsupported,
                  "the native agent requires ip without a port, and a numeric ipport");
    }
    // The script's HTTP library reads these.
    for (const char* name : {"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY",
                             "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"}) {
      const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe)
      if (value != nullptr && *value != '\0' && context.has_script()) {
        return fail(Errc::unsupported, formatted("the variable {} requires the script", name));
      }
    }
    return Done{};
  }

  Result<std::unique_ptr<power::PowerSwitch>> connect(const ActionContext& context,
                                                      const std::string& address,
                                                      Clock::time_point deadline) override {
    auto system = std::make_unique<System>(
        Server{.host = power::parameter(context, "ip", "ipaddr"),
               .address = address,
               .port = power::port_of(context).value_or(0),
               .user = power::parameter(context, "username", "login"),
               .password = power::parameter(context, "password", "passwd"),
               .verifies_certificate = !power::is_enabled(context.parameter("ssl_insecure"))},
        std::string(context.parameter("redfish_uri")),
        std::string(context.parameter("systems_uri")));
    if (const Status reached = system->reach(deadline); !reached) {
      return within(power::parameter(context, "ip", "ipaddr"), reached.error());
    }
    return std::unique_ptr<power::PowerSwitch>(std::move(system));
  }
};

}  // namespace
}  // namespace mainstay::redfish

MAINSTAY_AGENT_PLUGIN(mainstay::redfish::RedfishAgent, mainstay::redfish::kDescription)
