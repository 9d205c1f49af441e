// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/promotion_hazards.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {
namespace {

void check_migration(Strings& found, const cib::Settings& settings, const pugi::xml_node& clone) {
  if (std::ranges::any_of(primitives_of(clone), [&](const pugi::xml_node& each) {
        return cib::is_true(cib::value_in(settings.meta(each), "allow-migrate"));
      })) {
    found.push_back(
        formatted("promotable clone '{}' allows live migration. If a migration is interrupted, the "
                  "cluster can confuse the instances. "
                  "Set allow-migrate=false for its resources",
                  id_of(clone)));
  }
}

/// A dependent attracts the promoted role to its own node, and must then leave that node.
void check_colocation(Strings& found, const pugi::xml_node& constraint) {
  const std::string_view score = constraint.attribute("score").value();
  if (cib::is_one_of(lower_case(constraint.attribute("with-rsc-role").value()),
                     {"unpromoted", "slave"}) &&
      !score.starts_with('-')) {
    found.push_back(
        formatted("constraint '{}' colocates a resource with the unpromoted role, so the roles can "
                  "move without end. "
                  "Use a negative colocation with the promoted role instead",
                  id_of(constraint)));
  }
}

/// A move of the predecessor restarts the instances. That changes their promotion scores, which can
/// move it again.
void check_order(Strings& found, const cib::Settings& settings, const pugi::xml_node& constraint) {
  const std::string_view action =
      constraint.attribute("then-action")
          .as_string(constraint.attribute("first-action").as_string("start"));
  const bool is_mandatory =
      constraint.attribute("kind").as_string("Mandatory") == std::string_view("Mandatory") &&
      constraint.attribute("score").value() != std::string_view("0");
  const pugi::xml_node first =
      find_resource(settings.document(), constraint.attribute("first").value());
  const auto may_move = [&](const pugi::xml_node& each) {
    const std::string stickiness = cib::value_in(settings.meta(each), "resource-stickiness");
    return stickiness.empty() || stickiness == "0" || stickiness.starts_with('-');
  };
  if (action == "start" && is_mandatory &&
      cib::is_one_of(outermost(first).name(), {"primitive", "group"}) &&
      std::ranges::all_of(primitives_of(first), may_move)) {
    found.push_back(
        formatted("resource '{0}' has no stickiness and starts before promotable clone '{1}', so "
                  "both can restart without end. "
                  "Give it stickiness, as in: mainstay resource meta {0} resource-stickiness=100",
                  id_of(first), constraint.attribute("then").value()));
  }
}

}  // namespace

Strings promotion_hazards(const cib::Document& cib) {
  const cib::Settings settings(cib);
  Strings found;
  std::set<std::string> clones;
  for (const pugi::xml_node resource : section(cib, "resources").children()) {
    if (settings.is_in_promotable_clone(resource)) {
      clones.insert(id_of(resource));
      check_migration(found, settings, resource);
    }
  }
  for (const pugi::xml_node constraint : section(cib, "constraints").children()) {
    if (clones.contains(constraint.attribute("with-rsc").value())) {
      check_colocation(found, constraint);
    } else if (clones.contains(constraint.attribute("then").value())) {
      check_order(found, settings, constraint);
    }
  }
  return found;
}

}  // namespace mainstay::cib_edit
