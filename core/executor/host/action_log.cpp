// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/action_log.h"

#include <algorithm>
#include <utility>

#include "core/base/log.h"
#include "core/base/secrets.h"

namespace mainstay::executor::host {
namespace {

constexpr std::size_t kMaxLine = 4096;
/// Replacing a value such as the "5" of token_timeout would only garble the output.
constexpr std::size_t kShortestSecret = 4;

}  // namespace

ActionLog::ActionLog(const RunFrame& action, agent::LogSeverity kept)
    : resource_(action.resource), action_(action.action), secrets_(action.secrets), kept_(kept) {
  for (const auto& [name, value] : action.parameters) {
    if (value.size() >= kShortestSecret && holds_secret(name, value)) {
      secrets_.push_back(value);
    }
  }
  std::erase(secrets_, "");
  // One secret may contain another.
  std::ranges::sort(secrets_, std::greater(), &std::string::size);
}

std::string ActionLog::without_secrets(std::string text) const {
  const std::string_view stars = kHiddenSecret;
  for (const std::string& secret : secrets_) {
    for (std::size_t at = text.find(secret); at < kMaxLine;
         at = text.find(secret, at + stars.size())) {
      text.replace(at, secret.size(), stars);
    }
  }
  text.resize(std::min(text.size(), kMaxLine));
  return text;
}

agent::LogSink ActionLog::sink() {
  return [this](agent::LogSeverity severity, const std::string& text) {
    std::string line = without_secrets(text);
    log(static_cast<LogLevel>(severity), "agent_output", line,
        {{"resource", resource_}, {"action", action_}});
    if (severity <= kept_ && !line.empty()) {
      const std::lock_guard lock(mutex_);
      if (lines_.size() == kMaxReportLines) {
        lines_.erase(lines_.begin());
      }
      lines_.push_back(std::move(line));
    }
  };
}

std::vector<std::string> ActionLog::last_lines() {
  const std::lock_guard lock(mutex_);
  return lines_;
}

}  // namespace mainstay::executor::host
