// SPDX-License-Identifier: Apache-2.0
// Where commands read and change the CIB: the running cluster, or the file given with -f.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/base/clock.h"
#include "core/cib/document.h"
#include "core/cib_edit/snapshot.h"
#include "core/client/conditional_change.h"
#include "core/ipc/protocol.h"

namespace mainstay::cib {
struct User;
}

namespace mainstay::cli {

using cib_edit::Snapshot;

class CibAccess {
 public:
  /// How a file is written: as a new one, or into the old one, which clients of Pacemaker keep
  /// open.
  enum class Writing { anew, in_place };

  /// A non-empty `file` stands for the cluster.
  CibAccess(std::string socket_path, std::string file, Writing writing = Writing::anew)
      : socket_(std::move(socket_path)), file_(std::move(file)), writing_(writing) {}

  static constexpr const char* kClient = "mainstay";

  /// If set, a file that is missing or empty is read as an empty CIB.
  bool may_begin_file = false;

  /// If set, an edit must not introduce a dangerous setting. A whole configuration still may.
  bool refuses_dangers = false;

  /// If set, the ACLs of this user also restrict reads and changes (acting_user.h).
  std::string on_behalf_of;

  /// See ipc::QueryStatus::accepts_last_known. A change is never built from such a snapshot.
  bool accepts_last_known = false;

  bool is_file() const { return !file_.empty(); }
  /// Of the cluster: while its node is joining, this waits for some seconds.
  /// Only a snapshot with the default `query` may be used for a change.
  Result<Snapshot> load(const ipc::QueryStatus& query = {}) const;
  /// The current state.
  Result<Snapshot> load_now(const ipc::QueryStatus& query = {}) const;
  /// The only way to send edits. Applies the change that `build` makes from `read`, on the
  /// condition that the configuration is still the one that was read. If another change came first,
  /// reads again and rebuilds, after a short random pause. Returns the change that was applied.
  /// `once`: as in ipc::ChangeCib; ignored for a file. Errors: those of `build`, of
  /// check_assignments(), of check_instance_limits() and of the daemon; Errc::conflict after
  /// kMaxChangeAttempts lost races.
  Result<CibChange> change(const Snapshot& read, const ChangeBuilder& build,
                           const std::string& once = {}) const;
  /// The same, starting from the current CIB.
  Result<CibChange> change(const ChangeBuilder& build) const;
  /// Records the key of a command that is complete and has no edits to carry it.
  Status record_done(const std::string& once) const;
  /// Whether a change with that key was applied.
  Result<bool> has_done(const std::string& once) const;
  /// Replaces the configuration. Errors: those of parse_replacement() and check_instance_limits();
  /// Errc::conflict if the cluster's configuration is newer than the version in `xml`.
  Status replace(const std::string& xml) const;
  /// The same, however old `replacement` is.
  Status overwrite(cib::Document replacement) const;
  /// Of the configuration and of attributes of nodes, by a patch in Pacemaker's form
  /// (core/cib/patch.h).
  Status patch(const std::string& diff) const;
  /// A transient attribute of a node of the cluster or the file; empty: of this one.
  Status set_attribute(const std::string& node, const model::AttributeUpdate& update) const;
  /// Returns when the operation has succeeded or failed.
  Status fence(const ipc::FenceNode& request) const;
  Status confirm_fenced(const std::string& node, const char* client = kClient) const;
  /// Clears the fencing history of a node, or of all nodes if `node` is empty.
  Status forget_fencings(const std::string& node) const;
  /// How long the monitors of this node take.
  Result<std::vector<model::MonitorTimes>> monitor_times() const;
  /// Returns when no action is planned or in flight. The text lists the blocked actions.
  Result<std::string> await_idle(std::optional<Duration> timeout, int interrupt = -1) const;

 private:
  Result<Snapshot> load_whole(ipc::QueryStatus query = {}) const;
  Result<Snapshot> whole_of(const Snapshot& readable) const;
  Status check_acls(
      const std::function<Status(const cib::Document&, const cib::User&)>& is_allowed) const;
  Status check_replacement_acls(const std::string& xml) const;
  Result<ipc::Reply> ask(const ipc::Request& request, std::optional<Duration> timeout = {},
                         int interrupt = -1) const;
  Status send_request(const ipc::Request& request) const;
  Status set_transient_attributes(const cib::Document& before, const cib::Document& after) const;
  Status retry_if_overtaken(const Snapshot& read,
                            const std::function<Status(const Snapshot&)>& attempt) const;
  Status apply(const Snapshot& read, CibChange& change, const std::string& once) const;
  Status send_edits(const Snapshot& read, const cib::Change& edits, const std::string& once) const;
  Status replace_with(const Snapshot& read, const cib::Document& replacement) const;
  Status apply_patch(const Snapshot& read, cib::Document result) const;
  Status raise_version(const cib::Version& target) const;
  Status write(const std::string& xml) const;

  std::string socket_;
  std::string file_;
  Writing writing_;
};

/// For a check or a plan that is based on `at`. Prints a warning if ACLs hide a part of the CIB.
void warn_if_partial(const Snapshot& at);

/// This process's user, as the CIB's update-user.
std::string user_name();
std::string host_name();

/// Whether a partition with quorum has applied a change of this process, but has not stored it on
/// enough disks. The command continues, because its later steps may have to undo the earlier ones.
bool& has_undurable_change();

}  // namespace mainstay::cli
