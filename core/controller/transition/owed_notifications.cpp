// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/owed_notifications.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/base/words.h"

namespace mainstay::controller {
namespace {

/// The recipient, and the resources whose actions the notification reports.
std::set<std::string> resources_of(const DispatchedAction& notification) {
  std::set<std::string> names{without_number(notification.resource)};
  const std::string list = formatted("notify_{}_resource", notified_task(notification).name());
  for (std::string_view rest = meta_of(notification, list.c_str()); !rest.empty();) {
    names.insert(without_number(take_until(rest, ' ')));
  }
  return names;
}

std::string phase_of(const DispatchedAction& notification) {
  return formatted("{}-{}", meta_of(notification, "notify_type"),
                   meta_of(notification, "notify_operation"));
}

}  // namespace

void OwedNotifications::add(const std::vector<DispatchedAction>& notifications) {
  std::set<std::string> known;
  for (const DispatchedAction& owed : notifications.empty() ? notifications : all_) {
    known.insert(owed.key);
  }
  std::ranges::copy_if(notifications, std::back_inserter(all_),
                       [&](const DispatchedAction& each) { return !known.contains(each.key); });
}

void OwedNotifications::note_sent(const std::string& key) {
  std::erase_if(all_, [&](const DispatchedAction& owed) { return owed.key == key; });
}

std::vector<DispatchedAction> OwedNotifications::due(
    const InFlight& in_flight,
    const std::function<bool(const DispatchedAction&)>& is_excluded) const {
  std::vector<DispatchedAction> found;
  if (std::ranges::all_of(all_, is_excluded)) {
    return found;
  }
  // By resource: the only phase that may be sent. It is empty during an action.
  std::map<std::string, std::string> phases;
  for (const auto& [key, action] : in_flight) {
    if (is_orderable(action.task)) {
      phases[without_number(action.resource)];
    }
  }
  for (const DispatchedAction& notification : all_) {
    const std::string phase = phase_of(notification);
    bool is_due = !is_excluded(notification);
    for (const std::string& resource : resources_of(notification)) {
      is_due = phases.try_emplace(resource, phase).first->second == phase && is_due;
    }
    if (is_due) {
      found.push_back(notification);
    }
  }
  return found;
}

}  // namespace mainstay::controller
