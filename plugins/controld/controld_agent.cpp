// SPDX-License-Identifier: Apache-2.0
// ocf:pacemaker:controld: runs dlm_controld.
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/base/read_file.h"
#include "plugins/shared/process/program.h"

namespace mainstay::controld {
namespace {

namespace fs = std::filesystem;
using agent::Action;
using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using agent::Parameter;
using agent::ParameterType;
using Strings = std::vector<std::string>;

constexpr auto kParameters = std::to_array<Parameter>({
    {.name = "args",
     .shortdesc = "Daemon options",
     .longdesc = "Command-line options for dlm_controld, separated by spaces.",
     .default_value = "-s 0"},
    {.name = "daemon",
     .shortdesc = "The daemon to start",
     .longdesc = "The name or path of dlm_controld.",
     .default_value = "dlm_controld",
     .unique = true},
    {.name = "allow_stonith_disabled",
     .shortdesc = "Start without fencing",
     .longdesc = "If true, the resource starts even if stonith-enabled is false. All locks then "
                 "hang when a node fails.",
     .default_value = "false",
     .type = ParameterType::boolean},
});

constexpr auto kActions = std::to_array<Action>({
    {.name = "start", .timeout_ms = 90'000},
    {.name = "stop", .timeout_ms = 100'000},
    {.name = "monitor", .timeout_ms = 20'000, .interval_ms = 10'000},
    {.name = "meta-data", .timeout_ms = 5'000},
    {.name = "validate-all", .timeout_ms = 30'000},
});

constexpr agent::Description kDescription{
    .provider = "pacemaker",
    .type = "controld",
    .shortdesc = "Distributed lock manager",
    .longdesc = "Runs dlm_controld, which GFS2 and lvmlockd require. Use it as an anonymous clone.",
    .parameters = kParameters,
    .actions = kActions,
    .tested_scripts = "2.1.5=92c3d430dff4",
    .script_defaults = "",
};

constexpr const char* kConfigfs = "/sys/kernel/config";
constexpr const char* kSettings = "/sys/kernel/config/dlm";
constexpr const char* kMembers = "/sys/kernel/config/dlm/cluster/comms";
constexpr const char* kLockspaces = "/sys/kernel/dlm";
constexpr const char* kSearchPath =
    "PATH=" MAINSTAY_TOOLS_DIR ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
constexpr std::size_t kMaxFile = 4096;
constexpr std::chrono::milliseconds kPollInterval{100};
/// For the result to arrive before the agent host is killed.
constexpr std::chrono::milliseconds kReserve{1000};

std::vector<fs::path> entries_of(const char* directory) {
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator it(directory, error); !error && it != fs::directory_iterator();
       it.increment(error)) {
    entries.push_back(it->path());
  }
  return entries;
}

/// By name, so that a daemon which another manager started is found, too.
std::optional<pid_t> find_daemon(const ActionContext& context) {
  constexpr std::size_t kCommLength = 15;
  const std::string name =
      fs::path(context.parameter("daemon")).filename().string().substr(0, kCommLength);
  for (const fs::path& process : entries_of("/proc")) {
    const auto pid = static_cast<pid_t>(std::strtol(process.filename().c_str(), nullptr, 10));
    if (pid > 0 && read_file(process / "comm", kMaxFile).value_or("") == name + "\n" &&
        !read_file(process / "cmdline", kMaxFile).value_or("?").empty()) {  // a zombie has none
      return pid;
    }
  }
  return std::nullopt;
}

/// Mounts fail until the daemon has given the kernel the addresses of the nodes.
bool has_members() {
  return std::ranges::any_of(entries_of(kMembers), [](const fs::path& member) {
    return !read_file(member / "addr_list", kMaxFile).value_or("").empty();
  });
}

/// Neither the daemon nor configfs reports these changes.
template <class Condition>
bool wait_for(const ActionContext& context, Condition holds) {
  while (!holds()) {
    if (ActionContext::Clock::now() > context.deadline() - kReserve) {
      return false;
    }
    std::this_thread::sleep_for(kPollInterval);
  }
  return true;
}

/// The program's output; an error unless it succeeds.
Result<std::string> run(const ActionContext& context, Strings words) {
  const std::string program = words.front();
  words.insert(words.begin(), {"env", kSearchPath});
  const auto end =
      process::run_program(words, context.deadline() - kReserve, process::Output::keep);
  if (!end) {
    return end.error();
  }
  if (end->code != 0) {
    return fail(Errc::unavailable, program + " failed: " + end->error);
  }
  return end->error;
}

ActionResult check_fencing(const ActionContext& context) {
  if (context.is_true("allow_stonith_disabled")) {
    return ActionResult::ok();
  }
  const auto enabled = run(context, {"crm_attribute", "--type=crm_config", "--name=stonith-enabled",
                                     "--query", "--quiet", "--default=true"});
  if (!enabled) {
    return ActionResult::failed(enabled.error().context);
  }
  return agent::is_true(*enabled)
             ? ActionResult::ok()
             : ActionResult::misconfigured("DLM requires fencing, but stonith-enabled is false");
}

Status prepare_kernel(const ActionContext& context) {
  std::error_code ignored;
  fs::create_directory("/run/cluster", ignored);
  if (!fs::exists(kLockspaces, ignored)) {
    if (const auto loaded = run(context, {"modprobe", "dlm"}); !loaded) {
      return loaded.error();
    }
  }
  if (!fs::exists(kSettings, ignored)) {
    // systemd may mount it at the same time.
    const auto mounted = run(context, {"mount", "-t", "configfs", "configfs", kConfigfs});
    if (!mounted && !fs::exists(kSettings, ignored)) {
      return mounted.error();
    }
  }
  return Done{};
}

Strings command_line(const ActionContext& context) {
  Strings words = {std::string(context.parameter("daemon"))};
  std::istringstream options{std::string(context.parameter("args"))};
  for (std::string option; options >> option;) {
    words.push_back(option);
  }
  return words;
}

/// The state of a node without the daemon.
ActionResult without_daemon() {
  return entries_of(kLockspaces).empty()
             ? ActionResult::not_running()
             : ActionResult::failed(
                   "dlm_controld is not running, but DLM lockspaces still exist. Reboot the node");
}

class ControldAgent final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    if (ActionResult state = monitor(context); state.code != OcfExitCode::not_running) {
      return state;
    }
    for (ActionResult check : {validate_all(context), check_fencing(context)}) {
      if (check.code != OcfExitCode::success) {
        return check;
      }
    }
    if (const Status prepared = prepare_kernel(context); !prepared) {
      return ActionResult::not_installed(prepared.error().context);
    }
    if (const auto started = run(context, command_line(context)); !started) {
      return ActionResult::failed(started.error().context);
    }
    wait_for(context, [&] { return has_members() || !find_daemon(context); });
    return has_members() && find_daemon(context)
               ? ActionResult::ok()
               : ActionResult::failed(
                     "dlm_controld did not become ready. Check its messages in the journal");
  }

  ActionResult stop(const ActionContext& context) override {
    if (const auto pid = find_daemon(context)) {
      ::kill(*pid, SIGTERM);
    }
    if (!wait_for(context, [&] { return !find_daemon(context); })) {
      return ActionResult::failed(
          "dlm_controld did not exit before the timeout. Check whether a lockspace is still in use "
          "(dlm_tool ls)");
    }
    const ActionResult state = without_daemon();
    // The lockspaces block the other nodes until this one is fenced.
    return state.code == OcfExitCode::not_running ? ActionResult::ok()
                                                  : state.as(agent::FailureKind::final);
  }

  ActionResult monitor(const ActionContext& context) override {
    if (!find_daemon(context)) {
      return without_daemon();
    }
    const std::string status = run(context, {"dlm_tool", "status", "-v"}).value_or("");
    return !status.contains("stateful_merge_wait=1")
               ? ActionResult::ok()
               : ActionResult::failed(
                     "two cluster partitions with active DLM lockspaces have merged. Fence the "
                     "nodes of one partition");
  }

  ActionResult validate_all(const ActionContext& context) override {
    return agent::is_true(context.meta("globally-unique").value_or(""))
               ? ActionResult::misconfigured(
                     "controld must be an anonymous clone. Set the meta attribute "
                     "globally-unique=false")
               : ActionResult::ok();
  }
};

}  // namespace
}  // namespace mainstay::controld

MAINSTAY_AGENT_PLUGIN(mainstay::controld::ControldAgent, mainstay::controld::kDescription)
