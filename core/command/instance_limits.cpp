// SPDX-License-Identifier: Apache-2.0
#include "core/command/instance_limits.h"

#include <cstdlib>
#include <set>
#include <string>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"

namespace mainstay::command {
namespace {

bool is_excessive_count(std::string_view name, const char* value) {
  // strtod() also reads "INFINITY" and numbers that overflow an integer.
  return cib::is_one_of(
             name, {"clone-max", "clone-min", "clone-node-max", "promoted-max", "promoted-node-max",
                    "master-max", "master-node-max", "replicas", "replicas-per-host", "masters"}) &&
         std::strtod(value, nullptr) > kMaxInstanceCount;
}

/// Adds "NAME=VALUE of 'ID'" for each count at or below `element` that is over the limit.
void collect_excessive_counts(const pugi::xml_node& element, std::set<std::string>& found) {
  const auto check = [&found](const char* name, const char* value, const pugi::xml_node& owner) {
    if (is_excessive_count(name, value)) {
      found.insert(
          formatted("{}={} of '{}'", name, value, owner.attribute("id").as_string(owner.name())));
    }
  };
  const std::string_view tag = element.name();
  if (cib::is_one_of(tag, {"docker", "podman", "rkt"})) {
    for (const pugi::xml_attribute& attribute : element.attributes()) {
      check(attribute.name(), attribute.value(), element.parent());
    }
  } else if (tag == "nvpair") {
    check(element.attribute("name").value(), element.attribute("value").value(),
          element.parent().parent());
  }
  // An agent may have a parameter of the same name, such as "replicas".
  if (tag != "instance_attributes" ||
      cib::is_one_of(element.parent().name(), {"clone", "master"})) {
    for (const pugi::xml_node& child : element.children()) {
      collect_excessive_counts(child, found);
    }
  }
}

std::set<std::string> excessive_counts(const cib::Document& cib) {
  std::set<std::string> found;
  for (const char* name : {"resources", "rsc_defaults"}) {
    collect_excessive_counts(cib.root().child("configuration").child(name), found);
  }
  return found;
}

}  // namespace

Status check_instance_limits(const cib::Document& before, const cib::Document& after) {
  const std::set<std::string> known = excessive_counts(before);
  for (const std::string& count : excessive_counts(after)) {
    if (!known.contains(count)) {
      return fail(Errc::limit_exceeded,
                  formatted("cannot set {}: the limit is {} instances. Use a smaller value", count,
                            kMaxInstanceCount));
    }
  }
  return Done{};
}

Status check_instance_limits(const cib::Document& before, const cib::Change& edits) {
  cib::Document after = before;
  return after.apply(edits, {}, WallTime{}) ? check_instance_limits(before, after) : Done{};
}

}  // namespace mainstay::command
