// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/archive.h"

#include <vector>

#include "core/base/format.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

constexpr const char* kStatusDirectory = "pg_wal/archive_status";

std::vector<Path> ready_files(const Site& site) {
  const AsUser as_user(site.files.account());
  std::vector<Path> files;
  for (const Path name : names_in_directory(site.files.pgdata() / kStatusDirectory)) {
    if (name.extension() == ".ready" &&
        std::filesystem::exists(site.files.pgdata() / "pg_wal" / name.stem())) {
      files.push_back(name.stem());
    }
  }
  return files;
}

}  // namespace

bool has_unarchived_wal(const Site& site, Session& session) {
  return !ready_files(site).empty() && session
                                           .row(
                                               "SELECT current_setting('archive_mode') = 'on' AND "
                                               "current_setting('archive_command') <> ''",
                                               site.limit(2s))
                                           .flag(0);
}

void archive_remaining_wal(const Site& site) {
  const std::vector<Path> files = ready_files(site);
  if (files.empty() || site.files.setting("archive_mode") == "off") {
    return;
  }
  const std::string command = site.files.setting("archive_command");
  agent::ProgramOptions options = site.files.server_options();
  options.directory = site.files.pgdata();
  options.log_file.clear();
  for (const Path& file : command.empty() ? std::vector<Path>() : files) {
    site.context.progress("archiving " + file.string());
    if (const auto ended =
            agent::run_program({"/bin/sh", "-c", archive_command(command, file)}, 5min, options);
        !ended) {
      throw Failure(formatted("cannot archive {}, which this node wrote as the primary: {}",
                              file.string(), ended.result.reason));
    }
    const AsUser as_user(site.files.account());
    const std::string status = site.files.pgdata() / kStatusDirectory / file;
    std::filesystem::rename(status + ".ready", status + ".done");
  }
}

}  // namespace mainstay::postgresql
