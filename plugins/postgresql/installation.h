// SPDX-License-Identifier: Apache-2.0
// The files and programs of one database on this node.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "plugins/postgresql/account.h"
#include "plugins/postgresql/data_policy.h"
#include "plugins/postgresql/session.h"

namespace mainstay::postgresql {

inline constexpr int kOldestMajor = 15;
/// The subdirectory that receives a copy until it is complete.
inline constexpr const char* kIncoming = "mainstay-incoming";

/// Whether Debian's tools manage the configuration in that directory.
bool is_debian_configuration(const Path& directory);

class Installation {
 public:
  /// `context` must outlive this.
  Installation(const agent::ActionContext& context, Account account);

  const Account& account() const { return account_; }
  const Path& pgdata() const { return pgdata_; }

  /// From PG_VERSION; 0 without that file.
  int major() const;
  /// Nothing if that version is not installed.
  std::optional<Path> programs(int major) const;
  /// Nothing if there is none.
  std::optional<Path> config_file() const;

  /// The server with the options that select this database.
  agent::CommandLine server_command() const;
  agent::ProgramOptions server_options() const;

  /// Runs a program as the database's user, and returns its output.
  std::string run(const agent::CommandLine& command, Milliseconds limit) const;
  /// The path of one of PostgreSQL's programs.
  std::string program(int major, const char* name) const;
  /// From the configuration files. It starts a process, and fails if they have an error.
  std::string setting(const std::string& name) const;
  /// Whether a configuration file assigns that text setting, even if to its default.
  bool is_configured(const std::string& name) const;

  /// It runs pg_controldata if the control file has changed since the last call.
  Data inspect() const;
  Timeline newest_timeline() const;
  History history(Timeline timeline) const;
  /// Their OIDs. It reads all directories of the data.
  std::set<std::string> databases_with_unlogged_tables() const;
  /// The target of pg_wal, if that is a link.
  std::optional<Path> wal_directory() const;
  std::vector<Path> tablespaces() const;

  /// These four take a path within the data directory.
  bool has_file(const Path& name) const;
  std::optional<std::string> read(const Path& name) const;
  void write(const Path& name, const std::string& text) const;
  /// Ignores errors.
  void remove(const Path& name) const;

  /// pg_basebackup and pg_rewind fail if the user cannot read that directory of a mount point.
  void own_lost_and_found() const;
  /// Keeps Debian's units from starting this database.
  void disable_distribution_start() const;

 private:
  void add_file_facts(Data& data) const;
  std::string control_data(const std::string& control_file) const;

  const agent::ActionContext& context_;
  Account account_;
  Path pgdata_;
};

}  // namespace mainstay::postgresql
