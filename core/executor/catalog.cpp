// SPDX-License-Identifier: Apache-2.0
#include "core/executor/catalog.h"

#include <algorithm>

#include "core/base/json.h"
#include "core/base/text.h"

namespace mainstay::executor {
namespace {

const NativeAgent* find_plugin(const Catalog& catalog, const model::ActionRequest& request,
                               bool partial) {
  const model::AgentName& name = request.agent;
  // A probe begins something, too: the next action would be a start.
  const auto begins = [&request] {
    return request.action == "start" || request.action == "migrate_from" ||
           (request.action == "monitor" && request.interval == Duration(0));
  };
  const auto found =
      std::find_if(catalog.agents.begin(), catalog.agents.end(), [&](const NativeAgent& agent) {
        return agent.partial == partial && agent.standard == name.standard &&
               agent.provider == name.provider && (agent.type == name.type || agent.type == "*") &&
               !(agent.gone && begins());
      });
  return found == catalog.agents.end() ? nullptr : &*found;
}

/// Whether the plugin can receive the target in the parameter that pcmk_host_argument names. A
/// plugin without plugs serves a device with one machine, whose script also ignores them.
bool takes_target_in(const NativeAgent& agent, const std::string& name) {
  const auto has = [&](const std::string& it) {
    return std::ranges::count(agent.parameters, it) > 0;
  };
  const bool is_plug = name == "plug" || name == "port" || name == "nodename";
  return name.empty() || lower_case(name) == "none" || has(name) ||
         (is_plug && !has("plug") && !has("port"));
}

/// The first parameter that the agent does not know; empty if it knows all.
std::string unknown_parameter(const NativeAgent& agent, const model::ActionRequest& request) {
  for (const auto& [name, value] : request.parameters) {
    if (agent.standard == "stonith" && name == "pcmk_host_argument" &&
        !takes_target_in(agent, value)) {
      return value;
    }
    const bool of_the_cluster =
        name == "OCF_CHECK_LEVEL" || name.starts_with("CRM_meta_") || name == "crm_feature_set" ||
        (agent.standard == "stonith" && (name.starts_with("pcmk_") || name == "action" ||
                                         name == "provides" || name == "stonith-timeout"));
    if (!of_the_cluster && std::find(agent.parameters.begin(), agent.parameters.end(), name) ==
                               agent.parameters.end()) {
      return name;
    }
  }
  return {};
}

std::string assistant_for(const Catalog& catalog, const model::ActionRequest& request) {
  if (request.action != "monitor" || request.interval == Duration(0) || request.force_shell ||
      request.agent.standard == "stonith") {
    return {};
  }
  const NativeAgent* plugin = find_plugin(catalog, request, true);
  return plugin != nullptr && !plugin->gone && unknown_parameter(*plugin, request).empty()
             ? plugin->file
             : std::string();
}

NativeAgent agent_of(const Json& item) {
  NativeAgent agent;
  agent.file = item.at("file").get<std::string>();
  agent.standard = item.at("class").get<std::string>();
  agent.provider = item.at("provider").get<std::string>();
  agent.type = item.at("type").get<std::string>();
  for (const Json& parameter : item.at("parameters")) {
    agent.parameters.push_back(parameter.at("name").get<std::string>());
  }
  agent.contained = item.value("contained", false);
  agent.partial = item.value("partial", false);
  agent.script_notice = item.value("script_notice", "");
  return agent;
}

}  // namespace

Result<Catalog> parse_catalog(std::string_view text) {
  try {
    const Json document = parse_json(text);
    Catalog catalog;
    for (const Json& item : document.at("agents")) {
      catalog.agents.push_back(agent_of(item));
    }
    for (const Json& item : document.value("partial", Json::array())) {
      catalog.agents.push_back(agent_of(item));
    }
    for (const Json& item : document.at("bad")) {
      catalog.bad.push_back({item.at("file").get<std::string>(),
                             item.at("reason").get<std::string>(), item.value("transient", false)});
    }
    return catalog;
  } catch (const std::exception& error) {
    return fail(Errc::invalid_input, std::string("malformed plugin catalog: ") + error.what());
  }
}

Catalog renewed(const Catalog& known, Catalog found,
                const std::function<bool(const std::string& file)>& has_host) {
  for (const NativeAgent& agent : known.agents) {
    const bool there =
        std::any_of(found.agents.begin(), found.agents.end(),
                    [&](const NativeAgent& item) { return item.file == agent.file; });
    if (!there && has_host(agent.file)) {
      found.agents.push_back(agent);
      found.agents.back().gone = std::ranges::count(found.bad, agent.file, &BadPlugin::file) == 0;
    }
  }
  return found;
}

model::AgentName resolved(const Catalog& catalog, const model::AgentName& name) {
  if (name.standard == "ocf" && name.provider == kOwnProvider) {
    for (const NativeAgent& agent : catalog.agents) {
      if (!agent.partial && agent.standard == name.standard && agent.type == name.type) {
        return {agent.standard, agent.provider, agent.type};
      }
    }
  }
  return name;
}

std::string script_host(const model::AgentName& name) {
  return name.standard == "stonith" ? kFenceHost : "";
}

Route route(const Catalog& catalog, const model::ActionRequest& request,
            const std::function<bool(const model::AgentName&)>& has_script) {
  const model::AgentName& name = request.agent;
  const NativeAgent* native = find_plugin(catalog, request, false);
  // Looks at the disk: only when it matters.
  const auto script = [&] { return has_script(name); };
  if (native == nullptr) {
    return script() ? Route{script_host(name), "", "", assistant_for(catalog, request)}
                    : Route{"", "", "agent " + name.text() + " is not installed"};
  }
  if (request.force_shell) {
    return script() ? Route{script_host(name), "shell agent used: agent-implementation=shell", ""}
                    : Route{"", "",
                            "agent-implementation=shell is set, but the script " + name.text() +
                                " is not installed"};
  }
  // Units take no parameters and ignore what they are given, as with Pacemaker.
  const std::string unknown = name.standard == "ocf" || name.standard == "stonith"
                                  ? unknown_parameter(*native, request)
                                  : std::string();
  if (unknown.empty()) {
    return {native->file, "", ""};
  }
  if (script()) {
    return {script_host(name),
            "shell agent used: the native agent does not support parameter '" + unknown + "'", ""};
  }
  if (name.standard == "stonith") {  // an ignored parameter could select another machine
    return {"", "",
            "parameter '" + unknown + "' requires the script " + name.type +
                ", which is not installed"};
  }
  return {native->file, "parameter '" + unknown + "' is not supported by the agent and was ignored",
          ""};
}

}  // namespace mainstay::executor
