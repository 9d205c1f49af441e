// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/unit_activation.h"

#include <iterator>
#include <set>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/process.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/unit_triggers.h"

namespace mainstay::cli {
namespace {

/// Nothing if systemd does not respond.
std::optional<Strings> warnings_about_unit(const cib::Document& cib,
                                           const model::AgentName& agent) {
  if (!cib::is_one_of(agent.standard, {"systemd", "service"})) {
    return Strings{};
  }
  const auto shown = run_process(
      {.arguments = {"systemctl", "show", "--property=TriggeredBy,UnitFileState", "--", agent.type},
       .search_path = true,
       .timeout = Duration{5'000}});
  if (!shown || shown->timed_out) {
    return std::nullopt;
  }
  Strings warnings;
  std::istringstream lines(shown->output);
  for (std::string line; std::getline(lines, line);) {
    if (line == "UnitFileState=enabled") {
      warnings.push_back(
          formatted("the unit {0} is enabled on this node, so systemd starts it at boot, outside "
                    "the cluster's control. On every node, run: systemctl disable {0}",
                    agent.type));
    } else if (line.starts_with("TriggeredBy=")) {
      std::istringstream units(line.substr(line.find('=') + 1));
      const Strings found = cib_edit::unmanaged_triggers(
          cib, agent.type, {std::istream_iterator<std::string>(units), {}});
      warnings.insert(warnings.end(), found.begin(), found.end());
    }
  }
  return warnings;
}

}  // namespace

Strings unit_activation_warnings(const cib::Document& cib, const model::AgentName& agent) {
  return warnings_about_unit(cib, agent).value_or(Strings{});
}

Strings unit_activation_warnings(const cib::Document& cib) {
  std::set<model::AgentName> agents;
  for (const pugi::xpath_node& found :
       cib_edit::section(cib, "resources").select_nodes(".//*[@class and @type]")) {
    agents.insert(
        {found.node().attribute("class").value(), "", found.node().attribute("type").value()});
  }
  Strings all;
  for (const model::AgentName& agent : agents) {
    const auto warnings = warnings_about_unit(cib, agent);
    if (!warnings) {
      break;
    }
    all.insert(all.end(), warnings->begin(), warnings->end());
  }
  return all;
}

}  // namespace mainstay::cli
