// SPDX-License-Identifier: Apache-2.0
// The steps of reading a CIB, one file each. Private to this folder.
#pragma once

#include <set>
#include <string>
#include <tuple>

#include "core/scheduler/read/lookup.h"
#include "core/scheduler/read/name_index.h"
#include "core/scheduler/read/reading_rules.h"
#include "core/scheduler/read/rule_matcher.h"
#include "core/scheduler/read/upgrade.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {

/// What the steps share while one CIB is read.
struct Reading {
  Reading(pugi::xml_node root, LocalTime now, const ReadingRules& by)
      : rules(by),
        cib(root),
        configuration(upgraded_configuration(root, upgraded)),
        clock(now),
        ids(configuration),
        resource_defaults(configuration.child("rsc_defaults"), ids),
        operation_defaults(configuration.child("op_defaults"), ids) {}
  ReadingRules rules;
  pugi::xml_node cib;
  pugi::xml_document
      upgraded;  ///< where the configuration is if that in `cib` is of an older schema
  pugi::xml_node configuration;
  Clock clock;
  cib::ReferenceIndex ids;
  cib::Defaults resource_defaults;
  cib::Defaults operation_defaults;
  std::shared_ptr<const model::OperationDefaults> shared_operation_defaults;  ///< once needed
  model::ClusterState state;
  NameIndex resource_by_id;
  RuleMatcher rule_matcher{state.nodes};
  /// The first instances of an anonymous clone, as far as each, or its first member, is active.
  struct ActiveInstances {
    std::size_t count = 0;
    std::multimap<int, int> by_node;
    int last_used = -1;  ///< No resource of the clone with a higher index has a history.
  };
  std::map<int, ActiveInstances> active_instances;             ///< by clone
  std::set<std::pair<int, std::string_view>> listed_failures;  ///< by node and operation key
  std::map<std::string, int> node_by_name;
  std::map<std::string, int, LessIgnoringCase> node_by_folded_name;  ///< the first of each name
  std::map<std::string, int> node_by_id;                             ///< the first of each id
  /// The positions in `state.demands` of the results of demand(), by kind, resource and node.
  std::map<std::tuple<model::HistoryDemand::Kind, int, int>, std::size_t> demand_positions;
  std::vector<int> containers_to_stop;
  /// A live migration may have brought the resource from `source` to `node`.
  struct Arrival {
    int resource;
    int node;
    std::string source;
  };
  std::vector<Arrival> arrivals;
  std::vector<std::pair<pugi::xml_node, int>> unprobed;  ///< marked lrm_resources, with their nodes
  pugi::xml_document expanded;                           ///< primitives merged with their templates

  model::Resource& resource(int index) { return state.resources[at(index)]; }
  model::NodeState& node(int index) { return state.nodes[at(index)]; }
  int node_count() const { return static_cast<int>(state.nodes.size()); }
  RuleContext rule_context() {
    RuleContext context;
    context.clock = &clock;
    return context;
  }
};

/// A connection that a guest or a bundle's replica implies.
struct RemoteConnection {
  std::string node;
  std::string container;
  std::string address;
  std::string port;
  std::string start_timeout;
  std::string allow_migrate;
  std::string is_managed;
};

void read_options(Reading& reading);
void read_nodes(Reading& reading);
void read_resources(Reading& reading);
void read_requirements(Reading& reading);
/// Of those that were added later: from this index on.
void read_requirements_from(Reading& reading, std::size_t first);
void read_tags(Reading& reading);
void read_tickets(Reading& reading);
/// Capitals do not count in a node's name. -1: there is none.
int node_named(const Reading& reading, const std::string& name);
/// Whose node_state this is; -1: nobody's, or it has no id, and so does not count.
int node_of_state(const Reading& reading, pugi::xml_node state);
/// Transient attributes and online status of every node.
void read_node_states(Reading& reading);
void read_histories(Reading& reading);
/// Says of every node which failures count there.
void count_failures(Reading& reading);
void apply_node_health(Reading& reading);
void read_constraints(Reading& reading);
/// If Booth stops, nothing revokes the tickets of this site, and another site acquires them. So a
/// resource that needs a ticket stops with Booth, unless the configuration orders the two itself.
void order_after_booth(model::ClusterState& state);
/// One rsc_location.
void read_location(Reading& reading, pugi::xml_node xml);
/// One rsc_order.
void read_order(Reading& reading, pugi::xml_node xml);
void read_colocation(Reading& reading, pugi::xml_node xml);
void read_ticket_constraint(Reading& reading, pugi::xml_node xml);

/// A copy of a primitive with what it takes over from its template; itself if it has none.
inline pugi::xml_node merge_template(Reading& reading, pugi::xml_node primitive) {
  return cib::merge_template(primitive, reading.ids, reading.expanded.root());
}
/// Builds a resource element and everything in it; its index.
int build_resource(Reading& reading, pugi::xml_node xml, int parent);
void read_operations(Reading& reading, pugi::xml_node xml, model::Resource& resource);
/// What a clone's meta attributes say, for what it holds.
void read_clone(Reading& reading, pugi::xml_node cloned, model::Resource& clone);
/// Only agents of some standards are told which instance they are.
bool knows_instances(const model::AgentName& agent);
/// Only OCF agents know what it is to be promoted.
bool cannot_be_promoted(Reading& reading, pugi::xml_node raw);
/// Why the element makes no bundle, and so no resource at all; empty: it does.
std::string fault_of_bundle(pugi::xml_node xml);
/// Adds what the bundle element implies to the bundle's resource.
void build_bundle(Reading& reading, pugi::xml_node xml, int index);
std::vector<std::string> bundle_node_names(pugi::xml_node xml);

/// Adds the nodes that connection resources, guests and bundles stand for.
void add_remote_nodes(Reading& reading);
pugi::xml_node connection_element(Reading& reading, const RemoteConnection& connection);
void add_guest_connections(Reading& reading);
/// Joins a connection resource and its node.
void link_connection(Reading& reading, int index);
void link_containers(Reading& reading);
/// Online or not, once the connection's history is known.
void judge_remote_node(Reading& reading, int index);
void read_remote_state(Reading& reading, int index, pugi::xml_node state);
void read_transient(Reading& reading, int index, pugi::xml_node state);

/// Adds one more instance to a clone, or a resource known from history only.
int add_clone_instance(Reading& reading, int clone, int number);
/// Says of the resources from `first` on that the configuration has none of them.
void mark_removed(Reading& reading, int first);
/// What a constraint means by a name; what an anonymous clone holds can be named once a history
/// knows it, and stands for the clone. -1: nothing.
int constrained_resource(const Reading& reading, const std::string& name);
/// The same for a name that may be a tag's or a template's, which stand for all that they list, -1
/// where that is no resource. Empty: the name means nothing.
std::vector<int> constrained_resources(const Reading& reading, const std::string& name);
/// A resource_set of a constraint, and what its names mean.
struct ConstrainedSet {
  pugi::xml_node xml;
  std::vector<int> resources;  ///< -1: no resource
};
std::vector<ConstrainedSet> constrained_sets(Reading& reading, pugi::xml_node constraint);
/// Those of a location or ticket, or what it names as `rsc`, before the first that is no resource.
std::vector<ConstrainedSet> valid_sets(Reading& reading, pugi::xml_node constraint);
/// Whether one of these is no resource.
bool names_nothing(const std::vector<int>& resources);
/// Roles below Promoted mean "no role" in colocations and tickets.
model::Role constraint_role(const std::string& text);
/// The resource that a history of this name on this node belongs to; -1: none that is configured.
int find_for_history(Reading& reading, std::string_view id, int node);
int add_removed_resource(Reading& reading, const std::string& id, const model::AgentName& agent);

/// The configured operation, an enabled one first; null: none.
const model::Operation* find_operation(const model::Resource& resource, std::string_view task,
                                       Duration interval);
/// How long a probe may take that is not configured: as long as the most frequent monitor. Null: as
/// long as the defaults say.
const std::string* probe_timeout(const model::Resource& resource);
/// Resolved meta attributes of an operation, configured or not.
const model::Values& operation_meta(const model::Resource& resource, std::string_view task,
                                    Duration interval);

/// Marks the node with this index for fencing.
void demand_fencing(model::ClusterState& state, int index, const model::Reason& reason);

/// Scores a node, or all nodes (-1), for a resource.
inline void add_history_score(model::ClusterState& state, int resource, int node, int score,
                              model::ScoreCause cause) {
  state.history_scores.push_back({cause, resource, node, score});
}

/// Must precede the histories.
void manage_unseen_connections(Reading& reading);
/// Requires the node states.
void identify_unseen_remotes(Reading& reading);
/// Requires the histories.
void read_remote_marks(Reading& reading);

}  // namespace mainstay::scheduler
