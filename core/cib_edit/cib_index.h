// SPDX-License-Identifier: Apache-2.0
// Finding things in a CIB, and the Edits that most commands are made of.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace pugi {
class xml_document;
class xml_node;
}  // namespace pugi

namespace mainstay::cib_edit {

std::string id_of(const pugi::xml_node& element);

/// The element `name` below configuration ("resources"); null if there is none.
pugi::xml_node section(const cib::Document& cib, const char* name);

/// Any element below configuration with this id; null if there is none.
pugi::xml_node find_by_id(const cib::Document& cib, const std::string& id);

/// A primitive, group, clone or bundle; null if there is none.
pugi::xml_node find_resource(const cib::Document& cib, const std::string& id);
bool is_resource(const pugi::xml_node& element);
/// One that fences nodes.
bool is_device(const pugi::xml_node& resource);

/// The primitives at and below an element, in document order.
std::vector<pugi::xml_node> primitives_of(const pugi::xml_node& element);

/// The group, clone or bundle around a resource as far out as it goes; itself when it stands alone.
pugi::xml_node outermost(const pugi::xml_node& resource);

/// `wanted`, or `wanted` with "-1", "-2", … if it is taken.
std::string free_id(const cib::Document& cib, const std::string& wanted);

/// Ids for all new elements of one change: free in the CIB, and each given once.
class FreshIds {
 public:
  explicit FreshIds(const cib::Document& cib) : cib_(cib) {}
  std::string next(const std::string& wanted);

 private:
  bool is_taken(const std::string& id);

  const cib::Document& cib_;
  std::set<std::string> given_;
  /// Filled when several searches have walked the configuration.
  std::unordered_set<std::string_view> taken_;
  int searches_ = 0;
};

/// `text` without what an id may not hold: "D[0-9]" becomes "D0-9".
std::string as_id(const std::string& text);

/// "/cib/configuration//primitive[@id='VIP']"; of a section, which has no id,
/// "/cib/configuration/resources".
std::string path_of(const pugi::xml_node& element);

/// One element without its document, as XML.
std::string xml_text(const pugi::xml_node& element);

enum class NewSet { last, in_front };  ///< of what else the owner has

// These two edit one particular set. Commands use assignments.h.
/// Adds the Edit that creates a set with the values that are not empty, if there are any.
void add_nvpair_set(cib::Change& change, FreshIds& ids, const pugi::xml_node& owner,
                    const char* set_tag, const std::string& set_id, const Options& values,
                    NewSet place = NewSet::last);
/// An empty value removes its nvpair, and a set left empty goes too.
void change_nvpairs(cib::Change& change, FreshIds& ids, const pugi::xml_node& set,
                    const Options& values);

/// Appends <set_tag id=set_id> with one nvpair per value. Nothing if there is none.
void append_nvpairs(pugi::xml_node parent, const char* set_tag, const std::string& set_id,
                    const Options& values);

/// Appends `element` to a section of the configuration, which is made if need be.
void append_to_section(cib::Change& change, const cib::Document& cib, const char* name,
                       const pugi::xml_node& element);

/// Appends the removal of an element with an id.
void remove_element(cib::Change& change, const pugi::xml_node& element);

/// Every constraint that names one of the resources.
std::vector<pugi::xml_node> constraints_on(const cib::Document& cib, const Words& resources);

/// "Unable to find resource: X" and the like, in one place.
Error no_such_resource(const std::string& id);
Error no_such_node(const std::string& name);

/// The <node> element of a uname; null if there is none.
pugi::xml_node find_node(const cib::Document& cib, const std::string& uname);
Words node_names(const cib::Document& cib);

/// Single values of cib::Settings; "" if they are not set.
std::string property(const cib::Document& cib, const std::string& name);
std::string parameter_of(const cib::Document& cib, const pugi::xml_node& resource,
                         const std::string& name);
std::string permanent_attribute(const cib::Document& cib, const std::string& node,
                                const std::string& name);

}  // namespace mainstay::cib_edit
