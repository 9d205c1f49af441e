// SPDX-License-Identifier: Apache-2.0
// Everything that one action knows: the local database, the note, the record and the other nodes.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent_tools.h"
#include "plugins/postgresql/facts.h"
#include "plugins/postgresql/installation.h"
#include "plugins/postgresql/parameters.h"
#include "plugins/postgresql/server.h"

namespace mainstay::postgresql {

using namespace std::chrono_literals;

/// For a query that does little work.
inline constexpr Milliseconds kQueryPatience = 2s;

inline constexpr const char* kRepairJob = "repair";
inline constexpr const char* kTidyJob = "tidy";

struct Peer {
  agent::NodeState state = agent::NodeState::offline;
  std::optional<Report> report = {};

  bool is(Phase phase) const { return report && report->phase == phase; }
  bool is_standby() const { return is(Phase::standby) || is(Phase::streaming); }
};

/// What a replication connection shows of another server.
struct Upstream {
  Timeline timeline = 0;
  Position position = 0;
  History history = {};
  std::optional<Position> slot = {};  ///< where the slot of this node begins
};

class Site {
 public:
  /// `action` must outlive this. Call refresh() before using the note or the record.
  Site(const agent::ActionContext& action, Account account);
  Site(const Site&) = delete;
  Site& operator=(const Site&) = delete;
  ~Site() = default;

  const agent::ActionContext& context;
  const Parameters parameters;
  const Installation files;
  const Server server;
  const std::string self;

  void refresh();

  const agent::RecordView& view() const { return view_; }
  /// Nothing before the first start.
  const std::optional<Database>& database() const { return database_; }
  const std::map<std::string, Peer>& peers() const { return peers_; }
  /// What this node has shared last.
  const Report& shared() const { return shared_; }
  /// Whether the agent may act on the record by itself.
  bool may_act() const { return view_.is_durable && view_.is_managed && !context.is_probe(); }

  /// The other node on which the recorded promotion is running.
  std::optional<std::string> running_primary() const;
  std::optional<std::string> peer_in(Phase phase) const;

  /// A compare-and-set. It throws unless the new value is durable.
  void record(const Database& database, Milliseconds limit,
              agent::WriteKind kind = agent::WriteKind::ordinary);

  const Note& note() const { return note_; }
  /// Whether the note is about the recorded database.
  bool is_known() const { return database_ && note_.epoch == database_->epoch; }
  Path note_file() const { return directory_ / "note"; }
  template <class Change>
  void change_note(Change change) {
    Note changed = note_;
    change(changed);
    save(changed);
  }

  /// Creates the password of this node's role, unless it exists.
  void create_credentials() const;
  /// Empty without credentials.
  std::string verifier() const;
  std::string address() const;

  /// A connection string for the server of a peer that has a report.
  std::string connection(const std::string& peer) const;
  Session connect(const std::string& peer, const std::string& options, Milliseconds limit) const;
  /// The settings with which the local server streams from the primary.
  Settings source(const std::string& primary) const;
  /// Throws if the server has another database.
  Upstream contact(const std::string& peer, Milliseconds limit) const;

  /// `wanted`, or the time that the action has left.
  Milliseconds limit(Milliseconds wanted) const {
    return std::min(wanted, agent::time_left(context));
  }
  /// The command line of one of the agent's commands, for messages.
  std::string command(const char* name, const std::string& node) const;

 private:
  void save(const Note& note);

  Path directory_;
  agent::RecordView view_;
  std::optional<Database> database_;
  std::map<std::string, Peer> peers_;
  Report shared_;
  Note note_;
};

}  // namespace mainstay::postgresql
