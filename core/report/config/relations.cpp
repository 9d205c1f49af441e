// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/relations.h"

#include <algorithm>
#include <array>
#include <deque>
#include <memory>
#include <set>
#include <string_view>
#include <tuple>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::report {
namespace {

/// In the order in which those of one resource are shown.
enum class RelationKind { inner, outer, order, order_set };

/// Between resources, by an element: an ordering, or what is around some of them.
struct Relation {
  RelationKind kind;
  pugi::xml_node element;
  Strings members;
};

/// Resources and relations in turn.
struct Branch {
  pugi::xml_node resource;  ///< null: it is the relation
  Relation relation{};
  const Branch* parent = nullptr;
  std::vector<std::unique_ptr<Branch>> members{};
  bool shown_elsewhere = false;

  std::string id() const { return cib_edit::id_of(resource ? resource : relation.element); }
  /// Distinct among all branches: something around others is a resource, and two relations.
  auto key() const {
    return std::tuple(!resource, resource ? RelationKind::inner : relation.kind, id());
  }
};

Strings inner_resources(const pugi::xml_node& around) {
  Strings ids;
  for (const pugi::xml_node& child : around.children()) {
    if (cib_edit::is_resource(child)) {
      ids.push_back(cib_edit::id_of(child));
    }
  }
  return ids;
}

Strings members_of_sets(const pugi::xml_node& order) {
  std::set<std::string> ids;
  for (const pugi::xml_node& set : order.children("resource_set")) {
    for (const pugi::xml_node& member : set.children("resource_ref")) {
      ids.insert(cib_edit::id_of(member));
    }
  }
  return {ids.begin(), ids.end()};
}

std::vector<Relation> relations_of(const cib::Document& cib, const pugi::xml_node& resource) {
  const std::string id = cib_edit::id_of(resource);
  std::vector<Relation> orders;
  std::vector<Relation> sets;
  for (const pugi::xml_node& order : cib_edit::section(cib, "constraints").children("rsc_order")) {
    if (order.child("resource_set")) {
      Strings members = members_of_sets(order);
      if (std::ranges::contains(members, id)) {
        sets.push_back({RelationKind::order_set, order, std::move(members)});
      }
      continue;
    }
    const std::string first = order.attribute("first").value();
    const std::string then = order.attribute("then").value();
    if (id == first || id == then) {
      orders.push_back({RelationKind::order, order, {first, then}});
    }
  }
  std::vector<Relation> all = std::move(orders);
  all.insert(all.end(), sets.begin(), sets.end());
  if (Strings inner = inner_resources(resource); !inner.empty()) {
    all.push_back({RelationKind::inner, resource, std::move(inner)});
  }
  if (const pugi::xml_node around = resource.parent(); cib_edit::is_resource(around)) {
    all.push_back({RelationKind::outer, around, {cib_edit::id_of(around)}});
  }
  return all;
}

/// Whether the way down to `branch` has been at `next` before, or comes from where it leads: from a
/// group to a lone member, and from that back to the group.
bool leads_back(const Branch& branch, const Branch& next) {
  const bool around = !next.resource && next.relation.kind <= RelationKind::outer;
  const RelationKind opposite =
      next.relation.kind == RelationKind::inner ? RelationKind::outer : RelationKind::inner;
  for (const Branch* above = branch.parent; above != nullptr; above = above->parent) {
    const bool turns = around && next.relation.members.size() < 2 &&
                       above->key() == std::tuple(true, opposite, next.id());
    if (above->key() == next.key() || turns) {
      return true;
    }
  }
  return false;
}

/// Level by level, so that each element appears where it is nearest to the root.
void grow(const cib::Document& cib, Branch& root) {
  std::set<decltype(root.key())> grown;
  std::deque<Branch*> open{&root};
  while (!open.empty()) {
    Branch& branch = *open.front();
    open.pop_front();
    if (!grown.insert(branch.key()).second) {
      branch.shown_elsewhere = true;
      continue;
    }
    std::vector<Branch> next;
    if (branch.resource) {
      for (Relation& relation : relations_of(cib, branch.resource)) {
        next.push_back({.resource = {}, .relation = std::move(relation), .parent = &branch});
      }
    } else {
      for (const std::string& member : branch.relation.members) {
        next.push_back({.resource = cib_edit::find_resource(cib, member), .parent = &branch});
      }
    }
    for (Branch& member : next) {
      if ((member.resource || !member.relation.members.empty()) && !leads_back(branch, member)) {
        branch.members.push_back(std::make_unique<Branch>(std::move(member)));
        open.push_back(branch.members.back().get());
      }
    }
  }
}

std::string options_text(const pugi::xml_node& element, std::initializer_list<const char*> names) {
  Strings options;
  for (const char* name : names) {
    if (const pugi::xml_attribute option = element.attribute(name)) {
      options.push_back(formatted("{}={}", name, option.value()));
    }
  }
  return join(options, " ");
}

std::string kind_text(const pugi::xml_node& resource) {
  const std::string_view name = resource.name();
  if (name != "primitive") {
    return std::string(name);
  }
  const std::string provider = resource.attribute("provider").value();
  return formatted("{}:{}{}", resource.attribute("class").value(),
                   provider.empty() ? "" : provider + ":", resource.attribute("type").value());
}

std::string title(const Branch& branch, bool full) {
  if (branch.resource) {
    return branch.id() + (full ? " (resource: " + kind_text(branch.resource) + ")" : "");
  }
  static constexpr std::array kRelationNames = {"inner resource(s)", "outer resource", "order",
                                                "order set"};
  const char* const name = kRelationNames.at(static_cast<std::size_t>(branch.relation.kind));
  return full ? formatted("{} ({})", name, branch.id()) : name;
}

Strings details(const Branch& branch) {
  const auto& [kind, element, members] = branch.relation;
  if (branch.resource || kind == RelationKind::outer ||
      (kind == RelationKind::inner && members.size() < 2)) {
    return {};
  }
  if (kind == RelationKind::inner) {
    return {"members: " + join(members, " ")};
  }
  Strings lines;
  if (kind == RelationKind::order) {
    const std::string first = element.attribute("first-action").as_string("start");
    lines.push_back(formatted("{} {} then {} {}", first, members[0],
                              element.attribute("then-action").as_string(first.c_str()),
                              members[1]));
  }
  if (std::string options = options_text(element, {"kind", "require-all", "score", "symmetrical"});
      !options.empty()) {
    lines.push_back(std::move(options));
  }
  for (const pugi::xml_node& set : element.children("resource_set")) {
    Strings ids;
    for (const pugi::xml_node& member : set.children("resource_ref")) {
      ids.push_back(cib_edit::id_of(member));
    }
    const std::string options = options_text(
        set, {"action", "kind", "ordering", "require-all", "role", "score", "sequential"});
    lines.push_back("   set " + join(ids, " ") + (options.empty() ? "" : " (" + options + ")"));
  }
  return lines;
}

void print(std::string& out, Branch& branch, bool full, const std::string& before,
           const std::string& below) {
  out += before + title(branch, full) + (branch.shown_elsewhere ? " [displayed elsewhere]" : "");
  out += "\n";
  if (branch.shown_elsewhere) {
    return;
  }
  for (const std::string& line : details(branch)) {
    out += formatted("{}{}{}\n", below, branch.members.empty() ? "   " : "|  ", line);
  }
  std::sort(branch.members.begin(), branch.members.end(),
            [](const auto& a, const auto& b) { return a->key() < b->key(); });
  for (const std::unique_ptr<Branch>& member : branch.members) {
    const bool last = member == branch.members.back();
    print(out, *member, full, below + (last ? "`- " : "|- "), below + (last ? "   " : "|  "));
  }
}

}  // namespace

Result<std::string> relations_text(const cib::Document& cib, const std::string& resource,
                                   bool full) {
  Branch root{.resource = cib_edit::find_resource(cib, resource)};
  if (!root.resource) {
    return cib_edit::no_such_resource(resource);
  }
  grow(cib, root);
  std::string text;
  print(text, root, full, "", "");
  return text;
}

}  // namespace mainstay::report
