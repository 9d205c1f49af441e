// SPDX-License-Identifier: Apache-2.0
#include "plugins/ifspeed/link_speed.h"

#include <glob.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <sstream>
#include <vector>

namespace mainstay::ifspeed {
namespace {

using Names = std::vector<std::string>;

Names words_of(std::istream&& text) {
  return {std::istream_iterator<std::string>(text), {}};
}

/// Empty if the file is missing or the driver refuses the read.
std::string first_word(const std::string& path) {
  std::string word;
  std::ifstream(path) >> word;
  return word;
}

long number_in(const std::string& path) {
  return std::strtol(first_word(path).c_str(), nullptr, 10);
}

Names matches(const std::string& pattern) {
  glob_t found{};
  ::glob(pattern.c_str(), 0, nullptr, &found);
  Names paths(found.gl_pathv, found.gl_pathv + found.gl_pathc);
  ::globfree(&found);
  return paths;
}

/// The ports that forward traffic, of the configured ports or of those that face the root bridge.
Names forwarding_ports(const std::string& bridge, const std::string& configured) {
  constexpr long kForwarding = 3;  // BR_STATE_FORWARDING
  Names ports;
  if (configured == "detect") {
    const std::string root = first_word(bridge + "bridge/root_id");
    for (const std::string& port : matches(bridge + "brif/*")) {
      if (first_word(port + "/designated_bridge") == root) {
        ports.push_back(port.substr(port.rfind('/') + 1));
      }
    }
  } else {
    ports = words_of(std::istringstream(configured));
  }
  std::erase_if(ports, [&](const std::string& port) {
    return number_in(bridge + "brif/" + port + "/state") != kForwarding;
  });
  return ports;
}

long total_speed(const Names& names, const std::string& bridge_ports) {
  long total = 0;
  for (const std::string& name : names) {
    total += link_speed(name, bridge_ports);
  }
  return total;
}

/// The interface below a VLAN; empty for other interfaces.
Names vlan_parent(const std::string& link) {
  const std::string prefix = link + "lower_";
  Names parents;
  for (const std::string& property : words_of(std::ifstream(link + "uevent"))) {
    if (property == "DEVTYPE=vlan") {
      parents = matches(prefix + "*");
    }
  }
  for (std::string& parent : parents) {
    parent.erase(0, prefix.size());
  }
  return parents;
}

}  // namespace

long link_speed(const std::string& name, const std::string& bridge_ports) {
  const std::string link = "/sys/class/net/" + name + "/";
  if (number_in(link + "carrier") != 1) {
    return 0;
  }
  if (!first_word(link + "bridge/root_id").empty()) {
    return total_speed(forwarding_ports(link, bridge_ports), bridge_ports);
  }
  if (first_word(link + "operstate") != "up") {
    return 0;
  }
  if (const std::string mode = first_word(link + "bonding/mode"); !mode.empty()) {
    const bool balances = mode.starts_with("balance-") || mode == "802.3ad";
    const char* ports = balances ? "bonding/slaves" : "bonding/active_slave";
    const long total = total_speed(words_of(std::ifstream(link + ports)), bridge_ports);
    return balances ? total * 8 / 10 : total;  // Load balancing is not perfect.
  }
  if (const Names parent = vlan_parent(link); !parent.empty()) {
    return total_speed(parent, bridge_ports);
  }
  // The Omni-Path driver reports its speed only as an InfiniBand rate, in Gbit/s.
  if (const Names rates = matches(link + "device/infiniband/hfi1*/ports/*/rate"); !rates.empty()) {
    return number_in(rates.front()) * 1000;
  }
  return number_in(link + "speed");
}

}  // namespace mainstay::ifspeed
