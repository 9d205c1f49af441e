// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/promotion.h"

#include <algorithm>
#include <map>

#include "core/base/format.h"
#include "plugins/postgresql/condition.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

constexpr Milliseconds kPeerPatience = 1s;

Position own_position(const Site& site, Session& session) {
  return session
      .row("SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())", site.limit(5s))
      .position(0);
}

/// Those commits were not acknowledged, except in the mode async. Without them, the other member
/// would require a rewind.
Position catch_up(const Site& site, Session& session, const std::string& peer, Position target) {
  site.context.progress("fetching WAL from " + peer);
  site.server.configure({{"primary_conninfo", site.connection(peer)}, {"primary_slot_name", ""}});
  site.server.reload();
  Steadiness standstill;
  Position position = 0;
  agent::wait_until(agent::time_left(site.context) / 4, [&] {
    position = own_position(site, session);
    return position >= target || standstill.observe(position_text(position)) >= kPeerPatience;
  });
  return position;
}

/// The members that can follow this server.
Nodes gather_members(const Site& site, Session& session) {
  Nodes members;
  for (const auto& [node, peer] : site.peers()) {
    if (!peer.is_standby() || !site.database()->set.members.contains(node)) {
      continue;
    }
    try {
      const Position theirs = site.contact(node, site.limit(kPeerPatience)).position;
      if (own_position(site, session) >= theirs ||
          catch_up(site, session, node, theirs) >= theirs) {
        members.insert(node);
      }
    } catch (const Failure& failure) {
      site.context.log(agent::LogSeverity::warning, failure.what());
    }
  }
  return members;
}

/// The server removes standby.signal shortly before it accepts writes.
void await_promotion(const Site& site, Session* session) {
  const auto postmaster = site.server.find();
  std::optional<Session> own;
  for (Pace requests; postmaster && !agent::wait_for_exit(*postmaster, 2ms);) {
    if (agent::time_left(site.context) == 0ms) {
      throw Failure("the server has not ended its recovery in time");
    }
    if (site.files.has_file("standby.signal")) {
      if (requests.is_due(500ms)) {
        site.server.request_promotion();
      }
    } else if (site.server.is_ready()) {
      session = session != nullptr && session->is_usable()
                    ? session
                    : &own.emplace(site.server.connect(agent::time_left(site.context)));
      if (!session->row("SELECT pg_is_in_recovery()", agent::time_left(site.context)).flag(0)) {
        return;
      }
    }
  }
  throw Failure("the server has exited during its promotion: " +
                agent::service_output(site.context, site.files.server_options()));
}

/// The replicas join the set as after any start, because a new server may acknowledge commits
/// before its checkpointer has read the list.
void resume(Site& site) {
  const Data data = site.files.inspect();
  Database database = *site.database();
  if (!may_resume(data, site.note(), database, site.self) || site.server.has_processes()) {
    throw Failure("the server has exited before its promotion");
  }
  const Mode mode = site.parameters.mode;
  database.set = after_promotion(database.set, mode, site.self, {}).value();
  site.record(database, site.limit(5s));
  site.change_note([](Note& note) { note.is_writable = true; });
  site.server.launch(data, {.lowers_limits = true,
                            .is_writable = true,
                            .address = site.address(),
                            .source = {{"synchronous_standby_names",
                                        standby_names(commits_wait_for(database.set, mode), "")}}});
  await_promotion(site, nullptr);
}

}  // namespace

void promote_server(Site& site, Session* session) {
  if (!site.server.find()) {
    resume(site);
    return;
  }
  const Mode mode = site.parameters.mode;
  const bool was_primary = site.database()->set.primary == site.self;
  const Nodes responding = session == nullptr ? Nodes{} : gather_members(site, *session);
  const std::string id = random_hex(6);
  const Timeline newest = site.files.newest_timeline();
  // The membership may change meanwhile, so the checks are repeated with each attempt.
  std::string problem;
  const bool is_recorded = agent::wait_until(agent::time_left(site.context) / 2, [&] {
    if (!problem.empty()) {
      site.refresh();
    }
    problem = "the record is not durable";
    if (!site.view().is_durable) {
      return false;
    }
    const auto set = site.is_known()
                         ? after_promotion(site.database()->set, mode, site.self, responding)
                         : std::nullopt;
    if (!set) {
      throw Failure("this node may lack acknowledged commits");
    }
    try {
      site.record(with_promotion(*site.database(), *set, site.note().entered(newest), id),
                  site.limit(5s));
      return true;
    } catch (const Failure& failure) {
      problem = failure.what();
      return false;
    }
  });
  if (!is_recorded) {
    throw Failure(problem);
  }
  // A restart of the primary is the only way to apply lower limits.
  if (was_primary && site.server.has_raised_limits()) {
    const bool is_pinned = site.server.is_pinned();
    site.server.stop();
    site.server.launch(site.files.inspect(),
                       {.is_pinned = is_pinned, .lowers_limits = true, .address = site.address()});
    session = nullptr;
  }
  site.change_note([&](Note& note) {
    note.may_enter(id, newest);
    note.is_writable = note.was_primary = true;
  });
  // Until the server has loaded this list, its commits wait for kNoStandby.
  site.server.configure({{"synchronous_standby_names",
                          standby_names(commits_wait_for(site.database()->set, mode), "")},
                         {"primary_conninfo", ""},
                         {"primary_slot_name", ""}});
  site.server.reload();
  await_promotion(site, session);
}

}  // namespace mainstay::postgresql
