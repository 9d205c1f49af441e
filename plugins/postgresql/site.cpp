// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/site.h"

#include <sys/stat.h>

#include <utility>

#include "core/base/files.h"
#include "core/base/format.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {

Site::Site(const agent::ActionContext& action, Account account)
    : context(action),
      parameters(read_parameters(action)),
      files(action, std::move(account)),
      server(action, files),
      self(agent::node_name(action)),
      directory_(Path(action.parameter("notes")) / action.resource_id()) {}

void Site::refresh() {
  view_ = agent::read_record(context);
  database_ = decode_database(view_.value);
  if (!database_ && !view_.value.empty()) {
    view_.is_durable = false;
    view_.obstacle = "the record was not written by this agent";
  }
  peers_.clear();
  for (const agent::ClusterNode& node : view_.nodes) {
    if (node.name == self) {
      shared_ = decode_report(node.shared).value_or(Report{});
    } else {
      peers_[node.name] = {node.state, decode_report(node.shared)};
    }
  }
  // A damaged note may have marked the data as unusable.
  const std::optional<std::string> text = read_text(note_file());
  note_ = text ? decode_note(*text).value_or(Note{.repair = Repair::copy_due}) : Note{};
}

std::optional<std::string> Site::running_primary() const {
  const auto peer = database_ ? peers_.find(database_->set.primary) : peers_.end();
  return peer != peers_.end() && peer->second.is(Phase::primary) &&
                 peer->second.report->promotion == database_->promotions.back()
             ? std::optional(peer->first)
             : std::nullopt;
}

std::optional<std::string> Site::peer_in(Phase phase) const {
  for (const auto& [node, peer] : peers_) {
    if (peer.is(phase)) {
      return node;
    }
  }
  return std::nullopt;
}

void Site::record(const Database& database, Milliseconds limit, agent::WriteKind kind) {
  const agent::WriteResult written =
      agent::write_record(context, view_.version, encode(database), limit, kind);
  if (!written) {
    view_.is_durable = false;
    throw Failure("cannot write the record: " + written.text);
  }
  view_.version = written.text;
  database_ = database;
}

void Site::save(const Note& note) {
  if (note != note_) {
    create_credentials();
    replace_text(note_file(), encode(note) + "\n");
    note_ = note;
  }
}

void Site::create_credentials() const {
  if (!verifier().empty()) {
    return;
  }
  if (const Status made = system_files().make_durable_directory(directory_); !made) {
    throw Failure(made.error().context);
  }
  const std::string password = random_hex(24);
  const Path passfile = directory_ / "passfile";
  replace_text(passfile, formatted("*:*:*:*:{}\n", password));
  const agent::Credentials& owner = files.account().credentials;
  if (::chmod(directory_.parent_path().c_str(), 0755) != 0 ||
      ::chmod(directory_.c_str(), 0755) != 0 ||
      ::chown(passfile.c_str(), owner.user, owner.group) != 0 || !system_files().sync(passfile)) {
    throw Failure(
        formatted("cannot give {} to the user {}", passfile.string(), files.account().name));
  }
  replace_text(directory_ / "verifier", verifier_of(password));
}

std::string Site::verifier() const {
  return read_text(directory_ / "verifier").value_or("");
}

/// A name lookup can take long, so recurring monitors reuse its result.
std::string Site::address() const {
  if (!shared_.address.empty() && context.action() != "start") {
    return shared_.address;
  }
  const auto own = std::ranges::find(view_.nodes, self, &agent::ClusterNode::name);
  return replication_address(context, own == view_.nodes.end() ? "" : own->address);
}

std::string Site::connection(const std::string& peer) const {
  const Report& report = peers_.at(peer).report.value();
  if (report.address.empty()) {
    throw Failure(peer +
                  " has no address for replication. Check the parameter replication_network");
  }
  // The password proves the peer, so its certificate may be self-signed.
  const std::string_view own = context.parameter("connection_options");
  const bool requires_tls = report.has_tls && !own.contains("sslmode");
  return formatted(
      "host={} hostaddr={} port={} user={} passfile={} connect_timeout=5 keepalives_idle=5 "
      "keepalives_interval=2 keepalives_count=3 tcp_user_timeout=15000 {}{}",
      connection_value(peer), connection_value(report.address), report.port, name_for(self),
      connection_value((directory_ / "passfile").string()),
      requires_tls ? "sslmode=require channel_binding=require " : "", own);
}

Session Site::connect(const std::string& peer, const std::string& options,
                      Milliseconds limit) const {
  // libpq would look for these files in root's home directory.
  std::string certificates;
  for (const auto& [name, file] : {std::pair{"sslcert", "postgresql.crt"},
                                   {"sslkey", "postgresql.key"},
                                   {"sslrootcert", "root.crt"},
                                   {"sslcrl", "root.crl"}}) {
    certificates +=
        formatted("{}={} ", name, connection_value(files.account().home + "/.postgresql/" + file));
  }
  try {
    return {files.account(),
            formatted("{}{} application_name=mainstay {}", certificates, connection(peer), options),
            limit};
  } catch (const SessionFailure& failure) {
    throw Failure(formatted("cannot connect to the server on {}: {}", peer, failure.what()));
  }
}

Settings Site::source(const std::string& primary) const {
  return {{"primary_conninfo",
           formatted("{} application_name={}", connection(primary), name_for(self))},
          {"primary_slot_name", name_for(self)}};
}

Upstream Site::contact(const std::string& peer, Milliseconds limit) const {
  Session session = connect(peer, "replication=true", limit);
  const Row identity = session.row("IDENTIFY_SYSTEM", limit);
  if (identity.number(0) != database_.value().system) {
    throw Failure(formatted("the server on {} has another database", peer));
  }
  const auto timeline = static_cast<Timeline>(identity.number(1));
  const Row slot = session.row("READ_REPLICATION_SLOT " + name_for(self), limit);
  return {
      .timeline = timeline,
      .position = identity.position(2),
      .history = parse_history(
          timeline, timeline == 1
                        ? ""
                        : session.row(formatted("TIMELINE_HISTORY {}", timeline), limit).text(1)),
      .slot = slot.text(0).empty() ? std::nullopt : std::optional(slot.position(1))};
}

std::string Site::command(const char* name, const std::string& node) const {
  return formatted("'mainstay resource action {} {} --node {}'", context.resource_id(), name, node);
}

}  // namespace mainstay::postgresql
