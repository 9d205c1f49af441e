// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/installed_script.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/executor/scripts.h"
#include "ocf-compat/fence_agent.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {
namespace {

/// A native monitor is cheap because it makes few system calls.
constexpr std::chrono::minutes kMonitorRefresh{1};
constexpr std::chrono::milliseconds kMetadataTimeout{5'000};

std::string versions_of(const std::vector<std::string>& files) {
  std::string versions;
  for (const std::string& file : files) {
    versions += file_version(system_files(), file) + " ";
  }
  return versions;
}

std::optional<std::string_view> text_of(const char* text) {
  return text == nullptr ? std::nullopt : std::optional<std::string_view>(text);
}

}  // namespace

InstalledScript::InstalledScript(ocf::Installation installation, const agent::abi::Plugin& plugin,
                                 NoticeListener listener)
    : installation_(std::move(installation)),
      table_(plugin),
      plugin_(agent::describe(plugin)),
      listener_(std::move(listener)) {}

InstalledScript::Admission InstalledScript::admit(agent::AgentCall& call,
                                                  const agent::LogSink& log) {
  const std::lock_guard lock(mutex_);
  const bool is_native_monitor = call.interval.count() > 0 && !plugin_.partial;
  if (!refreshed_ || !is_native_monitor || Clock::now() - *refreshed_ > kMonitorRefresh) {
    refresh();
  }
  if (code_) {
    call.script = {code_, &code_->text};
  }
  if (code_ && !defaults_ && needs_defaults(call)) {
    read_defaults(call, log);
  }
  return {apply_rules(call), notice_.empty(), code_ ? code_->digest : ""};
}

void InstalledScript::refresh() {
  refreshed_ = Clock::now();
  const auto current_versions = [this] {
    return versions_of(code_ ? code_->files : std::vector{path_of_script(installation_, plugin_)});
  };
  // A file that changes while it is read must be read again by the next action.
  const std::string before = current_versions();
  if (before == file_versions_) {
    return;
  }
  file_versions_ = before;
  auto code = read_script_code(installation_, plugin_);
  if (code && code_ && code->digest == code_->digest) {
    return;
  }
  code_ = code ? std::make_shared<const ScriptCode>(std::move(*code)) : nullptr;
  defaults_.reset();
  const std::string notice =
      code_ ? untested_script_notice(*code_, text_of(table_.tested_scripts).value_or("")) : "";
  const std::string traits = code_ ? code_->traits : "";
  if (listener_ && (notice != notice_ || traits != traits_)) {
    listener_(notice, traits);
  }
  notice_ = notice;
  traits_ = traits;
}

/// The metadata costs as much as an action of the script. A validation checks only what the user
/// wrote, and a process that ends with its monitor could not keep the result. The defaults of a
/// tested fence agent do not depend on the host, and fencing must not wait for them.
bool InstalledScript::needs_defaults(const agent::AgentCall& call) const {
  const bool is_tested = table_.tested_scripts != nullptr && notice_.empty();
  return call.action != "validate-all" && !(call.last && call.action == "monitor") &&
         !(call.standard == "stonith" && is_tested);
}

void InstalledScript::read_defaults(const agent::AgentCall& call, const agent::LogSink& log) {
  const auto timeout = std::min(kMetadataTimeout, call.timeout / 4);
  const auto begin = Clock::now();
  const Result<agent::AgentInfo> script =
      plugin_.standard == "stonith"
          ? ocf::describe_fence_agent(installation_, plugin_.type, timeout)
          : ocf::describe_script(installation_, plugin_.provider, plugin_.type, timeout);
  if (script) {
    defaults_ = compare_defaults(plugin_, *script, text_of(table_.script_defaults));
    return;
  }
  log(agent::LogSeverity::warning,
      "the native agent uses its own defaults, because those of the script are unknown: " +
          script.error().context);
  if (Clock::now() - begin < timeout) {  // The script is defective. The node was not just busy.
    defaults_.emplace();
  }
}

std::optional<agent::ActionResult> InstalledScript::apply_rules(agent::AgentCall& call) const {
  if (const std::string name = unclear_boolean(plugin_, call.parameters); !name.empty()) {
    const std::string problem =
        formatted("{}={} is neither true nor false", name, call.parameters.at(name));
    if (code_) {
      return agent::ActionResult::decline(problem);
    }
    // A plugin that follows no script has its own spellings.
    if (table_.tested_scripts != nullptr &&
        (call.action == "start" || call.action == "validate-all")) {
      return agent::ActionResult::misconfigured(problem);
    }
  }
  if (!defaults_) {
    return std::nullopt;
  }
  for (const auto& [name, value] : defaults_->unsupported) {
    if (!call.parameters.contains(name)) {
      return agent::ActionResult::decline(
          formatted("the native agent does not support the script's default {}={}", name, value));
    }
  }
  call.parameters.insert(defaults_->adopted.begin(), defaults_->adopted.end());
  return std::nullopt;
}

}  // namespace mainstay::executor::host
