// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/origin.h"

#include "core/base/format.h"

namespace mainstay::postgresql {
namespace {

void require_supported(const Site& site, const Data& data) {
  if (data.major < kOldestMajor) {
    throw Failure(
        formatted("the agent requires PostgreSQL {} or later, but the data is of version {}",
                  kOldestMajor, data.major));
  }
  if (data.is_in_recovery) {
    throw Failure(formatted("{} has recovery.signal. Finish the recovery first",
                            site.files.pgdata().string()));
  }
  if (site.note().is_incomplete()) {
    throw Failure(
        formatted("a rewind or a copy of {} was interrupted. If you have replaced the data since "
                  "then, delete {}",
                  site.files.pgdata().string(), site.note_file().string()));
  }
}

Database database_of(const Site& site, const Data& data) {
  return {.system = data.system,
          .major = data.major,
          .epoch = random_hex(8),
          .promotions = {random_hex(6)},
          .set = {.primary = site.self,
                  .members = {site.self},
                  .is_synchronous = site.parameters.mode != Mode::async}};
}

void note_origin(Site& site, const Database& database, const Data& data) {
  site.change_note([&](Note& note) {
    note = {.epoch = database.epoch,
            .is_writable = !data.is_standby,
            .was_primary = !data.is_standby || note.has_written(data.timeline),
            .accepts_label = true};
    note.has_entered(database.promotions.back());
  });
}

std::map<std::string, Report> all_reports(const Site& site, Phase own_phase) {
  std::map<std::string, Report> reports{{site.self, report_data(site)}};
  reports[site.self].phase = own_phase;
  for (const auto& [node, peer] : site.peers()) {
    // Each probe reports, so an idle node without a report does not have the agent.
    if (peer.report || peer.state != agent::NodeState::online || !site.view().is_idle) {
      reports[node] = peer.report.value_or(Report{});
    }
  }
  return reports;
}

void prepare_command(Site& site) {
  site.refresh();
  if (site.view().nodes.empty()) {
    throw Failure(site.view().obstacle.empty() ? "the cluster is not running on this node"
                                               : site.view().obstacle);
  }
}

}  // namespace

Report report_data(const Site& site) {
  const Data data = site.files.inspect();
  const bool is_incomplete = site.note().is_incomplete();
  return {.contents =
              is_incomplete && data.contents == Contents::unknown ? Contents::none : data.contents,
          .system = data.system,
          .timeline = data.timeline,
          .position = data.end_of_wal,
          .was_primary =
              !is_incomplete && (!data.is_standby || site.note().has_written(data.timeline))};
}

void begin_database(Site& site, Condition& condition) {
  const std::string remedy =
      "To choose the node whose data is the database, run " + site.command("adopt", "NODE");
  const Data data = site.files.inspect();
  if (data.contents == Contents::unknown && !site.note().is_incomplete()) {
    throw Failure(formatted("cannot use {}: {}", site.files.pgdata().string(), data.problem));
  }
  const FirstPrimary first = first_primary(all_reports(site, condition.phase));
  if (first.node != site.self) {
    condition.phase =
        first.needs_person && condition.phase == Phase::starting ? Phase::blocked : condition.phase;
    condition.notice = first.node.empty() ? formatted("{}. {}", first.reason, remedy) : "";
    condition.is_busy = !first.needs_person;
    return;
  }
  require_supported(site, data);

  // A note without its record means nothing, whereas a record without its note would block.
  const Database database = database_of(site, data);
  note_origin(site, database, data);
  site.record(database, site.limit(2s));
  site.context.log(agent::LogSeverity::notice, "the data of this node is the database");
  condition.is_busy = true;
}

std::string adopt(Site& site) {
  prepare_command(site);
  if (const auto primary = site.peer_in(Phase::primary)) {
    throw Failure(
        formatted("a primary is running on {}. Stop it first, for example with 'mainstay resource "
                  "disable {}'",
                  *primary, site.context.resource_id()));
  }
  const Data data = site.files.inspect();
  if (data.contents == Contents::none || data.contents == Contents::unknown) {
    throw Failure(formatted("cannot use {}: {}", site.files.pgdata().string(),
                            data.problem.empty() ? "it has no data" : data.problem));
  }
  require_supported(site, data);
  if (site.view().is_durable && site.database() && site.database()->set.primary == site.self &&
      judge_data(data, site.note(), *site.database(), site.self) == Verdict::run &&
      site.note().repair == Repair::none) {
    return "the data of this node already is the database";
  }
  Database database = database_of(site, data);
  database.is_adopted = true;
  site.record(database, site.limit(10s), agent::WriteKind::takeover);
  note_origin(site, database, data);
  return "the data of this node is now the database";
}

std::string reinit(Site& site, bool discards_data) {
  prepare_command(site);
  const auto primary = site.running_primary();
  if (!primary || !site.view().is_durable) {
    throw Failure("no other node runs the primary, so this data may be the only copy");
  }
  if (const auto job = agent::job_status(site.context, kRepairJob); job && job->process) {
    throw Failure("a rewind or a copy is running: " + job->progress);
  }
  agent::clear_job(site.context, kRepairJob);
  site.change_note([&](Note& note) {
    note.repair = note.is_incomplete() ? note.repair : Repair::copy_due;
    note.keeps_data = true;
    note.discards_data = discards_data;
  });
  return formatted("the data will be copied from {}. See 'mainstay status'", *primary);
}

}  // namespace mainstay::postgresql
