// SPDX-License-Identifier: Apache-2.0
// Resource templates: a primitive takes over what it does not say itself. Pacemaker Explained,
// "Reusing Resource Definitions".
#include <cstring>

#include "core/cib/attribute_sets.h"
#include "core/cib/tree.h"
#include "core/model/policies.h"

namespace mainstay::cib {

/// Operations of one name and role replace the template's, whatever their interval.
static model::Role operation_role(pugi::xml_node op) {
  const model::Role role = model::parse_role(op.attribute("role").value());
  return role == model::Role::started || role == model::Role::unpromoted ? model::Role::unknown
                                                                         : role;
}

pugi::xml_node merge_template(pugi::xml_node primitive, const ReferenceIndex& ids,
                              pugi::xml_node scratch) {
  const std::string name = primitive.attribute("template").value();
  if (name.empty()) {
    return primitive;
  }
  const pugi::xml_node base = ids.find(name);
  if (std::strcmp(base.name(), "template") != 0) {
    return primitive;
  }
  pugi::xml_node copy = scratch.append_copy(primitive);
  for (const char* key : {"class", "provider", "type"}) {
    if (!copy.attribute(key) && base.attribute(key)) {
      copy.append_attribute(key) = base.attribute(key).value();
    }
  }
  pugi::xml_node operations = copy.child("operations");
  const pugi::xml_node own = copy.first_child();
  for (const pugi::xml_node child : base.children()) {
    if (std::strcmp(child.name(), "operations") != 0 || !operations) {
      // In front: of equal blocks the last one counts.
      own ? copy.insert_copy_before(child, own) : copy.append_copy(child);
      continue;
    }
    for (const pugi::xml_node op : child.children("op")) {
      const auto same = [&](pugi::xml_node known) {
        return value_of(known, "name") == value_of(op, "name") &&
               operation_role(known) == operation_role(op);
      };
      if (!operations.find_child(same)) {
        operations.append_copy(op);
      }
    }
  }
  return copy;
}

}  // namespace mainstay::cib
