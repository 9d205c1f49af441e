// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:redis: queries the server's role without redis-cli, and reports its
// replication.
#include <unistd.h>

#include <array>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "plugins/redis/replication.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::redis {
namespace {

using agent::ActionContext;

constexpr std::size_t kMaxConfigBytes = 1 << 20;

std::string config_path(const ActionContext& context) {
  const auto [first, second] = distributions::kRedisConfigs;
  return std::string(
      context.configured("config").value_or(::access(first, F_OK) == 0 ? first : second));
}

/// Like the script, this keeps quotes and ignores included files.
std::string_view password_in(std::string_view config) {
  constexpr std::string_view kKeyword = "requirepass";
  std::string_view password;
  while (!config.empty()) {
    if (const auto line = trimmed_start(take_until(config, '\n'), " \t");
        line.starts_with(kKeyword)) {
      password = trimmed_start(line.substr(kKeyword.size()), " \t");
    }
  }
  return password;
}

std::string in_rundir(const ActionContext& context, std::string_view parameter) {
  return formatted("{}/{}", context.parameter("rundir"), context.parameter(parameter));
}

/// Authenticates as the script does. Nothing if the configuration is not readable.
std::optional<Session> local_session(const ActionContext& context, const agent::Process& server,
                                     const partial::TimeLimit& limit) {
  const auto config = read_file(config_path(context), kMaxConfigBytes);
  if (!config) {
    return std::nullopt;
  }
  Session session = Session::to_unix_socket(in_rundir(context, "socket_name"), server, limit);
  session.authenticate("", password_in(*config));
  return session;
}

/// The role and the replication source, or nothing if the role is missing.
std::optional<std::string> role_in(Fields info) {
  return info["role"].empty()
             ? std::nullopt
             : std::optional(formatted("{} {} {} {}", info["role"], info["master_host"],
                                       info["master_port"], info["master_link_status"]));
}

class RedisAgent final : public agent::PartialAgent {
 public:
  void report_details(const ActionContext& context) override {
    const auto server = partial::is_promotable(context)
                            ? agent::read_pid_file(in_rundir(context, "pidfile_name"))
                            : std::nullopt;
    const partial::TimeLimit limit(context, partial::kReplicaCheckTime);
    if (auto session = server ? local_session(context, *server, limit) : std::nullopt) {
      report_replication(context, *session, limit);
    }
  }

  std::optional<std::string> observe(const ActionContext& context) override {
    const auto server = agent::read_pid_file(in_rundir(context, "pidfile_name"));
    const partial::TimeLimit limit(context);
    auto session = server ? local_session(context, *server, limit) : std::nullopt;
    if (!session || !session->is_connected()) {
      return std::nullopt;
    }
    partial::Observation seen;
    seen.add(role_in(session->replication()));
    seen.add_process(*server);
    seen.add_program(context.parameter("bin"));
    seen.add_program(context.parameter("client_bin"));
    if (partial::is_promotable(context)) {
      seen.add(score_.promotion_score(context));
    }
    return seen.text();
  }

 private:
  partial::ClusterValue score_;
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "bin", .default_value = "/usr/bin/redis-server"},
    {.name = "client_bin", .default_value = "/usr/bin/redis-cli"},
    {.name = "rundir", .default_value = "/var/run/redis"},
    {.name = "pidfile_name", .default_value = "redis-server.pid"},
    {.name = "socket_name", .default_value = "redis.sock"},
    {.name = "config"},
    {.name = "user"},
    {.name = "port"},
    {.name = "tunnel_host"},
    {.name = "tunnel_port_map"},
    {.name = "wait_last_known_master"},
});

constexpr agent::Description kDescription{
    .type = "redis",
    .parameters = kParameters,
    .tested_scripts = "4.12=a3f315000fd6 4.16/4.18=0e6a72bbe200",
};

}  // namespace
}  // namespace mainstay::redis

MAINSTAY_AGENT_PLUGIN(mainstay::redis::RedisAgent, mainstay::redis::kDescription)
