// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/inventory.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <set>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "core/executor/host/catalog_json.h"
#include "core/executor/host/connection_agent.h"
#include "core/executor/host/inventory_cache.h"
#include "core/executor/host/plugin_library.h"
#include "core/executor/host/script_code.h"
#include "core/executor/scripts.h"
#include "core/model/agent_name.h"
#include "ocf-compat/fence_agent.h"
#include "ocf-compat/init_script.h"
#include "ocf-compat/process.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kInspectTimeout{5'000};
constexpr std::chrono::milliseconds kListTimeout{30'000};
constexpr std::size_t kMaxPlugins = 1'000;

std::string name_of(const agent::AgentInfo& info) {
  return model::AgentName{info.standard, info.provider, info.type}.text();
}

Result<std::vector<std::string>> plugin_files(const std::string& directory) {
  std::vector<std::string> files;
  std::error_code failure;
  for (fs::directory_iterator item(directory, failure), end; !failure && item != end;
       item.increment(failure)) {
    if (item->path().extension() == ".so" && files.size() < kMaxPlugins) {
      files.push_back(item->path());
    }
  }
  if (failure) {
    return Error{failure,
                 "cannot read the plugin directory " + directory + ": " + failure.message()};
  }
  std::sort(files.begin(), files.end());
  return files;
}

ProcessRequest inspection(const Places& places, const std::string& file, bool with_types) {
  ProcessRequest process = ocf::script_request();
  process.arguments = {places.program, "--inspect", file};
  if (with_types) {
    process.arguments.emplace_back("--types");
  }
  process.environment = ocf::inheritable_environment();
  process.timeout = with_types ? kListTimeout : kInspectTimeout;
  process.max_output = std::size_t{4} << 20U;
  return process;
}

/// The Plugin, or the reason why the file is none. Only Errc::unsupported proves a defect of the
/// file: an overloaded node also causes timeouts, and the kernel kills processes to free memory.
Result<Plugin> inspected(const std::string& file, const ProcessResult& end) {
  if (end.timed_out) {
    return fail(Errc::timed_out,
                "loading the plugin timed out. Unless the node is overloaded, repair or remove the "
                "plugin");
  }
  if (end.signal != 0) {
    return fail(end.signal == SIGKILL ? Errc::unavailable : Errc::unsupported,
                formatted("signal {} terminated the process that loaded the plugin", end.signal));
  }
  if (end.exit_status != 0) {
    return fail(Errc::unsupported, "the process that loaded the plugin exited with code " +
                                       std::to_string(end.exit_status));
  }
  return parse_inspection(file, end.output);
}

/// One result for each file. Several are inspected at a time, because commands wait for all.
std::vector<Result<Plugin>> look_at(const Places& places, const std::vector<std::string>& files,
                                    bool with_types) {
  constexpr std::size_t kAtOnce = 8;
  std::vector<Result<Plugin>> plugins;
  while (plugins.size() < files.size()) {
    std::vector<Process> processes;
    std::optional<Error> failure;
    while (!failure && processes.size() < std::min(kAtOnce, files.size() - plugins.size())) {
      auto started =
          Process::start(inspection(places, files[plugins.size() + processes.size()], with_types));
      if (started) {
        processes.push_back(std::move(*started));
      } else {
        failure = started.error();
      }
    }
    for (const ProcessResult& end : Process::wait_all(processes)) {
      plugins.push_back(inspected(files[plugins.size()], end));
    }
    if (failure) {
      plugins.emplace_back(*failure);
    }
  }
  return plugins;
}

void add_types(Plugin& plugin, const agent::abi::Plugin& table) {
  const auto found = [](void* context, const char* type) {
    static_cast<std::vector<std::string>*>(context)->emplace_back(type);
  };
  if (table.try_list_types != nullptr) {
    std::array<char, 512> reason{};
    agent::abi::ActionOutput output{sizeof output, 0, reason.data(), reason.size()};
    table.try_list_types(&plugin.types, found, &output);
    if (output.exit_code != 0) {
      plugin.types_failure = "class '" + plugin.info.standard + "': " + reason.data();
    }
  } else if (table.list_types != nullptr) {
    table.list_types(&plugin.types, found);
  }
}

}  // namespace

std::string inspect(const std::string& file, bool with_types) {
  const Result<PluginLibrary> library = PluginLibrary::load(file);
  if (!library) {
    return render_inspection(library.error());
  }
  Plugin plugin{file, agent::describe(library->table()), {}};
  if (const char* tested = library->table().tested_scripts) {
    plugin.tested_scripts = tested;
  }
  if (with_types) {
    add_types(plugin, library->table());
  }
  return render_inspection(plugin);
}

Result<Inventory> take_inventory(const Places& places, bool with_types) {
  const Result<std::vector<std::string>> files = plugin_files(places.plugins);
  if (!files) {
    return files.error();
  }
  const std::string stamp = plugins_stamp(*files);
  Inventory inventory;
  std::set<std::string> known;
  std::vector<Result<Plugin>> plugins = look_at(places, *files, with_types);
  for (std::size_t i = 0; i < plugins.size(); ++i) {
    const std::string& file = (*files)[i];
    Result<Plugin>& plugin = plugins[i];
    if (!plugin) {
      inventory.bad.push_back(
          {file, plugin.error().context, plugin.error().code != Errc::unsupported});
    } else if (!known.insert(name_of(plugin->info)).second) {
      inventory.bad.push_back({file, "the plugin implements " + name_of(plugin->info) +
                                         ", which another plugin already implements"});
    } else {
      inventory.plugins.push_back(std::move(*plugin));
    }
  }
  if (places.saves_inventory) {
    save_inventory(places.saved_inventory, stamp, inventory);
  }
  return inventory;
}

void note_scripts(const Places& places, Inventory& inventory) {
  for (Plugin& plugin : inventory.plugins) {
    if (const auto script = read_script_code(places.ocf, plugin.info)) {
      plugin.script_notice = untested_script_notice(*script, plugin.tested_scripts);
      plugin.script_traits = script->traits;
    }
  }
}

Result<AgentNames> list_agents(const Places& places) {
  std::string failure;
  std::set<std::string> names = {kConnectionAgent};
  const Result<Inventory> inventory = take_inventory(places, true);
  if (!inventory) {
    return inventory.error();
  }
  for (const Plugin& plugin : inventory->plugins) {
    failure = failure.empty() ? plugin.types_failure : failure;
    if (plugin.info.type != "*" && !plugin.info.partial) {
      names.insert(name_of(plugin.info));
    }
    for (const std::string& type : plugin.types) {
      names.insert(model::AgentName{plugin.info.standard, plugin.info.provider, type}.text());
    }
  }
  for (const auto& [provider, type] : ocf::list_scripts(places.ocf)) {
    // Our own executables are the plugins that are listed already.
    if (provider != executor::kOwnProvider) {
      names.insert(model::AgentName{"ocf", provider, type}.text());
    }
  }
  for (const std::string& type : ocf::list_init_scripts(places.ocf)) {
    names.insert(model::AgentName{"lsb", "", type}.text());
  }
  for (const std::string& type : ocf::list_fence_agents(places.ocf)) {
    names.insert(model::AgentName{"stonith", "", type}.text());
  }
  return AgentNames{{names.begin(), names.end()}, failure};
}

namespace {

std::optional<agent::AgentInfo> native_description(const Inventory& inventory,
                                                   const model::AgentName& name) {
  for (const Plugin& plugin : inventory.plugins) {
    const bool same_provider = plugin.info.provider == name.provider ||
                               (name.standard == "ocf" && name.provider == executor::kOwnProvider);
    if (!plugin.info.partial && plugin.info.standard == name.standard && same_provider &&
        (plugin.info.type == name.type || plugin.info.type == "*")) {
      agent::AgentInfo info = plugin.info;
      info.type = name.type;
      return info;
    }
  }
  return std::nullopt;
}

bool has_parameters(const agent::AgentInfo& info, std::string_view names) {
  while (!names.empty()) {
    if (std::ranges::count(info.parameters, take_until(names, ','), &agent::ParameterInfo::name) ==
        0) {
      return false;
    }
  }
  return true;
}

Result<agent::AgentInfo> describe_file(const Places& places, const std::string& file) {
  Result<Plugin> plugin = look_at(places, {file}, false).front();
  if (plugin && plugin->info.partial) {
    return fail(Errc::unsupported, "plugin " + file + " only assists a script. Specify " +
                                       name_of(plugin->info) + " instead");
  }
  return plugin ? Result<agent::AgentInfo>(std::move(plugin->info))
                : within("plugin " + file, plugin.error());
}

/// The script's description is complete, so the plugin's is used only without the script.
Result<agent::AgentInfo> describe_fence_device(const Places& places, const model::AgentName& name) {
  Result<agent::AgentInfo> script = ocf::describe_fence_agent(places.ocf, name.type);
  if (script || script.error().code != make_error_code(Errc::not_found)) {
    return script;
  }
  auto native = native_description(inventory_for(places, name).value_or({}), name);
  return native ? Result<agent::AgentInfo>(std::move(*native)) : script;
}

void add_parameters_of_script(agent::AgentInfo& native, const agent::AgentInfo& script) {
  for (const agent::ParameterInfo& parameter : script.parameters) {
    const bool known = std::any_of(native.parameters.begin(), native.parameters.end(),
                                   [&](const auto& item) { return item.name == parameter.name; });
    if (!known) {
      native.parameters.push_back(parameter);
      // The native agent does without it.
      native.parameters.back().required = false;
    }
  }
}

}  // namespace

Result<Inventory> inventory_for(const Places& places, const model::AgentName& name) {
  const std::vector<std::string> files = plugin_files(places.plugins).value_or({});
  if (auto saved = load_inventory(places.saved_inventory, plugins_stamp(files), name)) {
    return std::move(*saved);
  }
  const std::string stem = name.standard == "systemd" ? name.standard : lower_case(name.type);
  Inventory inventory;
  for (const std::string& file : files) {
    if (fs::path(file).stem() != stem) {
      continue;
    }
    if (Result<Plugin> plugin = look_at(places, {file}, false).front()) {
      inventory.plugins.push_back(std::move(*plugin));
    }
  }
  return native_description(inventory, name) ? inventory : take_inventory(places, false);
}

Result<std::string> plugin_for(const Places& places, const std::string& agent,
                               std::string_view names) {
  const auto name = model::AgentName::parse(agent);
  const auto inventory = name ? inventory_for(places, *name) : name.error();
  const auto catalog = inventory ? parse_catalog(render_catalog(*inventory)) : inventory.error();
  if (!catalog) {
    return catalog.error();
  }
  model::ActionRequest request;
  request.agent = resolved(*catalog, *name);
  while (!names.empty()) {
    request.parameters.emplace(take_until(names, ','), "");
  }
  const Route found = route(*catalog, request, [](const model::AgentName& wanted) {
    return has_script(system_files(), {}, wanted);
  });
  if (found.host == script_host(*name) || !found.missing.empty()) {
    return fail(Errc::not_found, "no plugin runs " + agent + " with these parameters");
  }
  return found.host;
}

Result<agent::AgentInfo> describe_agent(const Places& places, const std::string& text,
                                        bool script_only,
                                        const std::optional<std::string>& wanted) {
  if (text.find('/') != std::string::npos && !text.starts_with("stonith:")) {
    return describe_file(places, text);
  }
  if (text == kConnectionAgent) {
    return describe_connection_agent();
  }
  Result<model::AgentName> name = model::AgentName::parse(text);
  if (!name) {
    return name.error();
  }
  if (name->standard == "service") {
    name->standard = executor::class_of_service(system_files(), {}, name->type);
  }
  if (name->standard == "lsb") {
    return ocf::describe_init_script(places.ocf, name->type);
  }
  if (name->standard == "stonith") {
    return script_only ? ocf::describe_fence_agent(places.ocf, name->type)
                       : describe_fence_device(places, *name);
  }
  if (name->standard == "systemd" && executor::lacks_unit(system_files(), {}, name->type)) {
    return fail(Errc::not_found, "the systemd unit does not exist on this node");
  }
  std::optional<agent::AgentInfo> native;
  if (!script_only) {
    const Result<Inventory> inventory = inventory_for(places, *name);
    if (!inventory) {
      return inventory.error();
    }
    native = native_description(*inventory, *name);
  }
  const std::string provider = native ? native->provider : name->provider;
  const bool script =
      name->standard == "ocf" && ocf::script_exists(places.ocf, provider, name->type);
  if (!script || (native && wanted && has_parameters(*native, *wanted))) {
    return native ? Result<agent::AgentInfo>(std::move(*native))
                  : fail(Errc::not_found, "agent " + text + " is not installed");
  }
  Result<agent::AgentInfo> described = ocf::describe_script(places.ocf, provider, name->type);
  if (native) {
    if (described) {
      add_parameters_of_script(*native, *described);
    }
    return std::move(*native);
  }
  return described;
}

}  // namespace mainstay::executor::host
