// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/alerts.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

struct Parts {
  Options own;
  Options options;
  Options meta;
};

/// `main`: the attribute that it is all about, "path" or "value".
Result<Parts> read_parts(const Strings& args, const std::string& main) {
  Parts parts;
  Options* list = &parts.own;
  for (const std::string& word : args) {
    if (word == "options" || word == "meta") {
      list = word == "options" ? &parts.options : &parts.meta;
      continue;
    }
    auto option = split_option(word);
    if (!option) {
      Error error = option.error();
      if (list == &parts.own && !parts.own.contains(main)) {
        error.context +=
            formatted(", as in {}={}", main, main == "path" ? "/PATH/OF/AGENT" : "VALUE");
      }
      return error;
    }
    if (list == &parts.own && option->first != "id" && option->first != "description" &&
        option->first != main) {
      return fail(Errc::invalid_input, "invalid option '" + option->first +
                                           "', allowed options are: 'description', 'id', '" + main +
                                           "'. Write timeout and timestamp-format after 'meta', "
                                           "and the agent's settings after 'options'");
    }
    list->insert(*option);
  }
  return parts;
}

pugi::xml_node find_part(const cib::Document& cib, std::string_view tag, const std::string& id) {
  return section(cib, "alerts").find_node([&](const pugi::xml_node& node) {
    return tag == node.name() && id_of(node) == id;
  });
}

Error no_such_part(const std::string& tag, const std::string& id) {
  return fail(Errc::not_found, tag + " '" + id + "' does not exist");
}

Status append_part(const cib::Document& cib, pugi::xml_node parent, const char* tag,
                   const std::string& main, const std::string& wanted, const Strings& args) {
  const auto parts = read_parts(args, main);
  if (!parts) {
    return parts.error();
  }
  if (!parts->own.contains(main) || parts->own.at(main).empty()) {
    return fail(Errc::invalid_input, "required option '" + main + "' is missing");
  }
  const auto given = parts->own.find("id");
  const std::string id = given == parts->own.end() ? free_id(cib, wanted) : given->second;
  if (Status usable = check_id(id, std::string(tag) + " id"); !usable) {
    return usable;
  }
  if (find_by_id(cib, id)) {
    return fail(Errc::already_exists, "'" + id + "' already exists");
  }
  pugi::xml_node part = parent.append_child(tag);
  part.append_attribute("id") = id.c_str();
  for (const auto& [name, value] : parts->own) {
    if (name != "id") {
      part.append_attribute(name.c_str()) = value.c_str();
    }
  }
  append_nvpairs(part, "meta_attributes", id + "-meta_attributes", parts->meta);
  append_nvpairs(part, "instance_attributes", id + "-instance_attributes", parts->options);
  return Done{};
}

}  // namespace

Result<CibChange> create_alert(const cib::Document& cib, const Strings& args) {
  pugi::xml_document scratch;
  if (const Status done = append_part(cib, scratch.root(), "alert", "path", "alert", args); !done) {
    return done.error();
  }
  CibChange change;
  append_to_section(change.edits, cib, "alerts", scratch.first_child());
  return change;
}

Result<CibChange> add_recipient(const cib::Document& cib, const Strings& args, bool force) {
  const std::string id = args.empty() ? "" : args[0];
  const pugi::xml_node alert = find_part(cib, "alert", id);
  if (!alert) {
    return no_such_part("alert", id);
  }
  pugi::xml_document scratch;
  if (const Status done = append_part(cib, scratch.root(), "recipient", "value", id + "-recipient",
                                      Strings(args.begin() + 1, args.end()));
      !done) {
    return done.error();
  }
  const std::string value = scratch.first_child().attribute("value").value();
  if (!force && alert.find_child_by_attribute("recipient", "value", value.c_str())) {
    return fail(Errc::already_exists, "Recipient '" + value + "' in alert '" + id +
                                          "' already exists, use --force to override");
  }
  CibChange change;
  cib::Edit edit;
  edit.path = path_of(alert);
  edit.xml = xml_text(scratch.first_child());
  change.edits.push_back(edit);
  return change;
}

Result<CibChange> update_alert_part(const cib::Document& cib, const char* tag,
                                    const Strings& args) {
  const std::string id = args.empty() ? "" : args[0];
  const pugi::xml_node part = find_part(cib, tag, id);
  if (!part) {
    return no_such_part(tag, id);
  }
  const auto parts = read_parts(Strings(args.begin() + 1, args.end()),
                                std::string_view(tag) == "alert" ? "path" : "value");
  if (!parts) {
    return parts.error();
  }
  CibChange change;
  for (const auto& [name, value] : parts->own) {
    if (name == "id" || (value.empty() && name != "description")) {
      return fail(Errc::invalid_input, name == "id" ? "Unexpected parameter 'id=" + value + "'"
                                                    : "'" + name + "' cannot be empty");
    }
    cib::Edit edit;
    edit.kind = value.empty() ? cib::Edit::Kind::unset_attributes : cib::Edit::Kind::set_attributes;
    edit.path = path_of(part);
    edit.attributes[name] = value;
    change.edits.push_back(edit);
  }
  FreshIds ids(cib);
  assign_values(change, ids, part, "meta_attributes", id + "-meta_attributes", parts->meta);
  assign_values(change, ids, part, "instance_attributes", id + "-instance_attributes",
                parts->options);
  return change;
}

Result<CibChange> delete_alert_parts(const cib::Document& cib, const char* tag,
                                     const Strings& ids) {
  CibChange change;
  for (const std::string& id : ids) {
    const pugi::xml_node part = find_part(cib, tag, id);
    if (!part) {
      return no_such_part(tag, id);
    }
    remove_element(change.edits, part);
  }
  return change;
}

}  // namespace mainstay::cib_edit
