// SPDX-License-Identifier: Apache-2.0
// start, stop, monitor and validate-all of the web server.
#include "plugins/apache/apache_agent.h"

#include <poll.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "plugins/apache/apache_config.h"
#include "plugins/apache/page_check.h"

namespace mainstay::apache {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using std::chrono::milliseconds;
using std::chrono::seconds;

/// The page of a server that has just started may need a moment.
constexpr seconds kLongestFirstPage{5};
constexpr milliseconds kPageRetry{100};

bool is_same_program(const std::string& left, const std::string& right) {
  std::error_code none;
  return left == right || std::filesystem::equivalent(left, right, none);
}

/// What the unit of the distribution cannot be told; none: it does as configured.
std::optional<std::string> beyond_the_unit(const ActionContext& context,
                                           const std::string& default_config) {
  const std::string httpd(context.parameter("httpd"));
  if (!httpd.empty()) {
    const auto usual = find_program("");
    if (usual && !is_same_program(find_program(httpd).value_or(*usual), *usual)) {
      return "httpd";
    }
  }
  if (!context.parameter("options").empty()) {
    return "options";
  }
  if (const auto files = context.configured("envfiles");
      files && *files != distributions::kWebServerEnvironment) {
    return "envfiles";
  }
  if (const auto file = context.parameter("configfile"); !file.empty() && file != default_config) {
    return "configfile";
  }
  return std::nullopt;
}

/// What only the script can ask of a page; none: we can.
std::optional<std::string> beyond_our_client(const ActionContext& context) {
  if (!context.parameter("testconffile").empty()) {
    return "testconffile";
  }
  const std::string_view client = context.parameter("client");
  if (!client.empty() && client != "curl" && client != "wget") {
    return "client";
  }
  for (const char* name : {"statusurl", "testurl"}) {
    if (context.parameter(name).starts_with("https")) {
      return std::string(name) + " with an https URL";
    }
  }
  return std::nullopt;
}

/// How the script ends each action where something is not there or wrong.
ActionResult unfit(const ActionContext& context, ActionResult complaint) {
  if (context.action() == "monitor") {
    complaint.code = OcfExitCode::err_generic;
  }
  return context.refuse(std::move(complaint));
}

bool is_blank(std::string_view text) {
  return !text.empty() && text.find_first_not_of(" \t") == std::string_view::npos;
}

bool is_file(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode);
}

/// Where the script, or the server's own configuration, has the process written down.
std::vector<std::string> pid_files(const ActionContext& context, const Distribution& here,
                                   const std::string& config_file) {
  std::vector<std::string> files;
  const auto config = read_config(config_file, real_config_files(), {});
  if (config && config->pid_file && config->pid_file->find('$') == std::string::npos) {
    return {*config->pid_file};
  }
  if (config && config->pid_file) {
    return {here.pid_file};
  }
  const std::string program = find_program(std::string(context.parameter("httpd"))).value_or("");
  std::string name = program.substr(program.rfind('/') + 1);
  name.resize(std::min(name.size(), name.find('-')));
  return {here.pid_file, "/run/" + name + "-" + std::string(context.resource_id()) + ".pid"};
}

}  // namespace

// A graceful stop waits for the last client, so the script ends it with signals.
ApacheAgent::ApacheAgent() : control_(systemd::connect_system_bus, systemd::Escalation::signals) {}

std::variant<ApacheAgent::Target, ActionResult> ApacheAgent::target_of(
    const ActionContext& context) {
  const Distribution* here = find_distribution();
  const std::string default_config = here != nullptr ? here->config_file : "";
  const std::string_view unit = context.parameter("unit");
  auto beyond = beyond_our_client(context);
  if (!beyond && unit.empty()) {
    beyond = beyond_the_unit(context, default_config);
  }
  if (beyond) {
    return ActionResult::decline(*beyond + " requires the OCF script");
  }
  Target target;
  target.config_file = context.parameter("configfile");
  if (target.config_file.empty()) {
    target.config_file = default_config;
  }
  const std::string program = find_program("").value_or("");
  if (unit.empty()) {
    // Without its configuration a server may still run, in a unit of the program's name.
    target.unit = here != nullptr   ? here->unit
                  : program.empty() ? distributions::kWebServers.back().unit
                                    : program.substr(program.rfind('/') + 1) + ".service";
    target.distribution = here;
  } else if (auto name = systemd::unit_name(unit)) {
    target.unit = *name;
  } else {
    return unfit(context, ActionResult::misconfigured("\"" + std::string(unit) +
                                                      "\" is not a valid systemd unit name"));
  }
  if (unit.empty() && program.empty()) {
    target.complaint = ActionResult::not_installed("apache httpd program not found");
  } else if (!is_file(target.config_file)) {
    target.complaint =
        ActionResult::not_installed("Configuration file " + target.config_file + " not found!");
  } else if (is_blank(context.parameter("testurl"))) {
    target.complaint =
        ActionResult::misconfigured("testurl: \"" + std::string(context.parameter("testurl")) +
                                    "\" seems to be an empty string?");
  }
  return target;
}

std::variant<ApacheAgent::Target, ActionResult> ApacheAgent::prepare(const ActionContext& context) {
  auto found = target_of(context);
  if (const auto* target = std::get_if<Target>(&found);
      target != nullptr && target->distribution != nullptr) {
    const auto files = pid_files(context, *target->distribution, target->config_file);
    if (const int pid = find_outside(target->unit, files); pid != 0) {
      const std::string why = "the running web server (process " + std::to_string(pid) +
                              ") was not started by " + target->unit;
      return context.has_script() ? ActionResult::decline(why) : ActionResult::failed(why);
    }
  }
  return found;
}

ActionResult ApacheAgent::monitor(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  std::optional<ActionResult> page;
  for (int server = 0;;) {
    auto running = control_.monitor(context, target.unit);
    if (running.code != OcfExitCode::success) {
      return running.code == OcfExitCode::not_running && target.complaint
                 ? unfit(context, *target.complaint)
                 : running;
    }
    const int present = main_process(context, target);
    // A page that was asked for while somebody restarted the server says nothing of it.
    if (page && present == server) {
      // With a broken installation, the script's monitor never returns a fatal error.
      return target.complaint ? ActionResult::failed(page->reason) : *page;
    }
    server = present;
    page = check_pages(context, target.config_file, server);
    if (page->code == OcfExitCode::success) {
      return *page;
    }
  }
}

int ApacheAgent::main_process(const ActionContext& context, const Target& target) const {
  return control_.main_process(target.unit, systemd::own_deadline(context)).value_or(0);
}

ActionResult ApacheAgent::start(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  if (target.complaint) {
    return *target.complaint;
  }
  const bool was_running = control_.monitor(context, target.unit).code == OcfExitCode::success;
  if (!was_running && target.distribution != nullptr) {
    remove_stale(pid_files(context, *target.distribution, target.config_file));
  }
  auto started = control_.start(context, target.unit);
  if (started.code == OcfExitCode::success) {
    // One that has run before is left to the monitor, as by the script.
    return was_running ? started : wait_for_page(context, target);
  }
  return started;
}

ActionResult ApacheAgent::wait_for_page(const ActionContext& context, const Target& target) const {
  const auto until =
      std::min(systemd::own_deadline(context), systemd::Clock::now() + kLongestFirstPage);
  for (;;) {
    auto page = check_pages(context, target.config_file, main_process(context, target));
    if (page.code == OcfExitCode::success) {
      return page;
    }
    if (systemd::Clock::now() + kPageRetry >= until) {
      // As the script: a server that does not answer is not left running.
      if (auto stopped = control_.stop(context, target.unit);
          stopped.code != OcfExitCode::success) {
        context.log(agent::LogSeverity::error, stopped.reason);
      }
      return page;
    }
    ::poll(nullptr, 0, static_cast<int>(kPageRetry.count()));
  }
}

ActionResult ApacheAgent::stop(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  return control_.stop(context, std::get<Target>(prepared).unit);
}

ActionResult ApacheAgent::validate_all(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  if (target.complaint) {
    return *target.complaint;
  }
  const auto known = control_.exists(target.unit, systemd::own_deadline(context));
  if (!known) {
    return ActionResult::failed(known.error().context);
  }
  if (!*known) {
    return ActionResult::not_installed("systemd unit " + target.unit + " not found");
  }
  for (const char* name : {"testregex", "testregex10"}) {
    if (!has_match("", std::string(context.parameter(name)))) {
      return ActionResult::misconfigured(std::string(name) +
                                         " is not a valid extended regular expression");
    }
  }
  return ActionResult::ok();
}

/// systemd knows of the death of the main process at once. Whether pages are served is for the
/// monitor.
agent::WatchStart ApacheAgent::watch(const ActionContext& context, const agent::Watcher& watcher) {
  const auto found = target_of(context);
  const auto* target = std::get_if<Target>(&found);
  return target != nullptr ? control_.watch(context, target->unit, watcher) : agent::WatchStart{};
}

}  // namespace mainstay::apache
