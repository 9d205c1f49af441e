// SPDX-License-Identifier: Apache-2.0
// What a Document holds. For the sources of core/cib only.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include <pugixml.hpp>

#include "core/cib/document.h"
#include "core/cib/parse.h"

namespace mainstay::cib {

/// The history of one node by resource id, so that recording a result does not depend on how many
/// resources there are.
using ResourceHistory = std::unordered_map<std::string, pugi::xml_node>;

struct Document::Tree {
  /// The first element is <cib>; a second top-level element holds what an unfinished change has
  /// removed.
  pugi::xml_document xml;
  std::string laid_out;  ///< the text that the tree was built in
  /// Of that text as it was given; none after the first change and after rest.
  std::optional<Marks> marks;
  /// By uname. Emptied by everything that may remove history behind its back.
  mutable std::unordered_map<std::string, ResourceHistory> histories;
  /// A node in `histories` has two node_states, or two histories of one resource. Only an edit of
  /// the status can cause that. The index has the first of each.
  mutable bool has_duplicate_histories = false;
  /// The transient attributes by name, for each set in which a failure was counted: those can have
  /// thousands. Emptied by every change of an attribute outside transient.cpp.
  std::map<pugi::xml_node, std::unordered_map<std::string, pugi::xml_node>> attributes;
  mutable std::size_t text_size =
      0;  ///< at the last compact_text(), to reserve memory for the next

  pugi::xml_node cib() const { return xml.document_element(); }
  pugi::xml_node configuration() const { return cib().child("configuration"); }
  pugi::xml_node status() const { return cib().child("status"); }
  /// 1-based; 0 when not known.
  int line_of(const pugi::xml_node& node) const;
  void forget_indexes() {
    histories.clear();
    has_duplicate_histories = false;
    attributes.clear();
  }
  void forget_lines() { marks.reset(); }
};

/// The way of core/cib's own sources to the tree of a document.
struct TreeAccess {
  static Document::Tree& of(Document& document);
  static const Document::Tree& of(const Document& document);
  /// Has at least the attributes of <cib>, crm_config and nodes with the elements that they refer
  /// to, and every node_state without its history. Does not wake a document that rests.
  static const Document::Tree& outline_of(const Document& document);
  static Document resting_copy(const Document& document);
  static std::shared_ptr<const KnownSettings>& settings_of(const Document& document) {
    return document.settings_;
  }
};

/// The value of an attribute, empty if there is none.
inline std::string_view value_of(const pugi::xml_node& node, const char* name) {
  return node.attribute(name).value();
}

/// Sets or adds an attribute.
void set_attribute(pugi::xml_node node, const char* name, std::string value);

/// Sets many attributes of one element: at no cost for finding them where they are set in the order
/// in which they stand.
class AttributeWriter {
 public:
  explicit AttributeWriter(pugi::xml_node node) : node_(node) {}
  void set(const char* name, std::string value);

 private:
  pugi::xml_node node_;
  pugi::xml_attribute next_;  ///< where the search begins
};

/// Those whose names are `unwanted`.
template <class Names>
void remove_attributes(pugi::xml_node node, const Names& unwanted) {
  pugi::xml_attribute next;
  for (pugi::xml_attribute attribute = node.first_attribute(); attribute; attribute = next) {
    next = attribute.next_attribute();
    if (unwanted(std::string_view(attribute.name()))) {
      node.remove_attribute(attribute);
    }
  }
}

/// The first child element of that name whose attribute has the value.
pugi::xml_node child_with(const pugi::xml_node& parent, const char* name, const char* attribute,
                          std::string_view value);

/// The child element of that name, appended if it is missing.
pugi::xml_node child_or_new(pugi::xml_node parent, const char* name);

/// Adds the sections that are missing.
void ensure_sections(pugi::xml_node cib);

}  // namespace mainstay::cib
