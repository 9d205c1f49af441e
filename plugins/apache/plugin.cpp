// SPDX-License-Identifier: Apache-2.0
// What administrators see of apache, and its export.
#include <array>

#include "plugins/apache/apache_agent.h"
#include "plugins/apache/page_check.h"

namespace {

using mainstay::agent::Action;
using mainstay::agent::Description;
using mainstay::agent::Parameter;
using mainstay::agent::ParameterType;

constexpr auto kParameters = std::to_array<Parameter>({
    {.name = "configfile",
     .shortdesc = "Configuration file",
     .longdesc = "The main configuration file. If it is not the distribution's default file, set "
                 "unit to a systemd unit that uses it. Otherwise mainstay runs the OCF script.",
     .unique = true},
    {.name = "unit",
     .shortdesc = "systemd unit",
     .longdesc = "The systemd unit that runs the server. The default is the unit of the "
                 "distribution's Apache package."},
    {.name = "httpd",
     .shortdesc = "Path of the httpd program",
     .longdesc = "The path of the httpd program. If it is not the distribution's program and unit "
                 "is not set, mainstay runs the OCF script."},
    {.name = "port",
     .shortdesc = "Port of the status page",
     .longdesc = "The port on which the monitor requests the status page. By default, the agent "
                 "detects the port.",
     .type = ParameterType::integer},
    {.name = "statusurl",
     .shortdesc = "URL of the status page",
     .longdesc = "The URL that the monitor requests. The default is the location of the "
                 "server-status handler in the configuration, or the index page. If no URL and no "
                 "regular expression is configured, any HTTP response is a success."},
    {.name = "testregex",
     .shortdesc = "Regular expression for the status page",
     .longdesc = "An extended regular expression that the page must match. Case is ignored.",
     .default_value = mainstay::apache::kDefaultRegex},
    {.name = "client",
     .shortdesc = "HTTP client",
     .longdesc = "The native agent accepts curl and wget, but uses its built-in HTTP client. For "
                 "any other client, mainstay runs the OCF script."},
    {.name = "testurl",
     .shortdesc = "URL for the depth 10 monitor",
     .longdesc = "The URL that a monitor with OCF_CHECK_LEVEL=10 requests. A URL without a host "
                 "refers to the local server. The default is its index page."},
    {.name = "testregex10",
     .shortdesc = "Regular expression for the depth 10 monitor",
     .longdesc = "An extended regular expression that the page must match. Case is ignored."},
    {.name = "testconffile",
     .shortdesc = "Test configuration file",
     .longdesc =
         "A file with test definitions for the monitor. If set, mainstay runs the OCF script."},
    {.name = "testname",
     .shortdesc = "Name of a test in testconffile",
     .longdesc = "The name of a test in testconffile. Only the OCF script uses it."},
    {.name = "options",
     .shortdesc = "Command-line options for httpd",
     .longdesc = "Command-line options for httpd. If options are set and unit is not, mainstay "
                 "runs the OCF script."},
    {.name = "envfiles",
     .shortdesc = "Environment files",
     .longdesc = "Files with environment variables for httpd. If they differ from the script's "
                 "default and unit is not set, mainstay runs the OCF script."},
    {.name = "use_ipv6",
     .shortdesc = "Use IPv6 for the monitor",
     .longdesc = "If true, the monitor connects to ::1 instead of 127.0.0.1.",
     .default_value = "false",
     .type = ParameterType::boolean},
});

constexpr auto kActions = std::to_array<Action>({
    {.name = "start", .timeout_ms = 40'000},
    {.name = "stop", .timeout_ms = 60'000},
    {.name = "status", .timeout_ms = 30'000},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "validate-all", .timeout_ms = 5'000},
    {.name = "meta-data", .timeout_ms = 5'000},
});

constexpr Description kDescription{
    .type = "apache",
    .shortdesc = "Apache web server",
    .longdesc =
        "Runs the Apache web server through its systemd unit and monitors its status page over "
        "HTTP. This native agent requires neither a shell nor curl.",
    .parameters = kParameters,
    .actions = kActions,
    // The server is systemd's; these are for apache2ctl configtest, for configurations of others,
    // to abort connections, and to see where the server listens.
    .capabilities = "CAP_CHOWN CAP_DAC_OVERRIDE CAP_NET_ADMIN CAP_SYS_PTRACE",
    .tested_scripts = "4.12=1f759e612328 4.16/4.18=5941a818763e",
    .script_defaults = "configfile httpd testregex envfiles",
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(mainstay::apache::ApacheAgent, kDescription)
