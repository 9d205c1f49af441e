// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/merge.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>

#include "core/config_yaml/ids.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

/// Pairs the children of a file's element with the children of its counterpart.
class Matching {
 public:
  Matching(Element& parent, const Element& current)
      : wanted_(parent.children), present_(current.children), is_taken_(present_.size()) {
    match(true,
          [](const Element& each) { return each.is("node") ? each.get("uname") : each.id(); });
    // Equal elements first, so that removing one of two similar ones does not rename the other.
    match(false, [](const Element& each) {
      const bool may_repeat = (each.is("op") && each.get("name") == "monitor") ||
                              each.field->shape == Shape::list ||
                              each.field->shape == Shape::one_or_list;
      return may_repeat && each.ownership == Ownership::file ? fingerprint(each) : "";
    });
    for (const Ownership last : {Ownership::shared, Ownership::run_time, Ownership::none}) {
      match(false,
            [last](const Element& each) { return is_eligible(each, last) ? identity(each) : ""; });
    }
  }

  bool is_taken(std::size_t index) const { return is_taken_[index]; }

 private:
  static bool is_eligible(const Element& element, Ownership last) {
    return element.is("nvpair") || element.ownership <= Ownership::shared ||
           (element.ownership <= last && element.is_plain_set() && !is_reserved_set(element));
  }

  static std::string identity(const Element& element) {
    std::string text = element.is_plain_set() ? "plain" : "other";
    for (const std::string_view name : element.kind->identity) {
      text.append("\1").append(element.get(name));
    }
    return text;
  }

  /// Pairs elements of one kind with equal keys, in their order. An empty key matches nothing.
  template <class KeyOf>
  void match(bool has_id, const KeyOf& key_of) {
    const auto is_open = [has_id](const Element& each) {
      return each.before == nullptr && each.has("id") == has_id;
    };
    if (std::ranges::none_of(wanted_, is_open)) {
      return;
    }
    std::multimap<std::pair<const Kind*, std::string>, std::size_t> free;
    for (std::size_t i = 0; i < present_.size(); ++i) {
      if (!is_taken_[i] && present_[i].kind != nullptr) {
        if (std::string key = key_of(present_[i]); !key.empty()) {
          free.emplace(std::pair(present_[i].kind, std::move(key)), i);
        }
      }
    }
    for (Element& each : wanted_) {
      const std::pair key(each.kind, is_open(each) ? key_of(each) : std::string());
      const auto found = free.lower_bound(key);
      if (found != free.end() && found->first == key) {
        each.before = &present_[found->second];
        is_taken_[found->second] = true;
        free.erase(found);
      }
    }
  }

  std::vector<Element>& wanted_;
  const std::vector<Element>& present_;
  std::vector<bool> is_taken_;
};

/// The names that a file sets in an element or in its plain sets, each with the kind of its set.
using SetNames = std::set<std::pair<const Kind*, std::string>>;

void add_set_names(const Element& element, SetNames& names) {
  for (const Element& child : element.children) {
    if (child.is("nvpair")) {
      names.emplace(element.kind, child.get("name"));
    } else if (child.is_plain_set()) {
      add_set_names(child, names);
    }
  }
}

Element unchanged_copy(const Element& current) {
  Element copy = current;
  copy.before = &current;
  for_each_element(copy, [](Element& each) {
    for (std::size_t i = 0; i < each.children.size(); ++i) {
      each.children[i].before = &each.before->children[i];
    }
  });
  return copy;
}

/// The part of `child` that remains although the file does not mention it.
std::optional<Element> remainder(const Element& parent, const Element& child,
                                 const SetNames& names) {
  if (!child.is_plain_set()) {
    const bool remains =
        parent.is("configuration") ||
        (child.ownership != Ownership::file && !names.contains({parent.kind, child.get("name")}));
    return remains ? std::optional(unchanged_copy(child)) : std::nullopt;
  }
  Element set = unchanged_copy(child);
  set.is_changed = std::erase_if(set.children, [&](const Element& pair) {
                     return pair.ownership == Ownership::file
                                ? set.ownership == Ownership::file
                                : names.contains({set.kind, pair.get("name")});
                   }) > 0;
  return set.is_changed && set.children.empty() ? std::nullopt : std::optional(std::move(set));
}

/// Keeps the current order of the children, except where the file's order has a meaning.
/// The first `from_file` children are those of the file.
void arrange(Element& parent, std::size_t from_file) {
  std::vector<Element>& children = parent.children;
  const std::vector<Element>& present = parent.before->children;
  const std::size_t end = present.size();
  std::vector<std::size_t> slots;
  std::map<const Field*, std::set<std::size_t>> ordered_slots;
  for (const Element& child : children) {
    slots.push_back(
        child.before == nullptr ? end : static_cast<std::size_t>(child.before - present.data()));
    if (slots.size() <= from_file && child.field->is_ordered && child.before != nullptr) {
      ordered_slots[child.field].insert(slots.back());
    }
  }
  for (std::size_t i = 0; i < from_file; ++i) {
    std::set<std::size_t>& free = ordered_slots[children[i].field];
    if (!free.empty()) {
      slots[i] = *free.begin();  // A new element precedes the next existing one.
      if (children[i].before != nullptr) {
        free.erase(free.begin());
      }
    } else if (parent.kind->is_set() && children[i].is("rule") &&
               parent.before->child("rule") == nullptr) {
      slots[i] = 0;  // Pacemaker's schema requires the rule before the values.
    }
  }
  if (std::ranges::is_sorted(slots)) {
    return;
  }
  std::vector<std::size_t> order(children.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&slots](std::size_t i) { return slots[i]; });
  std::vector<Element> arranged;
  for (const std::size_t i : order) {
    arranged.push_back(std::move(children[i]));
  }
  children = std::move(arranged);
}

void match_children(Element& element) {
  const Element& current = *element.before;
  const Matching matching(element, current);
  const std::size_t from_file = element.children.size();
  std::optional<SetNames> names;
  for (std::size_t i = 0; i < current.children.size(); ++i) {
    if (matching.is_taken(i)) {
      continue;
    }
    if (!names) {
      add_set_names(element, names.emplace());
    }
    if (auto kept = remainder(current, current.children[i], *names)) {
      kept->is_retained = true;
      element.children.push_back(std::move(*kept));
    }
  }
  arrange(element, from_file);
}

void adopt_attributes(Element& element) {
  const Element& current = *element.before;
  element.is_referenced = current.is_referenced;
  element.orders_sets = current.orders_sets;
  for (const auto& [name, value] : current.attributes) {
    const bool is_kept = name == current.run_time_attribute ||
                         element.kind->attribute_named(name) == nullptr ||
                         std::ranges::count(element.kept_secrets, name) > 0;
    if (name == "id" || (is_kept && !element.has(name))) {
      element.set(name, value);
    }
  }
  // A rule's operator has no effect while the rule has one expression.
  const bool gains_operator =
      element.kind->tag == "rule" && element.children.size() != current.children.size();
  if (std::ranges::is_permutation(element.attributes, current.attributes) ||
      (!gains_operator && canonical_attributes(element) == canonical_attributes(current))) {
    element.attributes = current.attributes;
  }
}

bool differs_from_before(const Element& element) {
  return element.before == nullptr || element.attributes != element.before->attributes ||
         !std::ranges::equal(element.children, element.before->children,
                             [](const Element& child, const Element& old) {
                               return child.before == &old && !child.is_changed;
                             });
}

void merge_element(Element& element, const ResourceIndex& resources, Problems& problems) {
  if (element.before == nullptr && element.kind->is_resource()) {
    // The resource may have entered or left a group or clone.
    const auto moved = resources.find(element.id());
    element.before =
        moved != resources.end() && moved->second->kind == element.kind ? moved->second : nullptr;
  }
  if (element.before != nullptr) {
    match_children(element);
    adopt_attributes(element);
  }
  if (!std::ranges::all_of(element.kept_secrets,
                           [&](std::string_view name) { return element.has(name); })) {
    problems.error(element.line,
                   "{secret: keep} requires a current value, but the cluster has none here. Use "
                   "{env: NAME} or {file: PATH}");
  }
  for (Element& child : element.children) {
    if (!child.is_retained) {
      merge_element(child, resources, problems);
    }
  }
  std::erase_if(element.children, [&element](const Element& child) {
    const bool is_container =
        element.is("configuration") || (child.is_plain_set() && !child.has("id"));
    return child.is_absent || (is_container && child.before == nullptr && child.children.empty());
  });
  element.is_changed = differs_from_before(element);
}

/// Bans and similar constraints are deleted with their resource.
void drop_stale_constraints(Element& target, const ResourceIndex& before) {
  const ResourceIndex after = index_resources(target);
  const auto is_stale = [&](const Element& each) {
    return each.ownership == Ownership::run_time && before.contains(each.get("rsc")) &&
           !after.contains(each.get("rsc"));
  };
  for (Element& section : target.children) {
    if (section.is("constraints") && std::erase_if(section.children, is_stale) > 0) {
      section.is_changed = true;
    }
  }
}

/// The entry of a remote or guest node is created when the file gives it attributes, and is deleted
/// with the node. An entry with an ID is complete, so without a type it is a cluster node.
void update_remote_entries(Element& target, const Element& current) {
  const std::vector<std::string> before = remote_node_names(current);
  const std::vector<std::string> after = remote_node_names(target);
  const auto is_stale = [&](const Element& node) {
    return node.get("type") == "remote" && std::ranges::binary_search(before, node.get("uname")) &&
           !std::ranges::binary_search(after, node.get("uname"));
  };
  const auto section =
      std::ranges::find_if(target.children, [](const Element& each) { return each.is("nodes"); });
  if (section == target.children.end()) {
    return;
  }
  section->is_changed = std::erase_if(section->children, is_stale) > 0 || section->is_changed;
  for (Element& node : section->children) {
    if (node.before == nullptr && !node.has("id") &&
        std::ranges::binary_search(after, node.get("uname"))) {
      node.set("id", node.get("uname"));
      node.set("type", "remote");
    }
  }
}

}  // namespace

ResourceIndex index_resources(const Element& root) {
  ResourceIndex index;
  for_each_element(root, [&index](const Element& element) {
    if (element.kind->is_resource()) {
      index.emplace(element.id(), &element);
    }
  });
  return index;
}

void merge(Element& file, const Element& current, Problems& problems) {
  const ResourceIndex resources = index_resources(current);
  file.before = &current;
  merge_element(file, resources, problems);
  if (file.is_changed) {
    drop_stale_constraints(file, resources);
    update_remote_entries(file, current);
    generate_ids(file, current);
  }
}

}  // namespace mainstay::config_yaml
