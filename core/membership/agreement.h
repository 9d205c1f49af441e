// SPDX-License-Identifier: Apache-2.0
// Joins what CPG, quorum and the nodelist say, each in its own time, into one view. Pure: values
// in, a view out.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/model/view.h"

namespace mainstay::membership {

/// Totem's name of one ring: the host that formed it and a number that grows with every ring.
struct RingId {
  std::uint32_t representative = 0;
  std::uint64_t seq = 0;
  bool operator==(const RingId&) const = default;
};

/// A daemon in the process group.
struct Process {
  std::uint32_t host = 0;
  std::uint32_t pid = 0;
  bool operator==(const Process&) const = default;
};

/// CPG tells a new ring in several steps (processes gone with their hosts, processes come with
/// theirs, then the ring), and quorum tells its half on another connection, earlier or later. A
/// view is due only where the whole of CPG's change was read and quorum speaks of the same ring.
/// Between the two, waiting() says that nothing more may be read from CPG: messages behind the
/// change belong to the new view.
///
/// Within one ring CPG may tell that a process is gone and that one of the same host is there, in
/// either order and with the same pid. The view then has the same hosts and another life.
class Agreement {
 public:
  explicit Agreement(std::uint32_t self_id) : self_id_(self_id) {}

  /// `votes`: see View::votes.
  void nodelist_is(std::vector<model::Node> configured,
                   std::map<std::uint32_t, std::uint32_t> votes = {});
  /// See View::gathering.
  void gathering_is(Duration time) { gathering_ = time; }
  void set_quorum_options(const model::QuorumOptions& options) { quorum_options_ = options; }
  void quorum_is(const RingId& ring, bool quorate);
  void ring_is(const RingId& ring, std::vector<std::uint32_t> hosts);
  /// `ring_follows`: hosts came or went, so that a ring_is() belongs to this change.
  /// To be told of every change, for only so a process is seen to have been away.
  void group_is(const std::vector<Process>& processes, bool ring_follows);

  /// CPG stands at a complete change that quorum has not confirmed yet.
  bool waiting() const;

  /// The view of this point of the order if it is due and differs from the last one taken.
  std::optional<model::View> take_view();

  /// "ring 2.1c, quorum last spoke of ring 2.18", for messages to people.
  std::string describe() const;

 private:
  struct Verdict {
    RingId ring;
    bool quorate = false;
  };

  struct Life {
    std::uint32_t pid = 0;
    std::uint64_t number = 0;
  };

  bool complete() const;
  std::optional<bool> quorate() const;
  model::Node named(std::uint32_t id) const;

  std::uint32_t self_id_;
  std::optional<RingId> ring_;
  std::vector<std::uint32_t> hosts_;
  std::map<std::uint32_t, Life> members_;  // by host: the process that came first
  std::uint64_t lives_ = 0;
  bool ring_follows_ = false;
  std::deque<Verdict> verdicts_;  // newest last; quorum may be several rings ahead of CPG
  std::vector<model::Node> configured_;
  std::map<std::uint32_t, std::uint32_t> votes_;
  Duration gathering_{0};
  model::QuorumOptions quorum_options_;
  std::map<std::uint32_t, std::string> names_;  // outlives removal from the nodelist
  std::optional<model::View> last_;
};

}  // namespace mainstay::membership
