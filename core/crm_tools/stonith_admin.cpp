// SPDX-License-Identifier: Apache-2.0
// stonith_admin: fences a node, confirms that one is off, lists the fencing history and the
// devices, and registers devices and levels.

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/cib/settings.h"
#include "core/cib_edit/fence_registration.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"
#include "core/report/status/fence_history.h"
#include "core/report/status/fencing_text.h"
#include "ocf-compat/fence_agent.h"

namespace mainstay::cli::crm {
namespace {

struct StonithOptions {
  std::string reboot;
  std::string off;
  std::string on;
  std::string confirm;
  std::string history;
  std::string last;
  std::string devices_for;
  std::string targets_of;
  std::string query;
  std::string agent;
  std::string register_device;
  std::string deregister_device;
  std::string register_level;
  std::string deregister_level;
  int index = 0;
  Strings level_devices;
  bool as_node_id = false;
  bool devices = false;
  bool installed = false;
  bool metadata = false;
  bool cleanup = false;
  bool broadcast = false;
  bool validate = false;
  std::map<std::string, std::string> parameters;  ///< for the agent
  std::string tolerance;
  std::string tag;
  int timeout = 0;  ///< in seconds; 0: see timeout_of()
  int delay = 0;    ///< in seconds; negative: no delay at all
  Strings missing_variables;
  Strings ignored;
};

/// Without the option, a slow device gets at least the default of Pacemaker's tool.
Duration timeout_of(const StonithOptions& request, Duration of_cluster) {
  constexpr Duration kDefaultTimeout{120'000};
  return request.timeout > 0 ? std::chrono::seconds(request.timeout)
                             : std::max(of_cluster, kDefaultTimeout);
}

std::string client_of(const Run& run, const StonithOptions& request) {
  return run.program() + (request.tag.empty() ? "" : "." + request.tag);
}

/// "registered fence devices", each of which is a "device".
int print_list(Run& run, const Strings& names, const char* list, const char* what) {
  run.output_list(list, what, names);
  run.print(formatted("{} fence {}{} found\n", names.size(), what, names.size() == 1 ? "" : "s"));
  return kOk;
}

bool was_done(Run& run, const std::string& node, const std::string& action,
              const std::string& tolerance) {
  const auto age = cib::parse_duration(tolerance);
  if (!age) {
    return false;
  }
  const auto known = run.cluster().load();
  if (!known || !known->cluster) {
    return false;
  }
  const WallTime since = wall_now() - *age;
  const auto& past = known->cluster->past_fencings;
  return std::any_of(past.begin(), past.end(), [&](const fencing::PastFencing& each) {
    return each.succeeded && each.target == node && each.action == action && each.ended >= since;
  });
}

/// After a success, the caller relies on the node running nothing.
int fence(Run& run, const StonithOptions& request, const std::string& node,
          const std::string& action) {
  if (was_done(run, node, action, request.tolerance)) {
    return kOk;
  }
  fencing::Timing timing{.delay = std::chrono::seconds(std::max(request.delay, 0)),
                         .skips_device_delays = request.delay < 0};
  const auto at = run.cluster().load_now();
  timing.timeout =
      timeout_of(request, at ? cib::Settings(at->cib).cluster().fencing_timeout : Duration{0});
  const Status done = run.cluster().fence({.node = node,
                                           .action = action,
                                           .client = client_of(run, request),
                                           .timing = timing,
                                           .allows_any_host = true});
  if (done) {
    return kOk;
  }
  const auto& [code, reason] = done.error();
  const bool is_unknown = code == Errc::not_found || code == std::errc::no_such_device;
  const int failure = action == "on" ? kError : kTimedOut;
  return run.print_error(
      is_unknown ? kNoSuch : failure,
      formatted("Couldn't {} {}: {}", action == "on" ? "unfence" : "fence", node, reason));
}

int reboot(Run& run, const StonithOptions& request) {
  return fence(run, request, request.reboot, "reboot");
}
int switch_off(Run& run, const StonithOptions& request) {
  return fence(run, request, request.off, "off");
}
int unfence(Run& run, const StonithOptions& request) {
  return fence(run, request, request.on, "on");
}
int confirm(Run& run, const StonithOptions& request) {
  const Status done =
      run.cluster().confirm_fenced(request.confirm, client_of(run, request).c_str());
  return done ? kOk : run.print_error(done.error());
}

int change_registration(Run& run, const StonithOptions& request) {
  if (!request.register_device.empty() && request.agent.empty()) {
    return run.print_error(kUsage, "Please specify an agent to query using -a,--agent [value]");
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  return run.perform(*snapshot, [&](const Snapshot& at) {
    if (!request.register_device.empty()) {
      return cib_edit::register_device(at.cib, request.register_device, request.agent,
                                       {request.parameters.begin(), request.parameters.end()});
    }
    if (!request.register_level.empty()) {
      return cib_edit::register_level(at.cib, request.register_level, request.index,
                                      request.level_devices);
    }
    return request.deregister_device.empty()
               ? cib_edit::deregister_level(at.cib, request.deregister_level, request.index)
               : cib_edit::deregister_device(at.cib, request.deregister_device);
  });
}

/// A device whose parameters do not name its targets is queried from this host.
bool can_fence(const fencing::Device& device, const std::string& target, Duration timeout) {
  const std::string question = fencing::query_of(device);
  if (question.empty()) {
    return fencing::can_fence(device, target);
  }
  const auto answer = query_device_here(device, question, target, timeout);
  return answer && !answer->timed_out && answer->fault.empty() && answer->exit_code == 0;
}

int list_devices(Run& run, const StonithOptions& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  Strings names = cib_edit::device_ids(known->snapshot.cib);
  if (!request.devices_for.empty()) {
    const std::string& node = request.devices_for;
    names.clear();
    const fencing::FencingConfig config =
        fencing::config_of(known->snapshot.cib, known->state, node);
    for (const fencing::Device& device : config.devices) {
      if (can_fence(device, node, timeout_of(request, config.timeout))) {
        names.push_back(device.id);
      }
    }
  }
  return print_list(run, names, "registered fence devices", "device");
}

int list_installed(Run& run, const StonithOptions& /*asked*/) {
  return print_list(run, ocf::list_fence_agents({}), "installed fence devices", "device");
}

/// Only nodes of the cluster are listed.
int list_targets(Run& run, const StonithOptions& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const fencing::FencingConfig config = fencing::config_of(known->snapshot.cib, known->state, "");
  const auto device = std::ranges::find(config.devices, request.targets_of, &fencing::Device::id);
  if (device == config.devices.end()) {
    return run.nothing_there();
  }
  Strings targets;
  for (const model::NodeState& node : known->state.nodes) {
    if (can_fence(*device, node.name, timeout_of(request, config.timeout))) {
      targets.push_back(node.name);
    }
  }
  return print_list(run, targets, "fence targets", "target");
}

/// Whether the device responds to this host.
int query_device(Run& run, const StonithOptions& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const fencing::FencingConfig config = fencing::config_of(known->snapshot.cib, known->state, "");
  const auto device = std::ranges::find(config.devices, request.query, &fencing::Device::id);
  const Invocation here;
  // A disabled device is not among the means, but it can be tested.
  const auto answer =
      device == config.devices.end()
          ? act_here(here, known->snapshot.cib, request.query, "monitor")
          : query_device_here(*device, "monitor", "", timeout_of(request, config.timeout));
  if (!answer) {
    return run.print_error(answer.error());
  }
  if (answer->timed_out) {
    return run.print_error(kTimedOut, request.query + ": the fence device timed out");
  }
  return answer->exit_code == 0 && answer->fault.empty()
             ? kOk
             : run.print_error(kError, request.query + ": " + answer->reason + answer->fault);
}

int print_last(Run& run, const StonithOptions& request) {
  const auto snapshot = run.cluster().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const ipc::ClusterStatus cluster = snapshot->cluster.value_or(ipc::ClusterStatus{});
  std::string target = request.last;
  for (const model::Node& node : cluster.view.configured) {
    if (request.as_node_id && std::to_string(node.id) == request.last) {
      target = node.name;
    }
  }
  const auto& past = cluster.past_fencings;
  const auto last = std::find_if(past.rbegin(), past.rend(), [&](const auto& it) {
    return it.target == target && it.succeeded && it.action != "on";
  });
  const std::string when = last == past.rend() ? "" : cib_edit::local_time(last->ended);
  if (run.as_xml()) {
    run.xml().add("last-fenced", {{"target", request.last}, {"when", when}});
  }
  run.print(when.empty() ? formatted("Node {} has never been fenced\n", request.last)
                         : formatted("Node {} last fenced at: {}\n", request.last, when));
  return kOk;
}

int print_metadata(Run& run, const StonithOptions& request) {
  const std::string path = ocf::fence_agent_path({}, request.agent);
  if (path.empty()) {
    return request.agent.empty()
               ? run.print_error(kUsage,
                                 "Please specify an agent to query using -a,--agent [value]")
               : run.print_error(kNoSuch, "Can't get fence agent meta-data: No such device");
  }
  const auto ended = run_captured({path, "-o", "metadata"});
  if (!ended || ended->exit_status != 0) {
    return run.print_error(
        fail(Errc::not_found,
             "agent " + request.agent + " is not installed or does not provide valid metadata"));
  }
  if (run.as_xml()) {
    run.xml().add_cdata("metadata", ended->output);
  }
  run.print(ended->output);
  return kOk;
}

/// The agent validates the parameters without contacting a device.
int validate(Run& run, const StonithOptions& request) {
  const auto info = ocf::describe_fence_agent({}, request.agent);
  if (!info) {
    return run.print_error(info.error());
  }
  agent::AgentCall call;
  call.action = "validate-all";
  call.standard = "stonith";
  call.type = request.agent;
  call.parameters = request.parameters;
  call.meta = {{agent::kTargetMeta, host_name()}};  // Agents require some plug.
  const ocf::ShellOutcome ended = ocf::run_fence_agent(call, *info, {}, {}, {});
  const bool valid = !ended.timed_out && ended.result.code == agent::OcfExitCode::success;
  if (!ended.result.reason.empty() && run.as_xml()) {
    run.print_error(kError, ended.result.reason);
  } else if (!ended.result.reason.empty()) {
    print_to(stderr, "{}\n", ended.result.reason);
  }
  if (run.as_xml()) {
    run.xml().add("validate", {{"agent", request.agent}, {"valid", report::yes_no(valid)}});
  }
  run.print(formatted("Validation of {} {}\n", request.agent, valid ? "succeeded" : "failed"));
  return valid ? kOk : kError;
}

int print_history(Run& run, const StonithOptions& request) {
  const std::string node = request.history == "*" ? "" : request.history;
  if (request.cleanup) {
    const Status done = run.cluster().forget_fencings(node);
    return done ? kOk : run.print_error(done.error());
  }
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const ipc::ClusterStatus cluster = known->snapshot.cluster.value_or(ipc::ClusterStatus{});
  if (run.as_xml()) {
    report::XmlLines& xml = run.xml();
    const std::size_t count = report::count_fence_events(cluster, known->state, node);
    xml.open("list", {{"name", "fencing history"}, {"count", std::to_string(count)}});
    report::add_fence_events(xml, cluster, known->state, node);
    xml.close();
    return kOk;
  }
  for (const fencing::Fencing& each : cluster.fencings) {
    if (node.empty() || each.target == node) {
      run.print(report::fencing_text(each) + "\n");
    }
  }
  for (const std::string& each : report::fencings_to_begin(cluster, known->state)) {
    if (node.empty() || each == node) {
      run.print(formatted("{} of {} pending\n", known->state.options.fencing_action, each));
    }
  }
  for (const std::string& line : report::fencing_history(cluster.past_fencings, node)) {
    run.print(line + "\n");
  }
  return kOk;
}

/// The first requested action is run.
int act(Run& run, const StonithOptions& request) {
  if (!request.missing_variables.empty()) {
    return run.print_error(kUsage, "Invalid option: -e " + request.missing_variables.front());
  }
  using Act = int (*)(Run&, const StonithOptions&);
  const bool registers = !(request.register_device + request.deregister_device +
                           request.register_level + request.deregister_level)
                              .empty();
  const std::array<std::pair<bool, Act>, 14> acts{{{registers, change_registration},
                                                   {!request.history.empty(), print_history},
                                                   {!request.last.empty(), print_last},
                                                   {!request.confirm.empty(), confirm},
                                                   {!request.on.empty(), unfence},
                                                   {!request.off.empty(), switch_off},
                                                   {!request.reboot.empty(), reboot},
                                                   {request.metadata, print_metadata},
                                                   {request.validate, validate},
                                                   {!request.devices_for.empty(), list_devices},
                                                   {!request.targets_of.empty(), list_targets},
                                                   {!request.query.empty(), query_device},
                                                   {request.devices, list_devices},
                                                   {request.installed, list_installed}}};
  for (const auto& [is_wanted, function] : acts) {
    if (is_wanted) {
      return function(run, request);
    }
  }
  return run.print_error(
      fail(Errc::invalid_input, "no command specified. Use --help for usage information"));
}

/// A unit is allowed, and other text stands for the default.
void add_seconds(const Grammar& app, const char* names, int& seconds, const char* text) {
  const auto read = [&seconds](const std::string& value) {
    const auto given = std::chrono::ceil<std::chrono::seconds>(std::min<Duration>(
        cib::parse_duration(value).value_or(Duration{0}), std::chrono::hours(24)));
    seconds = value.starts_with('-') ? -1 : static_cast<int>(given.count());
  };
  app.add_option(names, read, text).last_counts();
}

void add_registration_options(const Grammar& app, StonithOptions& request) {
  app.add_option(
         "-o,--option",
         [&](const std::string& pair) {
           const std::size_t equals = pair.find('=');
           request.parameters[pair.substr(0, equals)] =
               equals == std::string::npos ? "" : pair.substr(equals + 1);
         },
         "With --register or --validate: a device parameter as NAME=VALUE")
      .may_repeat();
  app.add_option(
         "-e,--env-option",
         [&](const std::string& name) {
           request.parameters[name] = environment(("OCF_RESKEY_" + name).c_str());
           if (request.parameters[name].empty()) {
             request.missing_variables.push_back(name);
           }
         },
         "Like --option, but read the value from the environment variable OCF_RESKEY_NAME")
      .may_repeat();
  app.add_option("-R,--register", request.register_device,
                 "Add a device with an agent (-a) and options (-o)");
  app.add_option("-D,--deregister", request.deregister_device, "Remove a device that -R added");
  app.add_option(
      "-r,--register-level", request.register_level,
      "Add devices (-v) to a fencing level (-i) of this target: NAME, @PATTERN or ATTRIBUTE=VALUE");
  app.add_option("-d,--deregister-level", request.deregister_level,
                 "Remove a fencing level (-i) that -r added for this target");
  app.add_option("-i,--index", request.index, "Fencing level, from 1 to 9");
  app.add_option(
         "-v,--device", [&](const std::string& id) { request.level_devices.push_back(id); },
         "Fence device to add to the level")
      .may_repeat();
}

}  // namespace

int stonith_admin(int argc, char** argv) {
  Run run("stonith_admin");
  StonithOptions request;
  const Grammar app = run.grammar();
  app.set_help_flag("-?,--help,--help-all");
  app.add_option("-B,--reboot", request.reboot, "Fence this node by rebooting it");
  app.add_option("-F,--fence", request.off, "Fence this node by powering it off");
  app.add_option("-U,--unfence", request.on, "Unfence this node");
  app.add_option(
      "-C,--confirm", request.confirm,
      "Confirm that this node is powered off; verify this first, or shared data can be corrupted");
  app.add_option("-H,--history", request.history,
                 "Show the fencing history of this node ('*' for all nodes)");
  app.add_flag("-c,--cleanup", request.cleanup, "With --history: clear the history");
  app.add_flag("-b,--broadcast", request.broadcast,
               "Has no effect: all nodes have the same fencing history");
  app.add_option("-h,--last", request.last, "Show when this node was last fenced");
  app.add_flag("-L,--list-registered", request.devices, "List the configured fence devices");
  app.add_option("-l,--list", request.devices_for, "List the devices that can fence this node");
  app.add_flag("-I,--list-installed", request.installed,
               "List the fence agents installed on the local node");
  app.add_option("-s,--list-targets", request.targets_of,
                 "List the nodes that this device can fence");
  app.add_option("-Q,--query", request.query, "Check whether this fence device responds");
  app.add_flag("-M,--metadata", request.metadata, "Show the metadata of the agent (-a)");
  app.add_flag("-K,--validate", request.validate, "Validate the options (-o) with the agent (-a)");
  add_registration_options(app, request);
  app.add_flag("-n,--as-node-id", request.as_node_id,
               "With --last: interpret the node as a corosync node ID");
  app.add_option("--tolerance", request.tolerance,
                 "Skip the operation if the same one succeeded within this many seconds");
  app.add_option("-a,--agent", request.agent, "Fence agent, for example fence_ipmilan");
  run.offer_forms({"text", "xml", "html"});
  app.add_option("-T,--tag", request.tag,
                 "Text to append to the client name in the fencing history")
      .last_counts();
  add_seconds(app, "-t,--timeout", request.timeout,
              "Timeout for each device in seconds (default: 120, or a longer stonith-timeout)");
  add_seconds(app, "-y,--delay", request.delay,
              "Seconds to wait before the first device; -1 skips all delays");
  app.add_words(request.ignored, "Ignored, as in Pacemaker");
  app.add_flag("-q,--quiet", run.quiet, "Print less output");
  const auto ended = run.parse(argc, argv);
  return ended ? *ended : run.end(act(run, request));
}

}  // namespace mainstay::cli::crm
