// SPDX-License-Identifier: Apache-2.0
// start, stop, monitor and validate-all, each with the exit codes of the script.
#include "plugins/ipaddr2/ipaddr2_agent.h"

#include <linux/if.h>
#include <linux/if_addr.h>
#include <linux/if_arp.h>
#include <linux/rtnetlink.h>

#include <algorithm>
#include <memory>
#include <set>
#include <sstream>
#include <utility>

#include "core/agent/mainstay_agent_start_record.h"
#include "core/base/script_traits.h"
#include "netlink/announce.h"
#include "netlink/holder_query.h"
#include "netlink/kernel_netlink.h"
#include "plugins/shared/network/outage.h"

namespace mainstay::ipaddr2 {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::FailureKind;
using agent::LogSeverity;
using agent::OcfExitCode;
using netlink::Family;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::size_t kLongestLabel = 15;
/// As long as the script waits for duplicate address detection, and for a link that was just
/// brought up.
constexpr seconds kLongestDetection{10};
constexpr seconds kLongestLinkDelay{3};
/// Of validate-all, as OCF says it: not the parameters alone.
constexpr int kCheckSurroundings = 10;
/// Neighbours answer within milliseconds.
constexpr milliseconds kPatienceOfCommands{200};

ActionResult failed(const std::string& what, const Error& error) {
  const bool forbidden = error.code == std::errc::operation_not_permitted ||
                         error.code == std::errc::permission_denied;
  return {forbidden ? OcfExitCode::err_perm : OcfExitCode::err_generic,
          within(what, error).context};
}

/// What it means that no interface can be found depends on the action.
ActionResult no_interface(const ActionContext& context, OcfExitCode code, const std::string& why) {
  if (context.is_probe()) {
    context.log(LogSeverity::info, why);
    return ActionResult::not_running();
  }
  if (context.action() == "stop") {
    context.log(LogSeverity::warning, why);
    return ActionResult::ok();
  }
  return {code, why};
}

/// No stop follows a probe that reports "not running" or "not installed", so the address would
/// stay.
OcfExitCode code_of_link_down(const ActionContext& context) {
  if (context.is_probe()) {
    return OcfExitCode::err_generic;
  }
  return context.action() == "monitor" && script_traits::kChecksLink.is_in(context.script_code())
             ? OcfExitCode::err_installed
             : OcfExitCode::not_running;
}

/// These results of prepare() mean that the route or the interface is missing.
bool lacks_interface(const ActionResult& result) {
  return result.code == OcfExitCode::err_generic || result.kind == FailureKind::outage;
}

bool judges_configuration(const ActionContext& context) {
  return context.action() == "start" || context.action() == "validate-all";
}

/// What runs was started when interface and mask were right: then its route leads to it.
void forget_what_is_wrong(Settings& settings, netlink::Netlink& netlink) {
  if (!settings.prefix) {
    settings.netmask_text.clear();
  }
  if (!settings.nic.empty()) {
    const auto index = netlink.link_index(settings.nic);
    if (!index && index.error().code == std::errc::no_such_device) {
      settings.nic.clear();
    }
  }
}

milliseconds time_left(const ActionContext& context, milliseconds most) {
  const auto left =
      std::chrono::duration_cast<milliseconds>(context.deadline() - ActionContext::Clock::now());
  return std::clamp(left, milliseconds(0), most);
}

Result<HolderAnswer> ask_holder(netlink::ArpSocket& arp, const netlink::Link& link,
                                const netlink::IpAddress& ip) {
  auto query = netlink::HolderQuery::begin(arp, link, ip);
  if (!query) {
    return query.error();
  }
  return HolderAnswer([shared = std::make_shared<netlink::HolderQuery>(std::move(*query))](
                          auto until) { return shared->answer(until); });
}

agent::StartRecord record_of(const ActionContext& context) {
  return {context,
          {"IPaddr2", context.parameter("ip"), context.parameter("nic"),
           context.parameter("cidr_netmask"),
           context.is_true("unique_clone_address") ? context.meta("clone").value_or("") : ""}};
}

/// An address that was added before an upgrade of the script or of mainstay stays where it is.
std::variant<network::Choice, std::string> choose_by_script(
    const ActionContext& context, netlink::Netlink& netlink,
    const network::WantedAddress& configured, const network::Surroundings& around) {
  network::WantedAddress wanted = configured;
  wanted.route_rule = network::route_rule_of(context);
  auto current = network::choose_interface(wanted, around);
  const auto has_address = [&](const auto& choice) {
    const auto* place = std::get_if<network::Choice>(&choice);
    return place != nullptr && place->link && wanted.ip &&
           std::ranges::count(netlink.addresses_of(*wanted.ip, *place->link).value_or({}),
                              place->prefix, &netlink::Address::prefix) > 0;
  };
  using enum network::RouteRule;
  for (const network::RouteRule rule : {as_kernel, longest_prefix, lowest_metric}) {
    wanted.route_rule = rule;
    if (auto other = network::choose_interface(wanted, around);
        other != current && !has_address(current) && has_address(other)) {
      return other;
    }
  }
  return current;
}

/// As in the script, the start continues without the label.
void add_selection_label(const ActionContext& context, netlink::Netlink& netlink,
                         const Settings& settings) {
  if (!settings.ip || !settings.selection_label) {
    return;
  }
  if (const Status set = netlink.set_selection_label(*settings.ip, *settings.selection_label, true);
      !set) {
    context.log(LogSeverity::warning, set.error().context);
  }
}

/// What to do about it depends on whose machine that is.
std::string had_by(const std::string& machine, const netlink::IpAddress& ip) {
  return "duplicate IP address: another machine (" + machine + ") also uses " + ip.text() +
         ". Change the address of that machine or of this resource";
}

}  // namespace

Kernel real_kernel() {
  static netlink::KernelNetlinkPool pool;
  static network::KernelWatches watches(netlink::Topics::addresses_and_links);
  static const auto arp = std::make_shared<netlink::ArpSocket>();
  return {[] { return pool.borrow(); },
          [](const auto& link, const auto& ip) { return netlink::announce_once(*arp, link, ip); },
          [](const auto& link, const auto& ip) { return ask_holder(*arp, link, ip); },
          [](const netlink::Interest& interest, const agent::Watcher& watcher) {
            return watches.begin(interest, watcher);
          }};
}

Result<network::Surroundings> Ipaddr2Agent::look_around(netlink::Netlink& netlink,
                                                        const Settings& settings, bool judging) {
  network::Surroundings around;
  if (!settings.nic.empty()) {
    if (const auto index = netlink.link_index(settings.nic)) {
      around.nic = *index;
    } else if (index.error().code != std::errc::no_such_device) {
      return index.error();
    }
  }
  const Family family = settings.is_ipv4() ? Family::inet : Family::inet6;
  if (settings.ip && settings.ip->is_loopback() && settings.is_ipv4()) {
    auto routes = netlink.routes(family, RT_TABLE_LOCAL);
    if (!routes) {
      return routes.error();
    }
    around.local_routes = std::move(*routes);
  }
  if (!network::needs_route(settings, judging)) {
    return around;
  }
  auto routes = netlink.routes(family, RT_TABLE_MAIN);
  if (!routes) {
    return routes.error();
  }
  around.main_routes = std::move(*routes);
  return around;
}

/// The addresses that routes prefer as their source.
Status Ipaddr2Agent::find_sources(netlink::Netlink& netlink, network::Surroundings& around) {
  std::set<std::pair<netlink::IpAddress, int>> seen;
  for (const netlink::Route& route : around.main_routes) {
    if (!route.source || !seen.emplace(*route.source, route.link).second) {
      continue;
    }
    auto found = netlink.addresses_of(*route.source, route.link);
    if (found && found->empty()) {  // the source may be another interface's
      found = netlink.addresses(route.source->family(), std::nullopt);
    }
    if (!found) {
      return found.error();
    }
    around.addresses.insert(around.addresses.end(), found->begin(), found->end());
  }
  return Done{};
}

std::optional<ActionResult> Ipaddr2Agent::choose_label(const ActionContext& context,
                                                       Target& target) {
  const Settings& settings = target.settings;
  if (settings.iflabel.empty()) {
    return std::nullopt;
  }
  target.label = (target.link ? target.link->name : settings.nic) + ":" + settings.iflabel;
  if (target.label.size() <= kLongestLabel || !context.judges_parameters()) {
    return std::nullopt;
  }
  // Without `nic`, another node may select an interface with a shorter name.
  return ActionResult{
      settings.nic.empty() ? OcfExitCode::err_args : OcfExitCode::err_configured,
      "Interface label [" + target.label + "] exceeds maximum character limit of 15"};
}

std::variant<Ipaddr2Agent::Target, ActionResult> Ipaddr2Agent::prepare(
    const ActionContext& context) {
  auto read = read_settings(context);
  if (auto* complaint = std::get_if<ActionResult>(&read)) {
    return *complaint;
  }
  auto opened = kernel_.open();
  if (!opened) {
    return failed("cannot connect to the kernel over netlink", opened.error());
  }
  Target target{std::get<Settings>(std::move(read)), {}, {}, {}, std::move(*opened)};
  Settings& settings = target.settings;
  if (settings.warning && judges_configuration(context)) {
    context.log(LogSeverity::warning, *settings.warning);
  }
  if (auto complaint = check_announcement(context, settings);
      complaint && context.judges_parameters()) {
    return *complaint;
  }
  if (!context.judges_parameters()) {
    forget_what_is_wrong(settings, *target.netlink);
  }
  auto around = look_around(*target.netlink, settings, judges_configuration(context));
  if (!around) {
    return failed("cannot select a network interface", around.error());
  }
  if (judges_configuration(context)) {
    if (auto complaint = network::check_address(settings)) {
      return *complaint;
    }
    if (!settings.nic.empty() && !around->nic) {
      // Other nodes may have the interface, so this must not ban the resource from all of them.
      return ActionResult{
          OcfExitCode::err_args,
          "Invalid interface name [" + settings.nic + "]: this node has no such interface",
          FailureKind::outage};
    }
    // Only a new address needs a broadcast address, and only that needs the others' addresses.
    if (const Status found = find_sources(*target.netlink, *around); !found) {
      return failed("cannot select a network interface", found.error());
    }
  }
  auto choice = network::depends_on_rule(settings, *around)
                    ? choose_by_script(context, *target.netlink, settings, *around)
                    : network::choose_interface(settings, *around);
  if (const auto* why = std::get_if<std::string>(&choice)) {
    return no_interface(context, OcfExitCode::err_generic, *why);
  }
  target.choice = std::get<network::Choice>(std::move(choice));
  if (target.choice.link) {
    auto link = target.netlink->glance_at_link(*target.choice.link);
    if (link) {
      target.link = std::move(*link);
    } else if (link.error().code != std::errc::no_such_device) {
      return failed("cannot query the network interface", link.error());
    }
  }
  if (target.link && target.link->hardware == ARPHRD_INFINIBAND) {
    return ActionResult::decline("an InfiniBand interface requires the OCF script");
  }
  if (auto complaint = choose_label(context, target)) {
    return *complaint;
  }
  return target;
}

ActionResult Ipaddr2Agent::await_unique(const ActionContext& context, const Target& target,
                                        netlink::AddressWatch& watch) {
  const auto until = ActionContext::Clock::now() + time_left(context, kLongestDetection);
  for (;;) {
    auto found = find_address(target);
    if (!found) {
      return failed("cannot query the new IP address", found.error());
    }
    if (!*found) {
      return ActionResult::failed("the IP address disappeared after it was added");
    }
    if (((*found)->flags & IFA_F_DADFAILED) != 0) {
      if (auto removed = target.netlink->remove_address(**found); !removed) {
        context.log(LogSeverity::error, removed.error().context);
      }
      const auto machine = find_other_machine(context, target, seconds(1));
      return ActionResult::failed("IPv6 address collision " + target.settings.ip->text() +
                                  " [DAD]" +
                                  (machine ? ": " + *machine + " already uses the address" : ""));
    }
    if (((*found)->flags & IFA_F_TENTATIVE) == 0) {
      return ActionResult::ok();
    }
    const auto left = std::chrono::duration_cast<milliseconds>(until - ActionContext::Clock::now());
    if (left <= milliseconds(0)) {
      context.log(LogSeverity::warning, "IPv6 address : DAD is still in tentative");
      return ActionResult::ok();
    }
    watch.wait(left);
  }
}

ActionResult Ipaddr2Agent::announce(const ActionContext& context, const Target& target, int rounds,
                                    bool background) {
  if (rounds <= 0 || (target.link->flags & IFF_LOOPBACK) != 0) {
    return ActionResult::ok();
  }
  auto link = target.netlink->find_link(target.link->index);
  if (!link) {
    return failed("cannot announce " + target.settings.ip->text(), link.error());
  }
  auto send = [announce = kernel_.announce, link = std::move(*link), ip = *target.settings.ip] {
    return announce(link, ip);
  };
  const auto sent =
      announcer_.announce(send, rounds, target.settings.arp_interval,
                          background && !context.is_last(), context.deadline() - milliseconds(500));
  if (sent) {
    return ActionResult::ok();
  }
  context.log(LogSeverity::error,
              "cannot announce " + target.settings.ip->text() + ": " + sent.error().context);
  // As the script: an address that nobody heard of counts as started with IPv4, not with IPv6.
  return target.settings.is_ipv4() || background ? ActionResult::ok()
                                                 : ActionResult::failed(sent.error().context);
}

std::optional<std::string> Ipaddr2Agent::find_other_machine(const ActionContext& context,
                                                            const Target& target,
                                                            milliseconds patience) const {
  const netlink::IpAddress& ip = *target.settings.ip;
  const auto link = target.netlink->find_link(target.link->index);
  const auto answer = link ? kernel_.ask_holder(*link, ip) : Result<HolderAnswer>(link.error());
  if (!answer) {
    context.log(LogSeverity::warning, "cannot check whether another machine uses " + ip.text() +
                                          ": " + answer.error().context);
    return std::nullopt;
  }
  return (*answer)(
      std::min(ActionContext::Clock::now() + patience, context.deadline() - milliseconds(500)));
}

/// Nothing waits for the neighbours: one monitor asks and the next one hears them. Until nobody
/// else has the address, that is repeated.
void Ipaddr2Agent::look_for_other_machine(const ActionContext& context, const Target& target) {
  if (knows_neighbours_ || context.is_probe() || context.is_last() ||
      !target.settings.is_ipv4()) {  // with IPv6 the kernel has looked before the start was over
    return;
  }
  const netlink::IpAddress& ip = *target.settings.ip;
  if (const HolderAnswer heard = std::exchange(other_machine_, nullptr)) {
    const auto machine = heard(ActionContext::Clock::now());
    if (!machine) {
      knows_neighbours_ = true;
      context.delete_notice();
      return;
    }
    const std::string had = had_by(*machine, ip);
    if (std::exchange(told_, had) != had) {
      context.log(LogSeverity::warning, had);
    }
    context.set_notice(had + ": mainstay resource update " + std::string(context.resource_id()) +
                       " ip=ADDRESS");
  }
  const auto link = target.netlink->find_link(target.link->index);
  if (auto asked = link ? kernel_.ask_holder(*link, ip) : Result<HolderAnswer>(link.error())) {
    other_machine_ = std::move(*asked);
  }
}

ActionResult Ipaddr2Agent::add(const ActionContext& context, Target& target) {
  if (target.settings.looks_for_others) {
    if (const auto machine = find_other_machine(context, target, seconds(2))) {
      return ActionResult::failed("IPv4 address collision " + target.settings.ip->text() +
                                  " [DAD]: " + *machine + " already uses the address");
    }
  }
  const std::string what = "Failed to add " + target.settings.ip->text();
  auto watch = target.netlink->watch_addresses();
  if (!watch) {
    return failed(what, watch.error());
  }
  const netlink::Address address = wanted_address(target);
  if (address.broadcast && address.broadcast->family() != address.ip.family()) {
    return ActionResult::failed(what + ": a broadcast address is valid only for IPv4");
  }
  context.log(LogSeverity::info, "Adding address " + address.ip.text() + "/" +
                                     std::to_string(address.prefix) + " to " + target.link->name);
  add_selection_label(context, *target.netlink, target.settings);
  if (auto added = target.netlink->add_address(address);
      !added && added.error().code != std::errc::file_exists) {
    return failed(what, added.error());
  }
  if (auto up = target.netlink->bring_up(target.link->index); !up) {
    return failed(what, up.error());
  }
  const auto until = ActionContext::Clock::now() + time_left(context, kLongestLinkDelay);
  for (;;) {
    auto link = target.netlink->glance_at_link(target.link->index);
    if (!link) {
      return failed(what, link.error());
    }
    target.link = std::move(*link);
    auto now_served = served(target);
    if (!now_served) {
      return failed(what, now_served.error());
    }
    const auto left = std::chrono::duration_cast<milliseconds>(until - ActionContext::Clock::now());
    if (*now_served == Served::ok) {
      break;
    }
    if (*now_served != Served::down) {
      return ActionResult::failed(what +
                                  ": the address is missing from the interface after it was added");
    }
    if (left <= milliseconds(0)) {
      return without_link(OcfExitCode::err_generic, *target.link);
    }
    (*watch)->wait(left);
  }
  return address.ip.family() == Family::inet6 ? await_unique(context, target, **watch)
                                              : ActionResult::ok();
}

ActionResult Ipaddr2Agent::without_link(OcfExitCode code, const netlink::Link& link) {
  lacked_link_ = true;
  return {code, "interface " + link.name + " is down", FailureKind::impaired};
}

ActionResult Ipaddr2Agent::start(const ActionContext& context) {
  std::variant<Target, ActionResult> prepared = ActionResult::ok();
  network::await_network(context, [&] {
    prepared = prepare(context);
    const auto* const result = std::get_if<ActionResult>(&prepared);
    return result == nullptr || !lacks_interface(*result);
  });
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    const bool bans_node = lacks_interface(*result) &&
                           script_traits::kBansWithoutInterface.is_in(context.script_code());
    return (bans_node ? ActionResult::not_installed(result->reason) : *result)
        .as(lacks_interface(*result) ? FailureKind::outage : FailureKind::ordinary);
  }
  auto& target = std::get<Target>(prepared);
  if (!target.link) {
    return {OcfExitCode::err_args, "No nic found or specified", FailureKind::outage};
  }
  const auto before = served(target);
  if (!before) {
    return failed("cannot look up the IP address", before.error());
  }
  // The record has only one place, so the address of an earlier start must not stay at another.
  if (const Status removed = remove_displaced(context, &target); !removed) {
    return failed("cannot remove " + target.settings.ip->text(), removed.error());
  }
  record_place(context, target);
  switch (*before) {
    case Served::ok:
      return ActionResult::ok();
    case Served::down:
      return without_link(OcfExitCode::err_installed, *target.link);
    case Served::label_missing:
      return ActionResult::failed("IP " + target.settings.ip->text() +
                                  " available, but label missing");
    case Served::no:
      break;
  }
  if (auto added = add(context, target); added.code != OcfExitCode::success) {
    return added;
  }
  return announce(context, target, target.settings.arp_count, target.settings.arp_background);
}

void Ipaddr2Agent::record_place(const ActionContext& context, const Target& target) {
  std::string place =
      std::to_string(target.link->index) + " " + std::to_string(target.choice.prefix);
  // A monitor must not replace the place of the start.
  if (context.action() == "start" || (place != recorded_place_ && !record_of(context).read())) {
    record_of(context).write(place);
  }
  recorded_place_ = std::move(place);
}

Result<std::optional<netlink::Address>> Ipaddr2Agent::find_displaced(
    const ActionContext& context) const {
  int link = 0;
  unsigned prefix = 0;
  std::istringstream(record_of(context).read().value_or("")) >> link >> prefix;
  const auto read = read_settings(context);
  const auto* settings = std::get_if<Settings>(&read);
  if (link == 0 || settings == nullptr || !settings->ip) {
    return std::optional<netlink::Address>();
  }
  const auto opened = kernel_.open();
  const auto addresses = opened ? (*opened)->addresses_of(*settings->ip, link) : opened.error();
  if (!addresses && addresses.error().code != std::errc::no_such_device) {
    return addresses.error();
  }
  for (const netlink::Address& address : addresses.value_or({})) {
    if (address.prefix == prefix && !address.peer) {
      return std::optional(address);
    }
  }
  return std::optional<netlink::Address>();
}

Status Ipaddr2Agent::remove_displaced(const ActionContext& context, const Target* kept) const {
  const auto displaced = find_displaced(context);
  if (!displaced || !*displaced) {
    return displaced ? Status(Done{}) : displaced.error();
  }
  const netlink::Address& address = **displaced;
  if (kept != nullptr && address.link == kept->link->index &&
      address.prefix == kept->choice.prefix) {
    return Done{};
  }
  const auto opened = kernel_.open();
  return opened ? (*opened)->remove_address(address) : opened.error();
}

/// As for the script, a label that is missing is no error.
void Ipaddr2Agent::remove_selection_label(const ActionContext& context) const {
  const auto read = read_settings(context);
  const auto* settings = std::get_if<Settings>(&read);
  if (settings == nullptr || !settings->ip || !settings->selection_label) {
    return;
  }
  if (const auto opened = kernel_.open()) {
    (void)(*opened)->set_selection_label(*settings->ip, *settings->selection_label, false);
  }
}

ActionResult Ipaddr2Agent::stop(const ActionContext& context) {
  announcer_.cancel();
  context.delete_notice();
  if (ActionResult removed = remove(context); removed.code != OcfExitCode::success) {
    return removed;
  }
  if (record_of(context).read()) {
    remove_selection_label(context);
  }
  if (const Status removed = remove_displaced(context, nullptr); !removed) {
    return failed("cannot remove " + std::string(context.parameter("ip")), removed.error());
  }
  record_of(context).remove();
  recorded_place_.clear();
  return ActionResult::ok();
}

ActionResult Ipaddr2Agent::remove(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  auto& target = std::get<Target>(prepared);
  auto found = find_address(target);
  if (!found) {
    return failed("cannot look up the IP address", found.error());
  }
  if (!*found) {
    return ActionResult::ok();
  }
  if (auto removed = target.netlink->remove_address(**found);
      !removed && removed.error().code != std::errc::address_not_available) {
    return failed("Unable to remove IP [" + target.settings.ip->text() + "] from interface [" +
                      target.link->name + "]",
                  removed.error());
  }
  remove_selection_label(context);
  if (target.settings.flush_routes) {
    if (auto flushed = target.netlink->flush_route_cache(); !flushed) {
      context.log(LogSeverity::warning, flushed.error().context);
    }
  }
  return ActionResult::ok();
}

ActionResult Ipaddr2Agent::monitor(const ActionContext& context) {
  ActionResult result = check(context);
  const bool is_missed = context.is_probe() ? result.code == OcfExitCode::not_running
                                            : result.code == OcfExitCode::err_generic;
  if (!is_missed) {
    return result;
  }
  const auto displaced = find_displaced(context);
  if (!displaced) {
    return failed("cannot look up the IP address", displaced.error());
  }
  if (!*displaced) {
    return result;
  }
  // An interface that is set down keeps its IPv4 addresses, but no route leads to it.
  const auto opened = kernel_.open();
  const auto link = opened ? (*opened)->glance_at_link((*displaced)->link) : opened.error();
  if (link && netlink::is_down(*link)) {
    return without_link(OcfExitCode::err_generic, *link);
  }
  // No stop follows a probe that reports "not running".
  return context.is_probe()
             ? ActionResult::failed(
                   "the IP address is still on the interface on which it was started")
             : result;
}

ActionResult Ipaddr2Agent::check(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  auto& target = std::get<Target>(prepared);
  const auto now = served(target);
  if (!now) {
    return failed("cannot look up the IP address", now.error());
  }
  switch (*now) {
    case Served::ok:
      record_place(context, target);
      look_for_other_machine(context, target);
      // The neighbors may have missed the announcements of the start.
      return std::exchange(lacked_link_, false)
                 ? announce(context, target, target.settings.arp_count, true)
                 : announce(context, target, target.settings.arp_count_refresh,
                            target.settings.arp_background);
    case Served::label_missing:
      return ActionResult::failed("the IP address does not have the label " + target.label);
    case Served::down:
      return without_link(code_of_link_down(context), *target.link);
    case Served::no:
      break;
  }
  return ActionResult::not_running();
}

ActionResult Ipaddr2Agent::validate_all(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  if (context.check_level() < kCheckSurroundings || !target.link) {
    return ActionResult::ok();
  }
  const auto here = served(target);
  if (!here || *here != Served::no) {
    return ActionResult::ok();
  }
  const auto machine = find_other_machine(context, target, kPatienceOfCommands);
  return machine ? ActionResult::failed(had_by(*machine, *target.settings.ip)) : ActionResult::ok();
}

/// A start brings up an interface that was set down.
ActionResult Ipaddr2Agent::check_node(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  return target.link && target.settings.check_link_status && (target.link->flags & IFF_UP) != 0 &&
                 netlink::is_down(*target.link)
             ? ActionResult::failed("interface " + target.link->name + " is down")
             : ActionResult::ok();
}

agent::WatchStart Ipaddr2Agent::watch(const ActionContext& context, const agent::Watcher& watcher) {
  auto prepared = prepare(context);
  if (const auto* result = std::get_if<ActionResult>(&prepared)) {
    return {.watch = nullptr,
            .failure = result->code == OcfExitCode::declined ? "" : result->reason};
  }
  const auto& target = std::get<Target>(prepared);
  if (!target.settings.ip) {
    return {};
  }
  return kernel_.watch({.addresses = {*target.settings.ip},
                        .link = target.choice.link,
                        .check_link_status = target.settings.check_link_status},
                       watcher);
}

}  // namespace mainstay::ipaddr2
