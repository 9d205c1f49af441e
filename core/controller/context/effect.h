// SPDX-License-Identifier: Apache-2.0
// The effects that a controller requests from its node.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>

#include "core/base/error.h"
#include "core/base/log.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib/value_changes.h"
#include "core/model/cluster_event.h"
#include "core/model/managed_unit.h"
#include "core/model/observation.h"
#include "core/model/operation.h"

namespace mainstay::controller {

/// Send to every member, in order, ourselves included. At most membership::kMaxPayload bytes.
struct Broadcast {
  std::string payload;
};

struct RunAction {
  model::ActionRequest request;
};

/// Drop a RunAction that has not begun, or end the fence agent that runs for it.
struct CancelAction {
  std::uint64_t call_id = 0;
};

/// The cluster has no result of any earlier RunAction, and receives none of those that still run.
struct AbandonActions {};

/// The resource has no recurring monitor any more: its changes are of no interest.
struct EndWatch {
  std::string resource;
};

/// The names of all that was started here and not stopped are wanted, in a StartedHere.
struct ListStarted {};

/// A TimerFired with this id is wanted at `due`. Arming an armed id moves it.
struct ArmTimer {
  std::uint64_t timer = 0;
  TimePoint due;
};
struct CancelTimer {
  std::uint64_t timer = 0;
};

/// Write the configuration to disk, atomically; answer with CibStored. A newer StoreCib may
/// overtake an older one.
struct StoreCib {
  cib::Version version;
  std::string text;
  std::string digest;
};

/// Write the records of resources to disk; answer with RecordsStored.
struct StoreRecords {
  std::string bytes;
};

/// Keep a configuration that lost against another after a partition, beside the live one.
struct SaveDivergedCib {
  std::string text;
  std::string why;
};

/// Keep these bytes until the next reboot, for the next mainstayd's Restarted event. Empty: this
/// node has left the cluster, and the next mainstayd gets no such event.
struct SaveRestartRecord {
  std::string record;
};

/// The answer to a client's request.
struct Reply {
  std::uint64_t request = 0;
  std::optional<Error> error;
  std::string detail;  ///< on success: the new version, or what is blocked
};

/// Nothing is under way in the cluster: a time for housekeeping, and for Controller::rest().
struct Settled {};

/// This node has nothing left to do in the cluster: leave the group and end.
struct Left {
  bool was_fenced = false;  ///< the host must also leave corosync's ring, where it has a vote
  /// No partition relies on this node's watchdog, so it may be stopped although resources run.
  bool watchdog_withdrawn = false;
};

/// Resets this machine immediately, without stopping anything, because other nodes run its
/// resources. If that is impossible, the following effects apply.
struct ResetHost {};

/// The state of this node in one line, for the service manager.
struct SetServiceStatus {
  std::string text;
};

/// For alerts and metrics. All members publish all events, except those of attributes.
struct PublishEvent {
  model::ClusterEvent event;
  bool calls = true;  ///< whether this node calls alert agents for it
};

/// For the history that every member keeps.
struct Observed {
  model::observed::Observation what;
  std::uint64_t position = 0;  ///< Replica::position()
};

/// For the audit log: what a client's request has changed. It precedes the Reply.
struct ValuesChanged {
  std::uint64_t request = 0;
  std::vector<cib::ValueChange> changes;
};

/// Call `compute` outside the event loop, then report PlanComputed. The function shares no data
/// with the controller until then. A newer ComputePlan replaces one that has not begun.
struct ComputePlan {
  std::uint64_t number = 0;
  std::function<void()> compute;
};

/// A log line, which the daemon writes.
struct Log {
  LogLevel level = LogLevel::info;
  const char* event = "";
  std::string message;
  LogFields fields;
};

/// Connects to a remote node. Frames may be sent immediately. A failure is reported by LinkClosed.
/// All units that only the cluster may start on this node.
struct GuardUnits {
  model::ManagedUnits units;
};

struct OpenLink {
  std::uint64_t link = 0;
  std::string node;
  std::string address;
  std::string port;
  std::string key_host;  ///< of a bundle replica: the node from whose key its key is derived
};
struct SendOnLink {
  std::uint64_t link = 0;
  std::string frame;
};
/// Frames that were sent before are still delivered, if the peer reads them in time.
struct CloseLink {
  std::uint64_t link = 0;
};
/// Sends a heartbeat on every link. The watchdogs of remote nodes depend on it.
struct BeatLinks {};
/// A link::Relay has arrived in the session of `node`.
struct Relayed {
  std::uint64_t link = 0;
  std::string node;
  std::uint64_t id = 0;
  std::string body;
};

using Effect = std::variant<Broadcast, RunAction, CancelAction, AbandonActions, EndWatch,
                            ListStarted, ArmTimer, CancelTimer, StoreCib, SaveDivergedCib, Reply,
                            Settled, Left, ResetHost, SetServiceStatus, PublishEvent, Log,
                            SaveRestartRecord, Observed, ValuesChanged, OpenLink, SendOnLink,
                            CloseLink, BeatLinks, Relayed, ComputePlan, StoreRecords, GuardUnits>;

}  // namespace mainstay::controller
