// SPDX-License-Identifier: Apache-2.0
// By which value of an attribute a colocation knows a node. What runs in a bundle knows the
// bundle's nodes by the hosts that were chosen for their containers, as others can be beside those
// only; and all guests, with container-attribute-target=host. Pacemaker Explained, "Bundles".
#include <strings.h>

#include "core/scheduler/place/assignment.h"

namespace mainstay::scheduler {
namespace {

/// What runs in the containers of a bundle, unlike those and their connections.
bool is_inside_bundle(const Assignment& work, int resource) {
  const model::Resource& top = work.resource(top_of(work, resource));
  return top.parent >= 0 && top.variant == model::Variant::clone;
}

}  // namespace

int host_of(const Assignment& work, int guest, bool current) {
  const int container = work.resource(work.node(guest).remote_resource).container_index;
  if (!current) {
    return work.placement.node[at(container)];
  }
  const auto& nodes = work.resource(container).running_on;
  return nodes.empty() ? -1 : nodes.front();
}

const std::string& own_value(const Assignment& work, int node, const std::string& attribute) {
  static const std::string none;
  const model::NodeState& state = work.node(node);
  // A remote node is as nameless as any other until its state is recorded.
  if (attribute == "#uname" && state.type != model::NodeType::remote) {
    return state.name;
  }
  const auto found = state.attributes.find(attribute);
  return found == state.attributes.end() ? none : found->second;
}

bool same_value(const std::string& a, const std::string& b) {
  return strcasecmp(a.c_str(), b.c_str()) == 0;
}

bool colocates_by_host(const Assignment& work, int resource) {
  return work.reads_host[at(resource)] != 0 || is_inside_bundle(work, resource);
}

bool matches_by_name(const Assignment& work, const ColocationLink& link, int one, int other) {
  return link.node_attribute == std::string_view("#uname") && work.has_unique_names &&
         !colocates_by_host(work, one) && !colocates_by_host(work, other);
}

model::NodeSet matching_nodes(const Assignment& work, const ColocationLink& link, int dependent,
                              int primary, int where) {
  if (!matches_by_name(work, link, dependent, primary)) {
    const std::string& value = work.rules.node_value(work, where, link.node_attribute, primary);
    return model::NodeSet::generate(work.node_count(), [&](int node) {
      return same_value(work.rules.node_value(work, node, link.node_attribute, dependent), value);
    });
  }
  if (work.nameless[where]) {
    return work.nameless;
  }
  model::NodeSet nodes(work.node_count(), false);
  nodes.set(where, true);
  return nodes;
}

const std::string& rules::node_value(const Assignment& work, int node, const std::string& attribute,
                                     int resource) {
  static const std::string none;
  if (work.is_guest(node) && (work.reads_host[at(resource)] != 0 ||
                              (work.node(node).of_bundle && is_inside_bundle(work, resource)))) {
    node = host_of(work, node, false);
    if (node < 0) {
      return none;
    }
  }
  return own_value(work, node, attribute);
}

}  // namespace mainstay::scheduler
