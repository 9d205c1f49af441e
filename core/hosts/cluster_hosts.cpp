// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/cluster_hosts.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <optional>

#include "core/api/transport/known_hosts.h"
#include "core/base/files.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/write_file.h"
#include "core/client/cib_access.h"
#include "core/corosync_conf/packaged_conf.h"
#include "core/hosts/gates.h"
#include "core/hosts/remote_hosts.h"
#include "core/hosts/this_host.h"
#include "core/ipc/json_fields.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;

/// The outcome in the form that is common to all hosts.
RemoteOutcome outcome_of(const std::string& node, const HostOutcome& reported) {
  RemoteOutcome outcome;
  outcome.host = node;
  outcome.exit_status = reported.exit_status;
  outcome.output = reported.output;
  outcome.complaints = reported.complaints;
  if (reported.exit_status != 0) {
    const std::string message = last_line(reported.complaints);
    outcome.error = fail(
        Errc::internal,
        node + ": " +
            (message.empty() ? "exit status " + std::to_string(reported.exit_status) : message));
  }
  return outcome;
}

std::string read_reason(const Json& json) {
  return ipc::text(ipc::member(json, "error"), "message");
}

RemoteOutcome outcome_of(const std::string& node, const api::HostResponse& response) {
  RemoteOutcome outcome;
  outcome.host = node;
  if (response.error) {
    outcome.error = response.error;
    return outcome;
  }
  const auto reported = decode_host_outcome(response.body);
  if (response.status != 200 || !reported) {
    outcome.error = fail(Errc::permission_denied, node + ": " + reason_in(response));
    return outcome;
  }
  return outcome_of(node, *reported);
}

Status write_with_directory(const HostFile& file) {
  const Status made =
      system_files().make_durable_directory(std::filesystem::path(file.path).parent_path());
  return made ? write_file(file.path, file.content, file.mode) : made;
}

bool is_first_key(const HostFile& file) {
  return file.label == kFirstSecretLabel || file.label == kFirstNodeKeyLabel;
}

RemoteCommand write_command(const std::string& node, const HostFile& file) {
  RemoteCommand command = remote_file(node, file.path, file.mode, file.content);
  if (is_first_key(file)) {
    command.argv.emplace_back("exclusive");
  }
  return command;
}

Result<Process> begin_here(const HostAction& order) {
  const auto command = command_for(std::get<NodeCommand>(order));
  return command ? Process::start({.arguments = *command, .search_path = true})
                 : Result<Process>(command.error());
}

HostOutcome end_here(Result<Process>& running) {
  if (!running) {
    return {.exit_status = 1, .complaints = running.error().context};
  }
  ProcessResult ended = running->wait();
  return {ended.exit_status, std::move(ended.output), std::move(ended.errors)};
}

/// corosync.conf has the address of a node whose name does not resolve.
bool leads_here(const std::string& name) {
  if (const auto conf = configured_cluster()) {
    for (const corosync_conf::ConfNode& node : conf->nodes) {
      if (node.name == name && !node.address.empty()) {
        return resolves_here(node.address);
      }
    }
  }
  return resolves_here(name);
}

/// corosync does not start with a file that has no settings.
Result<std::string> read_corosync_conf(const std::string& path) {
  auto text = read_file(path, corosync_conf::kMaxCorosyncConf);
  if (text && corosync_conf::is_blank_conf(*text)) {
    return fail(Errc::not_found,
                formatted("{} is empty or has only comments. Copy it from a cluster node, or "
                          "create it with 'mainstay cluster setup'",
                          path));
  }
  return text;
}

}  // namespace

bool is_this_host(const std::string& node) {
  return is_own_address(node) || names_host(node, host_name(), leads_here);
}

Result<std::string> corosync_conf_here() {
  auto text = read_corosync_conf(RebootState::kCorosyncConf);
  if (!text && !is_read_error(text.error())) {
    return fail(Errc::not_found, "cluster is not configured on this node: " + text.error().context);
  }
  return text;
}

Result<corosync_conf::CorosyncConf> configured_cluster() {
  const auto text = corosync_conf_here();
  if (!text) {
    return text.error();
  }
  auto conf = corosync_conf::parse_corosync_conf(*text);
  return conf ? conf : within(RebootState::kCorosyncConf, conf.error());
}

Result<ConfSection> corosync_sections_here() {
  const auto text = corosync_conf_here();
  return text ? ConfSection::parse(*text) : text.error();
}

Result<ConfSection> conf_of(const Invocation& invocation) {
  if (!invocation.has("corosync_conf")) {
    return corosync_sections_here();
  }
  const auto text = read_corosync_conf(invocation.value_of("corosync_conf"));
  return text ? ConfSection::parse(*text) : text.error();
}

std::string configured_cluster_name(const Invocation& invocation) {
  auto conf = conf_of(invocation);
  return conf ? conf->section("totem").value_of("cluster_name") : "";
}

int write_other_conf(const Invocation& invocation, const ConfSection& conf) {
  const Status written = write_file(invocation.value_of("corosync_conf"), conf.text());
  return written ? kDone : print_error(written.error());
}

HostFile corosync_conf_file(std::string text) {
  return {"corosync.conf", RebootState::kCorosyncConf, 0644, std::move(text)};
}

HostFile corosync_conf_file(const ConfSection& conf) {
  return corosync_conf_file(conf.text());
}

Strings names_of(const corosync_conf::CorosyncConf& conf) {
  Strings names;
  for (const corosync_conf::ConfNode& node : conf.nodes) {
    names.push_back(node.name);
  }
  return names;
}

Strings hosts_of_cluster() {
  const auto conf = configured_cluster();
  if (!conf && is_read_error(conf.error())) {
    print_warning(conf.error().context + ". The command applies only to this node");
  }
  const bool is_alone = !conf || conf->nodes.empty() || corosync_conf::is_packaged_example(*conf);
  return is_alone ? Strings{host_name()} : names_of(*conf);
}

Strings those_reached(const Invocation& invocation, Strings hosts) {
  if (invocation.has("skip-offline")) {
    for (const RemoteOutcome& outcome : do_everywhere(hosts, NodeCommand{"show-conf"})) {
      if (outcome.error) {
        print_warning(outcome.error->context +
                      ". Skipping this node (--skip-offline); it remains unchanged");
        std::erase(hosts, outcome.host);
      }
    }
  }
  return hosts;
}

Strings hosts_for(const Invocation& invocation) {
  return those_reached(invocation, hosts_of_cluster());
}

Result<std::string> new_cluster_uuid() {
  auto uuid = read_file("/proc/sys/kernel/random/uuid", 64);
  if (uuid) {
    std::erase_if(*uuid, [](char each) { return each == '-' || each == '\n'; });
  }
  return uuid;
}

std::string reason_in(const api::HostResponse& response) {
  return ipc::decode(response.body, "response", read_reason)
      .value_or("the response is not from a mainstay API server (mainstay-gate)");
}

Result<Way> way_of(const Invocation& invocation) {
  const std::string message = invocation.value_of("via");
  if (message.empty()) {
    return Way::automatic;
  }
  return message == "api" || message == "gate" ? Result<Way>(Way::gate)
         : message == "ssh"
             ? Result<Way>(Way::ssh)
             : fail(Errc::invalid_input, "--via must be 'api' or 'ssh', not '" + message + "'");
}

HostOutcome do_here(const HostAction& action) {
  if (const auto* const file = std::get_if<HostFile>(&action)) {
    // orders.sh also sets the owner of a key.
    if (file->label.starts_with("booth/") || file->label == kClusterSecretLabel ||
        is_first_key(*file)) {
      const RemoteCommand command = write_command("", *file);
      Result<Process> writing =
          Process::start({.arguments = command.argv, .search_path = true, .input = command.input});
      return end_here(writing);
    }
    const Status written = write_with_directory(*file);
    return {.exit_status = written ? 0 : 1, .complaints = written ? "" : written.error().context};
  }
  Result<Process> running = begin_here(action);
  return end_here(running);
}

namespace {

RemoteCommand over_ssh(const std::string& node, const HostAction& action) {
  if (const auto* const file = std::get_if<HostFile>(&action)) {
    return write_command(node, *file);
  }
  return {node, command_for(std::get<NodeCommand>(action)).value_or({"false"}), ""};
}

/// The requests for the nodes whose host key is known.
std::vector<api::HostRequest> requests_to_gates(const Strings& nodes, const HostAction& action,
                                                Way way) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  const auto body = encode(action);
  std::vector<api::HostRequest> requests;
  for (const std::string& node : nodes) {
    if (way != Way::ssh && body && known && !api::keys_of(*known, node).empty() &&
        !is_this_host(node)) {
      requests.push_back(api::request_to(*known, node, "/api/v1/hosts/self", *body));
    }
  }
  return requests;
}

std::vector<RemoteOutcome> by_gates(const std::vector<api::HostRequest>& requests,
                                    const RemoteOptions& options,
                                    const std::function<void()>& meanwhile) {
  const std::vector<api::HostResponse> responses = query_api_servers(
      requests,
      {.connect = std::min<Duration>(options.connect_timeout, api::HostTimeouts{}.connect),
       .all = options.timeout},
      meanwhile);
  std::vector<RemoteOutcome> outcomes;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    outcomes.push_back(outcome_of(requests[i].host, responses[i]));
  }
  return outcomes;
}

/// The error of ssh does not mention the alternative, the API server.
void explain_ssh(RemoteOutcome& outcome) {
  constexpr int kFailureOfSsh = 255;
  if (outcome.exit_status == kFailureOfSsh && outcome.error) {
    outcome.error->context +=
        ". To use the node's API server instead of ssh, run: mainstay host auth " + outcome.host;
  }
}

}  // namespace

std::vector<RemoteOutcome> do_everywhere(const Strings& nodes, const HostAction& action,
                                         const RemoteOptions& options, Way way) {
  const std::vector<api::HostRequest> requests = requests_to_gates(nodes, action, way);
  std::vector<RemoteCommand> commands;
  for (const std::string& node : nodes) {
    const bool by_gate = std::any_of(requests.begin(), requests.end(),
                                     [&](const auto& request) { return request.host == node; });
    if (!by_gate && !is_this_host(node) && way != Way::gate) {
      commands.push_back(over_ssh(node, action));
    }
  }
  // This host's own is begun first: it may take as long as the others'.
  std::optional<Result<Process>> here;
  if (!std::holds_alternative<HostFile>(action) &&
      std::any_of(nodes.begin(), nodes.end(), is_this_host)) {
    here = begin_here(action);
  }
  std::vector<RemoteOutcome> outcomes;
  const auto by_ssh = [&] {
    outcomes = run_remote(commands, options);
    std::for_each(outcomes.begin(), outcomes.end(), explain_ssh);
  };
  for (RemoteOutcome& outcome : by_gates(requests, options, by_ssh)) {
    outcomes.push_back(std::move(outcome));
  }
  std::vector<RemoteOutcome> ordered;
  for (const std::string& node : nodes) {
    const auto found = std::find_if(outcomes.begin(), outcomes.end(),
                                    [&](const auto& outcome) { return outcome.host == node; });
    if (found != outcomes.end()) {
      ordered.push_back(*found);
    } else if (!is_this_host(node)) {
      ordered.emplace_back().error =
          fail(Errc::not_found, formatted("{0}: this host is not authenticated to the node's API "
                                          "server. Run 'mainstay host auth {0}' first",
                                          node));
    } else {
      ordered.push_back(outcome_of(node, here ? end_here(*here) : do_here(action)));
      here.reset();
    }
    ordered.back().host = node;
  }
  return ordered;
}

bool all_well(const std::vector<RemoteOutcome>& outcomes, const std::string& what) {
  bool well = true;
  for (const RemoteOutcome& outcome : outcomes) {
    if (outcome.error) {
      print_error(what + ": " + outcome.error->context);
      well = false;
    }
  }
  return well;
}

int execute(const Procedure& procedure, Way way) {
  for (const HostStep& step : procedure) {
    for (const std::string& line : step.announced) {
      print_notice(line);
    }
    const auto outcomes = do_everywhere(step.hosts, step.action, {}, way);
    for (const RemoteOutcome& outcome : outcomes) {
      if (!outcome.error && !step.done.empty()) {
        print_notice(outcome.host + ": " + step.done);
      }
    }
    if (!all_well(outcomes, step.failure) && !step.may_fail) {
      return kFailed;
    }
  }
  return kDone;
}

}  // namespace mainstay::cli
