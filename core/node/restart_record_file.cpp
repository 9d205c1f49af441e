// SPDX-License-Identifier: Apache-2.0
#include "core/node/restart_record_file.h"

#include <utility>

#include "core/base/log.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/controller/wire/restart_record.h"

namespace mainstay::node {
namespace {

constexpr std::size_t kMaxRestartRecord = 256UL << 20U;

/// Empty if the old daemon has stopped its resources since, because it then left the cluster.
Result<std::string> record_from_cib(const RestartFile& file, const std::string& node,
                                    bool has_started) {
  const Result<std::string> text = file.read();
  const Result<cib::Document> saved =
      text ? cib::Document::parse(*text, file.path()) : text.error();
  if (!saved) {
    return saved.error();
  }
  if (!has_started && cib::may_run_resources(*saved, node)) {
    return std::string();
  }
  return encode(controller::RestartRecord{.attributes = cib::transient_attributes(*saved, node)});
}

}  // namespace

RestartRecordFile::RestartRecordFile(Files& files, const RestartState& state)
    : record_(files, state.record, kMaxRestartRecord),
      saved_cib_(files, state.upgrade_cib, cib::Document::kMaxBytes) {}

std::optional<controller::Restarted> RestartRecordFile::read() const {
  Result<std::string> record = record_.read();
  if (!record) {
    return std::nullopt;
  }
  return controller::Restarted{std::move(*record),
                               record_.status().value_or(FileStatus{}).modified};
}

void RestartRecordFile::save(const std::string& record) {
  if (const Status written = record_.save_or_remove(record); !written) {
    log(LogLevel::warning, "restart_record_failed",
        "cannot save transient node attributes; they may be lost if mainstayd restarts",
        {{"reason", written.error().context}});
  }
}

std::optional<controller::Restarted> RestartRecordFile::read_after_upgrade(const std::string& node,
                                                                           bool has_started) {
  const std::optional<FileStatus> saved = saved_cib_.status();
  if (!saved) {
    return read();
  }
  const Result<std::string> record = record_from_cib(saved_cib_, node, has_started);
  // This daemon may crash before it has joined and written its own record.
  if (const Status kept = record ? record_.save(*record) : record.error(); !kept) {
    log(LogLevel::warning, "upgrade_attributes_failed",
        "cannot take over the transient node attributes from the previous release",
        {{"reason", kept.error().context}});
  }
  saved_cib_.remove();
  return record ? std::optional(controller::Restarted{*record, saved->modified}) : std::nullopt;
}

}  // namespace mainstay::node
