// SPDX-License-Identifier: Apache-2.0
// See offline_nodes.h.
#include "core/cib/offline_nodes.h"

#include <algorithm>
#include <map>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/history.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {
namespace {

auto lrm_resources_of(const pugi::xml_node& state) {
  return state.child("lrm").child("lrm_resources").children("lrm_resource");
}

pugi::xml_node history_in(const pugi::xml_node& state, const std::string& resource) {
  return child_with(state.child("lrm").child("lrm_resources"), "lrm_resource", "id", resource);
}

bool may_be_active(const pugi::xml_node& history) {
  const std::string id = std::string(value_of(history, "id")) + "_last_0";
  const pugi::xml_node last = child_with(history, "lrm_rsc_op", "id", id);
  const std::string_view operation = value_of(last, "operation");
  const int rc = last.attribute("rc-code").as_int();
  const bool stopped = operation == "stop" && rc == model::kOcfOk &&
                       last.attribute("op-status").as_int() == model::kOpDone;
  const bool not_found =
      operation == "monitor" && (rc == model::kOcfNotRunning || rc == model::kOcfErrInstalled);
  return (last && !stopped && !not_found) || history.attribute(kArrivingFrom);
}

}  // namespace

std::set<std::uint32_t> cleanly_down_nodes(const Document& document) {
  std::set<std::uint32_t> ids;
  for (const pugi::xml_node& state : document.root().child("status").children("node_state")) {
    if (value_of(state, "expected") == std::string_view("down")) {
      ids.insert(state.attribute("id").as_uint());
    }
  }
  return ids;
}

bool may_run_resources(const Document& document, const std::string& node) {
  const auto histories =
      lrm_resources_of(child_with(document.root().child("status"), "node_state", "uname", node));
  return std::any_of(histories.begin(), histories.end(), may_be_active);
}

bool may_run_resource(const Document& document, const std::string& node,
                      const std::string& resource) {
  return may_be_active(history_in(find_node_state(TreeAccess::of(document), node), resource));
}

std::string node_that_may_run(const Document& document, const std::string& resource) {
  const pugi::xml_node found = document.root().child("status").find_child(
      [&](const pugi::xml_node& state) { return may_be_active(history_in(state, resource)); });
  return std::string(value_of(found, "uname"));
}

void forget_migration_targets(Document& document, const std::string& source) {
  Document::Tree& tree = TreeAccess::of(document);
  for (const pugi::xml_node& history : lrm_resources_of(find_node_state(tree, source))) {
    const std::string resource(value_of(history, "id"));
    const pugi::xml_node last = child_with(history, "lrm_rsc_op", "id", resource + "_last_0");
    const std::string target(value_of(last, "migrate_target"));
    if (target.empty() || target == source) {
      continue;
    }
    const pugi::xml_node resources =
        find_node_state(tree, target).child("lrm").child("lrm_resources");
    if (!may_be_active(child_with(resources, "lrm_resource", "id", resource))) {
      forget_resource(document, target, resource);
    }
  }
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
}

std::vector<SavedHistory> active_histories(const Document& document,
                                           const std::set<std::string>& online) {
  std::vector<SavedHistory> saved;
  for (const pugi::xml_node& state : document.root().child("status").children("node_state")) {
    const std::string node(value_of(state, "uname"));
    if (online.contains(node)) {
      continue;
    }
    for (const pugi::xml_node& history : lrm_resources_of(state)) {
      if (may_be_active(history)) {
        std::ostringstream xml;
        history.print(xml, "", pugi::format_raw);
        saved.push_back({node, std::string(value_of(history, "id")), xml.str()});
      }
    }
  }
  return saved;
}

void restore_histories(Document& document, const std::vector<SavedHistory>& histories) {
  Document::Tree& tree = TreeAccess::of(document);
  std::map<std::string, ResourceHistory> present;  // by node
  for (const SavedHistory& saved : histories) {
    const pugi::xml_node state = find_node_state(tree, saved.node);
    if (!state) {
      continue;
    }
    const pugi::xml_node lrm = child_or_new(state, "lrm");
    set_attribute(lrm, "id", std::string(value_of(state, "id")));
    pugi::xml_node resources = child_or_new(lrm, "lrm_resources");
    ResourceHistory& index = present[saved.node];
    if (index.empty()) {
      for (const pugi::xml_node& history : lrm_resources_of(state)) {
        index.emplace(value_of(history, "id"), history);
      }
    }
    pugi::xml_node& history = index[saved.resource];
    pugi::xml_document copy;
    if (!may_be_active(history) && copy.load_string(saved.xml.c_str())) {
      resources.remove_child(history);
      history = resources.append_copy(copy.first_child());
      tree.forget_indexes();
    }
  }
}

}  // namespace mainstay::cib
