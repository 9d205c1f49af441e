// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/description.h"

#include <sstream>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/words.h"

namespace mainstay::cli {
namespace {

/// Folded at 80 columns, each line indented.
std::string folded(const std::string& text, std::size_t indent) {
  std::istringstream words(text);
  std::string result;
  std::string line;
  std::string word;
  while (words >> word) {
    if (!line.empty() && indent + line.size() + 1 + word.size() > 80) {
      result += std::string(indent, ' ') + line + "\n";
      line.clear();
    }
    line += (line.empty() ? "" : " ") + word;
  }
  return line.empty() ? result : result + std::string(indent, ' ') + line + "\n";
}

std::string parameter_text(const agent::ParameterInfo& parameter) {
  std::string head = "  " + parameter.name;
  if (parameter.required) {
    head += " (required)";
  }
  if (parameter.unique) {
    head += " (unique)";
  }
  if (parameter.secret) {
    head += " (secret)";
  }
  if (parameter.deprecated) {
    head += parameter.replaced_with.empty() ? " (deprecated)"
                                            : " (deprecated by " + parameter.replaced_with + ")";
  }
  if (!parameter.default_value.value_or("").empty()) {
    head += " (default: " + *parameter.default_value + ")";
  }
  const std::string& about = parameter.longdesc.empty() ? parameter.shortdesc : parameter.longdesc;
  const std::string values =
      parameter.options.empty() ? "" : "Allowed values: " + join(parameter.options, ", ");
  return head + ":\n" + folded(about, 6) + folded(values, 6);
}

std::string commands_text(const agent::AgentInfo& info) {
  std::string text;
  for (const agent::ActionInfo& action : info.actions) {
    if (action.description.empty()) {
      continue;
    }
    text += "  " + action.name;
    for (const std::string& argument : action.arguments) {
      text += formatted(" [{}=VALUE]", argument);
    }
    text += (action.destructive ? " --yes:\n" : ":\n") + folded(action.description, 6);
  }
  return text.empty() ? text : "\nCommands (mainstay resource action ID COMMAND):\n" + text;
}

}  // namespace

std::string description_text(const agent::AgentInfo& info, const std::string& name) {
  std::string text = info.shortdesc.empty() ? name + "\n" : name + " - " + info.shortdesc + "\n";
  if (!info.longdesc.empty()) {
    text += "\n" + folded(info.longdesc, 0);
  }
  text += "\nResource options:\n";
  for (const agent::ParameterInfo& parameter : info.parameters) {
    text += parameter_text(parameter);
  }
  if (info.parameters.empty()) {
    text += "  (none)\n";
  }
  text += "\nDefault operations:\n";
  for (const agent::ActionInfo& action : info.actions) {
    if (action.name == "meta-data" || action.name == "validate-all" ||
        !action.description.empty()) {
      continue;
    }
    text += "  " + action.name + ":\n    interval=" +
            formatted("{}s", action.interval.value_or(Duration{0}).count() / 1000) + "\n";
    if (action.timeout) {
      text += formatted("    timeout={}s\n", action.timeout->count() / 1000);
    }
    if (!action.role.empty()) {
      text += "    role=" + action.role + "\n";
    }
    if (action.depth.value_or(0) != 0) {
      text += formatted("    OCF_CHECK_LEVEL={}\n", *action.depth);
    }
  }
  return text + commands_text(info);
}

std::string description_json(const agent::AgentInfo& info, const std::string& name) {
  OrderedJson json = {{"name", name},
                      {"title", info.shortdesc},
                      {"help", info.longdesc},
                      {"parameters", OrderedJson::array()},
                      {"actions", OrderedJson::array()}};
  for (const agent::ParameterInfo& parameter : info.parameters) {
    json["parameters"].push_back({{"name", parameter.name},
                                  {"title", parameter.shortdesc},
                                  {"help", parameter.longdesc},
                                  {"type", parameter.type},
                                  {"default", parameter.default_value.value_or("")},
                                  {"values", parameter.options},
                                  {"required", parameter.required},
                                  {"unique", parameter.unique},
                                  {"deprecated", parameter.deprecated},
                                  {"secret", parameter.secret}});
  }
  for (const agent::ActionInfo& action : info.actions) {
    json["actions"].push_back({{"name", action.name},
                               {"timeout_ms", action.timeout.value_or(Duration{0}).count()},
                               {"interval_ms", action.interval.value_or(Duration{0}).count()}});
    if (!action.description.empty()) {
      json["actions"].back().update({{"help", action.description},
                                     {"arguments", action.arguments},
                                     {"destructive", action.destructive}});
    }
  }
  return to_document(json);
}

}  // namespace mainstay::cli
