// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster setup`, `cluster node add|remove`: what writes corosync.conf.
#include <unistd.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>

#include "core/api/transport/known_hosts.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/initial_cib.h"
#include "core/cib_edit/nodes.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/cib_store/cib_store.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/corosync_conf/conf_device.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_options.h"
#include "core/corosync_conf/packaged_conf.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/confirmation.h"
#include "core/hosts/gates.h"
#include "core/hosts/quorum_device.h"
#include "core/hosts/remote_hosts.h"
#include "core/hosts/sbd.h"
#include "core/procedures/preflight.h"
#include "core/report/config/node_references.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfNode;
using corosync_conf::ConfSection;
using corosync_conf::CorosyncConf;

constexpr std::size_t kMaxKeySize = 4096;  // bytes; corosync's own have 128 or 256

HostFile key_file(std::string key) {
  return {"corosync authkey", corosync_conf::kAuthkeyPath, 0400, std::move(key)};
}

/// Automation for pcs reads ring0_addr as the node's name, because pcs writes the name there. The
/// name is safe only if every node resolves it to this one address.
bool can_stand_for_address(const ConfNode& node, const Strings& members, Way way) {
  return std::ranges::all_of(
      do_everywhere(members, NodeCommand{"resolve", {node.name}}, {}, way),
      [&](const RemoteOutcome& outcome) { return outcome.output == node.address + "\n"; });
}

Status resolve(const Invocation& invocation, CorosyncConf& conf, bool force) {
  const std::vector<ConfNode> given = conf.nodes;
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  for (ConfNode& node : conf.nodes) {
    const auto gate = api::parse_endpoint(api::address_of(known, node.name));
    node.address = node.address.empty() && gate ? gate->host : node.address;
  }
  if (Status found = corosync_conf::find_addresses(conf, force); !found) {
    return found;
  }
  const bool prefers_names =
      invocation.is_pcs && !invocation.has("local") && !invocation.has("corosync_conf");
  const Way way = way_of(invocation).value_or(Way::automatic);
  for (std::size_t i = 0; i < given.size(); ++i) {
    if (given[i].address.empty()) {
      if (prefers_names && can_stand_for_address(conf.nodes[i], names_of(conf), way)) {
        conf.nodes[i].address = conf.nodes[i].name;
      }
      print_notice("No addresses specified for host '" + given[i].name + "', using '" +
                   conf.nodes[i].address + "'");
    }
  }
  return Done{};
}

/// Takes all but the first address of each node out of the words: those of link 1, link 2, …
std::vector<Strings> take_more_links(Strings& args) {
  std::vector<Strings> links;
  Strings first;
  std::size_t link = 0;
  std::string node;
  for (const std::string& word : args) {
    if (!word.starts_with("addr=")) {
      node = word;
      link = 0;
    } else if (++link > 1) {
      links.resize(std::max(links.size(), link - 1));
      links[link - 2].push_back(node + word.substr(word.find('=')));
      continue;
    }
    first.push_back(word);
  }
  args = std::move(first);
  return links;
}

/// "knet [NAME=VALUE]…".
Status put_transport(ConfSection& conf, const Strings& args) {
  const std::string transport = args.empty() ? "" : args.front();
  if (transport != "knet" && transport != "udp" && transport != "udpu") {
    return fail(Errc::invalid_input,
                "'" + transport + "' is not a valid transport. Use 'knet', 'udp' or 'udpu'");
  }
  ConfSection& totem = conf.section("totem");
  totem.set("transport", transport);
  if (transport != "knet") {
    totem.set("crypto_cipher", "");
    totem.set("crypto_hash", "");
  }
  return put_options(conf, "transport", {args.begin() + 1, args.end()});
}

/// "[linknumber=N] NAME=VALUE…"; without a number they are for `next`.
Status put_link(ConfSection& conf, int next, const Strings& args) {
  constexpr std::string_view kNumber = "linknumber=";
  std::string link = std::to_string(next);
  Strings options = {"options"};
  for (const std::string& word : args) {
    if (word.starts_with(kNumber)) {
      link = word.substr(kNumber.size());
    } else {
      options.push_back(word);
    }
  }
  return update_link(conf, link, options);
}

/// The arguments after the nodes: further links, "transport knet … link … totem …".
Status put_requested_options(ConfSection& conf, const std::vector<Strings>& more_links,
                             const std::vector<corosync_conf::KeywordArgs>& parts) {
  for (const Strings& link : more_links) {
    if (Status added = add_link(conf, link); !added) {
      return added;
    }
  }
  int next_link = 0;
  for (auto part = parts.begin() + 1; part != parts.end(); ++part) {
    Status put = part->keyword == "transport" ? put_transport(conf, part->args)
                 : part->keyword == "link"    ? put_link(conf, next_link++, part->args)
                                              : put_options(conf, part->keyword, part->args);
    if (!put) {
      return put;
    }
  }
  return Done{};
}

Result<CorosyncConf> requested_cluster(const Invocation& invocation, Strings args) {
  CorosyncConf conf;
  conf.cluster_name = invocation.value_of("name");
  if (conf.cluster_name.empty() && !args.empty()) {
    conf.cluster_name = args[0];
    args.erase(args.begin());
  }
  if (conf.cluster_name.empty() || args.empty()) {
    return fail(Errc::invalid_input,
                "'cluster setup' requires a cluster name and at least one node");
  }
  auto nodes = corosync_conf::parse_node_arguments(args);
  if (!nodes) {
    return nodes.error();
  }
  conf.nodes = *nodes;
  if (const Status resolved = resolve(invocation, conf, invocation.force); !resolved) {
    return resolved.error();
  }
  return conf;
}

/// Whether the file exists and is not the package's example. An invalid file counts as a cluster's.
bool is_of_a_cluster(const std::string& corosync_conf) {
  if (corosync_conf.find_first_not_of(" \t\r\n") == std::string::npos) {
    return false;
  }
  const Result<CorosyncConf> conf = corosync_conf::parse_corosync_conf(corosync_conf);
  return !conf || !corosync_conf::is_packaged_example(*conf);
}

/// The hosts that are in a cluster. None after errors, which are printed.
std::optional<Strings> busy_hosts(const Strings& nodes, Way way) {
  const auto outcomes = do_everywhere(nodes, NodeCommand{"show-conf"}, {}, way);
  if (!all_well(outcomes, "unable to communicate")) {
    return std::nullopt;
  }
  Strings busy;
  for (const auto& outcome : outcomes) {
    if (is_of_a_cluster(outcome.output)) {
      busy.push_back(outcome.host);
    }
  }
  return busy;
}

/// Prints the reason and returns false if they are in a cluster and --force was not given.
bool are_free(const Strings& nodes, bool force, Way way) {
  const auto busy = busy_hosts(nodes, way);
  if (!busy) {
    return false;
  }
  for (const std::string& host : *busy) {
    print_notice(
        (force ? "Warning: " : "Error: ") + host +
        ": The host seems to be in a cluster already as cluster configuration files have been "
        "found on the host" +
        (force ? "" : ", use --force to override"));
  }
  if (!busy->empty() && !force) {
    print_notice(
        "Error: Some nodes are already in a cluster. Enforcing this will destroy existing cluster "
        "on those nodes. You should remove the nodes from their clusters instead to keep the "
        "clusters working properly, use --force to override");
  }
  return busy->empty() || force;
}

/// Runs a procedure that may replace the known hosts with the cluster's. This host keeps the others
/// that it has authenticated, such as future remote nodes, but not the nodes of its former cluster.
int execute_and_keep_known_hosts(const Procedure& procedure, Way way) {
  const auto before = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  const auto former = configured_cluster();
  const Strings former_nodes = former ? names_of(*former) : Strings();
  const int code = execute(procedure, way);
  const auto after = api::read_known_hosts(RebootState::kKnownHosts).value_or(before);
  api::KnownHosts kept = after;
  std::set<std::string> reported;  // A host has two entries while its key is being replaced.
  for (const api::KnownHost& host : before) {
    if (!api::keys_of(after, host.name).empty()) {
      continue;
    }
    if (std::ranges::count(former_nodes, host.name) == 0) {
      kept.push_back(host);
    } else if (reported.insert(host.name).second) {
      print_notice(
          formatted("Host '{0}' is not a node of this cluster and was removed from the known "
                    "hosts. To restore it, run: mainstay host auth {0}{1}",
                    host.name, host.address.empty() ? "" : " addr=" + host.address));
    }
  }
  const Status written =
      kept.size() == after.size() ? Done{} : api::write_known_hosts(RebootState::kKnownHosts, kept);
  return written ? code : print_error(written.error());
}

/// The remote nodes whose hosts this node knows.
Strings known_remote_nodes(const Invocation& invocation) {
  const auto snapshot = CibAccess(invocation.socket, "").load_now();
  const auto known = api::read_known_hosts(RebootState::kKnownHosts).value_or({});
  Strings nodes = snapshot ? cib_edit::remote_node_names(snapshot->cib) : Strings();
  std::erase_if(nodes, [&](const std::string& node) { return api::keys_of(known, node).empty(); });
  return nodes;
}

Afterwards afterwards(const Invocation& invocation) {
  return {.start = invocation.has("start"),
          .enable = invocation.has("enable"),
          .wait = wait_timeout(invocation)};
}

int write_conf_alone(const Invocation& invocation, const ConfSection& conf) {
  const std::string path = invocation.value_of("corosync_conf");
  return !invocation.has("overwrite") && ::access(path.c_str(), F_OK) == 0
             ? print_error(fail(Errc::already_exists,
                                path + " already exists, use --overwrite to replace it"))
             : write_other_conf(invocation, conf);
}

int set_up_hosts(const Invocation& invocation, const Strings& nodes,
                 const std::vector<HostFile>& files, Way way) {
  Afterwards then = afterwards(invocation);
  then.first = *cluster_file("cib.xml",
                             cib_store::with_digest(cib_edit::initial_cib().configuration_text()));
  if (const int code = execute({where_files_are_writable(nodes)}, way); code != kDone) {
    return code;
  }
  const int code = execute_and_keep_known_hosts(set_up_cluster(nodes, files, then), way);
  return code == kDone && then.start ? verify_membership(nodes, way) : code;
}

int setup(const Invocation& invocation) {
  if (wait_timeout(invocation) && !invocation.has("start")) {
    return print_usage_error("Cannot specify '--wait' without specifying '--start'");
  }
  const auto parts = corosync_conf::by_keyword(
      invocation.args, {"transport", "link", "compression", "crypto", "totem", "quorum"});
  Strings nodes_typed = parts.front().args;
  const std::vector<Strings> more_links = take_more_links(nodes_typed);
  const auto conf = requested_cluster(invocation, std::move(nodes_typed));
  if (!conf) {
    return print_error(conf.error());
  }
  const auto text = corosync_conf::render_corosync_conf(*conf);
  auto sections = text ? ConfSection::parse(*text) : text.error();
  Status put = sections ? Status(Done{}) : sections.error();
  if (put && invocation.has("profile")) {
    put = corosync_conf::put_profile(*sections, invocation.value_of("profile"));
  }
  put = put ? put_requested_options(*sections, more_links, parts) : put;
  if (!put) {
    return print_error(put.error());
  }
  if (!invocation.has("no-cluster-uuid")) {
    sections->section("totem").set("cluster_uuid", new_cluster_uuid().value_or(""));
  }
  if (invocation.has("corosync_conf")) {
    return write_conf_alone(invocation, *sections);
  }
  auto key = corosync_conf::make_authkey();
  const auto secret = key ? new_cluster_secret() : key.error();
  if (!secret) {
    return print_error(secret.error());
  }
  const auto way = way_of(invocation);
  if (!way) {
    return print_error(way.error());
  }
  const Strings nodes = invocation.has("local") ? Strings{host_name()} : names_of(*conf);
  if (!are_free(nodes, invocation.force, *way)) {
    return kFailed;
  }
  std::vector<HostFile> files = {corosync_conf_file(*sections)};
  if (!invocation.has("no-keys-sync")) {
    files.insert(files.begin(), {key_file(std::move(*key)), *secret});
  }
  if (const auto known = known_hosts_file(names_of(*conf))) {
    files.push_back(*known);
  }
  return set_up_hosts(invocation, nodes, files, *way);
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
    if (const Status found = resolve(invocation, cluster, true); !found) {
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
    return std::ranges::find(stopped, node) == stopped.end();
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

int add_node(const Invocation& invocation) {
  auto changed = corosync_sections_here();
  const auto conf = configured_cluster();
  if (!changed || !conf) {
    return print_error(changed ? conf.error() : changed.error());
  }
  const std::string name = invocation.args.empty() ? "" : invocation.args.front();
  if (name.empty()) {
    return print_usage_error("'cluster node add' requires a node name");
  }
  Strings given(invocation.args.begin() + 1, invocation.args.end());
  const auto sbd = take_sbd_steps(name, given);
  const auto addresses =
      sbd ? addresses_of(invocation, {.id = 0, .name = name, .address = {}}, given, *conf)
          : sbd.error();
  if (!addresses) {
    return print_error(addresses.error());
  }
  if (const Status added = corosync_conf::add_node(*changed, name, *addresses); !added) {
    return print_error(added.error());
  }
  auto key = read_file(corosync_conf::kAuthkeyPath, kMaxKeySize);
  if (!key) {
    return print_error(key.error());
  }
  const auto secret = cluster_secret_here();
  if (!secret && is_read_error(secret.error())) {
    return print_error(secret.error());
  }
  if (!are_free({name}, invocation.force, Way::automatic)) {
    return kFailed;
  }
  std::vector<HostFile> files = {key_file(std::move(*key))};
  if (secret) {
    files.push_back(*secret);
  }
  Afterwards then = afterwards(invocation);
  if (const Status has_device = add_device_files(files, then, *changed); !has_device) {
    return print_error(has_device.error());
  }
  then.before_start = *sbd;
  const Strings others = running_first(those_reached(invocation, names_of(*conf)));
  Strings all = names_of(*conf);
  all.push_back(name);
  std::ranges::copy(known_remote_nodes(invocation), std::back_inserter(all));
  const auto known = known_hosts_file(all);
  if (known) {
    files.push_back(*known);
  }
  Procedure procedure = cli::add_node(name, others, files, corosync_conf_file(*changed), then);
  if (known) {
    procedure.insert(
        procedure.begin(),
        {.announced = {},
         .hosts = others,
         .action = *known,
         .failure = "unable to update the known hosts for the new node '" + name + "'"});
  }
  Strings changed_hosts = others;
  changed_hosts.push_back(name);
  procedure.insert(procedure.begin(), where_files_are_writable(changed_hosts));
  const int code = execute_and_keep_known_hosts(procedure, Way::automatic);
  if (code == kDone) {
    warn_if_unfenceable(invocation, name);
  }
  return code;
}

int remove_nodes(const Invocation& invocation) {
  auto changed = corosync_sections_here();
  if (!changed) {
    return print_error(changed.error());
  }
  const Strings& nodes = invocation.args;
  if (nodes.empty()) {
    return print_usage_error("'cluster node remove' requires at least one node name");
  }
  if (std::any_of(nodes.begin(), nodes.end(), is_this_host)) {
    return print_error(fail(
        Errc::unsupported,
        "cannot remove the local node. Run the command on a node that remains in the cluster"));
  }
  if (const Status removed = corosync_conf::remove_nodes(*changed, nodes); !removed) {
    return print_error(removed.error());
  }
  const auto rest = corosync_conf::parse_corosync_conf(changed->text());
  if (!rest) {
    return print_error(rest.error());
  }
  if (const Status safe = check_removal(invocation, nodes); !safe) {
    return print_error(safe.error());
  }
  if (!confirm_quorum_loss(invocation, nodes)) {
    return kFailed;
  }
  const Strings others = running_first(those_reached(invocation, names_of(*rest)));
  const bool may_be_away = invocation.force || invocation.has("skip-offline");
  Strings changed_hosts = may_be_away ? Strings() : nodes;
  changed_hosts.insert(changed_hosts.end(), others.begin(), others.end());
  Procedure procedure = cli::remove_nodes(nodes, others, corosync_conf_file(*changed), may_be_away);
  procedure.insert(procedure.begin(), where_files_are_writable(changed_hosts));
  const int code = execute(procedure);
  if (code == kDone) {
    warn_of_references(invocation, nodes);
  }
  if (code == kDone && may_be_away) {
    print_warning(
        "a removed node that was unreachable still has the corosync key, so it can join the "
        "cluster and change anything in it. If the node is not trusted, replace the key with "
        "'mainstay cluster stop --all' and 'mainstay cluster authkey corosync'");
  }
  return code == kDone ? forget_gates(nodes, others) : code;
}

/// "corosync [FILE]" or "remote [NODE]…".
int change_key(const Invocation& invocation) {
  const Strings& args = invocation.args;
  if (!args.empty() && args.front() == "remote") {
    return distribute_remote_keys(invocation, {args.begin() + 1, args.end()});
  }
  if (args.empty() || args.front() != "corosync" || args.size() > 2) {
    return print_usage_error(
        "'cluster authkey' requires the arguments 'corosync [FILE]' or 'remote [NODE]…'");
  }
  auto key = args.size() == 2 ? read_file(args[1], kMaxKeySize) : corosync_conf::make_authkey();
  if (!key) {
    return print_error(key.error());
  }
  const Strings hosts = hosts_of_cluster();
  return execute({where_nothing_runs(hosts, "unable to change the corosync key"),
                  send_file(hosts, key_file(std::move(*key)))});
}

constexpr auto kSetupOptions = std::to_array<OptionSpec>({
    {"--name", "Cluster name, instead of the CLUSTER argument"},
    {"--profile",
     "Corosync timeouts for detecting a failed node: default or fast (see 'cluster profile')"},
    {"--local", "Set up only the local node", OptionSpec::Kind::flag},
    {"--start", "Start the cluster after the setup", OptionSpec::Kind::flag},
    {"--enable", "Start the cluster at boot", OptionSpec::Kind::flag},
    {"--no-keys-sync", "Keep the keys that are already on the nodes instead of sending new ones",
     OptionSpec::Kind::flag},
    {"--no-cluster-uuid", "Do not generate a cluster UUID", OptionSpec::Kind::flag},
    {"--overwrite", "Overwrite the file given with --corosync_conf if it exists",
     OptionSpec::Kind::flag},
    kOtherConf,
    kVia,
});

constexpr std::array kAuthkeyOptions = {kSkipOffline};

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

constexpr auto kClusterSetupCommands = command_table({
    with_heading(
        "Setup",
        {.names = "setup",
         .text = "Create a cluster\n"
                 "The command generates corosync.conf and a corosync key and sends both to the "
                 "nodes. Each addr= after a node name is the node's address on one corosync link.\n"
                 "The new cluster has the default resource-stickiness=1. With --start, the command "
                 "fails if the nodes cannot reach each other.\n"
                 "If a node already belongs to a cluster, the command requires --force and "
                 "destroys the cluster configuration on that node.",
         .args = "CLUSTER NODE [addr=ADDRESS]… [NODE [addr=ADDRESS]…]… [transport knet|udp|udpu "
                 "[NAME=VALUE]… [link NAME=VALUE…]… [compression NAME=VALUE…] [crypto "
                 "NAME=VALUE…]] [totem NAME=VALUE…] [quorum NAME=VALUE…]",
         .example = "mainstay cluster setup mycluster node1 node2 --start --enable\n"
                    "mainstay cluster setup mycluster node1 addr=192.0.2.11 node2 addr=192.0.2.12 "
                    "totem token=5000",
         .run = setup,
         .options = kSetupOptions,
         .can_wait = true}),
    {"authkey",
     "Replace the corosync key, or distribute the keys for remote nodes\n"
     "With 'corosync', the cluster must be stopped on all nodes. Without FILE, the command "
     "generates a random key.\n"
     "With 'remote', the command copies /etc/pacemaker/authkey to the cluster nodes that lack it, "
     "and creates it if none has it. On each remote or guest NODE, it then installs the node's key "
     "and starts mainstay-remoted. --force replaces a different key on each NODE, or without NODE "
     "on the cluster nodes.",
     "corosync [FILE]\nremote [NODE]…",
     "mainstay cluster authkey corosync\nmainstay cluster authkey remote node3", change_key,
     kAuthkeyOptions},
});

}  // namespace

CommandList cluster_membership_commands() {
  return kClusterMembershipCommands;
}

CommandList cluster_setup_commands() {
  return kClusterSetupCommands;
}

}  // namespace mainstay::cli
