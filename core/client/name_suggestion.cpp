// SPDX-License-Identifier: Apache-2.0
#include "core/client/name_suggestion.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cli {
namespace {

void add_resource_ids(Strings& ids, const pugi::xml_node& parent) {
  for (const pugi::xml_node child : parent.children()) {
    if (cib_edit::is_resource(child)) {
      ids.push_back(cib_edit::id_of(child));
      add_resource_ids(ids, child);
    }
  }
}

/// For the ID of an element that is not a resource.
std::string kind_of_id(const std::string& id, const pugi::xml_node& element) {
  const std::string_view tag = element.name();
  const char* const removal = tag == "op"      ? "resource op remove"
                              : tag == "tag"   ? "tag delete"
                              : tag == "alert" ? "alert delete"
                              : element.parent().name() == std::string_view("constraints")
                                  ? "constraint delete"
                                  : nullptr;
  return formatted("'{}' is the ID of an element <{}>", id, tag) +
         (removal == nullptr ? "" : formatted(". To remove it, run: mainstay {} {}", removal, id));
}

/// For a resource that is named where the command requires something else.
std::string kind_of_resource(const std::string& id, const pugi::xml_node& resource,
                             std::string_view command) {
  const std::string kind = formatted("'{}' is a {} resource", id, resource.name());
  if (command.starts_with("constraint")) {
    return formatted("{}. To list its constraints, run: mainstay constraint ref {}", kind, id);
  }
  if (command.starts_with("node") || command.starts_with("cluster")) {
    return formatted("{}. To stop it, run: mainstay resource disable {}", kind, id);
  }
  if (command == "resource ungroup" && resource.name() == std::string_view("clone")) {
    return formatted("{}. To undo the cloning, run: mainstay resource unclone {}", kind, id);
  }
  return formatted("{}. To see its configuration, run: mainstay resource config {}", kind, id);
}

/// The ID of the clone of "db" for "db-clone" or "db-master". Empty for other words.
std::string clone_meant_by(const std::string& word, const cib::Document& cib) {
  const bool has_suffix = word.ends_with("-clone") || word.ends_with("-master");
  const pugi::xml_node parent =
      cib_edit::find_resource(cib, word.substr(0, word.rfind('-'))).parent();
  return has_suffix && cib::is_one_of(parent.name(), {"clone", "master"}) ? cib_edit::id_of(parent)
                                                                          : "";
}

}  // namespace

Strings missing_names(const Error& error, const Strings& args) {
  Strings missing;
  for (const std::string& argument : args) {
    const std::string word = argument.substr(0, argument.find('='));  // as in NODE=SCORE
    // The errors that imitate pcs name the object in one of these two ways.
    const bool is_named =
        error.context.contains("'" + word + "'") || error.context.ends_with(": " + word);
    if (is_named && error.code == Errc::not_found) {
      missing.push_back(word);
    }
  }
  return missing;
}

std::string name_suggestion(const Strings& missing, const cib::Document& cib,
                            std::string_view command) {
  const Strings nodes = cib_edit::node_names(cib);
  Strings known = nodes;
  add_resource_ids(known, cib_edit::section(cib, "resources"));
  for (const std::string& word : missing) {
    if (word.contains(',')) {
      return "Separate the names with blanks instead of commas";
    }
    if (const std::size_t colon = word.find(':');
        colon != std::string::npos && command.starts_with("constraint") &&
        std::ranges::count(known, word.substr(0, colon)) > 0) {
      return std::ranges::count(nodes, word.substr(0, colon)) > 0
                 ? formatted("Write the score as {}={}", word.substr(0, colon),
                             word.substr(colon + 1))
                 : formatted("Write the role or action before the resource: {} {}",
                             word.substr(colon + 1), word.substr(0, colon));
    }
    if (std::ranges::count(nodes, word) > 0 && command.starts_with("constraint")) {
      return formatted(
          "'{0}' is a node. To place a resource, run: mainstay constraint location ID "
          "prefers|avoids {0}[=SCORE]",
          word);
    }
    if (std::ranges::count(nodes, word) > 0) {
      return formatted(
          "'{0}' is a node. To keep a resource off it, run: mainstay resource ban ID {0}", word);
    }
    if (const pugi::xml_node resource = cib_edit::find_resource(cib, word)) {
      return kind_of_resource(word, resource, command);
    }
    const auto is_named = [&](const pugi::xml_node& node) { return cib_edit::id_of(node) == word; };
    if (const pugi::xml_node other = cib.root().child("configuration").find_node(is_named)) {
      return kind_of_id(word, other);
    }
    if (const std::string clone = clone_meant_by(word, cib); !clone.empty()) {
      return "Did you mean '" + clone + "'?";
    }
    if (const std::string nearest = nearest_word(word, known); !nearest.empty()) {
      return "Did you mean '" + nearest + "'?";
    }
  }
  return {};
}

}  // namespace mainstay::cli
