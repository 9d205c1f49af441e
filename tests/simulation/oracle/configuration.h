// SPDX-License-Identifier: Apache-2.0
// The configuration section of a CIB as the oracle reads it. It shares no code with the scheduler,
// and covers only the forms that scenarios use: no sets, templates or rules in attribute sets.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

using Names = std::set<std::string>;

/// "DB" for the instance "DB:0".
std::string primitive_of(const std::string& instance);

struct Primitive {
  /// The meta attributes "NAME=VALUE" of the primitive, of its parents and of the defaults.
  Names meta = {};
  bool is_service = false;     ///< It is neither a fence device nor a connection.
  bool is_cloned = false;      ///< It is in a clone.
  bool provides_node = false;  ///< It is a connection, a guest's container or part of a bundle.
  bool needs_ping = false;     ///< A rule bans it from the nodes without the ping attribute.
  NodeSet banned = {};
  NodeSet unpromotable = {};
  NodeSet exclusive = {};  ///< The nodes with resource-discovery=exclusive.
  bool operator==(const Primitive&) const = default;

  bool has(const std::string& attribute) const { return meta.contains(attribute); }
  bool is_sticky() const;
  /// The value of clone-min.
  std::size_t fewest_instances() const;
};

/// Between two primitives. A symmetrical constraint has a second entry for its inverse.
struct Ordering {
  enum class Kind : std::uint8_t {
    optional,
    serialize,
    mandatory,  ///< `then_action` requires the state that `first_action` leads to.
  };
  std::string first_action;
  std::string first;
  std::string then_action;
  std::string then;
  Kind kind = Kind::mandatory;
  bool is_local = false;  ///< It holds only between clone instances on the same node.
  bool operator==(const Ordering&) const = default;
};

/// Between two primitives. An empty role is any role.
struct Colocation {
  std::string dependent;
  std::string dependent_role;
  std::string primary;
  std::string primary_role;
  std::string score = "INFINITY";
  bool operator==(const Colocation&) const = default;

  bool is_mandatory() const { return score.ends_with("INFINITY"); }
  bool separates() const { return score.starts_with('-'); }
};

struct Configuration {
  explicit Configuration(const cib::Document& document);
  bool operator==(const Configuration&) const = default;

  /// The primitives in a resource of any kind; none if it does not exist.
  Args primitives_in(const std::string& id) const;
  /// The primitives that constraints and groups connect with one of `resources`, and these.
  Names related_to(Names resources) const;
  bool node_has(NodeId id, const std::string& attribute) const;
  /// Whether the cluster may start and stop the resource, on nodes that are not in maintenance.
  bool manages(const std::string& resource) const;
  bool manages_everything() const;

  Names properties;               ///< "NAME=VALUE"
  std::map<NodeId, Names> nodes;  ///< The permanent attributes, in the same form.
  std::map<std::string, Primitive> primitives;
  std::map<std::string, Args> collectives;  ///< The primitives of groups, clones and bundles.
  std::vector<Ordering> orderings;
  std::vector<Colocation> colocations;
};

}  // namespace mainstay::simulation
