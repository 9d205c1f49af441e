// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/predecessor.h"

#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <utility>

#include "core/base/log.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cib/evidence.h"
#include "core/cib/history.h"
#include "core/controller/restart_record.h"

namespace mainstay::daemon {
namespace {

constexpr std::size_t kMaxRestartRecord = 16UL << 20U;

WallTime modification_time(const std::string& path) {
  struct stat file {};
  return WallTime(std::chrono::seconds(::stat(path.c_str(), &file) == 0 ? file.st_mtime : 0));
}

/// Empty if the old daemon has stopped its resources since, because it then left the cluster.
Result<std::string> record_from_cib(const std::string& path, const std::string& node,
                                    bool has_started) {
  const Result<std::string> text = read_file(path, cib::Document::kMaxBytes);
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

std::string restart_record_path(const std::string& run_dir) {
  return run_dir + "/restart-record";
}

bool expected_migration(const std::string& run_dir) {
  const Result<std::string> record = read_file(restart_record_path(run_dir), kMaxRestartRecord);
  return !controller::decode_restart_record(record.value_or("")).arriving.empty();
}

std::optional<controller::Restarted> read_predecessor(const std::string& run_dir,
                                                      const std::string& node, bool has_started) {
  const std::string path = restart_record_path(run_dir);
  Result<std::string> record = read_file(path, kMaxRestartRecord);
  WallTime saved = modification_time(path);
  if (const std::string upgrade = run_dir + "/upgrade-cib.xml";
      ::access(upgrade.c_str(), F_OK) == 0) {
    record = record_from_cib(upgrade, node, has_started);
    saved = modification_time(upgrade);
    // This daemon may crash before it has joined and written its own record.
    if (const Status kept = record ? write_runtime_file(path, *record) : record.error(); !kept) {
      log(LogLevel::warning, "upgrade_attributes_failed",
          "cannot take over the transient node attributes from the previous release",
          {{"reason", kept.error().context}});
    }
    ::unlink(upgrade.c_str());
  }
  // Earlier releases write no record, but their started resources show that they ran on this boot.
  if (record ? record->empty() : !has_started) {
    return std::nullopt;
  }
  return controller::Restarted{record.value_or(""), saved};
}

}  // namespace mainstay::daemon
