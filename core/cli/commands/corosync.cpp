// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster config` and `link`, `mainstay quorum …`: settings of corosync.conf, and of the
// running corosync. The quorum device has a file of its own.
#include <algorithm>
#include <functional>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cli/commands/corosync_view.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/cli/context/invocation.h"
#include "core/cli/nodes/cluster.h"
#include "core/cli/nodes/cluster_hosts.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_options.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using corosync_conf::KeywordArgs;

/// This host's, or the file of --corosync_conf.
Result<ConfSection> conf_of(const Invocation& invocation) {
  if (!invocation.has("corosync_conf")) {
    return corosync_sections_here();
  }
  const auto text =
      read_file(invocation.value_of("corosync_conf"), corosync_conf::kMaxCorosyncConf);
  return text ? ConfSection::parse(*text) : text.error();
}

/// Only where corosync reads the change while it runs may it run.
int change_conf(const Invocation& invocation, bool while_running,
                const std::function<Status(ConfSection&)>& change) {
  auto conf = conf_of(invocation);
  if (const Status changed = conf ? change(*conf) : conf.error(); !changed) {
    return print_error(changed.error());
  }
  if (invocation.has("corosync_conf")) {
    const Status written = write_file(invocation.value_of("corosync_conf"), conf->text());
    return written ? kDone : print_error(written.error());
  }
  return execute(change_corosync_conf(hosts_for(invocation), corosync_conf_file(*conf),
                                      while_running || invocation.force));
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
  return invocation.args.empty() ? print_usage_error("quorum update wants NAME=VALUE")
                                 : change_conf(invocation, false, [&](ConfSection& conf) {
                                     return put_options(conf, "quorum", invocation.args);
                                   });
}

int expected_votes(const Invocation& invocation) {
  return invocation.args.size() == 1
             ? run_program({"corosync-quorumtool", "-e", invocation.args[0]})
             : print_usage_error("quorum expected-votes wants the number of votes");
}

int unblock(const Invocation& invocation) {
  if (!invocation.force) {
    return print_error(
        fail(Errc::conflict,
             "If hosts that have not joined run and reach shared storage, data will be "
             "damaged. Switch them off, then use --force"));
  }
  return run_program({"corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"});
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
        "cluster config update wants: [transport NAME=VALUE…] [compression …] [crypto …] [totem "
        "…]");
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
    return print_usage_error("cluster profile requires one name: default or fast");
  }
  return change_conf(invocation, true, [&](ConfSection& conf) {
    return corosync_conf::put_profile(conf, invocation.args.front());
  });
}

int generate_uuid(const Invocation& invocation) {
  if (invocation.args != Strings{"generate"}) {
    return print_usage_error("cluster config uuid wants: generate");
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
  auto text = corosync_conf_here();
  return text ? execute({send_file(hosts_for(invocation), corosync_conf_file(std::move(*text)))})
              : print_error(text.error());
}

int reload(const Invocation& invocation) {
  return invocation.args == Strings{"corosync"}
             ? run_program({"corosync-cfgtool", "-R"})
             : print_usage_error("cluster reload wants: corosync");
}

int link_add(const Invocation& invocation) {
  return change_conf(invocation, true,
                     [&](ConfSection& conf) { return add_link(conf, invocation.args); });
}

int link_remove(const Invocation& invocation) {
  return invocation.args.empty() ? print_usage_error("cluster link remove wants numbers of links")
                                 : change_conf(invocation, true, [&](ConfSection& conf) {
                                     return remove_links(conf, invocation.args);
                                   });
}

int link_update(const Invocation& invocation) {
  const Strings& args = invocation.args;
  return args.size() < 2
             ? print_usage_error(
                   "cluster link update wants LINK [NODE=ADDRESS…] [options NAME=VALUE…]")
             : change_conf(invocation, false, [&](ConfSection& conf) {
                 return update_link(conf, args[0], {args.begin() + 1, args.end()});
               });
}

constexpr std::array kChangeConfOptions = {kOtherConf, kSkipOffline};

constexpr std::array kShowConfOptions = {kOutputFormat, kOtherConf};

constexpr std::array kOfOtherConf = {kOtherConf};

constexpr auto kClusterConfigCommands = command_table({
    {.names = "show",
     .text = "Show the cluster's name, nodes and options",
     .run = remote(cluster_config),
     .options = kShowConfOptions},
    {"update", "Change options on all nodes",
     "[transport NAME=VALUE…] [compression NAME=VALUE…] [crypto NAME=VALUE…] [totem NAME=VALUE…]; "
     "an empty VALUE removes",
     cluster_config_update, kChangeConfOptions},
    {"uuid", "Give the cluster an id that no other has", "generate", generate_uuid,
     kChangeConfOptions},
});

constexpr auto kLinkCommands = command_table({
    {"add", "Give all nodes another network to reach each other",
     "NODE=ADDRESS… [options [linknumber=N] NAME=VALUE…]", link_add, kChangeConfOptions},
    {"remove,delete", "Do without some of them", "LINK…", link_remove, kChangeConfOptions},
    {"update", "Change addresses or options, while the cluster is stopped",
     "LINK [NODE=ADDRESS]… [options NAME=VALUE…]; an empty VALUE removes", link_update,
     kChangeConfOptions},
});

constexpr auto kClusterCorosyncCommands = command_table({
    {"profile", "Set how fast a lost node is detected, also while the cluster runs", "default|fast",
     set_profile, kChangeConfOptions},
    {"sync", "Send this host's corosync.conf to all nodes", "[corosync]", sync_conf, kOfReached},
    {"reload", "Let corosync read its configuration again, on all nodes", "corosync", reload},
    {.names = "config",
     .text = "Show the cluster's name, nodes and options",
     .run = remote(cluster_config),
     .options = kShowConfOptions,
     .commands = kClusterConfigCommands},
    {.names = "link", .text = "The networks between the nodes", .commands = kLinkCommands},
});

constexpr auto kQuorumCorosyncCommands = command_table({
    {"config", "Show what corosync.conf says of quorum", "", remote(quorum_config), kOfOtherConf},
    {"update", "Change it, while the cluster is stopped",
     "[auto_tie_breaker=0|1] [last_man_standing=0|1] [last_man_standing_window=MS] "
     "[wait_for_all=0|1]",
     quorum_update, kChangeConfOptions},
    {"expected-votes", "Let the running cluster expect so many votes", "VOTES", expected_votes},
    {"unblock", "Do not wait for hosts that are off (with --force)", "", unblock},
});

}  // namespace

CommandList cluster_corosync_commands() {
  return kClusterCorosyncCommands;
}

CommandList quorum_corosync_commands() {
  return kQuorumCorosyncCommands;
}

}  // namespace mainstay::cli
