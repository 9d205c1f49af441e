// SPDX-License-Identifier: Apache-2.0
// `cluster …` for whole hosts: what is done where, in pcs's order and words.
#pragma once

#include <optional>

#include "core/base/time.h"
#include "core/hosts/procedure.h"

namespace mainstay::cli {

Procedure start_cluster(const Strings& hosts);
/// Until the cluster answers on each.
HostStep await_start(const Strings& hosts, Duration limit);
/// A host that has no corosync.conf.
Procedure start_alone(const std::string& host);
Procedure stop_cluster(const Strings& hosts);
Procedure enable_cluster(const Strings& hosts);
Procedure disable_cluster(const Strings& hosts);
Procedure destroy_cluster(const Strings& hosts);

/// A step that fails on hosts where a cluster runs, of any manager.
HostStep where_nothing_runs(const Strings& hosts, const std::string& failure);
/// Fails if a directory of the cluster's files is read-only. It precedes the first change.
HostStep where_files_are_writable(const Strings& hosts);

/// Makes all nodes read corosync.conf again. It does nothing if `host` does not run corosync.
HostStep reload_corosync(const std::string& host);

/// One step: the file on all hosts.
HostStep send_file(const Strings& hosts, const HostFile& file);

struct Afterwards {
  std::optional<HostAction> first{};  ///< done there before anything starts
  bool start = false;
  bool enable = false;                ///< at boot
  std::optional<Duration> wait = {};  ///< until it has started
  Procedure before_start = {};
  Procedure when_configured = {};  ///< after `enable`, when only the start remains
};

/// The files make the cluster; what the hosts had of another one is gone, but for a key where
/// the files bring none.
Procedure set_up_cluster(const Strings& hosts, const std::vector<HostFile>& files,
                         const Afterwards& then);

/// `files` for the new host; `corosync_conf` names it, for all.
Procedure add_node(const std::string& host, const Strings& others,
                   const std::vector<HostFile>& files, const HostFile& corosync_conf,
                   const Afterwards& then);

/// All hosts get the file. Where it is not read while the cluster runs, that is refused on hosts
/// where one does.
Procedure change_corosync_conf(const Strings& hosts, const HostFile& corosync_conf,
                               bool while_running);

/// `corosync_conf` no longer names them. With `force` hosts that cannot be reached are removed as
/// well. The first step destroys the cluster on them.
Procedure remove_nodes(const Strings& hosts, const Strings& others, const HostFile& corosync_conf,
                       bool force);

/// Browsers see this key and its certificates from their next connection on.
Procedure show_certificate(const Strings& hosts, const std::string& pem);

/// Each host accepts the new key beside the old one before `here` uses it, and it alone after.
Procedure renew_key(const Strings& hosts, const std::string& here, const std::string& old_key,
                    const std::string& new_key);

}  // namespace mainstay::cli
