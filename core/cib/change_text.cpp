// SPDX-License-Identifier: Apache-2.0
#include "core/cib/change_text.h"

#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/cib/access.h"
#include "core/cib/path.h"
#include "core/cib/unchanged_since.h"

namespace mainstay::cib {
namespace {

constexpr std::size_t kMaxShown = 6;

const char* word_of(Edit::Kind kind) {
  switch (kind) {
    case Edit::Kind::create:
      return "create";
    case Edit::Kind::merge:
      return "merge";
    case Edit::Kind::replace:
      return "replace";
    case Edit::Kind::remove:
    case Edit::Kind::remove_all:
      return "remove";
    case Edit::Kind::set_attributes:
      return "set";
    case Edit::Kind::unset_attributes:
      return "unset";
  }
  return "change";
}

/// Options of the cluster and of resources are no secrets; parameters of agents may be. `where`: a
/// path or an element's name. All tools give the cluster's options the same id.
bool shows_values(std::string_view where) {
  return where.contains("cluster_property_set") || where.contains("meta_attributes") ||
         where.contains("[@id='cib-bootstrap-options");
}

std::string text_of(const pugi::xml_node& pair, std::string_view where) {
  const std::string name = pair.attribute("name").value();
  const std::string value = pair.attribute("value").value();
  return shows_values(where) && !holds_secret(name, value) ? name + "=" + value : name;
}

/// The most informative elements: options by their names, or else the outermost one with content.
void name_parts(const pugi::xml_node& element, std::vector<std::string>& parts) {
  bool has_options = false;
  for (const pugi::xml_node& pair : element.children("nvpair")) {
    has_options = true;
    parts.push_back(text_of(pair, element.name()));
  }
  if (has_options) {
    return;
  }
  const pugi::xml_attribute last = element.last_attribute();
  if (!last || (std::string_view(last.name()) == "id" && element.first_child())) {
    for (const pugi::xml_node& child : element.children()) {
      name_parts(child, parts);
    }
  } else {
    parts.push_back(formatted("{} '{}'", element.name(), element.attribute("id").value()));
  }
}

/// "operations of primitive 'Web'": the last step, and those that distinguish elements.
std::string place_of(const std::string& path) {
  const auto steps = parse_path(path);
  if (!steps) {
    return path;
  }
  std::string place;
  for (const PathStep& step : *steps) {
    const bool is_condition = step.attribute == "crmd";  // It does not identify an element.
    if ((!step.attribute.empty() && !is_condition) || &step == &steps->back()) {
      const std::string named =
          step.attribute.empty() ? step.name : formatted("{} '{}'", step.name, step.value);
      place = place.empty() ? named : formatted("{} of {}", named, place);
    }
  }
  return place;
}

std::string text_of(const Edit& edit) {
  std::string text = word_of(edit.kind);
  if (!edit.xml.empty()) {
    pugi::xml_document document;
    std::vector<std::string> parts;
    if (document.load_string(edit.xml.c_str())) {
      const pugi::xml_node element = document.document_element();
      if (std::string_view(element.name()) == "nvpair") {
        parts.push_back(text_of(element, edit.path));
      } else {
        name_parts(element, parts);
      }
    }
    if (!parts.empty()) {
      return formatted("{} {} in {}", text, join(parts, ", "), place_of(edit.path));
    }
  }
  std::vector<std::string> names;
  for (const auto& [name, value] : edit.attributes) {
    const bool is_shown = shows_values(edit.path) && !holds_secret(edit.path, value);
    names.push_back(is_shown ? formatted("{}={}", name, value) : name);
  }
  return names.empty() ? formatted("{} {}", text, place_of(edit.path))
                       : formatted("{} {} of {}", text, join(names, ", "), place_of(edit.path));
}

}  // namespace

std::string change_text(const Change& change) {
  std::vector<std::string> texts;
  std::size_t omitted = 0;
  for (const Edit& edit : change) {
    if (is_unchanged_since(edit) || edit == protect_hidden_elements()) {
      continue;
    }
    if (texts.size() < kMaxShown) {
      texts.push_back(text_of(edit));
    } else {
      ++omitted;
    }
  }
  if (omitted > 0) {
    texts.push_back(formatted("… and {} more", omitted));
  }
  return join(texts, "; ");
}

}  // namespace mainstay::cib
