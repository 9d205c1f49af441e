// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/faults.h"

#include <algorithm>
#include <map>
#include <string>

#include "tests/simulation/generated/initial_cib.h"
#include "tests/simulation/generated/world.h"

namespace mainstay::generated {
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

void lose_power(World& world, Node& node, const Step& step) {
  node.inject(Fault::power_loss, step.duration);
  node.update_power();
  world.loop.after(step.duration, [&node] { node.update_power(); });
}

/// No rule can keep a change whose copies are destroyed, so all other disks must be up to date.
void damage_store(World& world, Node& node, const Step& step) {
  const auto is_copy = [&](const Node& each) {
    return !world.corosync.is_listed(each.id) || each.stored_cib == node.stored_cib;
  };
  if (!predates_0_3(world.scenario) && std::ranges::all_of(world.nodes, is_copy)) {
    node.stored_cib.clear();
    node.is_store_damaged = true;
  }
  lose_power(world, node, step);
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

void hang_daemon(World& /*world*/, Node& node, const Step& step) {
  if (node.daemon) {
    node.inject(Fault::daemon_hang, step.duration);
    node.daemon->hang();
  }
}

void crash_corosync(World& world, Node& node, const Step& step) {
  node.inject(Fault::corosync_down, step.duration);
  world.corosync.kill(node.id);
  if (node.daemon) {
    node.daemon->corosync_died();
  }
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
  world.loop.after(step.duration, [&node] {
    if (Daemon* daemon = node.daemon.get()) {
      daemon->after(Duration{0}, [daemon] { daemon->handle(controller::AgentsChanged{}); });
    }
  });
}

void kill_service(World& world, Node& /*node*/, const Step& step) {
  for (Node* machine : world.machines) {
    Node& each = *machine;
    Daemon* daemon = each.daemon.get();
    if (each.services.erase(subject_of(step)) > 0 && daemon != nullptr &&
        world.scenario.has("watched")) {
      daemon->after(Duration{1}, [daemon, resource = subject_of(step)] {
        daemon->handle(controller::ResourceChanged{resource});
      });
    }
  }
  world.update_guests();
}

/// A wrong clock stays wrong: the cluster must work regardless.
void skew_clock(World& /*world*/, Node& node, const Step& step) {
  node.clock_skew = std::chrono::seconds(std::stoi(subject_of(step)));
}

}  // namespace

bool inject_fault(World& world, Node& node, const Step& step) {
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
      {"daemon-hang", {hang_daemon, Reach::node}},
      {"corosync-crash", {crash_corosync, Reach::cluster}},
      {"corosync-hang", {hang_corosync, Reach::cluster}},
      {"disk-full", {mark<Fault::disk_full>, Reach::nothing}},
      {"disk-hang", {mark<Fault::disk_hang>, Reach::nothing}},
      {"agent-error", {mark<Fault::agent_error>, Reach::resource}},
      {"agent-hang", {mark<Fault::agent_hang>, Reach::resource}},
      {"agent-missing", {remove_agent, Reach::resource}},
      {"service-crash", {kill_service, Reach::resource}},
      {"device-unreachable", {mark<Fault::device_error>, Reach::resource}},
      {"device-error", {mark_all<Fault::device_error>, Reach::resource}},
      {"device-hang", {mark_all<Fault::device_hang>, Reach::resource}},
      {"clock-skew", {skew_clock, Reach::nothing}},
      {"quorum-device-loss", {lose_quorum_device, Reach::cluster}},
  };
  const auto kind = kinds.find(step.args.front());
  if (kind == kinds.end()) {
    return false;
  }
  const std::string& name = kind->first;
  if (node.is_remote() &&
      (name.starts_with("corosync") || name.ends_with("partition") || name == "store-damage")) {
    return true;  // The trigger occurred on a node without corosync.
  }
  world.oracle.on_fault(step.duration);
  world.causes.on_fault(node, step, kind->second.reach);
  kind->second.inject(world, node, step);
  return true;
}

}  // namespace mainstay::generated
