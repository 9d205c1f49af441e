// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/delegation.h"

#include <pwd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/client/acting_user.h"
#include "core/hosts/root_service.h"
#include "core/procedures/agent_command.h"
#include "core/procedures/node_records.h"
#include "core/procedures/preflight.h"
#include "core/procedures/resource_inspection.h"
#include "core/procedures/rolling_reboot.h"

namespace mainstay::cli {
namespace {

constexpr const char* kOperationsSocket = "/run/mainstay-gate/operations.sock";
constexpr std::size_t kMaxOperationRequest = 1024;
constexpr int kExitDenied = 13;

Result<cib::User> requesting_user() {
  ucred peer{};
  socklen_t size = sizeof peer;
  const passwd* const entry = ::getsockopt(STDIN_FILENO, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0
                                  ? ::getpwuid(peer.uid)  // NOLINT(concurrency-mt-unsafe)
                                  : nullptr;
  if (entry == nullptr) {
    return fail(Errc::permission_denied,
                "cannot identify the user of this request. Run the command as root");
  }
  return acting_user(entry->pw_name);
}

/// An undeclared action may do anything, so it remains with root.
Result<HostOutcome> perform_agent_command(const Invocation& invocation, const Snapshot& at,
                                          std::string_view json) {
  const auto command = decode_agent_command(json);
  const auto declared = command ? check_agent_command(invocation, at, *command) : command.error();
  if (declared && declared->description.empty()) {
    return fail(Errc::permission_denied,
                "the agent does not declare this action as a command. Run it on a node, as root");
  }
  return declared ? run_agent_command(invocation, at, *command, *declared) : declared.error();
}

Result<HostOutcome> perform_request(const Invocation& invocation, const std::string& request) {
  const auto user = requesting_user();
  const auto at = user ? running_or_stored_cib(invocation) : user.error();
  if (!at) {
    return at.error();
  }
  if (request == kCheckAsText || request == kCheckAsJson) {
    const Status allowed = may_read_everything(at->cib, *user);
    const auto report = allowed ? check_nodes(invocation, {}, Way::automatic) : allowed.error();
    return report ? Result<HostOutcome>(check_outcome(*report, request == kCheckAsJson))
                  : report.error();
  }
  std::string_view subject = request;
  if (const std::string topic(take_until(subject, ' ')); is_node_record(topic)) {
    auto json = node_record(invocation, *at, *user, topic, std::string(subject));
    return json ? Result<HostOutcome>(HostOutcome{kDone, std::move(*json)}) : json.error();
  }
  if (request != kResumeReboot && !request.starts_with(kAgentCommand)) {
    return fail(Errc::invalid_input,
                "unknown request to mainstay-operations. Run the command as root");
  }
  for (const std::string& node : cib_edit::cluster_node_names(at->cib)) {
    if (const Status allowed = cib::may_fence(at->cib, node, *user); !allowed) {
      return allowed.error();
    }
  }
  if (request.starts_with(kAgentCommand)) {
    return perform_agent_command(invocation, *at, subject);
  }
  const Status started = continue_in_background(host_name(), Way::automatic);
  return started ? Result<HostOutcome>(HostOutcome{}) : started.error();
}

}  // namespace

HostOutcome check_outcome(const operations::CheckReport& report, bool as_json) {
  return {report.count(operations::Severity::error) > 0      ? kConfigInvalid
          : report.count(operations::Severity::warning) == 0 ? kDone
                                                             : kOnlyWarnings,
          as_json ? check_json(report) : check_text(report)};
}

std::optional<Result<HostOutcome>> delegate(const char* request) {
  const auto answer =
      query_root_service(kOperationsSocket, request, std::chrono::minutes(5), kMaxProcessOutput);
  if (!answer) {
    return std::nullopt;
  }
  auto outcome = decode_host_outcome(*answer);
  if (outcome && !outcome->complaints.empty()) {
    return fail(outcome->exit_status == kExitDenied ? Errc::permission_denied : Errc::unavailable,
                outcome->complaints);
  }
  return outcome;
}

int serve_operations(const Invocation& invocation) {
  const auto request = read_file("-", kMaxOperationRequest);
  const auto outcome = request ? perform_request(invocation, *request) : request.error();
  const bool is_denied = !outcome && outcome.error().code == Errc::permission_denied;
  print(encode(outcome
                   ? *outcome
                   : HostOutcome{is_denied ? kExitDenied : kFailed, "", outcome.error().context}));
  return kDone;
}

}  // namespace mainstay::cli
