// SPDX-License-Identifier: Apache-2.0
// What a node keeps outside its processes. All other state is rebuilt: from the other members, or
// by probes.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/files.h"

namespace mainstay {

/// What must survive a restart of the daemon, and must not survive a reboot: it describes the
/// processes and the membership of this boot. It is in memory, so no write waits for a disk.
struct RestartState {
  /// `record_name` differs between mainstayd and mainstay-remoted.
  RestartState(const std::string& run_dir, const std::string& record_name)
      : record(run_dir + "/" + record_name),
        last_feed(run_dir + "/had-quorum"),
        started(run_dir + "/started"),
        processes(run_dir + "/processes"),
        actions(run_dir + "/actions"),
        start_by_hand(run_dir + "/start-by-hand") {}

  std::string record;     ///< transient attributes and fenced nodes; see controller::RestartRecord
  std::string last_feed;  ///< of the watchdog, with quorum; other nodes count on its deadline
  // These directories have one record for each resource.
  std::string started;    ///< the evidence that it may be active, and its start parameters
  std::string processes;  ///< the daemons that its script has started
  std::string actions;    ///< the action that runs; a symbolic link, which takes one system call
  std::string start_by_hand;  ///< an empty file that lifts the guard of its unit
};

/// One file of the RestartState. Only one process may write it.
class RestartFile {
 public:
  /// `limit`: the largest size that is read.
  RestartFile(Files& files, std::string path, std::size_t limit)
      : files_(files), path_(std::move(path)), limit_(limit) {}

  const std::string& path() const { return path_; }
  std::optional<FileStatus> status() const { return files_.status(path_); }
  Result<std::string> read() const { return files_.read(path_, limit_); }
  void remove() const { files_.remove(path_); }

  /// The next daemon reads the old text or the new one. After an error, the old text remains: it is
  /// better evidence than none.
  Status save(std::string_view text) const { return files_.replace_unsynced(path_, text); }
  /// The same for a record that would do harm if it were outdated. An error removes it.
  Status save_or_remove(std::string_view text) const {
    Status saved = save(text);
    if (!saved) {
      remove();
    }
    return saved;
  }
  /// For a short text that changes often. A crash may leave the file empty, but never missing.
  Status save_in_place(std::string_view text) const { return files_.overwrite(path_, text); }

 private:
  Files& files_;
  std::string path_;
  std::size_t limit_;
};

/// What must survive a reboot and a power cut. Each file is written as Files::replace() does it.
struct RebootState {
  /// The configuration, and which version was accepted. `state-dir` moves it. See core/cib_store.
  static constexpr const char* kCib = "/var/lib/mainstay/cib/cib.xml";
  /// Only root writes and reads it. The API server checks no host key itself.
  static constexpr const char* kKnownHosts = "/var/lib/mainstay/known-hosts";
  static constexpr const char* kRecoverySites = "/var/lib/mainstay/disaster-recovery";
  /// Exists while a command that changes whole nodes is unfinished. orders.sh writes it.
  static constexpr const char* kProcedureRecord = "/var/lib/mainstay/unfinished-command";
  static constexpr const char* kHostKeyDirectory = "/var/lib/mainstay-gate";
  static constexpr const char* kSecretsDirectory = "/var/lib/pacemaker/lrm/secrets";
  static constexpr const char* kRemoteKey =
      "/etc/mainstay/remote.key";  ///< of a remote or guest node
  /// Not in /var, which may be unmounted while systemd runs its generators.
  static constexpr const char* kGuardedUnits = "/etc/mainstay/guarded-units";
  static constexpr const char* kCorosyncConf = "/etc/corosync/corosync.conf";
};

}  // namespace mainstay
