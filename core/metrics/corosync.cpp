// SPDX-License-Identifier: Apache-2.0
// The subsystem "corosync" of ha_cluster_exporter, from the text of the same two programs.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>
#include <sstream>

#include "core/metrics/families.h"

namespace mainstay::metrics {
namespace {

struct MemberVotes {
  std::string id;
  std::string name;
  std::string votes;
  bool local = false;
};

/// "Node ID:          1": the value of a line.
std::string value_of(const std::string& text, const std::string& name) {
  const std::size_t at = text.find("\n" + name + ":");
  if (at == std::string::npos) {
    return {};
  }
  std::istringstream rest(text.substr(at + name.size() + 2));
  std::string value;
  rest >> value;
  return value;
}

/// "        1          1    A,V,NMW node1 (local)"; without a quorum device the third is missing.
std::vector<MemberVotes> members_of(const std::string& text) {
  std::vector<MemberVotes> members;
  const std::size_t table = text.find("Nodeid ");
  std::istringstream lines(table == std::string::npos ? "" : text.substr(table));
  std::string line;
  std::getline(lines, line);
  const bool has_flags = line.contains("Qdevice");
  while (std::getline(lines, line)) {
    std::istringstream words(line);
    std::vector<std::string> row;
    for (std::string word; words >> word;) {
      row.push_back(word);
    }
    const bool local = !row.empty() && row.back() == "(local)";
    row.resize(row.size() - (local ? 1 : 0));
    if (row.size() >= 3) {
      const bool device = row[0] == "0" || !has_flags;
      members.push_back({row[0], row[device ? 2 : row.size() - 1], row[1], local});
    }
  }
  return members;
}

struct Link {
  std::string number;
  std::string address;
  bool faulty = false;
};

/// A link is faulty if it does not reach a host that other links reach. A host that is off is no
/// fault of the link. Releases before 3 print FAULTY themselves.
std::vector<Link> links_of(const std::string& text, const std::set<std::string>& there) {
  std::vector<Link> links;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string first;
    std::string second;
    std::string third;
    words >> first >> second >> third;
    if (second == "ID" && (first == "LINK" || first == "Link" || first == "RING")) {
      links.push_back({third, {}});
    } else if (links.empty()) {
      continue;
    } else if ((first == "addr" || first == "id") && second == "=") {
      links.back().address = third;
    } else if (first == "nodeid:") {
      second.resize(second.contains(':') ? second.find(':') : second.size());
      links.back().faulty |= third == "disconnected" && there.contains(second);
    } else if (first.starts_with("status")) {
      links.back().faulty |= line.contains("FAULTY");
    }
  }
  return links;
}

double to_number(const std::string& text) {
  return std::strtod(text.c_str(), nullptr);
}

}  // namespace

Status add_corosync(Exposition& to, const std::string& quorumtool, const std::string& cfgtool) {
  const std::string quorate = value_of(quorumtool, "Quorate");
  if (quorate.empty()) {
    return fail(Errc::unavailable,
                "corosync did not report the quorum state. Check it with 'corosync-quorumtool'");
  }
  const std::vector<MemberVotes> members = members_of(quorumtool);
  std::set<std::string> there;
  to.begin("ha_cluster_corosync_member_votes", "gauge",
           "How many votes each member node has contributed with to the current quorum");
  for (const MemberVotes& member : members) {
    there.insert(member.id);
    to.add(
        {{"local", member.local ? "true" : "false"}, {"node", member.name}, {"node_id", member.id}},
        to_number(member.votes));
  }
  to.add_gauge("ha_cluster_corosync_quorate", "Whether or not the cluster is quorate",
               quorate == "Yes" ? 1 : 0);
  to.begin("ha_cluster_corosync_quorum_votes", "gauge", "Cluster quorum votes; one line per type");
  constexpr auto kTypes =
      std::to_array<std::pair<const char*, const char*>>({{"expected_votes", "Expected votes"},
                                                          {"highest_expected", "Highest expected"},
                                                          {"quorum", "Quorum"},
                                                          {"total_votes", "Total votes"}});
  for (const auto& [type, name] : kTypes) {
    to.add({{"type", type}}, to_number(value_of(quorumtool, name)));
  }
  const std::vector<Link> links = links_of(cfgtool, there);
  to.begin("ha_cluster_corosync_rings", "gauge",
           "The status of each Corosync ring; 1 means healthy, 0 means faulty.");
  for (const Link& link : links) {
    to.add({{"address", link.address},
            {"node_id", value_of(quorumtool, "Node ID")},
            {"number", link.number},
            {"ring_id", value_of(quorumtool, "Ring ID")}},
           link.faulty ? 0 : 1);
  }
  to.add_gauge("ha_cluster_corosync_ring_errors", "The total number of faulty corosync rings",
               static_cast<double>(std::count_if(links.begin(), links.end(),
                                                 [](const Link& link) { return link.faulty; })));
  return Done{};
}

}  // namespace mainstay::metrics
