// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/old_data.h"

#include <sys/stat.h>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/base/number.h"

namespace mainstay::postgresql {
namespace {

namespace fs = std::filesystem;

Path sibling_of(const Path& root) {
  return fs::weakly_canonical(root).string() + ".mainstay";
}

std::vector<Path> obsolete_directories(const Site& site) {
  std::vector<Path> roots = site.files.tablespaces();
  roots.push_back(site.files.pgdata());
  if (const auto wal = site.files.wal_directory()) {
    roots.push_back(*wal);
  }
  const AsUser as_user(site.files.account());
  std::vector<Path> found;
  for (const Path& root : roots) {
    for (const std::string& name : names_in_directory(sibling_of(root))) {
      if (name.starts_with("obsolete-")) {
        found.push_back(sibling_of(root) / name);
      }
    }
  }
  return found;
}

/// The original is deleted only after its copy is durable.
void move_to_other_file_system(const Site& site, const std::vector<Path>& entries,
                               const Path& aside) {
  const auto run = [&](agent::CommandLine command) {
    command.insert(command.end(), entries.begin(), entries.end());
    return site.files.run(command, agent::time_left(site.context));
  };
  const std::string sizes = run({"du", "--summarize", "--total", "--block-size=1", "--"});
  const auto size =
      leading_number<std::uint64_t>(sizes.substr(sizes.rfind('\n', sizes.size() - 2) + 1))
          .value_or(0);
  if (free_bytes(aside) < size + size / 10) {
    throw Failure(
        formatted("{} lacks {} MB of free space for the old data. To delete that data instead, add "
                  "discard=true to {}",
                  aside.parent_path().string(), size >> 20U, site.command("reinit", site.self)));
  }
  run({"cp", "--archive", "--target-directory=" + aside.string(), "--"});
  sync_file_system(site, aside);
  run({"rm", "-rf", "--"});
}

}  // namespace

std::string dated_name(const char* kind) {
  return formatted("{}-{}-{}", kind, date_text(wall_now(), Zone::utc, "%Y%m%dT%H%M%SZ"),
                   random_hex(2));
}

void make_owned_directory(const Site& site, const Path& directory) {
  {
    const AsUser as_user(site.files.account());
    std::error_code error;
    if (fs::create_directories(directory, error)) {
      fs::permissions(directory, fs::perms::owner_all);
    }
    if (!error) {
      return;
    }
    if (error != std::errc::permission_denied) {
      throw Failure(formatted("cannot create {}: {}", directory.string(), error.message()));
    }
  }
  // Through a link, the user could obtain a directory anywhere.
  const agent::Credentials& owner = site.files.account().credentials;
  const agent::detail::Descriptor parent(
      ::open(directory.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  std::error_code ignored;
  if (fs::read_symlink(formatted("/proc/self/fd/{}", parent.get()), ignored) !=
          directory.parent_path() ||
      ::mkdirat(parent.get(), directory.filename().c_str(), 0700) != 0 ||
      ::fchownat(parent.get(), directory.filename().c_str(), owner.user, owner.group,
                 AT_SYMLINK_NOFOLLOW) != 0) {
    throw Failure(formatted("cannot create {}. Create it, and give it to the user {}",
                            directory.string(), site.files.account().name));
  }
}

Path make_aside(const Site& site, const Path& root, const std::string& name) {
  make_owned_directory(site, sibling_of(root));
  make_owned_directory(site, sibling_of(root) / name);
  return sibling_of(root) / name;
}

std::vector<Path> contents_of(const Site& site, const Path& root, bool is_tablespace) {
  const AsUser as_user(site.files.account());
  // Databases of other versions can share the directory of a tablespace.
  const std::string prefix = is_tablespace ? formatted("PG_{}_", site.database()->major) : "";
  std::vector<Path> entries;
  for (const std::string& name : names_in_directory(root)) {
    if (name.starts_with(prefix) && name != "lost+found" && name != kIncoming) {
      entries.push_back(root / name);
    }
  }
  return entries;
}

void move_aside(const Site& site, const Path& root, bool is_tablespace, const std::string& name) {
  std::vector<Path> entries = contents_of(site, root, is_tablespace);
  if (entries.empty()) {
    return;
  }
  const Path aside = make_aside(site, root, name);
  site.context.log(agent::LogSeverity::notice,
                   formatted("moving the old data from {} to {}", root.string(), aside.string()));
  {
    const AsUser as_user(site.files.account());
    std::erase_if(entries, [&](const Path& entry) {
      std::error_code error;
      fs::rename(entry, aside / entry.filename(), error);
      if (error && error != std::errc::cross_device_link) {
        throw Failure(
            formatted("cannot move {} to {}: {}", entry.string(), aside.string(), error.message()));
      }
      return !error;
    });
  }
  if (!entries.empty()) {
    move_to_other_file_system(site, entries, aside);
  }
  sync_file_system(site, root);
}

void save_diverged_wal(const Site& site, const Data& data, Position fork) {
  const Path aside = make_aside(site, site.files.pgdata(), dated_name("wal"));
  const Path wal = site.files.pgdata() / "pg_wal";
  try {
    const AsUser as_user(site.files.account());
    for (const std::string& name : names_in_directory(wal)) {
      const auto start = segment_start(name, data.segment_size);
      const bool is_diverged =
          start && *start + data.segment_size > fork && *start <= data.end_of_wal;
      if (is_diverged || name.ends_with(".history") ||
          fs::exists(wal / "archive_status" / (name + ".ready"))) {
        fs::copy_file(wal / name, aside / name);
      }
    }
  } catch (const fs::filesystem_error& error) {
    site.files.run({"rm", "-rf", "--", aside}, agent::time_left(site.context));
    throw Failure(formatted("cannot save the diverged WAL in {}: {}", aside.parent_path().string(),
                            error.code().message()));
  }
  sync_file_system(site, aside);
  site.context.log(agent::LogSeverity::notice, formatted("the WAL after {} is kept in {}",
                                                         position_text(fork), aside.string()));
}

void sync_file_system(const Site& site, const Path& directory) {
  const AsUser as_user(site.files.account());
  const agent::detail::Descriptor opened(
      ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!opened || ::syncfs(opened.get()) != 0) {
    agent::detail::throw_errno("cannot write " + directory.string() + " to disk");
  }
}

bool has_obsolete_data(const Site& site) {
  return !obsolete_directories(site).empty();
}

void delete_obsolete_data(const Site& site) {
  for (const Path& directory : obsolete_directories(site)) {
    site.files.run({"rm", "-rf", "--", directory}, agent::time_left(site.context));
  }
}

}  // namespace mainstay::postgresql
