// SPDX-License-Identifier: Apache-2.0
// An agent's description as OCF 1.1 meta-data.

#include "core/agent/agent_info.h"
#include "core/base/format.h"
#include "core/base/words.h"
#include "core/base/xml_escape.h"

namespace mainstay::agent {
namespace {

/// "20s" when it is whole seconds, else "1500ms": the units that resource agents write.
std::string interval_text(Duration value) {
  return value.count() % 1000 == 0 ? formatted("{}s", value.count() / 1000)
                                   : formatted("{}ms", value.count());
}

/// Of the agent itself, or, with a name, of a parameter. The schema wants the long ones first.
void append_descriptions(std::string& out, const std::string& indent, const AgentInfo& info,
                         const std::string& parameter, const std::string& longdesc,
                         const std::string& shortdesc) {
  const auto append = [&](const char* element, const std::string& language,
                          const std::string& text) {
    out += formatted("{0}<{1} lang=\"{2}\">{3}</{1}>\n", indent, element,
                     escaped_attribute(language), escaped_text(text));
  };
  append("longdesc", "en", longdesc);
  for (const TranslationInfo& one : info.translations) {
    if (one.parameter == parameter) {
      append("longdesc", one.language, one.longdesc);
    }
  }
  append("shortdesc", "en", shortdesc);
  for (const TranslationInfo& one : info.translations) {
    if (one.parameter == parameter) {
      append("shortdesc", one.language, one.shortdesc);
    }
  }
}

void append(std::string& out, const AgentInfo& info, const ParameterInfo& parameter) {
  out += formatted(R"(    <parameter name="{}" unique="{}" required="{}")",
                   escaped_attribute(parameter.name), parameter.unique ? 1 : 0,
                   parameter.required ? 1 : 0);
  out += parameter.reloadable ? " reloadable=\"1\">\n" : ">\n";
  if (parameter.deprecated) {
    out += parameter.replaced_with.empty()
               ? "      <deprecated/>\n"
               : formatted("      <deprecated><replaced-with name=\"{}\"/></deprecated>\n",
                           escaped_attribute(parameter.replaced_with));
  }
  append_descriptions(out, "      ", info, parameter.name, parameter.longdesc, parameter.shortdesc);
  out += formatted("      <content type=\"{}\"", escaped_attribute(parameter.type));
  if (parameter.default_value) {
    out += formatted(" default=\"{}\"", escaped_attribute(*parameter.default_value));
  }
  if (parameter.options.empty()) {
    out += "/>\n";
  } else {
    out += ">\n";
    for (const std::string& option : parameter.options) {
      out += formatted("        <option value=\"{}\"/>\n", escaped_attribute(option));
    }
    out += "      </content>\n";
  }
  out += "    </parameter>\n";
}

void append(std::string& out, const ActionInfo& action) {
  out += formatted("    <action name=\"{}\"", escaped_attribute(action.name));
  if (action.timeout) {
    out += formatted(" timeout=\"{}\"", interval_text(*action.timeout));
  }
  if (action.interval) {
    out += formatted(" interval=\"{}\"", interval_text(*action.interval));
  }
  if (action.depth) {
    out += formatted(" depth=\"{}\"", *action.depth);
  }
  if (!action.role.empty()) {
    out += formatted(" role=\"{}\"", escaped_attribute(action.role));
  }
  if (action.start_delay) {
    out += formatted(" start-delay=\"{}\"", interval_text(*action.start_delay));
  }
  out += action.on_target ? " on_target=\"1\"" : "";
  out += action.automatic ? " automatic=\"1\"" : "";
  out += "/>\n";
}

/// OCF has no place for these, other than its element for extensions.
std::string extensions(const AgentInfo& info) {
  std::string out;
  for (const ParameterInfo& parameter : info.parameters) {
    if (parameter.secret) {
      out += formatted("    <secret name=\"{}\"/>\n", escaped_attribute(parameter.name));
    }
  }
  for (const ActionInfo& action : info.actions) {
    if (!action.description.empty()) {
      out +=
          formatted("    <command name=\"{}\" arguments=\"{}\" destructive=\"{}\">{}</command>\n",
                    escaped_attribute(action.name), escaped_attribute(join(action.arguments, " ")),
                    action.destructive ? 1 : 0, escaped_text(action.description));
    }
  }
  return out.empty() ? out : "  <special tag=\"mainstay\">\n" + out + "  </special>\n";
}

}  // namespace

std::string metadata_xml(const AgentInfo& info) {
  std::string out = "<?xml version=\"1.0\"?>\n";
  out += formatted("<resource-agent name=\"{}\" version=\"{}\">\n", escaped_attribute(info.type),
                   escaped_attribute(info.version));
  out += "  <version>1.1</version>\n";
  append_descriptions(out, "  ", info, "", info.longdesc, info.shortdesc);
  out += "  <parameters>\n";
  for (const ParameterInfo& parameter : info.parameters) {
    append(out, info, parameter);
  }
  out += "  </parameters>\n  <actions>\n";
  for (const ActionInfo& action : info.actions) {
    append(out, action);
  }
  out += "  </actions>\n" + extensions(info) + "</resource-agent>\n";
  return out;
}

}  // namespace mainstay::agent
