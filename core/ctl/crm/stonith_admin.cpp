// SPDX-License-Identifier: Apache-2.0
// stonith_admin: fences a node, confirms that one is off, tells who was fenced and what there is to
// fence with.

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/command/crm/fence_history.h"
#include "core/command/edit/fencing_levels.h"
#include "core/command/show/fencing_text.h"
#include "core/ctl/agent_verdict.h"
#include "core/ctl/crm/answer.h"
#include "core/ctl/crm/tool.h"
#include "core/fencing/choice.h"
#include "core/fencing/means.h"
#include "ocf-compat/fence_agent.h"

namespace mainstay::ctl::crm {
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
  bool devices = false;
  bool installed = false;
  bool metadata = false;
  bool cleanup = false;
  bool broadcast = false;
  bool validate = false;
  std::map<std::string, std::string> parameters;  ///< for the agent
  std::string tolerance;
  std::string ignored;
};

/// "registered fence devices", each of which is a "device".
int print_list(Run& run, const Words& names, const char* list, const char* what) {
  run.tell_list(list, what, names);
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

/// Success says that the node has nothing any more: who asks goes on as if it were so.
int fence(Run& run, const std::string& node, const std::string& action,
          const std::string& tolerance) {
  if (was_done(run, node, action, tolerance)) {
    return kOk;
  }
  const Status done = run.cluster().fence(node, action, run.program());
  if (done) {
    return kOk;
  }
  const bool unknown = done.error().code == make_error_code(Errc::not_found);
  return run.complain(
      unknown ? done.error()
              : fail(Errc::timed_out, "Couldn't fence " + node + ": " + done.error().context));
}

int reboot(Run& run, const StonithOptions& asked) {
  return fence(run, asked.reboot, "reboot", asked.tolerance);
}
int switch_off(Run& run, const StonithOptions& asked) {
  return fence(run, asked.off, "off", asked.tolerance);
}
int unfence(Run& run, const StonithOptions& asked) {
  return fence(run, asked.on, "on", asked.tolerance);
}
int confirm(Run& run, const StonithOptions& asked) {
  const Status done = run.cluster().confirm_fenced(asked.confirm, run.program());
  return done ? kOk : run.complain(done.error());
}

int list_devices(Run& run, const StonithOptions& asked) {
  const auto known = run.state();
  if (!known) {
    return run.complain(known.error());
  }
  Words names = command::device_ids(known->snapshot.cib);
  if (!asked.devices_for.empty()) {
    const std::string& node = asked.devices_for;
    names.clear();
    for (const fencing::Device& device :
         fencing::means_of(known->snapshot.cib, known->state, node).devices) {
      if (!fencing::question_of(device).empty() || fencing::can_fence(device, node)) {
        names.push_back(device.id);
      }
    }
  }
  return print_list(run, names, "registered fence devices", "device");
}

int list_installed(Run& run, const StonithOptions& /*asked*/) {
  return print_list(run, ocf::list_fence_agents({}), "installed fence devices", "device");
}

/// Nodes, as the device's parameters say; one that must be asked answers when it is needed.
int list_targets(Run& run, const StonithOptions& asked) {
  const auto known = run.state();
  if (!known) {
    return run.complain(known.error());
  }
  const auto devices = fencing::means_of(known->snapshot.cib, known->state, "").devices;
  const auto device = std::find_if(devices.begin(), devices.end(),
                                   [&](const auto& it) { return it.id == asked.targets_of; });
  if (device == devices.end()) {
    return run.nothing_there();
  }
  Words targets;
  for (const model::NodeState& node : known->state.nodes) {
    if (fencing::can_fence(*device, node.name)) {
      targets.push_back(node.name);
    }
  }
  return print_list(run, targets, "fence targets", "target");
}

/// Whether the device answers, asked from this host.
int query_device(Run& run, const StonithOptions& asked) {
  const auto known = run.state();
  if (!known) {
    return run.complain(known.error());
  }
  const Invocation here;
  const auto answer = act_here(here, known->snapshot.cib, asked.query, "monitor");
  if (!answer) {
    return run.complain(answer.error());
  }
  return answer->exit_code == 0
             ? kOk
             : run.complain(fail(Errc::unavailable, asked.query + ": " + answer->reason));
}

int tell_last(Run& run, const StonithOptions& asked) {
  const auto snapshot = run.cluster().load();
  if (!snapshot) {
    return run.complain(snapshot.error());
  }
  const auto& past = snapshot->cluster.value_or(control::ClusterStatus{}).past_fencings;
  const auto last = std::find_if(past.rbegin(), past.rend(), [&](const auto& it) {
    return it.target == asked.last && it.succeeded && it.action != "on";
  });
  const std::string when = last == past.rend() ? "" : command::local_time(last->ended);
  if (run.as_xml()) {
    run.xml().add("last-fenced", {{"target", asked.last}, {"when", when}});
  }
  run.print(when.empty() ? formatted("Node {} has never been fenced\n", asked.last)
                         : formatted("Node {} last fenced at: {}\n", asked.last, when));
  return kOk;
}

int tell_metadata(Run& run, const StonithOptions& asked) {
  const std::string path = ocf::fence_agent_path({}, asked.agent);
  if (path.empty()) {
    return asked.agent.empty()
               ? run.complain(kUsage, "Please specify an agent to query using -a,--agent [value]")
               : run.complain(kNoSuch, "Can't get fence agent meta-data: No such device");
  }
  const auto ended = run_captured({path, "-o", "metadata"});
  if (!ended || ended->exit_status != 0) {
    return run.complain(
        fail(Errc::not_found, "agent " + asked.agent + " is not installed or does not answer"));
  }
  if (run.as_xml()) {
    run.xml().add_text("metadata", ended->output);
  }
  run.print(ended->output);
  return kOk;
}

/// The agent's opinion of parameters; no device is asked.
int validate(Run& run, const StonithOptions& asked) {
  const auto info = ocf::describe_fence_agent({}, asked.agent);
  if (!info) {
    return run.complain(info.error());
  }
  agent::AgentCall call;
  call.action = "validate-all";
  call.standard = "stonith";
  call.type = asked.agent;
  call.parameters = asked.parameters;
  call.meta = {{agent::kTargetMeta, host_name()}};  // agents want to be told some plug
  const ocf::ShellOutcome ended = ocf::run_fence_agent(call, *info, {}, {}, {});
  const bool valid = !ended.timed_out && ended.result.code == agent::OcfExitCode::success;
  if (!ended.result.reason.empty()) {
    print_to(stderr, "{}\n", ended.result.reason);
  }
  if (run.as_xml()) {
    run.xml().add("validate", {{"agent", asked.agent}, {"valid", report::yes_no(valid)}});
  }
  run.print(formatted("Validation of {} {}\n", asked.agent, valid ? "succeeded" : "failed"));
  return valid ? kOk : kError;
}

int tell_history(Run& run, const StonithOptions& asked) {
  const std::string node = asked.history == "*" ? "" : asked.history;
  if (asked.cleanup) {
    const Status done = run.cluster().forget_fencings(node);
    return done ? kOk : run.complain(done.error());
  }
  const auto known = run.state();
  if (!known) {
    return run.complain(known.error());
  }
  const control::ClusterStatus cluster = known->snapshot.cluster.value_or(control::ClusterStatus{});
  if (run.as_xml()) {
    report::XmlLines& xml = run.xml();
    const std::size_t count = command::crm::count_fence_events(cluster, known->state, node);
    xml.open("list", {{"name", "fencing history"}, {"count", std::to_string(count)}});
    command::crm::add_fence_events(xml, cluster, known->state, node);
    xml.close();
    return kOk;
  }
  for (const fencing::Fencing& each : cluster.fencings) {
    if (node.empty() || each.target == node) {
      run.print(command::fencing_text(each) + "\n");
    }
  }
  for (const std::string& each : command::crm::fencings_to_begin(cluster, known->state)) {
    if (node.empty() || each == node) {
      run.print(formatted("{} of {} pending\n", known->state.options.fencing_action, each));
    }
  }
  for (const std::string& line : command::fencing_history(cluster.past_fencings, node)) {
    run.print(line + "\n");
  }
  return kOk;
}

/// The first that was asked for counts.
int act(Run& run, const StonithOptions& asked) {
  using Act = int (*)(Run&, const StonithOptions&);
  const std::array<std::pair<bool, Act>, 13> acts{{{!asked.history.empty(), tell_history},
                                                   {!asked.last.empty(), tell_last},
                                                   {!asked.confirm.empty(), confirm},
                                                   {!asked.on.empty(), unfence},
                                                   {!asked.off.empty(), switch_off},
                                                   {!asked.reboot.empty(), reboot},
                                                   {asked.metadata, tell_metadata},
                                                   {asked.validate, validate},
                                                   {!asked.devices_for.empty(), list_devices},
                                                   {!asked.targets_of.empty(), list_targets},
                                                   {!asked.query.empty(), query_device},
                                                   {asked.devices, list_devices},
                                                   {asked.installed, list_installed}}};
  for (const auto& [is_wanted, function] : acts) {
    if (is_wanted) {
      return function(run, asked);
    }
  }
  return run.complain(fail(Errc::invalid_input, "no command is given"));
}

}  // namespace

int stonith_admin(int argc, char** argv) {
  Run run("stonith_admin");
  StonithOptions asked;
  const Grammar app = run.grammar();
  app.set_help_flag("-?,--help,--help-all");
  app.add_option("-B,--reboot", asked.reboot, "Reboot this node by its fencing device");
  app.add_option("-F,--fence", asked.off, "Switch this node off");
  app.add_option("-U,--unfence", asked.on, "Unfence this node");
  app.add_option("-C,--confirm", asked.confirm, "This node is off: somebody has seen to it");
  app.add_option("-H,--history", asked.history, "Who was fenced: a node, or '*'");
  app.add_flag("-c,--cleanup", asked.cleanup, "With --history: forget it");
  app.add_flag("-b,--broadcast", asked.broadcast, "Of no effect: all nodes know the same");
  app.add_option("-h,--last", asked.last, "When this node was fenced last");
  app.add_flag("-L,--list-registered", asked.devices, "List the devices");
  app.add_option("-l,--list", asked.devices_for, "List the devices that can fence this node");
  app.add_flag("-I,--list-installed", asked.installed, "List the agents of this host");
  app.add_option("-s,--list-targets", asked.targets_of,
                 "List the nodes that this device can fence");
  app.add_option("-Q,--query", asked.query, "Whether this device answers");
  app.add_flag("-M,--metadata", asked.metadata, "Show what an agent (-a) says of itself");
  app.add_flag("-K,--validate", asked.validate, "Ask an agent (-a) what it thinks of options (-o)");
  app.add_option(
         "-o,--option",
         [&](const std::string& pair) {
           const std::size_t equals = pair.find('=');
           asked.parameters[pair.substr(0, equals)] =
               equals == std::string::npos ? "" : pair.substr(equals + 1);
         },
         "NAME=VALUE, for --validate")
      .may_repeat();
  app.add_option("--tolerance", asked.tolerance, "Enough if it was done so short a time ago");
  app.add_option("-a,--agent", asked.agent, "An agent, as fence_ipmilan");
  run.offer_forms({"text", "xml", "html"});
  app.add_option("--tag,-T,-t,--timeout,-y,--delay", asked.ignored, "Of no effect").last_counts();
  app.add_flag("-q,--quiet", run.quiet, "Print less");
  const auto ended = run.parse(argc, argv);
  return ended ? *ended : run.end(act(run, asked));
}

}  // namespace mainstay::ctl::crm
