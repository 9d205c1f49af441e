// SPDX-License-Identifier: Apache-2.0
#include "core/cib/remote_nodes.h"

#include "core/base/format.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/previous_settings.h"
#include "core/cib/status.h"

namespace mainstay::cib {
namespace {

RemoteDefinition definition_from(const pugi::xml_node& resource, RemoteDefinition::Kind kind) {
  RemoteDefinition definition{.kind = kind,
                              .resource = std::string(value_of(resource, "id")),
                              .is_cloned = resource.parent().name() == std::string_view("clone")};
  for (const pugi::xml_node& set : resource.children()) {
    for (const pugi::xml_node& pair : set.children("nvpair")) {
      definition.settings += formatted("{}={}\n", value_of(pair, "name"), value_of(pair, "value"));
    }
  }
  definition.was_managed = previous::is_managed_remote(resource);
  return definition;
}

void add_definition(const pugi::xml_node& resource, RemoteDefinitions& all) {
  using Kind = RemoteDefinition::Kind;
  if (resource.name() == std::string_view("bundle") && resource.child("primitive")) {
    all.emplace(value_of(resource, "id"), definition_from(resource, Kind::bundle));
  } else if (value_of(resource, "type") == "remote" &&
             value_of(resource, "provider") == "pacemaker") {
    all.emplace(value_of(resource, "id"), definition_from(resource, Kind::remote));
  } else if (const std::string_view guest = guest_option(resource, "remote-node"); !guest.empty()) {
    all.emplace(guest, definition_from(resource, Kind::guest));
  }
}

}  // namespace

RemoteDefinitions remote_definitions(const Document& document) {
  RemoteDefinitions all;
  for (const pugi::xml_node& resource : document.root().child("configuration").child("resources")) {
    add_definition(resource, all);
    for (const pugi::xml_node& member : resource.children("primitive")) {
      add_definition(member, all);
    }
  }
  return all;
}

const RemoteDefinition* find_definition(const RemoteDefinitions& all, const std::string& node) {
  if (const auto own = all.find(node); own != all.end()) {
    return own->second.kind == RemoteDefinition::Kind::bundle ? nullptr : &own->second;
  }
  const std::size_t dash = node.find_last_not_of("0123456789");
  const bool is_numbered = dash != std::string::npos && node[dash] == '-' && dash + 1 < node.size();
  const auto bundle = is_numbered ? all.find(node.substr(0, dash)) : all.end();
  return bundle != all.end() && bundle->second.kind == RemoteDefinition::Kind::bundle
             ? &bundle->second
             : nullptr;
}

/// BUNDLE-ENGINE-NUMBER is the container of the replica BUNDLE-NUMBER.
std::string replica_in(const RemoteDefinitions& all, std::string container) {
  for (const std::string_view engine : {"-docker-", "-podman-", "-rkt-"}) {
    if (const std::size_t at = container.rfind(engine); at != std::string::npos) {
      container.replace(at, engine.size(), "-");
      const RemoteDefinition* found = find_definition(all, container);
      return found != nullptr && found->kind == RemoteDefinition::Kind::bundle ? container : "";
    }
  }
  return {};
}

std::string container_of(const RemoteDefinitions& all, const std::string& node) {
  const auto found = all.find(node);
  return found != all.end() && found->second.kind == RemoteDefinition::Kind::guest
             ? found->second.resource
             : "";
}

void update_remote_state(Document& document, const std::string& node, std::string_view mark,
                         bool was_fenced) {
  pugi::xml_node state = node_state(TreeAccess::of(document), node);
  set_attribute(state, "remote_node", "true");
  set_attribute(state, "crm-debug-origin", kDebugOrigin);
  set_attribute(state, "node_fenced", was_fenced ? "1" : "0");
  state.remove_attribute(kAbsent);
  if (mark.empty()) {
    state.remove_attribute(kRemoteMark);
  } else {
    set_attribute(state, kRemoteMark, std::string(mark));
  }
  document.count_status_update();
}

void mark_remote_unseen(Document& document, const std::string& node) {
  set_attribute(node_state(TreeAccess::of(document), node), kRemoteUnseen, "true");
}

bool is_remote_unseen(const Document& document, const std::string& node) {
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  return !state || state.attribute(kRemoteUnseen);
}

void remove_node_state(Document& document, const std::string& node) {
  Document::Tree& tree = TreeAccess::of(document);
  tree.status().remove_child(find_node_state(tree, node));
  tree.forget_indexes();
  document.count_status_update();
}

RecordedOperations recorded_operations(const Document& document, const std::string& node) {
  RecordedOperations found;
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  for (const pugi::xml_node& history : state.child("lrm").child("lrm_resources")) {
    for (const pugi::xml_node& entry : history.children("lrm_rsc_op")) {
      if (value_of(entry, "id").ends_with("_last_failure_0")) {
        found.failed.emplace_back(value_of(history, "id"));
      } else if (value_of(entry, "interval") != "0") {
        found.recurring.emplace_back(value_of(entry, "id"));
      }
    }
  }
  return found;
}

}  // namespace mainstay::cib
