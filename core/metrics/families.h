// SPDX-License-Identifier: Apache-2.0
// Families of metrics from what the cluster's parts answer.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/ipc/protocol.h"
#include "core/metrics/exposition.h"
#include "core/report/status/status_view.h"

namespace mainstay::metrics {

/// `crm_mon`: its XML.
Status add_pacemaker(Exposition& to, const std::string& crm_mon, const cib::Document& cib);

/// From the output of corosync-quorumtool -s and corosync-cfgtool -s.
Status add_corosync(Exposition& to, const std::string& quorumtool, const std::string& cfgtool);

/// Our own: what waits for a person, and how long this host's monitors take.
void add_mainstay(Exposition& to, const ipc::ClusterStatus& cluster,
                  const std::vector<model::MonitorTimes>& times);

/// The verdict of `mainstay status --check`, and the resources that should run but do not.
void add_health(Exposition& to, const report::StatusView& view);

/// How the parts of one answer went.
struct Collector {
  const char* name;
  bool succeeded = false;
  double seconds = 0;
};
void add_collectors(Exposition& to, const std::vector<Collector>& collectors);

}  // namespace mainstay::metrics
