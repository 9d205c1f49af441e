// SPDX-License-Identifier: Apache-2.0
// Reads node attributes and writes permanent ones. Agents include <mainstay/agent_tools.h>.
//
// Each call runs mainstay's crm_attribute, and throws if that fails. To write a transient attribute
// of this node, use ActionContext::set_attribute(), which requires no process.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>

#include "core/agent/mainstay_agent.h"
#include "core/agent/mainstay_agent_program.h"
#include "core/agent/mainstay_agent_values.h"

namespace mainstay::agent {

enum class AttributeLifetime {
  transient,  ///< until the node leaves the cluster
  permanent,  ///< stored in the configuration
};

namespace detail {

/// mainstay's tools are installed beside the agent host, and are not in its PATH.
inline std::string attribute_tool() {
  std::error_code ignored;
  const auto here = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path();
  for (const auto& directory : {here, here.parent_path()}) {
    if (const auto tool = directory / "crm/crm_attribute"; ::access(tool.c_str(), X_OK) == 0) {
      return tool;
    }
  }
  return "crm_attribute";
}

/// Returns the output, or nothing if the attribute is not set.
inline std::optional<std::string> access_attribute(const ActionContext& context,
                                                   const std::string& node, const std::string& name,
                                                   AttributeLifetime lifetime,
                                                   const CommandLine& operation) {
  constexpr int kNotSet = 105;
  CommandLine command = {
      attribute_tool(), "--quiet",
      "--node",         node,
      "--name",         name,
      "--lifetime",     lifetime == AttributeLifetime::permanent ? "forever" : "reboot"};
  command.insert(command.end(), operation.begin(), operation.end());
  const ProgramResult tool = run_program(command, time_left(context));
  if (tool.exit_code == kNotSet && operation.front() == "--query") {
    return std::nullopt;
  }
  if (!tool) {
    throw std::runtime_error("cannot access attribute " + name + " of node " + node + ": " +
                             tool.result.reason);
  }
  return tool.output;
}

}  // namespace detail

/// Returns an attribute of any node, or nothing if it is not set.
inline std::optional<std::string> read_attribute(
    const ActionContext& context, const std::string& node, const std::string& name,
    AttributeLifetime lifetime = AttributeLifetime::transient) {
  auto value = detail::access_attribute(context, node, name, lifetime, {"--query"});
  if (value && value->ends_with('\n')) {
    value->pop_back();
  }
  return value;
}

inline void set_permanent_attribute(const ActionContext& context, const std::string& node,
                                    const std::string& name, const std::string& value) {
  detail::access_attribute(context, node, name, AttributeLifetime::permanent, {"--update", value});
}

inline void delete_permanent_attribute(const ActionContext& context, const std::string& node,
                                       const std::string& name) {
  detail::access_attribute(context, node, name, AttributeLifetime::permanent, {"--delete"});
}

}  // namespace mainstay::agent
