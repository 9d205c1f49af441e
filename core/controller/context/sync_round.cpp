// SPDX-License-Identifier: Apache-2.0
// See sync_round.h.
#include "core/controller/context/sync_round.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "core/model/node_name.h"

namespace mainstay::controller {
namespace {

struct Component {
  std::vector<std::uint32_t> members;
  const Offer* offer = nullptr;  ///< of its lowest id; the others' differ only in name and session
  cib::Accepted accepted = {};   ///< the newest that any of them has
};

using Offers = std::map<std::uint32_t, Offer>;
using Components = std::map<std::uint64_t, Component>;  ///< by digest

int lowest_level(const Offers& offers) {
  return std::ranges::min_element(offers, {}, [](const auto& each) { return each.second.level; })
      ->second.level;
}

/// All members must compute the same winner, so the oldest release determines how this counts.
cib::Accepted ranked_note(const Offer& offer, int level) {
  if (level == 0) {  // 0.1.0 has no such note.
    return {};
  }
  const bool outranks = offer.cluster_level > std::max(level, kOldestLevel);
  return {offer.accepted.ring | (outranks ? kOutranksPrevious : 0), offer.accepted.version};
}

Components components_of(const Offers& offers) {
  const int level = lowest_level(offers);
  Components components;
  for (const auto& [id, offer] : offers) {
    Component& component = components[offer.state_digest];
    component.members.push_back(id);
    component.offer = component.offer == nullptr ? &offer : component.offer;
    component.accepted = std::max(component.accepted, ranked_note(offer, level));
  }
  return components;
}

auto rank(const Component& component) {
  const Offer& offer = *component.offer;
  return std::make_tuple(offer.quorate, offer.version.admin_epoch, component.accepted,
                         offer.version.epoch, !offer.seniority.empty(), component.members.size(),
                         offer.version.num_updates,
                         -static_cast<std::int64_t>(component.members.front()));
}

const Component& winner_of(const Components& components) {
  return std::ranges::max_element(components, {},
                                  [](const auto& each) { return rank(each.second); })
      ->second;
}

auto configuration_rank(const Component& component) {
  const Offer& offer = *component.offer;
  return std::make_tuple(offer.quorate && !offer.is_forced, offer.version.admin_epoch,
                         offer.is_forced, rank(component));
}

/// A descendant has every change of its ancestor, so it takes that one's place.
void choose_configuration(SyncResult& result, const Components& components,
                          const Component& winner) {
  const Component* chosen = nullptr;
  for (std::size_t step = 0; step < components.size(); ++step) {
    const Component* best = nullptr;
    for (const auto& [digest, each] : components) {
      if ((chosen == nullptr || cib::is_ancestor(chosen->offer->lineage, each.offer->lineage)) &&
          (best == nullptr || configuration_rank(*best) < configuration_rank(each))) {
        best = &each;
      }
    }
    chosen = best == nullptr ? chosen : best;
  }
  result.lineage = winner.offer->lineage;
  const cib::Lineage& lineage = chosen->offer->lineage;
  if (!lineage.empty() && (result.lineage.empty() || lineage.back() != result.lineage.back())) {
    result.configuration_from = chosen->members.front();
    result.chosen_lineage = lineage;
  }
}

/// Whether no daemon has continued the cluster beyond this snapshot, as far as the offers show.
bool is_last_state(const Resumable& state, const std::map<std::uint32_t, Offer>& offers) {
  const auto has_ended_before = [&](std::uint32_t member) {
    const auto offer = offers.find(member);
    return offer != offers.end() && offer->second.restart && offer->second.restart->resumable &&
           offer->second.restart->resumable->position <= state.position;
  };
  const auto has_not_joined_since = [&](const auto& entry) {
    const auto& [id, offer] = entry;
    return offer.seniority.empty() &&
           (offer.restart
                ? state.sessions.contains(id) && state.sessions.at(id) == offer.restart->session
                : !offer.has_been_member);
  };
  return std::ranges::all_of(state.members, has_ended_before) &&
         std::ranges::all_of(offers, has_not_joined_since);
}

/// All daemons have restarted. One of them may have the whole state of their cluster.
void resume_if_possible(SyncResult& result, const std::map<std::uint32_t, Offer>& offers) {
  const auto state_of = [&](std::uint32_t id) -> const Resumable* {
    const std::optional<RestartRecord>& record = offers.at(id).restart;
    return record && record->resumable ? &*record->resumable : nullptr;
  };
  const auto found = std::ranges::find_if(result.winners, [&](std::uint32_t id) {
    return state_of(id) != nullptr && is_last_state(*state_of(id), offers);
  });
  if (found == result.winners.end()) {
    return;
  }
  const std::uint32_t heir = *found;
  result.resumes = true;
  result.winners = {heir};
  result.quorate = state_of(heir)->knows_all;
  result.sender = offers.size() > 1 ? heir : 0;
  result.idle_remotes.clear();
  std::stable_partition(result.seniority.begin(), result.seniority.end(),
                        [&](std::uint32_t id) { return id == heir; });
}

/// The cluster forgets whom it has fenced when all survivors reboot, but their disks still show
/// that they were confirmed in a later ring. A joiner that has missed that ring without leaving
/// cleanly was to be fenced.
bool has_missed_ring(const Offer& joiner, const cib::Accepted& winner, int level) {
  const bool was_in_this_ring = joiner.restart && joiner.restart->ring != 0;
  return joiner.has_been_member && !joiner.started.empty() &&
         ranked_note(joiner, level).ring < winner.ring && !was_in_this_ring;
}

std::map<std::string, std::string> agreed_idle_remotes(
    const std::map<std::uint32_t, Offer>& offers) {
  std::map<std::string, std::string> agreed = offers.begin()->second.idle_remotes.nodes;
  for (const auto& [id, offer] : offers) {
    const IdleRemotes& idle = offer.idle_remotes;
    std::erase_if(agreed, [&](const auto& node) {
      return idle.hosts != offers.size() || !idle.nodes.contains(node.first);
    });
  }
  return agreed;
}

/// The target of a live migration may have left before it received the order.
std::vector<std::string> resources_on(const Offer& joiner,
                                      const std::map<std::uint32_t, Offer>& offers) {
  std::vector<std::string> resources = joiner.started;
  for (const auto& [id, offer] : offers) {
    for (const Migration& migration : offer.migrations) {
      if (migration.target == joiner.name) {
        resources.push_back(migration.resource);
      }
    }
  }
  return resources;
}

/// Adds the joiners' evidence of resources, fencing and remote nodes that the winner may lack.
void add_evidence(SyncResult& result, const std::map<std::uint32_t, Offer>& offers) {
  for (const auto& [id, joiner] : result.joiners) {
    if (offers.at(id).has_been_member) {
      result.survivors.insert(id);
    }
    result.started[id] = resources_on(offers.at(id), offers);
    if (!std::ranges::contains(result.winners, id) &&
        has_missed_ring(offers.at(id), result.accepted, lowest_level(offers))) {
      (result.quorate ? result.suspects_if_unseen : result.suspects).insert(joiner.name);
    }
  }
  result.idle_remotes = agreed_idle_remotes(offers);
}

}  // namespace

bool SyncRound::complete() const {
  return silent().empty();
}

std::vector<std::uint32_t> SyncRound::silent() const {
  std::vector<std::uint32_t> missing;
  for (const std::uint32_t id : members_) {
    if (!offers_.contains(id)) {
      missing.push_back(id);
    }
  }
  return missing;
}

void SyncRound::pass_over_silent() {
  has_passed_over_ = has_passed_over_ || !complete();
  std::erase_if(members_, [this](std::uint32_t id) { return !offers_.contains(id); });
}

Exclusion SyncRound::exclude_too_old() {
  const Components components = components_of(offers_);
  const Offer& winner = *winner_of(components).offer;
  Exclusion exclusion;
  if (lowest_level(offers_) >= winner.cluster_level) {
    return exclusion;
  }
  for (const auto& [id, offer] : offers_) {
    exclusion.is_impossible = exclusion.is_impossible ||
                              (offer.level < kLevel && offer.state_digest == winner.state_digest);
  }
  for (const auto& [id, offer] : offers_) {
    if (offer.level < (exclusion.is_impossible ? winner.cluster_level : kLevel)) {
      exclusion.members[id] = offer;
    }
  }
  if (!exclusion.is_impossible) {
    std::erase_if(offers_,
                  [&](const auto& each) { return exclusion.members.contains(each.first); });
    pass_over_silent();
  }
  return exclusion;
}

bool SyncRound::has_rival(const std::vector<std::uint32_t>& seniority) const {
  return std::any_of(offers_.begin(), offers_.end(), [&](const auto& entry) {
    return !entry.second.seniority.empty() && entry.second.seniority != seniority;
  });
}

bool SyncRound::is_in_offered_cluster(std::uint32_t member) const {
  return std::ranges::any_of(offers_, [&](const auto& entry) {
    return std::ranges::count(entry.second.seniority, member) > 0;
  });
}

/// The members that are not among the winners follow them in seniority.
void SyncRound::add_joiners(SyncResult& result) const {
  std::set<std::string> names;
  for (const std::uint32_t id : result.seniority) {
    names.insert(offers_.at(id).name);
  }
  for (const std::uint32_t id : members_) {
    if (!std::ranges::contains(result.seniority, id)) {
      result.seniority.push_back(id);
      const Offer& offer = offers_.at(id);
      result.fenced.insert(offer.fenced.begin(), offer.fenced.end());
      std::string name = offer.name;
      while (!names.insert(name).second) {
        name = model::distinct_name(name, id);
      }
      result.joiners[id] = {.name = name, .session = offer.session, .leaving = false};
      if (offer.restart) {
        result.restarts[id] = *offer.restart;
      }
    }
  }
}

SyncResult SyncRound::decide() const {
  const Components components = components_of(offers_);
  const Component& winner = winner_of(components);
  SyncResult result;
  std::string all = std::to_string(ballot_);
  const bool may_rise = !has_passed_over_ && std::ranges::all_of(offers_, [](const auto& each) {
    return each.second.has_all_nodes;
  });
  result.level = std::min(lowest_level(offers_), may_rise ? kLevel : winner.offer->cluster_level);
  for (const std::uint32_t id : members_) {
    const Offer& offer = offers_.at(id);
    if (offer.store_lost) {
      result.without_store.insert(id);
    }
    all +=
        "/" + std::to_string(id) + ":" + offer.session + ":" + std::to_string(offer.state_digest);
  }
  result.round = fingerprint(all);
  result.winners = winner.members;
  result.quorate = winner.offer->quorate;
  result.is_new_cluster = winner.offer->seniority.empty();
  result.accepted = winner.accepted;
  const auto won = [&](std::uint32_t id) { return std::ranges::contains(result.winners, id); };
  for (const std::uint32_t id : winner.offer->seniority) {
    if (won(id)) {
      result.seniority.push_back(id);
    }
  }
  add_joiners(result);
  if (result.quorate) {
    result.fenced.clear();  // a confirmed winner has newer knowledge
  }
  add_evidence(result, offers_);
  choose_configuration(result, components, winner);
  if (components.size() > 1) {
    result.sender = *std::find_if(result.seniority.begin(), result.seniority.end(), won);
  }
  if (result.is_new_cluster && result.configuration_from == 0) {
    resume_if_possible(result, offers_);
  }
  return result;
}

}  // namespace mainstay::controller
