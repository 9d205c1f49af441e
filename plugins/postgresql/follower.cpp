// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/follower.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

/// How long a replay may stand still although the primary is reachable and ahead.
constexpr Milliseconds kLongestStandstill = 30s;
constexpr const char* kControlTimeline =
    "(SELECT greatest(timeline_id, min_recovery_end_timeline) FROM pg_control_checkpoint(), "
    "pg_control_recovery())";

void require_repair(Site& site, Repair repair, const std::string& why) {
  site.context.log(
      agent::LogSeverity::warning,
      formatted("the data requires a {}: {}", repair == Repair::copy_due ? "copy" : "rewind", why));
  site.change_note([&](Note& note) {
    // The cluster knows nothing about the commits of data that it has not made.
    const bool is_own = site.is_known() && !note.is_stranger;
    note.repair = is_own ? repair : Repair::copy_due;
    note.keeps_data = note.keeps_data || !is_own;
  });
  site.server.stop();
}

void load_settings(const Site& site, const Settings& settings) {
  site.server.configure(settings);
  site.server.reload();
}

bool follows_recorded_promotion(const Site& site) {
  return site.is_known() && site.note().promotion == site.database()->promotions.back();
}

/// A former primary could pass on WAL that the next primary lacks.
bool must_detach(const Site& site, const std::string& source) {
  if (const auto primary = site.running_primary(); primary && follows_recorded_promotion(site)) {
    return source != site.source(*primary).at("primary_conninfo");
  }
  const auto recorded = site.peers().find(site.database()->set.primary);
  return !follows_recorded_promotion(site) || recorded == site.peers().end() ||
         recorded->second.report;
}

/// Such a server pauses its replay, and would exit when it is promoted.
bool has_low_limits(const Site& site, Session& session) {
  const Data data = site.files.inspect();
  return std::ranges::any_of(data.limits, [&](const auto& limit) {
    return session.row("SHOW " + limit.first, site.limit(kQueryPatience)).number(0) < limit.second;
  });
}

void set_score(const Site& site, Condition& condition) {
  if (const auto other = site.peer_in(Phase::unrecorded)) {
    condition.notice =
        formatted("no server is promoted until the data of {} is adopted or replaced", *other);
  } else if (site.note().repair == Repair::none) {
    condition.score = promotion_score(site.database()->set, site.parameters.mode, site.self);
  }
}

std::string summary_of(const Site& site, Phase phase, bool is_streaming) {
  const SynchronousSet& set = site.database()->set;
  if (phase == Phase::streaming) {
    const bool is_synchronous = set.is_synchronous && set.members.contains(site.self);
    return formatted("{} replica of {}", is_synchronous ? "synchronous" : "asynchronous",
                     set.primary);
  }
  if (phase == Phase::starting) {
    return "replaying its WAL";
  }
  if (is_streaming) {
    return "catching up with " + set.primary;
  }
  return site.running_primary() ? "connecting to " + set.primary : "waiting for a primary";
}

std::string without_primary(const Site& site) {
  const Nodes& members = site.database()->set.members;
  const bool has_member = std::ranges::any_of(site.peers(), [&](const auto& each) {
    return members.contains(each.first) &&
           (each.second.is_standby() || each.second.is(Phase::starting));
  });
  return has_member || members.contains(site.self)
             ? ""
             : formatted(
                   "this node may lack acknowledged commits, and waits for {}. To accept their "
                   "loss, run {}",
                   site.database()->set.primary, site.command("adopt", site.self));
}

}  // namespace

bool is_recovering(const Note& note) {
  return note.repair == Repair::rewound || note.repair == Repair::copied;
}

Settings prepare_to_follow(Site& site, const std::string& primary) {
  const Database& database = *site.database();
  site.change_note([&](Note& note) {
    if (!site.is_known()) {
      note = {.epoch = database.epoch, .is_stranger = true};
      note.has_entered(database.promotions.back());
    }
    note.may_enter(database.promotions.back(), site.files.newest_timeline());
    note.was_primary = false;
  });
  return site.source(primary);
}

Follower::Replay Follower::observe(const Site& site, Session& session) {
  const Row row = session.row(
      formatted(
          "SELECT (SELECT wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream') "
          "FROM pg_stat_activity WHERE backend_type = 'startup'), pg_is_wal_replay_paused(), "
          "pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(), status, latest_end_lsn, "
          "coalesce(nullif(received_tli, 0), {}), "
          "current_setting('primary_conninfo'), current_setting('synchronous_standby_names') "
          "FROM (SELECT) AS one LEFT JOIN pg_stat_wal_receiver ON true",
          kControlTimeline),
      site.limit(kQueryPatience));
  return {.is_idle = row.flag(0),
          .is_paused = row.flag(1),
          .received = row.position(2),
          .replayed = row.position(3),
          .has_receiver = !row.text(4).empty(),
          .is_streaming = row.text(4) == "streaming",
          .offered = row.position(5),
          .timeline = static_cast<Timeline>(row.number(6)),
          .source = row.text(7),
          .list = row.text(8)};
}

/// A diverged server must never connect: it would confirm positions whose commits it lacks.
void Follower::attach(Site& site, Session& session, const Replay& replay,
                      const std::string& primary) {
  const Upstream upstream = site.contact(primary, site.limit(kQueryPatience));
  if (!upstream.slot) {
    throw Failure(formatted("the primary on {} has no slot for this node", primary));
  }
  const auto fork_of = [&](Timeline own) {
    return std::min(fork_point(site.files.history(own), upstream.history), upstream.position);
  };
  Position fork = fork_of(replay.timeline);
  if (replay.replayed > fork) {
    // The control file may still name an earlier timeline. The second restartpoint updates it.
    session.query("CHECKPOINT; CHECKPOINT", agent::time_left(site.context) / 2);
    fork = fork_of(static_cast<Timeline>(
        session.row(formatted("SELECT {}", kControlTimeline), site.limit(kQueryPatience))
            .number(0)));
  }
  if (replay.replayed > fork && !is_recovering(site.note())) {
    require_repair(site, Repair::rewind_due,
                   formatted("it has reached {}, and the primary's history leaves it at {}",
                             position_text(replay.replayed), position_text(fork)));
  } else if (replay.received > fork &&
             standstill_.observe(position_text(replay.replayed)) < 300ms) {
    site.server
        .reload();  // The rest is either incomplete, or is replayed when this wakes the server.
  } else if (const Settings source = prepare_to_follow(site, primary); site.server.is_pinned()) {
    site.server.stop();
  } else {
    load_settings(site, source);
    upstream_ = upstream;
    contacts_.is_due(0ms);
    standstill_ = {};
  }
}

void Follower::prove(Site& site, const Replay& replay, const std::string& primary) {
  if (!upstream_ || contacts_.is_due(1s)) {
    const std::optional<Upstream> earlier = std::exchange(upstream_, std::nullopt);
    const Steadiness standstill =
        std::exchange(standstill_, {});  // An unreachable primary explains it.
    upstream_ = site.contact(primary, site.limit(kQueryPatience));
    upstream_->position = earlier.value_or(*upstream_).position;
    standstill_ = standstill;
    if (!replay.has_receiver) {
      site.server.reload();  // It would wait for wal_retrieve_retry_interval.
    }
  }
  if (replay.is_streaming && replay.replayed >= upstream_->position) {
    site.change_note([](Note& note) {
      note = {.epoch = note.epoch,
              .promotion = note.promotion,
              .previous = note.promotion,
              .checkpoint = note.checkpoint,
              .position = note.position};
    });
    is_proven_ = true;
    upstream_.reset();
    return;
  }
  const bool lacks_wal = upstream_->slot > replay.replayed;
  if (standstill_.observe(position_text(replay.replayed)) >=
          (lacks_wal ? 5s : kLongestStandstill) &&
      replay.is_idle && replay.replayed < upstream_->position && upstream_->slot) {
    require_repair(site, Repair::copy_due,
                   lacks_wal ? "the primary no longer has the WAL that it requires"
                             : "it does not replay the primary's WAL");
  }
}

void Follower::advance(Site& site, Session& session, const Replay& replay, Condition& condition) {
  const auto primary = site.running_primary();
  if (replay.list != kNoStandby) {
    load_settings(site, {{"synchronous_standby_names", kNoStandby}});
  }
  if (replay.is_idle && site.is_known() && replay.replayed < site.note().position) {
    site.change_note([](Note& note) { note.is_behind = true; });
  } else if (replay.is_paused && has_low_limits(site, session)) {
    site.context.log(agent::LogSeverity::notice,
                     "restarting the server with the higher limits of the primary");
    site.server.stop();
  } else if (!replay.source.empty() && must_detach(site, replay.source)) {
    load_settings(site, {{"primary_conninfo", ""}, {"primary_slot_name", ""}});
    is_proven_ = false;
    upstream_.reset();
  } else if (!primary) {
    condition.notice = condition.notice.empty() ? without_primary(site) : condition.notice;
    condition.is_busy = condition.phase == Phase::starting;
    return;
  } else if (replay.source.empty()) {
    if (replay.is_idle && !replay.has_receiver) {
      attach(site, session, replay, *primary);
    }
  } else if (!*is_proven_) {
    prove(site, replay, *primary);
  } else {
    condition.is_busy = false;
  }
}

void Follower::look(Site& site, Session& session, Condition& condition) {
  const Replay replay = observe(site, session);
  is_proven_ = replay.is_streaming && is_proven_.value_or(site.shared().phase == Phase::streaming);
  // A server receives WAL only after it has replayed its own, whose amount is unknown.
  const bool is_ready =
      (replay.is_idle || (replay.received != 0 &&
                          replay.replayed + site.parameters.max_replay_lag >= replay.received)) &&
      (!site.is_known() || replay.replayed >= site.note().position);
  condition.phase = *is_proven_                       ? Phase::streaming
                    : is_ready || replay.is_streaming ? Phase::standby
                                                      : Phase::starting;
  condition.timeline = replay.timeline;
  condition.keeps_score = !site.view().is_durable;
  if (is_ready) {
    set_score(site, condition);
  }
  if (replay.is_streaming) {
    lag_ = lag_updates_.is_due(10s) || !*is_proven_
               ? std::max(replay.offered, replay.replayed) - replay.replayed
               : lag_;
    condition.lag = lag_;
  }
  condition.summary = summary_of(site, condition.phase, replay.is_streaming);
  if (site.may_act()) {
    condition.is_busy = true;
    advance(site, session, replay, condition);
  }
}

void Follower::look_from_outside(Site& site, Condition& condition) {
  const auto primary = site.running_primary();
  const std::string waiting_in = site.server.idle_replay();
  const Milliseconds steady = standstill_.observe(waiting_in);
  const Milliseconds idle = waiting_in.empty() ? 0ms : steady;
  condition.summary = "replaying its WAL";
  condition.is_busy = true;
  if (!site.may_act()) {
    return;
  }
  if (is_recovering(site.note())) {
    if (primary &&
        !(follows_recorded_promotion(site) && site.server.has_settings(site.source(*primary)))) {
      load_settings(site, prepare_to_follow(site, *primary));
      standstill_ = {};
      return;
    }
  } else if (!primary && idle >= 3s) {
    // After some crashes, a standby accepts no connections until it receives more WAL.
    condition.phase = Phase::standby;
    set_score(site, condition);
  }
  if (primary && idle >= kLongestStandstill) {
    standstill_ = {};
    site.contact(*primary, site.limit(kQueryPatience));
    require_repair(site, Repair::copy_due, "its replay does not reach a consistent state");
  }
}

}  // namespace mainstay::postgresql
