// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/element.h"

#include <algorithm>
#include <set>

#include <pugixml.hpp>

#include "core/base/harmless_values.h"
#include "core/base/secrets.h"
#include "core/cib/print.h"

namespace mainstay::config_yaml {
namespace {

/// An element is incomplete if the CIB is invalid, or if ACLs hide its attributes.
bool is_complete(const Element& element, const Kind& kind, const pugi::xml_node& xml) {
  const auto has = [&element](std::string_view name) { return element.has(name); };
  const auto has_marker = [&](std::string_view key) {
    const auto attribute = std::ranges::find(kind.attributes, key, &Attribute::key);
    return attribute == kind.attributes.end() || has(attribute->name) || xml.child("resource_set");
  };
  return std::ranges::all_of(kind.required, has) && (kind.named_by.empty() || has(kind.named_by)) &&
         (kind.name != "nvpair_ref" || !has("name")) &&
         (kind.markers.empty() || std::ranges::any_of(kind.markers, has_marker));
}

void classify(Element& element, const Kind& parent, const pugi::xml_node& xml) {
  const std::string_view tag = xml.name();
  for (const Field& field : parent.fields) {
    for (const Kind* kind : field.kinds) {
      if (kind->tag == tag && is_complete(element, *kind, xml)) {
        element.kind = kind;
        element.field = &field;
        return;
      }
    }
  }
}

void read_children(Element& parent, const pugi::xml_node& xml) {
  std::set<std::pair<const Field*, std::string>> keys;
  parent.children.reserve(static_cast<std::size_t>(std::distance(xml.begin(), xml.end())));
  for (const pugi::xml_node& node : xml.children()) {
    Element& child = parent.children.emplace_back();
    child.attributes.reserve(4);
    for (const pugi::xml_attribute& attribute : node.attributes()) {
      child.attributes.emplace_back(attribute.name(), attribute.value());
    }
    classify(child, *parent.kind, node);
    const bool is_duplicate =
        child.kind != nullptr &&
        (child.field->shape == Shape::one || child.field->shape == Shape::named) &&
        !keys.emplace(child.field, child.get(child.kind->named_by)).second;
    if (child.kind == nullptr || is_duplicate) {
      child.kind = nullptr;
      child.field = nullptr;
      child.ownership = Ownership::none;
      cib::print(child.xml, node, -1);
    } else {
      read_children(child, node);
    }
  }
}

void append_xml(pugi::xml_node parent, const Element& element) {
  if (element.kind == nullptr) {
    parent.append_buffer(element.xml.data(), element.xml.size(),
                         pugi::parse_default | pugi::parse_comments | pugi::parse_fragment);
    return;
  }
  pugi::xml_node xml = parent.append_child(std::string(element.kind->tag).c_str());
  for (const auto& [name, value] : element.attributes) {
    xml.append_attribute(name.c_str()) = value.c_str();
  }
  for (const Element& child : element.children) {
    append_xml(xml, child);
  }
}

/// The value that the scheduler assumes for an attribute that has a default in files.
std::string implied_value(const Element& element, std::string_view name) {
  if (name == "then-action" && element.has("first-action") && !element.orders_sets) {
    return element.get("first-action");
  }
  return name == "score"      ? "0"
         : name == "interval" ? "0s"
                              : std::string(file_default(element, name));
}

}  // namespace

bool Element::has(std::string_view name) const {
  return std::ranges::contains(attributes, name, &Attributes::value_type::first);
}

const std::string& Element::get(std::string_view name) const {
  static const std::string none;
  const auto found = std::ranges::find(attributes, name, &Attributes::value_type::first);
  return found == attributes.end() ? none : found->second;
}

void Element::set(std::string_view name, std::string value) {
  const auto found = std::ranges::find(attributes, name, &Attributes::value_type::first);
  if (found != attributes.end()) {
    found->second = std::move(value);
  } else {
    attributes.emplace(name == "id" ? attributes.begin() : found, name, std::move(value));
  }
}

void Element::unset(std::string_view name) {
  std::erase_if(attributes, [name](const auto& attribute) { return attribute.first == name; });
}

const Element* Element::child(std::string_view kind_name) const {
  const auto found =
      std::ranges::find_if(children, [&](const Element& each) { return each.is(kind_name); });
  return found == children.end() ? nullptr : &*found;
}

Element& Element::append(std::string_view tag, Attributes values) {
  Element added{.attributes = std::move(values), .line = line};
  for (const Field& each : kind->fields) {
    if (const auto found = std::ranges::find(each.kinds, tag, &Kind::name);
        found != each.kinds.end()) {
      added.kind = *found;
      added.field = &each;
    }
  }
  MAINSTAY_CHECK(added.kind != nullptr);
  return children.emplace_back(std::move(added));
}

Element& Element::plain_set(std::string_view tag) {
  const auto found = std::ranges::find_if(
      children, [tag](const Element& each) { return each.is(tag) && each.is_plain_set(); });
  return found == children.end() ? append(tag) : *found;
}

bool Element::is_plain_set() const {
  return kind != nullptr && kind->is_set() && !has("id-ref") && child("rule") == nullptr;
}

const Element* find_pair(const Element& owner, std::string_view set_tag, std::string_view name) {
  for (const Element& set : owner.children) {
    if (!set.is(set_tag)) {
      continue;
    }
    for (const Element& pair : set.children) {
      if (pair.get("name") == name) {
        return &pair;
      }
    }
  }
  return nullptr;
}

Element from_xml(const pugi::xml_node& configuration) {
  Element root{.kind = kinds().data()};
  read_children(root, configuration);
  return root;
}

std::string to_xml(const Element& element) {
  pugi::xml_document document;
  append_xml(document.root(), element);
  std::string text;
  cib::print(text, document.first_child(), -1);
  return text;
}

std::string_view file_default(const Element& element, std::string_view attribute) {
  const bool is_rule = element.kind->tag == "rule" && !element.has("id-ref");
  if (attribute == "score") {
    return element.is("rsc_colocation") || (is_rule && !element.has("score-attribute")) ? "INFINITY"
                                                                                        : "";
  }
  if (attribute == "interval" && element.is("op")) {
    return element.get("name") == "monitor" ? "60s" : "0s";
  }
  if (attribute == "first-action" || attribute == "then-action") {
    return element.has("first") ? "start" : "";
  }
  return is_rule && attribute == "boolean-op" ? "and" : "";
}

void add_file_defaults(Element& element) {
  for (const Attribute& attribute : element.kind->attributes) {
    const std::string_view value = file_default(element, attribute.name);
    if (!value.empty() && !element.has(attribute.name)) {
      element.set(attribute.name, std::string(value));
    }
  }
}

Attributes canonical_attributes(const Element& element) {
  Attributes result;
  result.reserve(element.attributes.size());
  for (const auto& [key, name] : element.kind->attributes) {
    if (element.is("rsc_colocation") && name.ends_with("-role") && element.get(name) == "Started") {
      continue;
    }
    const std::string_view fallback = file_default(element, name);
    const bool has_no_effect = (name == "score" && element.is("rule")) ||
                               (name == "boolean-op" && element.children.size() < 2);
    if (!fallback.empty() && has_no_effect) {
      result.emplace_back(name, fallback);
    } else if (!fallback.empty() && (!element.has(name) || element.get(name) == "0")) {
      result.emplace_back(name, implied_value(element, name));
    } else if (element.has(name) && (name != "id" || element.kind->has_meaningful_id())) {
      result.emplace_back(name, element.get(name));
    }
  }
  return result;
}

std::string fingerprint(const Element& element) {
  // XML cannot contain the separators.
  std::string text(element.kind->name);
  for (const auto& [name, value] : canonical_attributes(element)) {
    text.append("\1").append(name).append("\1").append(value);
  }
  for (const Field& field : element.kind->fields) {
    for (const Element& child : element.children) {
      if (child.field == &field && child.ownership != Ownership::none) {
        text.append("\2").append(fingerprint(child)).append("\3");
      }
    }
  }
  return text;
}

bool is_secret(const Element& element, std::string_view attribute) {
  if (!element.kind->may_be_secret(attribute)) {
    return false;
  }
  const std::string& value = element.get(attribute);
  return element.has_external_secret || value == kHiddenSecret || value == kCibSecretValue ||
         (!value.empty() && holds_secret(element.get("name"), value)) ||
         (element.is("recipient") && value.contains("://")) ||
         (element.is_for_agent &&
          !is_harmless(attribute == "value" ? std::string_view(element.get("name")) : attribute,
                       value));
}

void mark_values_for_agents(Element& root) {
  for (Element& child : root.children) {
    if (child.kind != nullptr && !child.is("node")) {
      child.is_for_agent = root.is("instance_attributes") || child.kind->shorthand != "value";
      mark_values_for_agents(child);
    }
  }
}

std::vector<std::string> remote_node_names(const Element& root) {
  std::vector<std::string> names;
  for_each_element(root, [&names](const Element& element) {
    if (!element.is("primitive")) {
      return;
    }
    if (element.get("type") == "remote" && element.get("provider") == "pacemaker") {
      names.push_back(element.id());
    } else if (const Element* guest = find_pair(element, "meta_attributes", "remote-node")) {
      names.push_back(guest->get("value"));
    }
  });
  std::ranges::sort(names);
  return names;
}

}  // namespace mainstay::config_yaml
