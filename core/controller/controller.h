// SPDX-License-Identifier: Apache-2.0
// One node's mind: takes events, gives effects. No I/O, no clock, no log; N of them run in one
// process in tests.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/base/invariants.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib/lineage.h"
#include "core/cib/serving.h"
#include "core/controller/context/effect.h"
#include "core/controller/context/event.h"
#include "core/controller/transition/scheduler.h"
#include "core/controller/wire/messages.h"
#include "core/fencing/record.h"
#include "core/model/cluster_status.h"
#include "core/model/monitor_times.h"
#include "core/model/record_view.h"
#include "core/model/view.h"

namespace mainstay::controller {

/// What `status` shows beside the CIB, and the daemon goes by.
struct ClusterInfo : model::ClusterStatus {
  int level = 0;                     ///< the cluster's protocol level
  bool may_restart = false;          ///< what runs here is left alone until a new mainstayd is back
  bool defers_messages = false;      ///< messages have arrived that are not in cib() yet
  std::vector<std::string> notices;  ///< full sentences: who leaves, what is not on disk
  model::PrivateAttributes dampened_attributes;     ///< values that the CIB does not have yet
  std::vector<fencing::Fencing> fencings;           ///< under way
  std::vector<fencing::PastFencing> past_fencings;  ///< the oldest first
};

/// What the checks of load balancers need beside the CIB. It costs little at any size.
struct LocalActivity {
  std::string node;
  bool is_synced = false;
  bool is_cut_off = false;  ///< corosync is gone, or delivers no messages
  bool has_quorum = false;
  cib::RunningActions running = {};
  cib::BrokenReplicas broken = {};
};

class Controller {
 public:
  /// `stored` is the CIB found on disk, or a new one. `instance_id` is unique to this process.
  /// Without `schedule`, the real scheduler plans. A lower `level` is that of an earlier release.
  /// `accepted`, `lineage` and `stored_level` were found with `stored`.
  Controller(model::Node self, cib::Document stored, const std::string& instance_id,
             Scheduler schedule = {}, int level = kLevel, const cib::Accepted& accepted = {},
             cib::Lineage lineage = {}, int stored_level = 0);
  Controller(Controller&&) noexcept;
  Controller& operator=(Controller&&) noexcept;
  ~Controller();

  /// The real scheduler plans from now on, and as DC this node sends the reason of each stop.
  void explain_with(Explainer explain);
  /// From now on, a CIB with more elements is scheduled by ComputePlan effects.
  void plan_in_background(std::size_t above_elements);
  /// If the cluster does not start at boot, a reboot cannot recover the only node.
  void set_starts_at_boot(bool starts);

  /// The whole behaviour. Effects are to be performed in their order. Equal histories give equal
  /// effects.
  std::vector<Effect> handle(const Event& event, Now now);

  /// For when it asks with Settled: what is known is kept in less memory; nothing else changes.
  void rest();

  const cib::Document& cib() const;
  ClusterInfo info() const;
  LocalActivity local_activity() const;
  model::RecordView record_view(const std::string& resource) const;
  /// Of this node's recurring operations.
  std::vector<model::MonitorTimes> monitor_times() const;
  /// False once a heartbeat (see Tick) has been on its way for so long that the other nodes may
  /// have formed a ring without this one. corosync's last report of quorum is void then.
  bool is_in_contact(TimePoint now, Duration patience) const;
  /// Whether a live migration may have brought a resource here that the executor does not know.
  bool expects_migration() const;
  /// Whether a change with that key (ChangeCib::once) was applied lately, through any node.
  bool has_done(const std::string& once) const;

  /// Checks the invariants of all parts. Call it between events.
  void check(Invariants& invariants);

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace mainstay::controller
