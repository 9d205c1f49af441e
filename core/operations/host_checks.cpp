// SPDX-License-Identifier: Apache-2.0
#include "core/operations/host_checks.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/base/format.h"

namespace mainstay::operations {
namespace {

constexpr std::int64_t kMaxClockSkewMs = 1000;

/// The nodes that have each value of a fact.
std::map<std::string, Strings> group_by(const Hosts& hosts, std::string HostFacts::*fact) {
  std::map<std::string, Strings> groups;
  for (const auto& [node, facts] : hosts) {
    groups[facts.*fact].push_back(node);
  }
  return groups;
}

/// "0.3.0 on node1, node2; 0.4.0 on node3".
std::string groups_text(const std::map<std::string, Strings>& groups) {
  Strings parts;
  for (const auto& [value, nodes] : groups) {
    parts.push_back(formatted("{} on {}", value, join(nodes, ", ")));
  }
  return join(parts, "; ");
}

Strings answer_for(const std::map<std::string, Strings>& answers, const std::string& name) {
  const auto found = answers.find(name);
  return found == answers.end() ? Strings() : found->second;
}

/// The first of `addresses` that the node has; empty if it has none of them.
std::string owned_by(const HostFacts& facts, const Strings& addresses) {
  const auto found = std::ranges::find_first_of(addresses, facts.own_addresses);
  return found == addresses.end() ? "" : *found;
}

void check_link_address(Findings& findings, const Hosts& hosts, int link, const std::string& owner,
                        const std::string& address) {
  for (const auto& [node, facts] : hosts) {
    const Strings resolved = answer_for(facts.link_addresses, address);
    const auto other = hosts.find(owner);
    if (resolved.empty()) {
      findings.push_back(
          {Check::names, Severity::error, node,
           formatted("{} cannot resolve '{}', the address of {} on link {}, to an address that "
                     "corosync can use",
                     node, address, owner, link),
           formatted("Add the name to DNS or to /etc/hosts on {}. Remove entries that map it to a "
                     "loopback address, such as 127.0.1.1",
                     node)});
    } else if (other != hosts.end() && owned_by(other->second, resolved).empty() &&
               (node == owner || resolved != answer_for(other->second.link_addresses, address))) {
      findings.push_back(
          {Check::names, Severity::error, node,
           formatted(
               "{} uses {} as the address of {} on link {}, but {} does not have that address",
               node, join(resolved, ", "), owner, link, owner),
           formatted("Configure the address on {}, or correct it in corosync.conf, DNS or "
                     "/etc/hosts",
                     owner)});
    }
  }
}

void check_node_name(Findings& findings, const Hosts& hosts, const std::string& name,
                     const HostFacts& owner) {
  const auto short_name = [](const std::string& text) { return text.substr(0, text.find('.')); };
  if (short_name(name) != short_name(owner.host_name) && owned_by(owner, {name}).empty()) {
    findings.push_back(
        {Check::names, Severity::warning, name,
         formatted("the host name of {} is '{}'. Some agents use the host name as the node name",
                   name, owner.host_name),
         formatted("On that node, run: hostnamectl set-hostname {}", name)});
  }
  for (const auto& [node, facts] : hosts) {
    const Strings resolved = answer_for(facts.nodes, name);
    if (node != name && owned_by(owner, resolved).empty()) {
      findings.push_back({Check::names, Severity::warning, node,
                          resolved.empty()
                              ? formatted("{} cannot resolve the name {}", node, name)
                              : formatted("{0} resolves {1} to {2}, which is not an address of {1}",
                                          node, name, join(resolved, ", ")),
                          formatted("Correct the name in DNS or in /etc/hosts on {}", node)});
    }
  }
}

/// The nodes that have the most common non-empty value.
Strings majority_of(const Hosts& hosts, std::string HostFacts::*fact,
                    const std::string& reference) {
  const auto rank = [&reference](const Strings& nodes) {
    return std::pair(nodes.size(), std::ranges::count(nodes, reference));
  };
  Strings majority;
  for (const auto& [value, nodes] : group_by(hosts, fact)) {
    if (!value.empty() && rank(nodes) > rank(majority)) {
      majority = nodes;
    }
  }
  return majority;
}

}  // namespace

Findings check_versions(const Hosts& hosts) {
  Findings findings;
  auto corosync = group_by(hosts, &HostFacts::corosync_version);
  for (const std::string& node : corosync[""]) {
    findings.push_back({Check::versions, Severity::error, node,
                        formatted("corosync is not installed on {}", node),
                        "Install the package corosync"});
  }
  corosync.erase("");
  for (const auto& [program, groups] :
       {std::pair("mainstay", group_by(hosts, &HostFacts::version)), {"corosync", corosync}}) {
    if (groups.size() > 1) {
      findings.push_back({Check::versions, Severity::warning, "",
                          formatted("the versions of {} differ: {}", program, groups_text(groups)),
                          "Install the same version on all nodes"});
    }
  }
  return findings;
}

Findings check_names(const Hosts& hosts, const CorosyncLinks& links) {
  Findings findings;
  for (const CorosyncLink& link : links) {
    for (const auto& [owner, address] : link.addresses) {
      check_link_address(findings, hosts, link.number, owner, address);
    }
  }
  for (const auto& [name, facts] : hosts) {
    check_node_name(findings, hosts, name, facts);
  }
  return findings;
}

Findings check_clocks(const Hosts& hosts, std::int64_t sent_ms, std::int64_t received_ms) {
  Findings findings;
  std::map<std::string, Strings> zones;
  for (const auto& [node, facts] : hosts) {
    const std::int64_t ahead = facts.ended_ms - received_ms;
    const std::int64_t behind = sent_ms - facts.began_ms;
    if (const std::int64_t skew = std::max(ahead, behind); skew > kMaxClockSkewMs) {
      findings.push_back(
          {Check::clocks, Severity::warning, node,
           formatted("the clock of {} is at least {:.1f} s {} the local clock", node,
                     static_cast<double>(skew) / 1000, ahead > behind ? "ahead of" : "behind"),
           "Synchronize the clocks of all nodes with chrony or systemd-timesyncd"});
    }
    const std::int64_t minutes = std::abs(facts.utc_offset_s) / 60;
    zones[formatted("UTC{}{:02}:{:02}", facts.utc_offset_s < 0 ? '-' : '+', minutes / 60,
                    minutes % 60)]
        .push_back(node);
  }
  if (zones.size() > 1) {
    findings.push_back(
        {Check::clocks, Severity::warning, "",
         formatted("the time zones differ, so time-based rules depend on which node is the DC: {}",
                   groups_text(zones)),
         "Set the same time zone on all nodes with 'timedatectl set-timezone'"});
  }
  return findings;
}

CorosyncLinks bound_links(const Hosts& hosts, CorosyncLinks links) {
  for (CorosyncLink& link : links) {
    for (auto& [node, address] : link.addresses) {
      const auto host = hosts.find(node);
      address = host == hosts.end()
                    ? ""
                    : owned_by(host->second, answer_for(host->second.link_addresses, address));
    }
    std::erase_if(link.addresses, [](const auto& entry) { return entry.second.empty(); });
  }
  return links;
}

Findings check_ports(const CorosyncLinks& links, const std::set<Path>& received) {
  Findings findings;
  for (const CorosyncLink& link : links) {
    for (const auto& [node, address] : link.addresses) {
      Strings silent;
      for (const auto& [sender, source] : link.addresses) {
        if (sender != node && !received.contains({source, address, link.port})) {
          silent.push_back(formatted("{} ({})", sender, source));
        }
      }
      if (!silent.empty()) {
        findings.push_back(
            {Check::ports, Severity::error, node,
             formatted("{} ({}) receives nothing from {} on UDP port {} (link {})", node, address,
                       join(silent, ", "), link.port, link.number),
             formatted("Allow UDP port {} between the nodes in every firewall, and check the "
                       "network. With firewalld, run on each node: firewall-cmd --permanent "
                       "--add-port={}/udp && firewall-cmd --reload",
                       link.port, link.port)});
      }
    }
  }
  return findings;
}

Findings check_free_ports(const Hosts& hosts, const CorosyncLinks& links) {
  Findings findings;
  for (const auto& [node, facts] : hosts) {
    for (const CorosyncLink& link : links) {
      if (!facts.runs_corosync && std::ranges::count(facts.bound_udp_ports, link.port) > 0) {
        findings.push_back(
            {Check::ports, Severity::error, node,
             formatted("a program other than corosync uses UDP port {} on {}", link.port, node),
             formatted("Stop that program, or set another mcastport for link {}. To identify the "
                       "program, run: ss -ulpn sport = :{}",
                       link.number, link.port)});
      }
    }
  }
  return findings;
}

Findings check_corosync_files(const Hosts& members, const std::string& reference, bool needs_key) {
  Findings findings;
  const Strings same_conf = majority_of(members, &HostFacts::conf_digest, reference);
  const Strings same_key = majority_of(members, &HostFacts::key_digest, reference);
  for (const auto& [node, facts] : members) {
    if (!same_conf.empty() && std::ranges::count(same_conf, node) == 0) {
      findings.push_back(
          {Check::corosync, Severity::error, node,
           facts.conf_digest.empty() ? formatted("{} has no valid corosync.conf", node)
                                     : formatted("corosync.conf on {} differs from that on {}",
                                                 node, join(same_conf, ", ")),
           "Run 'mainstay cluster sync' on a node that has the correct file, then 'mainstay "
           "cluster reload corosync'"});
    }
    if (needs_key && std::ranges::count(same_key, node) == 0) {
      findings.push_back(
          {Check::corosync, Severity::error, node,
           facts.key_digest.empty() ? formatted("{} has no corosync key", node)
                                    : formatted("the corosync key on {} differs from that on {}",
                                                node, join(same_key, ", ")),
           "Copy /etc/corosync/authkey from a node that has the correct key, or stop the cluster "
           "and run: mainstay cluster authkey corosync"});
    }
  }
  return findings;
}

Findings check_start_at_boot(const Hosts& members, bool acts_alone) {
  Findings findings;
  const bool any_starts =
      std::ranges::any_of(members, [](const auto& host) { return host.second.starts_at_boot; });
  if (any_starts && acts_alone) {
    findings.push_back(
        {Check::units, Severity::notice, "",
         "the cluster starts at boot, and a node needs no other node for quorum. During a network "
         "partition, the nodes would fence each other in turn",
         "Use wait_for_all=1 and a no-quorum-policy other than ignore, or run: mainstay cluster "
         "disable --all"});
  } else if (!any_starts && !acts_alone && !members.empty()) {
    findings.push_back({Check::units, Severity::notice, "",
                        "the cluster does not start at boot, so a node does not rejoin by itself "
                        "after a power loss or fencing",
                        "Run: mainstay cluster enable --all"});
  }
  for (const auto& [node, facts] : members) {
    if (any_starts && !facts.starts_at_boot) {
      findings.push_back(
          {Check::units, Severity::warning, node,
           formatted("the cluster starts at boot on other nodes, but not on {}", node),
           formatted("Run: mainstay cluster enable {}", node)});
    }
  }
  return findings;
}

Findings check_remote_secret(const Hosts& members, const std::string& reference) {
  Findings findings;
  const Strings same = majority_of(members, &HostFacts::secret_digest, reference);
  for (const auto& [node, facts] : members) {
    if (std::ranges::count(same, node) == 0) {
      findings.push_back({Check::corosync, Severity::error, node,
                          facts.secret_digest.empty()
                              ? formatted("{} has no /etc/pacemaker/authkey, so it cannot connect "
                                          "to remote nodes or bundles",
                                          node)
                              : formatted("/etc/pacemaker/authkey on {} differs from that on {}",
                                          node, join(same, ", ")),
                          "On a node that has the correct file, or on any node if none has it, "
                          "run: mainstay cluster authkey remote --force"});
    }
  }
  return findings;
}

}  // namespace mainstay::operations
