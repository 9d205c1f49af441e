// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/remote_hosts.h"

#include <unistd.h>

#include <utility>

#include "core/api/transport/known_hosts.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/client/planned.h"
#include "core/client/remote_session.h"
#include "core/hosts/cluster_hosts.h"
#include "core/remote_key/remote_key.h"

namespace mainstay::cli {
namespace {

constexpr int kHostIsTaken = 3;  ///< the exit status of `taken` in orders.sh

/// As digest_of in orders.sh prints it.
std::string key_file_digest(const HostFile& file) {
  const auto ended =
      run_process({.arguments = {"sha256sum"}, .search_path = true, .input = file.content});
  return ended ? ended->output.substr(0, ended->output.find(' ')) + "\n" : "";
}

/// The API server is known by the node's name. For ssh, that name need not resolve.
std::string host_of_node(const cib_edit::RemoteNode& node) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  return api::keys_of(known, node.name).empty() ? node.address : node.name;
}

Way chosen_way(const Invocation& invocation) {
  return way_of(invocation).value_or(Way::automatic);
}

/// Prints `done` for each host on which the action succeeds, and returns the last failure.
Status apply_to_hosts(const Invocation& invocation, const Strings& hosts, const HostAction& action,
                      const std::string& done = {}) {
  Status status = Done{};
  for (const RemoteOutcome& outcome : do_everywhere(hosts, action, {}, chosen_way(invocation))) {
    if (outcome.error) {
      status = fail(outcome.exit_status == kHostIsTaken ? Errc::already_exists : Errc::unavailable,
                    outcome.error->context);
    } else if (!done.empty()) {
      print_notice(outcome.host + ": " + done);
    }
  }
  return status;
}

Status send_secret(const Invocation& invocation, const Strings& hosts, const HostFile& secret,
                   bool replaces) {
  const std::string digest = key_file_digest(secret);
  Strings lacking;
  for (const RemoteOutcome& outcome :
       do_everywhere(hosts, NodeCommand{"secret-digest"}, {}, chosen_way(invocation))) {
    if (outcome.error) {
      return fail(Errc::unavailable,
                  formatted("cannot compare the secret for remote nodes: {}. Use --skip-offline to "
                            "skip unreachable cluster nodes",
                            outcome.error->context));
    }
    if (outcome.output.empty() || (outcome.output != digest && replaces)) {
      lacking.push_back(outcome.host);
    } else if (outcome.output != digest) {
      return fail(
          Errc::already_exists,
          formatted("{} on {} differs from that on this node, or this node has none. On a node "
                    "that has the correct file, run: mainstay cluster authkey remote --force",
                    secret.path, outcome.host));
    }
  }
  if (lacking.empty()) {
    return Done{};
  }
  const HostFile file = replaces ? secret : *cluster_file(kFirstSecretLabel, secret.content);
  const char* const done = "secret for remote nodes stored";
  // If several commands create a secret at once, the first host decides which one continues.
  const Status first = apply_to_hosts(invocation, {lacking.front()}, file, done);
  return first ? apply_to_hosts(invocation, {lacking.begin() + 1, lacking.end()}, file, done)
               : first;
}

/// Waits for the secret that a concurrent command is distributing.
Result<HostFile> await_secret() {
  do_here(NodeCommand{"await-secret"});
  return cluster_secret_here();
}

}  // namespace

Result<HostFile> new_cluster_secret() {
  auto secret = corosync_conf::make_authkey();
  return secret ? cluster_file(kClusterSecretLabel, std::move(*secret)) : secret.error();
}

Result<HostFile> cluster_secret_here() {
  const auto key = remote_key::read(remote_key::kSecretFile);
  if (key && key->node.empty()) {
    return cluster_file(kClusterSecretLabel, key->bytes);
  }
  return !key && is_read_error(key.error())
             ? key.error()
             : fail(Errc::not_found, "this node has no secret for remote nodes");
}

bool may_change_hosts(const Invocation& invocation) {
  return invocation.cib_file.empty() && !is_only_planned(invocation) && !is_remote_session() &&
         ::geteuid() == 0;
}

Status share_cluster_secret(const Invocation& invocation, bool replaces) {
  if (const auto own = cluster_secret_here(); own || is_read_error(own.error())) {
    return own ? send_secret(invocation, hosts_for(invocation), *own, replaces) : own.error();
  }
  if (::access(RebootState::kRemoteKey, F_OK) == 0) {
    return fail(
        Errc::unsupported,
        "a remote node cannot create or distribute keys. Run the command on a cluster node");
  }
  const Strings hosts = hosts_for(invocation);
  const Result<HostFile> created = new_cluster_secret();
  Status sent = created ? send_secret(invocation, hosts, *created, false) : created.error();
  if (sent || sent.error().code != Errc::already_exists) {
    return sent;
  }
  const auto arrived = await_secret();
  return arrived ? send_secret(invocation, hosts, *arrived, false) : sent;
}

void provide_cluster_secret(const Invocation& invocation) {
  // A daemon with another socket is not the one that reads this host's files.
  if (may_change_hosts(invocation) && invocation.socket == ipc::kDefaultSocket &&
      !cluster_secret_here()) {
    if (const Status shared = share_cluster_secret(invocation); !shared) {
      print_warning(shared.error().context);
      print_warning(
          "remote nodes, guest nodes and bundles require a secret on all cluster nodes. To create "
          "it, run: mainstay cluster authkey remote");
    }
  }
}

Status set_up_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node) {
  const Strings host = {host_of_node(node)};
  const Status checked = apply_to_hosts(invocation, host, NodeCommand{"check-remote", {node.name}});
  const auto secret = checked ? remote_key::read(remote_key::kSecretFile) : checked.error();
  if (!secret) {
    return secret.error();
  }
  const HostFile key = *cluster_file(invocation.force ? kNodeKeyLabel : kFirstNodeKeyLabel,
                                     remote_key::file_text(remote_key::derive(*secret, node.name)));
  const Status stored = apply_to_hosts(invocation, host, key, "key stored");
  if (!stored && stored.error().code == Errc::already_exists) {
    return fail(Errc::already_exists,
                formatted("{} has the key of another node or cluster in {}. Remove the "
                          "host from its cluster, or use --force to replace the key",
                          host.front(), key.path));
  }
  return stored ? apply_to_hosts(invocation, host, NodeCommand{"start-remote"},
                                 "mainstay-remoted enabled and started")
                : stored;
}

void tear_down_remote_host(const Invocation& invocation, const cib_edit::RemoteNode& node) {
  if (may_change_hosts(invocation)) {
    const Status done =
        apply_to_hosts(invocation, {host_of_node(node)}, NodeCommand{"destroy-remote", {node.name}},
                       "mainstay-remoted stopped and disabled, key deleted");
    if (!done) {
      print_warning(done.error().context);
    }
    if (done || done.error().code == Errc::already_exists) {
      return;
    }
  }
  print_warning(
      formatted("the host of node {} was not changed. Run there: systemctl disable --now "
                "mainstay-remoted && rm -f /etc/mainstay/remote.key /etc/mainstay/guarded-units && "
                "systemctl daemon-reload",
                node.name));
}

}  // namespace mainstay::cli
