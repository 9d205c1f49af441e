// SPDX-License-Identifier: Apache-2.0
// `mainstay status …` and `mainstay quorum status`.
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <sstream>

#include "core/base/clock.h"
#include "core/base/own_program.h"
#include "core/base/printable.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/commands/status_monitoring.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/gates.h"
#include "core/hosts/recorded_procedure.h"
#include "core/hosts/unit_state.h"
#include "core/ipc/start_failure.h"
#include "core/report/status/mon_view.h"
#include "core/report/status/procedure_advice.h"
#include "core/report/status/status_view.h"

namespace mainstay::cli {
namespace {

/// One systemctl for all units.
std::vector<report::DaemonState> query_systemctl(const Strings& units) {
  Strings argv = {"systemctl", "show", "--property=Id,ActiveState,UnitFileState"};
  for (const std::string& unit : units) {
    argv.push_back(unit + ".service");
  }
  const auto ended = run_captured(argv);
  std::vector<report::DaemonState> states;
  if (!ended || ended->exit_status != 0) {
    return states;
  }
  std::istringstream lines(ended->output);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t equals = line.find('=');
    const std::string key = line.substr(0, equals);
    const std::string value = equals == std::string::npos ? "" : line.substr(equals + 1);
    if (line.empty() || states.empty()) {
      states.emplace_back();
    }
    if (key == "Id") {
      states.back().name = value.substr(0, value.rfind('.'));
    } else if (key == "ActiveState") {
      states.back().active = value;
    } else if (key == "UnitFileState") {
      states.back().enabled = value.empty() ? "disabled" : value;
    }
  }
  return states;
}

/// Nothing where systemd does not run.
std::vector<report::DaemonState> daemon_states(bool corosync) {
  std::vector<report::DaemonState> states;
  if (::access("/run/systemd/system", F_OK) != 0) {
    return states;
  }
  if (const auto remote = state_of_running_unit("mainstay-remoted")) {
    return {*remote};
  }
  const Strings units = corosync ? Strings{"corosync", "mainstayd"} : Strings{"mainstayd"};
  for (const std::string& unit : units) {
    const auto state = state_of_running_unit(unit);
    if (!state) {
      return query_systemctl(units);
    }
    states.push_back(*state);
  }
  return states;
}

int show_corosync_conf(const Invocation& invocation) {
  if (!invocation.args.empty()) {
    // Only cluster nodes. A remote user must not choose where root of this host connects.
    const Strings hosts = hosts_of_cluster();
    const auto host = std::find(hosts.begin(), hosts.end(), invocation.args.front());
    if (host == hosts.end()) {
      return print_error(cib_edit::no_such_node(invocation.args.front()));
    }
    const auto there = do_everywhere({*host}, NodeCommand{"show-conf"}).front();
    print(there.output);
    return there.error ? print_error(*there.error) : kDone;
  }
  const auto text = corosync_conf_here();
  if (!text) {
    return print_error(text.error());
  }
  print(*text);
  return kDone;
}

Result<report::StatusView> current_view(const Invocation& invocation) {
  const auto snapshot = invocation.cib().load_now();
  const auto unfinished = invocation.cib().is_file() ? std::nullopt : unfinished_procedure_here();
  if (!snapshot) {
    Error error = snapshot.error();
    constexpr std::size_t kMaxReason = 4096;
    if (const auto reason = read_file(ipc::start_failure_path(invocation.socket), kMaxReason);
        reason && !invocation.cib().is_file()) {
      error.context += ". The last start of mainstayd failed: " + printable(*reason);
    }
    if (unfinished) {
      error.context += ". " + report::unfinished_advice(*unfinished).sentence();
    }
    return error;
  }
  ipc::ClusterStatus cluster;
  if (snapshot->cluster) {
    cluster = *snapshot->cluster;
  } else {
    cluster.membership = "file " + invocation.cib_file;
    cluster.connected = cluster.synced = true;
    cluster.view.quorate = snapshot->cib.attribute("have-quorum") != "0";
  }
  auto view = report::make_status_view(snapshot->cib, cluster, local_now());
  if (view) {
    view->unfinished = unfinished;
    report::assess_health(*view, *snapshot);
  }
  if (view && (cluster.membership == "corosync" || invocation.has("corosync_conf"))) {
    const std::string name = configured_cluster_name(invocation);
    view->cluster_name = name.empty() ? view->cluster_name : name;
  }
  return view;
}

bool wants_color() {
  const char* refused = std::getenv("NO_COLOR");  // NOLINT(concurrency-mt-unsafe): one thread
  return (refused == nullptr || *refused == '\0') && ::isatty(STDOUT_FILENO) == 1;
}

int status(const Invocation& invocation) {
  const StatusSource source = [&] { return current_view(invocation); };
  const StatusFormat format = [&](const report::StatusView& view) {
    return invocation.has("json")
               ? report::status_json(view)
               : report::status_text(view, invocation.has("full"), wants_color(),
                                     !invocation.has("hide-inactive"), !invocation.is_pcs);
  };
  if (invocation.has("watch")) {
    return watch_status(invocation, source, format);
  }
  if (invocation.has("check")) {
    return check_health(invocation, source);
  }
  auto view = source();
  if (!view) {
    return print_error(view.error());
  }
  if (invocation.cib_file.empty()) {
    view->daemons = daemon_states(view->cluster.membership == "corosync");
  }
  if (invocation.cib_file.empty() && !invocation.has("json")) {
    view->gates = gate_states_soon(invocation.has("full"));
  }
  print(format(*view));
  return kDone;
}

int status_nodes(const Invocation& invocation) {
  const std::string which = join(invocation.args, " ");
  if (!cib::is_one_of(which, {"", "corosync", "both", "config"})) {
    return print_usage_error("'status nodes' accepts only one of 'corosync', 'both' and 'config'");
  }
  const auto view = current_view(invocation);
  if (!view) {
    return print_error(view.error());
  }
  print(which == "config" ? report::configured_nodes_text(*view) : "");
  print(which == "corosync" || which == "both" ? report::hosts_text(*view) : "");
  print(which.empty() || which == "both" ? report::nodes_text(*view) : "");
  return kDone;
}

int cluster_status(const Invocation& invocation) {
  const auto view = current_view(invocation);
  if (!view) {
    return print_error(view.error());
  }
  print("Cluster Status:\n Cluster Summary:\n");
  std::istringstream lines(report::summary_text(*view));
  for (std::string line; std::getline(lines, line);) {
    print(" " + line + "\n");
  }
  print(report::nodes_text(*view));
  return kDone;
}

/// `table`: an argument for mainstay-quorum.
int show_quorum(const Invocation& invocation, const char* table) {
  const auto ended = run_captured({libexec_program("mainstay-quorum"), table});
  if (!ended) {
    return print_error(ended.error());
  }
  if (ended->exit_status == 0) {
    print(ended->output);
    return kDone;
  }
  const auto view = current_view(invocation);
  if (view && view->cluster.membership == "standalone") {
    print("This node runs standalone, without corosync, and is always quorate.\n");
    return kDone;
  }
  print_error("Unable to get quorum status: " + last_line(ended->errors));
  return kFailed;
}

int quorum_status(const Invocation& invocation) {
  return show_quorum(invocation, "status");
}

int membership_status(const Invocation& invocation) {
  return show_quorum(invocation, "members");
}

constexpr auto kStatusOptions = std::to_array<OptionSpec>({
    {"--full", "Show more detail, including fail counts and actions in progress",
     OptionSpec::Kind::flag},
    {"--json", "Output the full status as JSON", OptionSpec::Kind::flag},
    {"--watch", "Show the status again after each change, until Ctrl-C", OptionSpec::Kind::flag},
    {"--check",
     "Print only the health, and exit with 0 (OK), 1 (warning), 2 (critical) or 3 (unknown)",
     OptionSpec::Kind::flag},
    kRunningOnly[0],
    {"--corosync_conf", "Read the cluster name from this file instead of corosync.conf"},
});

Result<CommandResult> status_as_xml(const Snapshot& at, const CommandArgs& /*asked*/) {
  const auto view = report::make_status_view(at.cib, cib_edit::cluster_of(at), at.now);
  return view ? Result<CommandResult>(report::mon_xml(
                    *view, {.sections = report::Sections::usual(true), .inactive = true},
                    "crm_mon --one-shot --inactive --output-as xml"))
              : view.error();
}

constexpr auto kClusterStatusCommands = command_table({
    with_heading("Status", {.names = "status",
                            .text = "Show the cluster summary and the state of the nodes",
                            .example = "mainstay cluster status",
                            .run = remote(cluster_status)}),
    {.names = "corosync",
     .text = "Show the corosync.conf of a node\n"
             "The default is the local node.",
     .args = "[NODE]",
     .example = "mainstay cluster corosync node2",
     .run = remote(show_corosync_conf)},
});

constexpr auto kStatusCommands = command_table({
    {.names = "cluster",
     .text = "Show the cluster summary and the state of the nodes",
     .example = "mainstay status cluster",
     .run = remote(cluster_status)},
    {.names = "nodes",
     .text = "Show the nodes, grouped by state\n"
             "'corosync' shows the corosync membership instead, 'both' shows both views, and "
             "'config' lists the configured nodes.",
     .args = "[corosync|both|config]",
     .example = "mainstay status nodes\n"
                "mainstay status nodes both",
     .run = remote(status_nodes)},
    {.names = "xml",
     .text = "Show the status in the XML format of crm_mon",
     .example = "mainstay status xml",
     .run = status_as_xml},
    {.names = "corosync",
     .text = "Show the corosync membership",
     .example = "mainstay status corosync",
     .run = remote(membership_status)},
    {.names = "quorum",
     .text = "Show the quorum state and the votes",
     .example = "mainstay status quorum",
     .run = remote(quorum_status)},
});

constexpr auto kQuorumCommands = command_table({
    {.names = "status",
     .text = "Show the quorum state and the votes",
     .example = "mainstay quorum status",
     .run = remote(quorum_status)},
});

}  // namespace

CommandList cluster_status_commands() {
  return kClusterStatusCommands;
}

Command status_command() {
  static const std::vector<Command> all = joined({kStatusCommands, status_resources_commands(),
                                                  status_query_commands(), status_pcsd_commands()});
  return {.names = "status",
          .text = "Show the status of the cluster, its nodes and its resources",
          .example =
              "mainstay status\n"
              "mainstay status --full",
          .run = remote(status),
          .options = kStatusOptions,
          .commands = all};
}

Command quorum_command() {
  static const std::vector<Command> all =
      joined({kQuorumCommands, quorum_corosync_commands(), quorum_device_commands()});
  return {.names = "quorum",
          .text = "Show and configure quorum",
          .example = "mainstay quorum",
          .run = remote(quorum_status),
          .commands = all};
}

}  // namespace mainstay::cli
