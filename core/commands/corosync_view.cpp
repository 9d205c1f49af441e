// SPDX-License-Identifier: Apache-2.0
#include "core/commands/corosync_view.h"

#include <arpa/inet.h>

#include <array>
#include <cctype>
#include <map>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/text.h"
#include "core/corosync_conf/conf_device.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/corosync_options.h"
#include "core/report/shell_word.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using corosync_conf::OptionGroup;
using corosync_conf::QuorumDevice;

std::string totem_value(const ConfSection& conf, const std::string& name) {
  return conf.at("totem").value_of(name);
}

std::string transport_of(const ConfSection& conf) {
  const std::string transport = totem_value(conf, "transport");
  return transport.empty() ? "knet" : transport;
}

struct Node {
  std::string name;
  std::string id;
  std::map<int, std::string> addresses;  ///< by link
};

std::vector<Node> shown_nodes(const ConfSection& conf) {
  std::vector<Node> nodes;
  for (const ConfSection* list : conf.sections("nodelist")) {
    for (const ConfSection* node : list->sections("node")) {
      const std::string name = node->value_of("name");
      nodes.push_back(
          {name.empty() ? node->value_of("ring0_addr") : name, node->value_of("nodeid"), {}});
    }
  }
  for (const int link : links_of(conf)) {
    const Options addresses = addresses_at(conf, link);
    for (Node& node : nodes) {
      const auto found = addresses.find(node.name);
      if (found != addresses.end()) {
        node.addresses[link] = found->second;
      }
    }
  }
  return nodes;
}

std::string lines_of(const Options& options, const std::string& heading,
                     const std::string& indent = "") {
  std::string text;
  for (const auto& [name, value] : options) {
    text += formatted("{}  {}: {}\n", indent, name, value);
  }
  return text.empty() ? text : formatted("{}{}:\n{}", indent, heading, text);
}

const char* kind_of_address(const std::string& address) {
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  return ::inet_pton(AF_INET, address.c_str(), bytes.data()) == 1    ? "IPv4"
         : ::inet_pton(AF_INET6, address.c_str(), bytes.data()) == 1 ? "IPv6"
                                                                     : "FQDN";
}

std::string pairs_of(const Options& options) {
  std::string text;
  for (const auto& [name, value] : options) {
    text += " " + report::typed(formatted("{}={}", name, value));
  }
  return text;
}

OrderedJson json_of(const Options& options) {
  OrderedJson json = OrderedJson::object();
  for (const auto& [name, value] : options) {
    json[name] = value;
  }
  return json;
}

}  // namespace

std::string corosync_text(const ConfSection& conf) {
  std::string text = formatted("Cluster Name: {}\n", totem_value(conf, "cluster_name"));
  const std::string uuid = totem_value(conf, "cluster_uuid");
  text += uuid.empty() ? "" : formatted("Cluster UUID: {}\n", uuid);
  text += formatted("Transport: {}\nNodes:\n", transport_of(conf));
  for (const Node& node : shown_nodes(conf)) {
    text += formatted("  {}:\n", node.name);
    for (const auto& [link, address] : node.addresses) {
      text += formatted("    Link {} address: {}\n", link, address);
    }
    text += formatted("    nodeid: {}\n", node.id);
  }
  std::string links;
  for (const int link : links_of(conf)) {
    links += lines_of(link_options(conf, link), formatted("Link {}", link), "  ");
  }
  text += links.empty() ? "" : "Links:\n" + links;
  for (const OptionGroup& group : corosync_conf::option_groups()) {
    std::string heading = formatted("{} Options", group.keyword);
    heading.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(heading.front())));
    text += lines_of(options_in(conf, group), heading);
  }
  const QuorumDevice device = quorum_device(conf);
  return device.model.empty() ? text
                              : formatted("{}Quorum Device: {}\n{}{}{}", text, device.model,
                                          lines_of(device.generic, "Options", "  "),
                                          lines_of(device.of_model, "Model Options", "  "),
                                          lines_of(device.heuristics, "Heuristics", "  "));
}

std::string quorum_text(const ConfSection& conf) {
  Options options = conf.at("quorum").settings();
  options.erase("provider");
  const QuorumDevice device = quorum_device(conf);
  Options shown = device.generic;
  if (!device.model.empty()) {
    shown["model"] = device.model;
  }
  for (const auto& [name, value] : device.of_model) {
    shown[formatted("{}.{}", device.model, name)] = value;
  }
  for (const auto& [name, value] : device.heuristics) {
    shown["heuristics." + name] = value;
  }
  return lines_of(options, "Options") + lines_of(shown, "Device");
}

std::string corosync_json(const ConfSection& conf) {
  const std::string uuid = totem_value(conf, "cluster_uuid");
  const std::string transport = upper_case(transport_of(conf));
  OrderedJson json = OrderedJson::object();
  json["cluster_name"] = totem_value(conf, "cluster_name");
  json["cluster_uuid"] = uuid.empty() ? OrderedJson(nullptr) : OrderedJson(uuid);
  json["transport"] = transport;
  for (const OptionGroup& group : corosync_conf::option_groups()) {
    json[formatted("{}_options", group.keyword)] = json_of(options_in(conf, group));
  }
  json["nodes"] = OrderedJson::array();
  for (const Node& node : shown_nodes(conf)) {
    OrderedJson addresses = OrderedJson::array();
    for (const auto& [link, address] : node.addresses) {
      addresses.push_back(
          {{"addr", address}, {"link", std::to_string(link)}, {"type", kind_of_address(address)}});
    }
    json["nodes"].push_back({{"name", node.name}, {"nodeid", node.id}, {"addrs", addresses}});
  }
  json["links_options"] = OrderedJson::object();
  for (const int link : links_of(conf)) {
    if (Options options = link_options(conf, link); !options.empty()) {
      options["linknumber"] = std::to_string(link);
      json["links_options"][std::to_string(link)] = json_of(options);
    }
  }
  const QuorumDevice device = quorum_device(conf);
  json["quorum_device"] = nullptr;
  if (!device.model.empty()) {
    json["quorum_device"] = {{"model", device.model},
                             {"model_options", json_of(device.of_model)},
                             {"generic_options", json_of(device.generic)},
                             {"heuristics_options", json_of(device.heuristics)}};
  }
  return to_document(json);
}

std::string corosync_command(const ConfSection& conf) {
  const char* const next = " \\\n  ";
  std::string text = "mainstay cluster setup " + report::typed(totem_value(conf, "cluster_name"));
  for (const Node& node : shown_nodes(conf)) {
    text += next + report::typed(node.name);
    for (const auto& each : node.addresses) {
      text += " " + report::typed("addr=" + each.second);
    }
  }
  text += formatted("{}transport {}", next, transport_of(conf));
  for (const OptionGroup& group : corosync_conf::option_groups()) {
    const std::string pairs = pairs_of(options_in(conf, group));
    if (group.keyword == "transport") {
      text += pairs;
      for (const int link : links_of(conf)) {
        const std::string options = pairs_of(link_options(conf, link));
        text += options.empty() ? "" : formatted("{}link linknumber={}{}", next, link, options);
      }
    } else if (!pairs.empty()) {
      text += formatted("{}{}{}", next, group.keyword, pairs);
    }
  }
  const QuorumDevice device = quorum_device(conf);
  Options generic = device.generic;
  generic.erase("votes");  // follows from the algorithm
  return device.model.empty()
             ? text + "\n"
             : formatted(
                   "{}\nmainstay quorum device add{} model {}{}{}\n", text, pairs_of(generic),
                   device.model, pairs_of(device.of_model),
                   device.heuristics.empty() ? "" : " heuristics" + pairs_of(device.heuristics));
}

}  // namespace mainstay::cli
