// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/extract.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <unordered_set>
#include <variant>
#include <vector>

#include <pugixml.hpp>

#include "core/cib/value_kind.h"
#include "core/forecast/reachable.h"

namespace mainstay::forecast {
namespace {

using model::ClusterState;

/// From each outermost resource to those that can keep it from running.
std::multimap<int, int> prerequisites_in(const ClusterState& state) {
  std::multimap<int, int> edges;
  const auto add = [&](int dependent, int prerequisite) {
    if (dependent >= 0 && prerequisite >= 0) {
      edges.emplace(state.top_of(dependent), state.top_of(prerequisite));
    }
  };
  for (const model::ColocationConstraint& colocation : state.colocations) {
    add(colocation.dependent, colocation.primary);
  }
  for (const model::OrderingConstraint& ordering : state.orderings) {
    if (const auto* const pair = std::get_if<model::OrderConstraint>(&ordering)) {
      add(pair->then, pair->first);
    } else if (const auto* const sets = std::get_if<model::OrderSetConstraint>(&ordering)) {
      int previous = -1;  // A constraint with sets is valid only with all its resources.
      for (const model::OrderSet& set : sets->sets) {
        for (const int resource : set.resources) {
          add(resource, previous);
          add(previous, resource);
          previous = resource;
        }
      }
    }
  }
  return edges;
}

std::set<int> with_prerequisites(const ClusterState& state, std::set<int> kept) {
  for (int index = 0; index < std::ssize(state.resources); ++index) {
    const model::Resource& resource = state.resource(index);
    const int top = state.top_of(index);
    if (resource.agent.standard == "stonith" ||
        (resource.is_remote && state.resource(top).variant != model::Variant::bundle)) {
      kept.insert(
          {top, resource.container_index < 0 ? top : state.top_of(resource.container_index)});
    }
  }
  return reachable_from(kept, prerequisites_in(state));
}

using IdSet = std::unordered_set<std::string_view>;

bool is_about(const pugi::xml_node& element, const IdSet& dropped) {
  const std::string_view tag = element.name();
  const auto names = [&](const char* attribute) {
    const std::string_view id = element.attribute(attribute).value();
    return dropped.contains(id.substr(0, id.find(':')));
  };
  return tag.starts_with("rsc_") ? names("rsc") || names("then") : names("id");
}

void copy_without(const pugi::xml_node& from, pugi::xml_node to, const IdSet& dropped) {
  for (const pugi::xml_attribute attribute : from.attributes()) {
    to.append_copy(attribute);
  }
  const bool is_filtered =
      cib::is_one_of(from.name(), {"resources", "constraints", "lrm_resources"});
  for (const pugi::xml_node child : from.children()) {
    if (cib::is_one_of(child.name(), {"configuration", "resources", "constraints", "status",
                                      "node_state", "lrm", "lrm_resources"})) {
      copy_without(child, to.append_child(child.name()), dropped);
    } else if (!is_filtered || !is_about(child, dropped)) {
      to.append_copy(child);
    }
  }
}

}  // namespace

std::optional<cib::Document> extract(const cib::Document& cib, const ClusterState& state,
                                     const std::set<int>& wanted, std::size_t limit) {
  const std::set<int> kept = with_prerequisites(state, wanted);
  IdSet dropped;
  std::size_t size = 0;
  for (int index = 0; index < std::ssize(state.resources); ++index) {
    if (kept.contains(state.top_of(index))) {
      ++size;
    } else {
      dropped.insert(state.resource(index).base);
    }
  }
  if (size > limit) {
    return std::nullopt;
  }
  cib::Document part;
  pugi::xml_node root = part.mutable_root();
  root.remove_attributes();
  root.remove_children();
  copy_without(cib.root(), root, dropped);
  return part;
}

}  // namespace mainstay::forecast
