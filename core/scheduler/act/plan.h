// SPDX-License-Identifier: Apache-2.0
// The plan while it grows: placement, the actions that it needs, their orderings, and the nodes
// that must be fenced. Private to this folder.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/act/action_rules.h"
#include "core/scheduler/act/action_table.h"
#include "core/scheduler/act/member_index.h"
#include "core/scheduler/place/placement.h"

namespace mainstay::scheduler {

/// A collective's action that must be done, or cannot, since its members' must or cannot.
struct Implication {
  int action = -1;
  bool Action::*becomes_false = nullptr;
};
using Implications = boost::container::small_vector<Implication, 4>;

struct Plan {
  /// Where things are placed is known; state and placement must outlive this.
  Plan(const model::ClusterState& cluster, const Placement& placed, const ActionRules& by);

  const model::ClusterState& state;
  const Placement& placement;
  const ActionRules rules;
  ActionTable table;
  std::deque<Ordering> orderings;            ///< until they are edges
  std::vector<NodeOutlook> nodes;            ///< as known now; once placed, as they will be
  std::vector<char> requires_reset;          ///< by node: a guest that must be recovered
  std::vector<char> reloading;               ///< by resource
  std::vector<char> gave_up_migration;       ///< by resource: half done, but it cannot go on
  std::vector<char> start_again;             ///< by resource: its start is sent whatever it did
  std::vector<std::vector<char>> excluded;   ///< by clone: nodes left out by exclusive discovery
  std::vector<std::vector<int>> containers;  ///< by bundle: its replicas'
  std::vector<int> sequenced_clones;   ///< ordered clones whose edges are completed after settle()
  std::optional<MemberIndex> members;  ///< during settle()

  const model::Resource& resource(int index) const { return state.resources[at(index)]; }
  const model::NodeState& node(int index) const { return state.nodes[at(index)]; }
  int node_count() const { return static_cast<int>(state.nodes.size()); }
  /// Where it will be, and in which role: as placed, unless orderings or quorum do not let it.
  int home(int resource) const { return homes_[at(resource)]; }
  model::Role next_role(int resource) const { return next_roles_[at(resource)]; }
  model::Role role(int resource) const {
    return std::max(this->resource(resource).role, model::Role::stopped);
  }
  bool managed(int resource) const { return placement.managed[at(resource)] != 0; }
  bool is_online(int node) const { return nodes[at(node)].online; }
  bool shuts_down(int node) const { return nodes[at(node)].shutdown; }
  bool is_unclean(int node) const { return nodes[at(node)].unclean; }
  bool runs_on(int index, int where) const;
  bool is_active(int resource) const { return !resource_active(resource).empty(); }
  const std::vector<int>& resource_active(int resource) const {
    return this->resource(resource).running_on;
  }
  /// Where it is now, if several nodes have it the one that counts; -1: nowhere.
  int current(int index) const;
  /// The outermost resource that holds it, or the outermost inside a bundle.
  int top(int index) const;
  bool is_bundled(int index) const;
  bool in_clone(int index) const;
  /// What runs in a bundle's container; -1: nothing, or no bundle's container.
  int inside(int container) const { return resource(container).contained; }
  bool is_promotable(int resource) const { return this->resource(top(resource)).promotable; }
  /// The role of anything: for a collective the highest of its members'.
  model::Role current_role_of(int index) const;
  /// Where anything is or will be, if that is one node; -1 otherwise.
  int location(int index, bool now) const;

  /// Makes an action, or finds it; `optional` false makes it required.
  int want(int index, std::string_view name, int where, bool optional,
           Duration interval = Duration{0});
  int pseudo(int index, std::string_view name, bool optional, bool runnable);
  /// A synchronisation point that belongs to no resource.
  int milestone(std::string_view name);
  int cancel(int index, std::string_view name, Duration interval, int where);
  int fence(int where, const std::string& how, bool optional, const model::Reason& reason = {});
  void demand_fencing(int where, const model::Reason& reason);
  bool can_fence(int where) const;
  /// Whether a device that unfences is another now than when it unfenced that node.
  bool must_unfence_again(int where) const;
  /// Whether a migration was begun, and only its second half is missing.
  bool is_half_migrated(int index) const;
  void explain(int index, const model::Reason& reason, bool overwrite = false);
  /// Sets a flag while orderings take effect; whether that changed it.
  bool set(int action, bool Action::*flag, bool value);
  void adopt(const Implications& implied);
  /// How often something was changed, since orderings take effect, of an action's outermost
  /// resource; all actions of nobody are as one.
  unsigned changes_around(int action) const { return changes_[slot_of(table[action].resource)]; }

  /// Increases with each such change and with each new edge.
  std::size_t revision() const { return changed_.size() + table.edge_count(); }
  /// The action of each such change, oldest first; -1 for leave_out().
  const std::vector<int>& changed_actions() const { return changed_; }
  void order(const Endpoint& first, const Endpoint& then, Effects effects);
  void order(int first, std::string_view first_task, int then, std::string_view then_task,
             Effects effects) {
    order({-1, first, first_task}, {-1, then, then_task}, effects);
  }

  /// The resource is to run nowhere after all.
  void leave_out(int index);

  bool is_guest(int where) const;
  bool is_remote(int node) const { return this->node(node).type == model::NodeType::remote; }

 private:
  std::size_t slot_of(int resource) const;
  void judge_runnable(int index);
  void add_migration_equivalents(const Ordering& ordering);

  std::vector<int> homes_;               ///< by resource
  std::vector<model::Role> next_roles_;  ///< by resource
  std::vector<int> outermost_;           ///< by resource: what holds it, bundles too
  std::vector<unsigned> changes_;        ///< by outermost resource, and one for what is nobody's
  std::vector<int> changed_;
};

/// The phases, in their order; see transition.cpp.
void recall_history(Plan& plan);            // what runs regularly, what reading already demands
void add_internal_orderings(Plan& plan);    // of primitives, groups, clones and bundles
void add_constraint_orderings(Plan& plan);  // rsc_order, anti-colocation
void apply_changed_parameters(Plan& plan);  // restart, reload, reschedule, cancel, delete
void apply_placed_parameters(Plan& plan);   // those that a container's place decides
void add_probes(Plan& plan);
void add_resource_actions(Plan& plan);  // the path from each role to the next
void add_remote_orderings(Plan& plan);
void add_node_actions(Plan& plan);           // fencing and shutdown
void apply_orderings(Plan& plan);            // orderings become edges; edges take effect
void release_promoted_monitors(Plan& plan);  // from promotions that are blocked but not needed
void add_notifications(Plan& plan);          // to each instance, now that it is known what happens
void add_maintenance_update(Plan& plan);     // for remote nodes that do not know of theirs yet
model::TransitionGraph build_graph(const Plan& plan);
std::vector<model::Decision> summarise(const Plan& plan);

// Parts of phases.
void add_recurring_actions(Plan& plan, int index);
void add_primitive_actions(Plan& plan, int index);
void add_collective_actions(Plan& plan, int index);
void add_bundle_actions(Plan& plan, int index);
/// A collective's start and stop (promote and demote) with what comes after, and its instances'
/// own.
void add_instance_pseudos(Plan& plan, int collective, const std::vector<int>& instances);
void add_promotion_pseudos(Plan& plan, int collective, const std::vector<int>& instances);
void create_actions(Plan& plan, int index);
bool can_migrate(const Plan& plan, int index, int current);
void add_migration(Plan& plan, int index, int current);
void clean_up(Plan& plan, int index, int node);
void require_unfencing(Plan& plan, int device, int node, const model::Reason& reason);
void order_after_unfencing(Plan& plan, int index, int node, int action, Effects effects);
void order_against_fencing(Plan& plan, int fence);
/// Instances of a clone, replicas' containers of a bundle.
inline const std::vector<int>& instances_of(const Plan& plan, int collective) {
  return plan.resource(collective).variant == model::Variant::bundle
             ? plan.containers[at(collective)]
             : plan.resource(collective).children;
}
/// The instance of `collective` that shares a node with `resource`; -1: none. Only during settle().
int matching_instance(const Plan& plan, int resource, int collective, model::Role role, bool now);
/// Whether two collectives are ordered instance by instance.
bool can_interleave(const Plan& plan, const Action& first, const Action& then);
/// Carries what an action became to everything ordered after it.
void settle(Plan& plan);

void add_probe_orderings(Plan& plan);
/// The pseudo-action that stands for a collective's `first` in its ordering with `then`: itself, if
/// `then` is part of that.
int stand_in(const Plan& plan, int first, int then);

/// Whether it is done at all, and whether its then waits for an edge's first.
bool belongs_in_graph(const Plan& plan, const Action& action);
bool is_input(const Plan& plan, const Edge& edge);

struct Flags {
  bool optional = true;
  bool runnable = true;
  bool migratable = false;
};
/// What an action is for those ordered with it. Collectives sum up their members; what follows for
/// their own actions is added to `implied`.
Flags flags_of(const Plan& plan, int action, int node, Implications& implied);
/// The same for one side of an ordering whose other side is on `node`.
Flags flags_for_ordering(const Plan& plan, int action, int node, Implications& implied);
/// Applies one effect of an edge to its actions; `flags` are what first is for then.
void apply_effect(Plan& plan, int first, int then, const Flags& flags, Effects effect);

}  // namespace mainstay::scheduler
