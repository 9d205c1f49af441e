// SPDX-License-Identifier: Apache-2.0
#include "core/node/restart_file.h"

#include <utility>

#include "core/base/log.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/controller/wire/restart_record.h"

namespace mainstay::node {
namespace {

constexpr std::size_t kMaxRestartRecord = 16UL << 20U;

/// Empty if the old daemon has stopped its resources since, because it then left the cluster.
Result<std::string> record_from_cib(Files& files, const std::string& path, const std::string& node,
                                    bool has_started) {
  const Result<std::string> text = files.read(path, cib::Document::kMaxBytes);
  const Result<cib::Document> saved = text ? cib::Document::parse(*text, path) : text.error();
  if (!saved) {
    return saved.error();
  }
  if (!has_started && cib::may_run_resources(*saved, node)) {
    return std::string();
  }
  return encode(controller::RestartRecord{.attributes = cib::transient_attributes(*saved, node)});
}

}  // namespace

std::optional<controller::Restarted> RestartFile::read() const {
  Result<std::string> record = files_.read(path_, kMaxRestartRecord);
  if (!record) {
    return std::nullopt;
  }
  return controller::Restarted{std::move(*record),
                               files_.status(path_).value_or(FileStatus{}).modified};
}

void RestartFile::save(const std::string& record) {
  if (const Status written = files_.replace_unsynced(path_, record); !written) {
    files_.remove(path_);
    log(LogLevel::warning, "restart_record_failed",
        "cannot save transient node attributes; they may be lost if mainstayd restarts",
        {{"reason", written.error().context}});
  }
}

std::optional<controller::Restarted> RestartFile::read_after_upgrade(const std::string& saved_cib,
                                                                     const std::string& node,
                                                                     bool has_started) {
  const std::optional<FileStatus> saved = files_.status(saved_cib);
  if (!saved) {
    return read();
  }
  const Result<std::string> record = record_from_cib(files_, saved_cib, node, has_started);
  // This daemon may crash before it has joined and written its own record.
  if (const Status kept = record ? files_.replace_unsynced(path_, *record) : record.error();
      !kept) {
    log(LogLevel::warning, "upgrade_attributes_failed",
        "cannot take over the transient node attributes from the previous release",
        {{"reason", kept.error().context}});
  }
  files_.remove(saved_cib);
  return record ? std::optional(controller::Restarted{*record, saved->modified}) : std::nullopt;
}

}  // namespace mainstay::node
