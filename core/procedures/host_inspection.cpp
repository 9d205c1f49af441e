// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/host_inspection.h"

#include <algorithm>
#include <set>
#include <sstream>

#include "core/api/transport/known_hosts.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib/digest.h"
#include "core/corosync_conf/packaged_conf.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/remote_hosts.h"
#include "core/hosts/this_host.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;

constexpr std::size_t kMaxSocketTable = 16UL << 20U;

/// Empty if the program fails, is missing or hangs.
std::string output_of_query(Strings command) {
  const auto ended = run_process(
      {.arguments = std::move(command), .search_path = true, .timeout = std::chrono::seconds(10)});
  return ended && ended->exit_status == 0 ? ended->output : "";
}

/// The output begins with: Corosync Cluster Engine, version '3.1.7'
std::string installed_corosync_version() {
  const std::string output = output_of_query({"corosync", "-v"});
  std::string_view rest = output;
  take_until(rest, '\'');
  return std::string(take_until(rest, '\''));
}

/// Comments, spacing and the order of settings and sections do not count.
std::string settings_digest(const ConfSection& conf) {
  std::multiset<std::string> sections;
  conf.visit([&sections](const std::string& path, const ConfSection& section) {
    std::string text = path;
    for (const auto& [name, value] : section.settings()) {
      text += formatted("\n{}: {}", name, value);
    }
    sections.insert(text);
  });
  return cib::md5_hex(join({sections.begin(), sections.end()}, "\n\n"));
}

std::string corosync_key_digest(ConfSection conf) {
  const ConfSection& totem = conf.section("totem");
  const std::string file = totem.value_of("keyfile");
  const std::string key =
      read_file(file.empty() ? corosync_conf::kAuthkeyPath : file, corosync_conf::kMaxCorosyncConf)
          .value_or("");
  const std::string used = totem.value_of("key").empty() ? key : totem.value_of("key");
  return used.empty() ? "" : cib::md5_hex(used);
}

/// The second column of the kernel's tables is the local ADDRESS:PORT, in hexadecimal.
std::vector<int> bound_udp_ports() {
  std::set<int> ports;
  for (const char* table : {"/proc/net/udp", "/proc/net/udp6"}) {
    std::istringstream lines(read_file(table, kMaxSocketTable).value_or(""));
    for (std::string number, local, rest; lines >> number >> local && std::getline(lines, rest);) {
      const std::string_view digits = std::string_view(local).substr(local.find(':') + 1);
      if (const auto port = leading_number<int>(digits, 16)) {
        ports.insert(*port);
      }
    }
  }
  return {ports.begin(), ports.end()};
}

}  // namespace

std::optional<ConfSection> cluster_conf_here() {
  const auto cluster = configured_cluster();
  auto sections = corosync_sections_here();
  return cluster && sections && !corosync_conf::is_packaged_example(*cluster)
             ? std::optional(std::move(*sections))
             : std::nullopt;
}

std::string management_address(const std::string& node) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  const auto endpoint = api::parse_endpoint(api::address_of(known, node));
  return endpoint && !endpoint->host.empty() ? endpoint->host : node;
}

operations::HostFacts inspect_host(const operations::HostQuery& query) {
  const LocalTime began = local_now();
  operations::HostFacts facts{
      .host_name = host_name(),
      .version = MAINSTAY_VERSION,
      .corosync_version = installed_corosync_version(),
      .began_ms = began.utc.time_since_epoch().count(),
      .utc_offset_s = began.offset.count(),
      .own_addresses = own_addresses(),
      .runs_corosync = !output_of_query({"systemctl", "is-active", "corosync"}).empty(),
      .starts_at_boot =
          output_of_query({"systemctl", "is-enabled", "mainstayd"}).starts_with("enabled") ||
          output_of_query({"systemctl", "is-enabled", "pacemaker"}).starts_with("enabled"),
      .bound_udp_ports = bound_udp_ports()};
  for (const std::string& node : query.nodes) {
    facts.nodes[node] = corosync_conf::resolve_addresses(management_address(node)).value_or({});
  }
  for (const std::string& address : query.link_addresses) {
    facts.link_addresses[address] = corosync_conf::resolve_addresses(address).value_or({});
  }
  if (const auto conf = cluster_conf_here()) {
    facts.conf_digest = settings_digest(*conf);
    facts.key_digest = corosync_key_digest(*conf);
  }
  if (const auto secret = cluster_secret_here()) {
    facts.secret_digest = cib::md5_hex(secret->content);
  }
  facts.ended_ms = wall_now().time_since_epoch().count();
  return facts;
}

}  // namespace mainstay::cli
