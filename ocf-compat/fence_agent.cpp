// SPDX-License-Identifier: Apache-2.0
// See fence_agent.h. FenceAgentAPI.md of fence-agents, and what Pacemaker's fencer makes of it.
#include "ocf-compat/fence_agent.h"

#include <poll.h>
#include <strings.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

#include "core/agent/fence_call.h"
#include "core/agent/fence_meta.h"
#include "core/base/format.h"
#include "core/base/secrets.h"
#include "ocf-compat/metadata_parser.h"
#include "ocf-compat/process.h"

namespace mainstay::ocf {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::string_view kPrefix = "fence_";
constexpr int kUsualTries = 2;
constexpr milliseconds kPause{1'000};  ///< a device that was busy may be free by then
constexpr std::size_t kMaxFenceReason = 300;
constexpr std::size_t kMaxOutput = std::size_t{8} << 20U;  ///< a list of 100,000 virtual machines

std::string value_of(const std::map<std::string, std::string>& values, const std::string& name) {
  const auto found = values.find(name);
  return found == values.end() ? std::string() : found->second;
}

/// "port,alias" in each line; as Pacemaker, every word is taken as a name.
bool lists_target(const std::string& output, const agent::AgentCall& call) {
  const std::string target = value_of(call.meta, agent::kTargetMeta);
  const std::string port = value_of(call.meta, agent::kPortMeta);
  std::string word;
  for (const char c : output + "\n") {
    if (c != ',' && c != ' ' && c != '\t' && c != '\n' && c != '\r') {
      word += c;
      continue;
    }
    if (!word.empty() && (::strcasecmp(word.c_str(), target.c_str()) == 0 ||
                          ::strcasecmp(word.c_str(), port.c_str()) == 0)) {
      return true;
    }
    word.clear();
  }
  return false;
}

/// Whether a queried device can fence the target. None if it did not respond. A plug that is off
/// also belongs to the device.
std::optional<agent::ActionResult> answer_of(const agent::AgentCall& call,
                                             const std::string& action, const ProcessResult& end) {
  constexpr int kOff = 2;
  if (action == "status" && end.signal == 0 && (end.exit_status == 0 || end.exit_status == kOff)) {
    return agent::result_of_status(call, end.exit_status == kOff);
  }
  if (end.signal != 0 || end.exit_status != 0) {
    return std::nullopt;
  }
  if (action == "list" && !lists_target(end.output, call)) {
    if (end.output.size() >= kMaxOutput) {
      return agent::ActionResult::failed(
          "the fence device's list of targets is larger than 8 MiB. Set pcmk_host_map on the "
          "device");
    }
    return agent::ActionResult::failed(
        formatted("the fence device does not list {} as a target. Set pcmk_host_list to the nodes "
                  "that the device can fence",
                  value_of(call.meta, agent::kTargetMeta)));
  }
  return agent::ActionResult{};
}

/// An agent's lines, without the device's passwords: some agents print the commands that they run.
class FenceLines {
 public:
  explicit FenceLines(const agent::AgentCall& call) {
    for (const auto& [name, value] : call.parameters) {
      if (names_secret(name) && !value.empty()) {
        secrets_.push_back(value);
      }
    }
    std::sort(secrets_.begin(), secrets_.end(),
              [](const auto& a, const auto& b) { return a.size() > b.size(); });
  }

  void take(std::string_view line) {
    std::string clean = without_secrets(std::string(line));
    // After the first, the lines only refer to the help.
    constexpr std::string_view kError = "ERROR: ";
    if (const std::size_t at = clean.find(kError); at != std::string::npos && reason_.empty()) {
      reason_ = clean.substr(at + kError.size(), kMaxFenceReason);
    }
    if (lines_.size() < kMaxLoggedLines) {
      lines_.push_back(std::move(clean));
    }
  }

  /// Of interest only where it failed: Python warns of its libraries each time.
  void tell(const agent::LogSink& log) const {
    for (const std::string& line : lines_) {
      if (log) {
        log(agent::LogSeverity::info, line);
      }
    }
  }

  const std::string& reason() const { return reason_; }

 private:
  std::string without_secrets(std::string text) const {
    constexpr std::string_view kHidden = "***";
    for (const std::string& secret : secrets_) {
      for (std::size_t at = text.find(secret); at != std::string::npos;
           at = text.find(secret, at + kHidden.size())) {
        text.replace(at, secret.size(), kHidden);
      }
    }
    return text;
  }

  std::vector<std::string> secrets_;
  std::vector<std::string> lines_;
  std::string reason_;
};

ProcessRequest process_for(const std::string& path, std::string options, milliseconds timeout) {
  ProcessRequest process = script_request();
  process.arguments = {path};
  process.environment = inheritable_environment();
  // Makes the agent leave the timeout to its caller. Its own limits would end it sooner.
  process.environment->emplace_back("PCMK_service=pacemaker-fenced");
  process.input = std::move(options);
  process.timeout = timeout;
  process.grace = milliseconds{0};
  process.max_output = kMaxOutput;
  return process;
}

/// The devices of cluster-glue are not run; fence-agents has an agent for the common ones.
std::string replacement_for(const std::string& type) {
  static const std::map<std::string, const char*> agents = {
      {"external/ipmi", "fence_ipmilan"},
      {"ipmilan", "fence_ipmilan"},
      {"external/sbd", "fence_sbd"},
      {"external/libvirt", "fence_virsh"},
      {"external/vcenter", "fence_vmware_rest"},
      {"external/vmware", "fence_vmware_soap"},
      {"external/ec2", "fence_aws"},
      {"external/riloe", "fence_ilo"},
      {"external/drac5", "fence_drac5"},
      {"external/rackpdu", "fence_apc_snmp"},
      {"apcmastersnmp", "fence_apc_snmp"},
      {"external/kdumpcheck", "fence_kdump"},
      {"external/ibmrsa", "fence_rsa"},
      {"external/xen0", "fence_virsh"}};
  if (const auto found = agents.find(type); found != agents.end()) {
    return formatted(": mainstay does not support cluster-glue fence agents. Use {} instead",
                     found->second);
  }
  return type.starts_with("external/") ? ": mainstay does not support cluster-glue fence agents. "
                                         "Choose an agent from 'mainstay stonith list'"
                                       : "";
}

std::string fault_of(const ProcessResult& end, const std::string& reason) {
  if (end.signal != 0) {
    return formatted("the fence agent was terminated by signal {}", end.signal);
  }
  return reason.empty() ? formatted("the fence agent failed with exit code {}", end.exit_status)
                        : reason;
}

}  // namespace

std::string fence_agent_path(const Installation& installation, const std::string& type) {
  return is_file_name(type) && type.starts_with(kPrefix) ? installation.fence_directory + "/" + type
                                                         : std::string();
}

std::vector<std::string> list_fence_agents(const Installation& installation) {
  std::vector<std::string> names;
  std::error_code failure;
  for (std::filesystem::directory_iterator file(installation.fence_directory, failure), end;
       !failure && file != end; file.increment(failure)) {
    const std::string name = file->path().filename();
    if (name.starts_with(kPrefix) && is_executable_file(file->path())) {
      names.push_back(name);
    }
  }
  std::sort(names.begin(), names.end());
  return names;
}

Result<agent::AgentInfo> describe_fence_agent(const Installation& installation,
                                              const std::string& type, milliseconds timeout) {
  const std::string path = fence_agent_path(installation, type);
  if (path.empty() || !is_executable_file(path)) {
    return fail(Errc::not_found,
                "agent stonith:" + type + " is not installed" + replacement_for(type));
  }
  ProcessRequest process = process_for(path, "action=metadata\n", timeout);
  const Result<ProcessResult> end = run_process(process);
  if (!end) {
    return end.error();
  }
  if (end->timed_out || end->signal != 0 || end->exit_status != 0) {
    return fail(Errc::unavailable,
                end->timed_out ? path + " timed out in the metadata action"
                               : path + " did not return its metadata: " + fault_of(*end, ""));
  }
  Result<agent::AgentInfo> info = parse_metadata(end->output);
  if (!info) {
    return within("stonith:" + type, info.error());
  }
  info->standard = "stonith";
  info->type = type;
  return info;
}

Result<std::string> fence_options(const agent::AgentCall& call, const agent::AgentInfo& info) {
  std::string lines;
  // A site's own script may read the target from "port" without declaring it, as under Pacemaker.
  for (const auto& [name, value] : agent::fence_parameters(call, info, "port")) {
    if (value.find_first_of("\n\r") != std::string::npos) {
      return fail(Errc::invalid_input,
                  "the value of parameter " + name + " must not contain a line break");
    }
    lines += formatted("{}={}\n", name, value);
  }
  return lines + formatted("action={}\n", agent::renamed_fence_action(call, info));
}

ShellOutcome run_fence_agent(const agent::AgentCall& call, const agent::AgentInfo& info,
                             const Installation& installation,
                             const std::function<void(int)>& on_group, const agent::LogSink& log) {
  if (auto result = agent::result_without_agent(call, info)) {
    return {false, std::move(*result)};
  }
  const std::string path = fence_agent_path(installation, call.type);
  Result<std::string> options = fence_options(call, info);
  if (!options) {
    return {false, {agent::OcfExitCode::err_configured, options.error().context}};
  }
  const milliseconds timeout = agent::fence_timeout(call, info);
  const Clock::time_point deadline = Clock::now() + timeout;
  FenceLines lines(call);
  for (int left = agent::configured_tries(call, info).value_or(kUsualTries);; --left) {
    ProcessRequest process = process_for(
        path, *options, std::chrono::duration_cast<milliseconds>(deadline - Clock::now()));
    process.on_group = on_group;
    process.on_error_line = [&](std::string_view line) { lines.take(line); };
    const Result<ProcessResult> end = run_process(process);
    if (!end) {
      return {false, agent::ActionResult::not_installed(end.error().context)};
    }
    if (end->timed_out) {
      lines.tell(log);
      return {true, agent::ActionResult::failed(lines.reason())};
    }
    if (auto answer = answer_of(call, agent::fence_action(call, info), *end)) {
      return {false, std::move(*answer)};
    }
    // A terminated action is not retried. As in Pacemaker, neither is one that has used most of its
    // time.
    const auto rest = std::chrono::duration_cast<milliseconds>(deadline - Clock::now());
    if (end->signal != 0 || left <= 1 || rest - kPause < timeout * 3 / 10) {
      lines.tell(log);
      return {false, agent::ActionResult::failed(fault_of(*end, lines.reason()))};
    }
    ::poll(nullptr, 0, static_cast<int>(kPause.count()));
  }
}

}  // namespace mainstay::ocf
