// SPDX-License-Identifier: Apache-2.0
// The tree in which a file and a CIB are compared: CIB elements, each with its row of the format.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/config_yaml/format.h"
#include "core/model/agent_name.h"

namespace pugi {
class xml_node;
}

namespace mainstay::config_yaml {

/// The treatment of an element that a file does not mention.
enum class Ownership : std::uint8_t {
  file,      ///< exported, and deleted
  shared,    ///< exported, and kept, because agents may set it too
  run_time,  ///< exported only on request, and kept
  none,      ///< not exported, and kept: comments, empty sets and elements without a kind
};

using Attributes = std::vector<std::pair<std::string, std::string>>;

struct Element {
  const Kind* kind = nullptr;    ///< null if the format cannot express the element
  const Field* field = nullptr;  ///< of the parent's kind
  Attributes attributes = {};
  std::vector<Element> children = {};
  std::string xml = {};  ///< the whole element, if it has no kind

  bool is_for_agent = false;  ///< see mark_values_for_agents()

  // Set for the elements of a CIB.
  Ownership ownership = Ownership::file;
  std::string_view run_time_attribute = {};
  bool is_referenced = false;  ///< an id-ref or an ACL depends on the ID
  bool orders_sets =
      false;  ///< an order of a tag or template, whose then-action has another default

  // Set for the elements of a file.
  int line = 0;
  Names kept_secrets = {};           ///< attributes with {secret: keep}
  bool has_external_secret = false;  ///< a value comes from the environment or a file
  bool is_absent = false;            ///< {absent: true}
  bool uses_agent_defaults = false;

  // Set by merge().
  const Element* before = nullptr;  ///< the same element in the CIB; null if it is new
  bool is_changed = false;          ///< it is new, or it or a descendant differs from `before`
  bool is_retained = false;         ///< it is copied from the CIB, because the file does not own it

  bool is(std::string_view kind_name) const { return kind != nullptr && kind->name == kind_name; }
  bool has(std::string_view name) const;
  /// Empty if there is no such attribute.
  const std::string& get(std::string_view name) const;
  const std::string& id() const { return get("id"); }
  void set(std::string_view name, std::string value);
  void unset(std::string_view name);
  /// The first child of that kind, or null.
  const Element* child(std::string_view kind_name) const;
  /// Appends an element with the line of this one. The format must allow the tag here.
  Element& append(std::string_view tag, Attributes values = {});
  /// The first plain set with that tag, which is appended if necessary.
  Element& plain_set(std::string_view tag);
  /// Whether this is a set that always applies and has values of its own.
  bool is_plain_set() const;
  model::AgentName agent() const { return {get("class"), get("provider"), get("type")}; }
};

/// Calls `visit` for the element and all its descendants that have a kind, parents first.
template <class AnyElement, class Visit>
void for_each_element(AnyElement& element, const Visit& visit) {
  if (element.kind != nullptr) {
    visit(element);
    for (auto& child : element.children) {
      for_each_element(child, visit);
    }
  }
}

/// The first <nvpair> with that name in the sets of `owner` that have the tag, or null.
const Element* find_pair(const Element& owner, std::string_view set_tag, std::string_view name);

/// The sorted names of the remote and guest nodes that the resources below `root` define.
std::vector<std::string> remote_node_names(const Element& root);

/// The tree of a <configuration>, without ownership (see run_time_state.h).
Element from_xml(const pugi::xml_node& configuration);
std::string to_xml(const Element& element);

/// The value that an attribute gets if a file omits it; empty if it gets none.
std::string_view file_default(const Element& element, std::string_view attribute);
void add_file_defaults(Element& element);

/// The attributes of the format in its order, with the values that the CIB implies. Elements with
/// the same meaning have the same result. It includes the ID only if that is meaningful.
Attributes canonical_attributes(const Element& element);
/// Equal for trees that differ only in generated IDs and in the spelling of defaults.
std::string fingerprint(const Element& element);

/// Whether the attribute's value must not be shown.
bool is_secret(const Element& element, std::string_view attribute);
/// Its parameters then count as secrets unless they are known to be harmless, as in reports and
/// logs.
void mark_values_for_agents(Element& root);

}  // namespace mainstay::config_yaml
