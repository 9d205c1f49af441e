// SPDX-License-Identifier: Apache-2.0
#include "core/controller/quorum/silent_members.h"

#include <algorithm>
#include <utility>

#include "core/controller/context/timeouts.h"

namespace mainstay::controller {
namespace {

constexpr Duration kLongestBeat{5'000};
constexpr Duration kSilenceLimit{20'000};
/// systemd replaces a daemon that hangs after 30 s. Its node is not fenced before that.
constexpr Duration kEarliestFencing{35'000};

}  // namespace

void SilentMembers::heartbeat_returned() {
  const TimePoint now = node_.now().steady;
  const Duration passed = std::min(now - std::exchange(last_heartbeat_, now), kLongestBeat);
  if (!node_.is<InCluster>() || node_.place().is_behind()) {
    silences_.clear();
    return;
  }
  std::map<std::uint32_t, Duration> silences;
  // A member that is leaving counts: until it has exited, no junior member becomes the DC.
  for (const std::uint32_t id : node_.nodes().seniority()) {
    if (id == node_.self().id) {
      continue;
    }
    const auto known = silences_.find(id);
    const Duration silence = silences[id] =
        known == silences_.end() ? Duration{0} : known->second + passed;
    if (silence >= kSilenceLimit &&
        silence + lost_daemon_timeout(node_.cib()) >= kEarliestFencing) {
      node_.send(MemberSilent{id, node_.nodes().members().at(id).session});
    }
  }
  silences_ = std::move(silences);
}

}  // namespace mainstay::controller
