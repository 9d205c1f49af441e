// SPDX-License-Identifier: Apache-2.0
#include "core/controller/replica/cluster_nodes.h"

#include <algorithm>
#include <utility>

#include "core/base/xml_escape.h"
#include "core/cib/excerpt.h"
#include "core/cib/history.h"
#include "core/cib/node_names.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"

namespace mainstay::controller {
namespace {

constexpr const char* kFencedSession = "fenced";
constexpr const char* kCutOffSession = "cut off";  ///< fenced in a cluster with fabric devices

template <class Members>
auto find_by_name(Members& members, const std::string& name) {
  return std::ranges::find_if(members, [&](const auto& each) { return each.second.name == name; });
}

}  // namespace

bool lists_host(const std::vector<model::Node>& nodes, std::uint32_t id) {
  return std::ranges::contains(nodes, id, &model::Node::id);
}

const Member* ClusterNodes::find(const std::string& name) const {
  const auto found = find_by_name(members_, name);
  return found == members_.end() ? nullptr : &found->second;
}

bool ClusterNodes::is_present(const std::string& name) const {
  return find(name) != nullptr || find_by_name(lost_, name) != lost_.end();
}

bool ClusterNodes::is_tracked(std::uint32_t id) const {
  const auto lost = lost_.find(id);
  return members_.contains(id) || (lost != lost_.end() && !lost->second.session.empty());
}

bool ClusterNodes::stays_behind(const Member& member) const {
  const bool is_fenced = member.leaving && fenced_.contains(member.name);
  return !is_fenced && (!member.leaving || cib_.settings().is_in_maintenance(member.name));
}

// Joining and leaving

void ClusterNodes::forget_cluster() {
  seniority_.clear();
  members_.clear();
  lost_.clear();
  restarted_.clear();
  configured_.clear();
  quorum_info_ = {};
  admissions_ = 0;
}

void ClusterNodes::mark_online(std::uint32_t id, const Member& member) {
  cib::update_node_state(cib_.document(), {.id = std::to_string(id),
                                           .uname = member.name,
                                           .in_ccm = true,
                                           .crmd_online = true,
                                           .join = "member",
                                           .expected = "member"});
  note_down_nodes();
}

void ClusterNodes::add(std::uint32_t id, const Member& member, bool has_restarted) {
  members_[id] = member;
  ++admissions_;
  lost_.erase(id);
  known_.insert(id);
  if (has_restarted) {
    restarted_.insert(id);
  } else {
    restarted_.erase(id);
  }
}

void ClusterNodes::stand_alone(std::uint32_t id, const Member& self) {
  members_[id] = self;
  seniority_ = {id};
  mark_online(id, self);  // it may have left before
}

const Member& ClusterNodes::set_leaving(std::uint32_t id) {
  Member& member = members_.at(id);
  member.leaving = true;
  return member;
}

std::optional<Member> ClusterNodes::remove(std::uint32_t id) {
  auto entry = members_.extract(id);
  restarted_.erase(id);
  std::erase(seniority_, id);
  return entry ? std::optional(std::move(entry.mapped())) : std::nullopt;
}

void ClusterNodes::take_as_gone(std::uint32_t id, const Member& member) {
  cib::NodeStateUpdate update{.id = std::to_string(id),
                              .uname = member.name,
                              .in_ccm = std::nullopt,
                              .crmd_online = false,
                              .join = "down",
                              .expected = std::nullopt};
  if (member.leaving) {
    update.expected = "down";
  }
  cib::update_node_state(cib_.document(), update);
  note_down_nodes();
  lost_.erase(id);
}

void ClusterNodes::take_as_down(const model::Node& node) {
  if (node.name.empty() || !known_.insert(node.id).second) {
    return;
  }
  cib::update_node_state(cib_.document(), {.id = std::to_string(node.id),
                                           .uname = node.name,
                                           .in_ccm = false,
                                           .crmd_online = false,
                                           .join = "down",
                                           .expected = "down"});
  note_down_nodes();
}

void ClusterNodes::note_down_nodes() {
  down_ = cib::cleanly_down_nodes(cib_.document());
}

/// It is waited for like a member that has lost its daemon.
void ClusterNodes::suspect(std::uint32_t id, const std::string& name) {
  lost_[id] = {.name = name, .session = {}, .leaving = false};
  mark_online(id, lost_[id]);
}

void ClusterNodes::miss(std::uint32_t id) {
  const std::string name = cib::name_of_node(cib_.document(), id);
  if (known_.contains(id) && !name.empty() && !fenced_.contains(name) && !members_.contains(id)) {
    suspect(id, name);
    cib_.advance();
  }
}

// QuorumInfo and the configuration

void ClusterNodes::set_quorum_info(const QuorumInfo& quorum_info) {
  quorum_info_ = quorum_info;
  cib_.set_utc_offset(quorum_info.utc_offset);
  configurations_.review(quorum_info.ring);
  cib_.document().set_attribute("have-quorum", quorum_info.quorate ? "1" : "0");
  cib_.document().set_attribute("dc-uuid", std::to_string(quorum_info.dc));
  // A host that was there before this cluster began and whose mainstayd is silent may run anything.
  // It is waited for only where fencing settles that in the end.
  if (!cib::fences_the_unknown(cib_.settings())) {
    return;
  }
  for (const model::Node& host : quorum_info.hosts) {
    const std::string name = cib::name_of_node(cib_.document(), host.id);
    if (!name.empty() && !members_.contains(host.id) && !known_.contains(host.id) &&
        !fenced_.contains(name)) {
      suspect(host.id, name);
    }
  }
}

Status ClusterNodes::record_hosts(WallTime sent) {
  Status done = Done{};
  for (const model::Node& node : quorum_info_.configured) {
    // A node that enters the nodelist of a running cluster has never run anything in it.
    const bool is_added = !configured_.empty() && !configured_.contains(node.id) &&
                          !cib::lists_node(cib_.document(), node.name);
    Status listed = list_node(node, sent);
    if (is_added) {
      take_as_down(node);
    }
    if (!listed) {
      done = std::move(listed);
    }
    const bool present = lists_host(quorum_info_.hosts, node.id);
    if (present) {
      known_.insert(node.id);
    }
    // A host that was never seen has no state: the scheduler treats it as unseen.
    if (known_.contains(node.id)) {
      update_presence(node, present, sent);
    }
  }
  // A member may have been removed from the nodelist while this node had no corosync.
  for (const std::uint32_t id : known_) {
    if (!lists_host(quorum_info_.configured, id) && !members_.contains(id) && !down_.contains(id)) {
      if (const std::string name = cib::name_of_node(cib_.document(), id); !name.empty()) {
        update_presence({id, name}, lists_host(quorum_info_.hosts, id), sent);
      }
    }
  }
  configured_.clear();
  for (const model::Node& node : quorum_info_.configured) {
    configured_.insert(node.id);
  }
  return done;
}

void ClusterNodes::update_presence(const model::Node& node, bool present, WallTime sent) {
  cib::NodeStateUpdate update;
  update.id = std::to_string(node.id);
  update.uname = node.name;
  update.in_ccm = present && !is_written_off(node.name);
  update.seen = sent;
  if (!members_.contains(node.id) && !lost_.contains(node.id)) {
    update.crmd_online = false;
    update.join = "down";
  }
  cib::update_node_state(cib_.document(), update);
}

Status ClusterNodes::list_node(const model::Node& node, WallTime sent) {
  if (node.name.empty() || cib::lists_node(cib_.document(), node.name)) {
    return Done{};
  }
  const cib::Edit entry{.kind = cib::Edit::Kind::create,
                        .path = "/cib/configuration/nodes",
                        .xml = "<node id=\"" + std::to_string(node.id) + "\" uname=\"" +
                               escaped_attribute(node.name) + "\"/>",
                        .attributes = {},
                        .before = {}};
  Status done =
      cib_.document().apply({entry}, {.client = "mainstayd", .user = "", .node = ""}, sent);
  configurations_.review(quorum_info_.ring);
  return done ? std::move(done) : Status(within("cannot add node " + node.name, done.error()));
}

/// The removal of a stopped node can arrive before the QuorumInfo with the shorter nodelist. The
/// node must not be listed again as unseen, which would have it fenced; if it is still in the
/// nodelist, it counts as added.
void ClusterNodes::review_status() {
  std::set<std::uint32_t> stopped = down_;
  for (const auto& [id, member] : lost_) {
    // It has stopped in maintenance. While its state remains, it may run resources.
    if (member.leaving && !cib::has_recorded_state(cib_.document(), member.name)) {
      stopped.insert(id);
    }
  }
  note_down_nodes();
  for (const std::uint32_t id : stopped) {
    if (!down_.contains(id) && cib::name_of_node(cib_.document(), id).empty()) {
      std::erase_if(quorum_info_.configured,
                    [id](const model::Node& node) { return node.id == id; });
      configured_.erase(id);
      lost_.erase(id);
    }
  }
}

/// A configuration from elsewhere may know none of our nodes, but without its nodes a cluster would
/// stop everything.
void ClusterNodes::review_configuration(WallTime sent) {
  configurations_.review(quorum_info_.ring);
  for (const model::Node& node : quorum_info_.configured) {
    static_cast<void>(list_node(node, sent));  // The next QuorumInfo retries, and logs the error.
  }
}

// Fencing

/// The scheduler would wait for the probes of a fenced host that stays in the ring. That is right
/// only while its daemon stops resources that a faulty power device has left running.
bool ClusterNodes::is_written_off(const std::string& node) const {
  const Member* member = find(node);
  return fenced_.contains(node) && (member == nullptr || member->session == kCutOffSession);
}

void ClusterNodes::set_seniority(std::vector<std::uint32_t> seniority) {
  seniority_ = std::move(seniority);
  for (const auto& [id, member] : members_) {
    const bool is_fenced = member.session == kFencedSession || member.session == kCutOffSession;
    if (is_fenced) {
      std::erase(seniority_, id);
    }
  }
}

bool ClusterNodes::expel(const std::string& target, const std::string& session, bool is_cut_off) {
  if (const auto found = find_by_name(members_, target); found != members_.end()) {
    auto& [id, member] = *found;
    if (member.session != session) {
      return false;
    }
    member.leaving = true;
    member.session = is_cut_off ? kCutOffSession : kFencedSession;
    std::erase(seniority_, id);
  }
  std::erase_if(lost_, [&](const auto& entry) { return entry.second.name == target; });
  return true;
}

void ClusterNodes::mark_fenced(const std::string& target) {
  cib::NodeStateUpdate update{.uname = target,
                              .in_ccm = std::nullopt,
                              .crmd_online = false,
                              .join = "down",
                              .expected = "down"};
  const bool is_there = std::ranges::count(quorum_info_.hosts, target, &model::Node::name) > 0;
  fenced_.insert(target);
  if (!is_there || is_written_off(target)) {
    update.in_ccm = false;
  }
  cib::update_node_state(cib_.document(), update);
  note_down_nodes();
}

void ClusterNodes::write_off(std::uint32_t id) {
  Member& member = members_.at(id);
  member.session = kCutOffSession;
  cib::update_node_state(cib_.document(), {.uname = member.name, .in_ccm = false});
}

void ClusterNodes::check(Invariants& invariants) const {
  std::size_t seniors = 0;
  std::size_t restarted = 0;
  for (const auto& [id, member] : members_) {
    const bool is_fenced = member.session == kFencedSession || member.session == kCutOffSession;
    invariants.require(std::ranges::count(seniority_, id) == (is_fenced ? 0 : 1),
                       "a member has one place in the order of seniority, unless it was fenced",
                       member.name);
    invariants.require(!lost_.contains(id), "a member is not lost", member.name);
    invariants.require(member.leaving || !down_.contains(id),
                       "a member is not down, unless it is leaving", member.name);
    seniors += is_fenced ? 0 : 1;
    restarted += restarted_.count(id);
  }
  invariants.require(seniors == seniority_.size(), "only members have seniority");
  invariants.require(restarted == restarted_.size(), "only members count as restarted");
}

void ClusterNodes::check_against_cib(Invariants& invariants) const {
  invariants.require(down_ == cib::cleanly_down_nodes(cib_.document()),
                     "the nodes that are down are those that the CIB shows as down");
}

}  // namespace mainstay::controller
