// SPDX-License-Identifier: Apache-2.0
// Which resources depend on each other in a configuration, through groups, clones, bundles, guest
// nodes, orderings and colocations. The kind of action and the score are ignored, so the result
// includes every pair of resources that the scheduler can order.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/cib/document.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib {

/// All functions take the names that actions use, such as "DB:1" or "web-bundle-podman-0".
class Relations {
 public:
  explicit Relations(const Document& document);

  /// The resources that come before or after given ones, directly or not. Two resources that only
  /// depend on the same third one are not relatives. The instances of a clone are.
  class Relatives {
   public:
    /// `relations` must outlive this object.
    Relatives(const Relations& relations, const std::vector<std::string>& resources);
    bool contains(std::string_view resource) const;

   private:
    const Relations* relations_;
    std::vector<bool> reached_;
  };

  /// Equal for resources that any chain of relations connects; none for an unrelated resource.
  std::optional<std::size_t> component_of(std::string_view resource) const;

  bool operator==(const Relations& other) const {
    return edges_ == other.edges_ && spans_ == other.spans_;
  }

 private:
  /// The vertices at which an element begins and ends. They are the same for a primitive.
  using Span = std::pair<std::size_t, std::size_t>;

  Span span_of(std::string_view id, bool has_members = false);
  std::optional<std::size_t> vertex_of(std::string_view resource) const;
  void order(const Span& first, const Span& then) { edges_.emplace_back(first.second, then.first); }
  void contain(const Span& whole, const Span& member);
  void add_primitive(const pugi::xml_node& primitive);
  void add_collective(const pugi::xml_node& collective);
  void add_constraint(const pugi::xml_node& constraint, const char* first, const char* then);
  void find_components();

  std::unordered_map<std::string, Span> spans_;
  std::vector<std::string> bundles_;
  std::vector<std::pair<std::size_t, std::size_t>> edges_;
  std::vector<std::size_t> components_;  ///< by vertex
};

}  // namespace mainstay::cib
