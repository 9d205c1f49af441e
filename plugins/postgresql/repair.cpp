// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/repair.h"

#include <vector>

#include "core/base/format.h"
#include "plugins/postgresql/archive.h"
#include "plugins/postgresql/configuration_files.h"
#include "plugins/postgresql/data_copy.h"
#include "plugins/postgresql/old_data.h"

namespace mainstay::postgresql {
namespace {

/// The user's defaults must not end a long repair.
constexpr const char* kRepairOptions =
    "dbname=postgres options='-c statement_timeout=0 -c idle_session_timeout=0 -c "
    "search_path=pg_catalog'";

/// Returns the primary. The server has stopped before the record is read, so it has confirmed no
/// commit since then.
std::string obtain_permission(Site& site) {
  if (site.server.find() || site.server.has_processes()) {
    throw Failure("a server is running in " + site.files.pgdata().string());
  }
  site.refresh();
  const auto primary = site.running_primary();
  if (!primary || !site.view().is_durable || !site.view().is_managed ||
      site.peer_in(Phase::unrecorded) || !may_replace_data(site.database()->set, site.self)) {
    throw Failure("the record no longer permits it");
  }
  site.record(Database(*site.database()),
              30s);  // Only a write shows that the record is the latest one.
  return *primary;
}

/// Returns false if a copy is required.
bool rewind(Site& site, const std::string& primary, Session& session, const Data& data) {
  site.context.progress("waiting for a checkpoint on " + primary);
  // Before its first checkpoint, the primary's control file names the old timeline.
  session.query("CHECKPOINT", agent::time_left(site.context));
  save_diverged_wal(
      site, data,
      fork_point(site.files.history(data.timeline), site.contact(primary, 30s).history));
  save_configuration(site, data);
  site.context.progress("rewinding from " + primary);
  site.change_note([&](Note& note) {
    note.repair = Repair::rewinding;
    note.wal_directory = site.files.wal_directory().value_or("");
    const std::vector<Path> tablespaces = site.files.tablespaces();
    note.tablespaces.assign(tablespaces.begin(), tablespaces.end());
  });
  try {
    site.files.run({site.files.program(data.major, "pg_rewind"),
                    "--target-pgdata=" + site.files.pgdata().string(),
                    formatted("--source-server={} {}", site.connection(primary), kRepairOptions),
                    "--no-ensure-shutdown", "--no-sync"},
                   agent::time_left(site.context));
  } catch (const Failure& failure) {
    site.context.log(agent::LogSeverity::warning,
                     formatted("the rewind has failed, so the data is copied: {}", failure.what()));
    return false;
  }
  return site.files.has_file("backup_label");  // Otherwise, it has found nothing to rewind.
}

void finish(Site& site, Repair result) {
  const Database database = *site.database();
  restore_configuration(site);
  site.files.write("standby.signal", "");
  site.context.progress("writing the data to disk");
  std::vector<Path> directories = site.files.tablespaces();
  directories.insert(directories.end(), {site.files.pgdata(), site.files.pgdata() / "pg_wal"});
  for (const Path& directory : directories) {
    sync_file_system(site, directory);
  }
  site.change_note([&](Note& note) {
    note = {.epoch = database.epoch, .accepts_label = true, .repair = result};
    note.has_entered(database.promotions.back());
  });
}

}  // namespace

void repair_data(Site& site) {
  const std::string primary = obtain_permission(site);
  const Database database = *site.database();
  const Data data = site.files.inspect();
  const Verdict verdict = judge_data(data, site.note(), database, site.self);
  if (verdict != Verdict::rewind && verdict != Verdict::copy && verdict != Verdict::copy_and_keep) {
    return;
  }
  site.contact(primary, 30s);
  Session session = site.connect(primary, kRepairOptions, 30s);
  site.refresh();
  // The session ends with its server, so that server is the one that the record names.
  if (site.running_primary() != primary || site.database()->promotions != database.promotions ||
      session.row("SELECT pg_is_in_recovery()", 30s).flag(0)) {
    throw Failure("the primary has changed");
  }
  bool keeps_data = verdict == Verdict::copy_and_keep || !database.set.is_synchronous;
  try {
    // The WAL of data that is kept may belong to a timeline whose number the primary also uses.
    if (verdict != Verdict::copy_and_keep && data.system == database.system &&
        !site.note().is_incomplete()) {
      archive_remaining_wal(site);
    }
  } catch (const Failure& failure) {
    site.context.log(agent::LogSeverity::warning, failure.what());
    keeps_data = true;
  }
  const bool is_rewound =
      verdict == Verdict::rewind && data.is_clean && rewind(site, primary, session, data);
  if (!is_rewound) {
    // Unless a rewind has saved it, diverged WAL is only in the old data.
    copy_data(site, primary, session, keeps_data || (verdict == Verdict::rewind && !data.is_clean));
  }
  finish(site, is_rewound ? Repair::rewound : Repair::copied);
}

void tidy_data(Site& site) {
  site.refresh();
  if (site.note().repair == Repair::none) {
    delete_obsolete_data(site);
    archive_remaining_wal(site);
  }
}

}  // namespace mainstay::postgresql
