// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/difference.h"

#include <algorithm>
#include <array>
#include <unordered_map>
#include <unordered_set>

#include "core/base/format.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/config_yaml/export.h"

namespace mainstay::config_yaml {
namespace {

using Action = Difference::Action;

Strings extended(Strings path, std::string_view step) {
  if (!step.empty() && step != kSetValuesKey) {
    path.emplace_back(step == kExactOperationsKey ? kOperationsKey : step);
  }
  return path;
}

const std::string& label_of(const Element& element) {
  return element.get(!element.kind->named_by.empty() ? element.kind->named_by
                     : element.has("id")             ? "id"
                                                     : "id-ref");
}

bool is_simple_set(const Element& element) {
  return element.is_plain_set() && !element.has("score") && !element.children.empty();
}

Strings path_to(const Strings& parent, const Element& child) {
  Strings path = extended(parent, child.field->key);
  if (!is_simple_set(child) && child.field->shape != Shape::one_or_list &&
      !label_of(child).empty()) {
    path.push_back(label_of(child));
  }
  if (child.is("op") && child.has("role")) {
    path.push_back(child.get("role"));
  }
  return path;
}

/// `map` is attributes_of() the element, which omits defaults.
std::optional<Value> shown_attribute(const Value& map, const Element& element,
                                     const Attribute& attribute, bool is_masked) {
  if (const Value* const value = map.find(attribute.key)) {
    return is_masked ? Value::scalar(kHiddenSecret) : *value;
  }
  const std::string fallback(file_default(element, attribute.name));
  return fallback.empty() ? std::nullopt : std::optional(Value::scalar(fallback));
}

class Comparer {
 public:
  explicit Comparer(const Element& target) {
    for_each_element(*target.before, [this](const Element& parent) {
      for (const Element& child : parent.children) {
        if (child.kind != nullptr && child.kind->is_resource()) {
          old_parents_[&child] = &parent;
        }
      }
    });
    for_each_element(target, [this](const Element& each) { surviving_.insert(each.before); });
    compare(target, {});
  }

  Differences found;

 private:
  static Value shown(const Element& element) { return value_of(element, View::difference); }

  static Value parent_name(const Element& parent) {
    return Value::scalar(parent.has("id") ? parent.id() : "resources");
  }

  bool has_moved(const Element& child, const Element& parent) const {
    const auto old = old_parents_.find(child.before);
    return old != old_parents_.end() && old->second != parent.before;
  }

  /// An added group or clone shows its members as entries of their own, because they may be moved.
  static Value without_members(const Element& element) {
    Value value = shown(element);
    for (Value& item : value.items) {
      if (element.kind->is_resource() && item.is_map() && item.key == element.kind->tag) {
        item.type = Value::Type::list;
        for (Value& member : item.items) {
          member = Value::scalar(member.key);
        }
      }
    }
    return value;
  }

  void removed(const Element& element, const Strings& path) {
    if (!is_simple_set(element)) {
      found.push_back({.action = Action::remove, .path = path, .before = without_members(element)});
    }
    removed_children(element, path, is_simple_set(element));
  }

  void removed_children(const Element& element, const Strings& path, bool all) {
    for (const Element& child : element.children) {
      if (child.kind != nullptr && (all || child.kind->is_resource()) &&
          !surviving_.contains(&child)) {
        removed(child, path_to(path, child));
      }
    }
  }

  void compare_attributes(const Element& element, const Strings& path) {
    const Element& old = *element.before;
    const Value were = attributes_of(old, View::difference);
    const Value are = attributes_of(element, View::difference);
    for (const Attribute& attribute : element.kind->attributes) {
      const bool is_masked = is_secret(old, attribute.name) || is_secret(element, attribute.name);
      const auto before = shown_attribute(were, old, attribute, is_masked);
      const auto after = shown_attribute(are, element, attribute, is_masked);
      const bool is_same =
          is_masked ? old.get(attribute.name) == element.get(attribute.name)
                    : flow_text(before.value_or(Value{})) == flow_text(after.value_or(Value{}));
      if (!is_same && attribute.name != "id") {
        found.push_back(
            {!before  ? Action::add
             : !after ? Action::remove
                      : Action::change,
             attribute.key == element.kind->shorthand ? path : extended(path, attribute.key),
             before, after, element.line});
      }
    }
  }

  /// Also reports a group or resource set that gains a member anywhere but at its end.
  void compare_order(const Element& element, const Field& field, const Strings& path) {
    const auto names_in = [&field](const Element& parent) {
      Value list{.type = Value::Type::list};
      for (const Element& child : parent.children) {
        if (child.field == &field) {
          list.items.push_back(Value::scalar(label_of(child)));
        }
      }
      return list;
    };
    const std::vector<Element>& old = element.before->children;
    std::vector<const Element*> positions;
    for (const Element& child : element.children) {
      const bool stays = child.before != nullptr && !has_moved(child, element);
      if (child.field == &field && (stays || element.is("group") || element.is("resource_set"))) {
        positions.push_back(stays ? child.before : old.data() + old.size());
      }
    }
    if (!std::ranges::is_sorted(positions)) {
      found.push_back({Action::reorder, extended(path, field.key), names_in(*element.before),
                       names_in(element), element.line});
    }
  }

  void compare(const Element& element, const Strings& path) {
    const bool is_added = element.before == nullptr && !is_simple_set(element) && path.size() > 1;
    if (is_added) {
      found.push_back({Action::add, path, std::nullopt, without_members(element), element.line});
    } else if (element.before != nullptr && element.kind->tag == "rule") {
      found.push_back({Action::change, path, shown(*element.before), shown(element), element.line});
      return;
    } else if (element.before != nullptr) {
      compare_attributes(element, path);
      removed_children(*element.before, path, true);
      for (const Field& field : element.kind->fields) {
        compare_order(element, field, path);
      }
    }
    for (const Element& child : element.children) {
      if (has_moved(child, element)) {
        found.push_back({Action::move, path_to(path, child),
                         parent_name(*old_parents_.at(child.before)), parent_name(element),
                         child.line});
      }
      if (child.is_changed && (!is_added || child.kind->is_resource())) {
        compare(child, path_to(path, child));
      }
    }
  }

  std::unordered_map<const Element*, const Element*> old_parents_;  ///< of resources
  std::unordered_set<const Element*> surviving_;
};

std::string entry_text(const Difference& entry) {
  const std::string path = printable(join(entry.path, "/"));
  if (entry.before && entry.after) {
    const char* const note = entry.action == Action::move      ? " (parent)"
                             : entry.action == Action::reorder ? " (order)"
                                                               : "";
    return formatted("  ~ {}{}: {} -> {}\n", path, note, flow_text(*entry.before),
                     flow_text(*entry.after));
  }
  const Value& value = entry.after ? *entry.after : *entry.before;
  return formatted("  {} {}:{}", entry.after ? '+' : '-', path,
                   value.is_block ? "\n" + block_text(value, 6) : " " + flow_text(value) + "\n");
}

}  // namespace

Differences differences_of(const Element& target) {
  return target.is_changed ? Comparer(target).found : Differences();
}

std::string difference_text(const Differences& differences) {
  if (differences.empty()) {
    return "The configuration matches the file.\n";
  }
  const auto added = std::ranges::count(differences, Action::add, &Difference::action);
  const auto removed = std::ranges::count(differences, Action::remove, &Difference::action);
  std::string text = formatted("Configuration: {} to add, {} to change, {} to remove.\n", added,
                               std::ssize(differences) - added - removed, removed);
  for (const Difference& entry : differences) {
    text += entry_text(entry);
  }
  return text;
}

OrderedJson difference_json(const Differences& differences) {
  constexpr std::array kActionNames = {"add", "remove", "change", "move", "reorder"};
  OrderedJson list = OrderedJson::array();
  for (const Difference& entry : differences) {
    list.push_back({{"action", kActionNames.at(static_cast<std::size_t>(entry.action))},
                    {"path", entry.path},
                    {"old", entry.before ? json_of(*entry.before) : OrderedJson()},
                    {"new", entry.after ? json_of(*entry.after) : OrderedJson()},
                    {"line", entry.line > 0 ? OrderedJson(entry.line) : OrderedJson()}});
  }
  return list;
}

}  // namespace mainstay::config_yaml
