// SPDX-License-Identifier: Apache-2.0
// Writes the configuration to this node's disk, and follows what the other members have stored.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/controller/context/context.h"
#include "core/controller/context/event.h"
#include "core/controller/storage/durability.h"

namespace mainstay::controller {

class ConfigurationStorage {
 public:
  /// The replica's configuration is on disk.
  explicit ConfigurationStorage(Context& node) : node_(node), on_disk_(current()) {}

  /// Begins a write if the disk lacks the configuration and no write is in progress.
  /// `is_suspended`: see StoreLost.
  void store(bool is_suspended);
  /// The cluster's configuration will name that file.
  void on(const DivergedCibSaved& saved) { saved_path_ = saved.path; }
  void on(const CibStored& event);
  /// For Timer::store.
  void retry() { writing_.reset(); }
  /// For Timer::store_watch.
  void watch_disks();
  /// This node has joined. It reports its disk if that has the cluster's configuration.
  void report_if_current();

  /// Another member's report.
  void note_report(std::uint32_t member, const Stored& report) { disks_.note(member, report); }
  void forget(std::uint32_t member) { disks_.forget(member); }
  void forget_all() { disks_.clear(); }
  /// Reports may have arrived.
  void review_lagging();

  /// Of the configuration with that version.
  Durability assess(const cib::Version& version) const;
  /// For `status`: other members whose last write has failed.
  std::vector<std::string> failures() const;
  /// For `status`: a failed write of this node, and slow writes.
  std::vector<std::string> delays() const;

  void check(Invariants& invariants) const;

 private:
  void publish_saved();
  struct Copy {
    std::string digest;
    cib::Accepted accepted;
    int level = 0;
    bool operator==(const Copy&) const = default;
  };
  /// It also lasts from a failure until the retry.
  struct Write {
    cib::Version version;
    Copy copy;
    std::string session;
  };

  Copy current() const;
  void report(Stored report);
  std::vector<std::string> lagging(const cib::Version& version) const;

  Context& node_;
  bool is_suspended_ = false;
  std::string saved_path_;
  Copy on_disk_;
  std::optional<Write> writing_;
  std::string not_stored_;  ///< why the last attempt failed
  Disks disks_;
  bool is_watching_ = false;          ///< Timer::store_watch is armed
  cib::Version watched_version_;      ///< the version that members should have stored by then
  std::vector<std::string> lagging_;  ///< members that were late when it last fired
};

}  // namespace mainstay::controller
