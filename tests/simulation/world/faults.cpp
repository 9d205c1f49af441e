// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/faults.h"

#include <algorithm>
#include <map>
#include <string>

#include "core/cib/duration.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/agent_host.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

struct FaultKind {
  void (*inject)(World&, Node&, const Step&);
  Reach reach;
};

std::string subject_of(const Step& step) {
  return step.args.size() > 1 ? step.args[1] : "";
}

/// For faults that take effect only when the disk, agent or device is used.
template <Fault kFault>
void mark(World& /*world*/, Node& node, const Step& step) {
  node.inject(kFault, step.duration, subject_of(step));
}

template <Fault kFault>
void mark_all(World& world, Node& /*node*/, const Step& step) {
  for (Node& each : world.nodes) {
    mark<kFault>(world, each, step);
  }
}

/// The step is `NAME TIME [SUBJECT]`.
template <Fault kFault>
void mark_with_time(World& /*world*/, Node& node, const Step& step) {
  const Duration time = cib::parse_duration(step.args.at(1)).value();
  node.inject(kFault, step.duration, step.args.size() > 2 ? step.args[2] : "",
              static_cast<int>(time.count()));
}

void slow_down_scheduler(World& world, Node& /*node*/, const Step& step) {
  for (Node& each : world.nodes) {
    mark_with_time<Fault::scheduler_slow>(world, each, step);
  }
}

/// The step is `agent-exit ACTION CODE RESOURCE`.
void set_exit_code(World& /*world*/, Node& node, const Step& step) {
  node.inject(Fault::agent_exit, step.duration, step.args.at(1) + ":" + step.args.at(3),
              std::stoi(step.args[2]));
}

/// The step is `agent-score RESOURCE SCORE`.
void set_score(World& /*world*/, Node& node, const Step& step) {
  node.inject(Fault::agent_score, step.duration, step.args.at(1), std::stoi(step.args.at(2)));
}

void heal_node(World& world, Node& node, const Step& /*step*/) {
  node.heal();
  world.corosync.heal(node.id);
}

void restore_power(World& /*world*/, Node& node, const Step& /*step*/) {
  node.power_on();
}

void lose_power(World& world, Node& node, const Step& step) {
  node.inject(Fault::power_loss, step.duration);
  node.update_power();
  world.loop.after(step.duration, [&node] { node.update_power(); });
}

/// No rule can keep a change whose copies are destroyed, so all other disks must be up to date.
void damage_store(World& world, Node& node, const Step& step) {
  const auto is_copy = [&](const Node& each) {
    return !world.corosync.is_listed(each.id) || each.stored_cib() == node.stored_cib();
  };
  lose_power(world, node, step);
  if (std::ranges::all_of(world.nodes, is_copy)) {
    node.damage_store();
  }
}

void corrupt_store(World& /*world*/, Node& node, const Step& /*step*/) {
  node.damage_store();
}

void erase_store(World& /*world*/, Node& node, const Step& /*step*/) {
  node.overwrite_store("");
}

void black_out(World& world, Node& /*node*/, const Step& step) {
  for (Node& each : world.nodes) {
    lose_power(world, each, step);
  }
}

/// The node stays off until the administrator repairs it, after the first check of recovery.
void break_down(World& /*world*/, Node& node, const Step& /*step*/) {
  node.switched_off.insert(kBrokenHardware);
  node.update_power();
}

void partition(World& world, Node& node, const Step& step) {
  world.corosync.partition({node.id, node_id(subject_of(step))}, step.duration);
}

/// The remote node is on the same side of a partition as `node`.
void isolate_site(World& world, Node& node, const Step& step) {
  world.corosync.partition({node.id}, step.duration);
  for (const Node& other : world.nodes) {
    if (other.id != node.id && world.exists(kFirstRemoteNode)) {
      world.node(kFirstRemoteNode).inject(Fault::unreachable, step.duration, other.name);
    }
  }
}

void crash_daemon(World& /*world*/, Node& node, const Step& step) {
  node.inject(Fault::daemon_down, step.duration);
  node.crash_daemon();
}

/// Each daemon runs for a moment, and opens the watchdog.
void crash_repeatedly(World& world, Node& node, const Step& step) {
  for (Duration delay{0}; delay < step.duration; delay += world.random.milliseconds(1'500, 4'000)) {
    world.loop.after(delay, [&node] { node.crash_daemon(); });
  }
}

void hang_daemon(World& world, Node& node, const Step& step) {
  if (!node.daemon) {
    return;
  }
  node.inject(Fault::daemon_hang, step.duration);
  node.daemon->loop().hang();
  world.loop.after(step.duration, [&world, &node] {
    if (node.daemon && node.daemon->loop().hangs() && !node.suffers(Fault::daemon_hang)) {
      world.trace("{}: mainstayd resumes", node.name);
      node.daemon->loop().resume();
    }
  });
}

/// The process stays as it is until its daemon replaces it.
template <void (Helper::*kHarm)()>
void harm_corosync_helper(World& /*world*/, Node& node, const Step& /*step*/) {
  if (node.corosync_helper != nullptr) {
    (node.corosync_helper->*kHarm)();
  }
}

void crash_agent_hosts(World& /*world*/, Node& node, const Step& /*step*/) {
  std::ranges::for_each(std::vector(node.agent_hosts), &AgentHost::crash);
}

void crash_corosync(World& world, Node& node, const Step& step) {
  node.inject(Fault::corosync_down, step.duration);
  world.corosync.kill(node.id);
  world.loop.after(step.duration, [&node] {
    if (node.is_enabled()) {
      node.start_cluster();
    }
  });
}

void hang_corosync(World& world, Node& node, const Step& step) {
  node.inject(Fault::corosync_hang, step.duration);
  world.corosync.connectivity_changed();
  world.loop.after(step.duration, [&world] { world.corosync.connectivity_changed(); });
}

void lose_quorum_device(World& world, Node& /*node*/, const Step& step) {
  world.corosync.lose_quorum_device(step.duration);
}

void remove_agent(World& world, Node& node, const Step& step) {
  mark<Fault::agent_missing>(world, node, step);
  const auto notify = [&node] {
    if (node.daemon) {
      node.daemon->loop().on_agents_changed();
    }
  };
  notify();
  world.loop.after(step.duration, notify);
}

void send_hint(World& /*world*/, Node& node, const Step& step) {
  for (AgentHost* host : node.agent_hosts) {
    host->on_service_changed(subject_of(step));
  }
}

void lose_link(World& world, Node& node, const Step& step) {
  mark<Fault::link_down>(world, node, step);
  send_hint(world, node, step);
  world.loop.after(step.duration, [&world, &node, step] { send_hint(world, node, step); });
}

void kill_service(World& world, Node& /*node*/, const Step& step) {
  for (Node* machine : world.machines) {
    if (machine->services.erase(subject_of(step)) > 0) {
      send_hint(world, *machine, step);
    }
  }
  world.update_guests();
}

/// Something outside the cluster restarts the promoted instance, which comes up unpromoted.
void respawn_service(World& world, Node& /*node*/, const Step& step) {
  for (Node* machine : world.machines) {
    if (const auto found = machine->services.find(subject_of(step));
        found != machine->services.end() && found->second.promoted) {
      found->second = {.ready = world.loop.now()};
    }
  }
}

/// A wrong clock stays wrong: the cluster must work regardless.
void skew_clock(World& /*world*/, Node& node, const Step& step) {
  node.clock_skew = std::chrono::seconds(std::stoi(subject_of(step)));
}

void set_time_zone(World& /*world*/, Node& node, const Step& step) {
  node.time_zone = std::chrono::hours(std::stoi(subject_of(step)));
}

const std::map<std::string, FaultKind>& fault_kinds() {
  static const std::map<std::string, FaultKind> kinds = {
      {"power-loss", {lose_power, Reach::node}},
      {"store-damage", {damage_store, Reach::node}},
      {"blackout", {black_out, Reach::cluster}},
      {"breakdown", {break_down, Reach::node}},
      {"partition", {partition, Reach::cluster}},
      {"site-partition", {isolate_site, Reach::cluster}},
      {"unreachable", {mark<Fault::unreachable>, Reach::node}},
      {"wrong-key", {mark<Fault::wrong_key>, Reach::node}},
      {"daemon-crash", {crash_daemon, Reach::daemon}},
      {"daemon-crash-loop", {crash_repeatedly, Reach::node}},
      {"daemon-hang", {hang_daemon, Reach::node}},
      {"corosync-crash", {crash_corosync, Reach::cluster}},
      {"corosync-hang", {hang_corosync, Reach::cluster}},
      {"disk-full", {mark<Fault::disk_full>, Reach::nothing}},
      {"disk-hang", {mark<Fault::disk_hang>, Reach::nothing}},
      {"disk-error", {mark<Fault::disk_error>, Reach::nothing}},
      {"corosync-helper-crash", {harm_corosync_helper<&Helper::crash>, Reach::cluster}},
      {"corosync-helper-hang", {harm_corosync_helper<&Helper::hang>, Reach::cluster}},
      {"agent-host-crash", {crash_agent_hosts, Reach::node}},
      {"agent-error", {mark<Fault::agent_error>, Reach::resource}},
      {"agent-hang", {mark<Fault::agent_hang>, Reach::resource}},
      {"agent-missing", {remove_agent, Reach::resource}},
      {"link-down", {lose_link, Reach::resource}},
      {"replication-broken", {mark<Fault::replication_broken>, Reach::nothing}},
      {"storage-missing", {mark<Fault::storage_missing>, Reach::resource}},
      {"service-fragile", {mark<Fault::service_fragile>, Reach::resource}},
      {"service-bound", {mark<Fault::service_bound>, Reach::nothing}},
      {"service-crash", {kill_service, Reach::resource}},
      {"service-crash-respawn", {respawn_service, Reach::resource}},
      {"device-unreachable", {mark<Fault::device_error>, Reach::resource}},
      {"device-error", {mark_all<Fault::device_error>, Reach::resource}},
      {"device-hang", {mark_all<Fault::device_hang>, Reach::resource}},
      {"clock-skew", {skew_clock, Reach::nothing}},
      {"time-zone", {set_time_zone, Reach::nothing}},
      {"quorum-device-loss", {lose_quorum_device, Reach::cluster}},
      {"store-corruption", {corrupt_store, Reach::nothing}},
      {"store-loss", {erase_store, Reach::nothing}},
      {"scheduler-slow", {slow_down_scheduler, Reach::nothing}},
      {"false-hint", {send_hint, Reach::nothing}},
      {"agent-exit", {set_exit_code, Reach::resource}},
      {"agent-slow", {mark_with_time<Fault::agent_slow>, Reach::nothing}},
      {"monitor-slow", {mark_with_time<Fault::monitor_slow>, Reach::nothing}},
      {"agent-scoreless", {mark<Fault::agent_scoreless>, Reach::resource}},
      {"agent-score", {set_score, Reach::resource}},
      {"fence-error", {mark<Fault::fence_error>, Reach::nothing}},
      {"fence-lie", {mark<Fault::fence_lie>, Reach::nothing}},
      {"fence-miswired", {mark<Fault::fence_miswired>, Reach::nothing}},
      {"fence-unanswered", {mark<Fault::fence_unanswered>, Reach::nothing}},
      {"fence-late", {mark_with_time<Fault::fence_late>, Reach::node}},
      {"fence-slow", {mark_with_time<Fault::fence_slow>, Reach::nothing}},
      {"heal", {heal_node, Reach::nothing}},
      {"power-on", {restore_power, Reach::nothing}},
  };
  return kinds;
}

}  // namespace

bool inject_fault(World& world, Node& node, const Step& step) {
  const auto kind = fault_kinds().find(step.args.front());
  if (kind == fault_kinds().end()) {
    return false;
  }
  const std::string& name = kind->first;
  if (node.is_remote() &&
      (name.starts_with("corosync") || name.ends_with("partition") || name == "store-damage")) {
    return true;  // The trigger occurred on a node without corosync.
  }
  world.oracle.on_fault(step.duration == kUntilHealed ? Duration{0} : step.duration);
  world.causes.on_fault(node, step, kind->second.reach);
  kind->second.inject(world, node, step);
  return true;
}

}  // namespace mainstay::simulation
