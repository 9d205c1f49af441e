// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/gates.h"

#include <algorithm>
#include <utility>

#include "core/api/transport/connections.h"
#include "core/base/saved_state.h"
#include "core/hosts/cluster_hosts.h"

namespace mainstay::cli {
namespace {

using api::HostRequest;
using api::HostResponse;
using report::GateState;

constexpr std::size_t kMaxResponses = 512UL << 20U;  // reports of 32 hosts

Result<std::string> by_tls_program(
    Strings args, const std::string& input = {}, const std::function<void()>& meanwhile = [] {}) {
  args.insert(args.begin(), libexec_program("mainstay-tls"));
  auto process =
      Process::start({.arguments = std::move(args), .input = input, .max_output = kMaxResponses});
  meanwhile();
  Result<ProcessResult> result = process ? Result<ProcessResult>(process->wait()) : process.error();
  if (!result) {
    return result.error();
  }
  const std::string text = last_line(result->errors);
  return result->exit_status == 0
             ? Result<std::string>(std::move(result->output))
             : fail(Errc::internal,
                    text.empty() ? "mainstay-tls failed without an error message" : text);
}

Result<std::vector<HostResponse>> responses_to(
    const std::vector<HostRequest>& requests, const api::HostTimeouts& timeout,
    const std::function<void()>& meanwhile = [] {}) {
  if (requests.empty()) {
    meanwhile();
    return std::vector<HostResponse>();
  }
  const auto answer = by_tls_program(
      {"ask", std::to_string(timeout.connect.count()), std::to_string(timeout.all.count())},
      api::encode(requests), meanwhile);
  auto responses = answer ? api::decode_responses(*answer) : answer.error();
  return !responses || responses->size() == requests.size()
             ? responses
             : fail(Errc::internal,
                    "mainstay-tls did not return one response for each host. Try again, or use "
                    "--via ssh");
}

std::vector<HostRequest> queries_to(const Strings& hosts, const api::KnownHosts& known) {
  const std::string query = encode(NodeCommand{"show-conf"}).value_or("");
  std::vector<HostRequest> requests;
  for (const std::string& host : hosts) {
    requests.push_back(api::request_to(known, host, "/api/v1/hosts/self", query));
    if (requests.back().keys.empty()) {
      requests.back().body.clear();  // No command is sent to a host whose key is unknown.
    }
  }
  return requests;
}

GateState gate_state(const std::string& host, bool answers, bool lets_in) {
  return {host, !answers ? "Offline" : lets_in ? "Online" : "Unable to authenticate"};
}

}  // namespace

Result<std::string> own_key(const char* file) {
  return by_tls_program({"key", file});
}

Status check_certificate(const std::string& pem) {
  const auto checked = by_tls_program({"check"}, pem);
  return checked ? Status(Done{}) : checked.error();
}

std::vector<HostResponse> query_api_servers(const std::vector<HostRequest>& requests,
                                            const api::HostTimeouts& timeout,
                                            const std::function<void()>& meanwhile) {
  auto responses = responses_to(requests, timeout, meanwhile);
  return responses ? std::move(*responses)
                   : std::vector(requests.size(), HostResponse{.error = responses.error()});
}

std::optional<HostFile> known_hosts_file(const Strings& nodes) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  api::KnownHosts members;
  for (const std::string& node : nodes) {
    const Strings keys = known ? api::keys_of(*known, node) : Strings{};
    if (keys.empty()) {
      return std::nullopt;
    }
    for (const std::string& key : keys) {
      members.push_back({node, key, api::address_of(*known, node)});
    }
  }
  return HostFile{"known hosts", RebootState::kKnownHosts, 0600, api::known_hosts_text(members)};
}

void share_known_hosts(const Strings& nodes) {
  const auto file = known_hosts_file(nodes);
  if (!file) {
    return;
  }
  Strings others = nodes;
  std::erase_if(others, is_this_host);
  for (const RemoteOutcome& outcome :
       do_everywhere(others, NodeCommand{"add-known-hosts", {file->content}})) {
    if (outcome.error) {
      print_warning("node '" + outcome.host +
                    "' did not receive the keys of the other nodes. To manage them from there, run "
                    "'mainstay host auth' on that node");
    }
  }
}

int forget_gates(const Strings& hosts, const Strings& cluster) {
  auto known = api::read_known_hosts(RebootState::kKnownHosts);
  if (!known) {
    return print_error(known.error());
  }
  const auto is_gone = [&hosts](const api::KnownHost& each) {
    return std::ranges::contains(hosts, each.name);
  };
  if (std::erase_if(*known, is_gone) == 0) {
    return kDone;
  }
  Strings others = cluster;
  std::erase_if(others, [&known](const std::string& host) {
    return is_this_host(host) || api::keys_of(*known, host).empty();
  });
  const int reported =
      execute({{.announced = {},
                .hosts = others,
                .action = *cluster_file("known hosts", api::known_hosts_text(*known)),
                .failure = "unable to update the list of known hosts on the other nodes"}});
  const Status written = api::write_known_hosts(RebootState::kKnownHosts, *known);
  return written ? reported : print_error(written.error());
}

void warn_of_corosync_key(const std::string& host) {
  print_warning("host '" + host +
                "' still has the corosync key, so it can join the cluster and change anything in "
                "it. If the host is not trusted, remove it from the cluster, then replace the key "
                "with 'mainstay cluster stop --all' and 'mainstay cluster authkey corosync'");
}

Result<std::vector<GateState>> gate_states(const Strings& hosts, const api::HostTimeouts& timeout) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  const auto responses = known ? responses_to(queries_to(hosts, *known), timeout) : known.error();
  if (!responses) {
    return responses.error();
  }
  std::vector<GateState> states;
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const HostResponse& response = (*responses)[i];
    states.push_back(gate_state(hosts[i], !response.key.empty(), response.status == 200));
  }
  return states;
}

std::vector<GateState> gate_states_soon(bool thoroughly) {
  // A host that is off never responds. A hung API server still accepts connections.
  constexpr api::HostTimeouts kHurry{.connect = std::chrono::milliseconds(250),
                                     .all = std::chrono::milliseconds(750)};
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  if (!known || known->empty()) {
    return {};
  }
  if (thoroughly) {
    return gate_states(hosts_of_cluster(), kHurry).value_or({});
  }
  const std::vector<HostRequest> requests = queries_to(hosts_of_cluster(), *known);
  const auto sockets = api::connect_to(requests, kHurry.connect);
  std::vector<GateState> states;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    states.push_back(
        gate_state(requests[i].host, sockets[i].has_value(), !requests[i].keys.empty()));
  }
  return states;
}

}  // namespace mainstay::cli
