// SPDX-License-Identifier: Apache-2.0
// The precedence of attribute sets, as in Pacemaker: scores, rules, references, templates and
// inheritance. Only the scheduler calls these functions itself. Other code uses settings.h.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <unordered_map>

#include <pugixml.hpp>

#include "core/cib/rules.h"
#include "core/model/cluster_settings.h"
#include "core/model/values.h"

namespace mainstay::cib {

/// The configuration's nodes by their id, for id-ref and templates; made when first asked, as most
/// configurations use neither. The tree must outlive it, with its nodes as they were.
class ReferenceIndex {
 public:
  explicit ReferenceIndex(pugi::xml_node configuration) : configuration_(configuration) {}
  /// The node itself, or what its id-ref names.
  pugi::xml_node resolve(pugi::xml_node node) const;
  pugi::xml_node find(const std::string& id) const;

  /// If set, read_blocks() returns the ID of the set that provides a value instead of that value.
  bool yields_set_ids = false;

 private:
  pugi::xml_node configuration_;
  mutable std::unordered_map<std::string_view, pugi::xml_node> nodes_;
};

/// The nvpairs of all blocks named `tag` below `parent`, by falling score and of equal scores the
/// last block first; the first value wins. Blocks whose rule fails are left out. `first`: id of a
/// block that goes before all.
void read_blocks(pugi::xml_node parent, const char* tag, const ReferenceIndex& ids,
                 const RuleContext& context, model::Values& into, const std::string& first = "");

/// rsc_defaults or op_defaults: meta attributes of what does not say otherwise. Without rules they
/// are the same for everything, and read once.
class Defaults {
 public:
  Defaults(pugi::xml_node element, const ReferenceIndex& ids);
  bool has_rules() const { return has_rules_; }
  bool empty() const { return !has_rules_ && values_.empty(); }
  /// Adds those that are not in `into` yet.
  void add(const RuleContext& context, model::Values& into) const;

 private:
  pugi::xml_node element_;
  const ReferenceIndex& ids_;
  bool has_rules_ = false;
  model::Values values_;
};

/// Whether any rule in these blocks looks at a node's attributes.
bool depends_on_node(pugi::xml_node parent, const char* tag, const ReferenceIndex& ids);

/// The element's own attributes, but for those that are no meta attributes.
void add_attributes(pugi::xml_node xml, std::initializer_list<std::string_view> others,
                    model::Values& into);

/// A copy in `scratch` of a primitive with what it takes over from its template; itself if it has
/// none.
pugi::xml_node merge_template(pugi::xml_node primitive, const ReferenceIndex& ids,
                              pugi::xml_node scratch);

/// The meta attributes that a resource sets itself.
void read_own_meta(pugi::xml_node resource, const ReferenceIndex& ids, const RuleContext& context,
                   model::Values& into);
/// Adds what the parents set themselves, the defaults, and the parent's result, in this order.
void inherit_meta(const model::Values& set_by_parents, const Defaults& defaults,
                  const RuleContext& context, const model::Values& of_parent, model::Values& into);

/// Whether these meta attributes take a resource out of the cluster's control.
bool says_unmanaged(const model::Values& meta);

/// A meta attribute that defines a guest node, such as remote-node. As in Pacemaker, the last one
/// counts, regardless of scores, rules and references.
std::string_view guest_option(pugi::xml_node primitive, std::string_view name);

/// Adds the attributes by which rules identify a node.
void identify_node(const std::string& name, const std::string& id, bool is_dc,
                   const std::string& cluster_name, model::Values& into);
/// Adds #site-name, once the other attributes are known.
void name_site(const std::string& cluster_name, model::Values& into);

/// The cluster properties that are set.
model::Values read_properties(pugi::xml_node configuration, const ReferenceIndex& ids,
                              Clock& clock);
/// A property that is missing or invalid has its default.
model::ClusterSettings typed_properties(model::Values properties);

}  // namespace mainstay::cib
