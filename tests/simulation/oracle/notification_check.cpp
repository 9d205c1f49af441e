// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/notification_check.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/model/action_kinds.h"

namespace mainstay::simulation {

Check NotificationCheck::check(const Action& action, const model::ActionRequest& request) {
  Check check{.promise = "order", .resource = action.resource};
  if (action.notification == "pre-promote") {
    announced_[{action.node, action.instance}] = model::meta_of(request, "notify_promote_uname");
  } else if (const auto last = announced_.extract({action.node, action.instance});
             last && action.task == "promote" && model::meta_of(request, "notify") == "true" &&
             std::ranges::count(split(last.mapped()), node_name(action.node)) == 0) {
    check.defect = formatted("the {} was announced for {}", action.text(), last.mapped());
  }
  return check;
}

}  // namespace mainstay::simulation
