// SPDX-License-Identifier: Apache-2.0
#include "core/controller/dc/announcements.h"

#include <string>
#include <utility>

#include "core/base/format.h"

namespace mainstay::controller {
namespace {

/// These meta attributes list the planned actions and the roles of all instances.
std::uint64_t fingerprint_of(const model::GraphAction& action) {
  std::string text = formatted("{} {}", action.resource, action.node);
  for (const auto& [name, value] : action.meta) {
    if (name.starts_with("notify_")) {
      text += formatted("\n{}={}", name, value);
    }
  }
  return fingerprint(text);
}

bool is_announcement(const model::GraphAction& action) {
  return is_notification(action, "pre");
}

}  // namespace

void Announcements::note(const model::GraphAction& action) {
  if (is_announcement(action)) {
    sent_.insert(fingerprint_of(action));
  } else if (const auto notify = action.meta.find("notify"); changes_state(action.task) &&
                                                             notify != action.meta.end() &&
                                                             notify->second == "true") {
    sent_.clear();  // If the action fails, its repetition is announced again.
  }
}

void Announcements::skip_repeated(Transition& transition) {
  if (sent_.empty()) {
    return;
  }
  const std::set<std::uint64_t> earlier = std::exchange(sent_, {});
  for (const std::size_t index : transition.select(is_announcement)) {
    const std::uint64_t print = fingerprint_of(transition.graph().actions[index]);
    if (earlier.contains(print)) {
      sent_.insert(print);
      transition.skip(index);
    }
  }
}

}  // namespace mainstay::controller
