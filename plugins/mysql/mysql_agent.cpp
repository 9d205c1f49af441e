// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:mysql: runs the monitor's queries without the client program.
#include <array>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/script_traits.h"
#include "plugins/mysql/session.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"

namespace mainstay::mysql {
namespace {

using agent::ActionContext;

/// Whether the script queries the table and checks a replica. Newer scripts do so in every monitor
/// of a promotable clone, and otherwise only at level 10.
bool tests_table(const ActionContext& context) {
  if (script_traits::kAlwaysChecksClone.is_in(context.script_code())) {
    return partial::is_promotable(context) || context.check_level() == 10;
  }
  return context.check_level() > 0 && !context.parameter("test_table").empty();
}

Row replication_query(const ActionContext& context, const agent::Process& server,
                      const std::string& sql) {
  return query_row(context, server, context.parameter("replication_user"),
                   context.parameter("replication_passwd"), sql)
      .value_or(Row());
}

/// The script repairs or reports a replica in any other state, so it must run each time.
std::optional<std::string> lag_of_healthy_replica(Row status) {
  const bool is_healthy = status["Last_Errno"] == "0" && status["Slave_IO_Running"] == "Yes" &&
                          status["Slave_SQL_Running"] == "Yes" &&
                          !status["Master_Log_File"].empty() &&
                          status.contains("Seconds_Behind_Master");
  return is_healthy ? std::optional(status["Seconds_Behind_Master"]) : std::nullopt;
}

class MysqlAgent final : public agent::PartialAgent {
 public:
  std::optional<std::string> observe(const ActionContext& context) override {
    const auto server = agent::read_pid_file(std::string(context.parameter("pid")));
    if (!server) {
      return std::nullopt;
    }
    partial::Observation seen;
    seen.add_process(*server);
    seen.add_program(context.parameter("binary"));
    seen.add_program(context.parameter("client_binary"));
    seen.add_file(context.parameter("config"));
    seen.add_file(context.parameter("datadir"));
    seen.add_user(context.parameter("user"));
    seen.add_group(context.parameter("group"));
    if (tests_table(context)) {
      const auto count = query_row(
          context, *server, context.parameter("test_user"), context.parameter("test_passwd"),
          formatted("SELECT COUNT(*) FROM {}", context.parameter("test_table")));
      seen.add(count ? std::optional("the table is readable") : std::nullopt);
    }
    if (partial::is_promotable(context)) {
      add_replication(context, *server, seen);
    }
    return seen.text();
  }

 private:
  void add_replication(const ActionContext& context, const agent::Process& server,
                       partial::Observation& seen) {
    // The script passes an option for this parameter that only some client programs accept.
    if (context.is_true("replication_require_ssl")) {
      seen.add(std::nullopt);
      return;
    }
    const std::string read_only =
        replication_query(context, server, "SHOW VARIABLES LIKE 'read_only'")["Value"];
    seen.add(read_only.empty() ? std::nullopt : std::optional(read_only));
    seen.add(score_.promotion_score(context));
    if (read_only == "ON" && tests_table(context)) {
      seen.add(lag_of_healthy_replica(replication_query(context, server, "SHOW SLAVE STATUS")));
      seen.add(
          reader_.transient_attribute(context, std::string(context.parameter("reader_attribute"))));
    }
  }

  partial::ClusterValue score_;
  partial::ClusterValue reader_;
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "binary", .default_value = "mysqld_safe"},
    {.name = "client_binary", .default_value = "mysql"},
    {.name = "config", .default_value = distributions::kMysqlConfig},
    {.name = "datadir", .default_value = "/var/lib/mysql"},
    {.name = "user", .default_value = "mysql"},
    {.name = "group", .default_value = "mysql"},
    {.name = "pid", .default_value = distributions::kMysqlPidFile},
    {.name = "socket", .default_value = distributions::kMysqlSocket},
    {.name = "test_table", .default_value = "mysql.user"},
    {.name = "test_user", .default_value = "root"},
    {.name = "replication_user", .default_value = "root"},
    {.name = "reader_attribute", .default_value = "readable"},
    {.name = "log"},
    {.name = "test_passwd"},
    {.name = "enable_creation"},
    {.name = "additional_parameters"},
    {.name = "replication_passwd"},
    {.name = "replication_port"},
    {.name = "replication_require_ssl"},
    {.name = "replication_master_ssl_ca"},
    {.name = "replication_master_ssl_cert"},
    {.name = "replication_master_ssl_key"},
    {.name = "max_slave_lag"},
    {.name = "evict_outdated_slaves"},
});

constexpr agent::Description kDescription{
    .type = "mysql",
    .parameters = kParameters,
    .tested_scripts = "4.12=eb5101ee1c07 4.16=493814741586 4.18=859279064176",
};

}  // namespace
}  // namespace mainstay::mysql

MAINSTAY_AGENT_PLUGIN(mainstay::mysql::MysqlAgent, mainstay::mysql::kDescription)
