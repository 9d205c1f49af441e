// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/cluster.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/hosts/verbs.h"

namespace mainstay::cli {
namespace {

/// "node1: …" for each.
Strings each(const Strings& hosts, const std::string& what) {
  Strings lines;
  for (const std::string& host : hosts) {
    lines.push_back(formatted("{}: {}", host, what));
  }
  return lines;
}

Strings cat(Strings first, const Strings& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

void append(Procedure& procedure, Procedure more) {
  std::move(more.begin(), more.end(), std::back_inserter(procedure));
}

}  // namespace

HostStep reload_corosync(const std::string& host) {
  return {.announced = {},
          .hosts = {host},
          .action = NodeCommand{"reload-corosync"},
          .done = "Corosync configuration reloaded",
          .failure = "unable to reload corosync.conf"};
}

HostStep send_file(const Strings& hosts, const HostFile& file) {
  return {.announced = {"Sending '" + file.label + "' to " + quoted_list(hosts)},
          .hosts = hosts,
          .action = file,
          .done = "successful distribution of the file '" + file.label + "'",
          .failure = "unable to write '" + file.label + "'"};
}

namespace {

void append_what_follows(Procedure& procedure, const Strings& hosts, const Afterwards& then) {
  if (then.first) {
    procedure.push_back({.announced = {},
                         .hosts = hosts,
                         .action = *then.first,
                         .failure = "unable to prepare the node"});
  }
  append(procedure, then.before_start);
  if (then.enable) {
    procedure.push_back({.announced = {},
                         .hosts = hosts,
                         .action = NodeCommand{"enable"},
                         .failure = "unable to enable the cluster"});
  }
  append(procedure, then.when_configured);
  if (then.start) {
    procedure.push_back(
        {.announced = {"Starting cluster on hosts: " + quoted_list(hosts) + "..."}, .hosts = {}});
    append(procedure, start_cluster(hosts));
    if (then.wait) {
      procedure.push_back(await_start(hosts, *then.wait));
    }
  }
}

HostStep send_new_conf(const Strings& hosts, const HostFile& corosync_conf) {
  return {.announced = {"Sending updated corosync.conf to nodes..."},
          .hosts = hosts,
          .action = corosync_conf,
          .done = "Succeeded",
          .failure = "unable to write 'corosync.conf'"};
}

/// The file on all hosts, then the word that they read it.
void append_new_conf(Procedure& procedure, const Strings& hosts, const HostFile& corosync_conf) {
  procedure.push_back(send_new_conf(hosts, corosync_conf));
  if (!hosts.empty()) {
    procedure.push_back(reload_corosync(hosts.front()));
  }
}

/// Most new nodes have no cluster, so this reports only failures. Its caller warns of the others.
Procedure remove_former_cluster(const Strings& hosts) {
  Procedure procedure = destroy_cluster(hosts);
  procedure.front().announced.clear();
  procedure.front().done.clear();
  return procedure;
}

}  // namespace

Procedure start_cluster(const Strings& hosts) {
  return {{.announced = each(hosts, "Starting Cluster..."),
           .hosts = hosts,
           .action = NodeCommand{"start"},
           .failure = "unable to start the cluster"}};
}

HostStep await_start(const Strings& hosts, Duration limit) {
  return {
      .announced = {"Waiting for node(s) to start..."},
      .hosts = hosts,
      .action =
          NodeCommand{
              "await-start",
              {std::to_string(std::chrono::duration_cast<std::chrono::seconds>(limit).count())}},
      .done = "Started",
      .failure = "the cluster did not start in time"};
}

Procedure start_alone(const std::string& host) {
  return {{.announced = {"Starting Cluster (standalone)..."},
           .hosts = {host},
           .action = NodeCommand{"start-alone"},
           .failure = "unable to start mainstayd"}};
}

Procedure stop_cluster(const Strings& hosts) {
  // All leave before any corosync goes: the last ones keep quorum for their own orderly stop.
  return {{.announced = each(hosts, "Stopping Cluster (mainstay)..."),
           .hosts = hosts,
           .action = NodeCommand{"stop-manager"},
           .failure = "unable to stop mainstayd"},
          {.announced = each(hosts, "Stopping Cluster (corosync)..."),
           .hosts = hosts,
           .action = NodeCommand{"stop-corosync"},
           .failure = "unable to stop corosync"}};
}

Procedure enable_cluster(const Strings& hosts) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"enable"},
           .done = "Cluster Enabled",
           .failure = "unable to enable the cluster"}};
}

Procedure disable_cluster(const Strings& hosts) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"disable"},
           .done = "Cluster Disabled",
           .failure = "unable to disable the cluster"}};
}

Procedure destroy_cluster(const Strings& hosts) {
  return {{.announced = {"Destroying cluster on hosts: " + quoted_list(hosts) + "..."},
           .hosts = hosts,
           .action = NodeCommand{"destroy"},
           .done = "Successfully destroyed cluster",
           .failure = "unable to destroy the cluster"}};
}

Procedure set_up_cluster(const Strings& hosts, const std::vector<HostFile>& files,
                         const Afterwards& then) {
  Procedure procedure = remove_former_cluster(hosts);
  if (std::ranges::none_of(files,
                           [](const HostFile& file) { return file.path.ends_with("authkey"); })) {
    procedure.front().action = NodeCommand{"destroy-but-key"};
  }
  for (const HostFile& file : files) {
    procedure.push_back(send_file(hosts, file));
  }
  procedure.push_back({.announced = {"Cluster has been successfully set up."}, .hosts = {}});
  append_what_follows(procedure, hosts, then);
  return procedure;
}

Procedure add_node(const std::string& host, const Strings& others,
                   const std::vector<HostFile>& files, const HostFile& corosync_conf,
                   const Afterwards& then) {
  Procedure procedure = remove_former_cluster({host});
  for (const HostFile& file : files) {
    procedure.push_back(send_file({host}, file));
  }
  append_new_conf(procedure, cat(others, {host}), corosync_conf);
  append_what_follows(procedure, {host}, then);
  return procedure;
}

HostStep where_files_are_writable(const Strings& hosts) {
  return {.announced = {},
          .hosts = hosts,
          .action = NodeCommand{"check-writable"},
          .failure = "nothing was changed"};
}

HostStep where_nothing_runs(const Strings& hosts, const std::string& failure) {
  return {
      .announced = {}, .hosts = hosts, .action = NodeCommand{"check-stopped"}, .failure = failure};
}

Procedure change_corosync_conf(const Strings& hosts, const HostFile& corosync_conf,
                               bool while_running) {
  if (!while_running) {
    return {where_nothing_runs(hosts, "unable to change 'corosync.conf'"),
            send_new_conf(hosts, corosync_conf)};
  }
  Procedure procedure;
  append_new_conf(procedure, hosts, corosync_conf);
  return procedure;
}

Procedure remove_nodes(const Strings& hosts, const Strings& others, const HostFile& corosync_conf,
                       bool force) {
  Procedure procedure = destroy_cluster(hosts);
  procedure.front().may_fail = force;
  append_new_conf(procedure, others, corosync_conf);
  for (const std::string& host : hosts) {
    procedure.push_back({.announced = {},
                         .hosts = {others.front()},
                         .action = NodeCommand{"forget-node", {host}},
                         .failure = "unable to remove node '" + host + "' from the configuration"});
  }
  return procedure;
}

Procedure show_certificate(const Strings& hosts, const std::string& pem) {
  return {send_file(hosts, *cluster_file("certificate for browsers", pem)),
          {.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"show-certificate"},
           .done = "Certificate and key updated",
           .failure = "unable to install the certificate for the API server (mainstay-gate)"}};
}

Procedure renew_key(const Strings& hosts, const std::string& here, const std::string& old_key,
                    const std::string& new_key) {
  return {
      {.announced = {},
       .hosts = hosts,
       .action = NodeCommand{"accept-second-key", {old_key, new_key}},
       .failure = "unable to send the new host key to all nodes, so the old key remains in use"},
      {.announced = {},
       .hosts = {here},
       .action = NodeCommand{"use-next-key"},
       .failure = "unable to activate the new host key"},
      {.announced = {},
       .hosts = hosts,
       .action = NodeCommand{"accept-only-key", {new_key}},
       .done = "accepts only the new key",
       .failure = "unable to revoke the old host key (run 'mainstay host rekey' again)"}};
}

}  // namespace mainstay::cli
