// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/conf_nodes.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/corosync_conf/corosync_options.h"

namespace mainstay::corosync_conf {
namespace {

constexpr int kMaxLinks = 8;

constexpr std::array<std::string_view, 7> kLink = {
    "link_priority", "mcastport",  "ping_interval", "ping_precision",
    "ping_timeout",  "pong_count", "transport"};

std::string link_key(std::string_view option) {
  return option == "mcastport" ? "mcastport" : formatted("knet_{}", option);
}

std::string address_key(int link) {
  return formatted("ring{}_addr", link);
}

std::string name_of(const ConfSection& node) {
  const std::string name = node.value_of("name");
  return name.empty() ? node.value_of("ring0_addr") : name;
}

template <class Conf>
auto nodes_of(Conf& conf) {
  decltype(conf.sections("node")) nodes;
  for (auto* list : conf.sections("nodelist")) {
    const auto more = list->sections("node");
    nodes.insert(nodes.end(), more.begin(), more.end());
  }
  return nodes;
}

/// Null if there is none.
ConfSection* node_called(ConfSection& conf, const std::string& name) {
  const auto nodes = nodes_of(conf);
  const auto found = std::find_if(nodes.begin(), nodes.end(),
                                  [&](const ConfSection* each) { return name_of(*each) == name; });
  return found == nodes.end() ? nullptr : *found;
}

Status check_new_name(const std::string& name) {
  return !name.empty() && name.find_first_of("{}#: \t\r\n") == std::string::npos
             ? Status(Done{})
             : fail(Errc::invalid_input, "'" + name +
                                             "' is not a valid name. Use a name without spaces, "
                                             "braces, ':' and '#'");
}

Error no_nodelist() {
  return fail(
      Errc::unsupported,
      "cannot add or remove nodes: corosync.conf has no nodelist, so corosync discovers nodes by "
      "multicast. Any host with the same corosync.conf and authkey joins the cluster");
}

/// Of totem, for the link; null if there is none.
template <class Conf>
Conf* interface_of(Conf& conf, int link) {
  for (auto* totem : conf.sections("totem")) {
    for (auto* each : totem->sections("interface")) {
      if (each->link_number() == link) {
        return each;
      }
    }
  }
  return nullptr;
}

Result<int> link_number(const std::string& word) {
  const int number = parse_number<int>(word).value_or(-1);
  return number >= 0 && number < kMaxLinks
             ? Result<int>(number)
             : fail(Errc::invalid_input, "'" + word + "' is not a valid link number, use 0 to 7");
}

/// Another node that has the address on any link. `given` has the addresses that are being added.
std::string other_owner(const ConfSection& conf, int link, const Options& given,
                        const std::string& node, const std::string& address) {
  for (const auto& [owner, taken] : given) {
    if (taken == address && owner != node) {
      return owner;
    }
  }
  for (const int other : links_of(conf)) {
    for (const auto& [owner, taken] : addresses_at(conf, other)) {
      const bool is_replaced = other == link && given.contains(owner);
      if (taken == address && !is_replaced) {
        return owner;
      }
    }
  }
  return {};
}

/// All or none.
Status put_addresses(ConfSection& conf, int link, const Options& addresses) {
  for (const auto& [name, address] : addresses) {
    if (node_called(conf, name) == nullptr) {
      return fail(Errc::not_found, "Node '" + name + "' does not appear to exist in configuration");
    }
    if (Status fits = check_node({.id = 1, .name = name, .address = address}); !fits) {
      return fits;
    }
    if (const std::string owner = other_owner(conf, link, addresses, name, address);
        !owner.empty()) {
      return fail(Errc::already_exists,
                  formatted("address '{}' is already used by node '{}'", address, owner));
    }
  }
  std::vector<std::pair<ConfSection*, std::string>> changes;  // a node may go by its address
  for (const auto& [name, address] : addresses) {
    changes.emplace_back(node_called(conf, name), address);
  }
  for (const auto& [node, address] : changes) {
    node->set(address_key(link), address);
  }
  return Done{};
}

struct LinkArgs {
  Options addresses;
  Options options;
};

/// `with_number`: "linknumber" is an option, too.
Result<LinkArgs> link_args(const Strings& args, bool with_number) {
  LinkArgs read;
  for (const KeywordArgs& part : by_keyword(args, {"options"})) {
    if (part.keyword.empty()) {
      const auto addresses = parse_options(part.args);
      if (!addresses) {
        return addresses.error();
      }
      read.addresses = *addresses;
      continue;
    }
    std::vector<std::string_view> known(kLink.begin(), kLink.end());
    if (with_number) {
      known.insert(known.begin() + 1, "linknumber");
    }
    const auto options = known_options(part.args, "link", known);
    if (!options) {
      return options.error();
    }
    read.options = *options;
  }
  return read;
}

}  // namespace

std::string first_address(const ConfSection& node) {
  std::string address;
  for (int link = 0; link < kMaxLinks && address.empty(); ++link) {
    address = node.value_of(address_key(link));
  }
  return address;
}

std::vector<int> links_of(const ConfSection& conf) {
  std::vector<int> links;
  for (int link = 0; link < kMaxLinks; ++link) {
    if (!addresses_at(conf, link).empty()) {
      links.push_back(link);
    }
  }
  return links;
}

Options addresses_at(const ConfSection& conf, int link) {
  Options addresses;
  for (const ConfSection* node : nodes_of(conf)) {
    const std::string address = node->value_of(address_key(link));
    if (!address.empty()) {
      addresses[name_of(*node)] = address;
    }
  }
  return addresses;
}

Options link_options(const ConfSection& conf, int link) {
  Options options;
  const ConfSection* const interface = interface_of(conf, link);
  for (const std::string_view name : kLink) {
    const std::string value = interface == nullptr ? "" : interface->value_of(link_key(name));
    if (!value.empty()) {
      options[std::string(name)] = value;
    }
  }
  return options;
}

void put_link_options(ConfSection& conf, int link, const Options& options) {
  if (options.empty()) {
    return;
  }
  ConfSection* interface = interface_of(conf, link);
  if (interface == nullptr) {
    interface = &conf.section("totem").add_section("interface");
    interface->set("linknumber", std::to_string(link));
  }
  for (const auto& [name, value] : options) {
    interface->set(link_key(name), value);
  }
}

Status check_links(const ConfSection& conf) {
  const std::string transport = conf.at("totem").value_of("transport");
  return transport.empty() || transport == "knet"
             ? Status(Done{})
             : fail(Errc::unsupported, "Cluster is using " + transport +
                                           " transport which does not support more than one link");
}

Status add_link(ConfSection& conf, const Strings& args) {
  if (Status fits = check_links(conf); !fits) {
    return fits;
  }
  auto link = link_args(args, true);
  if (!link) {
    return link.error();
  }
  const std::vector<int> used = links_of(conf);
  const auto is_used = [&](int number) { return std::ranges::contains(used, number); };
  int number = 0;
  if (const auto given = link->options.extract("linknumber")) {
    const auto read = link_number(given.mapped());
    if (!read) {
      return read.error();
    }
    number = *read;
  } else {
    while (is_used(number)) {
      ++number;
    }
  }
  if (number >= kMaxLinks || is_used(number)) {
    return number < kMaxLinks
               ? fail(Errc::already_exists,
                      formatted("Cannot add link '{}': it already exists", number))
               : fail(Errc::limit_exceeded,
                      "cannot add a link: the cluster already has the maximum of 8 links");
  }
  for (const ConfSection* node : nodes_of(std::as_const(conf))) {
    if (!link->addresses.contains(name_of(*node))) {
      return fail(Errc::invalid_input, "No address specified for node '" + name_of(*node) +
                                           "'. Specify NODE=ADDRESS for every node");
    }
  }
  if (Status put = put_addresses(conf, number, link->addresses); !put) {
    return put;
  }
  put_link_options(conf, number, link->options);
  settle_pings(conf);
  return Done{};
}

Status update_link(ConfSection& conf, const std::string& link, const Strings& args) {
  const auto number = link_number(link);
  const auto changes = link_args(args, false);
  if (!number || !changes) {
    return number ? changes.error() : number.error();
  }
  if (addresses_at(conf, *number).empty()) {
    return fail(Errc::not_found, "Link '" + link + "' does not exist");
  }
  if (Status put = put_addresses(conf, *number, changes->addresses); !put) {
    return put;
  }
  put_link_options(conf, *number, changes->options);
  return Done{};
}

Status remove_links(ConfSection& conf, const Strings& links) {
  if (Status fits = check_links(conf); !fits) {
    return fits;
  }
  for (const std::string& link : links) {
    const auto number = link_number(link);
    if (!number) {
      return number.error();
    }
    if (addresses_at(conf, *number).empty()) {
      return fail(Errc::not_found, "Cannot remove non-existent link '" + link + "'");
    }
    if (links_of(conf).size() == 1) {
      return fail(Errc::conflict,
                  "Cannot remove all links, there must be at least one link. Add "
                  "another link first");
    }
    const auto lacks_name = [](const ConfSection* node) { return node->value_of("name").empty(); };
    if (*number == 0 && std::ranges::any_of(nodes_of(conf), lacks_name)) {
      return fail(Errc::conflict,
                  "cannot remove link 0: its addresses identify the nodes that have no name. Add "
                  "'name' to each node in corosync.conf first");
    }
    for (ConfSection* node : nodes_of(conf)) {
      node->set(address_key(*number), "");
    }
    if (const ConfSection* const interface = interface_of(conf, *number)) {
      for (ConfSection* totem : conf.sections("totem")) {
        totem->remove(*interface);
      }
    }
  }
  settle_pings(conf);
  return Done{};
}

Status add_node(ConfSection& conf, const std::string& name, const Strings& addresses) {
  const auto known = parse_corosync_conf(conf.text());
  if (!known) {
    return known.error();
  }
  if (known->nodes.empty()) {
    return no_nodelist();
  }
  const std::vector<int> links = links_of(conf);
  if (links.size() != addresses.size()) {
    return fail(Errc::invalid_input,
                formatted("cannot add node '{2}': the number of addresses ({1}) differs from the "
                          "number of links ({0}). Specify one addr=ADDRESS for each link",
                          links.size(), addresses.size(), name));
  }
  std::uint32_t id = 1;
  for (const ConfNode& node : known->nodes) {
    id = std::max(id, node.id + 1);
    if (node.name == name) {
      return fail(Errc::already_exists, "node '" + name + "' is already a member of the cluster");
    }
  }
  for (const std::string& address : addresses) {
    if (Status fits = check_node({.id = id, .name = name, .address = address}); !fits) {
      return fits;
    }
    if (const std::string owner = other_owner(conf, 0, {}, name, address); !owner.empty()) {
      return fail(Errc::already_exists,
                  formatted("address '{}' is already used by node '{}'", address, owner));
    }
  }
  ConfSection& node = conf.sections("nodelist").front()->add_section("node");
  for (std::size_t i = 0; i < links.size(); ++i) {
    node.set(address_key(links[i]), addresses[i]);
  }
  node.set("name", name);
  node.set("nodeid", std::to_string(id));
  settle_two_node(conf);
  settle_consensus(conf);
  return Done{};
}

Status rename_node(ConfSection& conf, const std::string& before, const std::string& after) {
  ConfSection* const node = node_called(conf, before);
  if (node == nullptr) {
    return fail(Errc::not_found, "Node '" + before + "' does not appear to exist in configuration");
  }
  if (node_called(conf, after) != nullptr) {
    return fail(Errc::already_exists,
                "Node name '" + after + "' is already used by existing nodes");
  }
  Status valid = check_new_name(after);
  if (valid) {
    node->set("name", after);
  }
  return valid;
}

Status rename_cluster(ConfSection& conf, const std::string& name) {
  Status valid = check_new_name(name);
  if (valid) {
    conf.section("totem").set("cluster_name", name);
  }
  return valid;
}

Status remove_nodes(ConfSection& conf, const Strings& names) {
  if (nodes_of(conf).empty()) {
    return no_nodelist();
  }
  for (const std::string& name : names) {
    const ConfSection* const node = node_called(conf, name);
    if (node == nullptr) {
      return fail(Errc::not_found, "Node '" + name + "' does not appear to exist in configuration");
    }
    for (ConfSection* list : conf.sections("nodelist")) {
      list->remove(*node);
    }
  }
  if (nodes_of(conf).empty()) {
    return fail(Errc::invalid_input,
                "No nodes would be left in the cluster. To destroy the cluster, use 'mainstay "
                "cluster destroy --all'");
  }
  settle_two_node(conf);
  return Done{};
}

void settle_two_node(ConfSection& conf) {
  if (conf.sections("quorum").empty()) {
    return;
  }
  ConfSection& quorum = conf.section("quorum");
  const std::string tie_breaker = quorum.value_of("auto_tie_breaker");
  const bool alone = nodes_of(conf).size() == 2 && quorum.sections("device").empty() &&
                     (tie_breaker.empty() || tie_breaker == "0");
  quorum.set("two_node", alone ? "1" : "");
}

}  // namespace mainstay::corosync_conf
