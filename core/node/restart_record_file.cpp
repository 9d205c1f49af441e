// SPDX-License-Identifier: Apache-2.0
#include "core/node/restart_record_file.h"

#include <utility>

#include "core/base/log.h"

namespace mainstay::node {
namespace {

constexpr std::size_t kMaxRestartRecord = 256UL << 20U;

}  // namespace

RestartRecordFile::RestartRecordFile(Files& files, const RestartState& state)
    : record_(files, state.record, kMaxRestartRecord) {}

std::optional<controller::Restarted> RestartRecordFile::read() const {
  Result<std::string> record = record_.read();
  if (!record) {
    return std::nullopt;
  }
  return controller::Restarted{std::move(*record)};
}

void RestartRecordFile::save(const std::string& record) {
  if (const Status written = record_.save_or_remove(record); !written) {
    log(LogLevel::warning, "restart_record_failed",
        "cannot save transient node attributes; they may be lost if mainstayd restarts",
        {{"reason", written.error().context}});
  }
}

}  // namespace mainstay::node
