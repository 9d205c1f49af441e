// SPDX-License-Identifier: Apache-2.0
#include "core/cib/value_changes.h"

#include <utility>

#include "core/base/format.h"
#include "core/base/harmless_values.h"
#include "core/base/secrets.h"
#include "core/cib/path.h"
#include "core/cib/redaction.h"
#include "core/cib/tree.h"
#include "core/cib/unchanged_since.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

/// Each edit requires a search, so it is faster to read the whole CIB for a longer change.
constexpr std::size_t kMaxSearchedEdits = 64;

std::string object_name(const pugi::xml_node& element) {
  const std::string_view tag = element.name();
  if (tag == "transient_attributes") {
    return object_name(element.parent());
  }
  if (tag == "node" || tag == "node_state") {
    return formatted("node {}", value_of(element, "uname"));
  }
  if (tag == "crm_config") {
    return "cluster";
  }
  const std::string_view id = value_of(element, "id");
  return id.empty() ? std::string(tag) : formatted("{} {}", tag, id);
}

}  // namespace

ValueChange masked(ValueChange change, bool is_for_agent) {
  // The value that a reference to a secret replaces is that secret.
  const auto is_secret = [&](const std::optional<std::string>& value) {
    return value && (holds_secret(change.name, *value) || *value == "lrm://" ||
                     (is_for_agent && !is_harmless(change.name, *value)));
  };
  const bool hides = is_secret(change.before) || is_secret(change.after);
  for (std::optional<std::string>* value : {&change.before, &change.after}) {
    if (*value) {
      *value = hides ? kHiddenSecret : without_url_secrets(**value);
    }
  }
  return change;
}

AffectedValues::AffectedValues(const Document& document) {
  add_tree(document.root().child("configuration"));
}

AffectedValues::AffectedValues(const Document& document, const Change& change) {
  if (change.size() > kMaxSearchedEdits) {
    add_tree(document.root());
    return;
  }
  for (const Edit& edit : change) {
    if (const auto steps = parse_path(edit.path); steps && !is_unchanged_since(edit)) {
      for (const pugi::xml_node& target : find_all(document.root(), *steps)) {
        add_edited(target, edit);
      }
    }
  }
}

void AffectedValues::add_edited(const pugi::xml_node& target, const Edit& edit) {
  if (edit.kind == Edit::Kind::set_attributes || edit.kind == Edit::Kind::unset_attributes) {
    add_element(target);
  } else if (edit.kind == Edit::Kind::create || edit.kind == Edit::Kind::merge) {
    pugi::xml_document given;
    given.load_string(edit.xml.c_str());
    const pugi::xml_node added = given.document_element();
    for (const pugi::xml_node& child : target.children(added.name())) {
      if (value_of(child, "id") == value_of(added, "id")) {
        add_tree(child);
      }
    }
  } else {
    add_tree(target);
  }
}

void AffectedValues::add_tree(const pugi::xml_node& element) {
  if (!std::string_view(element.name()).starts_with("lrm")) {
    add_element(element);
    for (const pugi::xml_node& child : element.children()) {
      add_tree(child);
    }
  }
}

void AffectedValues::add_element(const pugi::xml_node& element) {
  const std::string_view tag = element.name();
  const pugi::xml_node parent = element.parent();
  const auto add = [&](const std::string& object, std::string_view name, std::string_view text,
                       std::string_view set = {}) {
    values_[formatted("{}\n{}\n{}", object, name, set)] = {
        object, std::string(name), std::string(text),
        is_passed_to_agent(element, tag == "nvpair" ? "value" : name)};
  };
  if (tag == "nvpair") {
    add(object_name(parent.parent()), value_of(element, "name"), value_of(element, "value"),
        value_of(parent, "id"));
    return;
  }
  if (tag == "cib" || tag.starts_with("lrm")) {
    return;
  }
  if (is_one_of(tag, {"role", "resource_ref", "obj_ref"})) {
    add(object_name(parent), formatted("{} {}", tag, value_of(element, "id")), "listed");
    return;
  }
  const std::string object = object_name(element);
  for (const pugi::xml_attribute& attribute : element.attributes()) {
    if (std::string_view(attribute.name()) != "id") {
      add(object, attribute.name(), attribute.value());
    }
  }
  if (is_one_of(tag, {"primitive", "group"}) && parent.attribute("id")) {
    add(object, parent.name(), value_of(parent, "id"));
  }
}

std::vector<ValueChange> AffectedValues::changes_to(const AffectedValues& later) const {
  std::vector<ValueChange> changes;
  for (const auto& [key, value] : values_) {
    const auto now = later.values_.find(key);
    if (now == later.values_.end()) {
      changes.push_back(
          masked({value.object, value.name, value.text, std::nullopt}, value.is_for_agent));
    } else if (now->second.text != value.text) {
      changes.push_back(
          masked({value.object, value.name, value.text, now->second.text}, value.is_for_agent));
    }
  }
  for (const auto& [key, value] : later.values_) {
    if (!values_.contains(key)) {
      changes.push_back(
          masked({value.object, value.name, std::nullopt, value.text}, value.is_for_agent));
    }
  }
  return changes;
}

}  // namespace mainstay::cib
