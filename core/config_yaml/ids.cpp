// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/ids.h"

#include <cctype>
#include <unordered_map>

#include "core/base/format.h"

namespace mainstay::config_yaml {
namespace {

std::string only_id_characters(std::string text) {
  std::erase_if(text, [](unsigned char c) {
    return std::isalnum(c) == 0 && c != '-' && c != '_' && c != '.' && c < 0x80;
  });
  return text;
}

/// The part of a generated ID that remains valid when the element changes. Empty unless the element
/// is a constraint or a fencing level.
std::string id_stem(const Element& element) {
  const std::string_view tag = element.kind->tag;
  if (tag != "fencing-level" && (!tag.starts_with("rsc_") || element.kind->identity.empty())) {
    return {};
  }
  std::string stem(tag == "fencing-level" ? "fl" : tag.substr(tag.find('_') + 1));
  if (element.child("resource_set") != nullptr) {
    return stem + "_set";
  }
  for (const std::string_view name : element.kind->identity) {
    if (element.has(name) && name != "target-value") {
      stem.append("-").append(element.get(name));
    }
  }
  return only_id_characters(stem);
}

std::string preferred_id(const Element& element, const std::string& parent) {
  if (const std::string stem = id_stem(element); !stem.empty()) {
    const std::string& strength = element.get(element.has("score") ? "score" : "kind");
    return !strength.empty()      ? stem + "-" + strength
           : element.has("first") ? stem + "-mandatory"
                                  : stem;
  }
  if (element.is("cluster_property_set")) {
    // The main set takes precedence over all others, whatever their scores are.
    return element.is_plain_set() && !element.has("score") ? kMainPropertySet
                                                           : "cluster-properties";
  }
  if (element.is("op")) {
    return formatted("{}-{}-interval-{}", parent, element.get("name"), element.get("interval"));
  }
  const std::string_view tag = element.kind->tag;
  return formatted("{}-{}", parent,
                   element.is("nvpair")           ? std::string_view(element.get("name"))
                   : element.is("acl_permission") ? std::string_view(element.get("kind"))
                   : tag.ends_with("expression")  ? "expr"
                                                  : tag);
}

bool needs_id(const Element& element) {
  return element.before == nullptr && element.kind->generates_id && !element.has("id") &&
         !element.has("id-ref");
}

/// Maps each used ID to the last suffix that was tried for it.
using UsedIds = std::unordered_map<std::string, int>;

void generate_below(Element& parent, const std::string& prefix, UsedIds& used) {
  for (Element& element : parent.children) {
    if (element.kind == nullptr) {
      continue;
    }
    if (needs_id(element)) {
      const std::string preferred = parent.is("node") && element.is("instance_attributes")
                                        ? prefix
                                        : only_id_characters(preferred_id(element, prefix));
      std::string id = preferred;
      while (!used.emplace(id, 0).second) {
        id = formatted("{}-{}", preferred, ++used[preferred]);
      }
      element.set("id", id);
    }
    const std::string inherited = prefix.empty() ? std::string(element.kind->tag) : prefix;
    const std::string own =
        element.is("node") ? only_id_characters("nodes-" + element.id()) : element.id();
    generate_below(element, own.empty() ? inherited : own, used);
  }
}

}  // namespace

void generate_ids(Element& target, const Element& current) {
  bool is_needed = false;
  for_each_element(target, [&](const Element& each) { is_needed = is_needed || needs_id(each); });
  if (!is_needed) {
    return;
  }
  UsedIds used;
  const auto note = [&used](const Element& element) {
    for (const Element& child : element.children) {
      used.try_emplace(child.id(), 0);
    }
  };
  for_each_element(current, note);
  for_each_element(target, note);
  generate_below(target, "", used);
}

bool has_custom_id(const Element& element) {
  return !element.id().starts_with(id_stem(element));
}

}  // namespace mainstay::config_yaml
