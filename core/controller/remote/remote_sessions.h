// SPDX-License-Identifier: Apache-2.0
// This member's links to remote nodes. It opens the links that the replicated state calls for,
// sends the actions of the nodes whose session it holds, and broadcasts their reports.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/controller/context/context.h"
#include "core/controller/context/event.h"
#include "core/controller/local/local_operations.h"
#include "core/controller/wire/link_protocol.h"

namespace mainstay::controller {

class RemoteSessions {
 public:
  /// `node`, `local` and `migrations` outlive it. `uuid` ends the keys of the probes that it
  /// orders. `level` is the highest protocol level of this daemon.
  RemoteSessions(Context& node, LocalOperations& local, const Migrations& migrations,
                 std::string uuid, int level)
      : node_(node),
        local_(local),
        migrations_(migrations),
        uuid_(std::move(uuid)),
        link_level_(supports(level, Feature::data_records) ? link::kLevel : link::kOldestLevel) {}

  /// Closes all links. The remote nodes wait for another session.
  void close_all();
  /// See controls_remotes(). review() must follow for every node.
  void set_control(bool controls) { controls_ = controls; }
  /// Call it when the remote node, the members or the configuration have changed.
  void review(const std::string& name);
  /// For Timer::remote_review.
  void review_due();
  bool has_links() const { return !names_.empty(); }
  /// Whether a node that this member has had a session with depends on heartbeats.
  bool serves_watchdogs() const { return serves_watchdogs_; }

  void on(const LinkFrame& event);
  void on(const LinkClosed& event);
  /// This member's RemoteConnected has been delivered.
  void claimed(const RemoteConnected& claim, bool is_accepted);

  bool holds(const std::string& name) const;
  /// These do nothing unless this member holds the session.
  void send(const std::string& name, const link::Message& message);
  void align(const std::string& name);
  void align_all();
  /// `all`: cib::managed_units(). Each node receives its part.
  void guard(const model::ManagedUnits& all);

  /// Whether this member holds a session in which it can send link::CheckPrimary.
  bool can_check_primary(const std::string& name) const;
  /// Sends the check, unless this session already has it. Returns whether the node has answered.
  bool has_confirmed(const std::string& name, const link::CheckPrimary& check);

  void check(Invariants& invariants) const;

 private:
  enum class Stage { closed, knocking, opening, claimed, holding };
  struct PrimaryCheck {
    std::uint64_t number = 0;
    bool is_answered = false;
  };
  struct Peer {
    Stage stage = Stage::closed;
    std::uint64_t link = 0;
    int level = 0;
    std::pair<std::string, std::uint64_t> claim{};         ///< life and session
    std::uint64_t received = 0;                            ///< the number of the last report
    bool is_in_maintenance = false;                        ///< as last sent
    model::ManagedUnits units{};                           ///< the same
    std::map<std::string, PrimaryCheck> primary_checks{};  ///< the last one, by resource

    std::uint64_t round = 0;
    TimePoint since{};  ///< the beginning of the round
    TimePoint not_before{};
    std::optional<RemoteUnreachable> failure{};  ///< not broadcast yet
    std::optional<LinkFault> broadcast{};        ///< in this round
  };

  bool is_wanted(const std::string& name, const RemoteNode& remote) const;
  TimePoint next_attempt(const std::string& name, const Peer& peer) const;
  bool has_reached(TimePoint due, const std::string& name);
  std::string why_closed(const RemoteNode& remote) const;
  void report_failure(const std::string& name, Peer& peer);
  void close(Peer& peer);
  model::ManagedUnits units_on(const std::string& name) const;
  void pause(const std::string& name);
  void fail(const std::string& name, LinkFault fault, const std::string& reason);
  void hint_at_container(const RemoteNode& remote);
  bool take(const std::string& name, const Welcome& welcome);
  bool take_in_session(const std::string& name, link::Message& message);
  bool take(const std::string& name, const link::Report& report);
  void probe_deleted(const std::string& name, const link::Started& started);

  Context& node_;
  LocalOperations& local_;
  const Migrations& migrations_;
  std::string uuid_;
  int link_level_;
  bool controls_ = false;
  bool serves_watchdogs_ = false;
  std::map<std::string, Peer> peers_;
  std::map<std::uint64_t, std::string> names_;  ///< by link
  std::set<std::pair<TimePoint, std::string>> reviews_;
  model::ManagedUnits managed_units_;
  std::uint64_t links_ = 0;
  std::uint64_t probes_ = 0;
};

}  // namespace mainstay::controller
