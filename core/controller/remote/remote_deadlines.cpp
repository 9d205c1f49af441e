// SPDX-License-Identifier: Apache-2.0
#include "core/controller/remote/remote_deadlines.h"

#include "core/controller/remote/remote_policy.h"

namespace mainstay::controller {

void RemoteDeadlines::review(const std::string& name, bool is_dc, bool controls) {
  const RemoteNode* remote = node_.remotes().find(name);
  const bool is_searched = is_dc && remote != nullptr && remote->is<remote_state::Searching>();
  const std::optional<Duration> timeout =
      is_searched ? search_timeout(node_.replica(), name, controls) : std::nullopt;
  uncertain_.erase(name);
  if (!is_searched || !timeout) {
    searches_.erase(name);
    return;
  }
  if (std::get<remote_state::Searching>(remote->state).is_uncertain &&
      !node_.remotes().can_become_absent(name) && node_.settings().cluster().fencing_enabled) {
    uncertain_.insert(name);
  }
  Search& search = searches_[name];
  if (search.round != remote->round) {
    search = {.round = remote->round, .began = node_.now().steady};
  }
  search.due = search.began + *timeout;
  arm(*search.due);
}

void RemoteDeadlines::arm(TimePoint due) {
  if (!armed_ || due < *armed_) {
    armed_ = due;
    node_.emit(ArmTimer{remote_deadline, due});
  }
}

void RemoteDeadlines::expire() {
  armed_.reset();
  for (auto& [name, search] : searches_) {
    if (search.due && *search.due <= node_.now().steady) {
      search.due.reset();
      node_.send(RemoteLost{name, search.round});
    } else if (search.due) {
      arm(*search.due);
    }
  }
}

}  // namespace mainstay::controller
