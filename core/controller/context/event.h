// SPDX-License-Identifier: Apache-2.0
// Everything that can happen to a controller.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/error.h"
#include "core/base/time.h"
#include "core/cib/access.h"
#include "core/cib/document.h"
#include "core/controller/wire/remote_messages.h"
#include "core/fencing/record.h"
#include "core/model/attribute.h"
#include "core/model/operation.h"
#include "core/model/view.h"

namespace mainstay::controller {

struct ViewChanged {
  model::View view;
};

/// The cluster engine is gone; the next ViewChanged begins a new history.
struct Disconnected {
  std::string reason;
  /// How long other hosts take to miss this one and to start what runs here.
  Duration until_missed{0};
};

/// This process was stalled for seconds, so the next messages may be outdated.
struct Resumed {};

/// Given before the first view if another mainstayd ran on this boot and did not leave the cluster.
/// `record`: its last SaveRestartRecord; empty if it could not write one.
struct Restarted {
  std::string record;
};

/// Given before the first view if no stored configuration was readable. This node then joins only a
/// cluster that has a configuration. It may have had the only other copy of an acknowledged change,
/// so it stores nothing and proves nothing until its partition has all changes.
struct StoreLost {};

/// The answer to SaveDivergedCib, if it has succeeded.
struct DivergedCibSaved {
  std::string path;
};

/// Given every few seconds, so that a corosync that delivers nothing is noticed.
struct Tick {};

/// An ordered message of a member of the last view, ourselves included.
struct MessageArrived {
  std::uint32_t from = 0;
  std::string payload;
};

/// The end of a RunAction effect.
struct OperationFinished {
  model::ActionOutcome outcome;
};

/// A watched resource may have changed: only a hint.
struct ResourceChanged {
  std::string resource;
};

/// The answer to ListStarted. It is also given before the first view.
struct StartedHere {
  std::vector<std::string> resources;
};

/// Agents may have been installed on this node, changed or removed.
struct AgentsChanged {};

/// An agent on this node sets one of its attributes.
struct AttributeSet {
  model::AttributeUpdate update;
};

struct TimerFired {
  std::uint64_t timer = 0;
};

/// The end of a ComputePlan effect.
struct PlanComputed {
  std::uint64_t number = 0;
};

/// The end of a StoreCib effect: everything up to `version` is on disk, or it failed.
struct CibStored {
  cib::Version version;
  std::optional<Error> error;
};

/// A client of the control socket. Each eventually gets exactly one Reply effect with its ID. The
/// permissions of `user` apply.
struct ChangeCib {
  std::uint64_t request = 0;
  cib::Change change;
  cib::Origin origin;
  cib::User user = {};
  std::string once = {};  ///< as EditCib's
};
struct ReplaceCib {
  std::uint64_t request = 0;
  std::string xml;
  cib::Origin origin;
  cib::User user = {};
};
/// A transient attribute of `node`, or of this node if that is empty. Replies when the update has
/// its place in the order. A dampened value is then still held back.
struct ChangeAttribute {
  std::uint64_t request = 0;
  std::string node;
  model::AttributeUpdate update;
  cib::User user = {};
};
/// Replies when nothing is planned or in flight any more, with what is blocked (if anything).
struct AwaitIdle {
  std::uint64_t request = 0;
};
/// Fences a node, whatever runs there. Replies when the fencing has succeeded or failed.
struct RequestFencing {
  std::uint64_t request = 0;
  std::string target;
  std::string action;  ///< reboot, off or on
  std::string client;
  cib::User user = {};
  fencing::Timing timing = {};
  bool allows_any_host = false;  ///< the target need not be a node
};
/// An administrator confirms that the node is powered off.
struct ConfirmFencing {
  std::uint64_t request = 0;
  std::string target;
  std::string client;
  cib::User user = {};
};
/// Clears the fencing history of a node, or of all if it is empty. The count of failures restarts.
struct ForgetFencings {
  std::uint64_t request = 0;
  std::string target;
  cib::User user = {};
};
/// A compare-and-set of a resource's record. The reply follows when the new value is durable, and
/// has its version. `is_takeover`: see core/records/README.md.
struct WriteRecord {
  std::uint64_t request = 0;
  std::string resource;
  std::string expected;  ///< see model::RecordView::version
  std::string value;
  bool is_takeover = false;
  cib::User user = {};
};

/// Given before the first view and before Restarted: the bytes of the last StoreRecords.
struct RecordsLoaded {
  std::string bytes;
};

/// The end of a StoreRecords effect.
struct RecordsStored {
  std::optional<Error> error;
};

/// An agent reads the record, so its monitor must run when what it has read changes.
struct RecordRead {
  std::string resource;
};

/// The client went away: forget its request.
struct ClientGone {
  std::uint64_t request = 0;
};

/// This node is to leave in order: its resources are stopped or moved, then Effect Left is given.
struct ShutdownRequested {};
/// The daemon is about to exit for a restart, so no result may wait for a batch.
struct HandingOver {};

/// A frame has arrived on a link (link_protocol.h).
struct LinkFrame {
  std::uint64_t link = 0;
  std::string frame;
  std::string identity = {};  ///< on a remote node: the node name whose key the peer has used
};
/// A link has ended, other than by CloseLink.
struct LinkClosed {
  std::uint64_t link = 0;
  LinkFault fault = LinkFault::closed;
  std::string reason = {};
};

using Event =
    std::variant<ViewChanged, Disconnected, Resumed, MessageArrived, OperationFinished,
                 ResourceChanged, StartedHere, AgentsChanged, AttributeSet, TimerFired, CibStored,
                 ChangeCib, ReplaceCib, ChangeAttribute, AwaitIdle, ClientGone, RequestFencing,
                 ConfirmFencing, ForgetFencings, ShutdownRequested, Restarted, StoreLost, Tick,
                 LinkFrame, LinkClosed, PlanComputed, HandingOver, DivergedCibSaved, WriteRecord,
                 RecordsLoaded, RecordsStored, RecordRead>;

}  // namespace mainstay::controller
