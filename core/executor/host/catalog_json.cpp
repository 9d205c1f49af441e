// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/catalog_json.h"

#include "core/agent/mainstay_agent.h"
#include "core/base/json.h"

namespace mainstay::executor::host {
namespace {

Json to_json(const agent::ParameterInfo& parameter) {
  Json out = {{"name", parameter.name},
              {"type", parameter.type},
              {"required", parameter.required},
              {"unique", parameter.unique},
              {"reloadable", parameter.reloadable},
              {"deprecated", parameter.deprecated},
              {"replaced_with", parameter.replaced_with},
              {"shortdesc", parameter.shortdesc},
              {"longdesc", parameter.longdesc}};
  if (!parameter.options.empty()) {
    out["options"] = parameter.options;
  }
  if (parameter.secret) {
    out["secret"] = true;
  }
  if (parameter.default_value) {
    out["default"] = *parameter.default_value;
  }
  return out;
}

Json to_json(const agent::ActionInfo& action) {
  Json out = {{"name", action.name}};
  if (action.timeout) {
    out["timeout_ms"] = action.timeout->count();
  }
  if (action.interval) {
    out["interval_ms"] = action.interval->count();
  }
  if (action.depth) {
    out["depth"] = *action.depth;
  }
  if (!action.description.empty()) {
    out.update({{"description", action.description},
                {"arguments", action.arguments},
                {"destructive", action.destructive}});
  }
  if (!action.role.empty()) {
    out["role"] = action.role;
  }
  return out;
}

Json to_json(const Plugin& plugin) {
  Json out = {{"file", plugin.file},
              {"abi", agent::abi::kVersion},
              {"class", plugin.info.standard},
              {"provider", plugin.info.provider},
              {"type", plugin.info.type},
              {"version", plugin.info.version},
              {"watches", plugin.info.watches},
              {"contained", plugin.info.contained},
              {"partial", plugin.info.partial},
              {"shortdesc", plugin.info.shortdesc},
              {"longdesc", plugin.info.longdesc},
              {"parameters", Json::array()},
              {"actions", Json::array()},
              {"translations", Json::array()},
              {"types", plugin.types},
              {"types_failure", plugin.types_failure},
              {"tested_scripts", plugin.tested_scripts},
              {"script_notice", plugin.script_notice},
              {"script_traits", plugin.script_traits}};
  for (const agent::ParameterInfo& parameter : plugin.info.parameters) {
    out["parameters"].push_back(to_json(parameter));
  }
  for (const agent::ActionInfo& action : plugin.info.actions) {
    out["actions"].push_back(to_json(action));
  }
  for (const agent::TranslationInfo& one : plugin.info.translations) {
    out["translations"].push_back({{"language", one.language},
                                   {"parameter", one.parameter},
                                   {"shortdesc", one.shortdesc},
                                   {"longdesc", one.longdesc}});
  }
  return out;
}

agent::ParameterInfo parameter_of(const Json& map) {
  agent::ParameterInfo parameter;
  parameter.name = map.at("name").get<std::string>();
  parameter.type = map.at("type").get<std::string>();
  parameter.required = map.at("required").get<bool>();
  parameter.unique = map.at("unique").get<bool>();
  parameter.reloadable = map.at("reloadable").get<bool>();
  parameter.deprecated = map.at("deprecated").get<bool>();
  parameter.replaced_with = map.at("replaced_with").get<std::string>();
  parameter.shortdesc = map.at("shortdesc").get<std::string>();
  parameter.longdesc = map.at("longdesc").get<std::string>();
  if (map.contains("default")) {
    parameter.default_value = map.at("default").get<std::string>();
  }
  parameter.options = map.value("options", parameter.options);
  parameter.secret = map.value("secret", false);
  return parameter;
}

agent::ActionInfo action_of(const Json& map) {
  agent::ActionInfo action;
  action.name = map.at("name").get<std::string>();
  if (map.contains("timeout_ms")) {
    action.timeout = Duration(map.at("timeout_ms").get<std::int64_t>());
  }
  if (map.contains("interval_ms")) {
    action.interval = Duration(map.at("interval_ms").get<std::int64_t>());
  }
  if (map.contains("depth")) {
    action.depth = map.at("depth").get<int>();
  }
  action.role = map.value("role", "");
  action.description = map.value("description", "");
  action.arguments = map.value("arguments", action.arguments);
  action.destructive = map.value("destructive", false);
  return action;
}

Plugin plugin_of(const std::string& file, const Json& map) {
  Plugin plugin;
  plugin.file = file;
  plugin.info.standard = map.at("class").get<std::string>();
  plugin.info.provider = map.at("provider").get<std::string>();
  plugin.info.type = map.at("type").get<std::string>();
  plugin.info.version = map.at("version").get<std::string>();
  plugin.info.watches = map.at("watches").get<bool>();
  plugin.info.contained = map.at("contained").get<bool>();
  plugin.info.partial = map.value("partial", false);
  plugin.info.shortdesc = map.at("shortdesc").get<std::string>();
  plugin.info.longdesc = map.at("longdesc").get<std::string>();
  for (const Json& item : map.at("parameters")) {
    plugin.info.parameters.push_back(parameter_of(item));
  }
  for (const Json& item : map.at("actions")) {
    plugin.info.actions.push_back(action_of(item));
  }
  for (const Json& item : map.at("translations")) {
    plugin.info.translations.push_back({.language = item.at("language").get<std::string>(),
                                        .parameter = item.at("parameter").get<std::string>(),
                                        .shortdesc = item.at("shortdesc").get<std::string>(),
                                        .longdesc = item.at("longdesc").get<std::string>()});
  }
  plugin.types = map.at("types").get<std::vector<std::string>>();
  plugin.types_failure = map.value("types_failure", "");
  plugin.tested_scripts = map.value("tested_scripts", "");
  return plugin;
}

}  // namespace

std::string render_inspection(const Plugin& plugin) {
  return to_line(to_json(plugin));
}

std::string render_inspection(const Error& error) {
  return to_line({{"reason", error.context}});
}

Result<Plugin> parse_inspection(const std::string& file, std::string_view text) {
  try {
    const Json map = parse_json(text);
    if (map.contains("reason")) {
      return fail(Errc::unsupported, map.at("reason").get<std::string>());
    }
    return plugin_of(file, map);
  } catch (const std::exception& error) {
    return fail(Errc::unsupported,
                std::string("cannot parse the plugin's metadata: ") + error.what());
  }
}

std::string render_catalog(const Inventory& inventory) {
  Json out = {{"agents", Json::array()}, {"partial", Json::array()}, {"bad", Json::array()}};
  for (const Plugin& plugin : inventory.plugins) {
    out[plugin.info.partial ? "partial" : "agents"].push_back(to_json(plugin));
  }
  for (const BadPlugin& bad : inventory.bad) {
    out["bad"].push_back(
        {{"file", bad.file}, {"reason", bad.reason}, {"transient", bad.transient}});
  }
  return to_line(out);
}

}  // namespace mainstay::executor::host
