// SPDX-License-Identifier: Apache-2.0
// The installed agents and their metadata, from mainstay-agent-host.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/agent/agent_info.h"
#include "core/base/process.h"
#include "core/base/result.h"
#include "core/base/words.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

class AgentDescriptions {
 public:
  /// `host_program`: mainstay-agent-host.
  explicit AgentDescriptions(std::string host_program) : program_(std::move(host_program)) {}

  /// Names of all agents, sorted. Fails if the list would be incomplete, unless `wanted` shows that
  /// only scripts matter: it is the beginning of the names that the caller uses, such as "ocf:".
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
  /// Starts the programs of describe() and plugin_for(), so that they run at the same time.
  void look_ahead(const model::AgentName& name, const Options& parameters);
  /// A name without class and provider is looked for among the known ones: ocf:heartbeat, then
  /// ocf:pacemaker, then any.
  Result<model::AgentName> complete(const std::string& name) const;

 private:
  class Started;

  Strings describe_command(const model::AgentName& name, const Options* parameters) const;
  Strings catalog_command(const model::AgentName& name) const;
  /// Takes the result from look_ahead() if that has started the command.
  Result<ProcessResult> run(const Strings& command) const;
  Result<agent::AgentInfo> metadata(const model::AgentName& name, const Options* parameters) const;

  std::string program_;
  std::map<Strings, std::shared_ptr<Started>> started_;
};

}  // namespace mainstay::cli
