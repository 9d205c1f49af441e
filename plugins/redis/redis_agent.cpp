// SPDX-License-Identifier: Apache-2.0
// Assists ocf:heartbeat:redis: queries the server's role without redis-cli.
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/unique_fd.h"
#include "core/base/words.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::redis {
namespace {

using agent::ActionContext;

constexpr std::size_t kMaxConfigBytes = 1 << 20;
constexpr std::size_t kMaxReplyBytes = 1 << 16;

std::string config_path(const ActionContext& context) {
  const auto [first, second] = distributions::kRedisConfigs;
  return std::string(
      context.configured("config").value_or(::access(first, F_OK) == 0 ? first : second));
}

std::string_view without_indent(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
}

/// Like the script, this keeps quotes and ignores included files.
std::string_view password_in(std::string_view config) {
  constexpr std::string_view kKeyword = "requirepass";
  std::string_view password;
  while (!config.empty()) {
    if (const auto line = without_indent(take_until(config, '\n')); line.starts_with(kKeyword)) {
      password = without_indent(line.substr(kKeyword.size()));
    }
  }
  return password;
}

UniqueFd connect_to(const std::string& path, const agent::Process& server) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  path.copy(std::data(address.sun_path), sizeof address.sun_path - 1);
  UniqueFd socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the socket API requires it
  const auto* generic = reinterpret_cast<const sockaddr*>(&address);
  const bool is_connected = ::connect(socket.get(), generic, sizeof address) == 0 &&
                            partial::is_connected_to(socket.get(), server);
  return is_connected ? std::move(socket) : UniqueFd();
}

/// Returns the server's replies, or an empty text after an error.
std::string request_info(const ActionContext& context, const UniqueFd& socket,
                         std::string_view password) {
  std::string request = "INFO replication\r\nQUIT\r\n";
  if (!password.empty()) {
    request.insert(0, formatted("*2\r\n$4\r\nAUTH\r\n${}\r\n{}\r\n", password.size(), password));
  }
  if (::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) != std::ssize(request)) {
    return {};
  }
  std::string replies;
  std::array<char, 4096> buffer{};
  while (replies.size() < kMaxReplyBytes && partial::await(context, socket.get(), POLLIN)) {
    const ssize_t count = ::read(socket.get(), buffer.data(), buffer.size());
    if (count <= 0) {
      return count == 0 ? replies : std::string();
    }
    replies.append(buffer.data(), static_cast<std::size_t>(count));
  }
  return {};
}

/// The lines with the role and the replication source, or nothing if the role is missing.
std::optional<std::string> role_in(std::string_view info) {
  std::string lines;
  while (!info.empty()) {
    const std::string_view line = take_until(info, '\n');
    const std::string_view name = line.substr(0, line.find(':'));
    if (name == "role" || name == "master_host" || name == "master_port" ||
        name == "master_link_status") {
      lines += line;
    }
  }
  return lines.starts_with("role:") ? std::optional(lines) : std::nullopt;
}

class RedisAgent final : public agent::PartialAgent {
 public:
  std::optional<std::string> observe(const ActionContext& context) override {
    const auto in_rundir = [&](std::string_view parameter) {
      return formatted("{}/{}", context.parameter("rundir"), context.parameter(parameter));
    };
    const auto server = agent::read_pid_file(in_rundir("pidfile_name"));
    const auto config = read_file(config_path(context), kMaxConfigBytes);
    if (!server || !config) {
      return std::nullopt;
    }
    const UniqueFd socket = connect_to(in_rundir("socket_name"), *server);
    if (!socket) {
      return std::nullopt;
    }
    partial::Observation seen;
    seen.add(role_in(request_info(context, socket, password_in(*config))));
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
