// SPDX-License-Identifier: Apache-2.0
// Reviews the sessions and deadlines of the remote nodes when those nodes or the partition have
// changed, and sends the heartbeats on their links.
#pragma once

#include <string>
#include <vector>

#include "core/controller/context/history.h"
#include "core/controller/quorum/contact.h"
#include "core/controller/remote/remote_deadlines.h"
#include "core/controller/remote/remote_sessions.h"
#include "core/controller/storage/restart_recorder.h"

namespace mainstay::controller {

class RemoteSupervisor {
 public:
  struct Parts {
    Replica& replica;
    RemoteSessions& sessions;
    RemoteDeadlines& deadlines;
    Contact& contact;
    History& history;
    RestartRecorder& recorder;
  };
  RemoteSupervisor(Context& node, Parts parts) : node_(node), parts_(parts) {}

  /// After each event.
  void review();
  /// For Timer::remote_heartbeat.
  void beat();

 private:
  /// If any of this changes, all remote nodes are reviewed.
  struct Situation {
    std::string session{};  ///< empty: this node may hold no sessions
    bool controls = false;
    bool is_dc = false;
    std::vector<std::uint32_t> seniority{};
    std::size_t lost = 0;
    std::string configuration{};
    bool operator==(const Situation&) const = default;
  };
  Situation current_situation() const;

  Context& node_;
  Parts parts_;
  Situation situation_;
  bool is_beating_ = false;  ///< Timer::remote_heartbeat is armed
};

}  // namespace mainstay::controller
