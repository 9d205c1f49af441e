// SPDX-License-Identifier: Apache-2.0
#include "ocf-compat/metadata_parser.h"

#include <algorithm>
#include <utility>

#include <pugixml.hpp>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_values.h"
#include "core/base/number.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::ocf {
namespace {

constexpr std::size_t kMaxDocument = 1024 * 1024;
constexpr std::int64_t kMaxInterval = 1'000'000'000;

bool flag(const pugi::xml_node& node, const char* name) {
  return agent::is_true(node.attribute(name).value());
}

bool is_english(const std::string& language) {
  return language.empty() || language == "en" || language.starts_with("en_") ||
         language.starts_with("en-");
}

/// Reads an element's descriptions: English, or whatever comes first, as its own.
void read_texts(const pugi::xml_node& node, const std::string& parameter, std::string& shortdesc,
                std::string& longdesc, std::vector<agent::TranslationInfo>& translations) {
  shortdesc = trimmed(node.child_value("shortdesc"));
  longdesc = trimmed(node.child_value("longdesc"));
  const auto others = translations.size();
  for (const pugi::xml_node& text : node.children()) {
    const std::string_view name = text.name();
    const std::string language = text.attribute("lang").value();
    if (name != "shortdesc" && name != "longdesc") {
      continue;
    }
    if (is_english(language)) {
      (name == "shortdesc" ? shortdesc : longdesc) = trimmed(text.child_value());
      continue;
    }
    auto known =
        std::find_if(translations.begin() + static_cast<std::ptrdiff_t>(others), translations.end(),
                     [&](const auto& one) { return one.language == language; });
    if (known == translations.end()) {
      known = translations.insert(known, {.language = language, .parameter = parameter});
    }
    (name == "shortdesc" ? known->shortdesc : known->longdesc) = trimmed(text.child_value());
  }
}

agent::ParameterInfo parameter(const pugi::xml_node& node,
                               std::vector<agent::TranslationInfo>& translations) {
  agent::ParameterInfo info;
  info.name = node.attribute("name").value();
  info.required = flag(node, "required");
  info.unique = flag(node, "unique") || !node.attribute("unique-group").empty();
  info.reloadable = flag(node, "reloadable");
  if (const pugi::xml_node deprecated = node.child("deprecated")) {
    info.deprecated = true;
    info.replaced_with = deprecated.child("replaced-with").attribute("name").value();
  }
  read_texts(node, info.name, info.shortdesc, info.longdesc, translations);
  const pugi::xml_node content = node.child("content");
  info.type = content.attribute("type").as_string("string");
  if (const pugi::xml_attribute preset = content.attribute("default")) {
    info.default_value = preset.value();
  }
  for (const pugi::xml_node& option : content.children("option")) {
    info.options.emplace_back(option.attribute("value").value());
  }
  return info;
}

/// Fence agents say it the other way round: the new parameter names the old one.
void read_obsoletes(const pugi::xml_node& parameters, std::vector<agent::ParameterInfo>& infos) {
  for (const pugi::xml_node& node : parameters.children("parameter")) {
    const std::string_view older = node.attribute("obsoletes").value();
    for (agent::ParameterInfo& info : infos) {
      if (!older.empty() && info.name == older) {
        info.deprecated = true;
        info.replaced_with = node.attribute("name").value();
      }
    }
  }
}

agent::ActionInfo action(const pugi::xml_node& node) {
  agent::ActionInfo info;
  info.name = node.attribute("name").value();
  info.timeout = parse_interval(node.attribute("timeout").value());
  info.interval = parse_interval(node.attribute("interval").value());
  info.start_delay = parse_interval(node.attribute("start-delay").value());
  if (const pugi::xml_attribute depth = node.attribute("depth")) {
    info.depth = depth.as_int();
  }
  info.role = node.attribute("role").value();
  info.automatic = node.attribute("automatic").as_bool() || node.attribute("required").as_bool();
  info.on_target = node.attribute("on_target").as_bool();
  return info;
}

void read_extensions(const pugi::xml_node& special, agent::AgentInfo& info) {
  for (agent::ParameterInfo& parameter : info.parameters) {
    parameter.secret =
        !special.find_child_by_attribute("secret", "name", parameter.name.c_str()).empty();
  }
  for (agent::ActionInfo& action : info.actions) {
    const pugi::xml_node command =
        special.find_child_by_attribute("command", "name", action.name.c_str());
    action.description = trimmed(command.child_value());
    action.arguments = split_at_spaces(command.attribute("arguments").value());
    action.destructive = flag(command, "destructive");
  }
}

}  // namespace

std::optional<Duration> parse_interval(std::string_view text) {
  text = trimmed(text);
  const auto number = take_number<std::int64_t>(text);
  const auto unit = agent::detail::time_unit(trimmed(text));
  return number && *number >= 0 && *number <= kMaxInterval && unit ? std::optional(*number * *unit)
                                                                   : std::nullopt;
}

Result<agent::AgentInfo> parse_metadata(std::string_view xml) {
  if (xml.size() > kMaxDocument) {
    return fail(Errc::limit_exceeded, "the agent's metadata is larger than 1 MiB");
  }
  // Some scripts print to stdout before the document begins.
  const std::size_t begin = xml.find('<');
  if (begin == std::string_view::npos) {
    return fail(Errc::invalid_input, "the agent's metadata is not XML");
  }
  xml.remove_prefix(begin);
  pugi::xml_document document;
  const pugi::xml_parse_result parsed = document.load_buffer(xml.data(), xml.size());
  if (!parsed) {
    return fail(Errc::invalid_input, std::string("the agent's metadata is malformed at byte ") +
                                         std::to_string(parsed.offset) + ": " +
                                         parsed.description());
  }
  const pugi::xml_node root = document.child("resource-agent");
  if (!root) {
    return fail(Errc::invalid_input, "the agent's metadata has no resource-agent element");
  }
  agent::AgentInfo info;
  info.type = root.attribute("name").value();
  info.version = root.attribute("version").value();
  if (info.version.empty()) {
    info.version = trimmed(root.child_value("version"));
  }
  read_texts(root, "", info.shortdesc, info.longdesc, info.translations);
  for (const pugi::xml_node& node : root.child("parameters").children("parameter")) {
    info.parameters.push_back(parameter(node, info.translations));
  }
  read_obsoletes(root.child("parameters"), info.parameters);
  for (const pugi::xml_node& node : root.child("actions").children("action")) {
    info.actions.push_back(action(node));
  }
  read_extensions(root.find_child_by_attribute("special", "tag", "mainstay"), info);
  return info;
}

}  // namespace mainstay::ocf
