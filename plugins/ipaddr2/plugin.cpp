// SPDX-License-Identifier: Apache-2.0
// What administrators see of IPaddr2, and its export.
#include "plugins/ipaddr2/ipaddr2_agent.h"

namespace {

using mainstay::agent::Action;
using mainstay::agent::Description;
using mainstay::agent::Parameter;
using mainstay::agent::ParameterType;

constexpr Parameter kParameters[] = {
    {.name = "ip",
     .shortdesc = "IPv4 or IPv6 address",
     .longdesc = "The address to configure, for example 192.168.1.1 or 2001:db8::1.",
     .required = true,
     .unique = true},
    {.name = "nic",
     .shortdesc = "Network interface",
     .longdesc =
         "The network interface for the address. By default, the agent selects the interface from "
         "the routing table. The form eth0:label is accepted, but iflabel is preferred."},
    {.name = "cidr_netmask",
     .shortdesc = "CIDR netmask",
     .longdesc = "The prefix length, for example 24. A dotted-quad netmask is converted. The "
                 "default is the prefix length of the route that matches the address."},
    {.name = "netmask",
     .shortdesc = "Deprecated alias for cidr_netmask",
     .longdesc = "Deprecated alias for cidr_netmask.",
     .replaced_with = "cidr_netmask"},
    {.name = "broadcast",
     .shortdesc = "Broadcast address",
     .longdesc =
         "The broadcast address (IPv4 only). \"+\" sets all host bits and \"-\" clears them. The "
         "default is the broadcast address of the matching route's preferred source address."},
    {.name = "proto",
     .shortdesc = "Routing protocol",
     .longdesc = "If set, the agent uses only routes of this protocol, for example \"kernel\", to "
                 "select the interface."},
    {.name = "iflabel",
     .shortdesc = "Interface label",
     .longdesc = "A label for the address (IPv4 only). It is appended to the interface name, and "
                 "the result must not exceed 15 characters."},
    {.name = "arp_interval",
     .shortdesc = "Announcement interval in milliseconds",
     .longdesc = "The interval between announcements of the address, in milliseconds.",
     .default_value = "200",
     .type = ParameterType::integer},
    {.name = "arp_count",
     .shortdesc = "Number of announcements",
     .longdesc = "The number of gratuitous ARP packets (IPv4) or unsolicited neighbor "
                 "advertisements (IPv6) to send at start.",
     .default_value = "5",
     .type = ParameterType::integer},
    {.name = "arp_count_refresh",
     .shortdesc = "Number of announcements at each monitor",
     .longdesc = "The number of announcements to send at each monitor.",
     .default_value = "0",
     .type = ParameterType::integer},
    {.name = "arp_bg",
     .shortdesc = "Announce in the background",
     .longdesc = "If true, the start action returns before the last announcement is sent. The "
                 "default is true for IPv4 and false for IPv6."},
    {.name = "arp_sender",
     .shortdesc = "Program that sends the announcements",
     .longdesc = "The native agent implements the default, send_arp. For iputils_arping, "
                 "libnet_arping and ipoibarping, mainstay runs the OCF script."},
    {.name = "flush_routes",
     .shortdesc = "Flush the routing cache on stop",
     .longdesc = "If true, the stop action flushes the kernel's routing cache after it removes the "
                 "address.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "run_arping",
     .shortdesc = "Check for an IPv4 address collision before starting",
     .longdesc = "If true, the start action checks with ARP for two seconds whether another "
                 "machine uses the IPv4 address, and fails if one does. For IPv6, the kernel "
                 "performs duplicate address detection.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "nodad",
     .shortdesc = "Disable duplicate address detection",
     .longdesc = "If true, an IPv6 address is added without duplicate address detection.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "noprefixroute",
     .shortdesc = "Do not create a prefix route",
     .longdesc = "If true, the kernel does not create a route for the prefix of the address.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "preferred_lft",
     .shortdesc = "Preferred lifetime of an IPv6 address",
     .longdesc =
         "The preferred lifetime of an IPv6 address in seconds, or \"forever\". 0 deprecates the "
         "address immediately, so that the kernel does not select it as a source address.",
     .default_value = "forever"},
    {.name = "check_link_status",
     .shortdesc = "Check the link status",
     .longdesc = "If true, the resource moves to another node if only that node has a link on the "
                 "interface.",
     .default_value = "true",
     .type = ParameterType::boolean},
    {.name = "lvs_ipv6_addrlabel",
     .shortdesc = "Keep an IPv6 address from being a source address",
     .longdesc = "If true, an IPv6 address gets its own address label, so that the kernel does not "
                 "select it as the source of new connections.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "lvs_ipv6_addrlabel_value",
     .shortdesc = "Address label",
     .longdesc = "The label for lvs_ipv6_addrlabel.",
     .default_value = "99",
     .type = ParameterType::integer},
    {.name = "unique_clone_address",
     .shortdesc = "Use a unique address for each clone instance",
     .longdesc = "If true, the clone instance number is added to the address. Requires the meta "
                 "attribute globally-unique=true.",
     .default_value = "false",
     .type = ParameterType::boolean},
};

constexpr Action kActions[] = {
    {.name = "start"},
    {.name = "stop"},
    {.name = "status", .interval_ms = 10'000},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "validate-all"},
    {.name = "meta-data", .timeout_ms = 5'000},
};

constexpr Description kDescription{
    .type = "IPaddr2",
    .shortdesc = "Manages virtual IPv4 and IPv6 addresses",
    .longdesc =
        "Adds a virtual IP address to a network interface and removes it. This native agent uses "
        "netlink.",
    .parameters = kParameters,
    .actions = kActions,
    // network_namespace enters another namespace: CAP_SYS_ADMIN.
    .capabilities = "CAP_NET_ADMIN CAP_NET_RAW CAP_SYS_ADMIN",
    .tested_scripts = "4.12=67f2084ed6d6 4.16=27fac795271b 4.18=41cc4322f020",
    .script_defaults = "clusterip_hash",
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(mainstay::ipaddr2::Ipaddr2Agent, kDescription)
