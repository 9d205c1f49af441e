// SPDX-License-Identifier: Apache-2.0
// The code of the installed script that a plugin replaces or assists, and its version.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/agent/agent_info.h"
#include "ocf-compat/environment.h"

namespace mainstay::executor::host {

struct ScriptCode {
  std::vector<std::string> files;  ///< the script, then its libraries other than ocf-shellfuncs
  /// Their lines without indentation. Comments, empty lines and version numbers are left out.
  std::string text;
  std::string digest;       ///< of `text`
  std::string traits = {};  ///< the names of its script_traits, separated by spaces
};

/// The path of the script that has the plugin's name; empty if its class has no scripts.
std::string path_of_script(const ocf::Installation& installation, const agent::AgentInfo& plugin);

/// Nothing if no such script is installed. Blocks.
std::optional<ScriptCode> read_script_code(const ocf::Installation& installation,
                                           const agent::AgentInfo& plugin);

/// A sentence if `tested`, a plugin's Description::tested_scripts, lists versions but not this one.
/// Otherwise empty.
std::string untested_script_notice(const ScriptCode& script, std::string_view tested);

}  // namespace mainstay::executor::host
