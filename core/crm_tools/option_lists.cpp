// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/option_lists.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/format.h"
#include "core/crm_tools/daemon_metadata.h"
#include "core/crm_tools/pacemaker_version.h"

namespace mainstay::cli::crm {
namespace {

/// Properties that Pacemaker writes. They remain in an imported configuration.
constexpr auto kGeneratedOptions = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"cluster-infrastructure", "The membership layer of the cluster"},
     {"dc-version", "The software version of the designated controller"},
     {"have-watchdog", "Whether sbd provides a watchdog"}});

/// The type names of Pacemaker 3, by which clients choose how to validate a value.
const char* listed_type(cib::ValueKind kind) {
  switch (kind) {
    case cib::ValueKind::count:
    case cib::ValueKind::score:
      return "score";
    case cib::ValueKind::time:
      return "duration";
    default:
      return cib::name_of(kind);
  }
}

agent::AgentInfo listed_options(const char* name, const char* title, cib::OptionOwner owner) {
  agent::AgentInfo info{.type = name, .shortdesc = title, .longdesc = title};
  for (const cib::Option& option : cib::options_of(owner)) {
    for (agent::ParameterInfo& parameter : parameters_for(option)) {
      parameter.type = listed_type(option.kind);
      info.parameters.push_back(std::move(parameter));
    }
  }
  return info;
}

agent::AgentInfo listed_options(OptionList list) {
  if (list == OptionList::fencing) {
    return fencing_parameters("fence-attributes");
  }
  if (list == OptionList::primitive) {
    return listed_options("primitive-meta", "Resource meta attributes", cib::OptionOwner::resource);
  }
  agent::AgentInfo info =
      listed_options("cluster-options", "Cluster options", cib::OptionOwner::cluster);
  for (const auto& [name, text] : kGeneratedOptions) {
    info.parameters.push_back(
        {.name = std::string(name), .type = "string", .shortdesc = std::string(text)});
  }
  return info;
}

void add_descriptions(report::XmlLines& xml, const std::string& longdesc,
                      const std::string& shortdesc) {
  xml.add_text("longdesc", longdesc.empty() ? shortdesc : longdesc, {{"lang", "en"}});
  xml.add_text("shortdesc", shortdesc, {{"lang", "en"}});
}

void add_listed_option(report::XmlLines& xml, const agent::ParameterInfo& parameter) {
  const bool is_generated = std::ranges::any_of(
      kGeneratedOptions, [&](const auto& option) { return option.first == parameter.name; });
  xml.open("parameter",
           {{"name", parameter.name}, {"advanced", "0"}, {"generated", is_generated ? "1" : "0"}});
  add_descriptions(xml, parameter.longdesc, parameter.shortdesc);
  report::XmlLines::Attributes content = {{"type", parameter.type}};
  if (const std::string fallback = parameter.default_value.value_or(""); !fallback.empty()) {
    content.emplace_back("default", fallback);
  }
  xml.open("content", content);
  for (const std::string& value : parameter.options) {
    xml.add("option", {{"value", value}});
  }
  xml.close();
  xml.close();
}

std::string listed_option_text(const agent::ParameterInfo& parameter) {
  const std::string fallback = parameter.default_value.value_or("");
  return formatted("\n  * {}: {}\n    * Possible values: {} ({})\n", parameter.name,
                   parameter.longdesc.empty() ? parameter.shortdesc : parameter.longdesc,
                   parameter.options.empty() ? parameter.type : join(parameter.options, ", "),
                   fallback.empty() ? "no default" : "default: " + fallback);
}

}  // namespace

void print_options(Run& run, OptionList list) {
  const agent::AgentInfo info = listed_options(list);
  if (!run.as_xml()) {
    run.print(info.shortdesc + "\n");
    for (const agent::ParameterInfo& parameter : info.parameters) {
      run.print(listed_option_text(parameter));
    }
    return;
  }
  report::XmlLines& xml = run.xml();
  xml.open("resource-agent", {{"name", info.type}, {"version", pacemaker_version().release}});
  xml.add_text("version", "1.1");
  add_descriptions(xml, info.longdesc, info.shortdesc);
  xml.open("parameters");
  for (const agent::ParameterInfo& parameter : info.parameters) {
    add_listed_option(xml, parameter);
  }
  xml.close();
  xml.close();
}

}  // namespace mainstay::cli::crm
