// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/upkeep.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/base/words.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

constexpr Milliseconds kUpkeepPatience = 5s;

std::set<std::string> names_of_nodes(const Site& site) {
  std::set<std::string> names;
  for (const agent::ClusterNode& node : site.view().nodes) {
    names.insert(name_for(node.name));
  }
  return names;
}

/// The roles reach the replicas through the WAL.
void keep_roles(const Site& site, Session& session) {
  std::map<std::string, std::string> wanted{{name_for(site.self), site.verifier()}};
  for (const auto& [node, peer] : site.peers()) {
    wanted[name_for(node)] = peer.report ? peer.report->verifier : "";
  }
  std::map<std::string, std::string> existing;
  for (const Row& row : session.query(formatted("SELECT quote_ident(rolname), rolpassword FROM "
                                                "pg_authid WHERE starts_with(rolname, '{}')",
                                                kNamePrefix),
                                      site.limit(kUpkeepPatience))) {
    existing[row.text(0)] = row.text(1);
  }
  for (const auto& [role, verifier] : wanted) {
    if (!verifier.starts_with("SCRAM-SHA-256$") ||
        (existing.contains(role) && existing[role] == verifier)) {
      continue;
    }
    // pg_rewind requires the functions. The predefined roles serve the steps around a repair.
    session.query(
        formatted(
            "{1} ROLE {0} LOGIN REPLICATION PASSWORD {2}; GRANT CONNECT ON DATABASE postgres TO "
            "{0}; "
            "GRANT pg_checkpoint, pg_read_all_settings, pg_read_all_stats, pg_read_server_files TO "
            "{0}; "
            "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, "
            "boolean), "
            "pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO {0}",
            role, existing.contains(role) ? "ALTER" : "CREATE", session.literal(verifier)),
        site.limit(kUpkeepPatience));
  }
  for (const auto& [role, verifier] : existing) {
    if (!wanted.contains(role)) {
      session.query(formatted("DROP OWNED BY {0}; DROP ROLE {0}", role),
                    site.limit(kUpkeepPatience));
    }
  }
}

/// Returns a digest of the user's rules.
std::string keep_access(const Site& site, const Path& file) {
  const std::string text = site.files.read(file).value_or("");
  AccessFile access = parse_access(text);
  const std::set<std::string> names = names_of_nodes(site);
  std::erase_if(access.admitted, [&](const auto& each) {
    return !names.contains(each.first) || each.first == name_for(site.self);
  });
  for (const auto& [node, peer] : site.peers()) {
    if (peer.report && !peer.report->address.empty()) {
      access.admitted[name_for(node)] = peer.report->address;
    }
  }
  if (const std::string changed = access_text(access); changed != text) {
    site.files.write(file, changed);
    site.server.reload();
  }
  return digest_of_rules(access.rest);
}

std::string access_warning(const Site& site, const std::string& access) {
  for (const auto& [node, peer] : site.peers()) {
    if (peer.is_standby() && !peer.report->access.empty() && peer.report->access != access) {
      return formatted("pg_hba.conf has other rules on {}, so a failover may lock clients out",
                       node);
    }
  }
  return "";
}

}  // namespace

/// Each server has a slot for each other node, because any of them may be promoted. Its own slot
/// keeps the WAL that pg_rewind reads.
void Upkeep::keep_slots(const Site& site, Session& session, Position end) const {
  const auto call = [&](const std::string& function) {
    session.query("SELECT " + function, site.limit(kUpkeepPatience));
  };
  std::set<std::string> missing = names_of_nodes(site);
  std::set<std::string> current{name_for(site.self)};
  for (const auto& [node, peer] : site.peers()) {
    if (peer.is(Phase::streaming) || peer.is(Phase::primary)) {
      current.insert(name_for(node));
    }
  }
  const std::uint64_t room =
      std::min(site.parameters.max_retained_wal, free_bytes(site.files.pgdata() / "pg_wal"));
  for (const Row& slot :
       session.query(formatted("SELECT slot_name, active, restart_lsn FROM pg_replication_slots "
                               "WHERE slot_type = 'physical' AND starts_with(slot_name, '{}')",
                               kNamePrefix),
                     site.limit(kUpkeepPatience))) {
    const std::string& name = slot.text(0);
    const Position start = slot.position(2);
    if (slot.flag(1)) {
      missing.erase(name);
    } else if (!missing.contains(name) || start == 0 ||
               (start < earlier_.redo && end - start > room && !current.contains(name))) {
      site.context.log(
          agent::LogSeverity::notice,
          formatted("dropping the slot {}, which is unusable or retains too much WAL", name));
      call(formatted("pg_drop_replication_slot('{}')", name));
    } else {
      missing.erase(name);
      if (current.contains(name) && start < earlier_.redo) {
        call(formatted("pg_replication_slot_advance('{}', '{}')", name,
                       position_text(earlier_.redo)));
      }
    }
  }
  for (const std::string& name : missing) {
    call(formatted("pg_create_physical_replication_slot('{}', true)", name));
  }
}

void Upkeep::run(Site& site, Session& session, bool is_primary) {
  std::string credentials;
  for (const auto& [node, peer] : site.peers()) {
    credentials += peer.report
                       ? formatted("{} {} {};", node, peer.report->address, peer.report->verifier)
                       : node;
  }
  const bool is_periodic = pace_.is_due(10s);
  if (!is_periodic && credentials == credentials_) {
    return;
  }
  credentials_.clear();  // After a failure, the next look tries again.
  const Row state = session.row(
      formatted(
          "SELECT checkpoint_lsn, redo_lsn, {}, current_setting('hba_file'), "
          "(SELECT reset_val FROM pg_settings WHERE name = 'synchronous_commit'), "
          "EXISTS (SELECT FROM pg_settings WHERE pending_restart AND source <> 'command line'), "
          "(SELECT min(slot_name::text) FROM pg_replication_slots WHERE slot_type = 'logical' AND "
          "NOT temporary), current_setting('ssl')::bool "
          "FROM pg_control_checkpoint()",
          is_primary ? "pg_current_wal_insert_lsn(), pg_current_wal_flush_lsn()"
                     : "pg_last_wal_replay_lsn(), pg_last_wal_replay_lsn()"),
      site.limit(kUpkeepPatience));
  access_ = keep_access(site, state.text(4));
  if (is_primary) {
    keep_roles(site, session);
  }
  keep_slots(site, session, state.position(2));
  credentials_ = credentials;

  needs_restart_ = state.flag(6);
  has_tls_ = state.flag(8);
  if (is_primary) {
    unlogged_.refresh(site, session);
  }
  if (!is_primary) {
    warning_.clear();
  } else if (site.parameters.mode != Mode::async && state.text(5) != "on" &&
             state.text(5) != "remote_apply") {
    warning_ = formatted(
        "synchronous_commit is '{}', so a failover can lose acknowledged commits. Set it to 'on'",
        state.text(5));
  } else if (!state.text(7).empty()) {
    warning_ = formatted("the logical slot {} does not exist on the other nodes after a failover",
                         state.text(7));
  } else {
    warning_ = access_warning(site, access_);
  }

  if (is_periodic) {
    constexpr Position kPageHeader = 64;  // The insert position can lie behind one.
    if (site.is_known() && site.note().repair == Repair::none && earlier_.end > kPageHeader &&
        state.position(3) >= earlier_.end) {
      site.change_note([&](Note& note) {
        note.checkpoint = std::max(note.checkpoint, earlier_.checkpoint);
        note.position = std::max(note.position, earlier_.end - kPageHeader);
      });
    }
    earlier_ = {state.position(0), state.position(1), state.position(2)};
  }
}

void Upkeep::add_to(Condition& condition) const {
  condition.access = access_;
  condition.has_tls = has_tls_;
  condition.unlogged_tables = unlogged_.names();
  condition.needs_restart = needs_restart_;
  condition.notice = condition.notice.empty() ? warning_ : condition.notice;
}

}  // namespace mainstay::postgresql
