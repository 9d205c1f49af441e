// SPDX-License-Identifier: Apache-2.0
#include "core/controller/fencing/latecomers.h"

#include <algorithm>
#include <utility>

#include "core/cib/unseen_nodes.h"

namespace mainstay::controller {
namespace {

/// Pacemaker requires about this long to elect a DC and to run a fence agent.
constexpr Duration kPacemakersDelay{2'000};
/// knet tests a link once in a quarter of the token timeout, which is at most half of
/// View::gathering.
constexpr int kPingsPerGathering = 8;

}  // namespace

void Latecomers::note(const model::View& view, TimePoint now) {
  first_view_ = first_view_.value_or(now);
  if (!view.quorate) {
    without_quorum_since_ = without_quorum_since_.value_or(now);
  } else if (const auto since = std::exchange(without_quorum_since_, std::nullopt)) {
    // The late vote of a quorum device must not delay an ordinary failover.
    links_are_up_ =
        now + std::min(now - *since, kPacemakersDelay + view.gathering / kPingsPerGathering);
  }
}

Latecomers::Awaited Latecomers::awaited(const Context& node) const {
  Awaited awaited;
  const TimePoint now = node.now().steady;
  const auto await = [&](const std::string& name, const char* reason, TimePoint until) {
    awaited.reasons[name] = reason;
    awaited.next_change = std::min(awaited.next_change.value_or(until), until);
  };
  if (now < links_are_up_) {
    const model::View& view = node.view();
    for (const model::Node& host : view.configured) {
      if (std::ranges::count(view.hosts, host.id, &model::Node::id) == 0) {
        await(node.name_of(host.id), "quorum has just returned, and the node may be about to join",
              links_are_up_);
      }
    }
  }
  const TimePoint deadtime = first_view_.value_or(now) + node.settings().cluster().dc_deadtime;
  if (now < deadtime) {
    for (const std::string& name : cib::unseen_cluster_nodes(node.cib())) {
      await(name, "the cluster waits for it to start until dc-deadtime has passed", deadtime);
    }
  }
  // A missing node may be the only one that can connect to a remote node.
  if (awaited.next_change) {
    for (const auto& [name, definition] : node.remotes().definitions()) {
      awaited.reasons[name] = "a cluster node that could reach it may be about to join";
    }
  }
  return awaited;
}

}  // namespace mainstay::controller
