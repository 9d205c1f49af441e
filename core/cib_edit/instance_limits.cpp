// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/instance_limits.h"

#include <cstdlib>
#include <set>
#include <string>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib_edit {
namespace {

bool is_count(std::string_view name) {
  return cib::is_one_of(
      name, {"clone-max", "clone-min", "clone-node-max", "promoted-max", "promoted-node-max",
             "master-max", "master-node-max", "replicas", "replicas-per-host", "masters"});
}

/// Adds "NAME=VALUE of 'ID': the limit is N" for each count at or below `element` that is over the
/// limit.
void collect_excessive_counts(const pugi::xml_node& element, std::set<std::string>& found) {
  const auto check = [&found](const char* name, const char* value, const pugi::xml_node& owner) {
    const int limit =
        owner.name() == std::string_view("bundle") ? kMaxReplicaCount : kMaxInstanceCount;
    // strtod() also reads "INFINITY" and numbers that overflow an integer.
    if (is_count(name) && std::strtod(value, nullptr) > limit) {
      found.insert(formatted("{}={} of '{}': the limit is {}", name, value,
                             owner.attribute("id").as_string(owner.name()), limit));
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

}  // namespace

std::set<std::string> excessive_counts(const cib::Document& cib) {
  std::set<std::string> found;
  for (const char* name : {"resources", "rsc_defaults"}) {
    collect_excessive_counts(cib.root().child("configuration").child(name), found);
  }
  return found;
}

Status check_instance_limits(const cib::Document& before, const cib::Document& after) {
  const std::set<std::string> known = excessive_counts(before);
  for (const std::string& count : excessive_counts(after)) {
    if (!known.contains(count)) {
      return fail(Errc::limit_exceeded, formatted("cannot set {}. Use a smaller value", count));
    }
  }
  return Done{};
}

}  // namespace mainstay::cib_edit
