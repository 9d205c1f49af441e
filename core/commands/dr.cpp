// SPDX-License-Identifier: Apache-2.0
// `mainstay dr …`: this cluster and that of another site.
#include <algorithm>

#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/corosync_conf/packaged_conf.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/recovery_sites.h"

namespace mainstay::cli {
namespace {

Result<Sites> sites_here() {
  constexpr std::size_t kMaxSize = 64UL * 1024;
  const auto text = read_file(RebootState::kRecoverySites, kMaxSize);
  if (!text && text.error().code == std::errc::no_such_file_or_directory) {
    return fail(
        Errc::not_found,
        "Disaster-recovery is not configured. Run 'mainstay dr set-recovery-site NODE' first");
  }
  return text ? parse_sites(*text) : text.error();
}

int set_recovery_site(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error(
        "'dr set-recovery-site' requires the name of one node of the recovery cluster");
  }
  if (sites_here()) {
    return print_error(
        fail(Errc::already_exists,
             "Disaster-recovery already configured. Run 'mainstay dr destroy' first"));
  }
  const auto there = do_everywhere(invocation.args, NodeCommand{"show-conf"}).front();
  if (there.error) {
    return print_error(*there.error);
  }
  const auto conf = corosync_conf::parse_corosync_conf(there.output);
  const bool is_alone = !conf || conf->nodes.empty() || corosync_conf::is_packaged_example(*conf);
  const auto steps =
      introduce_sites(hosts_of_cluster(), is_alone ? invocation.args : names_of(*conf));
  return steps ? execute(*steps) : print_error(steps.error());
}

int show_sites(const Invocation& /*invocation*/) {
  const auto sites = sites_here();
  print(sites ? sites_text(*sites) : "");
  return sites ? kDone : print_error(sites.error());
}

/// Prints the output of the site's first node that responds.
bool show_site(const char* where, const Site& site, const NodeCommand& order) {
  print(formatted("--- {} cluster - {} site ---\n", where, site.role));
  const auto outcomes = do_everywhere(site.hosts, order);
  const auto reported =
      std::ranges::find_if(outcomes, [](const auto& each) { return !each.error; });
  if (reported == outcomes.end()) {
    return all_well(outcomes, "Unable to get status of the cluster from any node");
  }
  print(reported->output + "\n");
  return true;
}

int sites_status(const Invocation& invocation) {
  const auto sites = sites_here();
  if (!sites) {
    return print_error(sites.error());
  }
  const auto message = [&invocation](const char* flag) {
    return invocation.has(flag) ? "yes" : "no";
  };
  const NodeCommand order{"status", {message("full"), message("hide-inactive")}};
  const bool here = show_site("Local", sites->local, order);
  return show_site("Remote", sites->remote, order) && here ? kDone : kFailed;
}

int destroy_sites(const Invocation& invocation) {
  const auto sites = sites_here();
  if (!sites) {
    return print_error(sites.error());
  }
  // The others first: where that fails, it can be typed again here.
  const int there = execute(forget_sites(those_reached(invocation, sites->remote.hosts)));
  return there == kDone ? execute(forget_sites(hosts_for(invocation))) : there;
}

constexpr auto kSitesOptions = std::to_array<OptionSpec>({
    {"--full", "Also show fail counts and actions in progress", OptionSpec::Kind::flag},
    kRunningOnly[0],
});

constexpr auto kRecoveryCommands = command_table({
    {"set-recovery-site",
     "Make this cluster the primary site and another one the recovery site\n"
     "NODE is any node of the recovery cluster. The command only records the sites for 'dr config' "
     "and 'dr status'. It does not set up failover between them.",
     "NODE", "mainstay dr set-recovery-site node3", set_recovery_site},
    {"config", "Show the primary site and the recovery site", "", "mainstay dr config", show_sites},
    {"status", "Show the cluster status of both sites", "", "mainstay dr status", sites_status,
     kSitesOptions},
    {"destroy", "Remove the disaster recovery configuration from all nodes of both sites", "",
     "mainstay dr destroy", destroy_sites, kOfReached},
});

}  // namespace

Command recovery_command() {
  return {.names = "dr",
          .text = "Show this cluster together with a disaster recovery cluster",
          .commands = kRecoveryCommands};
}

}  // namespace mainstay::cli
