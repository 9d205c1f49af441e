// SPDX-License-Identifier: Apache-2.0
// Pacemaker 3 drops from an older configuration what it no longer manages: agents of the classes
// nagios and upstart, rkt's containers, and all that speaks of them. What of it ran is then there
// without being configured. Its change log, 3.0.0.
#include "core/scheduler/read/upgrade.h"

#include <strings.h>

#include <algorithm>
#include <set>

#include "core/cib/older_names.h"
#include "core/scheduler/read/xml.h"

namespace mainstay::scheduler {
namespace {

using Ids = std::set<std::string, std::less<>>;

bool has_dropped_class(pugi::xml_node xml) {
  const char* agent_class = xml.attribute("class").value();
  return ::strcasecmp(agent_class, "nagios") == 0 || ::strcasecmp(agent_class, "upstart") == 0;
}

bool holds_resources(pugi::xml_node xml) {
  const std::string_view tag = xml.name();
  return tag == "group" || tag == "clone" || tag == "master";
}

bool has_dropped(pugi::xml_node holder) {
  const auto all = holder.children();
  return std::any_of(all.begin(), all.end(), [](pugi::xml_node xml) {
    return has_dropped_class(xml) || xml.child("rkt") || (holds_resources(xml) && has_dropped(xml));
  });
}

/// Takes out of a group, a clone or all resources what is dropped, and notes its names.
void drop_resources(pugi::xml_node holder, Ids& dropped) {
  std::vector<pugi::xml_node> gone;
  for (const pugi::xml_node xml : holder.children()) {
    const std::size_t before = dropped.size();
    if (holds_resources(xml)) {
      drop_resources(xml, dropped);
    }
    const bool emptied = dropped.size() > before && !xml.child("primitive") && !xml.child("group");
    if (has_dropped_class(xml) || dropped.contains(attr_view(xml, "template")) || emptied ||
        xml.child("rkt")) {
      gone.push_back(xml);
      dropped.insert(attr(xml, "id"));
    }
  }
  for (const pugi::xml_node xml : gone) {
    holder.remove_child(xml);
  }
}

/// Whether a constraint is left with nothing to say, once its sets are without what was dropped.
bool loses_its_sense(pugi::xml_node constraint, const Ids& dropped) {
  for (const char* name : {"rsc", "with-rsc", "first", "then"}) {
    if (dropped.contains(attr_view(constraint, name))) {
      return true;
    }
  }
  const bool had_sets = constraint.child("resource_set");
  for (pugi::xml_node set = constraint.child("resource_set"); set;) {
    for (const std::string& id : dropped) {
      set.remove_child(set.find_child_by_attribute("resource_ref", "id", id.c_str()));
    }
    const pugi::xml_node next = set.next_sibling("resource_set");
    if (!set.child("resource_ref")) {
      constraint.remove_child(set);
    }
    set = next;
  }
  return had_sets && !constraint.child("resource_set");
}

void drop_unsupported(pugi::xml_node configuration) {
  Ids dropped;
  drop_resources(configuration.child("resources"), dropped);
  pugi::xml_node constraints = configuration.child("constraints");
  for (pugi::xml_node constraint = constraints.first_child(); constraint;) {
    const pugi::xml_node next = constraint.next_sibling();
    if (loses_its_sense(constraint, dropped)) {
      constraints.remove_child(constraint);
    }
    constraint = next;
  }
}

}  // namespace

pugi::xml_node upgraded_configuration(pugi::xml_node cib, pugi::xml_document& into) {
  const pugi::xml_node written = cib.child("configuration");
  const bool older = cib::has_older_names(cib);
  if (!older && !has_dropped(written.child("resources"))) {
    return written;
  }
  const pugi::xml_node copy = into.append_copy(written);
  if (older) {
    cib::translate_older_names(copy);
  }
  drop_unsupported(copy);
  return copy;
}

}  // namespace mainstay::scheduler
