// SPDX-License-Identifier: Apache-2.0
#include "core/node/cluster_engine.h"

#include <chrono>
#include <cstdint>
#include <sstream>
#include <vector>

#include "core/base/log.h"
#include "core/corosync_conf/packaged_conf.h"

namespace mainstay::node {
namespace {

constexpr const char* kGeneratedUnits = "/run/systemd/generator/";
/// Longer than systemd's usual limit for starts (5 in 10 s) allows.
constexpr std::chrono::seconds kRetry{5};

constexpr const char* kTotem = "runtime.config.totem.";

/// A job that systemctl has submitted continues when systemctl is killed.
ProcessRequest limited(std::vector<std::string> arguments,
                       Duration timeout = std::chrono::seconds(10)) {
  return {.arguments = std::move(arguments), .search_path = true, .timeout = timeout};
}

bool has_timed_out(const Result<std::string>& output) {
  return !output && output.error().code == Errc::timed_out;
}

}  // namespace

bool uses_corosync(Files& files, MembershipKind kind, const std::string& corosync_conf) {
  if (kind != MembershipKind::automatic) {
    return kind == MembershipKind::corosync;
  }
  const auto text = files.read(corosync_conf, corosync_conf::kMaxCorosyncConf);
  if (!text) {
    return text.error().code != std::errc::no_such_file_or_directory;
  }
  const auto conf = corosync_conf::parse_corosync_conf(*text);
  return !conf || !corosync_conf::is_packaged_example(*conf);
}

void ClusterEngine::bind(bool corosync) {
  const bool bound = files_.exists(std::string(kGeneratedUnits) + kEngineDropIn);
  if (!managed_ || bound == corosync) {
    return;
  }
  systemctl_->run_for_output(limited({"systemctl", "daemon-reload"}, std::chrono::seconds(30)),
                             [](const Result<std::string>& done) {
                               if (!done) {
                                 log(LogLevel::warning, "daemon_reload_failed",
                                     "systemctl daemon-reload failed",
                                     {{"reason", done.error().context}});
                               }
                             });
}

void ClusterEngine::revive() {
  if (!managed_) {
    return;
  }
  if (!systemctl_->running()) {
    systemctl_->run_for_output(limited({"systemctl", "start", "corosync.service"}),
                               [this](const Result<std::string>& done) {
                                 const std::string problem =
                                     done || has_timed_out(done) ? "" : done.error().context;
                                 if (!problem.empty() && problem != problem_) {
                                   log(LogLevel::error, "corosync_start_failed",
                                       "cannot start corosync; retrying", {{"reason", problem}});
                                 }
                                 problem_ = problem;
                               });
  }
  retry_.after(kRetry, [this] { revive(); });
}

void ClusterEngine::found() {
  let_go();
  if (!cmapctl_->running()) {
    query_timeouts();
  }
}

void ClusterEngine::query_timeouts() {
  cmapctl_->run_for_output(limited({"corosync-cmapctl", kTotem}),
                           [this](const Result<std::string>& settings) {
                             if (has_timed_out(settings)) {
                               query_timeouts();
                             } else {
                               until_missed_ = time_until_missed(settings.value_or(""));
                             }
                           });
}

void ClusterEngine::let_go() {
  problem_.clear();
  retry_.cancel();
}

void ClusterEngine::stop() {
  let_go();
  if (managed_ && !systemctl_->running()) {
    systemctl_->run_for_output(limited({"systemctl", "stop", "--no-block", "corosync.service"}),
                               [](const Result<std::string>&) {});
  }
}

Duration time_until_missed(std::string_view cmap) {
  Duration token{3000};
  Duration consensus{3600};
  std::istringstream lines{std::string(cmap)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);  // "runtime.config.totem.token (u32) = 3000"
    std::string key;
    std::string type;
    std::string equals;
    std::int64_t milliseconds = 0;
    if (words >> key >> type >> equals >> milliseconds) {
      if (key == std::string(kTotem) + "token") {
        token = Duration{milliseconds};
      } else if (key == std::string(kTotem) + "consensus") {
        consensus = Duration{milliseconds};
      }
    }
  }
  return token + consensus;
}

}  // namespace mainstay::node
