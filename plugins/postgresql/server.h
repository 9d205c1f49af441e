// SPDX-License-Identifier: Apache-2.0
// The processes of the local server.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent_process.h"
#include "plugins/postgresql/installation.h"
#include "plugins/postgresql/session.h"

namespace mainstay::postgresql {

using Settings = std::map<std::string, std::string>;

struct LaunchOptions {
  /// It replays only its own timeline. A newer one from the archive would hide a divergence.
  bool is_pinned = false;
  /// It uses the local limits even if the last primary had higher ones, and therefore accepts no
  /// connections before its promotion.
  bool lowers_limits = false;
  /// It does not start as a standby. Only a recorded promotion may set this.
  bool is_writable = false;
  std::string address = {};  ///< on which it must listen
  Settings source =
      {};  ///< primary_conninfo and primary_slot_name, or else synchronous_standby_names
};

class Server {
 public:
  /// Both must outlive this.
  Server(const agent::ActionContext& context, const Installation& files)
      : context_(context), files_(files) {}

  /// The postmaster, also if it was started outside the cluster.
  std::optional<agent::Process> find() const;
  /// Whether backends remain. They can still commit after the postmaster was killed.
  bool has_processes() const;

  /// Starts the server, and does not wait for it.
  void launch(const Data& data, const LaunchOptions& options) const;
  /// Tries a fast shutdown, then an immediate one, then SIGKILL. Afterwards no process remains.
  void stop() const;

  /// Connects as the superuser. Commits of this session wait for no replica.
  Session connect(Milliseconds limit, const std::string& database = "postgres") const;
  /// 0 while the server has not opened it.
  int port() const;
  /// False if it listens only on the loopback interface.
  bool listens_on(const std::string& address) const;

  /// Writes postgresql.auto.conf, which also applies to a server that an administrator starts.
  void configure(const Settings& settings) const;
  void reload() const;
  void request_promotion() const;

  /// These two are about the running server's LaunchOptions.
  bool is_pinned() const;
  bool has_raised_limits() const;
  /// Whether configure() has written these.
  bool has_settings(const Settings& settings) const;
  /// Whether the server has ended its start, and has not begun to shut down.
  bool is_ready() const;
  /// Whether the last launch has accepted the configuration and opened its ports.
  bool has_reached_its_data() const;
  /// Names the WAL file that the startup process is waiting in. Empty while it is working.
  std::string idle_replay() const;

 private:
  void signal(int number) const;
  std::string pid_file_line(std::size_t number) const;
  bool has_argument(const std::string& text) const;
  std::vector<agent::Process> processes() const;
  bool shut_down(const agent::Process& postmaster) const;

  const agent::ActionContext& context_;
  const Installation& files_;
};

}  // namespace mainstay::postgresql
