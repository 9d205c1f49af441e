// SPDX-License-Identifier: Apache-2.0
#include "core/controller/storage/configuration_storage.h"

#include <utility>

#include "core/base/format.h"
#include "core/cib/accepted.h"
#include "core/cib/saved_configurations.h"
#include "core/cib/stored_level.h"

namespace mainstay::controller {
namespace {

constexpr Duration kStoreRetry{10'000};
constexpr Duration kSlowDisk{5'000};
/// The node that has sent a change answers its client, so no other node needs its report soon.
constexpr Duration kAuthorsDelay{100};

}  // namespace

ConfigurationStorage::Copy ConfigurationStorage::current() const {
  const Configurations& configurations = node_.replica().configurations();
  return {configurations.digest(), configurations.accepted(),
          node_.supports(Feature::rising_level) ? node_.replica().level() : 0};
}

/// Nothing is written while it is open whose state is the cluster's, and whether that has quorum.
void ConfigurationStorage::store(bool is_suspended) {
  is_suspended_ = is_suspended;
  publish_saved();
  if (is_suspended || !node_.is<InCluster>() || !node_.synced() ||
      node_.nodes().quorum_info().dc == 0 || writing_ || current() == on_disk_) {
    return;
  }
  const auto& [version, copy, session] =
      writing_.emplace(Write{node_.cib().version(), current(), node_.session()});
  const std::string text =
      cib::with_lineage(cib::with_level(node_.cib().configuration_text(), copy.level),
                        node_.replica().configurations().lineage());
  node_.emit(StoreCib{version, cib::with_accepted(text, copy.accepted), copy.digest});
  if (!std::exchange(is_watching_, true)) {
    watched_version_ = version;
    node_.arm(Timer::store_watch, kSlowDisk);
  }
}

void ConfigurationStorage::publish_saved() {
  if (!saved_path_.empty() && node_.is<InCluster>() && node_.synced()) {
    node_.send_edit(cib::record_saved_configuration(node_.cib(), node_.self().name,
                                                    std::exchange(saved_path_, {})));
  }
}

void ConfigurationStorage::check(Invariants& invariants) const {
  const bool may_store =
      node_.is<InCluster>() && node_.synced() && node_.nodes().quorum_info().dc != 0;
  invariants.require(!may_store || writing_ || is_suspended_ || current() == on_disk_,
                     "the cluster's configuration is on disk, or is being written");
  invariants.require(!writing_ || writing_->session != node_.session() || !node_.synced() ||
                         writing_->version.admin_epoch < node_.cib().version().admin_epoch ||
                         writing_->version.epoch <= node_.cib().version().epoch,
                     "no write is newer than the configuration");
}

void ConfigurationStorage::on(const CibStored& event) {
  if (!writing_ || event.version < writing_->version) {
    return;
  }
  const Write write = *std::exchange(writing_, std::nullopt);
  // After a join round, the write may be that of a configuration that lost.
  const bool is_current = node_.synced() && write.session == node_.session();
  on_disk_ = is_current && !event.error ? write.copy : Copy{};
  if (!is_current) {
    return;
  }
  not_stored_ = event.error ? event.error->context : "";
  report({.version = write.version, .ring = write.copy.accepted.ring, .error = not_stored_});
  if (event.error) {
    node_.note(LogLevel::error, "store_failed", "cannot write the configuration to disk; retrying",
               {{"reason", not_stored_}});
    writing_ = write;  // nothing else is written until the retry
    node_.arm(Timer::store, kStoreRetry);
  }
}

void ConfigurationStorage::report_if_current() {
  if (current().digest == on_disk_.digest && !writing_) {
    report({.version = node_.cib().version(), .ring = on_disk_.accepted.ring});
  }
}

void ConfigurationStorage::report(Stored report) {
  disks_.note(node_.self().id, report);
  if (node_.view().members.size() > 1) {
    const bool is_author = node_.replica().configurations().last_author() == node_.session();
    node_.send_within(std::move(report), is_author ? kAuthorsDelay : Duration{0});
  }
}

/// Names the members that have not stored a configuration some seconds after this node began to.
void ConfigurationStorage::watch_disks() {
  if (!node_.is<InCluster>()) {
    is_watching_ = false;
    lagging_.clear();
    return;
  }
  std::vector<std::string> late = lagging(watched_version_);
  if (!late.empty() && late != lagging_) {
    node_.note(LogLevel::warning, "store_lagging",
               "waiting for nodes to write the configuration to disk",
               {{"nodes", join(late, " ")}});
  }
  lagging_ = std::move(late);
  const cib::Version version = node_.cib().version();
  if (lagging_.empty()) {
    watched_version_ = version;
  }
  is_watching_ = !lagging(version).empty();
  if (is_watching_) {
    node_.arm(Timer::store_watch, kSlowDisk);
  }
}

std::vector<std::string> ConfigurationStorage::lagging(const cib::Version& version) const {
  return disks_.lagging(version, node_.replica());
}

void ConfigurationStorage::review_lagging() {
  if (!lagging_.empty()) {
    lagging_ = lagging(watched_version_);
  }
}

Durability ConfigurationStorage::assess(const cib::Version& version) const {
  return node_.synced() ? disks_.assess(version, node_.self().id, node_.view(), node_.replica())
                        : Durability{.reason = "the nodes have not finished joining"};
}

std::vector<std::string> ConfigurationStorage::failures() const {
  return disks_.failures(node_.self().id, node_.replica());
}

std::vector<std::string> ConfigurationStorage::delays() const {
  std::vector<std::string> notices;
  if (!not_stored_.empty()) {
    notices.push_back("this node cannot write the configuration to disk and is retrying: " +
                      not_stored_);
  }
  if (!lagging_.empty()) {
    notices.push_back("waiting for " + join(lagging_, ", ") +
                      " to write the configuration to disk");
  }
  return notices;
}

}  // namespace mainstay::controller
