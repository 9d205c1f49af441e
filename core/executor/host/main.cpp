// SPDX-License-Identifier: Apache-2.0
// mainstay-agent-host: runs the actions of one plugin, or of all scripts, for mainstayd. It also
// lists the agents.
#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <optional>

#include "core/base/command_line.h"
#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/own_program.h"
#include "core/base/secrets.h"
#include "core/executor/host/action_runner.h"
#include "core/executor/host/bundle_containers.h"
#include "core/executor/host/confinement.h"
#include "core/executor/host/crash_report.h"
#include "core/executor/host/exclusive_runner.h"
#include "core/executor/host/health_checks.h"
#include "core/executor/host/installed.h"
#include "core/executor/host/inventory.h"
#include "core/executor/host/secrets.h"
#include "core/executor/host/server.h"
#include "core/executor/host/subreaper.h"
#include "core/executor/scripts.h"
#include "core/model/operation_codes.h"
#include "ocf-compat/site_environment.h"

namespace mainstay::executor::host {
namespace {

struct Options {
  std::string plugin;
  std::string cgroup;
  ScriptServices::Places services;
  std::string action_records;
  std::string inspect;
  std::optional<std::string> catalog;
  std::string agent;
  std::string describe;
  std::optional<std::string> parameters;
  std::string plugins;
  std::string ocf_root = "/usr/lib/ocf";
  std::string init_directory = "/etc/init.d";
  std::string fence_directory = "/usr/sbin";
  std::string state_directory = "/run/resource-agents";
  std::string secrets_directory = executor::ScriptPlaces{}.secrets_directory();
  int fd = -1;
  std::uint64_t protocol = 0;  ///< Unused: the daemon checks ReadyFrame::protocol.
  bool shell = false;
  bool list = false;
  bool types = false;
  bool script = false;
  bool quiet = false;
  bool show_output = false;
  bool trace = false;
};

ocf::Installation installation_of(const Options& options) {
  return {.root = options.ocf_root,
          .init_directory = options.init_directory,
          .fence_directory = options.fence_directory,
          .tools = tools_directory()};
}

void prepare_to_serve(const Options& options) {
  leave_no_core();
  log_without_waiting();  // a journal that stands still fails no monitor
  // The children of agents must not hold the socket open.
  ::fcntl(options.fd, F_SETFD, FD_CLOEXEC);
  // Agents keep pid files there and count on its being there; emptying it at boot is tmpfiles' job.
  std::error_code ignored;
  std::filesystem::create_directories(options.state_directory, ignored);
  std::signal(SIGPIPE, SIG_IGN);
  // A terminal's Ctrl-C is for the daemon, which closes the socket to end this process.
  std::signal(SIGINT, SIG_IGN);
}

/// A plugin that calls exit() would destroy what the threads of other actions still use; one of
/// them may then keep the process for ever. Registered last, this runs before any destructor.
void end_without_destructors() {
  ::on_exit([](int status, void*) { ::_exit(status); }, nullptr);
}

int serve_plugin(const Options& options, const std::string& file) {
  if (!options.cgroup.empty()) {
    if (const Status entered = enter_cgroup(options.cgroup); !entered) {
      log(LogLevel::warning, "confinement_failed", entered.error().context);
    }
  }
  prepare_to_serve(options);
  const UniqueFd socket(options.fd);
  Result<PluginLibrary> library = PluginLibrary::load(file);
  if (!library) {
    refuse(socket, library.error().context);
    return 1;
  }
  end_without_destructors();
  report_crashes(file, library->table().type);
  // A service inherits the restriction, and could then run no setuid program such as sudo.
  if (library->table().leaves_processes == 0 || library->table().capabilities != nullptr) {
    refuse_privileges();
  }
  // Such a plugin leaves a service running (a FUSE daemon), which these limits would break.
  if (library->table().leaves_processes == 0) {
    limit_process();
  }
  if (const char* needed = library->table().capabilities) {
    if (const Status kept = keep_capabilities(needed); !kept) {
      refuse(socket, kept.error().context);
      return 1;
    }
  }
  const agent::AgentInfo info = agent::describe(library->table());
  const auto report_build = [&, digest = library->digest()](const std::string& script_notice,
                                                            const std::string& traits) {
    executor::ReportFrame build{
        .lines = {model::AgentName{info.standard, info.provider, info.type}.text(), info.version,
                  digest}};
    if (!script_notice.empty() || !traits.empty()) {
      build.lines.insert(build.lines.end(), {script_notice, traits});
    }
    send_frame(socket, build);
  };
  report_build("", "");
  InstalledScript script(installation_of(options), library->table(), report_build);
  NativeRunner runner(
      std::move(*library), file, script, options.state_directory,
      [&socket](const std::string& resource) {
        send_frame(socket, executor::ChangedFrame{resource});
      },
      [&socket](const std::string& name, const std::optional<std::string>& value,
                std::chrono::milliseconds dampening) {
        const model::AttributeUpdate update{name, value, dampening};
        if (const std::string wrong = model::defect(update); !wrong.empty()) {
          log(LogLevel::error, "attribute_refused",
              "rejected a node attribute from an agent: " + wrong);
          return;
        }
        send_frame(socket, executor::AttributeFrame{update});
      });
  HealthCheckRunner with_checks(runner);
  SecretsRunner with_secrets(with_checks, options.secrets_directory);
  ExclusiveRunner exclusive(with_secrets, options.action_records, ExclusiveRunner::Agents::plugin);
  serve(socket, exclusive);
}

int serve_plugin_of_agent(const Places& places, const Options& options) {
  const Result<std::string> file =
      plugin_for(places, options.agent, options.parameters.value_or(""));
  if (!file) {
    refuse(UniqueFd(options.fd), file.error().context);
    return 1;
  }
  return serve_plugin(options, *file);
}

int serve_scripts(const Options& options) {
  prepare_to_serve(options);
  const UniqueFd socket(options.fd);
  ScriptServices services(options.services, [&socket](const std::string& resource) {
    send_frame(socket, executor::ChangedFrame{resource});
  });
  ShellRunner runner(installation_of(options), options.state_directory, services,
                     options.show_output ? ocf::showing_output(options.trace) : ocf::Adjustment());
  BundleRunner with_bundles(runner);
  HealthCheckRunner with_checks(with_bundles);
  SecretsRunner with_secrets(with_checks, options.secrets_directory);
  ExclusiveRunner exclusive(with_secrets, options.action_records, ExclusiveRunner::Agents::scripts);
  serve(socket, exclusive);
}

int print_error(const Error& error) {
  std::cerr << "mainstay-agent-host: " << error.context << '\n';
  return error.code == make_error_code(Errc::not_found) ? model::kOcfErrInstalled
                                                        : model::kOcfErrGeneric;
}

int print_catalog(const Places& places, const std::string& agent) {
  const auto name = model::AgentName::parse(agent);
  Result<Inventory> inventory = name ? inventory_for(places, *name) : take_inventory(places, false);
  if (!inventory) {
    return print_error(inventory.error());
  }
  note_scripts(places, *inventory);
  std::cout << render_catalog(*inventory) << '\n';
  return 0;
}

int print_list(const Places& places) {
  const Result<AgentNames> listed = list_agents(places);
  if (!listed) {
    return print_error(listed.error());
  }
  for (const std::string& name : listed->names) {
    std::cout << name << '\n';
  }
  return listed->failure.empty() ? 0 : print_error(fail(Errc::unavailable, listed->failure));
}

int print_description(const Places& places, const Options& options) {
  const Result<agent::AgentInfo> info =
      describe_agent(places, options.describe, options.script, options.parameters);
  if (!info) {
    return print_error(info.error());
  }
  std::cout << agent::metadata_xml(*info);
  return 0;
}

int run(const Options& options) {
  ocf::adopt_site_environment();
  if (!options.inspect.empty()) {
    std::cout << inspect(options.inspect, options.types) << '\n';
    return 0;
  }
  if (!options.plugin.empty() && options.fd >= 0) {
    return serve_plugin(options, options.plugin);
  }
  if (options.shell && options.fd >= 0) {
    return serve_scripts(options);
  }
  Places places;
  places.program = own_program();
  places.plugins = options.plugins.empty() ? plugin_directory() : options.plugins;
  places.ocf = installation_of(options);
  if (!options.agent.empty() && options.fd >= 0) {
    return serve_plugin_of_agent(places, options);
  }
  if (options.catalog) {
    if (!options.catalog->empty()) {
      places.plugins = *options.catalog;
      places.saves_inventory = true;  // Only the daemon names the directory.
    }
    return print_catalog(places, options.agent);
  }
  if (options.list) {
    return print_list(places);
  }
  if (!options.describe.empty()) {
    return print_description(places, options);
  }
  std::cerr << "mainstay-agent-host: no mode was specified. See 'mainstay-agent-host --help'\n";
  return 2;
}

int main_of(int argc, char** argv) {
  if (argc > 1 && argv[1] == kSubreaperMode) {
    return run_subreaper({argv + 2, argv + argc});
  }
  Options options;
  const CommandLine command_line(
      "mainstay-agent-host", "Runs resource agents for mainstayd and lists the installed agents.");
  const Grammar app = command_line.grammar();
  app.add_option("--plugin", options.plugin, "Run the actions of this plugin (with --fd)");
  app.add_flag("--shell", options.shell, "Run the actions of script agents (with --fd)");
  app.add_option("--cgroup", options.cgroup, "With --plugin: enter this cgroup first");
  app.add_option("--fd", options.fd, "File descriptor of the socket to mainstayd");
  app.add_option("--protocol", options.protocol, "With --fd: protocol version");
  app.add_option("--catalog", options.catalog,
                 "Print the plugins (optionally those in this directory) as JSON")
      .value_is_optional();
  app.add_option(
      "--agent", options.agent,
      "With --catalog: other agents may be left out. With --fd: run the actions of the plugin that "
      "the cluster uses for this agent");
  app.add_option("--describe", options.describe,
                 "Print the OCF metadata of an agent (CLASS:[PROVIDER:]TYPE) or of a plugin file");
  app.add_flag("--script", options.script,
               "With --describe: describe the script instead of the plugin");
  app.add_option(
         "--parameters", options.parameters,
         "With --describe or --agent: the names of the resource's parameters, separated by commas")
      .value_is_optional();
  app.add_flag("--list", options.list, "Print the names of all agents");
  app.add_option("--inspect", options.inspect, "Print the metadata of this plugin file");
  app.add_flag("--types", options.types,
               "With --inspect: also print the agent types of the plugin's class");
  app.add_option("--plugins", options.plugins, "Directory of the native agent plugins");
  app.add_option("--ocf-root", options.ocf_root, "OCF root directory, which contains resource.d");
  app.add_option("--init-dir", options.init_directory, "Directory of the init scripts");
  app.add_option("--fence-dir", options.fence_directory, "Directory of the fence agents");
  app.add_option(
      "--process-records", options.services.records,
      "With --shell: watch the processes that scripts start, and record them in this directory");
  app.add_option("--resource-cgroups", options.services.cgroup,
                 "With --process-records: the cgroup below which each resource gets its own");
  app.add_option("--action-records", options.action_records,
                 "With --fd: record the running actions in this directory, and kill the processes "
                 "of interrupted ones");
  app.add_flag("--show-output", options.show_output, "Print the output of the agents on stderr");
  app.add_flag("--trace", options.trace,
               "With --show-output: also print debug messages and a trace");
  app.add_flag("--quiet", options.quiet, "Log only errors");
  app.add_option("--state-dir", options.state_directory,
                 "Directory for the state files of agents (HA_RSCTMP)");
  app.add_option("--secrets-dir", options.secrets_directory,
                 "Directory of the secrets that lrm:// values refer to");
  if (const auto stop = command_line.read({argv + 1, argv + argc})) {
    return stop->explain();
  }
  if (options.quiet) {
    set_log_level(LogLevel::error);
  } else if (options.show_output) {
    // A script's output is printed directly; a plugin's output is its log.
    set_log_level(options.shell   ? LogLevel::error
                  : options.trace ? LogLevel::debug
                                  : LogLevel::info);
  }
  return run(options);
}

}  // namespace
}  // namespace mainstay::executor::host

int main(int argc, char** argv) {
  try {
    return mainstay::executor::host::main_of(argc, argv);
  } catch (const std::exception& error) {
    std::cerr << "mainstay-agent-host: " << error.what() << '\n';
    return 1;
  }
}
