// SPDX-License-Identifier: Apache-2.0
// `mainstay host …`, `pcsd …` and `status pcsd`: hosts that manage each other by their gates.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iterator>

#include "core/api/transport/host_key.h"
#include "core/api/transport/invitation.h"
#include "core/api/transport/known_hosts.h"
#include "core/api/transport/tokens.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/text.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/client/cib_file.h"
#include "core/client/hidden_input.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/gates.h"
#include "core/hosts/journals.h"
#include "core/hosts/verbs.h"
#include "core/ipc/command_report.h"

namespace mainstay::cli {
namespace {

using api::HostRequest;
using api::HostResponse;
using api::KnownHosts;

constexpr api::HostTimeouts kAuthTimeout{.all = std::chrono::seconds(25)};  // PAM's 20 and some
constexpr std::size_t kMaxPassword = 4096;
constexpr std::size_t kMaxOrder = 1UL << 20U;

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

Result<std::string> password_for(const Invocation& invocation, const std::string& user) {
  if (invocation.has("p")) {
    return invocation.value_of("p");
  }
  if (invocation.has("password-file")) {
    const std::string path = invocation.value_of("password-file");
    const auto text = read_file(path, kMaxPassword);
    const Result<std::string> password =
        text ? Result<std::string>(first_line(normalized_lines(*text))) : text.error();
    return password && password->empty()
               ? fail(Errc::invalid_input,
                      "the first line of " + path + " is empty. Write the password there")
               : password;
  }
  return read_hidden("Password for " + user);
}

/// Prints the error of each host. True if there is none.
bool all_answer(const std::vector<HostResponse>& responses) {
  bool well = true;
  for (const HostResponse& response : responses) {
    if (response.error) {
      print_error(response.error->context);
      well = false;
    }
  }
  return well;
}

/// "HOST [addr=ADDRESS[:PORT]]…". The requests require the keys that the hosts present now, before
/// anything is sent to them.
Result<std::vector<HostRequest>> with_keys(const Strings& args, const KnownHosts& known,
                                           bool replace) {
  constexpr std::string_view kAddress = "addr=";
  std::vector<HostRequest> requests;
  for (const std::string& word : args) {
    if (!word.starts_with(kAddress) || requests.empty()) {
      requests.push_back(api::request_to(known, word));
      requests.back().keys.resize(replace ? 0 : requests.back().keys.size());
      continue;
    }
    requests.back().address = word.substr(kAddress.size());
    if (const auto endpoint = api::parse_endpoint(requests.back().address); !endpoint) {
      return endpoint.error();
    }
  }
  return requests;
}

/// Each that lets this host manage it is known from now on.
int log_in_everywhere(const std::vector<HostRequest>& requests, KnownHosts known) {
  const std::vector<HostResponse> responses = query_api_servers(requests, kAuthTimeout);
  bool well = all_answer(responses);
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const std::string& host = requests[i].host;
    if (responses[i].status == 200) {
      api::remember(known, {host, responses[i].key, requests[i].address});
      print(host + ": Authorized\n");
    } else if (!responses[i].error) {
      well = false;
      print_error(host + ": " + reason_in(responses[i]));
    }
  }
  const Status written = api::write_known_hosts(RebootState::kKnownHosts, known);
  return written ? (well ? kDone : kFailed) : print_error(written.error());
}

/// By a user's password. What goes to each host, in JSON.
Result<std::string> login_for(const Invocation& invocation) {
  const std::string user = invocation.has("u") ? invocation.value_of("u") : "hacluster";
  const auto password = password_for(invocation, user);
  return password ? Result<std::string>(
                        to_line({{"user", user}, {"password", *password}, {"name", host_name()}}))
                  : password.error();
}

/// Keys that the hosts have shown are those that they must have from now on.
void keep_to(const std::vector<HostResponse>& shown, std::vector<HostRequest>& requests) {
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (requests[i].keys.empty()) {
      print_notice(requests[i].host + ": new key " + api::key_text(shown[i].key));
    }
    requests[i].keys = {shown[i].key};
  }
}

int auth(const Invocation& invocation) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  if (!known) {
    return print_error(known.error());
  }
  const bool is_invited = invocation.has("code");
  const auto invitation = is_invited ? api::parse_invitation(invocation.value_of("code"))
                                     : Result<api::Invitation>(api::Invitation{});
  // An invitation names the key, so the key of an earlier installation is ignored.
  auto command_args =
      invitation ? with_keys(invocation.args.empty() ? hosts_of_cluster() : invocation.args, *known,
                             invocation.has("replace") || is_invited)
                 : invitation.error();
  if (!command_args || (is_invited && (invocation.args.empty() || command_args->size() != 1))) {
    return print_usage_error(command_args ? "--code requires exactly one host name"
                                          : command_args.error().context);
  }
  std::vector<HostRequest>& requests = *command_args;
  const std::vector<HostResponse> shown = query_api_servers(requests, kAuthTimeout);
  if (!all_answer(shown)) {
    return kFailed;
  }
  if (!shown.front().key.starts_with(invitation->key)) {
    return print_error(
        fail(Errc::conflict, "cannot authenticate to '" + requests.front().host +
                                 "': the invitation code was created by a host with a different "
                                 "key, so it was not sent. Check the host name and address, or run "
                                 "'mainstay host invite' on that host again"));
  }
  keep_to(shown, requests);
  const auto login = is_invited ? to_line({{"code", invitation->secret}, {"name", host_name()}})
                                : login_for(invocation);
  if (!login) {
    return print_error(login.error());
  }
  for (HostRequest& request : requests) {
    request.path = "/api/v1/hosts";
    request.body = *login;
  }
  const int code = log_in_everywhere(requests, *known);
  // Only a login on every node entitles the user to make the nodes trust each other.
  const Strings nodes = hosts_of_cluster();
  if (code == kDone && std::ranges::all_of(nodes, [&requests](const std::string& node) {
        return std::ranges::contains(requests, node, &HostRequest::host);
      })) {
    share_known_hosts(nodes);
  }
  return code;
}

int invite(const Invocation& invocation) {
  if (!invocation.args.empty()) {
    return print_usage_error(
        "'host invite' takes no arguments. Run it on the host that you want to manage");
  }
  const auto own = own_key();
  if (!own) {
    return print_error(own.error());
  }
  // The invited host must reach the API server of this one.
  if (!all_answer(query_api_servers({{.host = "localhost", .keys = {*own}}}))) {
    return kFailed;
  }
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  const auto invitation = api::invite(api::kInvitationsPath, *own,
                                      TimePoint(std::chrono::duration_cast<Duration>(now)));
  if (!invitation) {
    return print_error(invitation.error());
  }
  print_notice("Run this command within 15 minutes on the host that will manage this host:");
  print(formatted("mainstay host auth {} --code {}\n", host_name(),
                  api::invitation_code(*invitation)));
  return kDone;
}

int rekey(const Invocation& /*invocation*/) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  const auto old_key = own_key();
  const auto new_key = old_key ? own_key(api::kNextKey) : old_key;
  if (!known || !new_key) {
    return print_error(known ? new_key.error() : known.error());
  }
  Strings hosts = {host_name()};
  for (const api::KnownHost& host : *known) {
    if (!is_this_host(host.name) && host.name != hosts.back()) {
      hosts.push_back(host.name);
    }
  }
  return execute(renew_key(hosts, hosts.front(), *old_key, *new_key));
}

int deauth(const Invocation& invocation) {
  const auto known = api::read_known_hosts(RebootState::kKnownHosts);
  if (!known) {
    return print_error(known.error());
  }
  if (invocation.args.empty() && !invocation.force) {
    return print_usage_error(
        "'host deauth' requires at least one host name, or --force to remove all known hosts");
  }
  Strings hosts = invocation.args;
  for (const std::string& host : hosts) {
    if (api::keys_of(*known, host).empty()) {
      return print_error(fail(Errc::not_found, "'" + host + "' is not a known host"));
    }
  }
  if (hosts.empty()) {
    std::ranges::transform(*known, std::back_inserter(hosts), &api::KnownHost::name);
  }
  for (const std::string& member : hosts_of_cluster()) {
    if (!is_this_host(member) && std::ranges::contains(hosts, member)) {
      warn_of_corosync_key(member);
    }
  }
  return forget_gates(hosts, hosts_of_cluster());
}

constexpr std::size_t kMaxPem = 32UL * 1024;

int show_to_browsers(const Strings& hosts, const Result<std::string>& pem) {
  const Status checked = pem ? check_certificate(*pem) : pem.error();
  return checked ? execute(show_certificate(hosts, *pem)) : print_error(checked.error());
}

/// "CERTIFICATE KEY".
int use_certificate(const Invocation& invocation) {
  if (invocation.args.size() != 2) {
    return print_usage_error("'pcsd certkey' requires a certificate file and a private key file");
  }
  const auto certificate = read_file(invocation.args[0], kMaxPem);
  const auto key = certificate ? read_file(invocation.args[1], kMaxPem) : certificate;
  return show_to_browsers({host_name()},
                          key ? Result<std::string>(*certificate + "\n" + *key) : key);
}

int send_certificate(const Invocation& /*invocation*/) {
  const auto pem = read_file(
      formatted("{}/{}", RebootState::kHostKeyDirectory, api::kBrowsersCertificate), 2 * kMaxPem);
  return show_to_browsers(
      hosts_of_cluster(),
      pem ? pem
          : within("cannot read the web UI certificate (install one with 'mainstay pcsd certkey')",
                   pem.error()));
}

/// For mainstay-session: another host's order on stdin, what became of it on stdout.
/// `host auth` makes two hosts trust each other, but a remote node must not control its cluster.
Status check_ordering_host() {
  const char* const host =
      std::getenv(ipc::kOrderingHostVariable);  // NOLINT(concurrency-mt-unsafe)
  const auto stored = host == nullptr ? Error{} : read_cib_file(RebootState::kCib);
  if (!stored || !std::ranges::contains(cib_edit::remote_node_names(*stored), host)) {
    return Done{};
  }
  return fail(
      Errc::permission_denied,
      formatted("remote node {} is not allowed to manage a cluster node. Run the command on "
                "a cluster node",
                host));
}

int obey(const Invocation& /*invocation*/) {
  if (const Status allowed = check_ordering_host(); !allowed) {
    return print_error(allowed.error());
  }
  const auto text = read_file("-", kMaxOrder);
  const auto action = text ? decode_host_action(*text) : Result<HostAction>(text.error());
  if (!action) {
    return print_error(action.error());
  }
  HostOutcome outcome = do_here(*action);
  outcome.did = audited_action_of(*action);
  print(encode(outcome));
  return kDone;
}

/// pcs's exit code where one is not online.
int gate_status(const Invocation& invocation) {
  constexpr int kSomeAreNot = 2;
  const auto states =
      gate_states(invocation.args.empty() ? hosts_of_cluster() : invocation.args,
                  {.connect = std::chrono::seconds(2), .all = std::chrono::seconds(5)});
  if (!states) {
    return print_error(states.error());
  }
  print(report::gates_text(*states));
  const bool all = std::all_of(states->begin(), states->end(),
                               [](const auto& gate) { return gate.state == "Online"; });
  return all ? kDone : kSomeAreNot;
}

constexpr auto kAuthOptions = std::to_array<OptionSpec>({
    {"-u", "User to authenticate as on the hosts: hacluster (the default) or root"},
    {"-p", "The user's password (default: prompt for it)"},
    {"--password-file",
     "Read the password from the first line of this file; '-' is standard input"},
    {"--code",
     "Authenticate with the invitation code that 'mainstay host invite' printed on the host, "
     "instead of a password"},
    {"--replace",
     "Accept a host key that differs from the known one, for example after a reinstallation",
     OptionSpec::Kind::flag},
});

Result<CommandResult> no_local_login(const Snapshot& /*nothing*/, const CommandArgs& /*asked*/) {
  return fail(Errc::unsupported,
              "'client local-auth' is not supported: members of the haclient group can use the "
              "cluster without logging in, and only root can start and stop nodes");
}

constexpr const char* kAuthText =
    "Authenticate to hosts so that this host can manage them without ssh\n"
    "The command logs in to the API server of each host with a password or an invitation code, and "
    "adds the host's key to the known hosts. Without NODE, it authenticates to all nodes of the "
    "cluster.";

constexpr auto kClusterAuthCommands = command_table({
    with_heading("Authentication", {"auth", kAuthText, "[NODE [addr=ADDRESS[:PORT]]]…",
                                    "mainstay cluster auth -u hacluster", auth, kAuthOptions}),
});

constexpr auto kHostCommands = command_table({
    {"auth", kAuthText, "[NODE [addr=ADDRESS[:PORT]]]…",
     "mainstay host auth node1 node2 -u hacluster\n"
     "mainstay host auth node3 addr=192.0.2.13",
     auth, kAuthOptions},
    {"deauth",
     "Remove hosts from the known hosts\n"
     "These hosts can then no longer manage the nodes of this cluster. Without NODE, the command "
     "removes all known hosts and requires --force.",
     "[NODE]…", "mainstay host deauth node3", deauth},
    {"invite",
     "Print an invitation code that lets another host manage this host\n"
     "The code replaces the password in 'host auth'. It can be used once, within 15 minutes.",
     "", "mainstay host invite", invite},
    {"rekey",
     "Replace this host's key and send the new key to all known hosts\n"
     "All known hosts must be reachable. The old key remains in use until all of them have the new "
     "key.",
     "", "mainstay host rekey", rekey},
    {.names = "order",
     .text = "Run a known host's request from standard input (for mainstay-session)",
     .run = obey,
     .unlisted = true},
    {.names = "journals",
     .text = "Print the journals of all nodes (for mainstay-journals@.service)",
     .run = serve_journals,
     .unlisted = true},
});

constexpr auto kPcsdCommands = command_table({
    {"certkey",
     "Install a TLS certificate for the web UI on this host\n"
     "Browsers then receive this certificate instead of the host's own. Both files must be in PEM "
     "format.",
     "CERTIFICATE-FILE KEY-FILE", "mainstay pcsd certkey cluster.crt cluster.key", use_certificate},
    {"sync-certificates", "Send the certificate installed with 'pcsd certkey' to all nodes", "",
     "mainstay pcsd sync-certificates", send_certificate},
});

constexpr auto kStatusPcsdCommands = command_table({
    {"pcsd",
     "Show whether each node's API server is online and accepts this host\n"
     "Without NODE, the command checks all nodes of the cluster. The exit code is 2 if any of them "
     "is not shown as Online.",
     "[NODE]…",
     "mainstay status pcsd\n"
     "mainstay status pcsd node2",
     gate_status},
});

}  // namespace

CommandList cluster_auth_commands() {
  return kClusterAuthCommands;
}

Command host_command() {
  static const std::vector<Command> all =
      joined({kHostCommands, host_operation_commands(), host_action_commands()});
  return {.names = "host",
          .text = "Authenticate hosts so that they can manage each other without ssh",
          .commands = all};
}

Command pcsd_command() {
  return {.names = "pcsd",
          .text = "Manage the TLS certificate of the web UI",
          .commands = kPcsdCommands};
}

Command client_command() {
  static constexpr std::array kLogin = {kAuthOptions[0], kAuthOptions[1]};
  return {.names = "client",
          .text = "Not supported: local users do not need to log in",
          .args = "local-auth",
          .run = no_local_login,
          .options = kLogin,
          .needs_cib = false,
          .unlisted = true};
}

CommandList status_pcsd_commands() {
  return kStatusPcsdCommands;
}

}  // namespace mainstay::cli
