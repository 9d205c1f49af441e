// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/configuration_files.h"

#include <algorithm>
#include <array>

#include "core/base/format.h"
#include "core/base/number.h"
#include "plugins/postgresql/old_data.h"

namespace mainstay::postgresql {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSaved = "configuration";

bool is_configuration(const Path& name) {
  constexpr std::array kExtensions{".conf", ".d", ".crt", ".key", ".pem", ".crl"};
  return std::ranges::count(kExtensions, name.extension()) > 0;
}

/// Copies the files that were changed since that time.
void copy_configuration(const Site& site, const Path& from, const Path& to,
                        fs::file_time_type since = fs::file_time_type::min()) {
  agent::CommandLine command{"cp", "--archive", "--remove-destination",
                             "--target-directory=" + to.string(), "--"};
  const std::size_t without_files = command.size();
  for (const Path& entry : contents_of(site, from, false)) {
    std::error_code ignored;
    if (is_configuration(entry) && fs::last_write_time(entry, ignored) >= since) {
      command.push_back(entry);
    }
  }
  if (command.size() > without_files) {
    site.files.run(command, agent::time_left(site.context));
  }
}

/// pg_createcluster writes all files within moments, and nobody edits pg_ctl.conf.
bool is_unedited(const Path& file, const Path& directory) {
  std::error_code error;
  const auto created = fs::last_write_time(directory / "pg_ctl.conf", error);
  return !error && fs::last_write_time(file) <= created + 2s;
}

std::string from_hex(std::string_view text) {
  std::string bytes;
  for (; text.size() >= 2; text.remove_prefix(2)) {
    bytes += static_cast<char>(parse_number<unsigned>(text.substr(0, 2), 16).value_or(0));
  }
  return bytes;
}

}  // namespace

void save_configuration(const Site& site, const Data& data) {
  site.files.run({"rm", "-rf", "--", make_aside(site, site.files.pgdata(), kSaved)},
                 agent::time_left(site.context));
  const Path saved = make_aside(site, site.files.pgdata(), kSaved);
  // initdb writes the configuration before the first database.
  std::error_code ignored;
  copy_configuration(
      site, site.files.pgdata(), saved,
      data.system == site.database()->system
          ? fs::file_time_type::min()
          : fs::last_write_time(site.files.pgdata() / "base/1/PG_VERSION", ignored) + 1s);
  sync_file_system(site, saved);
}

void restore_configuration(const Site& site) {
  copy_configuration(site, make_aside(site, site.files.pgdata(), kSaved), site.files.pgdata());
}

void import_configuration(const Site& site, Session& primary, const Data& data) {
  const Path directory =
      Path(primary.row("SHOW config_file", 30s).text(0)).lexically_normal().parent_path();
  const Path own = site.files.config_file().value_or(directory / "").parent_path();
  if (!is_debian_configuration(directory) || own != directory) {
    return;
  }
  const std::string path = primary.literal(directory.string() + "/");
  const Rows files =
      primary.query(formatted("SELECT name, encode(pg_read_binary_file({0} || name), 'hex') FROM "
                              "(SELECT pg_ls_dir({0}, true, false) UNION SELECT 'conf.d/' || "
                              "pg_ls_dir({0} || 'conf.d', true, false)) AS files (name) "
                              "WHERE name ~ '^(conf\\.d/)?[^/]*\\.conf$' OR name = 'environment' "
                              "ORDER BY name = 'pg_ctl.conf'",
                              path),
                    30s);
  const AsUser as_user(site.files.account());
  fs::create_directories(directory / "conf.d");
  for (const Row& row : files) {
    const Path file = directory / row.text(0);
    if (file.filename() ==
        "start.conf") {  // systemd must be told of a change; the launch does that.
      continue;
    }
    if (!fs::exists(file) || (data.contents == Contents::unused && is_unedited(file, directory))) {
      replace_text(file, from_hex(row.text(1)));
    }
  }
}

}  // namespace mainstay::postgresql
