// SPDX-License-Identifier: Apache-2.0
// Only root can reach other nodes. mainstay-operations@.service does that for the group haclient,
// which includes the users of the REST API. It accepts the requests below, and
// "TOPIC SUBJECT" for the topics of node_records.h.
#pragma once

#include <optional>

#include "core/client/invocation.h"
#include "core/hosts/verbs.h"
#include "core/operations/findings.h"

namespace mainstay::cli {

inline constexpr const char* kCheckAsText = "check";
inline constexpr const char* kCheckAsJson = "check-json";
inline constexpr const char* kResumeReboot = "resume-reboot";
/// An encoded AgentCommand follows.
inline constexpr const char* kAgentCommand = "agent-command ";

/// The exit status of a check that found only warnings. With errors it is kConfigInvalid.
inline constexpr int kOnlyWarnings = 77;

/// The output of a check and its exit status.
HostOutcome check_outcome(const operations::CheckReport& report, bool as_json);

/// Sends a request. Nothing if the service is not available to this user. Errors: the service's.
std::optional<Result<HostOutcome>> delegate(const char* request);

/// The service: reads one request from the socket on stdin, and applies the ACLs of the user at
/// the other end. A check requires permission to read the whole configuration. A rolling reboot
/// and the command of an agent require permission to fence every node.
int serve_operations(const Invocation& invocation);

}  // namespace mainstay::cli
