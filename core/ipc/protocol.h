// SPDX-License-Identifier: Apache-2.0
// The protocol of the control socket between `mainstay` and `mainstayd`: one JSON document per
// frame, a frame being a 4-byte big-endian length and that many bytes.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/cib/document.h"
#include "core/fencing/record.h"
#include "core/model/attribute.h"
#include "core/model/cluster_status.h"
#include "core/model/monitor_times.h"
#include "core/model/record_view.h"
#include "core/model/view.h"

namespace mainstay::ipc {

inline constexpr const char* kDefaultSocket = "/run/mainstay/mainstayd.sock";
inline constexpr std::size_t kMaxFrame = 320UL << 20U;

/// The CIB and ClusterStatus. The reply may contain more than `scope`, because ACLs can only be
/// applied to the whole CIB.
struct QueryStatus {
  enum class Scope {
    everything,
    all_attributes,   ///< cluster options and the attributes of all nodes
    node_attributes,  ///< cluster options and the attributes of `node`
    membership,       ///< an empty CIB and no private attributes
  };
  Scope scope = Scope::everything;
  std::string node = {};  ///< empty: the local node
  /// A remote node whose cluster does not respond may reply with the state of their last contact.
  bool accepts_last_known = false;
};
/// How long this node's monitors take.
struct QueryTimes {};
/// The counters of mainstayd since its start. The reply's detail is in Prometheus' text format.
struct QueryCounters {};
/// The state of a resource on this node, for a load balancer. The reply's detail is that of
/// metrics::serving_text(). Errc::not_found if there is no such resource.
struct QueryRole {
  std::string resource;
};
/// For the agent of a resource. Users other than root receive only the obstacle and the limitation.
struct QueryRecord {
  std::string resource;
};

/// A compare-and-set, for root. The reply follows when the value is durable, and its detail is the
/// new version. Errc::conflict: the record does not have the version `expected`. After any error,
/// the write may or may not take effect.
struct WriteRecord {
  std::string resource;
  std::string expected;
  std::string value;
  bool is_takeover = false;  ///< see core/records/README.md
};

/// Edits to the CIB, acknowledged when they are applied and on disk.
struct ChangeCib {
  cib::Change change;
  cib::Origin origin;
  /// Of one user's changes with one such key only the first is applied, whichever nodes they come
  /// through; all are acknowledged. At most kMaxKeySize bytes.
  std::string once = {};
};
inline constexpr std::size_t kMaxKeySize = 256;
/// Whether the user's change with that key was applied. Its detail: "yes", or empty.
struct QueryDone {
  std::string once;
};
struct ReplaceCib {
  std::string xml;
  cib::Origin origin;
};
/// A transient attribute of `node`, or of the daemon's node if that is empty. The reply follows
/// when it is in the CIB, or immediately if it is dampened.
struct ChangeAttribute {
  std::string node;
  model::AttributeUpdate update;
};
/// Answered when nothing is planned or in flight any more.
struct AwaitIdle {};
/// The reply follows as soon as the result of QueryStatus differs from `seen`, the detail of the
/// last AwaitChange. If `seen` is empty, it follows immediately. For live displays.
struct AwaitChange {
  std::string seen;
};
/// Switches a node off, or off and on ("reboot"), whatever runs there. Answered when it is done or
/// has failed. The error is std::errc::no_such_device if no device was usable for the node.
struct FenceNode {
  std::string node;
  std::string action;
  std::string client;
  fencing::Timing timing = {};
  bool allows_any_host = false;  ///< `node` may be a host outside the cluster
};
/// An administrator has powered off the node.
struct ConfirmFenced {
  std::string node;
  std::string client;
};
/// Clears the fencing history of a node, or of all if it is empty.
struct ForgetFencings {
  std::string node;
};
/// Lasts from its reply until the connection closes, so it ends with the client's process.
struct Hold {
  enum class Kind : std::uint8_t {
    /// A turn in the resource's queue on this node. No other action of it runs meanwhile. For root.
    resource,
    /// All nodes can see in kProceduresAttribute that a command of this name is running.
    procedure,
  };
  Kind kind = Kind::resource;
  std::string name;
  Duration limit{0};        ///< of a turn: it ends after this time at the latest
  std::string action = {};  ///< of a turn, for the audit log
};
/// A private attribute: the names of the node's running procedures, separated by blanks.
inline constexpr const char* kProceduresAttribute = "#mainstay-procedures";

using Request =
    std::variant<QueryStatus, QueryTimes, QueryCounters, QueryDone, ChangeCib, ReplaceCib,
                 ChangeAttribute, AwaitIdle, AwaitChange, FenceNode, ConfirmFenced, ForgetFencings,
                 Hold, QueryRole, QueryRecord, WriteRecord>;

struct ClusterStatus : model::ClusterStatus {
  std::string membership;  ///< "corosync" or "standalone"
  /// For the administrator: agents that run as scripts, a damaged CIB that was replaced, …
  std::vector<std::string> notices;
  std::string daemon_version;
  std::vector<fencing::Fencing> fencings;           ///< under way
  std::vector<fencing::PastFencing> past_fencings;  ///< the oldest first
  bool is_last_known = false;                       ///< see QueryStatus::accepts_last_known
};

struct Reply {
  std::optional<Error> error = {};
  std::string detail = {};
  std::optional<ClusterStatus> status = {};      ///< QueryStatus only
  std::string cib = {};                          ///< QueryStatus only: compact text
  std::vector<model::MonitorTimes> times = {};   ///< QueryTimes only
  std::optional<model::RecordView> record = {};  ///< QueryRecord only
  /// The CIB follows the JSON document and a newline. JSON escaping would take longer than parsing
  /// it.
  bool is_cib_raw = false;
};

/// decode_audited_request() reads it (audited_command.h).
std::string encode(const Request& request);
std::string encode(const Reply& reply);
Result<Reply> decode_reply(std::string json);
/// frame(encode(reply)) in two parts, so that a large CIB is not copied.
std::array<std::string, 2> framed_parts(Reply reply);

/// Prefixes the frame's length.
std::string frame(std::string_view body);
inline constexpr std::size_t kFrameHeaderSize = 4;
/// The length of the body that follows that header.
std::size_t frame_length(std::string_view header);

}  // namespace mainstay::ipc
