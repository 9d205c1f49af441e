// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/export.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/format.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/config_yaml/ids.h"
#include "core/config_yaml/rule_text.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

using Members = std::vector<const Element*>;

Value attribute_value(const Element& element, const std::string& name, std::string text,
                      View view) {
  if (is_secret(element, name)) {
    Value reference;
    reference.add("secret", Value::scalar(text == kCibSecretValue ? "cibsecret" : "keep"));
    return view == View::difference ? Value::scalar(kHiddenSecret) : reference;
  }
  if (name == "devices" && !text.ends_with(',')) {
    Value list{.type = Value::Type::list};
    for (std::string_view rest = text; !rest.empty();) {
      list.items.push_back(Value::scalar(std::string(take_until(rest, ','))));
    }
    return list;
  }
  return Value::scalar(name == "type" && element.kind->has_agent() ? element.agent().text()
                                                                   : std::move(text));
}

bool shows_id(const Element& element, View view) {
  if (!element.has("id") || element.kind->has_meaningful_id() ||
      element.kind->attribute_named("id") == nullptr) {
    return false;
  }
  return element.is("node")
             ? view == View::with_state
             : element.is_referenced || element.kind->is_set() || has_custom_id(element);
}

Members visible_members(const Element& parent, const Field& field, View view) {
  const Ownership last = view == View::with_state ? Ownership::run_time : Ownership::shared;
  Members members;
  for (const Element& child : parent.children) {
    if (child.field == &field && child.ownership <= last) {
      members.push_back(&child);
    }
  }
  return members;
}

Value list_value(const Members& members, View view) {
  Value list{.type = Value::Type::list};
  for (const Element* member : members) {
    list.items.push_back(value_of(*member, view));
  }
  return list;
}

Value map_value(const Members& members, View view) {
  std::map<std::string_view, Members> by_name;
  for (const Element* member : members) {
    by_name[member->get(member->kind->named_by)].push_back(member);
  }
  Value map;
  for (const Element* member : members) {
    const std::string& name = member->get(member->kind->named_by);
    const Members& same = by_name[name];
    if (same.front() != member) {
      continue;
    }
    Value value = same.size() == 1 ? value_of(*member, view) : list_value(same, view);
    if (!member->is("node") || !value.items.empty()) {
      map.add(name, std::move(value));
    }
  }
  return map;
}

bool has_short_form(const Element& set) {
  return set.is_plain_set() && !set.has("score") && !set.is_referenced && !is_reserved_set(set) &&
         set.child("nvpair_ref") == nullptr;
}

Value field_value(const Field& field, const Members& members, View view) {
  if (field.shape == Shape::named || field.shape == Shape::grouped ||
      (field.shape == Shape::sets && members.empty())) {
    return map_value(members, view);
  }
  if (field.shape == Shape::list || members.size() != 1) {
    return list_value(members, view);
  }
  const Element& only = *members.front();
  if (field.shape != Shape::sets) {
    return value_of(only, view);
  }
  return has_short_form(only)
             ? map_value(visible_members(only, only.kind->fields.back(), view), view)
             : list_value(members, view);
}

/// Whether omitting the empty field would change the meaning of the element.
bool is_needed_when_empty(const Element& element, const Field& field) {
  if (field.key == kExactOperationsKey) {
    return !element.has("template");
  }
  return field.key == "expressions" ? !element.has("id-ref")
                                    : element.kind->is_resource() && field.shape == Shape::named;
}

void note_omissions(const Element& element, std::set<std::string>& state, Strings& warnings) {
  const auto warn = [&](const std::string& part) {
    warnings.push_back(printable(formatted(
        "{} in {}{} is not exported, because it is unknown, incomplete or partly hidden by ACLs. "
        "'mainstay apply' keeps it",
        part, element.kind->tag, element.has("id") ? " '" + element.id() + "'" : "")));
  };
  for (const auto& [name, value] : element.attributes) {
    if (name != "id" && element.kind->attribute_named(name) == nullptr) {
      warn("the attribute '" + name + "'");
    }
  }
  for (const Element& child : element.children) {
    if (child.kind == nullptr && child.xml.starts_with('<') && !child.xml.starts_with("<!")) {
      warn(formatted("the element {} '{}'", child.xml.substr(1, child.xml.find_first_of(" />") - 1),
                     child.id()));
    } else if (child.ownership == Ownership::run_time &&
               (!child.is_plain_set() || is_reserved_set(child))) {
      state.insert(printable(child.get(child.is("nvpair") ? "name" : "id")));
    }
  }
}

}  // namespace

Value attributes_of(const Element& element, View view) {
  Value map{.is_block = element.kind->is_resource()};
  for (auto& [name, text] : canonical_attributes(element)) {
    const std::string_view key = element.kind->attribute_named(name)->key;
    // Readers should not have to know these two defaults.
    const bool is_always_shown =
        element.get("name") == "monitor" || (element.is("location_rule") && name == "score");
    const bool is_default =
        !text.empty() && text == file_default(element, name) && !is_always_shown;
    if (!key.empty() && !is_default &&
        (name != element.run_time_attribute || view != View::configuration)) {
      map.add(key, attribute_value(element, name, std::move(text), view));
    }
  }
  if (shows_id(element, view)) {
    map.add("id", Value::scalar(element.id()));
  }
  return map;
}

Value value_of(const Element& element, View view) {
  const Kind& kind = *element.kind;
  if (kind.is_inline()) {
    return field_value(kind.fields[0], visible_members(element, kind.fields[0], view), view);
  }
  Value map = attributes_of(element, view);
  if (const std::string text = kind.tag == "rule" ? lossless_rule_text(element) : "";
      !text.empty()) {
    std::erase_if(map.items, [](const Value& item) { return item.key == "boolean-op"; });
    map.add(kRuleTextKey, Value::scalar(text));
  } else {
    for (const Field& field : kind.fields) {
      const Members members = visible_members(element, field, view);
      if (!members.empty() || is_needed_when_empty(element, field)) {
        map.add(field.key, field_value(field, members, view));
      }
    }
  }
  if (map.items.size() == 1 && map.items[0].key == kind.shorthand) {
    return std::move(map.items[0]);
  }
  return map;
}

Export export_configuration(const cib::Document& cib, View view, const std::string& restricted_user,
                            bool shows_values) {
  Element root = configuration_of(cib);
  if (!shows_values) {
    mark_values_for_agents(root);
  }
  Export result{.document = value_of(root, view), .omitted_state = {}, .warnings = {}};
  std::erase_if(result.document.items, [](const Value& section) { return section.items.empty(); });
  for (Value& section : result.document.items) {
    section.is_block = true;
  }
  if (!restricted_user.empty()) {
    result.document.add(kPartialKey, Value::scalar(restricted_user));
    result.warnings.emplace_back(
        "this export is partial, because ACLs hide a part of the configuration. Other users cannot "
        "delete anything with it");
  }
  result.document.add(kMissingSectionsKey, Value::scalar("delete"));
  result.document.add(kFormatKey, Value::scalar(kFormatVersion));
  std::set<std::string> state;
  for_each_element(root,
                   [&](const Element& each) { note_omissions(each, state, result.warnings); });
  if (view != View::with_state) {
    result.omitted_state.assign(state.begin(), state.end());
  }
  return result;
}

std::string yaml_text(const Export& exported) {
  std::string text;
  for (const std::string& warning : exported.warnings) {
    text += formatted("# Warning: {}.\n", warning);
  }
  text += block_text(exported.document);
  text.pop_back();
  return text + "  # Keep this line last, so that a truncated file is refused.\n";
}

}  // namespace mainstay::config_yaml
