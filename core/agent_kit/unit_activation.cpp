// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/unit_activation.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <sstream>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/unit_triggers.h"

namespace mainstay::cli {

UnitActivation::UnitActivation(const model::AgentName& agent) : unit_(agent.type) {
  if (!cib::is_one_of(agent.standard, {"systemd", "service"})) {
    return;
  }
  auto started = Process::start(
      {.arguments = {"systemctl", "show", "--property=TriggeredBy,UnitFileState", "--", unit_},
       .search_path = true,
       .timeout = Duration{5'000}});
  if (started) {
    query_.emplace(std::move(*started));
  }
}

const ProcessResult& UnitActivation::wait() {
  if (query_) {
    result_ = query_->wait();
    query_.reset();
  }
  return result_;
}

Strings UnitActivation::warnings(const cib::Document& cib) {
  Strings warnings;
  std::istringstream lines(wait().output);
  for (std::string line; std::getline(lines, line);) {
    if (line == "UnitFileState=enabled") {
      warnings.push_back(
          formatted("the unit {0} is enabled on this node, so systemd starts it at boot, outside "
                    "the cluster's control. On every node, run: systemctl disable {0}",
                    unit_));
    } else if (line.starts_with("TriggeredBy=")) {
      std::istringstream units(line.substr(line.find('=') + 1));
      const Strings found =
          cib_edit::unmanaged_triggers(cib, unit_, {std::istream_iterator<std::string>(units), {}});
      warnings.insert(warnings.end(), found.begin(), found.end());
    }
  }
  return warnings;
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
    UnitActivation unit(agent);
    if (unit.has_timed_out()) {
      break;
    }
    std::ranges::copy(unit.warnings(cib), std::back_inserter(all));
  }
  return all;
}

}  // namespace mainstay::cli
