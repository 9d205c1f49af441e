// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/recovery_sites.h"

#include <algorithm>

#include "core/base/saved_state.h"
#include "core/base/text.h"
#include "core/hosts/cluster.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {
namespace {

/// A line for each, this host's first: its role and its hosts.
HostStep report_change(const Site& local, const Site& remote) {
  const std::string text = formatted("{} {}\n{} {}\n", local.role, join(local.hosts, " "),
                                     remote.role, join(remote.hosts, " "));
  return send_file(local.hosts, *cluster_file("disaster-recovery config", text));
}

}  // namespace

Result<Sites> parse_sites(std::string_view text) {
  Sites sites;
  for (Site* const site : {&sites.local, &sites.remote}) {
    std::string_view line = trimmed_end(take_until(text, '\n'), "\r");
    site->role = take_until(line, ' ');
    while (!line.empty()) {
      site->hosts.emplace_back(take_until(line, ' '));
    }
    if ((site->role != "Primary" && site->role != "Recovery") || site->hosts.empty()) {
      return fail(Errc::corrupt, formatted("{} is invalid: it must list two sites. Remove the "
                                           "file, then run 'mainstay dr set-recovery-site'",
                                           RebootState::kRecoverySites));
    }
  }
  return sites;
}

std::string sites_text(const Sites& sites) {
  return formatted("Local site:\n  Role: {}\nRemote site:\n  Role: {}\n  Nodes:\n    {}\n",
                   sites.local.role, sites.remote.role, join(sites.remote.hosts, "\n    "));
}

Result<Procedure> introduce_sites(const Strings& primary, const Strings& recovery) {
  if (const auto both = std::ranges::find_first_of(primary, recovery); both != primary.end()) {
    return fail(Errc::invalid_input, "Node '" + *both + "' is part of local cluster");
  }
  const Site first{"Primary", primary};
  const Site second{"Recovery", recovery};
  return Procedure{report_change(second, first), report_change(first, second)};
}

Procedure forget_sites(const Strings& hosts) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"forget-sites"},
           .done = "successful removal of the file 'disaster-recovery config'",
           .failure = "unable to remove 'disaster-recovery config'"}};
}

}  // namespace mainstay::cli
