// SPDX-License-Identifier: Apache-2.0
// `mainstay qdevice …`: corosync-qnetd on this host, the quorum device of clusters.
#include <filesystem>

#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/hosts/quorum_device.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {
namespace {

constexpr const char* kQnetd = "corosync-qnetd";

/// "net", and at most `more` words behind it.
bool names_model(const Strings& args, std::size_t more = 0) {
  return !args.empty() && args[0] == "net" && args.size() <= 1 + more;
}
int no_model() {
  return print_usage_error("this command requires the quorum device model 'net' as its argument");
}

int run_and_print(const Strings& args, const char* done) {
  const int code = run_program(args);
  if (code == kDone) {
    print_notice(done);
  }
  return code;
}

int for_unit(const Invocation& invocation, const char* verb, const char* done) {
  return names_model(invocation.args) ? run_and_print({"systemctl", verb, kQnetd}, done)
                                      : no_model();
}
int start_server(const Invocation& invocation) {
  return for_unit(invocation, "start", "quorum device started");
}
int stop_server(const Invocation& invocation) {
  return for_unit(invocation, "stop", "quorum device stopped");
}
int enable_server(const Invocation& invocation) {
  return for_unit(invocation, "enable", "quorum device enabled");
}
int disable_server(const Invocation& invocation) {
  return for_unit(invocation, "disable", "quorum device disabled");
}
int kill_server(const Invocation& invocation) {
  return names_model(invocation.args)
             ? run_and_print({"systemctl", "kill", "--signal=KILL", kQnetd}, "quorum device killed")
             : no_model();
}

int set_up_server(const Invocation& invocation) {
  if (invocation.args != Strings{"model", "net"}) {
    return print_usage_error("'qdevice setup' requires the arguments 'model net'");
  }
  Invocation server = invocation;
  server.args = {"net"};
  int code = run_and_print(orders_command("qnetd-prepare"), "Quorum device 'net' initialized");
  code = code == kDone && invocation.has("enable") ? enable_server(server) : code;
  return code == kDone && invocation.has("start") ? start_server(server) : code;
}

int destroy_server(const Invocation& invocation) {
  if (!names_model(invocation.args)) {
    return no_model();
  }
  const auto clusters = run_captured({"corosync-qnetd-tool", "-l"});
  if (!invocation.force && clusters && clusters->output.contains("Cluster \"")) {
    return print_error(
        fail(Errc::conflict,
             "cannot destroy the quorum device: clusters are using it (see 'mainstay qdevice "
             "status net'). Remove it from those clusters first, or use --force to override"));
  }
  return run_and_print(orders_command("qnetd-destroy"),
                       "Quorum device 'net' configuration files removed");
}

int server_status(const Invocation& invocation) {
  if (!names_model(invocation.args, 1)) {
    return no_model();
  }
  const std::string more = invocation.has("full") ? "v" : "";
  Strings clusters = {"corosync-qnetd-tool", "-l" + more};
  if (invocation.args.size() == 2) {
    clusters.insert(clusters.end(), {"-c", invocation.args[1]});
  }
  const int code = run_program({"corosync-qnetd-tool", "-s" + more});
  return code == kDone ? run_program(clusters) : code;
}

int destroy_client(const Invocation& /*invocation*/) {
  for (const char* path : {kQdeviceDatabase, kQdeviceServerFile, kQdeviceKeyFile}) {
    std::error_code error;
    if (std::filesystem::remove_all(path, error); error) {
      return print_error(formatted("cannot remove {}: {}", path, error.message()));
    }
  }
  return kDone;
}

constexpr auto kNetClientCommands = command_table({
    {"destroy", "Remove this node's certificates for the quorum device", "",
     "mainstay qdevice net-client destroy", destroy_client},
});

constexpr auto kServerSetupOptions = std::to_array<OptionSpec>({
    {"--start", "Start corosync-qnetd after the setup", OptionSpec::Kind::flag},
    {"--enable", "Start corosync-qnetd at boot", OptionSpec::Kind::flag},
});

constexpr auto kServerStatusOptions =
    std::to_array<OptionSpec>({{"--full", "Show more details", OptionSpec::Kind::flag}});

constexpr auto kServerCommands = command_table({
    {"setup", "Create the certificates of the quorum device server", "model net",
     "mainstay qdevice setup model net --start --enable", set_up_server, kServerSetupOptions},
    {"status", "Show the status of the server and the clusters that use it", "net [CLUSTER]",
     "mainstay qdevice status net", server_status, kServerStatusOptions},
    {"start", "Start the quorum device server", "net", "mainstay qdevice start net", start_server},
    {"stop", "Stop the quorum device server", "net", "mainstay qdevice stop net", stop_server},
    {"kill", "Kill the quorum device server immediately", "net", "mainstay qdevice kill net",
     kill_server},
    {"enable", "Start the quorum device server at boot", "net", "mainstay qdevice enable net",
     enable_server},
    {"disable", "Do not start the quorum device server at boot", "net",
     "mainstay qdevice disable net", disable_server},
    {"destroy",
     "Stop the quorum device server and remove its certificates\n"
     "The command requires --force while clusters are using the server.",
     "net", "mainstay qdevice destroy net", destroy_server},
    {.names = "net-client",
     .text = "Manage this node's certificates for the quorum device (for automation)",
     .commands = kNetClientCommands,
     .unlisted = true},
});

}  // namespace

Command qdevice_command() {
  return {
      .names = "qdevice",
      .text =
          "Manage the quorum device server (corosync-qnetd) on this host\nRun these commands on a "
          "host outside the cluster. To use the server in a cluster, see 'mainstay quorum device'.",
      .commands = kServerCommands};
}

}  // namespace mainstay::cli
