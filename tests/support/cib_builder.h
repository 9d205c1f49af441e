// SPDX-License-Identifier: Apache-2.0
// Builds CIBs and CIB fragments for tests. README.md has an example.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace mainstay::cib {
class Document;
}  // namespace mainstay::cib

namespace mainstay::test {

/// XML attributes as names and unescaped values, in document order.
using XmlAttributes = std::vector<std::pair<std::string, std::string>>;

struct NvPair {
  std::string name;
  std::string value;
  std::string id = {};  ///< The default is "<owner>-<name>".
};
using NvPairs = std::vector<NvPair>;

/// One entry of a resource's operation history.
struct HistoryOp {
  std::string id = {};  ///< The default is the operation key, such as "A_start_0".
  std::string task;
  int interval_ms = 0;
  int call = 1;
  int rc = 0;
  int expected_rc = 0;
  int status = 0;
  XmlAttributes attributes = {};  ///< Applied last, as by Element::with().
};

class Element;
using Elements = std::vector<Element>;

/// An XML element. The modifiers return a changed copy, so calls can be chained.
class Element {
 public:
  explicit Element(std::string tag, XmlAttributes attributes = {}, Elements children = {});

  /// Sets or replaces XML attributes. An empty value removes the attribute.
  Element with(const XmlAttributes& attributes) const;
  /// Appends children.
  Element add(const Elements& children) const;

  /// Appends an instance_attributes set, unless both arguments are empty.
  Element params(const NvPairs& pairs, const std::string& set_id = {}) const;
  /// Appends a meta_attributes set, unless both arguments are empty.
  Element meta(const NvPairs& pairs, const std::string& set_id = {}) const;
  /// Adds an operation to a primitive. Its default id is "<resource>-<name>-<interval>".
  Element op(const std::string& name, const std::string& interval,
             const XmlAttributes& attributes = {}, const Elements& children = {}) const;

  /// Adds transient attributes to a node_state.
  Element transient(const NvPairs& pairs) const;
  /// Adds the history of the primitive `resource` to a node_state. `attributes` belong to the
  /// lrm_resource element.
  Element history(const Element& resource, const std::vector<HistoryOp>& operations,
                  const XmlAttributes& attributes = {}) const;

  /// Returns the element on one line, with escaped values in double quotes.
  std::string xml() const;

 private:
  std::string attribute(const std::string& name) const;
  Element& find_or_append(const Element& child);

  std::string tag_;
  XmlAttributes attributes_;
  Elements children_;
};

Element nvpair(const std::string& id, const std::string& name, const std::string& value);
/// Returns an attribute set, such as meta_attributes. The set is the owner of its pairs.
Element nvset(const std::string& tag, const std::string& id, const NvPairs& pairs);

/// The default name is "node<id>".
Element node(int id, const std::string& name = {});
/// Returns node1 to node<count>.
Elements nodes(int count);

/// `agent` is "class:provider:type" or "class:type".
Element primitive(const std::string& id, const std::string& agent = "ocf:heartbeat:Dummy");
Element group(const std::string& id, const Elements& members);
Element clone(const std::string& id, const Element& resource);

Element location(const std::string& id, const std::string& resource, const std::string& node,
                 const std::string& score);
Element location(const std::string& id, const std::string& resource, const Element& rule);
Element colocation(const std::string& id, const std::string& resource,
                   const std::string& with_resource, const std::string& score = "INFINITY");
/// Empty actions are omitted.
Element order(const std::string& id, const std::string& first, const std::string& then,
              const std::string& first_action = {}, const std::string& then_action = {});
/// An empty score is omitted.
Element rule(const std::string& id, const std::string& score, const Element& condition);
/// Returns a condition on a node attribute. An empty value is omitted.
Element expression(const std::string& id, const std::string& attribute,
                   const std::string& operation, const std::string& value = {});

/// `devices` is a comma-separated list. An empty target is omitted.
Element fencing_level(const std::string& id, int index, const std::string& target,
                      const std::string& devices);
Element fencing_topology(const Elements& levels);
/// Returns the section with one meta_attributes set, or with none if both arguments are empty.
Element rsc_defaults(const NvPairs& pairs, const std::string& set_id = {});
Element tag(const std::string& id, const std::vector<std::string>& references);

/// The membership attributes of a node_state. Empty values are omitted.
struct NodeMembership {
  const char* in_ccm;
  const char* crmd;
  const char* join;
  const char* expected;
};
inline constexpr NodeMembership kOnline{"true", "online", "member", "member"};
inline constexpr NodeMembership kLost{"false", "offline", "down", "member"};
inline constexpr NodeMembership kShutDown{"false", "offline", "down", "down"};

/// Returns the state of the node "node<id>".
Element node_state(int id, const NodeMembership& membership = kOnline);

/// A whole CIB.
struct Cib {
  int epoch = 0;         ///< If it is not 0, the CIB has a schema and all three version counters.
  bool quorate = false;  ///< Sets have-quorum.
  XmlAttributes attributes = {};  ///< Further attributes of the root, as for Element::with().
  NvPairs properties = {};
  std::string property_set_id = {};  ///< If it is given, the set exists even without properties.
  Elements nodes = {};
  Elements resources = {};
  Elements constraints = {};
  Elements sections = {};  ///< Further sections of the configuration, such as fencing_topology().
  Elements status = {};

  std::string xml() const;
  /// Parses xml(). Throws std::invalid_argument with the parser's message if that fails.
  cib::Document document() const;
};

}  // namespace mainstay::test
