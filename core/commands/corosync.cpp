// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster config` and `link`, `mainstay quorum …`: settings of corosync.conf, and of the
// running corosync. The quorum device has a file of its own.
#include <algorithm>
#include <functional>

#include "core/base/format.h"
#include "core/client/invocation.h"
#include "core/commands/corosync_view.h"
#include "core/commands/formats.h"
#include "core/commands/groups.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_options.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/hosts_lock.h"
#include "core/model/node_activity.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using corosync_conf::KeywordArgs;

/// Only where corosync reads the change while it runs may it run.
int change_conf(const Invocation& invocation, bool while_running,
                const std::function<Status(ConfSection&)>& change) {
  HostsLock lock;
  auto conf = conf_of(invocation);
  if (const Status changed = conf ? change(*conf) : conf.error(); !changed) {
    return print_error(changed.error());
  }
  if (invocation.has("corosync_conf")) {
    return write_other_conf(invocation, *conf);
  }
  const Strings hosts = hosts_for(invocation);
  return lock.acquire(hosts) ? execute(change_corosync_conf(hosts, corosync_conf_file(*conf),
                                                            while_running || invocation.force))
                             : kFailed;
}

int quorum_config(const Invocation& invocation) {
  const auto conf = conf_of(invocation);
  if (!conf) {
    return print_error(conf.error());
  }
  print(quorum_text(*conf));
  return kDone;
}

int quorum_update(const Invocation& invocation) {
  return invocation.args.empty()
             ? print_usage_error("'quorum update' requires at least one NAME=VALUE")
             : change_conf(invocation, false, [&](ConfSection& conf) {
                 return put_options(conf, "quorum", invocation.args);
               });
}

/// The running nodes then keep their configuration when the missing ones return. Without a daemon,
/// only the ancestry of the configurations decides.
int force_quorum(const Invocation& invocation, const Strings& command) {
  static_cast<void>(
      invocation.cib().set_attribute("", {.name = model::kForcedQuorumAttribute, .value = "1"}));
  return run_program(command);
}

int expected_votes(const Invocation& invocation) {
  return invocation.args.size() == 1
             ? force_quorum(invocation, {"corosync-quorumtool", "-e", invocation.args[0]})
             : print_usage_error("'quorum expected-votes' requires the number of votes");
}

int unblock(const Invocation& invocation) {
  if (!invocation.force && !invocation.has("yes")) {
    return print_error(fail(
        Errc::conflict,
        "cannot unblock quorum without --force: if nodes that have not joined are running and can "
        "access shared storage, data can be corrupted. They may also have a later configuration. "
        "Power off those nodes, then use --force"));
  }
  print_warning(
      "the missing nodes may have a later configuration. If you change the configuration before "
      "they return, their later changes are saved in a file and are not used");
  return force_quorum(invocation,
                      {"corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"});
}

int cluster_config(const Invocation& invocation) {
  const auto conf = conf_of(invocation);
  if (!conf) {
    return print_error(conf.error());
  }
  const auto shown = in_format(invocation, {.text = [&] { return corosync_text(*conf); },
                                            .commands = [&] { return corosync_command(*conf); },
                                            .json = [&] { return corosync_json(*conf); }});
  if (!shown) {
    return print_usage_error(shown.error().context);
  }
  print(std::get<std::string>(*shown));
  return kDone;
}

int cluster_config_update(const Invocation& invocation) {
  const auto parts =
      corosync_conf::by_keyword(invocation.args, {"transport", "compression", "crypto", "totem"});
  if (parts.size() < 2 || !parts.front().args.empty()) {
    return print_usage_error(
        "'cluster config update' requires 'transport', 'compression', 'crypto' or 'totem', "
        "followed by NAME=VALUE");
  }
  const bool while_running = std::none_of(parts.begin(), parts.end(), [](const KeywordArgs& part) {
    return corosync_conf::need_a_start(part.keyword, part.args);
  });
  return change_conf(invocation, while_running, [&](ConfSection& conf) {
    for (auto part = parts.begin() + 1; part != parts.end(); ++part) {
      if (Status put = put_options(conf, part->keyword, part->args); !put) {
        return put;
      }
    }
    return Status(Done{});
  });
}

int set_profile(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'cluster profile' requires one profile name: default or fast");
  }
  return change_conf(invocation, true, [&](ConfSection& conf) {
    return corosync_conf::put_profile(conf, invocation.args.front());
  });
}

int generate_uuid(const Invocation& invocation) {
  if (invocation.args != Strings{"generate"}) {
    return print_usage_error("'cluster config uuid' requires the argument 'generate'");
  }
  const auto uuid = new_cluster_uuid();
  return !uuid ? print_error(uuid.error()) : change_conf(invocation, true, [&](ConfSection& conf) {
    ConfSection& totem = conf.section("totem");
    if (!totem.value_of("cluster_uuid").empty() && !invocation.force) {
      return Status(
          fail(Errc::already_exists, "Cluster UUID has already been set, use --force to override"));
    }
    totem.set("cluster_uuid", *uuid);
    return Status(Done{});
  });
}

int sync_conf(const Invocation& invocation) {
  HostsLock lock;
  auto text = corosync_conf_here();
  if (!text) {
    return print_error(text.error());
  }
  const Strings hosts = hosts_for(invocation);
  return lock.acquire(hosts) ? execute({send_file(hosts, corosync_conf_file(std::move(*text)))})
                             : kFailed;
}

int reload(const Invocation& invocation) {
  if (invocation.args != Strings{"corosync"}) {
    return print_usage_error("'cluster reload' requires the argument 'corosync'");
  }
  // The tool reports a stopped corosync and an invalid file. The step also updates the ping timers.
  const int code = run_program({"corosync-cfgtool", "-R"});
  return code != kDone ? code : execute({reload_corosync(host_name())});
}

int link_add(const Invocation& invocation) {
  return change_conf(invocation, true,
                     [&](ConfSection& conf) { return add_link(conf, invocation.args); });
}

int link_remove(const Invocation& invocation) {
  return invocation.args.empty()
             ? print_usage_error("'cluster link remove' requires at least one link number")
             : change_conf(invocation, true,
                           [&](ConfSection& conf) { return remove_links(conf, invocation.args); });
}

int link_update(const Invocation& invocation) {
  const Strings& args = invocation.args;
  return args.size() < 2 ? print_usage_error(
                               "'cluster link update' requires a link number, followed by "
                               "NODE=ADDRESS or 'options NAME=VALUE'")
                         : change_conf(invocation, false, [&](ConfSection& conf) {
                             return update_link(conf, args[0], {args.begin() + 1, args.end()});
                           });
}

/// With -f, the user expects no change of the real cluster.
Error no_cib_file() {
  return fail(Errc::unsupported, "Specified option '-f' is not supported in this command");
}

int rename_cluster(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'cluster rename' requires the new name of the cluster");
  }
  const int code = change_conf(invocation, false, [&](ConfSection& conf) {
    return invocation.cib().is_file() ? no_cib_file()
                                      : corosync_conf::rename_cluster(conf, invocation.args[0]);
  });
  if (code == kDone) {
    print_warning(
        "GFS2 lock tables, shared volume groups, quorum device certificates and the property "
        "cluster-name contain the cluster's name. Update those that this cluster uses");
  }
  return code;
}

int rename_corosync_node(const Invocation& invocation) {
  const Strings& args = invocation.args;
  if (args.size() != 2) {
    return print_usage_error("renaming a node requires its old name and its new name");
  }
  HostsLock lock;
  auto conf = invocation.cib().is_file() ? no_cib_file() : conf_of(invocation);
  if (const Status renamed = conf ? rename_node(*conf, args[0], args[1]) : conf.error(); !renamed) {
    return print_error(renamed.error());
  }
  if (invocation.has("corosync_conf")) {
    return write_other_conf(invocation, *conf);
  }
  Strings hosts = hosts_of_cluster();
  std::ranges::replace(hosts, args[0], args[1]);
  hosts = those_reached(invocation, hosts);
  return lock.acquire(hosts)
             ? execute(change_corosync_conf(hosts, corosync_conf_file(*conf), false))
             : kFailed;
}

constexpr std::array kChangeConfOptions = {kOtherConf, kSkipOffline};

constexpr std::array kShowConfOptions = {kOutputFormat, kOtherConf};

constexpr std::array kOfOtherConf = {kOtherConf};

constexpr auto kClusterConfigCommands = command_table({
    {"show", "Show the cluster name, nodes and options in corosync.conf", "",
     "mainstay cluster config show", remote(cluster_config), kShowConfOptions},
    {"update",
     "Change options in corosync.conf on all nodes\n"
     "An empty VALUE removes the option. The transport options ip_version and netmtu require a "
     "stopped cluster.",
     "[transport NAME=VALUE…] [compression NAME=VALUE…] [crypto NAME=VALUE…] [totem NAME=VALUE…]",
     "mainstay cluster config update totem token=5000", cluster_config_update, kChangeConfOptions},
    {"uuid",
     "Generate a cluster UUID\n"
     "Use --force to replace an existing UUID.",
     "generate", "mainstay cluster config uuid generate", generate_uuid, kChangeConfOptions},
});

constexpr auto kLinkCommands = command_table({
    {"add",
     "Add a corosync link\n"
     "Give one address for every node of the cluster.",
     "NODE=ADDRESS… [options [linknumber=N] NAME=VALUE…]",
     "mainstay cluster link add node1=192.0.2.131 node2=192.0.2.132 options linknumber=1", link_add,
     kChangeConfOptions},
    {"remove,delete",
     "Remove corosync links\n"
     "LINK is a link number, as shown by 'cluster config'.",
     "LINK…", "mainstay cluster link remove 1", link_remove, kChangeConfOptions},
    {"update",
     "Change the addresses or options of a corosync link\n"
     "The cluster must be stopped on all nodes. LINK is a link number. An empty VALUE removes the "
     "option.",
     "LINK [NODE=ADDRESS]… [options NAME=VALUE…]",
     "mainstay cluster link update 1 node2=192.0.2.142", link_update, kChangeConfOptions},
});

constexpr auto kClusterCorosyncCommands = command_table({
    with_heading("Corosync configuration",
                 {.names = "config",
                  .text = "Show or change the cluster's settings in corosync.conf",
                  .example = "mainstay cluster config",
                  .run = remote(cluster_config),
                  .options = kShowConfOptions,
                  .commands = kClusterConfigCommands}),
    {.names = "link",
     .text = "Manage corosync links, the network connections between the nodes",
     .commands = kLinkCommands},
    {"profile",
     "Set how quickly corosync detects a failed node\n"
     "The profile sets corosync's token and consensus timeouts, and can be changed while the "
     "cluster is running. With 'fast', a node that stalls for about half a second can be fenced. "
     "Use it only with a dedicated cluster network.",
     "default|fast", "mainstay cluster profile fast", set_profile, kChangeConfOptions},
    {"rename",
     "Change the name of the cluster in corosync.conf on all nodes\n"
     "The cluster must be stopped on all nodes.",
     "NAME", "mainstay cluster rename production", rename_cluster, kChangeConfOptions},
    {"sync", "Send the local corosync.conf to all nodes", "[corosync]", "mainstay cluster sync",
     sync_conf, kOfReached},
    {"reload", "Reload corosync.conf on all nodes", "corosync", "mainstay cluster reload corosync",
     reload},
});

constexpr auto kQuorumCorosyncCommands = command_table({
    {"config", "Show the quorum settings in corosync.conf", "", "mainstay quorum config",
     remote(quorum_config), kOfOtherConf},
    {"update",
     "Change the quorum options in corosync.conf on all nodes\n"
     "The cluster must be stopped on all nodes. An empty value removes the option.",
     "[auto_tie_breaker=0|1] [last_man_standing=0|1] [last_man_standing_window=MS] "
     "[wait_for_all=0|1]",
     "mainstay quorum update wait_for_all=1", quorum_update, kChangeConfOptions},
    {"expected-votes",
     "Set the number of expected votes in the running cluster\n"
     "The command does not change corosync.conf. A value that is too low can cause split brain.",
     "VOTES", "mainstay quorum expected-votes 2", expected_votes},
    {"unblock",
     "Stop waiting for all nodes before establishing quorum\n"
     "The command cancels corosync's wait_for_all and requires --force. First make sure that the "
     "nodes that have not joined are powered off. Otherwise shared data can be corrupted. "
     "Those nodes may have a later configuration. If both sides have changes when they return, the "
     "running nodes keep theirs, and the other configuration is saved in a file.",
     "", "mainstay quorum unblock --force", unblock, kYesAsForce},
});

constexpr auto kNodeCorosyncCommands = command_table({
    {"rename-corosync",
     "Change the name of a node in corosync.conf on all nodes\n"
     "The cluster must be stopped on all nodes, and the node must be reachable under its new name. "
     "Put all nodes in standby before you stop the cluster. After the next start, run 'cluster "
     "node "
     "rename-cib' and end the standby.",
     "OLD NEW", "mainstay cluster node rename-corosync node3 db3", rename_corosync_node,
     kChangeConfOptions},
});

}  // namespace

CommandList node_corosync_commands() {
  return kNodeCorosyncCommands;
}

CommandList cluster_corosync_commands() {
  return kClusterCorosyncCommands;
}

CommandList quorum_corosync_commands() {
  return kQuorumCorosyncCommands;
}

}  // namespace mainstay::cli
