// SPDX-License-Identifier: Apache-2.0
// Finds elements by their ID, so that a change with thousands of edits does not search the CIB for
// each. For core/cib only.
#pragma once

#include <string>
#include <unordered_map>
#include <vector>

#include <pugixml.hpp>

namespace mainstay::cib {

/// No element of the tree may be destroyed while the index is in use.
class IdIndex {
 public:
  /// A short change is faster without an index.
  static constexpr int kUnindexedSearches = 32;

  explicit IdIndex(pugi::xml_node root) : root_(root) {}

  /// All elements with this ID, in any order, and perhaps some that have since lost it or were
  /// moved out of the tree. Null for the first searches: the caller must then walk the tree.
  const std::vector<pugi::xml_node>* candidates(const std::string& id);
  /// The first child with this ID and, unless `name` is null, with this name.
  pugi::xml_node child(const pugi::xml_node& parent, const char* name, const std::string& id);

  /// For an element that was added to the tree with its descendants.
  void inserted(const pugi::xml_node& element);
  /// For an element whose ID may have changed.
  void changed(const pugi::xml_node& element);

 private:
  bool is_built() const { return searches_ > kUnindexedSearches; }

  pugi::xml_node root_;
  int searches_ = 0;
  std::unordered_map<std::string, std::vector<pugi::xml_node>> elements_;
};

}  // namespace mainstay::cib
