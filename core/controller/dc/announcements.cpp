// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/announcements.h"

#include <string>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

constexpr int kMaxTimes = 2;

/// These meta attributes list the planned actions and the roles of all instances.
std::uint64_t fingerprint_of(const model::GraphAction& action) {
  std::string text;
  for (const auto& [name, value] : action.meta) {
    if (name.starts_with("notify_")) {
      text += formatted("\n{}={}", name, value);
    }
  }
  return fingerprint(text);
}

std::string name_of(const model::GraphAction& action) {
  return formatted("{} {} {}", action.resource, action.node, notified_task(action).name());
}

}  // namespace

void Announcements::note(const model::GraphAction& action) {
  if (is_notification(action, "pre")) {
    Sent& sent = sent_[name_of(action)];
    const std::uint64_t print = fingerprint_of(action);
    sent = {print, sent.fingerprint == print ? sent.times + 1 : 1};
  } else if (changes_state(action.task) && meta_of(action, "notify") == "true") {
    sent_.clear();  // If the action fails, its repetition is announced again.
  }
}

void Announcements::skip_repeated(Transition& transition) const {
  const auto is_repeated = [this](const model::GraphAction& action) {
    const auto sent = is_notification(action, "pre") ? sent_.find(name_of(action)) : sent_.end();
    return sent != sent_.end() && sent->second.times >= kMaxTimes &&
           sent->second.fingerprint == fingerprint_of(action);
  };
  for (const std::size_t index :
       sent_.empty() ? planner::Indices() : transition.ready(is_repeated)) {
    transition.skip(index);
  }
}

}  // namespace mainstay::controller
