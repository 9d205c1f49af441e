// SPDX-License-Identifier: Apache-2.0
// Which plugins there are, and which of them (or the script) serves an action. Pure.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/model/operation.h"

namespace mainstay::executor {

struct NativeAgent {
  std::string file;
  std::string standard;
  std::string provider;
  std::string type;  ///< "*": every type of the class
  std::vector<std::string> parameters;
  bool contained = false;          ///< whatever its processes have started ends with its host
  bool partial = false;            ///< it only assists the script of the same name
  bool gone = false;               ///< from the disk; its host still runs
  std::string script_notice = {};  ///< a sentence if it was not tested with the installed script
};

/// A file that is no usable plugin, and why.
struct BadPlugin {
  std::string file;
  std::string reason;
  bool transient = false;  ///< an overloaded node fails a working plugin in the same way
};

/// Under this provider every native ocf agent is an executable for other cluster managers.
inline constexpr const char* kOwnProvider = "mainstay";

struct Catalog {
  std::vector<NativeAgent> agents;
  std::vector<BadPlugin> bad;
};

/// Reads what `mainstay-agent-host --catalog` prints.
Result<Catalog> parse_catalog(std::string_view text);

/// `found`, and what of `known` is not there any more while its host runs: nothing is begun with
/// it, but what it has started can be monitored and stopped. If the file is there but unusable, the
/// running build serves all actions.
Catalog renewed(const Catalog& known, Catalog found,
                const std::function<bool(const std::string& file)>& has_host);

/// ocf:mainstay:X is no agent of its own: the native agent that serves ocf:…:X. Other names stay.
model::AgentName resolved(const Catalog& catalog, const model::AgentName& name);

/// The host of the scripts of fencing devices: they wait for no other agent.
inline constexpr const char* kFenceHost = "stonith";

/// Whether a host is one plugin's, and not one of scripts.
inline bool is_plugin(const std::string& host) {
  return !host.empty() && host != kFenceHost;
}

/// Where an action runs. `host` is a plugin's file, kFenceHost, or empty for the host of the other
/// scripts.
struct Route {
  std::string host;
  std::string note;            ///< for the outcome: why not the native agent
  std::string missing;         ///< not empty: there is no such agent; says what was looked for
  std::string assistant = {};  ///< a partial plugin's file, which receives the monitor first
};

/// `has_script` tells whether a script of that name is installed.
Route route(const Catalog& catalog, const model::ActionRequest& request,
            const std::function<bool(const model::AgentName&)>& has_script);

/// The Route::host that runs the script of this agent.
std::string script_host(const model::AgentName& name);

}  // namespace mainstay::executor
