// SPDX-License-Identifier: Apache-2.0
// What agents this host has: plugins, scripts and, through class plugins, units.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/agent/agent_info.h"
#include "core/base/result.h"
#include "core/executor/catalog.h"
#include "core/model/agent_name.h"
#include "ocf-compat/environment.h"

namespace mainstay::executor::host {

struct Places {
  std::string program;  ///< this program, to look at plugins in a process of their own
  std::string plugins;  ///< directory of the plugins
  ocf::Installation ocf;
  std::string saved_inventory = "/run/mainstay/plugin-inventory";
  bool saves_inventory = false;  ///< take_inventory() writes that file
};

struct Plugin {
  std::string file;
  agent::AgentInfo info;
  std::vector<std::string> types;   ///< of a plugin for a whole class, if asked for
  std::string types_failure = {};   ///< why `types` is incomplete
  std::string tested_scripts = {};  ///< see agent::Description
  std::string script_notice = {};   ///< see note_scripts()
  std::string script_traits = {};   ///< see note_scripts()
};

struct Inventory {
  std::vector<Plugin> plugins;
  std::vector<BadPlugin> bad;
};

/// Loads one plugin into this process and prints what it says of itself as a line of JSON, or what
/// is wrong with it.
std::string inspect(const std::string& file, bool with_types);

/// Every *.so of the directory, sorted, each looked at by a process of its own: one that crashes or
/// hangs while it is loaded is only one bad plugin.
Result<Inventory> take_inventory(const Places& places, bool with_types);
/// At least the plugins that serve the agent. They come from the saved inventory, or from the file
/// that is named after the agent's type or class. Otherwise this takes the whole inventory.
Result<Inventory> inventory_for(const Places& places, const model::AgentName& name);

/// The file of the plugin that the cluster uses for a resource with the parameters in the
/// comma-separated `names`. Fails if the cluster uses a script, or the agent is not installed.
Result<std::string> plugin_for(const Places& places, const std::string& agent,
                               std::string_view names);

/// Sets the script_traits of each plugin, and the script_notice if its script is not a tested one.
void note_scripts(const Places& places, Inventory& inventory);

/// The JSON of --catalog.
std::string render_catalog(const Inventory& inventory);

struct AgentNames {
  std::vector<std::string> names;  ///< sorted
  std::string failure;             ///< why the types of a class are missing
};

Result<AgentNames> list_agents(const Places& places);

/// The native agent's description with the parameters that only the script knows behind its own
/// (they select the script); the script's where there is no native one. `script_only` passes over
/// plugins. A name with a slash is a plugin's file, which is described alone. If the plugin has all
/// parameters in the comma-separated `wanted`, the script does not run.
Result<agent::AgentInfo> describe_agent(const Places& places, const std::string& text,
                                        bool script_only,
                                        const std::optional<std::string>& wanted = {});

}  // namespace mainstay::executor::host
