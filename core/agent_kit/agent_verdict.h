// SPDX-License-Identifier: Apache-2.0
// What an agent itself says of parameters before they are configured: its validate-all, in a
// process of its own on this host.
#pragma once

#include <set>
#include <string>

#include "core/agent_kit/verdict.h"
#include "core/cib/document.h"
#include "core/client/invocation.h"
#include "core/fencing/device.h"

namespace mainstay::cli {

/// The agent's complaints about the change as warnings, or as the error. Refused is what the agent
/// calls a wrong configuration: it would be banned from all nodes. With --agent-validation every
/// complaint counts, and scripts are asked, too, many of which complain of what is only not there
/// yet. --force makes warnings of them all; so does an error that was there before the change.
Result<Strings> judged_by_agent(const Invocation& invocation, const cib::Document& cib,
                                const cib::Change& edits, const std::string& id);

/// The complaints that judged_by_agent() would refuse, by the ID of the primitive. Resources with
/// the same agent and parameter names share one agent host.
Options validation_errors(const Invocation& invocation, const cib::Document& cib,
                          std::set<std::string> ids);

/// What the agents of fencing devices say against their parameters, a line for each. Those that
/// have worked with them are not asked: it takes a tenth of a second each.
Strings device_errors(const Invocation& invocation, const cib::Document& cib);

/// One sentence for each fence device that Pacemaker would use for every node and mainstay for
/// none.
Strings devices_without_targets(const Invocation& invocation, const cib::Document& cib);

/// How much of an agent's output reaches stderr.
enum class AgentOutput : std::uint8_t { errors, all, trace };

/// Runs an action of a resource on this host, whatever the cluster makes of it.
Result<conformance::Answer> act_here(const Invocation& invocation, const cib::Document& cib,
                                     const std::string& id, const std::string& action,
                                     AgentOutput output = AgentOutput::errors);

/// Runs a fence device's "monitor", "list" or "status" on this host. The latter two succeed if the
/// device can fence `target`. `meta` adds values of core/agent/fence_meta.h.
Result<conformance::Answer> query_device_here(const fencing::Device& device,
                                              const std::string& action, const std::string& target,
                                              Duration timeout, const Options& meta = {});

}  // namespace mainstay::cli
