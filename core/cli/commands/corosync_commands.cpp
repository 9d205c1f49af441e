// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster config` and `link`, `mainstay quorum …`: settings of corosync.conf, and of the
// running corosync. The quorum device has a file of its own.
#include <algorithm>
#include <functional>

#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"
#include "core/cli/commands/bodies.h"
#include "core/cli/commands/corosync_view.h"
#include "core/cli/commands/formats.h"
#include "core/cli/nodes/cluster.h"
#include "core/cli/nodes/cluster_hosts.h"
#include "core/corosync_conf/conf_nodes.h"
#include "core/corosync_conf/conf_profile.h"
#include "core/corosync_conf/corosync_options.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;
using corosync_conf::KeywordWords;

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
  return carry_out(change_corosync_conf(hosts_for(invocation), corosync_conf_file(*conf),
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
  return invocation.words.empty() ? print_usage_error("quorum update wants NAME=VALUE")
                                  : change_conf(invocation, false, [&](ConfSection& conf) {
                                      return put_options(conf, "quorum", invocation.words);
                                    });
}

int expected_votes(const Invocation& invocation) {
  return invocation.words.size() == 1
             ? run_program({"corosync-quorumtool", "-e", invocation.words[0]})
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
      corosync_conf::by_keyword(invocation.words, {"transport", "compression", "crypto", "totem"});
  if (parts.size() < 2 || !parts.front().words.empty()) {
    return print_usage_error(
        "cluster config update wants: [transport NAME=VALUE…] [compression …] [crypto …] [totem "
        "…]");
  }
  const bool while_running = std::none_of(parts.begin(), parts.end(), [](const KeywordWords& part) {
    return corosync_conf::need_a_start(part.keyword, part.words);
  });
  return change_conf(invocation, while_running, [&](ConfSection& conf) {
    for (auto part = parts.begin() + 1; part != parts.end(); ++part) {
      if (Status put = put_options(conf, part->keyword, part->words); !put) {
        return put;
      }
    }
    return Status(Done{});
  });
}

int set_profile(const Invocation& invocation) {
  if (invocation.words.size() != 1) {
    return print_usage_error("cluster profile requires one name: default or fast");
  }
  return change_conf(invocation, true, [&](ConfSection& conf) {
    return corosync_conf::put_profile(conf, invocation.words.front());
  });
}

int generate_uuid(const Invocation& invocation) {
  if (invocation.words != Words{"generate"}) {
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
  return text ? carry_out({send_file(hosts_for(invocation), corosync_conf_file(std::move(*text)))})
              : print_error(text.error());
}

int reload(const Invocation& invocation) {
  return invocation.words == Words{"corosync"}
             ? run_program({"corosync-cfgtool", "-R"})
             : print_usage_error("cluster reload wants: corosync");
}

int link_add(const Invocation& invocation) {
  return change_conf(invocation, true,
                     [&](ConfSection& conf) { return add_link(conf, invocation.words); });
}

int link_remove(const Invocation& invocation) {
  return invocation.words.empty() ? print_usage_error("cluster link remove wants numbers of links")
                                  : change_conf(invocation, true, [&](ConfSection& conf) {
                                      return remove_links(conf, invocation.words);
                                    });
}

int link_update(const Invocation& invocation) {
  const Words& words = invocation.words;
  return words.size() < 2
             ? print_usage_error(
                   "cluster link update wants LINK [NODE=ADDRESS…] [options NAME=VALUE…]")
             : change_conf(invocation, false, [&](ConfSection& conf) {
                 return update_link(conf, words[0], {words.begin() + 1, words.end()});
               });
}

}  // namespace

std::span<const NamedBody> corosync_bodies() {
  static constexpr auto kBodies =
      std::to_array<NamedBody>({{"quorum config", quorum_config},
                                {"quorum update", quorum_update},
                                {"quorum expected-votes", expected_votes},
                                {"quorum unblock", unblock},
                                {"cluster config", cluster_config},
                                {"cluster config show", cluster_config},
                                {"cluster config update", cluster_config_update},
                                {"cluster config uuid", generate_uuid},
                                {"cluster profile", set_profile},
                                {"cluster sync", sync_conf},
                                {"cluster reload", reload},
                                {"cluster link add", link_add},
                                {"cluster link remove", link_remove},
                                {"cluster link update", link_update}});
  return kBodies;
}

}  // namespace mainstay::cli
