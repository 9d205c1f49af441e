// SPDX-License-Identifier: Apache-2.0
// Validates parameters before they are configured: runs the agent's validate-all in a separate
// process on this host.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "core/agent_kit/test_host.h"
#include "core/agent_kit/verdict.h"
#include "core/cib/document.h"
#include "core/client/invocation.h"
#include "core/fencing/device.h"

namespace mainstay::cli {

/// Starts the agent host for judged_by_agent() of a new resource. Its start takes longer than the
/// validation, so the command does other work meanwhile. Null if judged_by_agent() needs none.
std::unique_ptr<TestHost> start_validation_host(const Invocation& invocation,
                                                const model::AgentName& agent,
                                                const Options& parameters);

/// The agent's objections to the change, as warnings or as the error. A configuration that the
/// agent reports as wrong is refused, because the resource would be banned from all nodes. With
/// --agent-validation every objection counts, and scripts also run, although many object to things
/// that only do not exist yet. --force turns all of them into warnings, as does an error that
/// existed before the change. The warnings that a plugin logs are also returned.
Result<Strings> judged_by_agent(const Invocation& invocation, const cib::Document& cib,
                                const cib::Change& edits, const std::string& id,
                                TestHost* started = nullptr);

/// The errors for which judged_by_agent() would refuse, by the ID of the primitive. Resources with
/// the same agent and parameter names share one agent host.
Options validation_errors(const Invocation& invocation, const cib::Document& cib,
                          std::set<std::string> ids);

/// One line for each objection of a fence agent to its parameters. Devices that have worked with
/// their parameters are skipped, because each check takes a tenth of a second.
Strings device_errors(const Invocation& invocation, const cib::Document& cib);

/// One sentence for each fence device that Pacemaker would use for every node and mainstay for
/// none.
Strings devices_without_targets(const Invocation& invocation, const cib::Document& cib);

/// How much of an agent's output reaches stderr.
enum class AgentOutput : std::uint8_t { errors, all, trace };

/// Runs an action of a resource on this host, in a turn of the daemon's queue for that resource.
/// The cluster does not record the result. `meta` adds meta attributes, and the timeout is at least
/// `least`.
Result<conformance::Answer> act_here(const Invocation& invocation, const cib::Document& cib,
                                     const std::string& id, const std::string& action,
                                     AgentOutput output = AgentOutput::errors,
                                     const Options& meta = {}, Duration least = {});

/// Runs a fence device's "monitor", "list" or "status" on this host. The latter two succeed if the
/// device can fence `target`. `meta` adds values of core/agent/fence_meta.h.
Result<conformance::Answer> query_device_here(const fencing::Device& device,
                                              const std::string& action, const std::string& target,
                                              Duration timeout, const Options& meta = {});

}  // namespace mainstay::cli
