// SPDX-License-Identifier: Apache-2.0
#include "core/cli/nodes/remote_hosts.h"

#include <unistd.h>

#include <utility>

#include "core/api/transport/known_hosts.h"
#include "core/base/format.h"
#include "core/cli/context/planned.h"
#include "core/cli/context/remote_session.h"
#include "core/cli/nodes/cluster.h"
#include "core/cli/nodes/cluster_hosts.h"
#include "core/remote_key/remote_key.h"

namespace mainstay::cli {
namespace {

/// As digest_of in orders.sh prints it.
std::string key_file_digest(const HostFile& file) {
  const auto ended =
      run_process({.arguments = {"sha256sum"}, .search_path = true, .input = file.content});
  return ended ? ended->output.substr(0, ended->output.find(' ')) + "\n" : "";
}

/// The API server is known by the node's name. For ssh, that name need not resolve.
std::string host_of_node(const cib_edit::RemoteNode& node) {
  const auto known = api::read_known_hosts(api::kKnownHostsPath).value_or({});
  return api::keys_of(known, node.name).empty() ? node.address : node.name;
}

Way chosen_way(const Invocation& invocation) {
  return way_of(invocation).value_or(Way::automatic);
}

RemoteOutcome query_host(const Invocation& invocation, const cib_edit::RemoteNode& node,
                         const char* verb) {
  return do_everywhere({host_of_node(node)}, NodeCommand{verb}, {}, chosen_way(invocation)).front();
}

}  // namespace

Result<HostFile> new_cluster_secret() {
  auto secret = corosync_conf::make_authkey();
  return secret ? cluster_file(kClusterSecretLabel, std::move(*secret)) : secret.error();
}

std::optional<HostFile> cluster_secret_here() {
  const auto key = remote_key::read(remote_key::kSecretFile);
  return key && key->node.empty() ? std::optional(*cluster_file(kClusterSecretLabel, key->bytes))
                                  : std::nullopt;
}

bool may_change_hosts(const Invocation& invocation) {
  return invocation.cib_file.empty() && !is_only_planned(invocation) && !is_remote_session() &&
         ::geteuid() == 0;
}

int share_cluster_secret(const Invocation& invocation, bool replaces) {
  if (::access(remote_key::kNodeKeyFile, F_OK) == 0 && !cluster_secret_here()) {
    return print_error(
        fail(Errc::unsupported,
             "a remote node cannot create or distribute keys. Run the command on a cluster node"));
  }
  const auto way = way_of(invocation);
  const std::optional<HostFile> own = cluster_secret_here();
  const Result<HostFile> secret = own ? *own : new_cluster_secret();
  if (!way || !secret) {
    return print_error(way ? secret.error() : way.error());
  }
  const auto outcomes =
      do_everywhere(hosts_for(invocation), NodeCommand{"secret-digest"}, {}, *way);
  if (!all_well(outcomes,
                "unable to compare the secret for remote nodes (--skip-offline skips unreachable "
                "nodes)")) {
    return kFailed;
  }
  const std::string digest = key_file_digest(*secret);
  Strings lacking;
  for (const RemoteOutcome& outcome : outcomes) {
    if (outcome.output.empty() || (outcome.output != digest && replaces && own)) {
      lacking.push_back(outcome.host);
    } else if (outcome.output != digest) {
      return print_error(fail(
          Errc::conflict,
          formatted("{} on {} differs from that on this node, or this node has none. On a node "
                    "that has the correct file, run: mainstay cluster authkey remote --force",
                    secret->path, outcome.host)));
    }
  }
  return lacking.empty() ? kDone : execute({send_file(lacking, *secret)}, *way);
}

void provide_cluster_secret(const Invocation& invocation) {
  // A daemon with another socket is not the one that reads this host's files.
  if (may_change_hosts(invocation) && invocation.socket == ipc::kDefaultSocket &&
      !cluster_secret_here() && share_cluster_secret(invocation) != kDone) {
    print_warning(
        "remote nodes, guest nodes and bundles require a secret on all cluster nodes. To create "
        "it, run: mainstay cluster authkey remote");
  }
}

Reach reach_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node) {
  const RemoteOutcome outcome = query_host(invocation, node, "show-conf");
  if (!outcome.error) {
    return Reach::reached;
  }
  if (invocation.has("skip-offline")) {
    print_warning(outcome.error->context +
                  ". Skipping this node (--skip-offline); it remains unchanged");
    return Reach::skipped;
  }
  print_error(fail(
      Errc::unavailable,
      formatted(
          "cannot reach the host of node {}: {}. To continue without that host, use --skip-offline",
          node.name, outcome.error->context)));
  return Reach::failed;
}

int set_up_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node) {
  const Reach reach = reach_remote_host(invocation, node);
  if (reach == Reach::skipped) {
    print_notice("When the host is reachable, run: mainstay cluster authkey remote " + node.name);
    return kDone;
  }
  if (reach == Reach::failed) {
    return kFailed;
  }
  const auto secret = remote_key::read(remote_key::kSecretFile);
  if (!secret) {
    return print_error(secret.error());
  }
  const RemoteOutcome checked = query_host(invocation, node, "check-remote");
  if (!all_well({checked}, "unable to set up node " + node.name)) {
    return kFailed;
  }
  const HostFile key =
      *cluster_file(kNodeKeyLabel, remote_key::file_text(remote_key::derive(*secret, node.name)));
  if (!checked.output.empty() && checked.output != key_file_digest(key) && !invocation.force) {
    return print_error(fail(Errc::conflict,
                            formatted("{} has the key of another node or cluster in {}. Remove the "
                                      "host from its cluster, or use --force to replace the key",
                                      checked.host, key.path)));
  }
  return execute({send_file({checked.host}, key),
                  {.announced = {},
                   .hosts = {checked.host},
                   .action = NodeCommand{"start-remote"},
                   .done = "mainstay-remoted enabled and started",
                   .failure = "unable to start mainstay-remoted"}},
                 chosen_way(invocation));
}

int tear_down_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node) {
  return execute({{.announced = {},
                   .hosts = {host_of_node(node)},
                   .action = NodeCommand{"destroy-remote", {node.name}},
                   .done = "mainstay-remoted stopped and disabled, key deleted",
                   .failure = "unable to stop mainstay-remoted"}},
                 chosen_way(invocation));
}

}  // namespace mainstay::cli
