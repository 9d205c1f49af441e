// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/corosync_conf.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"

namespace mainstay::corosync_conf {
namespace {

bool is_one_of(char c, std::string_view others) {
  const bool letter_or_digit =
      (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  return letter_or_digit || others.find(c) != std::string_view::npos;
}

bool consists_of(std::string_view text, std::string_view others) {
  return !text.empty() &&
         std::all_of(text.begin(), text.end(), [others](char c) { return is_one_of(c, others); });
}

bool is_ipv6(const std::string& address) {
  return address.find(':') != std::string::npos;
}

Status check_name(std::string_view what, std::string_view name) {
  if (!consists_of(name, "-_.") || name.front() == '-' || name.size() > 255) {
    return fail(Errc::invalid_input, formatted("{} '{}' must be 1 to 255 letters, digits, '-', '_' "
                                               "or '.', and must not begin with '-'",
                                               what, name));
  }
  return Done{};
}

Status check(const CorosyncConf& conf) {
  if (Status name = check_name("cluster name", conf.cluster_name); !name) {
    return name;
  }
  if (conf.nodes.empty() || conf.nodes.size() > kMaxConfNodes) {
    return fail(Errc::invalid_input,
                formatted("a cluster must have 1 to {} nodes, but {} were specified", kMaxConfNodes,
                          conf.nodes.size()));
  }
  std::set<std::uint32_t> ids;
  std::set<std::string> names;
  std::set<std::string> addresses;
  for (const ConfNode& node : conf.nodes) {
    if (Status good = check_node(node); !good) {
      return good;
    }
    if (node.id == 0 || !ids.insert(node.id).second) {
      return fail(Errc::invalid_input,
                  formatted("nodeid {} of node {} is 0 or already in use", node.id, node.name));
    }
    if (!names.insert(node.name).second) {
      return fail(Errc::invalid_input, formatted("node {} is specified twice", node.name));
    }
    if (!addresses.insert(node.address).second) {
      return fail(Errc::invalid_input,
                  formatted("address {} of node {} is already used by another node", node.address,
                            node.name));
    }
  }
  return Done{};
}

}  // namespace

Status check_node(const ConfNode& node) {
  if (Status name = check_name("node name", node.name); !name) {
    return name;
  }
  if (!consists_of(node.address, "-_.:")) {
    return fail(Errc::invalid_input,
                formatted("address '{}' of node {} is invalid: corosync requires a host name or an "
                          "IP address without a zone ID",
                          node.address, node.name));
  }
  return Done{};
}

Result<std::vector<ConfNode>> parse_node_arguments(const std::vector<std::string>& words) {
  const std::string_view prefix = "addr=";
  std::vector<ConfNode> nodes;
  for (const std::string& word : words) {
    if (word.find('=') == std::string::npos) {
      nodes.push_back({static_cast<std::uint32_t>(nodes.size() + 1), word, {}});
    } else if (!word.starts_with(prefix)) {
      return fail(
          Errc::invalid_input,
          formatted("unknown node option '{}'. The only node option is addr=ADDRESS", word));
    } else if (nodes.empty() || !nodes.back().address.empty()) {
      return fail(
          Errc::invalid_input,
          formatted("'{}' must follow a node name, and only one address is allowed for each node",
                    word));
    } else {
      nodes.back().address = word.substr(prefix.size());
      if (nodes.back().address.empty()) {
        return fail(Errc::invalid_input,
                    formatted("node {} has an empty addr=", nodes.back().name));
      }
    }
  }
  return nodes;
}

Status settle_addresses(CorosyncConf& conf,
                        const std::vector<std::vector<std::string>>& candidates) {
  const auto known = std::find_if(candidates.begin(), candidates.end(),
                                  [](const auto& addresses) { return !addresses.empty(); });
  if (known == candidates.end()) {
    return Done{};
  }
  const bool first_choice = is_ipv6(known->front());
  for (const bool ipv6 : {first_choice, !first_choice}) {
    const auto fits = [ipv6](const std::string& address) { return is_ipv6(address) == ipv6; };
    const bool all_fit =
        std::all_of(candidates.begin(), candidates.end(), [&](const auto& addresses) {
          return addresses.empty() || std::any_of(addresses.begin(), addresses.end(), fits);
        });
    if (!all_fit) {
      continue;
    }
    for (std::size_t i = 0; i < conf.nodes.size(); ++i) {
      std::string& address = conf.nodes[i].address;
      if (address.empty()) {
        address = *std::find_if(candidates[i].begin(), candidates[i].end(), fits);
      } else if (candidates[i] != std::vector{address}) {  // a name, which corosync resolves
        conf.ip_version = ipv6 ? "ipv6" : "ipv4";
      }
    }
    return Done{};
  }
  std::string who;
  for (std::size_t i = 0; i < conf.nodes.size(); ++i) {
    if (!candidates[i].empty()) {
      who += formatted("{}{} has {}", who.empty() ? "" : ", ", conf.nodes[i].name,
                       join(candidates[i], " and "));
    }
  }
  return fail(
      Errc::conflict,
      "corosync requires the same IP version (IPv4 or IPv6) on all nodes, but " + who +
          ". Specify addresses of one version with addr=ADDRESS, or add them to /etc/hosts or DNS");
}

Result<std::string> render_corosync_conf(const CorosyncConf& conf) {
  if (const Status good = check(conf); !good) {
    return good.error();
  }
  std::string text = formatted(
      "totem {{\n"
      "    version: 2\n"
      "    cluster_name: {}\n"
      "    transport: knet\n"
      "{}"
      "    crypto_cipher: aes256\n"
      "    crypto_hash: sha256\n"
      "}}\n"
      "\n"
      "nodelist {{\n",
      conf.cluster_name,
      conf.ip_version.empty() ? "" : "    ip_version: " + conf.ip_version + "\n");
  for (const ConfNode& node : conf.nodes) {
    text += formatted(
        "    node {{\n"
        "        ring0_addr: {}\n"
        "        name: {}\n"
        "        nodeid: {}\n"
        "    }}\n",
        node.address, node.name, node.id);
  }
  text +=
      "}\n"
      "\n"
      "quorum {\n"
      "    provider: corosync_votequorum\n";
  if (conf.nodes.size() == 2) {
    text += "    two_node: 1\n";
  }
  // All nodes get this file. Corosync refuses a logfile in a missing directory, and no directory
  // for it exists on both Debian and Enterprise Linux.
  text +=
      "}\n"
      "\n"
      "logging {\n"
      "    to_syslog: yes\n"
      "    timestamp: on\n"
      "}\n";
  return text;
}

}  // namespace mainstay::corosync_conf
