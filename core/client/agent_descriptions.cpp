// SPDX-License-Identifier: Apache-2.0
#include "core/client/agent_descriptions.h"

#include <algorithm>
#include <sstream>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/base/process.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/client/output.h"
#include "core/executor/catalog.h"
#include "core/executor/scripts.h"
#include "ocf-compat/metadata_parser.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::cli {
namespace {

std::string blame(const model::AgentName& name) {
  return "Agent '" + name.text() + "' is not installed or does not provide valid metadata";
}

std::string reason_of(const std::string& errors) {
  const std::string_view program = "mainstay-agent-host: ";
  const std::string line = last_line(errors);
  return line.substr(line.starts_with(program) ? program.size() : 0);
}

/// A similar type, or the full name of an agent of this type. Empty if there is none.
std::string agent_suggestion(const std::string& type, const Strings& agents) {
  Strings types;
  for (const std::string& agent : agents) {
    types.push_back(agent.substr(agent.rfind(':') + 1));
  }
  // fence_ipmi stands for fence_ipmilan, although fence_ibmz differs in fewer letters.
  Strings completions = types;
  std::erase_if(completions, [&](const std::string& each) { return !each.starts_with(type); });
  const std::string nearest = completions.empty() || type.size() < 4
                                  ? nearest_word(type, types)
                                  : std::ranges::min(completions, {}, &std::string::size);
  const auto full = std::ranges::find(types, nearest) - types.begin();
  return nearest.empty()
             ? ""
             : ". Did you mean '" +
                   (nearest == type ? agents[static_cast<std::size_t>(full)] : nearest) + "'?";
}

Result<executor::Catalog> catalog_of(const Result<ProcessResult>& ended) {
  return ended ? executor::parse_catalog(ended->output) : ended.error();
}

}  // namespace

std::string parameters_option(const Options& parameters) {
  Strings names;
  for (const auto& [name, value] : parameters) {
    names.push_back(name);
  }
  return "--parameters=" + join(names, ",");
}

Result<std::vector<std::string>> AgentDescriptions::list(std::string_view wanted) const {
  auto ended = run_captured({program_, "--list"});
  if (!ended) {
    return ended.error();
  }
  if (ended->exit_status != 0 && ended->output.empty()) {
    return fail(Errc::unavailable, "cannot list the agents: " + reason_of(ended->errors) +
                                       ". Check 'systemctl status' and retry");
  }
  const bool wants_units =
      !wanted.starts_with("ocf") && !wanted.starts_with("lsb") && !wanted.starts_with("stonith");
  if (ended->exit_status != 0 && wants_units) {
    print_warning("the list of agents is incomplete: " + reason_of(ended->errors) +
                  ". Check 'systemctl status' and retry");
  }
  std::vector<std::string> names;
  std::istringstream lines(ended->output);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) {
      names.push_back(line);
    }
  }
  return names;
}

Result<agent::AgentInfo> AgentDescriptions::metadata(const model::AgentName& name) const {
  return metadata(name, nullptr);
}

Result<agent::AgentInfo> AgentDescriptions::metadata(const model::AgentName& name,
                                                     const Options* parameters) const {
  Strings command = {program_, "--describe", name.text()};
  if (parameters != nullptr) {
    command.push_back(parameters_option(*parameters));
  }
  auto ended = run_captured(command);
  if (!ended) {
    return within(blame(name), ended.error());
  }
  if (ended->exit_status != 0) {
    Strings others = list("ocf").value_or({});
    std::erase(others, name.text());
    return fail(Errc::not_found, blame(name) + ": " + reason_of(ended->errors) +
                                     agent_suggestion(name.type, others));
  }
  auto info = ocf::parse_metadata(ended->output);
  return info ? info : within(blame(name), info.error());
}

Result<agent::AgentInfo> AgentDescriptions::describe(const model::AgentName& name) const {
  auto info = metadata(name);
  return info && name.standard == "stonith" ? cib_edit::as_device(std::move(*info)) : info;
}

Result<agent::AgentInfo> AgentDescriptions::describe(const model::AgentName& name,
                                                     const Options& parameters) const {
  return name.standard == "ocf" ? metadata(name, &parameters) : describe(name);
}

Strings AgentDescriptions::untested_scripts(const Strings& agents) const {
  Strings notices;
  const executor::Catalog catalog = catalog_of(run_captured({program_, "--catalog"})).value_or({});
  for (const executor::NativeAgent& plugin : catalog.agents) {
    const model::AgentName name{plugin.standard, plugin.provider, plugin.type};
    if (!plugin.script_notice.empty() && std::ranges::count(agents, name.text()) > 0) {
      notices.push_back(plugin.script_notice);
    }
  }
  return notices;
}

Result<std::string> AgentDescriptions::plugin_for(const model::AgentName& name,
                                                  const Options& parameters, bool script) const {
  const auto catalog = catalog_of(run_captured({program_, "--agent", name.text(), "--catalog"}));
  if (!catalog) {
    return catalog.error();
  }
  model::ActionRequest request;
  request.agent = executor::resolved(*catalog, name);
  request.parameters = {parameters.begin(), parameters.end()};
  request.force_shell = script;
  const executor::Route route =
      executor::route(*catalog, request, [](const model::AgentName& wanted) {
        return executor::has_script(system_files(), {}, wanted);
      });
  if (!route.missing.empty()) {
    return fail(Errc::not_found, route.missing);
  }
  return route.host;
}

Result<model::AgentName> AgentDescriptions::complete(const std::string& name) const {
  if (name.contains(':')) {
    return model::AgentName::parse(name);
  }
  if (ocf::script_exists({}, "heartbeat", name)) {  // Listing all agents is slow.
    return model::AgentName::parse("ocf:heartbeat:" + name);
  }
  auto known = list("ocf");
  if (!known) {
    return known.error();
  }
  for (const char* prefix : {"ocf:heartbeat:", "ocf:pacemaker:"}) {
    if (std::find(known->begin(), known->end(), prefix + name) != known->end()) {
      return model::AgentName::parse(prefix + name);
    }
  }
  const auto type_of = [](const std::string& agent) { return agent.substr(agent.rfind(':') + 1); };
  Strings fitting = *known;
  std::erase_if(fitting, [&](const std::string& agent) {
    return lower_case(type_of(agent)) != lower_case(name);
  });
  if (std::ranges::count(fitting, name, type_of) > 0) {
    std::erase_if(fitting, [&](const std::string& agent) { return type_of(agent) != name; });
  }
  if (fitting.size() == 1) {
    return model::AgentName::parse(fitting[0]);
  }
  if (fitting.empty()) {
    return fail(Errc::not_found, "Unable to find agent '" + name +
                                     "', try specifying its full name (CLASS:[PROVIDER:]TYPE); "
                                     "'mainstay agents' lists the installed agents" +
                                     agent_suggestion(name, *known));
  }
  return fail(Errc::invalid_input, "Multiple agents match '" + name +
                                       "', please specify full name: " + quoted_list(fitting));
}

}  // namespace mainstay::cli
