// SPDX-License-Identifier: Apache-2.0
// `mainstay agent new`: an agent project that builds, tests, installs and packages without changes.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace mainstay::cli {

/// The files of core/agent_kit/template by name, with places to fill in. A line that begins with
/// `@if TAG@` belongs only to the projects that have this tag.
extern const std::map<std::string_view, std::string_view> kAgentTemplate;

struct AgentProject {
  std::string name;
  std::string provider;
  std::string language;  ///< "c++", "c", "sh" or "python"
  bool promotable = false;
};

/// File names and texts of the project of ocf:PROVIDER:NAME. Pure. Errors: an invalid name or
/// language.
Result<std::map<std::string, std::string>> agent_project(const AgentProject& project);

}  // namespace mainstay::cli
