// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/installation.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/agent/mainstay_agent_tools.h"
#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

namespace fs = std::filesystem;

/// Reads the lines NAME = VALUE and NAME = 'VALUE'.
std::map<std::string, std::string> assignments_in(std::string_view text) {
  std::map<std::string, std::string> values;
  while (!text.empty()) {
    std::string_view line = trimmed(take_until(text, '\n'));
    if (line.starts_with('#') || !line.contains('=')) {
      continue;
    }
    const std::string name(trimmed(take_until(line, '=')));
    line = trimmed(line);
    values[name] = line.starts_with('\'') ? line.substr(1, line.find('\'', 1) - 1)
                                          : trimmed(take_until(line, '#'));
  }
  return values;
}

bool may_access(const Path& path, int mode) {
  return ::faccessat(AT_FDCWD, path.c_str(), mode, AT_EACCESS) == 0;
}

Path without_trailing_slash(const Path& path) {
  const Path normal = path.lexically_normal();
  return normal.has_filename() ? normal : normal.parent_path();
}

void read_control_data(std::string_view text, Data& data) {
  constexpr std::uint64_t kFirstUserObject = 16'384;
  /// A shutdown checkpoint with a page header is shorter, and nothing follows it.
  constexpr Position kShutdownRecord = 200;
  std::map<std::string_view, std::string_view> values;
  while (!text.empty()) {
    std::string_view line = take_until(text, '\n');
    const std::string_view name = take_until(line, ':');
    values[name] = trimmed(line);
  }
  const auto number = [&](const char* name) {
    return leading_number<std::uint64_t>(values[name]).value_or(0);
  };
  const std::string_view state = values["Database cluster state"];
  data.system = number("Database system identifier");
  data.is_clean = state.starts_with("shut down");
  data.has_crashed = !data.is_clean && state != "in archive recovery";
  data.checkpoint = parse_position(values["Latest checkpoint location"]);
  data.position =
      std::max(data.checkpoint + 1, parse_position(values["Minimum recovery ending location"]));
  data.is_closed = state == "shut down";
  data.end_of_wal = data.is_closed ? data.checkpoint + kShutdownRecord : data.position;
  data.timeline = static_cast<Timeline>(std::max(number("Latest checkpoint's TimeLineID"),
                                                 number("Min recovery ending loc's timeline")));
  data.segment_size = number("Bytes per WAL segment");
  data.limits = {{"max_connections", number("max_connections setting")},
                 {"max_worker_processes", number("max_worker_processes setting")},
                 {"max_wal_senders", number("max_wal_senders setting")},
                 {"max_prepared_transactions", number("max_prepared_xacts setting")},
                 {"max_locks_per_transaction", number("max_locks_per_xact setting")}};
  const std::uint64_t next_object = number("Latest checkpoint's NextOID");
  if (data.system == 0 || next_object == 0 || data.segment_size == 0 ||
      values.contains("WARNING")) {
    throw Failure("its control file is damaged");
  }
  data.may_be_unused = next_object < kFirstUserObject;
  data.contents = data.is_closed && data.may_be_unused ? Contents::unused : Contents::used;
}

}  // namespace

bool is_debian_configuration(const Path& directory) {
  return directory.parent_path().parent_path() == distributions::kPostgresqlConfigurations;
}

Installation::Installation(const agent::ActionContext& context, Account account)
    : context_(context),
      account_(std::move(account)),
      pgdata_(without_trailing_slash(context.parameter("pgdata"))) {}

bool Installation::has_file(const Path& name) const {
  const AsUser as_user(account_);
  return fs::exists(pgdata_ / name);
}

std::optional<std::string> Installation::read(const Path& name) const {
  const AsUser as_user(account_);
  return read_text(pgdata_ / name);
}

void Installation::write(const Path& name, const std::string& text) const {
  const AsUser as_user(account_);
  replace_text(pgdata_ / name, text);
}

void Installation::remove(const Path& name) const {
  const AsUser as_user(account_);
  ::unlink((pgdata_ / name).c_str());
}

int Installation::major() const {
  return leading_number<int>(read("PG_VERSION").value_or("")).value_or(0);
}

std::optional<Path> Installation::programs(int major) const {
  std::vector<Path> candidates{context_.parameter("bindir")};
  if (candidates.front().empty()) {
    candidates.clear();
    for (std::string pattern : distributions::kPostgresqlPrograms) {
      const std::size_t at = pattern.find("{}");
      candidates.emplace_back(
          at == std::string::npos ? pattern : pattern.replace(at, 2, std::to_string(major)));
    }
  }
  const auto found = std::ranges::find_if(candidates, [](const Path& directory) {
    return ::access((directory / "postgres").c_str(), X_OK) == 0;
  });
  return found == candidates.end() ? std::nullopt : std::optional(*found);
}

std::string Installation::program(int major, const char* name) const {
  const std::optional<Path> directory = programs(major);
  if (!directory) {
    throw Failure(formatted(
        "PostgreSQL {} is not installed. Install it, or set the parameter bindir", major));
  }
  return *directory / name;
}

std::optional<Path> Installation::config_file() const {
  const AsUser as_user(account_);
  if (const Path given = context_.parameter("config"); !given.empty()) {
    return fs::exists(given) ? std::optional(given) : std::nullopt;
  }
  std::error_code ignored;
  for (const auto& version :
       fs::directory_iterator(distributions::kPostgresqlConfigurations, ignored)) {
    for (const auto& cluster : fs::directory_iterator(version, ignored)) {
      Path file = cluster.path() / "postgresql.conf";
      const Path data = may_access(file, R_OK)
                            ? assignments_in(read_text(file).value_or(""))["data_directory"]
                            : "";
      if (!data.empty() &&
          (without_trailing_slash(data) == pgdata_ || fs::equivalent(data, pgdata_, ignored))) {
        return file;
      }
    }
  }
  const Path own = pgdata_ / "postgresql.conf";
  return fs::exists(own) ? std::optional(own) : std::nullopt;
}

agent::CommandLine Installation::server_command() const {
  const std::optional<Path> file = config_file();
  if (!file) {
    throw Failure("cannot find the postgresql.conf of " + pgdata_.string() +
                  ". Set the parameter config");
  }
  // A configuration that names another directory must not make the agent start that one.
  return {program(major(), "postgres"),
          "-D",
          pgdata_,
          "-c",
          "config_file=" + file->string(),
          "-c",
          "data_directory=" + pgdata_.string()};
}

agent::ProgramOptions Installation::server_options() const {
  agent::ProgramOptions options{
      .credentials = ::geteuid() == 0 ? std::optional(account_.credentials) : std::nullopt,
      .directory = "/",
      .environment = {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                      "HOME=" + account_.home, "USER=" + account_.name}};
  const Path directory = config_file().value_or(Path()).parent_path();
  if (is_debian_configuration(directory)) {
    const AsUser as_user(account_);
    for (const auto& [name, value] :
         assignments_in(read_text(directory / "environment").value_or(""))) {
      options.environment.insert(options.environment.begin(), formatted("{}={}", name, value));
    }
    const Path log =
        formatted("{}/postgresql-{}-{}.log", distributions::kPostgresqlLogs,
                  directory.parent_path().filename().string(), directory.filename().string());
    options.log_file = may_access(log, W_OK) ? log : "";
  }
  return options;
}

std::string Installation::run(const agent::CommandLine& command, Milliseconds limit) const {
  agent::ProgramOptions options = server_options();
  options.log_file.clear();
  options.environment.insert(options.environment.begin(), "LC_MESSAGES=C");
  const agent::ProgramResult ended = agent::run_program(command, limit, options);
  if (ended) {
    return ended.output;
  }
  // The last line is often only about the cleanup.
  std::vector<std::string> lines;
  for (std::string_view rest = ended.errors; !rest.empty() && lines.size() < 3;) {
    lines.emplace_back(trimmed(take_until(rest, '\n')));
  }
  throw Failure(lines.empty() ? ended.result.reason : join(lines, "; "));
}

/// The server does not print the source of a value. So it reads a file that assigns a marker, and
/// then includes the configuration.
bool Installation::is_configured(const std::string& name) const {
  constexpr const char* kFile = "mainstay-query.conf";
  const std::string include = with_settings("", {{"include", config_file().value_or("").string()}});
  write(kFile, name + " = 'unset'\n" + include);
  agent::CommandLine command = server_command();
  command.insert(command.begin() + 1, {"-C", name});
  command.insert(command.end(), {"-c", "config_file=" + (pgdata_ / kFile).string()});
  const std::string value = run(command, agent::time_left(context_));
  remove(kFile);
  return !value.starts_with("unset\n");
}

std::string Installation::setting(const std::string& name) const {
  agent::CommandLine command = server_command();
  command.insert(command.begin() + 1, {"-C", name});
  const std::string value = run(command, agent::time_left(context_));
  return value.substr(0, value.find('\n'));
}

/// The monitor of an instance that waits calls this again and again.
std::string Installation::control_data(const std::string& control_file) const {
  thread_local std::pair<std::string, std::string> last;
  if (last.first != control_file || control_file.empty()) {
    last = {control_file,
            run({program(major(), "pg_controldata"), pgdata_}, agent::time_left(context_))};
  }
  return last.second;
}

Data Installation::inspect() const {
  Data data;
  try {
    {
      const AsUser as_user(account_);
      data.exists = fs::exists(pgdata_);
      std::vector<std::string> names = names_in_directory(pgdata_);
      std::erase(names, "lost+found");
      std::erase(names, kIncoming);
      if (names.empty()) {
        return data;
      }
    }
    if (major() == 0) {
      throw Failure("it is not empty, and is not a data directory");
    }
    read_control_data(control_data(read("global/pg_control").value_or("")), data);
    add_file_facts(data);
  } catch (const std::exception& error) {
    data.contents = Contents::unknown;
    data.problem = error.what();
  }
  return data;
}

void Installation::add_file_facts(Data& data) const {
  data.exists = true;
  data.major = major();
  data.is_standby = has_file("standby.signal");
  data.has_label = has_file("backup_label");
  data.is_in_recovery = has_file("recovery.signal");
  data.newest = newest_timeline();
}

Timeline Installation::newest_timeline() const {
  const AsUser as_user(account_);
  Timeline newest = 1;
  for (const auto& entry : fs::directory_iterator(pgdata_ / "pg_wal")) {
    if (entry.path().extension() == ".history") {
      newest =
          std::max(newest, parse_number<Timeline>(entry.path().stem().string(), 16).value_or(1));
    }
  }
  return newest;
}

History Installation::history(Timeline timeline) const {
  return parse_history(timeline, read(Path("pg_wal") / history_file(timeline)).value_or(""));
}

std::set<std::string> Installation::databases_with_unlogged_tables() const {
  const AsUser as_user(account_);
  std::set<std::string> databases;
  for (const char* top : {"base", "pg_tblspc"}) {
    // A running server may delete a directory meanwhile.
    std::error_code error;
    fs::recursive_directory_iterator file(pgdata_ / top,
                                          fs::directory_options::follow_directory_symlink |
                                              fs::directory_options::skip_permission_denied);
    for (; !error && file != fs::recursive_directory_iterator(); file.increment(error)) {
      if (file->path().native().ends_with("_init")) {
        databases.insert(file->path().parent_path().filename());
      }
    }
  }
  return databases;
}

std::optional<Path> Installation::wal_directory() const {
  const AsUser as_user(account_);
  return fs::is_symlink(pgdata_ / "pg_wal")
             ? std::optional(fs::weakly_canonical(pgdata_ / "pg_wal"))
             : std::nullopt;
}

std::vector<Path> Installation::tablespaces() const {
  const AsUser as_user(account_);
  std::vector<Path> directories;
  for (const std::string& name : names_in_directory(pgdata_ / "pg_tblspc")) {
    if (const Path link = pgdata_ / "pg_tblspc" / name; fs::is_symlink(link)) {
      directories.push_back(without_trailing_slash(link.parent_path() / fs::read_symlink(link)));
    }
  }
  return directories;
}

void Installation::own_lost_and_found() const {
  std::vector<Path> directories = tablespaces();
  directories.insert(directories.end(), {pgdata_, pgdata_ / "pg_wal"});
  for (const Path& directory : directories) {
    const agent::detail::Descriptor opened(
        ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    const agent::detail::Descriptor lost(
        ::openat(opened.get(), "lost+found", O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
    struct stat parent {};
    if (lost && ::fstat(opened.get(), &parent) == 0 && parent.st_uid == account_.credentials.user &&
        ::fchown(lost.get(), parent.st_uid, parent.st_gid) != 0) {
      context_.log(agent::LogSeverity::warning,
                   "cannot change the owner of lost+found in " + directory.string());
    }
  }
}

void Installation::disable_distribution_start() const {
  const Path file = config_file().value_or(pgdata_ / "").replace_filename("start.conf");
  if (!is_debian_configuration(file.parent_path())) {
    return;
  }
  {
    const AsUser as_user(account_);
    std::string text = "\n" + read_text(file).value_or("auto\n");
    const std::size_t at = text.find("\nauto");
    if (at == std::string::npos) {
      return;
    }
    replace_text(file, text.replace(at + 1, 4, "manual").substr(1));
  }
  // systemd's generator has already read the file. The next boot reads it again anyway.
  agent::run_program({"systemctl", "daemon-reload"}, agent::time_left(context_) / 2);
}

}  // namespace mainstay::postgresql
