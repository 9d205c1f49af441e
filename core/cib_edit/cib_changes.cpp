// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/cib_changes.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/number.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

Error nothing_there() {
  return fail(Errc::not_found, "No such device or address");
}

/// Whether `node` has everything that `wanted` specifies.
bool is_like(const pugi::xml_node& node, const pugi::xml_node& wanted) {
  const auto attributes = wanted.attributes();
  return std::string_view(node.name()) == wanted.name() &&
         std::all_of(attributes.begin(), attributes.end(), [&](const pugi::xml_attribute& one) {
           return std::string_view(node.attribute(one.name()).value()) == one.value();
         });
}

bool is_same_object(const pugi::xml_node& node, const pugi::xml_node& other) {
  return std::string_view(node.name()) == other.name() &&
         std::string_view(node.attribute("id").value()) == other.attribute("id").value();
}

pugi::xml_node scope_of(const cib::Document& cib, const std::string& scope) {
  const pugi::xml_node configuration = cib.root().child("configuration");
  return scope.empty() || scope == "configuration" ? configuration
                                                   : configuration.child(scope.c_str());
}

/// In place of "value++" and "value+=2", what the attribute of that name of `object` then is.
void count_up(pugi::xml_node given, const pugi::xml_node& object) {
  for (pugi::xml_attribute attribute : given.attributes()) {
    const std::string name = attribute.name();
    const std::string_view value = attribute.value();
    int step = value == name + "++" ? 1 : 0;
    if (value.starts_with(name + "+=")) {
      step = leading_number<int>(value.substr(name.size() + 2)).value_or(0);
    }
    if (step != 0) {
      attribute = object.attribute(name.c_str()).as_int() + step;
    }
  }
}

template <typename Match>
pugi::xml_node find_below(const pugi::xml_node& top, Match match) {
  return match(top) ? top : top.find_node(match);
}

/// <cib admin_epoch="admin_epoch++"/>
cib::Edit changed_root(const cib::Document& cib, pugi::xml_node given) {
  count_up(given, cib.root());
  cib::Edit edit{.kind = cib::Edit::Kind::set_attributes, .path = "/cib"};
  for (const pugi::xml_attribute& attribute : given.attributes()) {
    edit.attributes[attribute.name()] = attribute.value();
  }
  return edit;
}

Result<cib::Edit> changed_place(const cib::Document& cib, const CibTask& task,
                                const pugi::xml_node& given) {
  if (task.kind == CibTask::Kind::modify && std::string_view(given.name()) == "cib" &&
      !given.first_child()) {
    return changed_root(cib, given);
  }
  using Kind = cib::Edit::Kind;
  pugi::xml_node top = scope_of(cib, task.scope);
  if (!task.xpath.empty()) {
    const auto found = find_by_xpath(cib, task.xpath);
    if (!found) {
      return found.error();
    }
    top = found->empty() ? pugi::xml_node() : found->front();
  }
  if (!top) {
    return nothing_there();
  }
  cib::Edit edit{.kind = Kind::create, .path = path_of(top), .xml = task.xml};
  if (task.kind == CibTask::Kind::create) {
    return edit;
  }
  const bool removal = task.kind == CibTask::Kind::remove;
  const pugi::xml_node object =
      !task.xpath.empty() ? top : find_below(top, [&](const pugi::xml_node& node) {
        return removal ? is_like(node, given) : is_same_object(node, given);
      });
  if (!object && !(task.allow_create && task.kind == CibTask::Kind::modify)) {
    return nothing_there();
  }
  switch (task.kind) {
    case CibTask::Kind::modify:
      count_up(given, object);
      edit.xml = xml_text(given);
      edit.kind = Kind::merge;
      edit.path = object ? path_of(object.parent()) : edit.path;
      return edit;
    case CibTask::Kind::replace:
      return cib::Edit{.kind = Kind::replace, .path = path_of(object), .xml = task.xml};
    default:
      return cib::Edit{.kind = Kind::remove, .path = path_of(object)};
  }
}

/// The input is the section itself, or belongs into a section that does not exist yet. Nothing if
/// the task is of another kind.
std::optional<CibChange> change_of_section(const cib::Document& cib, const CibTask& task,
                                           const pugi::xml_node& given) {
  const bool creates = task.kind == CibTask::Kind::create;
  if (!task.xpath.empty() || (!creates && task.kind != CibTask::Kind::modify) ||
      !cib::is_one_of(task.scope,
                      {"crm_config", "nodes", "resources", "constraints", "acls", "alerts", "tags",
                       "fencing-topology", "rsc_defaults", "op_defaults"})) {
    return std::nullopt;
  }
  const pugi::xml_node section = scope_of(cib, task.scope);
  const bool is_section = task.scope == given.name();
  CibChange change;
  if (!section && is_section) {
    change.edits.push_back({.path = "/cib/configuration", .xml = xml_text(given)});
  } else if (!section && (creates || task.allow_create)) {
    append_to_section(change.edits, cib, task.scope.c_str(), given);
  } else if (is_section && creates) {
    for (const pugi::xml_node& child : given.children()) {
      change.edits.push_back({.path = path_of(section), .xml = xml_text(child)});
    }
  } else {
    return std::nullopt;
  }
  return change;
}

Result<CibChange> remove_all(const cib::Document& cib, const CibTask& task) {
  const auto found = find_by_xpath(cib, task.xpath);
  if (!found) {
    return found.error();
  }
  CibChange change;
  for (const pugi::xml_node& node : *found) {
    remove_element(change.edits, node);
  }
  return change;
}

/// Everything but the nodes, constraints before what they name.
CibChange erase() {
  CibChange change;
  for (const char* path : {"constraints/*", "tags", "acls", "alerts", "fencing-topology",
                           "rsc_defaults", "op_defaults", "resources/*", "crm_config/*"}) {
    change.edits.push_back(
        {.kind = cib::Edit::Kind::remove_all, .path = std::string("/cib/configuration/") + path});
  }
  return change;
}

/// "pacemaker-3.10" is newer than "pacemaker-3.9".
std::pair<int, int> schema_version(std::string_view name) {
  const auto number_behind = [name](char mark) {
    const std::string_view rest = name.substr(std::min(name.find(mark), name.size() - 1) + 1);
    return leading_number<int>(rest).value_or(0);
  };
  return name.empty() ? std::pair(0, 0) : std::pair(number_behind('-'), number_behind('.'));
}

CibChange set_on_cib(const char* name, const std::string& value) {
  CibChange change;
  change.edits.push_back(
      {.kind = cib::Edit::Kind::set_attributes, .path = "/cib", .attributes = {{name, value}}});
  return change;
}

CibChange upgrade(const cib::Document& cib) {
  const std::string newest = cib::Document().attribute("validate-with");
  return schema_version(cib.attribute("validate-with")) < schema_version(newest)
             ? set_on_cib("validate-with", newest)
             : CibChange{};
}

}  // namespace

Result<std::vector<pugi::xml_node>> find_by_xpath(const cib::Document& cib,
                                                  const std::string& xpath) {
  std::vector<pugi::xml_node> found;
  try {
    for (const pugi::xpath_node& match : cib.root().select_nodes(xpath.c_str())) {
      found.push_back(match.node() ? match.node() : match.parent());
    }
  } catch (const pugi::xpath_exception& error) {
    return fail(Errc::invalid_input, "'" + xpath + "': " + error.what());
  }
  return found;
}

Result<CibChange> change_for(const cib::Document& cib, const CibTask& task) {
  switch (task.kind) {
    case CibTask::Kind::remove_all:
      return remove_all(cib, task);
    case CibTask::Kind::erase:
      return erase();
    case CibTask::Kind::upgrade:
      return upgrade(cib);
    case CibTask::Kind::bump:
      return set_on_cib("epoch", std::to_string(cib.version().epoch + 1));
    default:
      break;
  }
  pugi::xml_document given;
  const bool needs_xml = task.kind != CibTask::Kind::remove || task.xpath.empty();
  if (needs_xml && !given.load_string(task.xml.c_str())) {
    return fail(Errc::invalid_input, "Couldn't parse input");
  }
  if (auto change = change_of_section(cib, task, given.document_element())) {
    return std::move(*change);
  }
  auto edit = changed_place(cib, task, given.document_element());
  CibChange change;
  if (!edit) {
    const bool gone =
        task.kind == CibTask::Kind::remove && edit.error().code == make_error_code(Errc::not_found);
    return gone ? Result<CibChange>(std::move(change)) : edit.error();
  }
  change.edits.push_back(std::move(*edit));
  return change;
}

}  // namespace mainstay::cib_edit
