// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/data_copy.h"

#include <sys/stat.h>

#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include "core/base/format.h"
#include "plugins/postgresql/configuration_files.h"
#include "plugins/postgresql/old_data.h"

namespace mainstay::postgresql {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kRoomForWal = 64UL << 20U;

/// A directory of the database.
struct Root {
  Path path;
  bool is_tablespace = false;
  std::optional<std::uint64_t> size = {};  ///< nothing if the copy does not use it
};

std::vector<Root> roots_of(const Site& site, Session& primary) {
  std::map<Path, Root> roots{{site.files.pgdata(), {site.files.pgdata(), false, 0}}};
  const Path wal =
      site.note().wal_directory.empty() ? site.files.pgdata() : Path(site.note().wal_directory);
  roots[wal] = {wal, false, kRoomForWal};
  for (const std::string& path : site.note().tablespaces) {
    roots[path] = {path, true};
  }
  for (const Row& row : primary.query(
           "SELECT pg_tablespace_location(oid), pg_tablespace_size(oid) FROM pg_tablespace",
           10min)) {
    const bool is_outside = row.text(0).starts_with('/');
    const Path path = is_outside ? Path(row.text(0)) : site.files.pgdata();
    roots[path] = {path, is_outside, roots[path].size.value_or(0) + row.number(1)};
  }
  std::vector<Root> all;
  for (const auto& [path, root] : roots) {
    if (path != site.files.pgdata() &&
        path.string().starts_with(site.files.pgdata().string() + "/")) {
      throw Failure(formatted(
          "{} is inside the data directory, which PostgreSQL's tools cannot copy", path.string()));
    }
    all.push_back(root);
  }
  return all;
}

dev_t device_of(const Path& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 ? status.st_dev : 0;
}

/// Moving the old data frees space only if it leaves the file system.
void require_space(const Site& site, const std::vector<Root>& roots, bool has_moved) {
  std::map<dev_t, std::uint64_t> required;
  for (const Root& root : roots) {
    const std::uint64_t size = required[device_of(root.path)] += root.size.value_or(0);
    const bool is_mount_point = device_of(root.path) != device_of(root.path / "..");
    if (free_bytes(root.path) < size && (has_moved || !is_mount_point)) {
      throw Failure(
          formatted("the copy requires {} MB of free space in {}. To delete the old data first, "
                    "add discard=true to {}",
                    size >> 20U, root.path.string(), site.command("reinit", site.self)));
    }
  }
}

void remove_all(const Site& site, const Path& path) {
  site.files.run({"rm", "-rf", "--", path}, agent::time_left(site.context));
}

void clear_old_data(Site& site, const std::vector<Root>& roots, bool keeps_data) {
  site.change_note([&](Note& note) {
    // After the old data has gone, anything in the directories was put there by an administrator.
    if (note.repair != Repair::moving) {
      note.aside = dated_name(keeps_data || note.repair == Repair::copying ? "kept" : "obsolete");
    }
    note.repair = Repair::moving;
  });
  site.context.progress("moving the old data aside");
  for (const Root& root : roots) {
    for (const Path& entry : site.note().discards_data
                                 ? contents_of(site, root.path, root.is_tablespace)
                                 : std::vector<Path>()) {
      remove_all(site, entry);
    }
    move_aside(site, root.path, root.is_tablespace, site.note().aside);
  }
  site.change_note([](Note& note) {
    note.repair = Repair::copying;
    note.discards_data = false;
  });
}

void report_progress(const Site& site, const std::string& primary, Session& session,
                     const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  try {
    while (!std::condition_variable_any().wait_for(lock, stop, 1s,
                                                   [&] { return stop.stop_requested(); })) {
      for (const Row& row :
           session.query("SELECT 100 * backup_streamed / nullif(backup_total, 0) FROM "
                         "pg_stat_progress_basebackup "
                         "JOIN pg_stat_activity USING (pid) WHERE usename = current_user",
                         10s)) {
        site.context.progress(formatted("copying from {}: {} %", primary, row.number(0)));
      }
    }
  } catch (const Failure& failure) {
    site.context.log(agent::LogSeverity::warning,
                     formatted("the progress of the copy is unknown: {}", failure.what()));
  }
}

/// pg_basebackup requires empty directories, which a mount point never is.
void fetch(const Site& site, const std::string& primary, Session& session,
           const std::vector<Root>& roots) {
  agent::CommandLine command{site.files.program(site.database()->major, "pg_basebackup"),
                             "--dbname=" + site.connection(primary),
                             "--no-password",
                             "--checkpoint=fast",
                             "--wal-method=stream",
                             "--no-sync",
                             "--no-manifest",
                             "--label=mainstay"};
  for (const Root& root : roots) {
    const std::string incoming = root.path / kIncoming;
    if (root.size) {
      command.push_back(root.is_tablespace
                            ? formatted("--tablespace-mapping={}={}", root.path.string(), incoming)
                        : root.path == site.files.pgdata() ? "--pgdata=" + incoming
                                                           : "--waldir=" + incoming);
    }
  }
  site.context.progress(formatted("copying from {}: 0 %", primary));
  const std::jthread reporter(
      [&](const std::stop_token& stop) { report_progress(site, primary, session, stop); });
  site.files.run(command, agent::time_left(site.context));
}

void move_into_place(const Site& site, const std::vector<Root>& roots) {
  const AsUser as_user(site.files.account());
  for (const Root& root : roots) {
    for (const std::string& name : names_in_directory(root.path / kIncoming)) {
      if (name != "lost+found") {
        fs::rename(root.path / kIncoming / name, root.path / name);
      }
    }
    fs::remove_all(root.path / kIncoming);
  }
  const Path& pgdata = site.files.pgdata();
  std::vector<Path> links{pgdata / "pg_wal"};
  for (const std::string& name : names_in_directory(pgdata / "pg_tblspc")) {
    links.push_back(pgdata / "pg_tblspc" / name);
  }
  for (const Path& link : links) {
    if (const Path target = fs::is_symlink(link) ? fs::read_symlink(link) : Path();
        target.filename() == kIncoming) {
      fs::remove(link);
      fs::create_directory_symlink(target.parent_path(), link);
    }
  }
  // The server refuses a directory that others can read.
  fs::permissions(pgdata, fs::status(pgdata / "base").permissions());
}

}  // namespace

void copy_data(Site& site, const std::string& primary, Session& session, bool keeps_data) {
  site.files.program(site.database()->major, "pg_basebackup");  // It throws if that is missing.
  if (const Data data = site.files.inspect(); !site.note().is_incomplete()) {
    make_owned_directory(site, site.files.pgdata());
    import_configuration(site, session, data);
    save_configuration(site, data);
    site.change_note([&](Note& note) {
      note.wal_directory = site.files.wal_directory().value_or(note.wal_directory);
      const std::vector<Path> tablespaces = site.files.tablespaces();
      note.tablespaces.assign(tablespaces.begin(), tablespaces.end());
    });
  }
  const std::vector<Root> roots = roots_of(site, session);
  for (const Root& root : roots) {
    make_owned_directory(site, root.path);
    remove_all(site, root.path / kIncoming);
  }
  if (!site.note().discards_data) {
    require_space(site, roots, false);
  }
  clear_old_data(site, roots, keeps_data);
  require_space(site, roots, true);
  fetch(site, primary, session, roots);
  move_into_place(site, roots);
}

}  // namespace mainstay::postgresql
