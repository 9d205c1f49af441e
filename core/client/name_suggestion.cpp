// SPDX-License-Identifier: Apache-2.0
#include "core/client/name_suggestion.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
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

}  // namespace

Strings missing_names(const Error& error, const Strings& args) {
  Strings missing;
  for (const std::string& word : args) {
    // The errors that imitate pcs name the object in one of these two ways.
    const bool is_named = error.context.find("'" + word + "'") != std::string::npos ||
                          error.context.ends_with(": " + word);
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
    if (word.find(',') != std::string::npos) {
      return "Separate the names with blanks instead of commas";
    }
    if (std::ranges::count(nodes, word) > 0 && command.starts_with("constraint")) {
      return formatted(
          "'{0}' is a node. To place a resource, run: mainstay constraint location ID "
          "prefers|avoids {0}",
          word);
    }
    if (std::ranges::count(nodes, word) > 0) {
      return formatted(
          "'{0}' is a node. To keep a resource off it, run: mainstay resource ban ID {0}", word);
    }
    if (const pugi::xml_node resource = cib_edit::find_resource(cib, word)) {
      std::string kind = formatted("'{}' is a {} resource", word, resource.name());
      if (command.starts_with("constraint")) {
        return formatted("{}. To list its constraints, run: mainstay constraint ref {}", kind,
                         word);
      }
      if (command.starts_with("node") || command.starts_with("cluster")) {
        return formatted("{}. To stop it, run: mainstay resource disable {}", kind, word);
      }
      return kind;
    }
    if (const std::string nearest = nearest_word(word, known); !nearest.empty()) {
      return "Did you mean '" + nearest + "'?";
    }
  }
  return {};
}

}  // namespace mainstay::cli
