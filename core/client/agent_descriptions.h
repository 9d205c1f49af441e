// SPDX-License-Identifier: Apache-2.0
// The installed agents and their metadata, from mainstay-agent-host.
#pragma once

#include <string>
#include <vector>

#include "core/agent/agent_info.h"
#include "core/base/result.h"
#include "core/base/words.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

/// The option that tells mainstay-agent-host the names of a resource's parameters.
std::string parameters_option(const Options& parameters);

class AgentDescriptions {
 public:
  /// `host_program`: mainstay-agent-host.
  explicit AgentDescriptions(std::string host_program) : program_(std::move(host_program)) {}

  /// Names of all agents, sorted. Prints a warning if systemd's units are missing, unless `wanted`
  /// shows that only scripts matter: it is the beginning of the names that the caller uses.
  Result<std::vector<std::string>> list(std::string_view wanted = {}) const;
  /// Errors: "Agent 'X' is not installed or does not provide valid metadata: …".
  Result<agent::AgentInfo> metadata(const model::AgentName& name) const;
  /// The same, and what else the cluster reads of a fencing device.
  Result<agent::AgentInfo> describe(const model::AgentName& name) const;
  /// The same, but faster, because it may leave out parameters that are not among `parameters`.
  Result<agent::AgentInfo> describe(const model::AgentName& name, const Options& parameters) const;
  /// A sentence for each of these agents whose plugin was not tested with the installed script.
  Strings untested_scripts(const Strings& agents) const;
  /// The file of the plugin that the cluster would use with these parameters; empty: the script.
  Result<std::string> plugin_for(const model::AgentName& name, const Options& parameters,
                                 bool script) const;
  /// A name without class and provider is looked for among the known ones: ocf:heartbeat, then
  /// ocf:pacemaker, then any.
  Result<model::AgentName> complete(const std::string& name) const;

 private:
  Result<agent::AgentInfo> metadata(const model::AgentName& name, const Options* parameters) const;

  std::string program_;
};

}  // namespace mainstay::cli
