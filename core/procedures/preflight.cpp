// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/preflight.h"

#include <algorithm>
#include <set>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/release.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_conf_line.h"
#include "core/corosync_conf/corosync_options.h"
#include "core/operations/cluster_checks.h"
#include "core/operations/host_checks.h"
#include "core/procedures/host_inspection.h"
#include "core/procedures/observation.h"
#include "core/procedures/resource_inspection.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using operations::Check;
using operations::CheckReport;
using operations::CorosyncLinks;
using operations::Hosts;
using operations::Severity;

constexpr int kFirstCorosyncPort = 5405;
constexpr std::size_t kMaxCorosyncLinks = 8;
/// The second probe runs only if the first has missed a path, which a slow login can also cause.
constexpr std::array kProbeTimeoutsMs = {2000, 5000};
constexpr const char* kMembershipSeconds = "10";
constexpr int kExitMembersMissing = 3;  ///< of the node command await-members

/// The nodes to check, and how corosync connects them or would connect them.
struct CheckScope {
  Strings nodes = {};
  Strings members = {};  ///< those of the nodes that the local corosync.conf lists
  CorosyncLinks links = {};
  bool is_knet = true;
  bool needs_key = false;
  bool needs_secret = false;
  bool acts_alone = false;    ///< see check_start_at_boot()
  std::string unprobed = {};  ///< why the ports are not probed
  bool has_unsuitable_pings = false;
  std::string missing_encryption = {};
};

void add_configured_links(CheckScope& scope, corosync_conf::ConfSection conf) {
  scope.acts_alone = conf.section("quorum").value_of("two_node") == "1" &&
                     conf.section("quorum").value_of("wait_for_all") == "0";
  scope.has_unsuitable_pings = !corosync_conf::links_with_unsuitable_pings(conf).empty();
  scope.missing_encryption = corosync_conf::missing_encryption(conf);
  const corosync_conf::ConfSection& totem = conf.section("totem");
  scope.is_knet = cib::is_one_of(totem.value_of("transport"), {"", "knet"});
  scope.needs_key = !cib::is_one_of(totem.value_of("crypto_hash"), {"", "none"}) ||
                    totem.value_of("secauth") == "on";
  for (const int number : corosync_conf::links_of(conf)) {
    Options options = corosync_conf::link_options(conf, number);
    operations::CorosyncLink link{number, kFirstCorosyncPort + number,
                                  corosync_conf::addresses_at(conf, number)};
    link.port = static_cast<int>(
        corosync_conf::parse_conf_number(options["mcastport"]).value_or(link.port));
    if (options["transport"] == "sctp") {
      scope.unprobed = "A link uses SCTP";
    }
    std::erase_if(link.addresses, [&scope](const auto& entry) {
      return std::ranges::count(scope.nodes, entry.first) == 0;
    });
    scope.links.push_back(std::move(link));
  }
}

void set_link_address(CheckScope& scope, std::size_t index, const std::string& node,
                      const std::string& address) {
  if (index == scope.links.size()) {
    const int number = scope.links.empty() ? 0 : scope.links.back().number + 1;
    scope.links.push_back({number, kFirstCorosyncPort + number});
  }
  scope.links[index].addresses[node] = address;
}

/// `cluster setup` resolves names on this host and writes the addresses.
void add_default_addresses(CheckScope& scope, CheckReport& report) {
  corosync_conf::CorosyncConf planned;
  for (const std::string& node : scope.nodes) {
    if (scope.links.empty() || !scope.links[0].addresses.contains(node)) {
      const std::string address = management_address(node);
      planned.nodes.push_back({0, node, address == node ? "" : address});
    }
  }
  if (const Status found = planned.nodes.empty() ? Done{} : find_addresses(planned, false);
      !found) {
    report.findings.push_back(finding_from(
        Check::names, Severity::error, found.error().context,
        "Correct DNS or /etc/hosts on this host, or give each node's address with addr="));
    scope.unprobed = "The addresses of the nodes are unknown";
    return;
  }
  for (const corosync_conf::ConfNode& node : planned.nodes) {
    set_link_address(scope, 0, node.name, node.address);
  }
}

Result<CheckScope> scope_of(const Strings& words) {
  CheckScope scope;
  std::map<std::string, Strings> given;
  for (const std::string& word : words) {
    const bool is_address = word.starts_with("addr=") && word.size() > 5 && !scope.nodes.empty();
    if (is_address && given[scope.nodes.back()].size() < kMaxCorosyncLinks) {
      given[scope.nodes.back()].push_back(word.substr(word.find('=') + 1));
    } else if (word.empty() || word.contains('=') || std::ranges::count(scope.nodes, word) > 0 ||
               scope.nodes.size() == corosync_conf::kMaxConfNodes) {
      return usage_error(
          "'check' requires at most 128 distinct node names, each followed by at "
          "most 8 addr=ADDRESS, but got '" +
          word + "'");
    } else {
      scope.nodes.push_back(word);
    }
  }
  const Strings configured = hosts_of_cluster();
  scope.nodes = words.empty() ? configured : scope.nodes;
  if (const auto conf = cluster_conf_here()) {
    std::ranges::copy_if(scope.nodes, std::back_inserter(scope.members), [&](const auto& node) {
      return std::ranges::count(configured, node) > 0;
    });
    if (!scope.members.empty()) {
      add_configured_links(scope, *conf);
    }
  }
  for (const auto& [node, addresses] : given) {
    for (std::size_t i = 0; i < addresses.size(); ++i) {
      set_link_address(scope, i, node, addresses[i]);
    }
  }
  return scope;
}

operations::Finding unanswered(const RemoteOutcome& outcome, const Error& error) {
  return {Check::access, Severity::error, outcome.host, "cannot inspect " + error.context,
          formatted("Check that the node is running, has mainstay installed, and accepts TCP port "
                    "2224 or ssh as root. To authenticate, run: mainstay host auth {}",
                    outcome.host)};
}

/// The facts of the nodes that respond. Each other node gives a finding.
template <class Facts>
std::map<std::string, Facts> query_nodes(CheckReport& report, const Strings& nodes,
                                         const char* topic, const std::string& query, Way way) {
  const RemoteOptions options{.connect_timeout = std::chrono::seconds(5),
                              .timeout = std::chrono::seconds(180),
                              .max_output = kMaxProcessOutput};
  std::map<std::string, Facts> all;
  for (const RemoteOutcome& outcome :
       do_everywhere(nodes, NodeCommand{"inspect", {topic, query}}, options, way)) {
    auto facts = operations::from_wire<Facts>(outcome.output);
    if (outcome.error || !facts) {
      report.findings.push_back(unanswered(
          outcome, outcome.error ? *outcome.error : within(outcome.host, facts.error())));
    } else {
      all[outcome.host] = std::move(*facts);
    }
  }
  return all;
}

Strings responding(const Hosts& hosts) {
  Strings nodes;
  for (const auto& [node, facts] : hosts) {
    nodes.push_back(node);
  }
  return nodes;
}

void probe_links(CheckReport& report, const Hosts& hosts, const CheckScope& scope, Way way) {
  CorosyncLinks links = operations::bound_links(hosts, scope.links);
  report.add(operations::check_free_ports(hosts, links));
  std::erase_if(links, [](const auto& link) { return link.addresses.size() < 2; });
  if (links.empty() || !scope.unprobed.empty()) {
    report.skipped[Check::ports] =
        scope.unprobed.empty() ? "Fewer than two nodes have a usable address" : scope.unprobed;
    return;
  }
  operations::PortQuery query{.sends_from_port = scope.is_knet};
  for (const operations::CorosyncLink& link : links) {
    query.links.push_back({link.port});
    for (const auto& [node, address] : link.addresses) {
      query.links.back().addresses.push_back(address);
    }
  }
  std::set<operations::Path> received;
  for (const int timeout : kProbeTimeoutsMs) {
    query.timeout_ms = timeout;
    const auto answers =
        query_nodes<operations::PortFacts>(report, responding(hosts), "ports", to_wire(query), way);
    if (answers.size() < hosts.size()) {
      report.skipped[Check::ports] = "A node could not run the probe";
      return;
    }
    for (const auto& [node, facts] : answers) {
      received.insert(facts.received.begin(), facts.received.end());
    }
    if (operations::check_ports(links, received).empty()) {
      return;
    }
  }
  report.add(operations::check_ports(links, received));
}

/// Returns the members that have responded.
Strings check_hosts(CheckReport& report, CheckScope scope, Way way) {
  if (scope.nodes.size() > 1) {
    add_default_addresses(scope, report);
  }
  operations::HostQuery query{.nodes = scope.nodes};
  for (const operations::CorosyncLink& link : scope.links) {
    for (const auto& [node, address] : link.addresses) {
      query.link_addresses.push_back(address);
    }
  }
  const auto sent = wall_now().time_since_epoch().count();
  Hosts hosts =
      query_nodes<operations::HostFacts>(report, scope.nodes, "host", to_wire(query), way);
  report.add(operations::check_clocks(hosts, sent, wall_now().time_since_epoch().count()));
  report.add(operations::check_versions(hosts));
  report.add(operations::check_names(hosts, scope.links));
  probe_links(report, hosts, scope, way);
  std::erase_if(hosts, [&scope](const auto& host) {
    return std::ranges::count(scope.members, host.first) == 0;
  });
  if (scope.members.empty()) {
    report.skipped[Check::corosync] = "This host has no corosync.conf for these nodes";
  }
  const auto own = std::ranges::find_if(scope.members, is_this_host);
  report.add(operations::check_corosync_files(hosts, own == scope.members.end() ? "" : *own,
                                              scope.needs_key));
  if (scope.has_unsuitable_pings) {
    report.add({{Check::corosync, operations::Severity::notice, "",
                 "the ping timers of corosync's links do not suit the fast profile, so one lost "
                 "packet or the failure of one link can get a node fenced",
                 "Run: mainstay cluster profile fast"}});
  }
  if (!scope.missing_encryption.empty()) {
    report.add({{Check::corosync, operations::Severity::warning, "", scope.missing_encryption,
                 "Stop the cluster, and set transport knet, crypto_cipher aes256 and crypto_hash "
                 "sha256 in corosync.conf on all nodes"}});
  }
  if (scope.needs_secret) {
    report.add(operations::check_remote_secret(hosts, own == scope.members.end() ? "" : *own));
  }
  report.add(operations::check_start_at_boot(hosts, scope.acts_alone));
  return responding(hosts);
}

void skip_checks(CheckReport& report, std::initializer_list<Check> checks,
                 const std::string& reason) {
  for (const Check check : checks) {
    report.skipped[check] = reason;
  }
}

/// `nodes` are queried for their agents, units and fence devices.
Status check_cluster(CheckReport& report, const Snapshot& at, const Strings& nodes, Way way) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  warn_if_partial(at);
  const forecast::Situation cluster = situation_of(at, *state);
  report.add(operations::check_configuration(cluster));
  std::set<std::string> hazards;
  for (const auto& [node, facts] :
       query_nodes<operations::ResourceFacts>(report, nodes, "resources", "{}", way)) {
    report.add(operations::check_resources(cluster, node, facts));
    hazards.insert(facts.hazards.begin(), facts.hazards.end());
  }
  for (const std::string& hazard : hazards) {
    report.add({operations::hazard_finding(hazard)});
  }
  if (std::ranges::none_of(state->nodes, &model::NodeState::online)) {
    report.skipped[Check::failover] = "The cluster is not running on this node";
    return Done{};
  }
  report.add(operations::check_remote_nodes(*state));
  if (forecast::cluster_nodes(*state).size() < 2) {
    report.skipped[Check::failover] = "The cluster has only one node";
  } else {
    report.add(operations::check_failover(cluster));
  }
  return Done{};
}

}  // namespace

Result<CheckReport> check_nodes(const Invocation& invocation, const Strings& words, Way way) {
  auto scope = scope_of(words);
  if (!scope) {
    return scope.error();
  }
  const auto at = running_or_stored_cib(invocation);
  // The transports udp and udpu log every probe, and their only link works if all nodes are joined.
  if (!scope->is_knet && at && at->cluster && scope->members == scope->nodes &&
      at->cluster->view.hosts.size() == at->cluster->view.configured.size()) {
    scope->unprobed = "Not needed: all nodes are corosync members over the only link";
  }
  scope->needs_secret = at && !cib::remote_definitions(at->cib).empty();
  scope->acts_alone |=
      at && scope->members.size() > 1 && cib::Settings(at->cib).cluster().ignores_quorum();
  CheckReport report{.nodes = scope->nodes};
  Strings members = check_hosts(report, *scope, way);
  if (scope->members.empty() && at && at->cluster && words.empty()) {
    members = scope->nodes;  // A standalone node has no corosync.conf.
  } else if (scope->members.empty() || !at) {
    skip_checks(
        report,
        {Check::configuration, Check::agents, Check::units, Check::fencing, Check::failover},
        "This host has no cluster configuration for these nodes");
    return report;
  }
  const Status checked = check_cluster(report, *at, members, way);
  return checked ? Result<CheckReport>(std::move(report)) : checked.error();
}

Result<CheckReport> check_cib_only(const Invocation& invocation, const std::string& reason) {
  const auto at = invocation.cib().load();
  if (!at) {
    return at.error();
  }
  CheckReport report{.nodes = cib_edit::cluster_node_names(at->cib)};
  skip_checks(report,
              {Check::access, Check::versions, Check::names, Check::clocks, Check::ports,
               Check::corosync, Check::agents, Check::units, Check::fencing},
              reason);
  const Status checked = check_cluster(report, *at, {}, Way::automatic);
  return checked ? Result<CheckReport>(std::move(report)) : checked.error();
}

Status check_release_of_new_node(const std::string& host) {
  CheckReport ignored;
  const Hosts hosts = query_nodes<operations::HostFacts>(
      ignored, {host}, "host", to_wire(operations::HostQuery{}), Way::automatic);
  if (hosts.empty() || !is_earlier_release(hosts.begin()->second.version, MAINSTAY_VERSION)) {
    return Done{};
  }
  return fail(
      Errc::unsupported,
      formatted("cannot add node '{0}': it has mainstay {1}, and this node has {2}. Upgrade "
                "{0} first",
                host, hosts.begin()->second.version, MAINSTAY_VERSION));
}

void warn_of_missing_members(const Strings& nodes, Way way) {
  const auto own = std::ranges::find_if(nodes, is_this_host);
  const NodeCommand wait{"await-members", {std::to_string(nodes.size()), kMembershipSeconds}};
  if (nodes.size() < 2 ||
      do_everywhere({own == nodes.end() ? nodes.front() : *own}, wait, {}, way)[0].exit_status !=
          kExitMembersMissing) {
    return;
  }
  print_notice("The nodes have not formed a cluster yet. Checking the connections between them...");
  CheckReport report;
  if (auto scope = scope_of(nodes)) {
    check_hosts(report, std::move(*scope), way);
  }
  bool has_cause = false;
  for (const operations::Finding& finding : report.findings) {
    if (finding.severity == Severity::error && finding.check != Check::versions) {
      print_warning(operations::finding_text(finding));
      has_cause = true;
    }
  }
  if (!has_cause) {
    print_warning(
        "no cause was found, so the nodes may only need more time. Check 'mainstay "
        "status' and 'journalctl -u corosync'");
  } else {
    print_notice(
        "The cluster is started. The nodes join each other when these problems are fixed.");
  }
}

}  // namespace mainstay::cli
