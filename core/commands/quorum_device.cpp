// SPDX-License-Identifier: Apache-2.0
// `mainstay quorum device …`: a server outside of the cluster has a vote in it.
#include "core/hosts/quorum_device.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/corosync_conf/conf_device.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/hosts_lock.h"

namespace mainstay::cli {
namespace {

using corosync_conf::ConfSection;

/// The certificate or key that the order prints there.
Result<std::string> answer_of(const std::string& host, const NodeCommand& order) {
  const auto outcome = do_everywhere({host}, order).front();
  return outcome.error ? *outcome.error : base64_output(host, outcome.output);
}

/// All hosts have certificates for the server, and it one for the cluster.
Status introduce(const Strings& hosts, const std::string& server, const std::string& cluster) {
  const auto certificate = answer_of(server, {"qdevice-serve"});
  if (!certificate) {
    return certificate.error();
  }
  const std::string& first = hosts.front();
  for (const HostFile& file : device_files(*certificate, "")) {
    if (execute(Procedure{send_file({first}, file)}) != kDone) {
      return fail(
          Errc::internal,
          "cannot distribute the quorum device certificates. The cluster configuration was "
          "not changed. Check that all nodes and the quorum server are reachable, and retry");
    }
  }
  const auto request = answer_of(first, {"qdevice-request", {cluster}});
  const auto signed_one =
      request ? answer_of(server, {"qdevice-sign", {cluster, *request}}) : request;
  const auto key =
      signed_one ? answer_of(first, {"qdevice-take", {cluster, *signed_one}}) : signed_one;
  if (!key) {
    return key.error();
  }
  Procedure steps;
  for (const HostFile& file : device_files(*certificate, *key)) {
    steps.push_back(send_file(hosts, file));
  }
  steps.push_back({.announced = {},
                   .hosts = {hosts.begin() + 1, hosts.end()},
                   .action = NodeCommand{"qdevice-use-files"},
                   .done = "",
                   .failure = "unable to install the quorum device certificates"});
  return execute(steps) == kDone ? Status(Done{})
                                 : fail(Errc::internal,
                                        "cannot distribute the quorum device certificates. The "
                                        "cluster configuration was not changed. Check that all "
                                        "nodes and the quorum server are reachable, and retry");
}

/// The new file on all hosts, and then what else there is to do.
int put_conf(const Strings& hosts, const ConfSection& conf, bool while_running, Procedure then) {
  Procedure steps = change_corosync_conf(hosts, corosync_conf_file(conf), while_running);
  std::move(then.begin(), then.end(), std::back_inserter(steps));
  return execute(steps);
}

/// Whether there are options that go with no device: a running corosync does not give them up.
bool contradicts_device(const ConfSection& conf) {
  const auto quorum = conf.sections("quorum");
  return std::any_of(quorum.begin(), quorum.end(), [](const ConfSection* section) {
    const auto is_set = [&](const char* name) {
      const std::string value = section->value_of(name);
      return !value.empty() && value != "0";
    };
    return is_set("auto_tie_breaker") || is_set("last_man_standing");
  });
}

int qdevice_status(const Invocation& invocation) {
  return run_program({"corosync-qdevice-tool", invocation.has("full") ? "-sv" : "-s"});
}

int device_add(const Invocation& invocation) {
  HostsLock lock;
  auto conf = conf_of(invocation);
  if (!conf) {
    return print_error(conf.error());
  }
  const bool while_running = !contradicts_device(*conf);
  if (const Status added = add_device(*conf, invocation.args); !added) {
    return print_error(added.error());
  }
  if (invocation.has("corosync_conf")) {
    return write_other_conf(invocation, *conf);
  }
  const auto cluster = configured_cluster();
  if (!cluster) {
    return print_error(cluster.error());
  }
  const Strings hosts = hosts_for(invocation);
  if (!lock.acquire(hosts)) {
    return kFailed;
  }
  const std::string server = quorum_device(*conf).of_model.at("host");
  print_notice("Setting up certificates for the nodes and for the quorum device '" + server +
               "'...");
  if (const Status known = introduce(hosts, server, cluster->cluster_name); !known) {
    return print_error(known.error());
  }
  return put_conf(hosts, *conf, while_running || invocation.force, start_device(hosts));
}

int change_device(const Invocation& invocation, const std::function<Status(ConfSection&)>& change,
                  Procedure (*then)(const Strings&)) {
  HostsLock lock;
  auto conf = conf_of(invocation);
  if (!conf) {
    return print_error(conf.error());
  }
  if (const Status changed = change(*conf); !changed) {
    return print_error(changed.error());
  }
  if (invocation.has("corosync_conf")) {
    return write_other_conf(invocation, *conf);
  }
  const Strings hosts = hosts_for(invocation);
  return lock.acquire(hosts) ? put_conf(hosts, *conf, true, then(hosts)) : kFailed;
}

int device_update(const Invocation& invocation) {
  return invocation.args.empty()
             ? print_usage_error("'quorum device update' requires at least one NAME=VALUE")
             : change_device(
                   invocation,
                   [&](ConfSection& conf) { return update_device(conf, invocation.args); },
                   restart_device);
}

int device_remove(const Invocation& invocation) {
  return change_device(invocation, corosync_conf::remove_device, stop_device);
}

int heuristics_remove(const Invocation& invocation) {
  return change_device(invocation, corosync_conf::remove_heuristics, restart_device);
}

constexpr std::array kDeviceOptions = {kSkipOffline, kOtherConf};
constexpr auto kDeviceStatusOptions =
    std::to_array<OptionSpec>({{"--full", "Show more details", OptionSpec::Kind::flag}});

constexpr auto kHeuristicsCommands = command_table({
    {"remove,delete", "Remove all heuristics of the quorum device", "",
     "mainstay quorum device heuristics remove", heuristics_remove, kDeviceOptions},
});

constexpr auto kDeviceCommands = command_table({
    {"add",
     "Add a quorum device to the cluster\n"
     "HOST is a host outside the cluster on which corosync-qnetd is installed. The command sets up "
     "the certificates and starts corosync-qdevice on the nodes.",
     "[sync_timeout=MS] [timeout=MS] model net host=HOST algorithm=ffsplit|lms [NAME=VALUE]… "
     "[heuristics mode=on|sync|off exec_NAME=COMMAND…]",
     "mainstay quorum device add model net host=192.0.2.30 algorithm=ffsplit", device_add,
     kDeviceOptions},
    {"update", "Change the options of the quorum device",
     "[NAME=VALUE]… [model NAME=VALUE…] [heuristics NAME=VALUE…]",
     "mainstay quorum device update model algorithm=lms", device_update, kDeviceOptions},
    {"remove,delete", "Remove the quorum device from the cluster", "",
     "mainstay quorum device remove", device_remove, kDeviceOptions},
    {.names = "heuristics",
     .text = "Manage the heuristics of the quorum device\n"
             "Heuristics are commands that each node runs. The quorum device uses their results to "
             "choose a partition. Set them with 'quorum device update'.",
     .commands = kHeuristicsCommands},
    {"status", "Show the status of corosync-qdevice on the local node", "",
     "mainstay quorum device status", qdevice_status, kDeviceStatusOptions},
});

constexpr auto kQuorumDeviceCommands = command_table({
    {.names = "device",
     .text = "Manage the quorum device, a server outside the cluster that provides votes",
     .commands = kDeviceCommands},
});

}  // namespace

CommandList quorum_device_commands() {
  return kQuorumDeviceCommands;
}

}  // namespace mainstay::cli
