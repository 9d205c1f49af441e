// SPDX-License-Identifier: Apache-2.0
// Applies the steps of the synchronous set to the running primary.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "plugins/postgresql/condition.h"

namespace mainstay::postgresql {

/// Belongs to one server process. A new object repeats the steps that the lost one had begun.
class Leader {
 public:
  /// For the primary that the record names. It only observes unless Site::may_act().
  void look(Site& site, Session& session, Condition& condition);
  /// The promotion has just recorded the members, which must still connect.
  void note_promotion() { last_look_ = Clock::now(); }
  /// Removes the members that do not keep up, also from an unmanaged resource. Returns those that
  /// commits still wait for.
  Nodes release_commits(Site& site, Session& session);

 private:
  struct Sender {
    std::uint64_t pid = 0;
    bool is_streaming = false;
    Position flushed = 0;
    std::uint64_t priority = 0;
  };

  void observe(const Site& site, Session& session);
  std::optional<Replica> judge(const Site& site, Session& session, const std::string& node);
  void drop_stale_members(Site& site, Session& session);
  Primary state(const Site& site, Session& session);
  void configure(const Site& site, Session& session, const WaitList& list);
  bool confirm(const Site& site, Session& session, std::uint64_t version);
  bool advance(Site& site, Session& session, const Primary& primary);

  // From the last observe()
  std::string list_;  ///< the effective synchronous_standby_names
  Position flushed_ = 0;
  Timeline timeline_ = 0;
  std::map<std::string, Sender> senders_;  ///< by application_name

  std::optional<Clock::time_point> last_look_;  ///< in which the agent could act
  std::map<std::string, Steadiness> stalls_;    ///< by node
  /// These are about `list_`.
  struct Proof {
    std::optional<Session> checkpoint;
    bool has_checkpoint = false;
    std::optional<Barrier> barrier;
  } proof_;
};

}  // namespace mainstay::postgresql
