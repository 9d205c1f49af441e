// SPDX-License-Identifier: Apache-2.0
// The control group, the limits and the journal of a service. Agents include
// <mainstay/agent_tools.h>.
#pragma once

#include <unistd.h>

#include <cctype>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <string>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_process.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_values.h"

namespace mainstay::agent::detail {

/// Names the service or job in the journal, and begins the name of its scope.
inline std::string service_identifier(const ActionContext& context, const std::string& job) {
  constexpr std::size_t kLongest = 200;
  std::string name = std::string(context.type()) + "-" + std::string(context.resource_id()) +
                     (job.empty() ? "" : "-" + job);
  for (char& c : name) {
    c = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '.' ? c : '_';
  }
  return name.substr(0, kLongest);
}

/// Moves the processes into a new scope of systemd, so that the limits and the signals of
/// mainstayd's unit do not apply to them. A failure is logged, because the service also works
/// without a scope.
inline void enter_scope(const ActionContext& context, const std::string& job,
                        const std::vector<Process>& processes, const ServiceLimits& limits) {
  if (processes.empty() || ::geteuid() != 0 || ::access("/run/systemd/system", F_OK) != 0) {
    return;
  }
  const std::string pid = std::to_string(processes.front().pid);
  const std::string unit = "mainstay-" + service_identifier(context, job) + "-" + pid + ".scope";
  const auto limit = [](std::uint64_t value) {
    return std::to_string(value == 0 ? UINT64_MAX : value);
  };
  // Without default dependencies, the cluster stops the service at a shutdown, in the right order.
  // With delegation, systemd leaves the other processes running after an out-of-memory kill.
  CommandLine call = {"busctl",
                      "call",
                      "org.freedesktop.systemd1",
                      "/org/freedesktop/systemd1",
                      "org.freedesktop.systemd1.Manager",
                      "StartTransientUnit",
                      "ssa(sv)a(sa(sv))",
                      unit,
                      "fail",
                      "7"};
  for (const CommandLine& property : std::vector<CommandLine>{
           {"Description", "s", "Cluster resource " + std::string(context.resource_id())},
           {"DefaultDependencies", "b", "false"},
           {"Delegate", "b", "true"},
           {"CollectMode", "s", "inactive-or-failed"},
           {"TasksMax", "t", limit(limits.tasks)},
           {"MemoryMax", "t", limit(limits.memory_bytes)},
           {"PIDs", "au", std::to_string(processes.size())}}) {
    call.insert(call.end(), property.begin(), property.end());
  }
  for (const Process& process : processes) {
    call.push_back(std::to_string(process.pid));
  }
  call.emplace_back("0");
  const Deadline deadline(std::min(time_left(context) / 2, std::chrono::milliseconds(5'000)));
  const ProgramResult called = run_program(call, deadline.left());
  const auto has_moved = [&] {
    const auto groups = read_small_file("/proc/" + pid + "/cgroup");
    // NOLINTNEXTLINE(readability-container-contains): plugins may be C++20
    return !groups || groups->find(unit) != std::string::npos;
  };
  if (!called || !wait_until(deadline.left(), has_moved)) {
    context.log(LogSeverity::warning, "the service has no control group of its own: " +
                                          (called ? "systemd timed out" : called.result.reason));
  }
}

/// The last lines that the service has written since that time, joined into one.
inline std::string last_output(const ActionContext& context, const ProgramOptions& options,
                               std::time_t since) {
  constexpr std::chrono::milliseconds kJournalDelay(300);
  const CommandLine read = options.log_file.empty()
                               ? CommandLine{"journalctl",
                                             "--quiet",
                                             "--output=cat",
                                             "--lines=3",
                                             "--identifier=" + service_identifier(context, ""),
                                             "--since=@" + std::to_string(since)}
                               : CommandLine{"tail", "--lines=3", "--", options.log_file};
  std::string text;
  // The service's user may have replaced the file with a link.
  wait_until(std::min(time_left(context), kJournalDelay), [&] {
    const ProgramResult lines =
        run_program(read, time_left(context),
                    {.credentials = options.log_file.empty() ? std::nullopt : options.credentials});
    text = lines.output;
    return !lines || !text.empty();
  });
  text.erase(text.find_last_not_of('\n') + 1);
  for (std::size_t at = text.find('\n'); at != std::string::npos; at = text.find('\n', at)) {
    text.replace(at, 1, "; ");
  }
  return text;
}

}  // namespace mainstay::agent::detail
