// SPDX-License-Identifier: Apache-2.0
#include "core/cib/remote_rights.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/evidence.h"
#include "core/cib/failures.h"
#include "core/cib/options.h"
#include "core/cib/query.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/tree.h"
#include "core/cib/value_kind.h"

namespace mainstay::cib {
namespace {

constexpr std::string_view kScorePrefix = "master-";

std::set<std::string, std::less<>> primitives_active_on(const Document& document,
                                                        const std::string& node) {
  std::set<std::string, std::less<>> resources;
  for (const ActiveResource& each : active_resources(document, node)) {
    resources.insert(each.resource.substr(0, each.resource.find(':')));
  }
  return resources;
}

class RemoteRights {
 public:
  using Mark = std::function<void(pugi::xml_node, bool)>;

  RemoteRights(const Document& present, const std::string& node, const Mark& mark)
      : present_(present),
        node_(node),
        mark_(mark),
        resources_(primitives_active_on(present, node)),
        has_peers_(runs_an_instance()) {}

  void mark_all(const pugi::xml_node& cib) const {
    const pugi::xml_node configuration = cib.child("configuration");
    mark_pairs(configuration.child("crm_config"), "cluster_property_set", is_property_of_agent);
    for (const pugi::xml_node entry : configuration.child("nodes").children("node")) {
      mark_entry(entry);
    }
    configuration.child("resources").find_node([this](pugi::xml_node resource) {
      if (resources_.contains(value_of(resource, "id"))) {
        mark_pairs(resource, "utilization", [](std::string_view) { return true; });
      }
      return false;
    });
    for (const pugi::xml_node state : cib.child("status").children("node_state")) {
      if (value_of(state, "uname") == node_) {
        mark_(state.child("transient_attributes"), true);
      } else {
        mark_attributes(state.child("transient_attributes"), has_peers_);
      }
    }
  }

 private:
  /// Older schemas have options with underscores, and defaults for resources among the options.
  static bool is_property_of_agent(std::string_view name) {
    std::string option(name);
    std::ranges::replace(option, '_', '-');
    return find_option(OptionOwner::cluster, option) == nullptr && !option.contains("default");
  }

  /// Replicated databases set the states and the promotion scores of their peers.
  bool is_attribute_of_agent(std::string_view name) const {
    if (name.starts_with(kScorePrefix)) {
      name.remove_prefix(kScorePrefix.size());
      return resources_.contains(name.substr(0, name.find(':')));
    }
    return !name.starts_with('#') && !name.starts_with("mainstay-") &&
           !is_failure_attribute(name) && find_option(OptionOwner::node, name) == nullptr &&
           !is_one_of(name, {"shutdown", "terminate", "resource-discovery-enabled"});
  }

  template <class Predicate>
  void mark_pairs(const pugi::xml_node& owner, const char* set_tag, Predicate is_writable) const {
    for (const pugi::xml_node set : owner.children(set_tag)) {
      for (const pugi::xml_node pair : set.children("nvpair")) {
        mark_(pair, !pair.attribute("id-ref") && is_writable(value_of(pair, "name")));
      }
    }
  }

  void mark_attributes(const pugi::xml_node& owner, bool is_open) const {
    mark_pairs(owner, "instance_attributes",
               [&](std::string_view name) { return is_open && is_attribute_of_agent(name); });
  }

  /// A remote node gets its entry with its first permanent attribute.
  void mark_entry(const pugi::xml_node& entry) const {
    const std::string name(value_of(entry, "uname"));
    if (value_of(entry, "type") == "remote" && value_of(entry, "id") == name &&
        !lists_node(present_, name) && is_remote_node(name) && (has_peers_ || name == node_)) {
      mark_(entry, true);
      for (const pugi::xml_node set : entry.children()) {
        mark_(set, false);
      }
    }
    mark_attributes(entry, has_peers_ || name == node_);
    mark_pairs(entry, "utilization", [&](std::string_view) { return name == node_; });
  }

  /// Of a clone or a bundle. The agent of a replica may also use the attributes of its host.
  bool runs_an_instance() const {
    const RemoteDefinitions remotes = remote_definitions(present_);
    const RemoteDefinition* const own = find_definition(remotes, node_);
    const auto has_active_part = [this](const pugi::xml_node& parent) {
      return is_one_of(parent.name(), {"clone", "master"}) &&
             parent.find_node(
                 [this](pugi::xml_node each) { return resources_.contains(value_of(each, "id")); });
    };
    return (own != nullptr && own->kind == RemoteDefinition::Kind::bundle) ||
           present_.root().child("configuration").child("resources").find_child(has_active_part);
  }

  bool is_remote_node(const std::string& name) const {
    return find_definition(remote_definitions(present_), name) != nullptr;
  }

  const Document& present_;
  const std::string& node_;
  const Mark& mark_;
  std::set<std::string, std::less<>> resources_;  ///< that may be active on the node
  bool has_peers_;
};

}  // namespace

void mark_writable_by_remote(const Document& present, const pugi::xml_node& cib,
                             const std::string& node,
                             const std::function<void(pugi::xml_node, bool is_writable)>& mark) {
  RemoteRights(present, node, mark).mark_all(cib);
}

bool tests_masked_values(const Change& change) {
  return std::ranges::any_of(change, [](const Edit& edit) {
    return edit.path.contains("[@value=") || edit.path.contains("[@options=") ||
           edit.path.contains("[@run-command=");
  });
}

}  // namespace mainstay::cib
