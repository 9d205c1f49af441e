// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/agent_command.h"

#include <algorithm>
#include <filesystem>

#include <pugixml.hpp>

#include "core/agent/mainstay_agent_abi.h"
#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/base/saved_state.h"
#include "core/cib/query.h"
#include "core/cib_edit/cib_index.h"
#include "core/hosts/cluster_hosts.h"
#include "core/ipc/json_fields.h"
#include "core/model/operation.h"
#include "core/model/operation_codes.h"

namespace mainstay::cli {
namespace {

agent::ActionInfo declared_action(const Invocation& invocation, const Snapshot& at,
                                  const AgentCommand& command) {
  const pugi::xml_node primitive = cib_edit::find_resource(at.cib, command.resource);
  const auto info = invocation.agents().describe({primitive.attribute("class").value(),
                                                  primitive.attribute("provider").value(),
                                                  primitive.attribute("type").value()});
  for (const agent::ActionInfo& action : info.value_or(agent::AgentInfo{}).actions) {
    if (action.name == command.action) {
      return action;
    }
  }
  return {};
}

Result<HostOutcome> run_on_other_node(const Invocation& invocation, AgentCommand command,
                                      Duration timeout) {
  const Result<Way> way = way_of(invocation);
  if (!way) {
    return way.error();
  }
  const std::string node = std::exchange(command.node, "");
  const RemoteOutcome outcome = do_everywhere(
      {node}, NodeCommand{"agent-command", {encode(command)}},
      {.timeout = std::chrono::ceil<std::chrono::seconds>(timeout) + std::chrono::minutes(5)},
      *way)[0];
  if (outcome.error && outcome.output.empty()) {
    return *outcome.error;
  }
  return HostOutcome{outcome.error ? kFailed : kDone, outcome.output};
}

/// Lifts the guard of the resource's unit while a start runs outside the daemon.
class StartPermit {
 public:
  StartPermit(const Invocation& invocation, const AgentCommand& command) {
    const std::string directory =
        RestartState(std::filesystem::path(invocation.socket).parent_path(), "").start_by_hand;
    const std::string file =
        directory + "/" + command.resource.substr(0, command.resource.find(':'));
    // The directory exists if the node guards a unit.
    if (command.action == "start" && !system_files().exists(file) &&
        system_files().overwrite(file, "")) {
      file_ = file;
    }
  }
  ~StartPermit() {
    if (!file_.empty()) {
      system_files().remove(file_);
    }
  }
  StartPermit(const StartPermit&) = delete;
  StartPermit& operator=(const StartPermit&) = delete;

 private:
  std::string file_;
};

}  // namespace

std::string encode(const AgentCommand& command) {
  Strings arguments;
  for (const auto& [name, value] : command.arguments) {
    arguments.push_back(formatted("{}={}", name, value));
  }
  return to_line(Json{{"resource", command.resource},
                      {"action", command.action},
                      {"arguments", arguments},
                      {"node", command.node}});
}

Result<AgentCommand> decode_agent_command(std::string_view json) {
  return ipc::decode<AgentCommand>(json, "command", [](const Json& read) {
    return AgentCommand{ipc::text(read, "resource"), ipc::text(read, "action"),
                        parse_options(ipc::texts(read, "arguments")).value_or(Options{}),
                        ipc::text(read, "node")};
  });
}

Result<agent::ActionInfo> check_agent_command(const Invocation& invocation, const Snapshot& at,
                                              const AgentCommand& command) {
  // These would change the resource's state behind the cluster's back.
  constexpr auto kReserved = std::to_array<std::string_view>({"notify", "on", "off", "reboot"});
  if (!model::can_recur(command.action) || std::ranges::count(kReserved, command.action) > 0) {
    return fail(Errc::invalid_input,
                formatted("the action '{}' is reserved for the cluster. For debugging, see "
                          "'mainstay resource debug-start --help'",
                          command.action));
  }
  if (!cib::has_resource(at.cib, command.resource)) {
    return fail(Errc::not_found, "unable to find a primitive resource: " + command.resource);
  }
  if (!command.node.empty() && !cib::lists_node(at.cib, command.node)) {
    return fail(Errc::not_found, "the cluster has no node named " + command.node);
  }
  agent::ActionInfo action = declared_action(invocation, at, command);
  for (const auto& [name, value] : command.arguments) {
    if (!action.description.empty() && std::ranges::count(action.arguments, name) == 0) {
      return fail(Errc::invalid_input,
                  formatted("the action {} has no argument '{}'. See 'mainstay resource describe'",
                            command.action, name));
    }
  }
  return action;
}

Result<HostOutcome> run_agent_command(const Invocation& invocation, const Snapshot& at,
                                      const AgentCommand& command,
                                      const agent::ActionInfo& declared) {
  // A command has no default operation that could carry its timeout.
  const Duration timeout =
      declared.description.empty() ? Duration{0} : declared.timeout.value_or(Duration{0});
  const std::string self = cluster_of(at).self.name;
  if (!command.node.empty() && command.node != self) {
    return run_on_other_node(invocation, command, timeout);
  }
  Options meta{{"on_node", self}};
  for (const auto& [name, value] : command.arguments) {
    meta[agent::kArgumentPrefix + name] = value;
  }
  const StartPermit permit(invocation, command);
  const auto answer =
      act_here(invocation, at.cib, command.resource, command.action,
               invocation.has("full") ? AgentOutput::trace : AgentOutput::all, meta, timeout);
  if (!answer) {
    return answer.error();
  }
  if (answer->timed_out || !answer->fault.empty()) {
    return fail(
        Errc::unavailable,
        formatted("the {} action of resource '{}' failed: {}", command.action, command.resource,
                  answer->timed_out ? "the agent timed out" : answer->fault));
  }
  return HostOutcome{
      answer->exit_code == model::kOcfOk ? kDone : kFailed,
      formatted("Operation {} of {} returned {} ({}){}\n", command.action, command.resource,
                answer->exit_code, model::exit_code_text(answer->exit_code),
                answer->reason.empty() ? "" : ": " + answer->reason)};
}

}  // namespace mainstay::cli
