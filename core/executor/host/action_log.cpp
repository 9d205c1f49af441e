// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/action_log.h"

#include <algorithm>
#include <utility>

#include "core/base/harmless_values.h"
#include "core/base/log.h"
#include "core/base/secrets.h"

namespace mainstay::executor::host {
namespace {

constexpr std::size_t kMaxLine = 4096;
/// Replacing a value such as the "5" of token_timeout would only garble the output.
constexpr std::size_t kShortestSecret = 4;
/// For a parameter that is only not known to be harmless. A shorter value is often an ordinary
/// word.
constexpr std::size_t kShortestUnknown = 8;

}  // namespace

ActionLog::ActionLog(const agent::AgentCall& call, std::vector<std::string> secrets,
                     agent::LogSeverity kept)
    : call_(call), secrets_(std::move(secrets)), kept_(kept) {}

std::vector<std::string_view> ActionLog::longest_secrets_first() const {
  std::vector<std::string_view> secrets(secrets_.begin(), secrets_.end());
  for (const auto& [name, value] : call_.parameters) {
    if (value.size() >= kShortestUnknown
            ? !is_harmless(name, value)
            : value.size() >= kShortestSecret && holds_secret(name, value)) {
      secrets.emplace_back(value);
    }
  }
  std::erase(secrets, "");
  // One secret may contain another.
  std::ranges::sort(secrets, std::greater(), &std::string_view::size);
  return secrets;
}

std::string ActionLog::without_secrets(std::string text) const {
  const std::string_view stars = kHiddenSecret;
  for (const std::string_view secret : longest_secrets_first()) {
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
        {{"resource", call_.resource}, {"action", call_.action}});
    if (severity <= kept_ && !line.empty()) {
      const std::lock_guard lock(mutex_);
      if (lines_.size() == kMaxReportLines) {
        lines_.erase(lines_.begin());
      }
      lines_.push_back(std::move(line));
    }
  };
}

void ActionLog::set_detail(std::string_view name, std::string_view value) {
  const std::string text =
      name == agent::kDetailFitness ? std::string(value) : without_secrets(std::string(value));
  const std::lock_guard lock(mutex_);
  details_.set(name, text);
}

std::vector<std::string> ActionLog::details() {
  static_assert(model::AgentDetails::kMaxValues + 2 <= kMaxReportLines);
  const std::lock_guard lock(mutex_);
  return details_.lines();
}

std::vector<std::string> ActionLog::last_lines() {
  const std::lock_guard lock(mutex_);
  return lines_;
}

}  // namespace mainstay::executor::host
