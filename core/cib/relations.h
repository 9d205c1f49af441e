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

  /// The resources that groups, containers and orderings place before or after a given one,
  /// directly or not. Two resources that only depend on the same third one are not neighbors.
  class Neighbors {
   public:
    /// `relations` must outlive this object.
    Neighbors(const Relations& relations, std::string_view resource);
    bool contains(std::string_view resource) const;

   private:
    const Relations* relations_;
    std::vector<bool> reached_;
  };

  /// Names the set of the resources that any chain of relations connects with this one.
  std::string set_of(std::string_view resource) const;
  bool has_relatives(std::string_view resource) const { return vertex_of(resource).has_value(); }

  bool operator==(const Relations& other) const {
    return edges_ == other.edges_ && colocations_ == other.colocations_ && spans_ == other.spans_;
  }

 private:
  /// The vertices at which an element begins and ends. They are the same for a primitive.
  using Span = std::pair<std::size_t, std::size_t>;

  Span span_of(std::string_view id, bool has_members = false);
  std::optional<std::size_t> vertex_of(std::string_view resource) const;
  using Edges = std::vector<std::pair<std::size_t, std::size_t>>;

  void order(const Span& first, const Span& then) { edges_.emplace_back(first.second, then.first); }
  void contain(const Span& whole, const Span& member);
  void add_primitive(const pugi::xml_node& primitive);
  void add_collective(const pugi::xml_node& collective);
  void add_constraint(const pugi::xml_node& constraint, const char* first, const char* then,
                      Edges& edges);
  void add_ticket(const pugi::xml_node& constraint);
  void find_components();

  std::unordered_map<std::string, Span> spans_;
  std::vector<std::string> bundles_;
  std::vector<std::string> booths_;
  Edges edges_;
  Edges colocations_;
  std::vector<std::size_t> components_;                     ///< by vertex
  std::unordered_map<std::size_t, std::string> set_names_;  ///< by component
};

}  // namespace mainstay::cib
