// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster setup` and `cluster authkey`.
#include <unistd.h>

#include <algorithm>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/cib_edit/initial_cib.h"
#include "core/cib_store/cib_store.h"
#include "core/commands/groups.h"
#include "core/commands/new_hosts.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_options.h"
#include "core/hosts/gates.h"
#include "core/hosts/remote_hosts.h"
#include "core/procedures/preflight.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using corosync_conf::CorosyncConf;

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

/// In "cluster setup node1 node2", the first node would become the name of the cluster.
Status check_cluster_name(const Invocation& invocation, const CorosyncConf& conf) {
  const Strings nodes = names_of(conf);
  const std::string& name = conf.cluster_name;
  if (invocation.force || invocation.has("name") || invocation.has("corosync_conf") ||
      std::ranges::count(nodes, name) > 0) {
    return Done{};
  }
  const auto present = configured_cluster();
  const std::string own = host_name();
  const bool is_node = name == own || name == own.substr(0, own.find('.')) ||
                       (present && std::ranges::count(names_of(*present), name) > 0);
  // A node may have a longer name than its cluster, such as db.example.com in the cluster db.
  if (!is_node || std::ranges::any_of(nodes, [&](const std::string& node) {
        return node.starts_with(name + '.') || (is_this_host(name) && is_this_host(node));
      })) {
    return Done{};
  }
  return fail(Errc::invalid_input,
              formatted("cannot set up the cluster: its name is missing, because '{0}' is a node. "
                        "Did you mean 'mainstay cluster setup NAME {0} {1}'? To give the cluster "
                        "that name, write '--name {0}'",
                        name, join(nodes, " ")));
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
  if (const Status named = check_cluster_name(invocation, conf); !named) {
    return named.error();
  }
  if (const Status resolved = resolve_addresses(invocation, conf, invocation.force); !resolved) {
    return resolved.error();
  }
  return conf;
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
  Strings subject = {"cluster", "setup"};
  subject.insert(subject.end(), invocation.args.begin(), invocation.args.end());
  RecordedProcedure recorded(invocation, subject);
  if (!are_free(nodes, recorded, invocation.force, way) ||
      !recorded.begin(nodes, {where_files_are_writable(nodes)}, way)) {
    return kFailed;
  }
  Afterwards then = afterwards_of(invocation);
  then.first = *cluster_file("cib.xml",
                             cib_store::with_digest(cib_edit::initial_cib().configuration_text()));
  then.when_configured = {end_of_procedure(nodes)};
  const int code = execute_and_keep_known_hosts(set_up_cluster(nodes, files, then), way);
  if (code == kDone && then.start) {
    warn_of_missing_members(nodes, way);
  }
  return code;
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
  put = put ? put_requested_options(*sections, more_links, parts) : put;
  if (put && invocation.has("profile")) {
    // The requested timeouts have precedence over those of the profile.
    put = corosync_conf::put_profile(*sections, invocation.value_of("profile"));
    for (const corosync_conf::KeywordArgs& part : parts) {
      put = put && part.keyword == "totem" ? put_options(*sections, "totem", part.args) : put;
    }
  }
  if (!put) {
    return print_error(put.error());
  }
  if (const std::string risk = corosync_conf::missing_encryption(*sections); !risk.empty()) {
    print_warning(risk + ". Use the transport knet with its default cipher");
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
  std::vector<HostFile> files = {corosync_conf_file(*sections)};
  if (!invocation.has("no-keys-sync")) {
    files.insert(files.begin(), {corosync_key_file(std::move(*key)), *secret});
  }
  if (const auto known = known_hosts_file(names_of(*conf))) {
    files.push_back(*known);
  }
  return set_up_hosts(invocation, nodes, files, *way);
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
  constexpr std::size_t kMinKeySize = 128;  // corosync does not start with a shorter key.
  if (key->size() < kMinKeySize) {
    return print_error(
        fail(Errc::invalid_input, formatted("the key file {} has {} bytes, but corosync requires "
                                            "at least {}. Omit the file to generate a key",
                                            args.back(), key->size(), kMinKeySize)));
  }
  const Strings hosts = hosts_of_cluster();
  return execute({where_nothing_runs(hosts, "unable to change the corosync key"),
                  send_file(hosts, corosync_key_file(std::move(*key)))});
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

constexpr auto kClusterSetupCommands = command_table({
    with_heading(
        "Setup",
        {.names = "setup",
         .text = "Create a cluster\n"
                 "The command generates corosync.conf and a corosync key and sends both to the "
                 "nodes. Each addr= after a node name is the node's address on one corosync link.\n"
                 "The new cluster has the default resource-stickiness=1. With --start, the command "
                 "warns if the nodes cannot reach each other.\n"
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

CommandList cluster_setup_commands() {
  return kClusterSetupCommands;
}

}  // namespace mainstay::cli
