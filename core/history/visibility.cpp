// SPDX-License-Identifier: Apache-2.0
#include "core/history/visibility.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/history/journal.h"

namespace mainstay::history {

Visibility::Visibility(const cib::Document& readable) {
  collect(readable.root().child("status"));
  collect(readable.root().child("configuration").child("resources"));
}

/// An element that is only the ancestor of a readable one has no attribute but its ID.
void Visibility::collect(const pugi::xml_node& element) {
  const std::string_view tag = element.name();
  const std::string id = element.attribute("id").value();
  if (tag == "lrm_resource" && element.child("lrm_rsc_op")) {
    with_status_.insert(id.substr(0, id.find(':')));
  } else if (tag == "node_state" && element.attribute("uname")) {
    nodes_.insert(element.attribute("uname").value());
  } else if (tag == "primitive" && element.first_attribute() != element.last_attribute() &&
             with_status_.contains(id)) {
    services_.insert(id);
    for (pugi::xml_node outer = element.parent(); outer.attribute("id"); outer = outer.parent()) {
      services_.insert(outer.attribute("id").value());
    }
  }
  for (const pugi::xml_node& child : element.children()) {
    collect(child);
  }
}

std::string Visibility::shown_node(const std::string& node) const {
  return node.empty() || nodes_.contains(node) ? node : "(hidden)";
}

void Visibility::restrict(std::vector<Fact>& facts) const {
  std::erase_if(facts, [this](const Fact& fact) {
    return fact.is_about_node() && !nodes_.contains(fact.subject);
  });
  for (Fact& fact : facts) {
    fact.is_hidden = fact.is_about_service() &&
                     !services_.contains(fact.subject.substr(0, fact.subject.find(':')));
    fact.detail.clear();
    fact.top = services_.contains(fact.top) ? fact.top : "";
    fact.node = fact.is_hidden && fact.kind != Kind::stranded ? "" : shown_node(fact.node);
    fact.host = shown_node(fact.host);
    Strings nodes = report::comma_list(fact.on);
    for (std::string& node : nodes) {
      node = shown_node(node);
    }
    fact.on = join(nodes, ",");
  }
}

}  // namespace mainstay::history
