// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/instance.h"

#include <utility>

#include "core/base/format.h"
#include "core/base/number.h"
#include "plugins/postgresql/archive.h"
#include "plugins/postgresql/old_data.h"
#include "plugins/postgresql/origin.h"
#include "plugins/postgresql/promotion.h"

namespace mainstay::postgresql {
namespace {

constexpr int kRunningPrimaryScore = 101;
constexpr Milliseconds kHeadStart = 5s;

std::string started_file(const Site& site) {
  return agent::state_path(site.context, ".started");
}

/// A server that was started outside the cluster must be restarted if no replica can reach it.
std::optional<int> running_primary_score(const Site& site) {
  const bool is_reachable =
      agent::was_started(site.context) || site.server.listens_on(site.address());
  return is_reachable ? std::optional(kRunningPrimaryScore) : std::nullopt;
}

Condition failed(const Site& site, std::string why) {
  return {.phase = site.note().is_writable ? Phase::primary : Phase::stopped,
          .failure = std::move(why)};
}

Condition repairing(const agent::JobStatus& job) {
  const std::size_t at = job.progress.rfind(": ");
  return {.phase = Phase::repairing,
          .summary = job.progress.empty() ? "preparing a repair" : job.progress,
          .progress = at == std::string::npos ? std::nullopt
                                              : leading_number<int>(job.progress.substr(at + 2))};
}

/// Why the agent changes nothing. Empty if that requires no attention.
std::string inaction(const Site& site) {
  if (!site.view().obstacle.empty() || site.view().is_durable) {
    return site.view().obstacle;
  }
  for (const auto& [node, peer] : site.peers()) {
    if (peer.state == agent::NodeState::offline) {
      return formatted(
          "{0} may have newer data, so this node waits for it. If {0} is lost and powered off, run "
          "{1}",
          node, site.command("adopt", site.self));
    }
  }
  return site.view().nodes.empty() ? ""
                                   : "the record is not durable, because a node does not respond "
                                     "or cannot write to its disk";
}

/// Commits would otherwise wait from the end of the server until the removal.
void leave_the_set(Site& site) {
  agent::wait_until(site.limit(2s), [&] {
    site.refresh();
    return !site.view().is_durable || !site.running_primary() ||
           may_replace_data(site.database()->set, site.self);
  });
}

/// A stop must not fail for this: the cluster would fence the node.
template <class Work>
void if_possible(const Site& site, Work work) {
  try {
    work();
  } catch (const std::exception& error) {
    site.context.log(agent::LogSeverity::warning, error.what());
  }
}

}  // namespace

bool Instance::is_active(const Site& site) {
  return ::access(started_file(site).c_str(), F_OK) == 0 || site.server.find();
}

void Instance::start(const Site& site) {
  agent::detail::replace_file(started_file(site), "");
  launcher_.make_way();
  if (!site.server.find()) {
    site.server.stop();
    if_possible(site, [&] { announce(site, {}); });
    head_start_end_ = Clock::now() + kHeadStart;
  }
}

/// A new connection now and then shows that the postmaster works.
bool Instance::is_in_recovery(const Site& site) {
  constexpr const char* kQuery = "SELECT pg_is_in_recovery()";
  std::optional<Session>& session = running_.session;
  const bool is_due = running_.reconnections.is_due(10s);
  if (session && !is_due) {
    try {
      return session->row(kQuery, site.limit(2s)).flag(0);
    } catch (const SessionFailure&) {
      session.reset();
    }
  }
  const Milliseconds limit = agent::time_left(site.context) / 2;
  try {
    session = site.server.connect(limit);
  } catch (const SessionFailure& failure) {
    if (failure.kind != SessionFailure::Kind::rejected || !session || !session->is_usable()) {
      session.reset();
      throw;
    }
  }
  return session->row(kQuery, limit).flag(0);
}

/// Reading the data starts a process, so the verdict is kept until one of its inputs changes.
Verdict Instance::judge(const Site& site) {
  const Database& database = *site.database();
  const Note& note = site.note();
  const std::string inputs =
      formatted("{} {} {} {} {} {} {}", database.epoch, database.promotions.back(), note.epoch,
                static_cast<int>(note.repair), note.is_behind, running_.is_primary,
                !site.is_known() && database.set.members.contains(site.self));
  if (inputs != running_.judged) {
    running_.data = site.files.inspect();
    if (running_.data.contents == Contents::unknown) {  // The server may just be writing the file.
      throw Failure(
          formatted("cannot read {}: {}", site.files.pgdata().string(), running_.data.problem));
    }
    running_.verdict = judge_data(running_.data, note, database, site.self);
    running_.judged = inputs;
  }
  return running_.verdict;
}

void Instance::look_at_primary(Site& site, Condition& condition) {
  condition.summary = "primary";
  if (!site.database()) {
    // Only a clean stop shows whether this is the distribution's unused cluster.
    condition.keeps_score = false;
    condition.score =
        site.files.inspect().may_be_unused ? std::nullopt : running_primary_score(site);
    if (site.may_act() && condition.score) {
      begin_database(site, condition);
    }
    return;
  }
  const Verdict verdict = judge(site);
  condition.is_recorded = verdict == Verdict::run && site.database()->set.primary == site.self;
  condition.keeps_score = false;
  if (condition.is_recorded || (!site.view().is_durable && !site.peer_in(Phase::primary))) {
    condition.score = running_primary_score(site);
  }
  if (!condition.is_recorded) {
    condition.notice =
        "the record does not name this primary. To make its data the database, run " +
        site.command("adopt", site.self);
    return;
  }
  if (std::exchange(is_newly_promoted_, false)) {
    running_.leader.note_promotion();
  }
  running_.leader.look(site, *running_.session, condition);
  if (site.may_act()) {
    forget_crashes(site);
    running_.upkeep.run(site, *running_.session, true);
    site.change_note([&](Note& note) {
      note.has_entered(site.database()->promotions.back());
      note.is_writable = note.was_primary = true;
      note.accepts_label = false;
    });
  }
}

void Instance::tidy(const Site& site, Condition& condition) {
  const auto job = agent::job_status(site.context, kTidyJob);
  if (job && job->result && job->result->code != agent::OcfExitCode::success) {
    condition.notice = job->result->reason;
  }
  if (running_.tidying.is_due(60s) && !(job && job->process)) {
    if (has_obsolete_data(site) || has_unarchived_wal(site, *running_.session)) {
      agent::start_job(site.context, kTidyJob);
    } else if (job) {
      agent::clear_job(site.context, kTidyJob);
    }
  }
}

/// When all instances start together, the first one with a score is promoted. That should be the
/// recorded primary, so a replica delays its first score while that server is starting.
void Instance::let_primary_go_first(const Site& site, Condition& condition) {
  if (!condition.score) {
    return;
  }
  const auto primary = site.peers().find(site.database()->set.primary);
  if (Clock::now() < head_start_end_ && primary != site.peers().end() &&
      (primary->second.is(Phase::stopped) || primary->second.is(Phase::starting))) {
    condition.keeps_score = condition.is_busy = true;
  } else {
    head_start_end_ = {};
  }
}

void Instance::look_at_standby(Site& site, Condition& condition) {
  condition.summary = "standby";
  if (!site.database()) {
    condition.keeps_score = false;
    if (site.may_act()) {
      begin_database(site, condition);
    }
    return;
  }
  if (const Verdict verdict = judge(site); verdict != Verdict::run) {
    condition = {.summary = "its data is not usable", .is_busy = site.may_act()};
    if (site.may_act()) {
      site.server.stop();
    }
  } else if (!running_.session) {
    condition.keeps_score = false;
    condition.phase = Phase::starting;
    running_.follower.look_from_outside(site, condition);
  } else {
    running_.follower.look(site, *running_.session, condition);
    let_primary_go_first(site, condition);
    // The upkeep is not urgent, and a promotion would have to wait for it.
    if (site.may_act() && site.context.action() == "monitor" && site.server.find() &&
        (condition.phase == Phase::streaming || !condition.is_busy)) {
      running_.upkeep.run(site, *running_.session, false);
    }
    if (site.may_act() && condition.phase == Phase::streaming) {
      forget_crashes(site);
      tidy(site, condition);
    }
  }
}

void Instance::look_at_server(Site& site, Condition& condition) {
  // If the server cannot be asked, its files show the role.
  bool is_primary =
      !site.files.has_file("standby.signal") && !site.files.has_file("recovery.signal");
  condition = {.phase = is_primary                                ? Phase::primary
                        : site.shared().phase == Phase::streaming ? Phase::streaming
                                                                  : Phase::starting,
               .keeps_score = true,
               .is_recorded = is_primary && site.database() &&
                              site.shared().promotion == site.database()->promotions.back()};
  try {
    if (is_primary || site.server.is_ready()) {
      is_primary = !is_in_recovery(site);
    } else {
      running_.session.reset();
    }
  } catch (const SessionFailure& failure) {
    if (failure.kind == SessionFailure::Kind::rejected) {  // for example by a full connection table
      throw Failure(formatted("the agent cannot connect to the server: {}", failure.what()));
    }
    if (is_primary || failure.kind == SessionFailure::Kind::timed_out) {
      condition = {.phase = is_primary ? Phase::primary : Phase::stopped,
                   .failure = failure.what()};
      return;
    }
    running_.session.reset();
  }
  if (std::exchange(running_.is_primary, is_primary) != is_primary) {
    running_.upkeep = {};
  }
  condition.phase = is_primary                          ? Phase::primary
                    : condition.phase == Phase::primary ? Phase::starting
                                                        : condition.phase;
  is_primary ? look_at_primary(site, condition) : look_at_standby(site, condition);
}

Condition Instance::look(Site& site, bool is_urgent) {
  // The job changes the note, so the note must be read after the job has ended.
  const auto job = agent::job_status(site.context, kRepairJob);
  site.refresh();
  if (job && job->process) {
    return repairing(*job);
  }
  const auto postmaster = site.server.find();
  if (!postmaster && agent::was_started(site.context)) {
    return failed(site, "the server has exited");
  }
  if (postmaster.value_or(agent::Process{}) != running_.postmaster) {
    running_ = {.postmaster = postmaster.value_or(agent::Process{})};
  }
  Condition condition{.summary = "waiting"};
  try {
    if (postmaster) {
      look_at_server(site, condition);
    }
    if (site.may_act()) {
      site.create_credentials();
    }
    if (!postmaster && site.may_act()) {
      site.database() ? launcher_.look(site, is_urgent, condition)
                      : begin_database(site, condition);
    }
  } catch (const std::exception& error) {
    condition.notice = error.what();
  }
  running_.upkeep.add_to(condition);
  // A running server only waits for a fencing, which the cluster reports itself.
  if (condition.notice.empty() && !postmaster) {
    condition.notice = inaction(site);
  }
  return condition;
}

Condition Instance::promote(Site& site) {
  Condition condition;
  // The record is not durable for a moment after a fencing.
  const bool is_ready = agent::wait_until(agent::time_left(site.context) / 2, [&] {
    condition = look(site, true);
    if (!condition.failure.empty()) {
      throw Failure(condition.failure);
    }
    if (site.view().is_durable && site.database() &&
        !promotion_score(site.database()->set, site.parameters.mode, site.self)) {
      throw Failure("this node may lack acknowledged commits");
    }
    if (!site.view().obstacle.empty() || condition.phase == Phase::blocked ||
        site.peer_in(Phase::unrecorded)) {
      throw Failure(condition.notice);
    }
    return condition.score && site.view().is_durable &&
           (condition.phase == Phase::primary || !site.peer_in(Phase::primary));
  });
  if (!is_ready) {
    const auto other = site.peer_in(Phase::primary);
    throw Failure(other                      ? "a primary is running on " + *other
                  : condition.notice.empty() ? "the server is not ready: " + condition.summary
                                             : condition.notice);
  }
  if (condition.phase == Phase::primary) {
    return condition;
  }
  promote_server(site, running_.session ? &*running_.session : nullptr);
  is_newly_promoted_ = true;
  return {.phase = Phase::primary,
          .summary = "primary",
          .score = kRunningPrimaryScore,
          .is_recorded = true,
          .access = condition.access};
}

void Instance::stop_server(Site& site) {
  running_ = {};
  if (agent::was_started(site.context) && !site.server.find()) {
    if_possible(site, [&] { count_crash(site); });
  }
  site.server.stop();
}

void Instance::demote(Site& site) {
  stop_server(site);
  launcher_.make_way();
  agent::detail::replace_file(started_file(site), "");
  if_possible(site, [&] {
    site.refresh();
    announce(site, {.keeps_score = true});
  });
}

void Instance::stop(Site& site) {
  if_possible(site, [&] {
    site.refresh();
    if (site.server.find() && site.files.has_file("standby.signal")) {
      announce(site, {.phase = Phase::stopped});
      leave_the_set(site);
    }
  });
  for (const char* job : {kRepairJob, kTidyJob}) {
    if (const agent::ActionResult cleared = agent::clear_job(site.context, job);
        cleared.code != agent::OcfExitCode::success) {
      throw Failure(cleared.reason);
    }
  }
  stop_server(site);
  ::unlink(started_file(site).c_str());
  if_possible(site, [&] {
    site.refresh();
    announce(site, {.phase = Phase::stopped});
    retire(site);
    // This reveals the restore of any backup that was made while the server was running.
    if (const Data data = site.files.inspect();
        data.is_clean && site.is_known() && site.note().repair == Repair::none &&
        judge_data(data, site.note(), *site.database(), site.self) == Verdict::run) {
      site.change_note([&](Note& note) { note.checkpoint = data.checkpoint; });
    }
  });
}

}  // namespace mainstay::postgresql
