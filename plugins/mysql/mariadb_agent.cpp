// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:mariadb: reports the state of the replication. The script runs every
// monitor, because its monitors also elect the primary.
#include <algorithm>
#include <array>
#include <cstdint>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"
#include "plugins/mysql/session.h"

namespace mainstay::mysql {
namespace {

using agent::ActionContext;

struct Verdict {
  bool is_fit = false;
  std::string summary;
};

/// The sequence number of each domain in a list of GTIDs, such as "0-1-70,1-2-5".
std::map<std::string, std::uint64_t> sequences_in(std::string_view gtids) {
  std::map<std::string, std::uint64_t> sequences;
  while (!gtids.empty()) {
    std::string_view gtid = take_until(gtids, ',');
    const std::string domain(take_until(gtid, '-'));
    take_until(gtid, '-');
    sequences[domain] = leading_number<std::uint64_t>(gtid).value_or(0);
  }
  return sequences;
}

std::uint64_t missing_transactions(std::string_view goal, std::string_view reached) {
  auto own = sequences_in(reached);
  std::uint64_t missing = 0;
  for (const auto& [domain, sequence] : sequences_in(goal)) {
    missing += sequence - std::min(sequence, own[domain]);
  }
  return missing;
}

Account replication_account(const ActionContext& context) {
  return {std::string(context.parameter("replication_user")),
          std::string(context.parameter("replication_passwd"))};
}

/// A replica notices a connection that drops its packets only after slave_net_timeout, so its own
/// report does not suffice. Received transactions count, because the script applies them before a
/// promotion.
Verdict compare_with_primary(const ActionContext& context, Session& local, Row own,
                             const partial::TimeLimit& limit) {
  const std::string& name = own["Master_Host"];
  Session primary = Session::to_host(name, leading_number<unsigned>(own["Master_Port"]).value_or(0),
                                     replication_account(context), limit);
  auto theirs = primary.first_row("SELECT @@GLOBAL.gtid_binlog_pos AS position");
  if (primary.is_unreachable()) {
    return {false, formatted("the primary {} does not respond to this node", name)};
  }
  if (!theirs || own["Using_Gtid"] == "No") {
    return {true, formatted("connected to {}, whose position is not readable", name)};
  }
  const std::string& goal = (*theirs)["position"];
  std::uint64_t missing = missing_transactions(goal, own["Gtid_IO_Pos"]);
  for (bool has_time = true; missing > 0 && has_time; has_time = missing > 0 && limit.pause()) {
    Row now = local.first_row("SHOW SLAVE STATUS").value_or(Row());
    missing = std::min(missing, missing_transactions(goal, now["Gtid_IO_Pos"]));
  }
  context.set_detail("missing_transactions", std::to_string(missing));
  return missing == 0 ? Verdict{true, formatted("has received all transactions of {}", name)}
                      : Verdict{false, formatted("lags behind {} by more than a second", name)};
}

/// The text of an error is omitted, because it can quote the user's data.
std::string with_error(std::string text, const std::string& number) {
  return number.empty() || number == "0" ? text : text.append(", after error ").append(number);
}

Verdict judge_replica(const ActionContext& context, Session& local, Row own,
                      const partial::TimeLimit& limit) {
  if (own.empty()) {
    return {false, "follows no primary"};
  }
  if (own["Slave_SQL_Running"] != "Yes") {
    return {false, with_error("has stopped applying transactions", own["Last_SQL_Errno"])};
  }
  if (own["Slave_IO_Running"] != "Yes") {
    return {false, with_error("is not connected to " + own["Master_Host"], own["Last_IO_Errno"])};
  }
  if (own.contains("Seconds_Behind_Master")) {
    context.set_detail("lag_seconds", own["Seconds_Behind_Master"]);
  }
  return compare_with_primary(context, local, own, limit);
}

void report_primary(const ActionContext& context, Session& local) {
  const auto status = [&local](const std::string& name) {
    return local.first_row("SHOW GLOBAL STATUS LIKE '" + name + "'").value_or(Row())["Value"];
  };
  const std::string replicas = status("Rpl_semi_sync_master_clients");
  context.set_summary(status("Rpl_semi_sync_master_status") == "ON" && replicas != "0"
                          ? "primary, with semi-synchronous replication"
                          : "primary; commits do not wait for a replica");
  context.set_detail("semi_sync_replicas", replicas);
}

class MariadbAgent final : public agent::PartialAgent {
 public:
  void report_details(const ActionContext& context) override {
    const auto server = agent::read_pid_file(std::string(context.parameter("pid")));
    if (!server) {
      return;
    }
    const partial::TimeLimit limit(context, partial::kReplicaCheckTime);
    Session local = Session::to_unix_socket(std::string(context.parameter("socket")), *server,
                                            replication_account(context), limit);
    auto read_only = local.first_row("SHOW GLOBAL VARIABLES LIKE 'read_only'");
    if (read_only && (*read_only)["Value"] == "OFF") {
      report_primary(context, local);
    } else if (const auto own = local.first_row("SHOW SLAVE STATUS")) {
      const Verdict verdict = judge_replica(context, local, *own, limit);
      context.set_summary(verdict.summary);
      context.set_fit_for_promotion(verdict.is_fit);
    } else if (limit.has_passed()) {
      context.set_summary("the server is too busy to report its replication");
      context.set_fit_for_promotion(false);
    } else {
      context.set_summary("the replication state is unknown, because the server refuses the query");
    }
  }
};

constexpr auto kMariadbParameters = std::to_array<agent::Parameter>({
    {.name = "pid", .default_value = distributions::kMysqlPidFile},
    {.name = "socket", .default_value = distributions::kMysqlSocket},
    {.name = "replication_user", .default_value = "root"},
    {.name = "replication_passwd"},
    {.name = "replication_port"},
    {.name = "binary"},
    {.name = "client_binary"},
    {.name = "config"},
    {.name = "datadir"},
    {.name = "user"},
    {.name = "group"},
    {.name = "log"},
    {.name = "node_list"},
    {.name = "test_table"},
    {.name = "test_user"},
    {.name = "test_passwd"},
    {.name = "enable_creation"},
    {.name = "additional_parameters"},
    {.name = "reader_attribute"},
});

constexpr agent::Description kMariadb{.type = "mariadb", .parameters = kMariadbParameters};

}  // namespace
}  // namespace mainstay::mysql

MAINSTAY_AGENT_PLUGIN(mainstay::mysql::MariadbAgent, mainstay::mysql::kMariadb)
