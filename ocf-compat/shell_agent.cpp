// SPDX-License-Identifier: Apache-2.0
#include "ocf-compat/shell_agent.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <system_error>

#include "core/base/format.h"
#include "ocf-compat/metadata_parser.h"
#include "ocf-compat/process.h"

namespace mainstay::ocf {
namespace {

constexpr std::string_view kReasonPrefix = "ocf-exit-reason:";
constexpr std::string_view kDetailPrefix = "mainstay-detail:";
constexpr std::size_t kMaxReason = 1024;

ProcessRequest process_of(const agent::AgentCall& call, const Installation& installation) {
  ProcessRequest process = script_request();
  process.arguments = {script_path(installation, call.provider, call.type), call.action};
  process.environment = environment(call, installation, inheritable_environment());
  process.timeout = call.timeout;
  return process;
}

/// Sorts the lines of stderr: the last exit reason is kept, and details are passed on. A limited
/// number of the other lines is logged.
class ErrorLines {
 public:
  ErrorLines(const agent::AgentCall& call, const agent::LogSink& log) : call_(call), log_(log) {}

  void take(std::string_view line) {
    if (line.starts_with(kReasonPrefix)) {
      reason_ = line.substr(kReasonPrefix.size(), kMaxReason);
    } else if (const std::size_t equals = line.find('='); line.starts_with(kDetailPrefix) &&
                                                          equals != std::string_view::npos &&
                                                          call_.on_detail) {
      call_.on_detail(line.substr(0, equals).substr(kDetailPrefix.size()), line.substr(equals + 1));
    } else if (log_ && ++logged_ <= kMaxLoggedLines) {
      log_(agent::LogSeverity::info, std::string(line));
    } else if (log_ && logged_ == kMaxLoggedLines + 1) {
      log_(agent::LogSeverity::warning,
           "too many lines of agent output; the remaining lines of this action are not logged");
    }
  }
  const std::string& reason() const { return reason_; }

 private:
  const agent::AgentCall& call_;
  const agent::LogSink& log_;
  std::string reason_;
  int logged_ = 0;
};

bool is_ocf_code(int code) {
  using enum agent::OcfExitCode;
  const auto told = static_cast<agent::OcfExitCode>(code);
  return (told >= success && told <= failed_promoted) || told == degraded ||
         told == degraded_promoted;
}

agent::ActionResult result_of(const ProcessResult& end, const std::string& reason) {
  if (end.signal != 0) {
    return agent::ActionResult::failed("the agent was terminated by signal " +
                                       std::to_string(end.signal));
  }
  if (!is_ocf_code(end.exit_status)) {
    const std::string code =
        "exit code " + std::to_string(end.exit_status) + " is not a valid OCF exit code";
    return agent::ActionResult::failed(reason.empty() ? code : reason + " (" + code + ")");
  }
  return {static_cast<agent::OcfExitCode>(end.exit_status), reason};
}

}  // namespace

bool is_file_name(const std::string& name) {
  return !name.empty() && name.front() != '.' && name.find('/') == std::string::npos &&
         name.find('\0') == std::string::npos;
}

bool is_executable_file(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
         ::access(path.c_str(), X_OK) == 0;
}

std::string script_path(const Installation& installation, const std::string& provider,
                        const std::string& type) {
  if (!is_file_name(provider) || !is_file_name(type)) {
    return {};
  }
  return installation.root + "/resource.d/" + provider + "/" + type;
}

bool script_exists(const Installation& installation, const std::string& provider,
                   const std::string& type) {
  const std::string path = script_path(installation, provider, type);
  return !path.empty() && is_executable_file(path);
}

std::vector<std::pair<std::string, std::string>> list_scripts(const Installation& installation) {
  namespace fs = std::filesystem;
  std::vector<std::pair<std::string, std::string>> out;
  std::error_code failure;
  for (fs::directory_iterator provider(installation.root + "/resource.d", failure), end;
       !failure && provider != end; provider.increment(failure)) {
    std::error_code inner;
    for (fs::directory_iterator type(provider->path(), inner); !inner && type != end;
         type.increment(inner)) {
      const std::string provider_name = provider->path().filename();
      const std::string type_name = type->path().filename();
      if (script_exists(installation, provider_name, type_name)) {
        out.emplace_back(provider_name, type_name);
      }
    }
  }
  std::sort(out.begin(), out.end());
  return out;
}

ShellOutcome run_shell_action(const agent::AgentCall& call, const Installation& installation,
                              const std::function<void(int)>& on_group, const agent::LogSink& log,
                              const Adjustment& adjust) {
  if (!script_exists(installation, call.provider, call.type)) {
    return {false, agent::ActionResult::not_installed("agent ocf:" + call.provider + ":" +
                                                      call.type + " is not installed")};
  }
  ErrorLines lines(call, log);
  ProcessRequest process = process_of(call, installation);
  process.on_group = on_group;
  process.on_error_line = [&](std::string_view line) { lines.take(line); };
  if (adjust) {
    adjust(process);
  }
  const Result<ProcessResult> end = run_process(process);
  if (!end) {
    return {false, agent::ActionResult::not_installed(end.error().context)};
  }
  if (end->timed_out) {
    return {true, agent::ActionResult::failed(lines.reason())};
  }
  return {false, result_of(*end, lines.reason()), end->signal != 0};
}

Adjustment showing_output(bool trace) {
  return [trace](ProcessRequest& script) {
    script.output = Stream::merged;
    script.on_error_line = [take = std::move(script.on_error_line)](std::string_view line) {
      print_to(stderr, "{}\n", line);
      take(line);
    };
    if (!script.environment) {
      return;
    }
    // ocf_log writes to stderr if it has no other destination.
    std::erase_if(*script.environment, [](const std::string& variable) {
      return variable.starts_with("HA_LOG") || variable.starts_with("HA_log") ||
             variable.starts_with("HA_debug=");
    });
    if (trace) {
      script.environment->insert(script.environment->end(),
                                 {"HA_debug=1", "OCF_TRACE_RA=1", "OCF_TRACE_FILE=/dev/stderr"});
    }
  };
}

Result<std::string> script_metadata(const Installation& installation, const std::string& provider,
                                    const std::string& type, std::chrono::milliseconds timeout) {
  if (!script_exists(installation, provider, type)) {
    return fail(Errc::not_found, "agent ocf:" + provider + ":" + type + " is not installed");
  }
  agent::AgentCall call;
  call.action = "meta-data";
  call.resource = type;
  call.provider = provider;
  call.type = type;
  call.timeout = timeout;
  ProcessRequest process = process_of(call, installation);
  process.max_output = 1024 * 1024;
  Result<ProcessResult> end = run_process(process);
  if (!end) {
    return end.error();
  }
  if (end->timed_out || end->signal != 0 || end->exit_status != 0) {
    return fail(
        Errc::unavailable,
        process.arguments.front() + " meta-data " +
            (end->timed_out     ? "timed out"
             : end->signal != 0 ? "was terminated by signal " + std::to_string(end->signal)
                                : "failed with exit code " + std::to_string(end->exit_status)));
  }
  return std::move(end->output);
}

Result<agent::AgentInfo> describe_script(const Installation& installation,
                                         const std::string& provider, const std::string& type,
                                         std::chrono::milliseconds timeout) {
  const Result<std::string> xml = script_metadata(installation, provider, type, timeout);
  if (!xml) {
    return xml.error();
  }
  Result<agent::AgentInfo> info = parse_metadata(*xml);
  if (!info) {
    return within("ocf:" + provider + ":" + type, info.error());
  }
  info->standard = "ocf";
  info->provider = provider;
  info->type = type;
  return info;
}

}  // namespace mainstay::ocf
