// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/script_code.h"

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/script_traits.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "core/executor/host/digest.h"
#include "ocf-compat/fence_agent.h"
#include "ocf-compat/shell_agent.h"

namespace mainstay::executor::host {
namespace {

constexpr std::size_t kMaxScriptSize = std::size_t{4} << 20U;
constexpr std::size_t kMaxScriptFiles = 8;

/// These lines differ between builds of the same code.
bool is_ignored(std::string_view line) {
  return line.empty() || line.starts_with('#') || line.starts_with("<resource-agent ") ||
         line.starts_with("RELEASE_VERSION =");
}

/// The library that the line loads; empty if it loads none. ocf-shellfuncs changes in every
/// release, and contains nothing that is specific to an agent.
std::string library_of(const ocf::Installation& installation, std::string_view line) {
  constexpr std::string_view kShell = ". ${OCF_FUNCTIONS_DIR}/";
  constexpr std::string_view kPython = "sys.path.append(\"";
  if (line.starts_with(kShell) && !line.ends_with("/ocf-shellfuncs")) {
    return formatted("{}/lib/heartbeat/{}", installation.root, line.substr(kShell.size()));
  }
  if (line.starts_with(kPython)) {
    line.remove_prefix(kPython.size());
    return formatted("{}/fencing.py", take_until(line, '"'));
  }
  return {};
}

}  // namespace

std::string path_of_script(const ocf::Installation& installation, const agent::AgentInfo& plugin) {
  if (plugin.standard == "stonith") {
    return ocf::fence_agent_path(installation, plugin.type);
  }
  return plugin.standard == "ocf" ? ocf::script_path(installation, plugin.provider, plugin.type)
                                  : std::string();
}

std::optional<ScriptCode> read_script_code(const ocf::Installation& installation,
                                           const agent::AgentInfo& plugin) {
  ScriptCode code{.files = {path_of_script(installation, plugin)}, .text = {}, .digest = {}};
  // The files of this provider run the plugin itself.
  if (plugin.provider == "mainstay" || !ocf::is_executable_file(code.files.front())) {
    return std::nullopt;
  }
  for (std::size_t i = 0; i < code.files.size(); ++i) {
    const std::string content = read_file(code.files[i], kMaxScriptSize).value_or("");
    for (std::string_view rest = content; !rest.empty();) {
      std::string_view line = take_until(rest, '\n');
      line = trimmed_start(line, " \t");
      if (is_ignored(line)) {
        continue;
      }
      code.text.append(line).append("\n");
      if (std::string library = library_of(installation, line);
          !library.empty() && code.files.size() < kMaxScriptFiles) {
        code.files.push_back(std::move(library));
      }
    }
  }
  code.digest = digest_of(code.text);
  code.traits = join(script_traits::names_in(code.text, plugin.type), " ");
  return code;
}

std::string untested_script_notice(const ScriptCode& script, std::string_view tested) {
  Strings versions;
  while (!tested.empty()) {
    std::string_view digest = take_until(tested, ' ');
    versions.emplace_back(take_until(digest, '='));
    if (digest == script.digest) {
      return {};
    }
  }
  return versions.empty()
             ? std::string()
             : formatted(
                   "the script {} (digest {}) is newer than the tested versions ({}), or it "
                   "was modified",
                   script.files.front(), script.digest, join(versions, ", "));
}

}  // namespace mainstay::executor::host
