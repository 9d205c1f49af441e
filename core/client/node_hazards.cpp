// SPDX-License-Identifier: Apache-2.0
#include "core/client/node_hazards.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <pwd.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/hazards.h"
#include "core/cib_edit/shared_addresses.h"
#include "core/client/cib_access.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf.h"

namespace mainstay::cli {
namespace {

using cib_edit::NodeDependency;

std::set<NodeDependency> new_values(const cib::Document& cib, const cib::Document& known,
                                    std::set<NodeDependency> (*values_of)(const cib::Document&)) {
  std::set<NodeDependency> values = values_of(cib);
  for (const NodeDependency& old : values.empty() ? std::set<NodeDependency>() : values_of(known)) {
    values.erase(old);
  }
  return values;
}

/// The name of the node by each of its addresses on a corosync link.
std::map<std::string, std::string> nodes_by_address() {
  const auto text = read_file(RebootState::kCorosyncConf, corosync_conf::kMaxCorosyncConf);
  const auto conf = corosync_conf::ConfSection::parse(text.value_or(""));
  std::map<std::string, std::string> nodes;
  if (!conf) {
    return nodes;
  }
  for (const corosync_conf::ConfSection* node : conf->at("nodelist").sections("node")) {
    const std::string name = node->value_of("name");
    for (const auto& [key, host] : node->settings()) {
      const Strings addresses =
          key.ends_with("_addr") ? corosync_conf::resolve_addresses(host).value_or({}) : Strings();
      for (const std::string& address : addresses) {
        nodes[cib_edit::canonical_address(address)] = name.empty() ? host : name;
      }
    }
  }
  return nodes;
}

std::set<std::string> own_addresses() {
  std::set<std::string> addresses;
  ifaddrs* list = nullptr;
  for (const ifaddrs* entry = ::getifaddrs(&list) == 0 ? list : nullptr; entry != nullptr;
       entry = entry->ifa_next) {
    std::array<char, NI_MAXHOST> text{};
    if (entry->ifa_addr != nullptr &&
        ::getnameinfo(entry->ifa_addr, sizeof(sockaddr_in6), text.data(), text.size(), nullptr, 0,
                      NI_NUMERICHOST) == 0) {
      addresses.insert(text.data());
    }
  }
  ::freeifaddrs(list);
  return addresses;
}

/// Only a change can show this: later, the address on the node may be the resource's.
Strings adopted_addresses(const cib::Document& before, const cib::Document& after) {
  const std::set<NodeDependency> added = new_values(after, before, cib_edit::virtual_addresses);
  if (added.empty()) {
    return {};
  }
  std::set<std::string> unmanaged = own_addresses();
  for (const NodeDependency& address : cib_edit::virtual_addresses(before)) {
    unmanaged.erase(address.value);
  }
  Strings found;
  for (const NodeDependency& address : added) {
    if (unmanaged.contains(address.value)) {
      found.push_back(formatted(
          "resource '{}' has {}, which {} already has, so the cluster removes it there when the "
          "resource stops. If it is the node's own address, give the resource an unused one",
          address.owner, address.value, host_name()));
    }
  }
  return found;
}

/// Any group but root's counts as one of the user's, so that no warning is wrong.
bool may_execute(const passwd* user, const struct stat& file) {
  return user != nullptr && file.st_uid == user->pw_uid
             ? (file.st_mode & S_IXUSR) != 0
             : (file.st_mode & S_IXOTH) != 0 || (file.st_gid != 0 && (file.st_mode & S_IXGRP) != 0);
}

/// Empty if nothing is known to prevent it. The PATH of the agent differs from the command's.
std::string why_agent_cannot_run(const std::filesystem::path& agent) {
  const passwd* const user = ::getpwnam("hacluster");  // NOLINT(concurrency-mt-unsafe)
  std::filesystem::path path;
  struct stat file {};
  for (const std::filesystem::path& part : agent.is_absolute() ? agent : std::filesystem::path()) {
    path /= part;
    if (::stat(path.c_str(), &file) != 0) {
      return errno == EACCES ? "" : agent.string() + " does not exist";
    }
    if (!may_execute(user, file)) {
      return "the user hacluster has no execute permission for " + path.string();
    }
  }
  return S_ISDIR(file.st_mode) ? agent.string() + " is a directory" : "";
}

Strings addresses_of_nodes(const cib::Document& cib, const cib::Document& known) {
  Strings found;
  const std::set<NodeDependency> addresses = new_values(cib, known, cib_edit::virtual_addresses);
  const auto nodes = addresses.empty() ? std::map<std::string, std::string>() : nodes_by_address();
  for (const NodeDependency& address : addresses) {
    if (const auto node = nodes.find(address.value); node != nodes.end()) {
      found.push_back(formatted(
          "resource '{}' has {}, which corosync uses as an address of node {}. If the resource "
          "stops there, the node can lose that address and be fenced. Give the resource an unused "
          "address, and check that the node still has its own",
          address.owner, address.value, node->second));
    }
  }
  return found;
}

Strings unusable_alert_agents(const cib::Document& cib, const cib::Document& known) {
  Strings found;
  for (const NodeDependency& alert : new_values(cib, known, cib_edit::alert_agents)) {
    if (const std::string reason = why_agent_cannot_run(alert.value); !reason.empty()) {
      found.push_back(
          formatted("the agent of alert '{}' cannot run on {}: {}. Install it on every node, and "
                    "make it executable for hacluster",
                    alert.owner, host_name(), reason));
    }
  }
  return found;
}

}  // namespace

Strings node_hazards(const cib::Document& cib, const cib::Document& known) {
  Strings found = addresses_of_nodes(cib, known);
  found.append_range(unusable_alert_agents(cib, known));
  return found;
}

/// A known address has a new entry when its resource is disabled, which removes the address.
cib_edit::NewHazards new_hazards(const cib::Document& before, const cib::Document& after,
                                 bool is_file) {
  cib_edit::NewHazards found = cib_edit::new_hazards(before, after);
  if (is_file) {
    return found;
  }
  const Strings of_nodes = addresses_of_nodes(after, before);
  const Strings known = of_nodes.empty() ? Strings() : addresses_of_nodes(before, {});
  for (const std::string& each : of_nodes) {
    (std::ranges::contains(known, each) ? found.others : found.dangers).push_back(each);
  }
  found.others.append_range(of_nodes.empty() ? adopted_addresses(before, after) : Strings());
  found.others.append_range(unusable_alert_agents(after, before));
  return found;
}

Status refuse_dangers(const cib_edit::NewHazards& hazards) {
  if (hazards.dangers.empty()) {
    return Done{};
  }
  return fail(Errc::invalid_input,
              formatted("{}. Nothing was changed. Use --force to accept the risk",
                        join(hazards.dangers, "\nError: ")));
}

}  // namespace mainstay::cli
