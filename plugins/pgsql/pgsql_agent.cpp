// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:pgsql: runs the monitor's query without psql.
#include <fcntl.h>
#include <libpq-fe.h>
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <future>
#include <memory>

#include "core/agent/mainstay_agent_partial.h"
#include "core/agent/mainstay_agent_values.h"
#include "core/base/format.h"
#include "plugins/shared/partial/account.h"
#include "plugins/shared/partial/observation.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::pgsql {
namespace {

using agent::ActionContext;
using Connection = std::unique_ptr<PGconn, decltype(&::PQfinish)>;

/// Changes the effective user of the calling thread only. The functions of libc would change that
/// of all threads.
bool become(const partial::Account& account) {
  return ::syscall(SYS_setgroups, 0, nullptr) == 0 &&
         ::syscall(SYS_setresgid, -1, account.group, -1) == 0 &&
         ::syscall(SYS_setresuid, -1, account.user, -1) == 0;
}

/// An empty host is the default socket directory of libpq.
std::string_view host_of(const ActionContext& context) {
  const std::string_view host = context.parameter("pghost");
  return host.empty() ? context.parameter("socketdir") : host;
}

Connection start_connection(const ActionContext& context, const partial::Account& owner) {
  const std::string_view monitor_user = context.parameter("monitor_user");
  const std::string host(host_of(context));
  const std::string port(context.parameter("pgport"));
  const std::string database(context.parameter("pgdb"));
  const std::string user(monitor_user.empty() ? context.parameter("pgdba") : monitor_user);
  const std::string password(context.parameter("monitor_password"));
  const std::string password_file = owner.home + "/.pgpass";
  // The server must not continue a query that the plugin has abandoned.
  const std::string options =
      formatted("-c statement_timeout={}", agent::time_left(context).count() + 1);
  constexpr std::array<const char*, 9> kNames = {
      "host",     "port",    "dbname",           "user", "password",
      "passfile", "options", "application_name", nullptr};
  const std::array<const char*, kNames.size()> values = {
      host.c_str(),          port.c_str(),    database.c_str(), user.c_str(), password.c_str(),
      password_file.c_str(), options.c_str(), "mainstay",       nullptr};
  return {::PQconnectStartParams(kNames.data(), values.data(), 0), &::PQfinish};
}

bool log_in(const ActionContext& context, PGconn* connection) {
  for (auto step = PGRES_POLLING_WRITING; step != PGRES_POLLING_OK;
       step = ::PQconnectPoll(connection)) {
    if (step == PGRES_POLLING_FAILED ||
        !partial::await(context, ::PQsocket(connection),
                        step == PGRES_POLLING_READING ? POLLIN : POLLOUT)) {
      return false;
    }
  }
  return true;
}

bool query_succeeds(const ActionContext& context, PGconn* connection) {
  // The server's notices would reach the log.
  ::PQsetNoticeProcessor(
      connection, [](void*, const char*) {}, nullptr);
  const std::string sql(context.parameter("monitor_sql"));
  if (::PQsetnonblocking(connection, 1) != 0 || ::PQsendQuery(connection, sql.c_str()) == 0 ||
      ::PQsetSingleRowMode(connection) == 0 || ::PQflush(connection) != 0) {
    return false;
  }
  while (agent::time_left(context).count() > 0) {
    if (::PQisBusy(connection) != 0) {
      if (!partial::await(context, ::PQsocket(connection), POLLIN) ||
          ::PQconsumeInput(connection) == 0) {
        return false;
      }
      continue;
    }
    PGresult* result = ::PQgetResult(connection);
    if (result == nullptr) {
      return true;
    }
    const ExecStatusType status = ::PQresultStatus(result);
    ::PQclear(result);
    if (status != PGRES_SINGLE_TUPLE && status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
      return false;
    }
  }
  return false;
}

/// The script runs its checks as `pgdba`, and peer authentication depends on that. The calling
/// thread must end afterwards.
bool passes_as_owner(const ActionContext& context, const partial::Account& owner,
                     const agent::Process& postmaster) {
  const std::string data(context.parameter("pgdata"));
  if (!become(owner) || ::faccessat(AT_FDCWD, data.c_str(), W_OK, AT_EACCESS) != 0) {
    return false;
  }
  const Connection connection = start_connection(context, owner);
  return ::PQstatus(connection.get()) != CONNECTION_BAD &&
         partial::is_connected_to(::PQsocket(connection.get()), postmaster) &&
         log_in(context, connection.get()) && query_succeeds(context, connection.get());
}

/// With replication, each monitor updates the attributes of all nodes from the state of the
/// cluster. Over TCP, the kernel does not identify the server's process.
bool is_observable(const ActionContext& context) {
  const std::string_view mode = context.parameter("rep_mode");
  const std::string_view host = host_of(context);
  return (mode == "none" || mode == "slave") && !context.is_true("check_wal_receiver") &&
         (host.empty() || (host.starts_with('/') && !host.contains(',')));
}

class PgsqlAgent final : public agent::PartialAgent {
 public:
  std::optional<std::string> observe(const ActionContext& context) override {
    if (!is_observable(context)) {
      return std::nullopt;
    }
    const std::string data(context.parameter("pgdata"));
    const auto postmaster = agent::read_pid_file(data + "/postmaster.pid");
    const auto owner = partial::find_account(context.parameter("pgdba"));
    if (!postmaster || !owner || !std::async(std::launch::async, [&] {
                                    return passes_as_owner(context, *owner, *postmaster);
                                  }).get()) {
      return std::nullopt;
    }
    partial::Observation seen;
    seen.add_process(*postmaster);
    seen.add_file(data);
    seen.add_file(data + "/PG_VERSION");
    seen.add_file(context.configured("config").value_or(data + "/postgresql.conf"));
    seen.add_program(context.parameter("pgctl"));
    seen.add_program(context.parameter("psql"));
    return seen.text();
  }
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "pgctl", .default_value = "/usr/bin/pg_ctl"},
    {.name = "psql", .default_value = "/usr/bin/psql"},
    {.name = "pgdata", .default_value = "/var/lib/pgsql/data"},
    {.name = "pgdba", .default_value = "postgres"},
    {.name = "pgport", .default_value = "5432"},
    {.name = "pgdb", .default_value = "template1"},
    {.name = "monitor_sql", .default_value = "select now();"},
    {.name = "rep_mode", .default_value = "none"},
    {.name = "start_opt"},
    {.name = "ctl_opt"},
    {.name = "pghost"},
    {.name = "pglibs"},
    {.name = "monitor_user"},
    {.name = "monitor_password"},
    {.name = "config"},
    {.name = "logfile"},
    {.name = "socketdir"},
    {.name = "stop_escalate"},
    {.name = "node_list"},
    {.name = "restore_command"},
    {.name = "archive_cleanup_command"},
    {.name = "recovery_end_command"},
    {.name = "master_ip"},
    {.name = "repuser"},
    {.name = "primary_conninfo_opt"},
    {.name = "restart_on_promote"},
    {.name = "replication_slot_name"},
    {.name = "tmpdir"},
    {.name = "xlog_check_count"},
    {.name = "crm_attr_timeout"},
    {.name = "stop_escalate_in_slave"},
    {.name = "check_wal_receiver"},
});

constexpr agent::Description kDescription{
    .type = "pgsql",
    .parameters = kParameters,
    .tested_scripts = "4.12=e3dfb3c84f85 4.16=c789b5b13b12 4.18=40a2845fc49b",
};

}  // namespace
}  // namespace mainstay::pgsql

MAINSTAY_AGENT_PLUGIN(mainstay::pgsql::PgsqlAgent, mainstay::pgsql::kDescription)
