// SPDX-License-Identifier: Apache-2.0
// What `status` shows, as text in Pacemaker's layout and as JSON.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"
#include "core/forecast/health.h"
#include "core/healing/sites.h"
#include "core/ipc/protocol.h"
#include "core/model/cluster_state.h"
#include "core/report/status/procedure_record.h"
#include "core/report/status/status_text.h"

namespace mainstay::report {

struct DaemonState {
  std::string name;
  std::string active;   ///< "active", "inactive", "failed"
  std::string enabled;  ///< "enabled", "disabled", …
};

/// Of a host's mainstay-gate, in pcs's words.
struct GateState {
  std::string host;
  std::string state;  ///< "Online", "Offline", "Unable to authenticate"
};
/// "  node1: Online", a line for each.
std::string gates_text(const std::vector<GateState>& gates);

/// Who last changed the configuration; words of the cib element.
struct LastChange {
  std::string at;
  std::string by;
  std::string via;
  std::string on;
  /// "Tue Nov 24 00:18:10 2026 by root via mainstay on node1"
  std::string text() const;
};

struct StatusView {
  std::string cluster_name;
  ipc::ClusterStatus cluster;
  model::ClusterState state;
  WallTime now;
  LastChange last_change;
  std::string version;           ///< of the CIB
  std::vector<GateState> gates;  ///< none: no hosts are known
  std::vector<DaemonState> daemons;
  std::optional<ProcedureRecord> unfinished;  ///< of the local node
  forecast::Health health;                    ///< empty without assess_health()
  std::vector<healing::Site> healing;
  /// Fence devices with their targets; empty without assess_health()
  std::vector<std::pair<std::string, std::string>> distrusted_devices = {};
  /// How nodes and resources are is not known here yet.
  bool is_joining() const { return cluster.connected && !cluster.synced; }
  /// The version that the DC reports, or else that of the local daemon.
  std::string dc_version() const;
};

/// `now` is shown as "Last updated".
Result<StatusView> make_status_view(const cib::Document& cib, const ipc::ClusterStatus& cluster,
                                    LocalTime now);

/// Adds the health of the services, which takes simulations. `view` was made from `at`. It adds
/// none if the node has no current state, or if ACLs hide a part of the CIB.
void assess_health(StatusView& view, const cib_edit::Snapshot& at);

/// Empty if the resource has no outage on that node. `resource` is its name in the history.
std::string outage_notice(const std::string& resource, const model::NodeState& node);

/// `inactive`: with resources that run nowhere. `health`: with the health line and the details,
/// which pcs lacks.
std::string status_text(const StatusView& view, bool full, bool color, bool inactive = true,
                        bool health = false);
/// The part under "Cluster Summary:", as `cluster status` shows it.
std::string summary_text(const StatusView& view);
/// The resource list alone, as `resource status` shows it.
std::string resource_list_text(const StatusView& view, const StatusOptions& options = {});
/// `status nodes`.
std::string nodes_text(const StatusView& view);
/// `status nodes corosync`, and `status nodes config`.
std::string hosts_text(const StatusView& view);
std::string configured_nodes_text(const StatusView& view);
/// Every name in it is documented in docs of `status --json` and stays.
std::string status_json(const StatusView& view);

}  // namespace mainstay::report
