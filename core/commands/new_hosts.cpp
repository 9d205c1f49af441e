// SPDX-License-Identifier: Apache-2.0
#include "core/commands/new_hosts.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "core/api/transport/known_hosts.h"
#include "core/base/saved_state.h"
#include "core/base/text.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/packaged_conf.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfNode;
using corosync_conf::CorosyncConf;

/// Automation for pcs reads ring0_addr as the node's name, because pcs writes the name there. The
/// name is safe only if every node resolves it to this one address.
bool can_stand_for_address(const ConfNode& node, const Strings& members, Way way) {
  return std::ranges::all_of(
      do_everywhere(members, NodeCommand{"resolve", {node.name}}, {}, way),
      [&](const RemoteOutcome& outcome) { return outcome.output == node.address + "\n"; });
}

/// Whether the file exists and is not the package's example. An invalid file counts as a cluster's.
bool is_of_a_cluster(const std::string& corosync_conf) {
  if (trimmed(corosync_conf).empty()) {
    return false;
  }
  const Result<CorosyncConf> conf = corosync_conf::parse_corosync_conf(corosync_conf);
  return !conf || !corosync_conf::is_packaged_example(*conf);
}

/// The hosts that are in a cluster. None after errors, which are printed.
std::optional<Strings> busy_hosts(const Strings& nodes, Way way) {
  const auto outcomes = do_everywhere(nodes, NodeCommand{"show-conf"}, {}, way);
  if (!all_well(outcomes, "unable to communicate")) {
    return std::nullopt;
  }
  Strings busy;
  for (const auto& outcome : outcomes) {
    if (is_of_a_cluster(outcome.output)) {
      busy.push_back(outcome.host);
    }
  }
  return busy;
}

}  // namespace

HostFile corosync_key_file(std::string key) {
  return {"corosync authkey", corosync_conf::kAuthkeyPath, 0400, std::move(key)};
}

Status resolve_addresses(const Invocation& invocation, CorosyncConf& conf, bool force) {
  const std::vector<ConfNode> given = conf.nodes;
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  for (ConfNode& node : conf.nodes) {
    const auto gate = api::parse_endpoint(api::address_of(known, node.name));
    node.address = node.address.empty() && gate ? gate->host : node.address;
  }
  if (Status found = corosync_conf::find_addresses(conf, force); !found) {
    return found;
  }
  const bool prefers_names =
      invocation.is_pcs && !invocation.has("local") && !invocation.has("corosync_conf");
  const Way way = way_of(invocation).value_or(Way::automatic);
  for (std::size_t i = 0; i < given.size(); ++i) {
    if (given[i].address.empty()) {
      if (prefers_names && can_stand_for_address(conf.nodes[i], names_of(conf), way)) {
        conf.nodes[i].address = conf.nodes[i].name;
      }
      print_notice("No addresses specified for host '" + given[i].name + "', using '" +
                   conf.nodes[i].address + "'");
    }
  }
  return Done{};
}

bool are_free(const Strings& nodes, const RecordedProcedure& recorded, bool force, Way way) {
  auto busy = busy_hosts(nodes, way);
  if (!busy) {
    return false;
  }
  std::erase_if(*busy,
                [&](const std::string& host) { return recorded.has_unused_files(host, way); });
  for (const std::string& host : *busy) {
    print_notice(
        (force ? "Warning: " : "Error: ") + host +
        ": The host seems to be in a cluster already as cluster configuration files have been "
        "found on the host" +
        (force ? ". Its cluster configuration is destroyed" : ", use --force to override"));
  }
  if (!busy->empty() && !force) {
    print_notice(
        "Error: Some nodes are already in a cluster. Enforcing this will destroy existing cluster "
        "on those nodes. You should remove the nodes from their clusters instead to keep the "
        "clusters working properly, use --force to override");
  }
  return busy->empty() || force;
}

Afterwards afterwards_of(const Invocation& invocation) {
  return {.start = invocation.has("start"),
          .enable = invocation.has("enable"),
          .wait = wait_timeout(invocation)};
}

int execute_and_keep_known_hosts(const Procedure& procedure, Way way) {
  const auto before = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  const auto former = configured_cluster();
  const Strings former_nodes = former ? names_of(*former) : Strings();
  const int code = execute(procedure, way);
  const auto after = api::read_known_hosts(RebootState::kKnownHosts).value_or(before);
  api::KnownHosts kept = after;
  std::set<std::string> reported;  // A host has two entries while its key is being replaced.
  for (const api::KnownHost& host : before) {
    if (!api::keys_of(after, host.name).empty()) {
      continue;
    }
    if (std::ranges::count(former_nodes, host.name) == 0) {
      kept.push_back(host);
    } else if (reported.insert(host.name).second) {
      print_notice(
          formatted("Host '{0}' is not a node of this cluster and was removed from the known "
                    "hosts. To restore it, run: mainstay host auth {0}{1}",
                    host.name, host.address.empty() ? "" : " addr=" + host.address));
    }
  }
  const Status written =
      kept.size() == after.size() ? Done{} : api::write_known_hosts(RebootState::kKnownHosts, kept);
  return written ? code : print_error(written.error());
}

}  // namespace mainstay::cli
