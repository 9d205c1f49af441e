// SPDX-License-Identifier: Apache-2.0
#include "core/controller/quorum/authority.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/controller/context/timeouts.h"
#include "core/model/node_activity.h"

namespace mainstay::controller {
namespace {

constexpr Duration kRestart{15'000};  ///< more than a mainstayd needs to be back in its cluster

}  // namespace

/// Without members that were fenced and still run.
NodeIds Authority::active_members() const {
  return {node_.nodes().seniority().begin(), node_.nodes().seniority().end()};
}

/// Whether a member must have every change that was acknowledged without a warning. This is the
/// counterpart of reaches_every_quorum().
bool Authority::has_all_changes() const {
  const auto* cluster = place_.in<InCluster>();
  const NodeIds members = active_members();
  NodeIds witnesses = members;
  std::erase_if(witnesses, [this](std::uint32_t id) { return without_store_.contains(id); });
  return cluster != nullptr && node_.view().quorate &&
         (cluster->knows_all || is_majority(node_.view(), witnesses) ||
          others_are_down(node_.view(), members, {}) ||
          (node_.view().hosts.size() == witnesses.size() && !survivor_acknowledges(node_.view())));
}

/// Whether no other partition can be confirmed at the same time. Without fencing nothing can rule
/// that out; changes of a minority then get a warning, and the newer ring wins a later round.
bool Authority::is_confirmed() const {
  const NodeIds members = active_members();
  return has_all_changes() && (is_majority(node_.view(), members) ||
                               others_are_down(node_.view(), members, node_.nodes().down()) ||
                               !node_.settings().cluster().fencing_enabled);
}

/// Whether the node is too old to join, and may run resources that the CIB does not show.
bool Authority::hides_resources(std::uint32_t id) const {
  return place_.too_old().contains(id) && !node_.nodes().down().contains(id) &&
         !node_.nodes().is_tracked(id);
}

std::vector<std::string> Authority::silent_hosts() const {
  const auto* cluster = place_.in<InCluster>();
  std::vector<std::string> names;
  if (cluster == nullptr || !node_.view().quorate || cluster->stopped_waiting) {
    return names;
  }
  for (const model::Node& host : node_.view().hosts) {
    const bool is_unsynced =
        std::ranges::contains(cluster->unsynced_nodes, host.id) || hides_resources(host.id);
    if (!node_.nodes().members().contains(host.id) && (is_unsynced || !has_all_changes())) {
      names.push_back(node_.name_of(host.id));
    }
  }
  return names;
}

/// Until they have joined, or until lost-daemon-timeout, the cluster acts as if without quorum.
bool Authority::waits_for_silent_hosts() {
  if (silent_hosts().empty()) {
    return false;
  }
  std::optional<TimePoint>& since = place_.in<InCluster>()->silent_since;
  if (std::ranges::any_of(place_.too_old(), [this](auto id) { return hides_resources(id); })) {
    since.reset();
    return true;
  }
  since = since.value_or(node_.now().steady);
  const TimePoint due = *since + lost_daemon_timeout(node_.cib());
  if (due <= node_.now().steady) {
    return false;
  }
  node_.emit(ArmTimer{Timer::silent_host, due});
  return true;
}

QuorumInfo Authority::expected_quorum_info() {
  QuorumInfo quorum_info{.dc = node_.self().id,
                         .quorate = node_.view().quorate && !waits_for_silent_hosts(),
                         .hosts = node_.view().hosts,
                         .configured = {}};
  for (const model::Node& node : node_.view().configured) {
    if (std::string name = node_.known_name(node.id); !name.empty()) {
      quorum_info.configured.push_back({node.id, std::move(name)});
    }
  }
  for (const auto& member : node_.nodes().members()) {
    const bool listed =
        std::any_of(quorum_info.configured.begin(), quorum_info.configured.end(),
                    [&](const model::Node& node) { return node.id == member.first; });
    if (!listed) {
      quorum_info.configured.push_back({member.first, member.second.name});
    }
  }
  if (is_confirmed()) {
    quorum_info.ring = node_.view().ring_seq;
  }
  if (node_.supports(Feature::effective_settings)) {
    quorum_info.utc_offset = node_.now().offset;
  }
  return quorum_info;
}

bool Authority::accept(const QuorumInfo& quorum_info) {
  const bool of_this_view = std::ranges::equal(quorum_info.hosts, node_.view().hosts, {},
                                               &model::Node::id, &model::Node::id);
  const auto* cluster = place_.in<InCluster>();
  const bool admits = cluster != nullptr && cluster->admission;
  if (!of_this_view || admits) {
    return false;  // The members have changed since, and the DC sends a new QuorumInfo.
  }
  if (cluster != nullptr) {
    take_authority_from(quorum_info);
  }
  return true;
}

void Authority::take_authority_from(const QuorumInfo& quorum_info) {
  auto& cluster = *place_.in<InCluster>();
  // Its cluster has a past, so the empty store may have had a change that the others lack.
  store_lost_ =
      store_lost_ || (began_empty_ && node_.replica().configurations().accepted().ring > 0);
  cluster.confirmed = quorum_info.ring.has_value();
  if (!quorum_info.quorate) {
    return;
  }
  if (const std::vector<std::string> silent = silent_hosts(); !silent.empty()) {
    node_.note(LogLevel::error, "unsynced_nodes_ignored",
               "continuing without nodes whose mainstayd does not respond; if they have a newer "
               "configuration, it takes effect when they join",
               {{"hosts", join(silent, " ")}});
  }
  cluster.knows_all = cluster.confirmed || has_all_changes();
  if (cluster.knows_all) {
    store_lost_ = began_empty_ = false;
    without_store_.clear();
  }
  cluster.stopped_waiting = true;
  cluster.unsynced_nodes.clear();
  cluster.silent_since.reset();
}

/// A sole survivor that has fenced all other nodes sees a gap whenever one of them returns, and
/// keeps its authority.
void Authority::review(const model::View& next, bool after_gap) {
  auto& cluster = *place_.in<InCluster>();
  const bool sole_survivor = cluster.confirmed && node_.view().hosts.size() == 1 && next.quorate &&
                             others_are_down(node_.view(), {node_.self().id}, node_.nodes().down());
  if (!node_.view().quorate || (after_gap && !sole_survivor)) {
    cluster.knows_all = cluster.stopped_waiting = false;
  }
}

bool Authority::is_forced() const {
  return node_.is<InCluster>() &&
         std::ranges::any_of(node_.nodes().members(), [this](const auto& each) {
           return node_.attributes()
               .value(each.second.name, model::kForcedQuorumAttribute)
               .has_value();
         });
}

void Authority::review_forcing() {
  const bool has_majority = is_majority(node_.view(), active_members());
  was_forced_ = !has_majority && is_forced();
  if (node_.is<InCluster>() && has_majority &&
      node_.attributes().value(node_.self().name, model::kForcedQuorumAttribute)) {
    node_.send(NodeAttribute{node_.self().name, model::kForcedQuorumAttribute, std::nullopt});
  }
}

std::vector<std::string> Authority::notices() const {
  const auto* cluster = place_.in<InCluster>();
  if (cluster == nullptr) {
    return {};
  }
  if (store_lost_ && !began_empty_) {
    return {
        "the stored configuration of this node was damaged, so the configuration in use may be "
        "outdated. Start the other nodes"};
  }
  std::vector<std::string> missing;
  for (const model::Node& node : node_.view().configured) {
    if (!node_.nodes().members().contains(node.id)) {
      missing.push_back(node_.name_of(node.id));
    }
  }
  const bool is_doubtful = !has_all_changes() || was_forced_;
  if (missing.empty() || !node_.view().quorate || !cluster->stopped_waiting || !is_doubtful) {
    return {};
  }
  return {
      formatted("the configuration in use may be outdated, because {} may have later changes. "
                "Start the missing nodes",
                join(missing, ", "))};
}

/// With a short timeout, the other members immediately start what ran here.
bool Authority::may_restart() const {
  if (!place_.was_in_cluster()) {
    return !node_.is<LocalShutdown>();  // The next daemon finds what this one has found.
  }
  return node_.is<InCluster>() &&
         (node_.view().members.size() == 1 || lost_daemon_timeout(node_.cib()) >= kRestart);
}

}  // namespace mainstay::controller
