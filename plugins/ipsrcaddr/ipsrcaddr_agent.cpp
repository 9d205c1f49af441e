// SPDX-License-Identifier: Apache-2.0
// The native ocf:heartbeat:IPsrcaddr.
#include <linux/if.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>

#include <algorithm>
#include <array>
#include <memory>

#include "core/base/script_traits.h"
#include "netlink/kernel_netlink.h"
#include "plugins/ipsrcaddr/settings.h"
#include "plugins/shared/network/interface_choice.h"
#include "plugins/shared/network/kernel_watch.h"
#include "plugins/shared/network/outage.h"

namespace mainstay::ipsrcaddr {
namespace {

using agent::Action;
using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using agent::Parameter;
using netlink::Address;
using netlink::Family;
using netlink::IpAddress;
using netlink::Netlink;
using netlink::Route;

constexpr auto kParameters = std::to_array<Parameter>({
    {.name = "ipaddress",
     .shortdesc = "IP address",
     .longdesc = "The preferred IPv4 source address. It must be configured on the node.",
     .default_value = "",
     .required = true},
    {.name = "cidr_netmask",
     .shortdesc = "Prefix length of the address's network",
     .longdesc = "The prefix length (24) or dotted-quad netmask (255.255.255.0) of the address's "
                 "network. The agent uses it to find the interface.",
     .default_value = ""},
    {.name = "destination",
     .shortdesc = "Destination of the route",
     .longdesc = "The destination network for which the source address is preferred, with its "
                 "prefix length.",
     .default_value = "0.0.0.0/0"},
    {.name = "proto",
     .shortdesc = "Routing protocol of the network's route",
     .longdesc = "If set, the agent considers only routes of this protocol, for example "
                 "\"kernel\", when it looks up the route of the network.",
     .default_value = ""},
    {.name = "metric",
     .shortdesc = "Metric of the route",
     .longdesc = "The metric of the route. Set it only if the detected metric is wrong.",
     .default_value = ""},
    {.name = "table",
     .shortdesc = "Routing table",
     .longdesc =
         "The name or number of the routing table that contains the route to the destination.",
     .default_value = ""},
});

constexpr auto kActions = std::to_array<Action>({
    {.name = "start"},
    {.name = "stop"},
    {.name = "status", .interval_ms = 10'000},
    {.name = "monitor", .interval_ms = 10'000},
    {.name = "validate-all", .timeout_ms = 5'000},
    {.name = "meta-data", .timeout_ms = 5'000},
});

constexpr agent::Description kDescription{
    .type = "IPsrcaddr",
    .shortdesc = "Manages the preferred source address of outgoing packets",
    .longdesc =
        "Sets the preferred source address of the default route, or of the route to a destination. "
        "The address must be configured on the node. This native agent uses netlink.",
    .parameters = kParameters,
    .actions = kActions,
    .capabilities = "CAP_NET_ADMIN",
    .tested_scripts = "4.12=82fd566c43c3 4.16=56bd0fc35bad 4.18=d64d0b5dfff4",
    .script_defaults = "",
};

/// What the route says of the source.
enum class Source : std::uint8_t { ours, none, another };

/// Everything that an action knows before it acts.
struct Target {
  Settings settings;
  std::shared_ptr<Netlink> netlink;
  int link = 0;
  std::optional<Route> network;  ///< the directly connected one that holds the address
  std::optional<Route> subject;  ///< the route whose source it is about
};

ActionResult failed(const Error& error) {
  return ActionResult::failed(error.context);
}

ActionResult result_of(const Status& status) {
  return status ? ActionResult::ok() : failed(status.error());
}

/// NetworkManager would reset a route of the protocol kernel or static.
std::uint8_t protocol_of_start(const ActionContext& context, const Target& target) {
  if (target.settings.protocol || !target.network) {
    return target.settings.protocol.value_or(RTPROT_BOOT);
  }
  const std::uint8_t found = target.network->protocol;
  const bool is_managed = found == RTPROT_KERNEL || found == RTPROT_STATIC;
  return is_managed && script_traits::kKeepalivedProtocol.is_in(context.script_code())
             ? RTPROT_KEEPALIVED
             : found;
}

class IpsrcaddrAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    auto prepared = prepare(context);
    if (auto* result = std::get_if<ActionResult>(&prepared)) {
      return *result;
    }
    auto& target = std::get<Target>(prepared);
    if (target.settings.is_default && !target.network) {
      return {OcfExitCode::err_args, "no directly connected network contains " +
                                         target.settings.address.text() + " on its interface"};
    }
    if (auto complaint = find_subject(context, target)) {
      return *complaint;
    }
    if (source_of(target) == Source::ours) {
      return ActionResult::ok();
    }
    const std::uint8_t protocol = protocol_of_start(context, target);
    const Status preferred = prefer(target, target.settings.address, protocol);
    if (!preferred || !target.settings.is_default) {
      return result_of(preferred);
    }
    const bool marks_route =
        script_traits::kMarksDefaultRoute.is_in(context.script_code()) && protocol != RTPROT_BOOT;
    return result_of(target.netlink->set_source(*target.subject, target.settings.address,
                                                marks_route ? protocol : target.subject->protocol));
  }

  ActionResult stop(const ActionContext& context) override {
    auto prepared = prepare(context);
    if (auto* result = std::get_if<ActionResult>(&prepared)) {
      const bool has_no_address = result->code == OcfExitCode::err_installed;
      return has_no_address ? ActionResult::ok() : *result;
    }
    auto& target = std::get<Target>(prepared);
    if (auto complaint = find_subject(context, target)) {
      return *complaint;
    }
    // The default route may have been replaced while the network's route still has the address.
    const bool has_subject = source_of(target) == Source::ours;
    const bool has_network = target.settings.is_default && target.network &&
                             target.network->source == target.settings.address;
    if (!has_subject && !has_network) {
      return ActionResult::ok();
    }
    const auto primary = primary_address(target);
    if (!primary) {
      return failed(primary.error());
    }
    if (!*primary) {
      return ActionResult::failed(
          "cannot restore the source address: the interface has no primary address");
    }
    const Status restored = prefer(target, **primary, RTPROT_KERNEL);
    if (!restored || !target.settings.is_default || !has_subject) {
      return result_of(restored);
    }
    return result_of(
        script_traits::kRestoresStaticRoute.is_in(context.script_code())
            ? target.netlink->set_source(*target.subject, std::nullopt, RTPROT_STATIC)
            : target.netlink->set_source(*target.subject, *primary, target.subject->protocol));
  }

  ActionResult monitor(const ActionContext& context) override {
    return network::after_the_address(context, look(context));
  }

  ActionResult validate_all(const ActionContext& context) override {
    auto prepared = prepare(context);
    const auto* result = std::get_if<ActionResult>(&prepared);
    return result != nullptr ? *result : ActionResult::ok();
  }

  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    static network::KernelWatches watches(netlink::Topics::routes_too);
    auto prepared = prepare(context);
    if (const auto* result = std::get_if<ActionResult>(&prepared)) {
      const bool by_script = result->code == OcfExitCode::declined;
      return {.watch = nullptr, .failure = by_script ? "" : result->reason};
    }
    const auto& target = std::get<Target>(prepared);
    const Settings& settings = target.settings;
    return watches.begin({.addresses = {settings.address},
                          .route = netlink::RoutePlace{settings.destination,
                                                       settings.destination_prefix, settings.table},
                          .link = target.link,
                          .check_link_status = true},
                         watcher);
  }

 private:
  /// Complaints about parameters, then about the node, then the search for the interface.
  static std::variant<Target, ActionResult> prepare(const ActionContext& context) {
    static netlink::KernelNetlinkPool pool;
    auto read = read_settings(context);
    if (auto* result = std::get_if<ActionResult>(&read)) {
      return *result;
    }
    auto netlink = pool.borrow();
    if (!netlink) {
      return failed(netlink.error());
    }
    Target target{std::get<Settings>(std::move(read)), std::move(*netlink), 0, {}, {}};
    if (auto complaint = check_served(context, target)) {
      return *complaint;
    }
    if (auto complaint = find_interface(context, target)) {
      return *complaint;
    }
    return target;
  }

  static std::optional<ActionResult> check_served(const ActionContext& context, Target& target) {
    const bool only_parameters =
        context.is_probe() || (context.action() == "validate-all" && context.check_level() != 10);
    if (only_parameters) {
      return std::nullopt;
    }
    const IpAddress& wanted = target.settings.address;
    const auto addresses = target.netlink->addresses(Family::inet, std::nullopt);
    if (!addresses) {
      return failed(addresses.error());
    }
    const auto found = std::find_if(addresses->begin(), addresses->end(),
                                    [&](const Address& one) { return one.ip == wanted; });
    if (found == addresses->end()) {
      if (context.action() == "stop") {
        remove_stale_source(context, target);
      }
      return ActionResult::not_installed("We are not serving [" + wanted.text() +
                                         "], hence can not make it a preferred source address");
    }
    const auto link = target.netlink->glance_at_link(found->link);
    if (!link) {
      return failed(link.error());
    }
    if ((link->flags & IFF_LOOPBACK) != 0) {
      return context.refuse(
          {OcfExitCode::err_args,
           "IP address [" + wanted.text() +
               "] is served by loopback, thus can not be preferred source address"});
    }
    target.link = found->link;
    return std::nullopt;
  }

  /// If an interface is removed with the address, the kernel leaves it in the routes of other
  /// interfaces. A failure does not justify fencing, because the node no longer has the address.
  static void remove_stale_source(const ActionContext& context, const Target& target) {
    const auto routes = target.netlink->routes(Family::inet, target.settings.table);
    if (!routes) {
      context.log(agent::LogSeverity::warning, routes.error().context);
      return;
    }
    for (const Route& route : *routes) {
      if (route.source != target.settings.address) {
        continue;
      }
      if (const Status set = target.netlink->set_source(route, std::nullopt, route.protocol);
          !set) {
        context.log(agent::LogSeverity::warning, set.error().context);
      }
    }
  }

  static std::optional<ActionResult> find_interface(const ActionContext& context, Target& target) {
    const bool judging = context.action() == "start" || context.action() == "validate-all";
    if (judging) {
      if (auto complaint = network::check_address(target.settings.search)) {
        return complaint;
      }
    }
    auto routes = target.netlink->routes(Family::inet, RT_TABLE_MAIN);
    if (!routes) {
      return failed(routes.error());
    }
    network::Surroundings around;
    around.main_routes = *routes;
    const auto choice = network::choose_interface(target.settings.search, around);
    const auto* chosen = std::get_if<network::Choice>(&choice);
    // The route to the address may lead to another interface since the start.
    const bool is_in_use =
        context.action() == "stop" && std::ranges::any_of(*routes, [&](const Route& route) {
          return route.link == target.link && route.source == target.settings.address;
        });
    if (chosen != nullptr && chosen->link && !is_in_use) {
      target.link = *chosen->link;
    } else if (context.is_probe()) {
      return ActionResult::not_running();
    } else if (context.action() != "stop") {  // which ends what is on the link of the address
      const auto* why = std::get_if<std::string>(&choice);
      return ActionResult::failed(
          why != nullptr ? *why : "cannot find the interface of the source address");
    }
    find_network(*routes, target);
    return std::nullopt;
  }

  static void find_network(const std::vector<Route>& routes, Target& target) {
    const Settings& settings = target.settings;
    for (const Route& route : routes) {
      const bool connected = route.link == target.link && route.scope == RT_SCOPE_LINK &&
                             (!settings.protocol || route.protocol == *settings.protocol);
      if (connected && netlink::share_prefix(route.destination, settings.address, route.prefix)) {
        // As in the script, the last route that has a protocol or a metric supplies it.
        Route& network = target.network ? *target.network : target.network.emplace(route);
        network.protocol = route.protocol != RTPROT_BOOT ? route.protocol : network.protocol;
        network.metric = route.metric != 0 ? route.metric : network.metric;
        // A start with another metric has added a route of its own.
        network.source = route.source == settings.address ? route.source : network.source;
      }
    }
  }

  /// With a destination of its own the subject is a route that prefers our address already.
  static std::optional<ActionResult> find_subject(const ActionContext& context, Target& target) {
    const Settings& settings = target.settings;
    const auto routes = target.netlink->routes(Family::inet, settings.table);
    if (!routes) {
      return failed(routes.error());
    }
    int found = 0;
    for (const Route& route : *routes) {
      const bool is_subject = route.link == target.link &&
                              route.destination == settings.destination &&
                              route.prefix == settings.destination_prefix &&
                              (settings.is_default || route.source == settings.address);
      if (is_subject && ++found == 1) {
        target.subject = route;
      }
    }
    if (found > 1) {
      return ActionResult::failed("more than 1 matching route exists");
    }
    const bool may_lack = context.is_probe() || context.action() == "stop";
    if (settings.is_default && found == 0 && !may_lack) {
      return ActionResult::failed("no matching route exists");
    }
    return std::nullopt;
  }

  static Source source_of(const Target& target) {
    if (!target.subject || !target.subject->source) {
      return Source::none;
    }
    return *target.subject->source == target.settings.address ? Source::ours : Source::another;
  }

  /// The interface's first address that no other brought along, in the network concerned if there
  /// is one.
  static Result<std::optional<IpAddress>> primary_address(const Target& target) {
    const auto addresses = target.netlink->addresses(Family::inet, target.link);
    if (!addresses) {
      return addresses.error();
    }
    std::optional<IpAddress> primary;
    for (const Address& address : *addresses) {
      if ((address.flags & IFA_F_SECONDARY) != 0) {
        continue;
      }
      if (netlink::share_prefix(address.ip, target.settings.address, address.prefix)) {
        return std::optional(address.ip);
      }
      if (!primary) {
        primary = address.ip;
      }
    }
    return primary;
  }

  /// Changes the network's own route, or that to the destination.
  static Status prefer(const Target& target, const IpAddress& source, std::uint8_t protocol) {
    const Settings& settings = target.settings;
    if (settings.is_default && !target.network) {
      return fail(Errc::not_found, "no directly connected network contains " + source.text());
    }
    Route network;
    network.destination = settings.is_default ? target.network->destination : settings.destination;
    network.prefix = settings.is_default ? target.network->prefix : settings.destination_prefix;
    network.link = target.link;
    network.table = settings.table;
    network.type = RTN_UNICAST;
    network.protocol = protocol;
    const bool stopping = source != settings.address;
    network.scope = stopping && settings.table != RT_TABLE_MAIN ? RT_SCOPE_HOST : RT_SCOPE_LINK;
    network.source = source;
    network.metric = settings.metric.value_or(
        target.network && settings.table == RT_TABLE_MAIN ? target.network->metric : 0);
    return target.netlink->replace_route(network);
  }

  ActionResult look(const ActionContext& context) {
    auto prepared = prepare(context);
    if (auto* result = std::get_if<ActionResult>(&prepared)) {
      return *result;
    }
    auto& target = std::get<Target>(prepared);
    if (auto complaint = find_subject(context, target)) {
      return *complaint;
    }
    switch (source_of(target)) {
      case Source::ours:
        return ActionResult::ok();
      case Source::another:
      case Source::none:
        break;
    }
    return ActionResult::not_running();
  }
};

}  // namespace
}  // namespace mainstay::ipsrcaddr

MAINSTAY_AGENT_PLUGIN(mainstay::ipsrcaddr::IpsrcaddrAgent, mainstay::ipsrcaddr::kDescription)
