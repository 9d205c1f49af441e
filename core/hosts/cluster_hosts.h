// SPDX-License-Identifier: Apache-2.0
// The hosts of the cluster as a whole: an order or a file for each, here directly and elsewhere by
// their gates or over ssh, all at the same time.
#pragma once

#include "core/api/transport/host_request.h"
#include "core/client/invocation.h"
#include "core/corosync_conf/conf_section.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/hosts/ssh.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {

/// Whether a node's name, or the address that stands for one, is this host's.
bool is_this_host(const std::string& node);

/// /etc/corosync/corosync.conf. Errors: Errc::not_found, also if it has no settings; a read error.
/// configured_cluster() also fails if the file is invalid.
Result<std::string> corosync_conf_here();
Result<corosync_conf::CorosyncConf> configured_cluster();
Result<corosync_conf::ConfSection> corosync_sections_here();
/// The file given with --corosync_conf, or else this host's corosync.conf.
Result<corosync_conf::ConfSection> conf_of(const Invocation& invocation);
/// The cluster name in that file; empty if it cannot be read.
std::string configured_cluster_name(const Invocation& invocation);
/// Writes the file given with --corosync_conf. Returns the exit code.
int write_other_conf(const Invocation& invocation, const corosync_conf::ConfSection& conf);
HostFile corosync_conf_file(std::string text);
HostFile corosync_conf_file(const corosync_conf::ConfSection& conf);
Strings names_of(const corosync_conf::CorosyncConf& conf);
/// The nodes in corosync.conf, or this host alone. Prints a warning after a read error.
Strings hosts_of_cluster();

/// The same. With --skip-offline, omits the nodes that do not respond, and prints a warning for
/// each.
Strings hosts_for(const Invocation& invocation);
Strings those_reached(const Invocation& invocation, Strings hosts);

/// 32 hexadecimal digits.
Result<std::string> new_cluster_uuid();

/// How other hosts are reached.
enum class Way {
  automatic,  ///< by their gates, where those are known (`mainstay host auth`), else over ssh
  gate,
  ssh,
};
/// --via. Errors: bad words.
Result<Way> way_of(const Invocation& invocation);

/// Runs and reports each step in turn, until one fails. Returns the program's exit code.
int execute(const Procedure& procedure, Way way = Way::automatic);

/// Outcomes stand in the order of the nodes.
std::vector<RemoteOutcome> do_everywhere(const Strings& nodes, const HostAction& action,
                                         const RemoteOptions& options = {},
                                         Way way = Way::automatic);

/// Why a gate refuses, in its words.
std::string reason_in(const api::HostResponse& response);

/// Runs the action on this host.
HostOutcome do_here(const HostAction& action);

/// Prints the error of each host. True if there is none.
bool all_well(const std::vector<RemoteOutcome>& outcomes, const std::string& what);

}  // namespace mainstay::cli
