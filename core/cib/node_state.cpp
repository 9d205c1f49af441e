// SPDX-License-Identifier: Apache-2.0
#include "core/cib/node_state.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/cib/remote_nodes.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

bool is_present(const pugi::xml_attribute& flag) {
  const std::string_view text = flag.value();
  return text == "online" || parse_boolean(text).value_or(flag.as_llong() > 0);
}

}  // namespace

Membership membership_of(const pugi::xml_node& node_state) {
  const pugi::xml_attribute in_ring = node_state.attribute("in_ccm");
  return {.is_recorded = !value_of(node_state, "in_ccm").empty(),
          .is_in_ring = is_present(in_ring),
          .has_daemon = is_present(node_state.attribute("crmd")),
          .in_ring_since = in_ring.as_llong() > 1 ? in_ring.as_llong()
                                                  : node_state.attribute(kPendingSince).as_llong(),
          .join = std::string(value_of(node_state, "join")),
          .expected = node_state.attribute("expected").as_string("down")};
}

bool is_offline(const pugi::xml_node& node_state) {
  const auto has_left = [&](const char* name) {
    return node_state.attribute(name) && !is_present(node_state.attribute(name));
  };
  const std::string_view remote = value_of(node_state, kRemoteMark);
  return has_left("in_ccm") || has_left("crmd") || remote == kRemoteLost || remote == kRemoteDown ||
         node_state.attribute(kAbsent);
}

std::set<std::uint32_t> cleanly_down_nodes(const Document& document) {
  std::set<std::uint32_t> ids;
  for (const pugi::xml_node& state : document.root().child("status").children("node_state")) {
    if (value_of(state, "expected") == std::string_view("down")) {
      ids.insert(state.attribute("id").as_uint());
    }
  }
  return ids;
}

void write_as_lost(pugi::xml_node node_state) {
  set_attribute(node_state, "in_ccm", "false");
  set_attribute(node_state, "crmd", "offline");
  set_attribute(node_state, "join", "down");
}

void write_as_down(pugi::xml_node node_state) {
  write_as_lost(node_state);
  set_attribute(node_state, "expected", "down");
  node_state.remove_children();
}

void set_absent(Document& document, const std::string& node, bool is_absent) {
  pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  if (is_absent) {
    set_attribute(state, kAbsent, "true");
  } else {
    state.remove_attribute(kAbsent);
  }
  document.count_status_update();
}

std::set<std::string> absent_nodes(const Document& document) {
  std::set<std::string> names;
  for_each_node_state(TreeAccess::outline_of(document), "", [&](const pugi::xml_node& state) {
    if (state.attribute(kAbsent)) {
      names.emplace(value_of(state, "uname"));
    }
  });
  return names;
}

bool is_absent(const Document& document, const std::string& node) {
  return !find_node_state(TreeAccess::outline_of(document), node).attribute(kAbsent).empty();
}

void forget_other_nodes(Document& document, const std::string& node) {
  Document::Tree& tree = TreeAccess::of(document);
  const pugi::xml_node own = find_node_state(tree, node);
  pugi::xml_node status = own.parent();
  pugi::xml_node next;
  for (pugi::xml_node state = status.child("node_state"); state; state = next) {
    next = state.next_sibling("node_state");
    if (state != own && !state.attribute("remote_node")) {
      status.remove_child(state);
    }
  }
  tree.forget_indexes();
  tree.forget_indexes();
}

}  // namespace mainstay::cib
