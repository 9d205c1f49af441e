// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/cib_index.h"

#include <algorithm>
#include <cctype>
#include <functional>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/settings.h"

namespace mainstay::cib_edit {
namespace {

void collect_primitives(const pugi::xml_node& element, std::vector<pugi::xml_node>& found) {
  if (std::string_view(element.name()) == "primitive") {
    found.push_back(element);
    return;
  }
  for (const pugi::xml_node child : element.children()) {
    if (is_resource(child)) {
      collect_primitives(child, found);
    }
  }
}

bool mentions(const pugi::xml_node& constraint, const Words& resources) {
  const auto named = [&](const char* value) {
    return std::find(resources.begin(), resources.end(), value) != resources.end();
  };
  for (const char* attribute : {"rsc", "with-rsc", "first", "then"}) {
    if (constraint.attribute(attribute) && named(constraint.attribute(attribute).value())) {
      return true;
    }
  }
  return static_cast<bool>(constraint.find_node([&](const pugi::xml_node& node) {
    return std::string_view(node.name()) == "resource_ref" && named(node.attribute("id").value());
  }));
}

/// A name may contain characters that an id may not: "#health-disk" becomes ".health-disk".
std::string name_in_id(std::string name) {
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c >= 0x80;
  };
  std::ranges::replace_if(name, std::not_fn(is_allowed), '.');
  return name;
}

/// In options of the cluster and in defaults pcs cuts names that are long.
std::string pair_id(const pugi::xml_node& owner, const std::string& set_id,
                    const std::string& name) {
  constexpr std::size_t kLongest = 20;
  const std::string_view kind = owner.name();
  const bool is_cut = kind == "crm_config" || kind == "rsc_defaults" || kind == "op_defaults";
  return set_id + "-" + name_in_id(is_cut ? name.substr(0, kLongest) : name);
}

cib::Edit removal(const pugi::xml_node& element) {
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::remove;
  edit.path = path_of(element);
  return edit;
}

/// An edit finds its place by an id, which <operations> do not have: they are written again behind
/// it. Null: last.
void append_in_front(cib::Change& change, const pugi::xml_node& owner, const pugi::xml_node& fresh,
                     const pugi::xml_node& next) {
  const bool is_nameless = next && id_of(next).empty();
  const std::string path = path_of(owner);
  if (is_nameless) {
    cib::Edit edit;
    edit.kind = cib::Edit::Kind::remove;
    edit.path = path + "/" + next.name();
    change.push_back(edit);
  }
  cib::Edit edit;
  edit.path = path;
  edit.xml = xml_text(fresh);
  edit.before = is_nameless ? id_of(next.next_sibling()) : id_of(next);
  change.push_back(edit);
  if (is_nameless) {
    edit.xml = xml_text(next);
    change.push_back(edit);
  }
}

}  // namespace

std::string id_of(const pugi::xml_node& element) {
  return element.attribute("id").value();
}

pugi::xml_node section(const cib::Document& cib, const char* name) {
  return cib.root().child("configuration").child(name);
}

namespace {

bool owns_its_id(const pugi::xml_node& node) {
  // A reference has the ID of another element.
  const std::string_view name = node.name();
  const bool is_reference = name == "resource_ref" || name == "obj_ref" ||
                            (name == "role" && std::string_view(node.parent().name()) != "acls");
  // The entry of a remote node has the ID of its connection.
  const bool is_remote =
      name == "node" && node.attribute("type").value() == std::string_view("remote");
  return !is_reference && !is_remote;
}

}  // namespace

pugi::xml_node find_by_id(const cib::Document& cib, const std::string& id) {
  return cib.root().child("configuration").find_node([&](const pugi::xml_node& node) {
    return id == node.attribute("id").value() && owns_its_id(node);
  });
}

bool FreshIds::is_taken(const std::string& id) {
  constexpr int kWalks = 4;
  if (++searches_ <= kWalks) {
    return static_cast<bool>(find_by_id(cib_, id));
  }
  if (searches_ == kWalks + 1) {
    cib_.root().child("configuration").find_node([this](const pugi::xml_node& node) {
      if (owns_its_id(node)) {
        taken_.insert(node.attribute("id").value());
      }
      return false;
    });
  }
  return taken_.contains(id);
}

bool is_resource(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return name == "primitive" || name == "group" || name == "clone" || name == "master" ||
         name == "bundle";
}

bool is_device(const pugi::xml_node& resource) {
  return std::string_view(resource.attribute("class").value()) == "stonith";
}

namespace {

/// Skips the operations and attributes of primitives, which are most of the section.
pugi::xml_node resource_below(const pugi::xml_node& parent, const std::string& id) {
  for (const pugi::xml_node child : parent.children()) {
    if (id == child.attribute("id").value() && is_resource(child)) {
      return child;
    }
    if (std::string_view(child.name()) != "primitive") {
      if (const pugi::xml_node found = resource_below(child, id)) {
        return found;
      }
    }
  }
  return {};
}

}  // namespace

pugi::xml_node find_resource(const cib::Document& cib, const std::string& id) {
  return resource_below(section(cib, "resources"), id);
}

std::vector<pugi::xml_node> primitives_of(const pugi::xml_node& element) {
  std::vector<pugi::xml_node> found;
  collect_primitives(element, found);
  return found;
}

pugi::xml_node outermost(const pugi::xml_node& resource) {
  pugi::xml_node result = resource;
  while (is_resource(result.parent())) {
    result = result.parent();
  }
  return result;
}

std::string free_id(const cib::Document& cib, const std::string& wanted) {
  std::string id = wanted;
  for (int suffix = 1; find_by_id(cib, id); ++suffix) {
    id = wanted + "-" + std::to_string(suffix);
  }
  return id;
}

std::string FreshIds::next(const std::string& wanted) {
  std::string id = wanted;
  for (int suffix = 1; given_.contains(id) || is_taken(id); ++suffix) {
    id = formatted("{}-{}", wanted, suffix);
  }
  given_.insert(id);
  return id;
}

std::string as_id(const std::string& text) {
  std::string id;
  for (const char c : text) {
    if (check_id(id + c, "")) {
      id += c;
    }
  }
  return id;
}

std::string path_of(const pugi::xml_node& element) {
  const std::string id = id_of(element);
  if (!id.empty()) {
    return std::string("/cib/configuration//") + element.name() + "[@id='" + id + "']";
  }
  const pugi::xml_node parent = element.parent();
  return (parent.type() == pugi::node_element ? path_of(parent) : "") + "/" + element.name();
}

std::string xml_text(const pugi::xml_node& element) {
  std::ostringstream out;
  element.print(out, "", pugi::format_raw | pugi::format_no_declaration);
  return out.str();
}

void append_nvpairs(pugi::xml_node parent, const char* set_tag, const std::string& set_id,
                    const Options& values) {
  pugi::xml_node set;
  for (const auto& [name, value] : values) {
    if (value.empty()) {
      continue;
    }
    if (!set) {
      set = parent.append_child(set_tag);
      set.append_attribute("id") = set_id.c_str();
    }
    pugi::xml_node pair = set.append_child("nvpair");
    pair.append_attribute("id") = formatted("{}-{}", set_id, name_in_id(name)).c_str();
    pair.append_attribute("name") = name.c_str();
    pair.append_attribute("value") = value.c_str();
  }
}

void add_nvpair_set(cib::Change& change, FreshIds& ids, const pugi::xml_node& owner,
                    const char* set_tag, const std::string& set_id, const Options& values,
                    NewSet place) {
  pugi::xml_document scratch;
  append_nvpairs(scratch.root(), set_tag, ids.next(set_id), values);
  if (scratch.first_child()) {
    append_in_front(change, owner, scratch.first_child(),
                    place == NewSet::in_front ? owner.first_child() : pugi::xml_node());
  }
}

void change_nvpairs(cib::Change& change, FreshIds& ids, const pugi::xml_node& set,
                    const Options& values) {
  auto left = std::distance(set.begin(), set.end());
  cib::Change edits;
  for (const auto& [name, value] : values) {
    const std::size_t before = edits.size();
    for (const pugi::xml_node pair : set.children("nvpair")) {  // A set can repeat a name.
      if (name != pair.attribute("name").value()) {
        continue;
      }
      if (value.empty()) {
        edits.push_back(removal(pair));
        --left;
      } else {
        edits.push_back({.kind = cib::Edit::Kind::set_attributes,
                         .path = path_of(pair),
                         .attributes = {{"value", value}}});
      }
    }
    if (edits.size() == before && !value.empty()) {
      pugi::xml_document scratch;
      pugi::xml_node fresh = scratch.append_child("nvpair");
      fresh.append_attribute("id") = ids.next(pair_id(set.parent(), id_of(set), name)).c_str();
      fresh.append_attribute("name") = name.c_str();
      fresh.append_attribute("value") = value.c_str();
      edits.push_back({.path = path_of(set), .xml = xml_text(fresh)});
      ++left;
    }
  }
  if (left == 0 && !edits.empty()) {
    edits = {removal(set)};
  }
  change.insert(change.end(), edits.begin(), edits.end());
}

void append_to_section(cib::Change& change, const cib::Document& cib, const char* name,
                       const pugi::xml_node& element) {
  cib::Edit edit;
  edit.path = "/cib/configuration";
  if (section(cib, name)) {
    edit.path += std::string("/") + name;
    edit.xml = xml_text(element);
  } else {
    pugi::xml_document scratch;
    scratch.append_child(name).append_copy(element);
    edit.xml = xml_text(scratch.first_child());
  }
  change.push_back(edit);
}

void remove_element(cib::Change& change, const pugi::xml_node& element) {
  change.push_back(removal(element));
}

std::vector<pugi::xml_node> constraints_on(const cib::Document& cib, const Words& resources) {
  std::vector<pugi::xml_node> found;
  for (const pugi::xml_node constraint : section(cib, "constraints").children()) {
    if (mentions(constraint, resources)) {
      found.push_back(constraint);
    }
  }
  return found;
}

Error no_such_resource(const std::string& id) {
  return fail(Errc::not_found, "Unable to find resource: " + id);
}

Error no_such_node(const std::string& name) {
  return fail(Errc::not_found, "Node '" + name + "' does not appear to exist in configuration");
}

pugi::xml_node find_node(const cib::Document& cib, const std::string& uname) {
  return section(cib, "nodes").find_child_by_attribute("node", "uname", uname.c_str());
}

Words node_names(const cib::Document& cib) {
  Words names;
  for (const pugi::xml_node node : section(cib, "nodes").children("node")) {
    names.emplace_back(node.attribute("uname").value());
  }
  return names;
}

std::string property(const cib::Document& cib, const std::string& name) {
  return cib::value_in(cib::Settings(cib).properties(), name);
}

std::string parameter_of(const cib::Document& cib, const pugi::xml_node& resource,
                         const std::string& name) {
  return cib::value_in(cib::Settings(cib).parameters(resource), name);
}

std::string permanent_attribute(const cib::Document& cib, const std::string& node,
                                const std::string& name) {
  return cib::value_in(cib::Settings(cib).permanent_attributes(node), name);
}

}  // namespace mainstay::cib_edit
