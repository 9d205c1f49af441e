// SPDX-License-Identifier: Apache-2.0
#include "plugins/redis/replication.h"

#include <algorithm>
#include <cstdint>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"

namespace mainstay::redis {
namespace {

struct Verdict {
  bool is_fit = false;
  std::string summary;
};

std::int64_t offset_in(Fields info, const char* name) {
  return leading_number<std::int64_t>(info[name]).value_or(0);
}

/// One field of a line of CLIENT LIST.
std::string_view client_field(std::string_view line, std::string_view name) {
  while (!line.empty()) {
    if (std::string_view field = take_until(line, ' '); take_until(field, '=') == name) {
      return field;
    }
  }
  return {};
}

std::optional<std::string> setting(Session& server, const char* name) {
  return server.call({"CONFIG", "GET", name});
}

/// A replica notices a connection that drops its packets only after repl-timeout, so its own report
/// does not suffice. This connects as the replica does, and compares the offsets.
Verdict compare_with_primary(const agent::ActionContext& context, Session& local, Fields own,
                             const partial::TimeLimit& limit) {
  const std::string& name = own["master_host"];
  Verdict uncompared{true, formatted("connected to {}, whose offset is not readable", name)};
  const std::string link = local.call({"CLIENT", "LIST", "TYPE", "master"}).value_or("");
  const std::string_view address = client_field(link, "addr");
  if (address.empty()) {
    return uncompared;
  }
  const std::string user = setting(local, "masteruser").value_or("");
  const auto password = setting(local, "masterauth");
  const bool uses_tls = setting(local, "tls-replication") == "yes";
  Session primary = Session::to_address(address, client_field(link, "laddr"), limit);
  Fields theirs;
  if (password && !uses_tls) {  // The password must not cross the network unless it already does.
    primary.authenticate(user, *password);
    theirs = primary.replication();
  }
  if (!primary.is_connected()) {
    return {false, formatted("the primary {} does not respond to this node", name)};
  }
  if (!theirs.contains("master_repl_offset")) {
    return uncompared;
  }
  const std::int64_t goal = offset_in(theirs, "master_repl_offset");
  std::int64_t reached = 0;
  do {
    reached = std::max(reached, offset_in(local.replication(), "slave_repl_offset"));
  } while (reached < goal && limit.pause());
  context.set_detail("lag_bytes", std::to_string(std::max<std::int64_t>(goal - reached, 0)));
  return reached >= goal ? Verdict{true, formatted("up to date with {}", name)}
                         : Verdict{false, formatted("lags behind {} by more than a second", name)};
}

Verdict judge_replica(const agent::ActionContext& context, Session& local, Fields own,
                      const partial::TimeLimit& limit) {
  if (own["master_sync_in_progress"] == "1") {
    return {false, formatted("copying the data of {}", own["master_host"])};
  }
  if (own["master_host"] == "no-such-master") {  // The script sets this name.
    return {false, "follows no primary"};
  }
  return own["master_link_status"] == "up"
             ? compare_with_primary(context, local, own, limit)
             : Verdict{false, formatted("the connection to {} is down", own["master_host"])};
}

}  // namespace

void report_replication(const agent::ActionContext& context, Session& local,
                        const partial::TimeLimit& limit) {
  Fields own = local.replication();
  if (own["role"] == "master") {
    context.set_summary("primary");
    context.set_detail("connected_replicas", own["connected_slaves"]);
    // Without the append-only file, the server restarts with its last snapshot.
    context.set_detail("survives_crash", setting(local, "appendonly") == "yes" ? "true" : "false");
  } else if (own["role"] == "slave") {
    const Verdict verdict = judge_replica(context, local, own, limit);
    context.set_summary(verdict.summary);
    context.set_fit_for_promotion(verdict.is_fit);
  } else if (limit.has_passed()) {
    context.set_summary("the server is paused or busy");
    context.set_fit_for_promotion(false);
  } else {
    context.set_summary("the replication state is unknown, because the server refuses the query");
  }
}

}  // namespace mainstay::redis
