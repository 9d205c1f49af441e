// SPDX-License-Identifier: Apache-2.0
#include "core/controller/remote/remote_supervisor.h"

#include <set>
#include <utility>

#include "core/controller/remote/remote_policy.h"

namespace mainstay::controller {

/// A stalled daemon may have outdated actions, so it holds no sessions.
RemoteSupervisor::Situation RemoteSupervisor::current_situation() const {
  if (!node_.is<LocalShutdown>() && (!node_.is<InCluster>() || node_.place().is_behind())) {
    return {};
  }
  // During a join round, this node may have quorum and the outdated state of its former partition.
  const bool is_current = node_.synced() || situation_.controls;
  const std::vector<std::uint32_t>& seniority = node_.nodes().seniority();
  return {.session = node_.session(),
          .controls = node_.is<InCluster>() && is_current &&
                      controls_remotes(node_.replica(), node_.view()),
          .is_dc = !seniority.empty() && seniority.front() == node_.self().id,
          .seniority = seniority,
          .lost = node_.nodes().lost().size(),
          .configuration = node_.replica().configurations().digest()};
}

void RemoteSupervisor::review() {
  std::set<std::string> changed = parts_.replica.take_changed_remotes();
  if (node_.remotes().all().empty() && parts_.history.remote_presence().empty()) {
    return;
  }
  const Situation now = current_situation();
  if (now != situation_) {
    if (now.session != situation_.session) {
      parts_.sessions.close_all();
    }
    for (const auto& [name, presence] : parts_.history.remote_presence()) {
      changed.insert(name);
    }
    for (const auto& [name, node] : node_.remotes().all()) {
      changed.insert(name);
    }
    parts_.sessions.set_control(now.controls);
    situation_ = now;
  }
  for (const std::string& name : changed) {
    parts_.deadlines.review(name, now.is_dc, now.controls);
    if (!now.session.empty()) {
      parts_.sessions.review(name);
      if (parts_.history.note_presence(name)) {
        parts_.recorder.may_differ();
      }
    }
  }
  if (parts_.sessions.has_links() && !std::exchange(is_beating_, true)) {
    node_.arm(Timer::remote_heartbeat, link::kHeartbeat);
  }
}

/// Another partition may be waiting for the watchdogs of these nodes.
void RemoteSupervisor::beat() {
  is_beating_ = false;
  parts_.history.note_arrivals();
  if (parts_.sessions.serves_watchdogs()) {
    parts_.contact.beat();
  }
  if (!parts_.contact.is_stale()) {
    node_.emit(BeatLinks{});
  }
}

}  // namespace mainstay::controller
