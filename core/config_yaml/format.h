// SPDX-License-Identifier: Apache-2.0
// The file format: a table that maps each kind of CIB element to keys. The import, the export and
// the JSON Schema all follow this table.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace mainstay::config_yaml {

inline constexpr const char* kFormatKey = "format";
inline constexpr const char* kFormatVersion = "1";
inline constexpr const char* kMissingSectionsKey = "missing-sections";
inline constexpr const char* kPartialKey = "partial-for";  ///< names a user with restricted ACLs
inline constexpr const char* kExactOperationsKey = "exact-operations";
inline constexpr const char* kOperationsKey = "operations";  ///< the agent's defaults are added
inline constexpr const char* kRuleTextKey = "when";
inline constexpr const char* kSetValuesKey = "values";
inline constexpr const char* kCibSecretValue = "lrm://";
inline constexpr const char* kMainPropertySet = "cib-bootstrap-options";

using Names = std::vector<std::string_view>;
struct Kind;

/// How the child elements of one field are written.
enum class Shape : std::uint8_t {
  one,
  list,
  one_or_list,
  named,    ///< a map from each child's unique name to the child
  grouped,  ///< a map from a name to the child with that name, or to a list of such children
  sets,     ///< the values of the only set, or a list of sets
};

struct Field {
  std::string_view key;  ///< empty: the field is the whole value of its element
  Shape shape = Shape::list;
  std::vector<const Kind*> kinds;
  bool is_ordered = false;  ///< the order of the children has a meaning
};

struct Attribute {
  std::string_view key;   ///< in the file; empty if another key includes the attribute
  std::string_view name;  ///< in the CIB
};

struct Kind {
  std::string_view name;
  std::string_view tag;
  std::vector<Attribute> attributes = {};
  std::vector<Field> fields = {};
  Names markers = {};               ///< any of these keys selects the kind among those of a field
  Names required = {};              ///< attributes, unless the element has an id-ref
  Names identity = {};              ///< attributes that identify an element without an ID
  std::string_view named_by = {};   ///< the attribute that is the key in a map
  std::string_view shorthand = {};  ///< the key that a scalar stands for
  bool generates_id = false;

  bool is_inline() const { return fields.size() == 1 && fields.front().key.empty(); }
  bool is_set() const { return !fields.empty() && fields.back().key == kSetValuesKey; }
  /// Whether the ID is a name or a reference, which a file cannot omit.
  bool has_meaningful_id() const { return named_by == "id" || shorthand == "id"; }
  bool is_resource() const { return named_by == "id" && !markers.empty(); }
  bool has_agent() const { return tag == "primitive" || tag == "template"; }
  const Attribute* attribute_named(std::string_view wanted) const;
  /// Whether the attribute's value may be a reference to a secret.
  bool may_be_secret(std::string_view attribute) const;
  /// The valid values of an attribute; empty if they are not a fixed list.
  Names choices(std::string_view attribute) const;
};

/// The first kind is the whole configuration.
std::span<const Kind> kinds();

}  // namespace mainstay::config_yaml
