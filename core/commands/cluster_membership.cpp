// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster node add` and `cluster node remove`.
#include <algorithm>
#include <iterator>
#include <map>
#include <optional>

#include "core/api/transport/known_hosts.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/nodes.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/commands/groups.h"
#include "core/commands/new_hosts.h"
#include "core/corosync_conf/conf_device.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/hosts/booth.h"
#include "core/hosts/confirmation.h"
#include "core/hosts/gates.h"
#include "core/hosts/quorum_device.h"
#include "core/hosts/remote_hosts.h"
#include "core/hosts/sbd.h"
#include "core/hosts/secrets.h"
#include "core/procedures/preflight.h"
#include "core/report/config/node_references.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfNode;
using corosync_conf::ConfSection;
using corosync_conf::CorosyncConf;

/// The remote nodes whose hosts this node knows.
Strings known_remote_nodes(const Invocation& invocation) {
  const auto snapshot = CibAccess(invocation.socket, "").load_now();
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  Strings nodes = snapshot ? cib_edit::remote_node_names(snapshot->cib) : Strings();
  std::erase_if(nodes, [&](const std::string& node) { return api::keys_of(known, node).empty(); });
  return nodes;
}

/// The addresses given for the node, or the one that its name has, of the kind that the others use.
Result<Strings> addresses_of(const Invocation& invocation, const ConfNode& node,
                             const Strings& given, CorosyncConf cluster) {
  Strings addresses;
  for (const std::string& word : given) {
    const auto option = split_option(word);
    if (!option || option->first != "addr" || option->second.empty()) {
      return fail(
          Errc::invalid_input,
          "'" + word +
              "' is not of the form addr=ADDRESS. 'cluster node add' adds one node at a time");
    }
    addresses.push_back(option->second);
  }
  if (addresses.empty()) {
    cluster.nodes.push_back(node);
    if (const Status found = resolve_addresses(invocation, cluster, true); !found) {
      return found.error();
    }
    addresses.push_back(cluster.nodes.back().address);
  }
  return addresses;
}

/// Where there is a quorum device, the new host needs what the others have for it.
Status add_device_files(std::vector<HostFile>& files, Afterwards& then,
                        const ConfSection& corosync_conf) {
  if (quorum_device(corosync_conf).model.empty()) {
    return Done{};
  }
  const auto shown = run_captured({"cat", kQdeviceServerFile, kQdeviceKeyFile});
  const std::size_t line = shown ? shown->output.find('\n') : std::string::npos;
  if (!shown || shown->exit_status != 0 || line == std::string::npos) {
    return fail(Errc::not_found,
                "cannot add the node: the quorum device certificates that it needs are missing on "
                "this node. Run 'mainstay quorum device remove' and 'mainstay quorum device add' "
                "to create them");
  }
  std::string key = shown->output.substr(line + 1);
  std::erase(key, '\n');
  for (const HostFile& file : device_files(shown->output.substr(0, line), key)) {
    files.push_back(file);
  }
  then.first = NodeCommand{"qdevice-use-files"};
  return Done{};
}

/// Takes "device=" and "watchdog=" out of the words: where this host has sbd, the new one needs it.
Result<Procedure> take_sbd_steps(const std::string& host, Strings& args) {
  const auto own = std::stable_partition(args.begin(), args.end(), [](const std::string& word) {
    return !word.starts_with("device=") && !word.starts_with("watchdog=");
  });
  Strings of_sbd(own, args.end());
  args.erase(own, args.end());
  const auto enabled = run_captured({"systemctl", "is-enabled", "--quiet", "sbd"});
  if (!enabled || enabled->exit_status != 0) {
    return of_sbd.empty() ? Result<Procedure>(Procedure{})
                          : fail(Errc::invalid_input,
                                 "cannot use device= or watchdog=: this cluster does not use sbd. "
                                 "Add the node without them");
  }
  return join_sbd(host, do_here(NodeCommand{"show-sbd-settings"}).output, of_sbd);
}

/// The first node reloads corosync.conf for all and edits the CIB. On a stopped node both steps
/// do nothing, so the nodes that run the cluster come first.
Strings running_first(Strings nodes) {
  Strings stopped;
  for (const auto& outcome : do_everywhere(nodes, NodeCommand{"check-stopped"})) {
    if (!outcome.error) {
      stopped.push_back(outcome.host);
    }
  }
  std::stable_partition(nodes.begin(), nodes.end(), [&stopped](const std::string& node) {
    return !std::ranges::contains(stopped, node);
  });
  return nodes;
}

/// Only a running cluster can report where resources are active.
Status check_removal(const Invocation& invocation, const Strings& nodes) {
  const auto snapshot = CibAccess(invocation.socket, "").load_now();
  if (!snapshot || invocation.force) {
    return Done{};
  }
  for (const std::string& node : nodes) {
    if (Status safe = cib_edit::check_node_removal(snapshot->cib, node, snapshot->now); !safe) {
      return safe;
    }
  }
  return Done{};
}

void warn_of_references(const Invocation& invocation, const Strings& nodes) {
  const auto snapshot = CibAccess(invocation.socket, "").load_now();
  if (!snapshot) {
    return;
  }
  for (const std::string& node : nodes) {
    if (const auto warning = report::node_references_warning(snapshot->cib, node)) {
      print_warning(*warning);
    }
  }
}

void warn_if_unfenceable(const Invocation& invocation, const std::string& node) {
  const auto snapshot = CibAccess(invocation.socket, "").load_now();
  if (const auto warning =
          snapshot ? report::new_node_warning(snapshot->cib, node, snapshot->now) : std::nullopt) {
    print_warning(*warning);
  }
}

/// The contents by the labels of cluster_file(). A resource that lacks one fails on the new node.
std::map<std::string, Result<std::string>> files_of_resources() {
  constexpr std::size_t kMaxSize = 65'536;
  std::map<std::string, Result<std::string>> files;
  for (const auto& [resource, parameter] : known_secrets()) {
    for (const std::string& name : {parameter, parameter + kSecretDigestEnding}) {
      files.emplace(formatted("secrets/{}/{}", resource, name),
                    read_file(secret_path(resource, name), kMaxSize));
    }
  }
  for (const std::string& name : system_files().list(kBoothDirectory).value_or({})) {
    if (name.ends_with(".conf") || name.ends_with(".key")) {
      files.emplace("booth/" + name, read_file(kBoothDirectory + name, kMaxSize));
    }
  }
  if (auto sites = read_file(RebootState::kRecoverySites, kMaxSize);
      sites || is_read_error(sites.error())) {
    files.emplace("disaster-recovery config", std::move(sites));
  }
  return files;
}

/// The files that a new node receives from this one.
Result<std::vector<HostFile>> files_for_new_node() {
  auto key = read_file(corosync_conf::kAuthkeyPath, kMaxKeySize);
  if (!key) {
    return key.error();
  }
  std::vector<HostFile> files = {corosync_key_file(std::move(*key))};
  const auto secret = cluster_secret_here();
  if (secret) {
    files.push_back(*secret);
  } else if (is_read_error(secret.error())) {
    return secret.error();
  }
  for (auto& [label, content] : files_of_resources()) {
    if (auto file = content ? cluster_file(label, std::move(*content)) : content.error()) {
      files.push_back(std::move(*file));
    } else {
      print_warning(
          formatted("the new node does not receive '{}': {}", label, file.error().context));
    }
  }
  return files;
}

int add_node(const Invocation& invocation) {
  const std::string name = invocation.args.empty() ? "" : invocation.args.front();
  Strings given(invocation.args.begin() + (invocation.args.empty() ? 0 : 1), invocation.args.end());
  RecordedProcedure recorded(invocation, {"cluster", "node", "add", name}, given);
  auto changed = corosync_sections_here();
  const auto conf = configured_cluster();
  if (!changed || !conf) {
    return print_error(changed ? conf.error() : changed.error());
  }
  if (name.empty()) {
    return print_usage_error("'cluster node add' requires a node name");
  }
  const auto sbd = take_sbd_steps(name, given);
  if (!sbd) {
    return print_error(sbd.error());
  }
  Strings members = names_of(*conf);
  const bool was_added = recorded.earlier() && std::erase(members, name) > 0;
  if (!was_added) {
    const auto addresses =
        addresses_of(invocation, {.id = 0, .name = name, .address = {}}, given, *conf);
    const Status added =
        addresses ? corosync_conf::add_node(*changed, name, *addresses) : addresses.error();
    if (!added) {
      return print_error(added.error());
    }
  }
  auto files = files_for_new_node();
  if (!files) {
    return print_error(files.error());
  }
  if (!are_free({name}, recorded, invocation.force, Way::automatic)) {
    return kFailed;
  }
  Afterwards then = afterwards_of(invocation);
  const Status can_join = check_release_of_new_node(name);
  if (const Status ready = can_join ? add_device_files(*files, then, *changed) : can_join; !ready) {
    return print_error(ready.error());
  }
  const Strings others = running_first(those_reached(invocation, members));
  Strings changed_hosts = others;
  changed_hosts.push_back(name);
  then.before_start = *sbd;
  then.when_configured = {end_of_procedure(others)};
  members.push_back(name);
  std::ranges::copy(known_remote_nodes(invocation), std::back_inserter(members));
  const auto known = known_hosts_file(members);
  if (known) {
    files->push_back(*known);
  }
  Procedure procedure = cli::add_node(name, others, *files, corosync_conf_file(*changed), then);
  if (known) {
    procedure.insert(
        procedure.begin(),
        {.announced = {},
         .hosts = others,
         .action = *known,
         .failure = "unable to update the known hosts for the new node '" + name + "'"});
  }
  const int code = recorded.begin(others, {where_files_are_writable(changed_hosts)})
                       ? execute_and_keep_known_hosts(procedure, Way::automatic)
                       : kFailed;
  if (code == kDone) {
    warn_if_unfenceable(invocation, name);
  }
  return code;
}

int remove_nodes(const Invocation& invocation) {
  const Strings& nodes = invocation.args;
  Strings subject = {"cluster", "node", "remove"};
  subject.insert(subject.end(), nodes.begin(), nodes.end());
  RecordedProcedure recorded(invocation, subject);
  auto changed = corosync_sections_here();
  if (!changed) {
    return print_error(changed.error());
  }
  if (nodes.empty()) {
    return print_usage_error("'cluster node remove' requires at least one node name");
  }
  if (std::any_of(nodes.begin(), nodes.end(), is_this_host)) {
    return print_error(fail(
        Errc::unsupported,
        "cannot remove the local node. Run the command on a node that remains in the cluster"));
  }
  const bool were_removed =
      recorded.earlier() && std::ranges::count(hosts_of_cluster(), nodes.front()) == 0;
  const Strings listed = were_removed ? Strings() : nodes;
  if (const Status removed = corosync_conf::remove_nodes(*changed, listed); !removed) {
    return print_error(removed.error());
  }
  const auto rest = corosync_conf::parse_corosync_conf(changed->text());
  if (!rest) {
    return print_error(rest.error());
  }
  if (const Status safe = check_removal(invocation, listed); !safe) {
    return print_error(safe.error());
  }
  if (!were_removed && !confirm_quorum_loss(invocation, nodes)) {
    return kFailed;
  }
  const Strings others = running_first(those_reached(invocation, names_of(*rest)));
  const bool may_be_away = invocation.force || invocation.has("skip-offline");
  Strings changed_hosts = may_be_away ? Strings() : listed;
  changed_hosts.insert(changed_hosts.end(), others.begin(), others.end());
  Procedure procedure = cli::remove_nodes(nodes, others, corosync_conf_file(*changed), may_be_away);
  if (were_removed) {
    procedure.erase(procedure.begin());  // The hosts may no longer accept commands of this cluster.
  }
  const int code = recorded.begin(others, {where_files_are_writable(changed_hosts)})
                       ? execute(procedure)
                       : kFailed;
  if (code == kDone) {
    warn_of_references(invocation, nodes);
  }
  if (code == kDone && may_be_away) {
    print_warning(
        "a removed node that was unreachable still has the corosync key, so it can join the "
        "cluster and change anything in it. If the node is not trusted, replace the key with "
        "'mainstay cluster stop --all' and 'mainstay cluster authkey corosync'");
  }
  return code == kDone && forget_gates(nodes, others) == kDone ? execute({end_of_procedure(others)})
                                                               : kFailed;
}

constexpr auto kAddOptions = std::to_array<OptionSpec>({
    {"--start", "Start the cluster on the new node", OptionSpec::Kind::flag},
    {"--enable", "Start the cluster on the new node at boot", OptionSpec::Kind::flag},
    kNoWatchdogValidation,
    kSkipOffline,
});

constexpr std::array kRemoveOptions = {kSkipOffline, kYes};

constexpr auto kClusterMembershipCommands = command_table({
    {.names = "add",
     .text = "Add a node to the cluster\n"
             "Give one addr= for each corosync link. device= and watchdog= apply only if the "
             "cluster uses sbd.",
     .args = "NODE [addr=ADDRESS]… [device=PATH]… [watchdog=PATH]",
     .example = "mainstay cluster node add node3 --start --enable\n"
                "mainstay cluster node add node3 addr=192.0.2.13",
     .run = add_node,
     .options = kAddOptions,
     .can_wait = true},
    {"remove,delete",
     "Stop the cluster on nodes and remove them from the cluster\n"
     "Run the command on a node that remains in the cluster. The removed nodes lose their cluster "
     "configuration. Fence devices, fencing levels and constraints that refer to them are kept, "
     "and a warning lists them.",
     "NODE [NODE]…", "mainstay cluster node remove node3", remove_nodes, kRemoveOptions},
});

}  // namespace

CommandList cluster_membership_commands() {
  return kClusterMembershipCommands;
}

}  // namespace mainstay::cli
