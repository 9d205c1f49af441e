// SPDX-License-Identifier: Apache-2.0
// Probes: once per resource and node where its state is not known; one instance speaks for all of
// an anonymous clone. Nothing starts before its probes are done; what a probe may find running
// after all is not stopped for something that the probe would make unnecessary.
#include <algorithm>
#include <map>

#include "core/base/secrets.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/act/plan.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {
namespace {

using model::Role;
using model::Variant;

class Probes {
 public:
  explicit Probes(Plan& plan) : plan_(plan), discovery_(plan.state.resources.size()) {
    for (const auto& location : plan.state.locations) {
      note_remote_scores(location);
      if (location.resource < 0 || location.discovery == "always" ||
          location.role != model::Role::unknown) {
        continue;
      }
      model::NodeSet nodes(plan.node_count(), false);
      for (const auto& [node, score] : location.nodes) {
        nodes.set(node, true);
      }
      note(location.resource, nodes, location.discovery == "exclusive" ? 'e' : 'n');
    }
    // What runs in a replica is looked for there, and nowhere else.
    for (const model::Resource& resource : plan.state.resources) {
      for (const model::BundleReplica& replica : resource.replicas) {
        if (replica.child >= 0) {
          discovery_[at(replica.child)].extend(plan.node_count(), 0);
          discovery_[at(replica.child)].set(replica.node, 'e');
        }
      }
    }
  }

  void add() {
    const std::vector<std::vector<int>> candidates = candidates_by_node();
    for (int node = 0; node < plan_.node_count(); ++node) {
      const model::NodeState& where = plan_.node(node);
      if (!plan_.is_online(node)) {
        if (plan_.is_remote(node) && !plan_.is_guest(node) && where.remote_resource >= 0 &&
            plan_.resource(where.remote_resource).failed && is_lost(node)) {
          plan_.demand_fencing(node, {model::Reason::Kind::connection_lost});
        }
        continue;
      }
      if (plan_.is_unclean(node) || where.absent) {
        continue;
      }
      if (where.rsc_discovery && !is_being_probed(node)) {
        for (const int index : candidates[at(node)]) {
          probe(index, node);
        }
      }
      for (const model::UnprobedResource& unprobed : where.unprobed) {
        require_probe(unprobed, node);
      }
    }
  }

 private:
  /// Each kind excludes more resources from probes than the previous one.
  enum class NodeKind { member, remote, guest, replica };

  NodeKind kind_of(int node) const {
    if (plan_.node(node).of_bundle) {
      return NodeKind::replica;
    }
    if (plan_.is_guest(node)) {
      return NodeKind::guest;
    }
    return plan_.is_remote(node) ? NodeKind::remote : NodeKind::member;
  }

  static model::NodeSet nodes_of_bundle(const model::Resource& bundle,
                                        const model::NodeMap<NodeKind>& kinds) {
    model::NodeSet nodes;
    for (const auto& run : kinds.runs()) {
      nodes.extend(run.end, run.value != NodeKind::replica);
    }
    for (const model::BundleReplica& replica : bundle.replicas) {
      if (replica.node >= 0) {
        nodes.set(replica.node, true);
      }
    }
    return nodes;
  }

  /// The top-level resources that may need a probe on each node, in the order of assignment.
  std::vector<std::vector<int>> candidates_by_node() const {
    const auto kinds = model::NodeMap<NodeKind>::generate(plan_.node_count(),
                                                          [&](int node) { return kind_of(node); });
    std::vector<std::vector<int>> candidates(plan_.state.nodes.size());
    for (const int index : plan_.placement.top_level) {
      unprobed_nodes(index, kinds).for_each_node(true, [&](int node) {
        candidates[at(node)].push_back(index);
      });
    }
    return candidates;
  }

  /// Includes each node on which probe() has an effect.
  model::NodeSet unprobed_nodes(int index, const model::NodeMap<NodeKind>& kinds) const {
    const model::Resource& resource = plan_.resource(index);
    if (resource.variant == Variant::group) {
      model::NodeSet nodes(plan_.node_count(), false);
      for (const int child : resource.children) {
        nodes.update(unprobed_nodes(child, kinds), [](bool& any, bool own) { any = any || own; });
      }
      return nodes;
    }
    if (resource.variant == Variant::bundle) {
      return nodes_of_bundle(resource, kinds);
    }
    if (resource.variant != Variant::primitive) {
      return {plan_.node_count(), true};
    }
    NodeKind last = holds_guest(index) ? NodeKind::remote : NodeKind::guest;
    if (resource.is_remote || resource.agent.standard == "stonith") {
      last = NodeKind::member;
    }
    auto nodes = resource.known_on.combined(
        kinds, [last](bool known, NodeKind kind) { return !known && kind <= last; });
    if (discovery_[at(index)].contains('e')) {
      nodes.update(discovery_[at(index)],
                   [](bool& needed, char mode) { needed = needed && mode == 'e'; });
    }
    return nodes;
  }

  /// A connection that failed and comes back nowhere.
  bool is_lost(int node) const {
    const int connection = plan_.node(node).remote_resource;
    return connection >= 0 && plan_.home(connection) < 0;
  }

  void note(int index, const model::NodeSet& nodes, char mode) {
    auto& modes = discovery_[at(index)];
    modes.extend(plan_.node_count(), 0);
    // Who looks there alone does look.
    modes.update(nodes,
                 [mode](char& own, bool is_named) { own = is_named && own != 'e' ? mode : own; });
    // A bundle's locations are about its containers, not about what runs in them.
    if (plan_.resource(index).variant != Variant::bundle) {
      for (const int child : plan_.resource(index).children) {
        note(child, nodes, mode);
      }
    }
    for (const model::BundleReplica& replica : plan_.resource(index).replicas) {
      note(replica.container, nodes, mode);
      if (replica.ip >= 0) {
        note(replica.ip, nodes, mode);
      }
    }
  }

  char mode_of(int index, int node) const { return discovery_[at(index)][node]; }

  /// Controllers of old probed all at once, and said so.
  bool is_being_probed(int node) const {
    const auto& attributes = plan_.node(node).attributes;
    const auto done = attributes.find("probe_complete");
    return done != attributes.end() && !is_true(done->second);
  }

  bool is_exclusive(int index) const {
    const auto is_named = [&](int which) {
      const auto& modes = discovery_[at(which)];
      return plan_.resource(which).exclusive_discovery || modes.contains('e');
    };
    return is_named(index) || is_named(plan_.top(index));
  }

  bool probe(int index, int node) {
    const model::Resource& resource = plan_.resource(index);
    switch (resource.variant) {
      case Variant::primitive:
        return probe_primitive(index, node);
      case Variant::clone:
        return probe_clone(index, node);
      case Variant::bundle:
        return probe_bundle(index, node);
      case Variant::group:
        break;
    }
    bool any = false;
    for (const int child : resource.children) {
      any = probe(child, node) || any;
    }
    return any;
  }

  bool probe_clone(int index, int node) {
    const model::Resource& clone = plan_.resource(index);
    if (clone.exclusive_discovery && mode_of(index, node) != 'e') {
      auto& excluded = plan_.excluded[at(index)];
      excluded.resize(plan_.state.nodes.size(), 0);
      excluded[at(node)] = 1;
      return false;
    }
    if (clone.unique) {
      bool any = false;
      for (const int child : clone.children) {
        any = probe(child, node) || any;
      }
      return any;
    }
    return !clone.children.empty() && probe(probed_instances(index)[at(node)], node);
  }

  /// By node: the first instance that is known there, else the first that is assigned there, else
  /// the first of all.
  const std::vector<int>& probed_instances(int clone) {
    const std::vector<int>& children = plan_.resource(clone).children;
    std::vector<int>& instances = probed_instances_[clone];
    if (instances.empty()) {
      instances.assign(plan_.state.nodes.size(), children.front());
      std::for_each(children.rbegin(), children.rend(), [&](int child) {
        if (const int node = plan_.location(child, false); node >= 0) {
          instances[at(node)] = child;
        }
      });
      std::for_each(children.rbegin(), children.rend(), [&](int child) {
        plan_.resource(child).known_on.for_each_node(
            true, [&](int node) { instances[at(node)] = child; });
      });
    }
    return instances;
  }

  /// The primitive that stands for `index` in the instance of an anonymous clone on that node.
  int probed_member(int index, int node) {
    const int top = plan_.top(index);
    if (plan_.resource(top).variant != Variant::clone || plan_.resource(top).unique ||
        plan_.is_bundled(index)) {
      return index;
    }
    const int instance = probed_instances(top)[at(node)];
    for (const int member : plan_.resource(instance).children) {
      if (plan_.resource(member).base == plan_.resource(index).base) {
        return member;
      }
    }
    return instance;
  }

  /// The resources of a guest survive if its machine is unmanaged or migrates live.
  bool may_survive(int node) const {
    if (!plan_.is_guest(node)) {
      return false;
    }
    const int container = plan_.resource(plan_.node(node).remote_resource).container_index;
    const bool may_migrate =
        plan_.resource(container).allow_migrate && !plan_.resource(container).failed;
    return (may_migrate || !plan_.managed(container)) && plan_.role(container) != Role::stopped;
  }

  /// Unlike in Pacemaker, the resource also waits if `first` cannot run.
  void wait_until_known(const Endpoint& first, int index) {
    if (!plan_.is_active(index)) {
      plan_.order(first, {-1, index, task::kStart}, kOrdered | kFirstBlocksThen);
    }
    if (plan_.is_promotable(index)) {
      plan_.order(first, {-1, plan_.top(index), task::kPromote}, kOrdered | kFirstBlocksThen);
    }
  }

  /// The options that save probes assume that the cluster remembers what it has started.
  void require_probe(const model::UnprobedResource& unprobed, int node) {
    const int index = probed_member(unprobed.resource, node);
    if (is_known(index, node) && !unprobed.has_only_monitors) {
      return;
    }
    if (!may_survive(node) && waits_for_guest(index, node)) {
      const int container = plan_.resource(plan_.node(node).remote_resource).container_index;
      wait_until_known({-1, container, task::kStop}, index);
      return;
    }
    int probe = plan_.table.existing(index, task::kMonitor, Duration(0), node);
    if (probe < 0) {
      probe = add_probe(index, node);
    }
    wait_until_known({probe, -1, {}}, index);
    if (const char* const effect = effect_of_probe(unprobed.erasure, index, node)) {
      plan_.table[probe].meta[effect] = "true";
    }
  }

  /// The name of a meta attribute, or null for an ordinary probe.
  const char* effect_of_probe(model::Erasure erasure, int index, int node) const {
    const model::Resource& resource = plan_.resource(index);
    // A surplus instance of a clone is also removed, but it has a parent.
    if (resource.removed && resource.parent < 0) {
      return erasure == model::Erasure::release ? model::kReleases : nullptr;
    }
    if (erasure == model::Erasure::refresh) {
      // The mark takes no account of rules.
      return !resource.managed || plan_.node(node).maintenance ? model::kAdoptsParameters : nullptr;
    }
    return erasure == model::Erasure::join ? nullptr : model::kAdoptsParameters;
  }

  bool is_known(int index, int node) const { return plan_.resource(index).known_on[node]; }

  bool probe_bundle(int index, int node);

  /// A guest's resources need no probe while its container is stopped, or is about to be: then
  /// there is nothing to find. What is started must only wait until that is certain.
  bool waits_for_guest(int index, int node) {
    if (!plan_.is_guest(node)) {
      return false;
    }
    const int container = plan_.resource(plan_.node(node).remote_resource).container_index;
    const int top = plan_.top(index);
    if (plan_.role(container) == Role::stopped) {
      if (plan_.home(container) >= 0) {
        order_probe_then_start(container, top);
      }
      return true;
    }
    if (will_stop(container) || plan_.requires_reset[at(node)] != 0 || plan_.is_unclean(node)) {
      plan_.order(container, task::kStop, top, task::kStart, kOrdered);
      return true;
    }
    return false;
  }

  /// As far as that can be told before actions are known.
  bool will_stop(int container) const {
    const int home = plan_.home(container);
    return plan_.resource(container).failed || plan_.next_role(container) <= Role::stopped ||
           (home >= 0 && !plan_.runs_on(container, home));
  }

  void order_probe_then_start(int container, int top) {
    if (!is_known(container, plan_.home(container))) {
      plan_.order(container, task::kMonitor, top, task::kStart, kOrdered);
    }
  }

  bool probe_primitive(int index, int node) {
    const model::Resource& resource = plan_.resource(index);
    if (!plan_.state.options.startup_probes) {
      return false;
    }
    if (plan_.is_remote(node) || plan_.is_guest(node)) {
      if (resource.agent.standard == "stonith" || resource.is_remote ||
          (plan_.is_guest(node) && holds_guest(index))) {
        return false;
      }
    }
    if (plan_.node(node).of_bundle && !is_inside_bundle(index)) {
      return false;
    }
    const bool contained = resource.container_index >= 0 && !resource.is_remote;
    if (contained || resource.removed || is_known(index, node)) {
      return false;
    }
    const char mode = mode_of(index, node);
    if ((is_exclusive(index) && mode != 'e') || mode == 'n' || would_leak(index, node)) {
      return false;
    }
    if (waits_for_guest(index, node)) {
      return false;
    }
    add_probe(index, node);
    return true;
  }

  /// A probe gives the parameters to the node. Unlike in Pacemaker, a remote node does not receive
  /// the secrets of a resource that its locations keep from there.
  bool would_leak(int index, int node) const {
    const auto is_secret = [](const auto& each) { return holds_secret(each.first, each.second); };
    if (!plan_.is_remote(node) || plan_.node(node).of_bundle ||
        std::ranges::none_of(plan_.resource(index).parameters.on(node), is_secret)) {
      return false;
    }
    bool is_allowed = plan_.state.options.symmetric;
    for (int owner = index; owner >= 0; owner = plan_.resource(owner).parent) {
      if (const auto found = remote_scores_.find({owner, node}); found != remote_scores_.end()) {
        if (found->second == -model::kInfinity) {
          return true;
        }
        is_allowed = true;
      }
    }
    return !is_allowed && !plan_.is_bundled(index);
  }

  void note_remote_scores(const model::LocationConstraint& location) {
    for (const auto& [node, score] : location.nodes) {
      if (plan_.is_remote(node)) {
        int& lowest = remote_scores_[{location.resource, node}];
        lowest = location.role == Role::promoted ? lowest : std::min(lowest, score);
      }
    }
  }

  bool is_inside_bundle(int index) const {
    return plan_.is_bundled(index) && plan_.resource(plan_.top(index)).variant == Variant::clone;
  }

  bool holds_guest(int index) const { return connection_of_container(plan_.state, index) >= 0; }

  int add_probe(int index, int node) {
    const int probe = plan_.want(index, task::kMonitor, node, false);
    plan_.table[probe].optional = false;
    order_after_unfencing(plan_, index, node, probe, kOrdered);
    const bool active = plan_.runs_on(index, node);
    plan_.table[probe].expected_rc = !active ? model::kOcfNotRunning
                                     : plan_.role(index) == Role::promoted
                                         ? model::kOcfRunningPromoted
                                         : 0;
    int top = plan_.top(index);
    if (plan_.resource(top).variant != Variant::clone) {
      top = index;
    }
    plan_.order({probe, -1, {}}, {-1, top, task::kStart},
                plan_.rules.holds_back_start(plan_, plan_.table[probe], top)
                    ? kOrdered | kFirstBlocksThen
                    : Effects{kOrdered});
    plan_.order({probe, -1, {}}, {-1, top, task::kReload}, kOrdered);
    return probe;
  }

  Plan& plan_;
  std::vector<model::NodeMap<char>> discovery_;
  /// The lowest score of the locations that name a remote node, by resource and node.
  std::map<std::pair<int, int>, int> remote_scores_;
  std::map<int, std::vector<int>> probed_instances_;  ///< by anonymous clone and node
};

bool Probes::probe_bundle(int index, int node) {
  bool any = false;
  const auto& replicas = plan_.resource(index).replicas;
  for (const model::BundleReplica& replica : replicas) {
    any = (replica.ip >= 0 && probe(replica.ip, node)) || any;
    any = (replica.child >= 0 && replica.node == node && probe(replica.child, node)) || any;
    if (probe(replica.container, node)) {
      any = true;
      // With one replica per host a start waits until no other is known to run there.
      for (const model::BundleReplica& other : replicas) {
        if (other.container != replica.container && plan_.resource(index).clone_node_max == 1) {
          plan_.order(replica.container, task::kMonitor, other.container, task::kStart,
                      kOrdered | kOnSameNode);
        }
      }
    }
    if (replica.remote >= 0 && probe(replica.remote, node)) {
      // Where the connection is can be asked only once the container runs.
      const int made = plan_.table.existing(replica.remote, task::kMonitor, Duration(0), node);
      plan_.order({-1, replica.container, task::kStart}, {made, -1, {}}, kUnlessActive);
    }
  }
  return any;
}

}  // namespace

/// What cannot be probed is not started; but neither it nor its clone stops for that if it is
/// active.
bool rules::holds_back_start(const Plan& plan, const Action& probe, int top) {
  return !probe.runnable && !plan.is_active(top);
}

void add_probes(Plan& plan) {
  Probes(plan).add();
}

}  // namespace mainstay::scheduler
