// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/launcher.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/number.h"
#include "plugins/postgresql/follower.h"

namespace mainstay::postgresql {
namespace {

constexpr int kCrashesBeforeCopy = 3;
constexpr Position kPageHeader = 64;  ///< The shutdown record may span one.

std::string crash_file(const Site& site) {
  return agent::state_path(site.context, ".crashes");
}

int crashes(const Site& site) {
  return leading_number<int>(read_text(crash_file(site)).value_or("")).value_or(0);
}

/// 1 s after the first failure, and at most a minute.
Milliseconds pause_after(int failures) {
  return std::min<Milliseconds>(1s * (1U << static_cast<unsigned>(std::clamp(failures - 1, 0, 6))),
                                60s);
}

bool is_failover_pending(const Site& site) {
  return !site.running_primary() && std::ranges::any_of(site.peers(), [&](const auto& each) {
    return each.second.is_standby() && site.database()->set.members.contains(each.first);
  });
}

void require_space(const Site& site, const Data& data) {
  for (const Path& directory : {site.files.pgdata(), site.files.pgdata() / "pg_wal"}) {
    if (free_bytes(directory) < 2 * data.segment_size) {
      throw Failure(
          formatted("the file system of {} is full. The server starts when it has free space",
                    directory.string()));
    }
  }
}

/// Nothing if no primary can be reached. The running server is checked in any case.
std::optional<bool> has_diverged(const Site& site, const Data& data) {
  try {
    const auto primary = site.running_primary();
    return primary ? std::optional(data.position >
                                   fork_point(site.files.history(data.timeline),
                                              site.contact(*primary, site.limit(1s)).history))
                   : std::nullopt;
  } catch (const Failure&) {
    return std::nullopt;
  }
}

void launch(Site& site, const Data& data) {
  LaunchOptions options{.address = site.address()};
  if (is_recovering(site.note())) {
    const auto primary = site.running_primary();
    options.source = primary ? prepare_to_follow(site, *primary) : Settings{};
  } else {
    const std::optional<bool> is_diverged = has_diverged(site, data);
    const bool is_decided = data.is_closed && is_diverged.has_value();
    options.is_pinned = data.has_crashed ||
                        (site.note().has_written(data.timeline) && !is_decided) ||
                        is_diverged.value_or(false);
  }
  site.files.disable_distribution_start();
  site.files.own_lost_and_found();
  retire(site);
  site.server.launch(data, options);
}

}  // namespace

void count_crash(const Site& site) {
  agent::detail::replace_file(crash_file(site), std::to_string(crashes(site) + 1));
}

void forget_crashes(const Site& site) {
  ::unlink(crash_file(site).c_str());
}

void retire(Site& site) {
  if (site.note().is_writable && site.files.major() != 0) {
    site.files.write("standby.signal", "");
    site.change_note([](Note& note) { note.is_writable = false; });
  }
}

std::string explain(const Site& site, Verdict verdict, const Data& data) {
  const std::string pgdata = site.files.pgdata().string();
  const std::string reinit =
      "To replace it with a copy of the primary, run " + site.command("reinit", site.self);
  if (verdict == Verdict::missing) {
    return formatted("{} has disappeared. Mount its file system. {}", pgdata, reinit);
  }
  if (verdict == Verdict::unreadable) {
    return formatted("cannot use {}: {}. {}", pgdata, data.problem, reinit);
  }
  const char* const why =
      verdict == Verdict::foreign ? "has another database"
      : verdict == Verdict::restored
          ? "has been restored, or is older than the data that this node had"
          : "was a primary outside the cluster, and may have commits that no other node has";
  return formatted("{} {}. {}. To make it the database instead, run {}", pgdata, why, reinit,
                   site.command("adopt", site.self));
}

void Launcher::repair(Site& site, Verdict verdict, Condition& condition) {
  condition.phase = Phase::repairing;
  condition.summary = formatted("waiting for a {}", verdict == Verdict::rewind ? "rewind" : "copy");
  if (const auto job = agent::job_status(site.context, kRepairJob);
      job && job->result && job->result->code != agent::OcfExitCode::success) {
    condition.notice = "the repair has failed, and is retried: " + job->result->reason;
    if (since_failure_.observe(formatted("repair {}", failed_repairs_)) <
        pause_after(failed_repairs_ + 1)) {
      return;
    }
    ++failed_repairs_;
  }
  if (const auto other = site.peer_in(Phase::unrecorded)) {
    condition.notice =
        formatted("no data is replaced until the data of {} is adopted or replaced", *other);
  } else if (!site.running_primary()) {
    failed_repairs_ = 0;
    condition.notice = formatted(
        "the data requires a repair, which waits for a primary. If no other node has the data, run "
        "{}",
        site.command("adopt", site.self));
  } else if (!may_replace_data(site.database()->set, site.self)) {
    condition.is_busy = true;
  } else {
    agent::clear_job(site.context, kTidyJob);
    if (const agent::ActionResult started = agent::start_job(site.context, kRepairJob);
        started.code != agent::OcfExitCode::success) {
      throw Failure(started.reason);
    }
    condition.is_busy = true;
  }
}

/// After repeated crashes. A copy helps only if the server has reached its data.
bool Launcher::must_wait(Site& site, Condition& condition) {
  const int count = crashes(site);
  if (count >= kCrashesBeforeCopy && site.running_primary() && site.server.has_reached_its_data() &&
      site.note().repair != Repair::copied) {
    site.context.log(agent::LogSeverity::warning,
                     "the data requires a copy: the server crashes repeatedly");
    site.change_note([](Note& note) {
      note.repair = Repair::copy_due;
      note.keeps_data = note.keeps_data || note.is_stranger;
    });
    forget_crashes(site);
    condition.is_busy = true;
    return true;
  }
  condition.notice =
      count < 2 ? ""
                : "the server has exited repeatedly, and is restarted after a pause. See its log";
  return count >= 2 &&
         since_failure_.observe(formatted("crash {}", count)) < pause_after(count - 1);
}

/// A start as a standby would empty the unlogged tables. A member that is ahead shows that the data
/// is an old copy, which must fetch the missing WAL as a standby.
bool Launcher::awaits_promotion(const Site& site, const Data& data) {
  if (!may_resume(data, site.note(), *site.database(), site.self) ||
      site.peer_in(Phase::unrecorded)) {
    return false;
  }
  if (unlogged_.first != data.checkpoint) {
    unlogged_ = {data.checkpoint, !site.files.databases_with_unlogged_tables().empty()};
  }
  return unlogged_.second && std::ranges::none_of(site.peers(), [&](const auto& each) {
           try {
             return each.second.is_standby() && site.contact(each.first, site.limit(1s)).position >
                                                    data.end_of_wal + kPageHeader;
           } catch (const Failure&) {
             return false;
           }
         });
}

void Launcher::look(Site& site, bool is_urgent, Condition& condition) {
  condition.summary = "starting";
  if (!is_urgent && Clock::now() - stopped_ < 1s && is_failover_pending(site)) {
    condition.keeps_score = site.database()->set.primary == site.self;
    condition.is_busy = true;
    return;
  }
  const Data data = site.files.inspect();
  const Verdict verdict = judge_data(data, site.note(), *site.database(), site.self);
  if (verdict == Verdict::rewind || verdict == Verdict::copy || verdict == Verdict::copy_and_keep) {
    repair(site, verdict, condition);
    return;
  }
  condition.phase = Phase::blocked;
  condition.summary = "blocked";
  if (verdict != Verdict::run) {
    condition.notice = explain(site, verdict, data);
    return;
  }
  failed_repairs_ = 0;
  require_space(site, data);
  if (awaits_promotion(site, data)) {
    site.files.disable_distribution_start();
    retire(site);
    condition.phase = Phase::starting;
    condition.summary = "it starts with its promotion, which keeps the unlogged tables";
    condition.score = promotion_score(site.database()->set, site.parameters.mode, site.self);
  } else if (!must_wait(site, condition)) {
    launch(site, data);
    condition.phase = Phase::starting;
    condition.summary = "starting";
    condition.is_busy = true;
  }
}

}  // namespace mainstay::postgresql
