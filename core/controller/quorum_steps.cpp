// SPDX-License-Identifier: Apache-2.0
// What this partition may do. corosync's quorum counts hosts, so it proves neither that the members
// have all acknowledged changes nor, with two_node, that no other partition is at work.
#include <algorithm>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

constexpr Duration kRestart{15'000};  ///< more than a mainstayd needs to be back in its cluster

}  // namespace

bool Controller::State::is_dc() const {
  return synced() && !replica_.standing().empty() && replica_.standing().front() == self_.id;
}

/// Without members that were fenced and still run.
NodeIds Controller::State::active_members() const {
  return {replica_.standing().begin(), replica_.standing().end()};
}

/// Whether a member must have every change that was acknowledged without a warning. This is the
/// counterpart of reaches_every_quorum().
bool Controller::State::has_all_changes() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  const NodeIds members = active_members();
  NodeIds witnesses = members;
  std::erase_if(witnesses, [this](std::uint32_t id) { return without_store_.contains(id); });
  return cluster != nullptr && view_.quorate &&
         (cluster->knows_all || is_majority(view_, witnesses) ||
          others_are_down(view_, members, {}) ||
          (view_.hosts.size() == witnesses.size() && !survivor_acknowledges(view_)));
}

/// Whether no other partition can be confirmed at the same time. Without fencing nothing can rule
/// that out; changes of a minority then get a warning, and the newer ring wins a later round.
bool Controller::State::is_confirmed() const {
  const NodeIds members = active_members();
  return has_all_changes() &&
         (is_majority(view_, members) || others_are_down(view_, members, replica_.down()) ||
          !cib::is_fencing_enabled(cib()));
}

/// Hosts that contribute to the quorum and whose mainstayd may have acknowledged changes that no
/// member has. Also hosts whose mainstayd was silent when this cluster began: they may run
/// anything.
std::vector<std::string> Controller::State::silent_hosts() const {
  const auto* cluster = std::get_if<InCluster>(&phase_);
  std::vector<std::string> names;
  if (cluster == nullptr || !view_.quorate || cluster->stopped_waiting) {
    return names;
  }
  for (const model::Node& host : view_.hosts) {
    const bool stranger = std::find(cluster->strangers.begin(), cluster->strangers.end(),
                                    host.id) != cluster->strangers.end();
    if (!replica_.members().contains(host.id) && (stranger || !has_all_changes())) {
      names.push_back(name_of(host.id));
    }
  }
  return names;
}

/// Until they have joined, or until lost-daemon-timeout, the cluster acts as if without quorum.
bool Controller::State::waits_for_silent_hosts() {
  if (silent_hosts().empty()) {
    return false;
  }
  std::optional<TimePoint>& since = std::get<InCluster>(phase_).silent_since;
  since = since.value_or(now_.steady);
  const TimePoint due = *since + lost_daemon_timeout(cib());
  if (due <= now_.steady) {
    return false;
  }
  emit(ArmTimer{silent_host, due});
  return true;
}

Facts Controller::State::wanted_facts() {
  Facts facts{.dc = self_.id,
              .quorate = view_.quorate && !waits_for_silent_hosts(),
              .hosts = view_.hosts,
              .configured = {}};
  for (const model::Node& node : view_.configured) {
    if (std::string name = known_name(node.id); !name.empty()) {
      facts.configured.push_back({node.id, std::move(name)});
    }
  }
  for (const auto& member : replica_.members()) {
    const bool listed =
        std::any_of(facts.configured.begin(), facts.configured.end(),
                    [&](const model::Node& node) { return node.id == member.first; });
    if (!listed) {
      facts.configured.push_back({member.first, member.second.name});
    }
  }
  if (replica_.supports(Feature::store_reports) && is_confirmed()) {
    facts.ring = view_.ring_seq;
  }
  return facts;
}

void Controller::State::take_authority_from(const Facts& facts) {
  auto& cluster = std::get<InCluster>(phase_);
  cluster.confirmed =
      replica_.supports(Feature::store_reports) ? facts.ring.has_value() : facts.quorate;
  if (!facts.quorate) {
    return;
  }
  if (const std::vector<std::string> silent = silent_hosts(); !silent.empty()) {
    note(LogLevel::error, "unsynced_nodes_ignored",
         "continuing without nodes whose mainstayd does not respond; if they have a newer "
         "configuration, it takes effect when they join",
         {{"hosts", join(silent, " ")}});
  }
  cluster.knows_all = cluster.confirmed || has_all_changes();
  if (cluster.knows_all) {
    store_lost_ = false;
    without_store_.clear();
  }
  cluster.stopped_waiting = true;
  cluster.strangers.clear();
  cluster.silent_since.reset();
}

/// Before the view is replaced by `next`. `after_gap`: this host missed rings, so it may have been
/// stalled while others continued. A sole survivor that has fenced all other nodes sees such a gap
/// whenever one of them returns, and keeps its authority.
void Controller::State::review_authority(const model::View& next, bool after_gap) {
  auto& cluster = std::get<InCluster>(phase_);
  const bool sole_survivor = cluster.confirmed && view_.hosts.size() == 1 && next.quorate &&
                             others_are_down(view_, {self_.id}, replica_.down());
  if (!view_.quorate || (after_gap && !sole_survivor)) {
    cluster.knows_all = cluster.stopped_waiting = false;
  }
}

/// Members of the first release, or with a short timeout, immediately start what ran here.
bool Controller::State::may_restart() const {
  return is<InCluster>() &&
         (view_.members.size() == 1 || (replica_.supports(Feature::lost_daemon_grace) &&
                                        lost_daemon_timeout(cib()) >= kRestart));
}

}  // namespace mainstay::controller
