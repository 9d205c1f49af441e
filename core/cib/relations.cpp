// SPDX-License-Identifier: Apache-2.0
#include "core/cib/relations.h"

#include <algorithm>
#include <numeric>
#include <set>

#include <pugixml.hpp>

#include "core/cib/tree.h"
#include "core/cib/value_kind.h"
#include "core/model/constraints.h"

namespace mainstay::cib {

namespace {

/// The ids in orderings and colocations. Other tags and templates connect no resources.
std::set<std::string_view> constrained_ids(const pugi::xml_node& configuration) {
  std::set<std::string_view> ids;
  for (const pugi::xml_node& constraint : configuration.child("constraints").children()) {
    if (constraint.name() != std::string_view("rsc_order") &&
        constraint.name() != std::string_view("rsc_colocation") &&
        constraint.name() != std::string_view("rsc_ticket")) {
      continue;
    }
    for (const char* name : {"first", "then", "rsc", "with-rsc"}) {
      ids.insert(value_of(constraint, name));
    }
    for (const pugi::xml_node& set : constraint.children("resource_set")) {
      for (const pugi::xml_node& reference : set.children("resource_ref")) {
        ids.insert(value_of(reference, "id"));
      }
    }
  }
  return ids;
}

}  // namespace

Relations::Relations(const Document& document) {
  const pugi::xml_node configuration = document.root().child("configuration");
  const bool has_aliases = configuration.child("tags").child("tag") ||
                           configuration.child("resources").child("template");
  std::set<std::string_view> constrained =
      has_aliases ? constrained_ids(configuration) : std::set<std::string_view>();
  std::vector<pugi::xml_node> tags;
  for (const pugi::xml_node& tag : configuration.child("tags").children("tag")) {
    if (constrained.contains(value_of(tag, "id"))) {
      tags.push_back(tag);
      span_of(value_of(tag, "id"), true);
      for (const pugi::xml_node& member : tag.children("obj_ref")) {
        constrained.insert(value_of(member, "id"));
      }
    }
  }
  for (const pugi::xml_node& pattern : configuration.child("resources").children("template")) {
    if (constrained.contains(value_of(pattern, "id"))) {
      span_of(value_of(pattern, "id"), true);
    }
  }
  // Collectives come first, because a name without a span is taken for a primitive.
  for (const pugi::xml_node& resource : configuration.child("resources").children()) {
    if (resource.name() != std::string_view("primitive") &&
        resource.name() != std::string_view("template")) {
      add_collective(resource);
    }
  }
  for (const pugi::xml_node& primitive : configuration.child("resources").children("primitive")) {
    add_primitive(primitive);
  }
  for (const pugi::xml_node& tag : tags) {
    for (const pugi::xml_node& member : tag.children("obj_ref")) {
      contain(span_of(value_of(tag, "id")), span_of(value_of(member, "id")));
    }
  }
  for (const pugi::xml_node& constraint : configuration.child("constraints").children()) {
    if (constraint.name() == std::string_view("rsc_order")) {
      add_constraint(constraint, "first", "then", edges_);
    } else if (constraint.name() == std::string_view("rsc_colocation")) {
      add_constraint(constraint, "with-rsc", "rsc", colocations_);
    } else if (constraint.name() == std::string_view("rsc_ticket")) {
      add_ticket(constraint);
    }
  }
  find_components();
}

Relations::Span Relations::span_of(std::string_view id, bool has_members) {
  const std::size_t next = components_.size();
  const auto [entry, is_new] =
      spans_.try_emplace(std::string(id), next, has_members ? next + 1 : next);
  if (is_new) {
    components_.resize(entry->second.second + 1);
  }
  return entry->second;
}

void Relations::contain(const Span& whole, const Span& member) {
  edges_.emplace_back(whole.first, member.first);
  edges_.emplace_back(member.second, whole.second);
}

void Relations::add_primitive(const pugi::xml_node& primitive) {
  const std::string_view id = value_of(primitive, "id");
  if (value_of(primitive, "type") == model::kBoothAgent) {
    booths_.emplace_back(id);
  }
  if (primitive.attribute("template") &&
      spans_.contains(std::string(value_of(primitive, "template")))) {
    contain(span_of(value_of(primitive, "template"), true), span_of(id));
  }
  for (const pugi::xml_node& set : primitive.children("meta_attributes")) {
    for (const pugi::xml_node& pair : set.children("nvpair")) {
      if (value_of(pair, "name") == "remote-node") {
        order(span_of(id), span_of(value_of(pair, "value")));
      } else if (value_of(pair, "name") == "container") {
        order(span_of(value_of(pair, "value")), span_of(id));
      }
    }
  }
}

/// All parts of a bundle share one vertex.
void Relations::add_collective(const pugi::xml_node& collective) {
  const std::string_view id = value_of(collective, "id");
  const bool is_bundle = collective.name() == std::string_view("bundle");
  const Span whole = span_of(id, !is_bundle);
  if (is_bundle) {
    bundles_.emplace_back(id);
    spans_.emplace(value_of(collective.child("primitive"), "id"), whole);
    return;
  }
  if (const pugi::xml_node group = collective.child("group")) {
    add_collective(group);
    contain(whole, span_of(value_of(group, "id")));
  }
  std::optional<Span> previous;
  for (const pugi::xml_node& primitive : collective.children("primitive")) {
    const Span member = span_of(value_of(primitive, "id"));
    add_primitive(primitive);
    contain(whole, member);
    if (previous) {
      order(*previous, member);
    }
    previous = member;
  }
}

/// See scheduler::order_after_booth().
void Relations::add_ticket(const pugi::xml_node& constraint) {
  for (const std::string& booth : booths_) {
    if (constraint.attribute("rsc")) {
      order(span_of(booth), span_of(value_of(constraint, "rsc")));
    }
    for (const pugi::xml_node& set : constraint.children("resource_set")) {
      for (const pugi::xml_node& reference : set.children("resource_ref")) {
        order(span_of(booth), span_of(value_of(reference, "id")));
      }
    }
  }
}

void Relations::add_constraint(const pugi::xml_node& constraint, const char* first,
                               const char* then, Edges& edges) {
  const auto link = [&edges](const Span& earlier, const Span& later) {
    edges.emplace_back(earlier.second, later.first);
  };
  if (constraint.attribute(first)) {
    const Span earlier = span_of(value_of(constraint, first));
    link(earlier, span_of(value_of(constraint, then)));
  }
  std::optional<Span> previous_set;
  for (const pugi::xml_node& set : constraint.children("resource_set")) {
    const Span whole(components_.size(), components_.size() + 1);
    components_.resize(components_.size() + 2);
    const bool is_sequential = parse_boolean(value_of(set, "sequential")).value_or(true);
    std::optional<Span> previous;
    for (const pugi::xml_node& reference : set.children("resource_ref")) {
      const Span member = span_of(value_of(reference, "id"));
      contain(whole, member);
      if (previous && is_sequential) {
        link(*previous, member);
      }
      previous = member;
    }
    if (previous_set) {
      link(*previous_set, whole);
    }
    previous_set = whole;
  }
}

/// Union-find. Afterwards, each vertex has the root of its component.
void Relations::find_components() {
  std::iota(components_.begin(), components_.end(), 0);
  const auto root_of = [this](std::size_t vertex) {
    while (components_[vertex] != vertex) {
      vertex = components_[vertex] = components_[components_[vertex]];
    }
    return vertex;
  };
  for (const Edges* edges : {&edges_, &colocations_}) {
    for (const auto& [from, to] : *edges) {
      const std::size_t root = root_of(from);
      components_[root_of(to)] = root;
    }
  }
  for (std::size_t vertex = 0; vertex < components_.size(); ++vertex) {
    components_[vertex] = root_of(vertex);
  }
  for (const auto& [id, span] : spans_) {
    std::string& name = set_names_[components_[span.first]];
    name = name.empty() ? id : std::min(name, id);
  }
}

std::optional<std::size_t> Relations::vertex_of(std::string_view resource) const {
  const auto own = spans_.find(std::string(resource.substr(0, resource.find(':'))));
  if (own != spans_.end()) {
    return own->second.first;
  }
  const auto bundle = std::ranges::find_if(bundles_, [&](const std::string& id) {
    return resource.starts_with(id) && resource.substr(id.size()).starts_with('-');
  });
  return bundle == bundles_.end() ? std::nullopt : std::optional(spans_.at(*bundle).first);
}

std::string Relations::set_of(std::string_view resource) const {
  const std::optional<std::size_t> vertex = vertex_of(resource);
  return vertex ? set_names_.at(components_[*vertex])
                : std::string(resource.substr(0, resource.find(':')));
}

Relations::Neighbors::Neighbors(const Relations& relations, std::string_view resource)
    : relations_(&relations), reached_(relations.components_.size()) {
  for (const bool is_forward : {true, false}) {
    std::unordered_multimap<std::size_t, std::size_t> next;
    for (const auto& [from, to] : relations.edges_) {
      next.emplace(is_forward ? from : to, is_forward ? to : from);
    }
    std::vector<std::size_t> open;
    if (const std::optional<std::size_t> vertex = relations.vertex_of(resource)) {
      open.push_back(*vertex);
    }
    while (!open.empty()) {
      const std::size_t vertex = open.back();
      open.pop_back();
      reached_[vertex] = true;
      while (const auto edge = next.extract(vertex)) {
        open.push_back(edge.mapped());
      }
    }
  }
}

bool Relations::Neighbors::contains(std::string_view resource) const {
  const std::optional<std::size_t> vertex = relations_->vertex_of(resource);
  return vertex && reached_[*vertex];
}

}  // namespace mainstay::cib
