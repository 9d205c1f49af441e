// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/import.h"

#include <algorithm>
#include <utility>

#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {

Procedure take_over_checks(const Strings& hosts) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"check-takeover"},
           .failure = "unable to take over from Pacemaker (nothing was changed)"},
          where_files_are_writable(hosts)};
}

Procedure stop_pacemaker(const Strings& hosts) {
  Procedure procedure = {
      {.announced = {"Putting Pacemaker into maintenance mode..."}, .hosts = {}}};
  // The step does nothing on a host on which Pacemaker is stopped.
  for (const std::string& host : hosts) {
    procedure.push_back({.announced = {},
                         .hosts = {host},
                         .action = NodeCommand{"calm-pacemaker"},
                         .failure = "unable to put Pacemaker into maintenance mode"});
  }
  procedure.push_back({.announced = {"Stopping Pacemaker (resources keep running)..."},
                       .hosts = hosts,
                       .action = NodeCommand{"stop-pacemaker"},
                       .failure = "unable to stop Pacemaker"});
  return procedure;
}

std::optional<cib::Document> last_pacemaker_cib(const Strings& hosts, cib::Document known,
                                                bool force) {
  bool is_complete = true;
  for (const RemoteOutcome& outcome : do_everywhere(hosts, NodeCommand{"show-pacemaker-cib"},
                                                    {.max_output = cib::Document::kMaxBytes})) {
    if (!outcome.error && outcome.output.empty()) {
      continue;
    }
    auto stored = outcome.error ? Result<cib::Document>(*outcome.error)
                                : cib::Document::parse(outcome.output, outcome.host + ": cib.xml");
    if (!stored) {
      is_complete = false;
      print_notice(formatted("{}: unable to read Pacemaker's configuration: {}",
                             force ? "Warning" : "Error", stored.error().context));
    } else if (stored->version() > known.version()) {
      known = std::move(*stored);
    }
  }
  return is_complete || force ? std::optional(std::move(known)) : std::nullopt;
}

Procedure start_mainstay(const Strings& hosts, const HostFile& cib) {
  return {{.announced = {"Starting mainstay..."},
           .hosts = hosts,
           .action = cib,
           .failure = "unable to write '" + cib.label + "'"},
          start_daemons(hosts)};
}

HostStep start_daemons(const Strings& hosts) {
  return {.announced = {},
          .hosts = hosts,
          .action = NodeCommand{"start-for-good"},
          .done = "mainstay has taken over",
          .failure = "unable to start mainstayd"};
}

bool has_started_daemons(const Strings& hosts) {
  const auto managers = do_everywhere(hosts, NodeCommand{"show-managers"});
  const auto runs = [&](const char* name) {
    return std::ranges::any_of(
        managers, [&](const RemoteOutcome& outcome) { return outcome.output.contains(name); });
  };
  return runs("mainstayd") && !runs("pacemaker");
}

}  // namespace mainstay::cli
