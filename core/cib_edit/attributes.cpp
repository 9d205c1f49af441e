// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/attributes.h"

#include <array>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/check.h"
#include "core/cib/node_state.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/defaults.h"
#include "core/cib_edit/remote_nodes.h"

namespace mainstay::cib_edit {
namespace {

using Section = AttributePlace::Section;

struct Row {
  Section section;
  const char* name;  ///< as Pacemaker's tools print it
  const char* set_tag;
  // The id of a set that has to be made: these around the owner's id, which sections have none of.
  const char* before_id;
  const char* after_id;
};

constexpr std::array<Row, 9> kRows{{
    {Section::status, "status", "instance_attributes", "status-", ""},
    {Section::nodes, "nodes", "instance_attributes", "nodes-", ""},
    {Section::utilization, "nodes", "utilization", "nodes-", "-utilization"},
    {Section::crm_config, "crm_config", "cluster_property_set", "cib-bootstrap-options", ""},
    {Section::rsc_defaults, "rsc_defaults", "meta_attributes", "rsc-options", ""},
    {Section::op_defaults, "op_defaults", "meta_attributes", "op-options", ""},
    {Section::parameters, "resources", "instance_attributes", "", "-instance_attributes"},
    {Section::meta, "resources", "meta_attributes", "", "-meta_attributes"},
    {Section::capacity, "resources", "utilization", "", "-utilization"},
}};

const Row& row_of(Section section) {
  return kRows.at(static_cast<std::size_t>(section));
}

/// Null if there is none.
pugi::xml_node owner_of(const cib::Document& cib, const AttributePlace& place) {
  switch (place.section) {
    case Section::status: {
      const pugi::xml_node state = cib.root().child("status").find_child_by_attribute(
          "node_state", "uname", place.owner.c_str());
      // They end when the node leaves the cluster. MariaDB's agent queries the scores of all nodes.
      return cib::is_offline(state) ? pugi::xml_node() : state.child("transient_attributes");
    }
    case Section::nodes:
    case Section::utilization:
      return find_node(cib, place.owner);
    case Section::parameters:
    case Section::meta:
    case Section::capacity:
      return find_resource(cib, place.owner);
    default:
      return section(cib, row_of(place.section).name);
  }
}

std::string id_for_set(const AttributePlace& place, const std::string& owner_id) {
  const Row& row = row_of(place.section);
  return place.set_id.empty() ? row.before_id + owner_id + row.after_id : place.set_id;
}

void name_new_pair(cib::Change& change, const std::string& id) {
  for (cib::Edit& edit : change) {
    pugi::xml_document made;
    made.load_string(edit.xml.c_str());
    if (pugi::xml_node pair = made.find_node(
            [](const pugi::xml_node& node) { return node.name() == std::string_view("nvpair"); })) {
      pair.attribute("id") = id.c_str();
      edit.xml = xml_text(made.first_child());
    }
  }
}

/// Calls `write(change, owner)`, or creates the owner with the values if it may be missing.
template <class Write>
Result<CibChange> change_place(const cib::Document& cib, const AttributePlace& place,
                               const Options& values, const Write& write) {
  MAINSTAY_CHECK(place.section != Section::status);
  const Row& row = row_of(place.section);
  const bool is_of_node = place.section == Section::nodes || place.section == Section::utilization;
  CibChange change;
  if (const pugi::xml_node owner = owner_of(cib, place)) {
    write(change, owner);
  } else if (is_of_node && is_node_name(cib, place.owner)) {
    add_remote_entry(change.edits, cib, place.owner, row.set_tag, id_for_set(place, place.owner),
                     values);
    for (const auto& [name, value] : values) {
      change.assigned.push_back({"node", place.owner, row.set_tag, name, value});
    }
  } else if (!place.owner.empty()) {
    return is_of_node ? no_such_node(place.owner) : no_such_resource(place.owner);
  } else {
    return set_defaults(cib, row.name, values);
  }
  return change;
}

}  // namespace

const char* section_name(Section section) {
  return row_of(section).name;
}

std::vector<StoredAttribute> stored_attributes(const cib::Document& cib,
                                               const AttributePlace& place,
                                               const std::string& name) {
  std::vector<StoredAttribute> found;
  for (const pugi::xml_node set : owner_of(cib, place).children(row_of(place.section).set_tag)) {
    if (!place.set_id.empty() && place.set_id != set.attribute("id").value()) {
      continue;
    }
    for (const pugi::xml_node pair : set.children("nvpair")) {
      if (name.empty() || name == pair.attribute("name").value()) {
        found.push_back({id_of(pair), id_of(set), pair.attribute("name").value(),
                         pair.attribute("value").value()});
      }
    }
  }
  return found;
}

std::vector<NameAndValue> attributes_at(const cib::Document& cib, const AttributePlace& place,
                                        const std::string& name) {
  std::vector<NameAndValue> found;
  for (StoredAttribute& each : stored_attributes(cib, place, name)) {
    found.emplace_back(std::move(each.name), std::move(each.value));
  }
  return found;
}

Result<CibChange> set_attributes(const cib::Document& cib, const AttributePlace& place,
                                 const Options& values) {
  const char* const set_tag = row_of(place.section).set_tag;
  auto change = change_place(cib, place, values, [&](CibChange& to, const pugi::xml_node& owner) {
    FreshIds ids(cib);
    const pugi::xml_node set =
        place.set_id.empty() ? owner.child(set_tag)
                             : owner.find_child_by_attribute(set_tag, "id", place.set_id.c_str());
    if (set) {
      change_nvpairs(to.edits, ids, set, values);
    } else {
      add_nvpair_set(to.edits, ids, owner, set_tag, id_for_set(place, id_of(owner)), values);
    }
  });
  if (change) {
    change->assigned.clear();
  }
  if (change && !place.pair_id.empty()) {
    name_new_pair(change->edits, place.pair_id);
  }
  return change;
}

Result<CibChange> assign_attributes(const cib::Document& cib, const AttributePlace& place,
                                    const Options& values) {
  return change_place(cib, place, values, [&](CibChange& to, const pugi::xml_node& owner) {
    FreshIds ids(cib);
    assign_values(to, ids, owner, row_of(place.section).set_tag, id_for_set(place, id_of(owner)),
                  values);
  });
}

}  // namespace mainstay::cib_edit
