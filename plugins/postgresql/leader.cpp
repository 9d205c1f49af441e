// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/leader.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

/// How long commits wait for a replica that confirms nothing.
constexpr Milliseconds kLongestStall = 5s;
/// How long a member may need for the position that the primary had before.
constexpr Milliseconds kLongestCatchUp = 1s;

std::string listed(const Nodes& nodes) {
  return nodes.empty() ? "none" : join(Strings(nodes.begin(), nodes.end()), ", ");
}

std::string shown_list(const Site& site, Session& session) {
  return session.row("SHOW synchronous_standby_names", site.limit(kQueryPatience)).text(0);
}

std::string waiting_commits(const Site& site, const Primary& primary) {
  if (primary.configured.is_blocked) {
    return "commits wait, because the mode is strict and no replica is streaming";
  }
  for (const auto& [node, peer] : site.peers()) {
    if (!primary.configured.replicas.contains(node) || primary.replicas.contains(node)) {
      continue;
    }
    if (!site.view().is_managed) {
      return formatted(
          "commits wait for the replica on {}, because the resource is not managed. To continue "
          "without it, run {}",
          node, site.command("release", site.self));
    }
    return peer.state == agent::NodeState::offline
               ? formatted(
                     "commits wait until {0} is fenced. If fencing fails and {0} is powered off, "
                     "run 'mainstay stonith confirm {0}'",
                     node)
               : formatted(
                     "commits wait for the replica on {}, because the cluster cannot record its "
                     "removal",
                     node);
  }
  return "";
}

}  // namespace

void Leader::observe(const Site& site, Session& session) {
  const Row server = session.row(
      "SELECT current_setting('synchronous_standby_names'), pg_current_wal_flush_lsn(), "
      "pg_walfile_name(pg_current_wal_flush_lsn())",
      site.limit(kQueryPatience));
  if (std::exchange(list_, server.text(0)) != server.text(0)) {
    proof_ = {};
  }
  flushed_ = server.position(1);
  timeline_ = parse_number<Timeline>(server.text(2).substr(0, 8), 16).value_or(0);
  senders_.clear();
  for (const Row& row : session.query(
           "SELECT application_name, pid, state = 'streaming', flush_lsn, sync_priority "
           "FROM pg_stat_replication WHERE usename = application_name ORDER BY backend_start",
           site.limit(kQueryPatience))) {
    senders_[row.text(0)] = {row.number(1), row.flag(2), row.position(3), row.number(4)};
  }
}

/// Nothing if the replica has failed.
std::optional<Replica> Leader::judge(const Site& site, Session& session, const std::string& node) {
  const Peer& peer = site.peers().at(node);
  const auto found = senders_.find(name_for(node));
  const Sender sender = found == senders_.end() ? Sender{} : found->second;
  if (sender.flushed >= flushed_) {
    stalls_.erase(node);
  }
  const bool is_stalled = sender.flushed < flushed_ &&
                          stalls_[node].observe(formatted("{}", sender.flushed)) >= kLongestStall;
  const bool is_offline = peer.state == agent::NodeState::offline;
  const bool is_lost = is_offline || is_stalled;
  // A dead connection would occupy the slot until wal_sender_timeout. But a new one repeats the
  // current segment without confirming it, so a replica outside the list must get that time.
  const bool is_listed = std::ranges::count(names_in(list_), name_for(node)) > 0;
  if ((is_offline || (is_stalled && is_listed)) && sender.flushed != 0 && site.may_act()) {
    session.query(formatted("SELECT pg_terminate_backend({})", sender.pid),
                  site.limit(kQueryPatience));
  }
  if (is_lost || (peer.report && !peer.is_standby()) ||
      site.parameters.async_nodes.contains(node)) {
    return std::nullopt;
  }
  return Replica{.flushed = sender.flushed,
                 .is_close = peer.is(Phase::streaming) && sender.is_streaming &&
                             sender.flushed + site.parameters.max_lag >= flushed_};
}

/// A member has every acknowledged commit only if it reaches the present position, because an
/// administrator may have changed the list while the agent did not act.
void Leader::drop_stale_members(Site& site, Session& session) {
  observe(site, session);
  const Position goal = flushed_;
  Database database = *site.database();
  const auto is_stale = [&](const std::string& node) {
    const auto sender = senders_.find(name_for(node));
    return node != site.self && (sender == senders_.end() || sender->second.flushed < goal);
  };
  const auto are_current = [&] { return std::ranges::none_of(database.set.members, is_stale); };
  if (!are_current() && !agent::wait_until(site.limit(kLongestCatchUp), [&] {
        observe(site, session);
        return are_current();
      })) {
    std::erase_if(database.set.members, is_stale);
    std::erase_if(database.set.candidates, is_stale);
    site.record(database, site.limit(kQueryPatience));
  }
}

Nodes Leader::release_commits(Site& site, Session& session) {
  drop_stale_members(site, session);
  const WaitList list = commits_wait_for(site.database()->set, site.parameters.mode);
  if (list.is_blocked) {
    throw Failure("commits must wait, because the mode is strict and no replica is streaming");
  }
  configure(site, session, list);
  return list.replicas;
}

Primary Leader::state(const Site& site, Session& session) {
  observe(site, session);
  const SynchronousSet& set = site.database()->set;
  const std::vector<std::string> names = names_in(list_);
  Primary primary{.configured = {.replicas = {}, .is_blocked = list_ == kNoStandby},
                  .barrier = proof_.barrier,
                  .replicas = {}};
  for (const auto& [node, peer] : site.peers()) {
    const bool is_listed = std::ranges::count(names, name_for(node)) > 0;
    if (is_listed) {
      primary.configured.replicas.insert(node);
    }
    // An administrator has overridden the list, so the member may have missed commits.
    const bool was_skipped = set.is_synchronous && set.members.contains(node) && !is_listed;
    if (const auto replica = judge(site, session, node); replica && !was_skipped) {
      primary.replicas[node] = *replica;
    }
  }
  if (standby_names(primary.configured, list_) != list_) {
    primary.configured.replicas.insert(site.self);  // It differs from every list of the agent.
  }
  return primary;
}

void Leader::configure(const Site& site, Session& session, const WaitList& list) {
  const std::string value = standby_names(list, list_);
  site.context.log(agent::LogSeverity::notice,
                   formatted("changing synchronous_standby_names from '{}' to '{}'", list_, value));
  proof_ = {};
  site.server.configure({{"synchronous_standby_names", value}});
  site.server.reload();
  if (!agent::wait_until(site.limit(kQueryPatience),
                         [&] { return shown_list(site, session) == value; })) {
    throw Failure(
        "the server does not load a new synchronous_standby_names. Check its log for errors in the "
        "configuration");
  }
  // A WAL sender releases commits only when its replica confirms something.
  session.query("SELECT pg_logical_emit_message(true, 'mainstay', '')", site.limit(kQueryPatience));
}

/// Returns false while commits may still skip the list.
bool Leader::confirm(const Site& site, Session& session, std::uint64_t version) {
  // The checkpointer switches the waiting on, and reads the list only between checkpoints. A new
  // connection shows that it has been signalled. The first checkpoint may have begun before that.
  if (!proof_.has_checkpoint) {
    std::optional<Session> checkpoint = std::exchange(proof_.checkpoint, std::nullopt);
    if (!checkpoint) {
      checkpoint = site.server.connect(site.limit(kQueryPatience));
      if (shown_list(site, *checkpoint) != list_) {
        return false;
      }
      checkpoint->send("CHECKPOINT; CHECKPOINT");
    }
    if (!checkpoint->has_ended()) {
      proof_.checkpoint = std::move(checkpoint);
      return false;
    }
    proof_.has_checkpoint = true;
  }
  for (std::uint64_t priority = 0; const std::string& name : names_in(list_)) {
    if (const auto sender = senders_.find(name);
        sender == senders_.end() || sender->second.priority != ++priority) {
      return false;
    }
  }
  proof_.barrier = {
      version,
      session.row("SELECT pg_current_wal_flush_lsn()", site.limit(kQueryPatience)).position(0)};
  return true;
}

/// Returns whether another step may follow at once.
bool Leader::advance(Site& site, Session& session, const Primary& primary) {
  Database database = *site.database();
  const RecordedSet recorded{database.set, std::hash<std::string>()(site.view().version)};
  const Step next = next_step(recorded, site.parameters.mode, site.self, primary);
  if (const auto* write = std::get_if<step::Write>(&next)) {
    database.set = write->set;
    site.record(database, site.limit(kQueryPatience));
    site.context.log(agent::LogSeverity::notice,
                     formatted("recorded the members {}; candidates: {}",
                               listed(write->set.members), listed(write->set.candidates)));
    return true;
  }
  if (const auto* change = std::get_if<step::Configure>(&next)) {
    configure(site, session, change->list);
    return true;
  }
  return std::holds_alternative<step::Confirm>(next) && confirm(site, session, recorded.version);
}

void Leader::look(Site& site, Session& session, Condition& condition) {
  constexpr int kMostSteps = 8;
  const bool was_away =
      !last_look_ || Clock::now() - *last_look_ > site.context.interval() + kLongestCatchUp;
  if (site.may_act() && was_away) {
    drop_stale_members(site, session);
  }
  Primary primary = state(site, session);
  try {
    for (int steps = 0; steps < kMostSteps && site.may_act() && advance(site, session, primary);
         ++steps) {
      primary = state(site, session);
    }
  } catch (const Failure& failure) {
    condition.notice = failure.what();
  }
  if (site.may_act()) {
    last_look_ = Clock::now();
  }
  const SynchronousSet& set = site.database()->set;
  Nodes replicas = set.members;
  replicas.erase(site.self);
  condition.timeline = timeline_;
  condition.summary =
      formatted("primary; {}: {}",
                set.is_synchronous ? "synchronous replicas" : "replicas within the lag limit",
                listed(replicas));
  condition.is_busy = site.may_act() && !set.candidates.empty();
  if (std::string waiting = waiting_commits(site, primary); !waiting.empty()) {
    condition.notice = std::move(waiting);
  }
}

}  // namespace mainstay::postgresql
