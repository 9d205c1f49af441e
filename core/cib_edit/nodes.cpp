// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/nodes.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/offline_nodes.h"
#include "core/cib_edit/resources.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cib_edit {
namespace {

Status check_new_node(const cib::Document& cib, const std::string& name) {
  return is_node_name(cib, name) || find_by_id(cib, name)
             ? Status(fail(Errc::already_exists, "'" + name + "' already exists"))
             : Done{};
}

/// A connected node without a status would be fenced. mainstayd removes that status when the
/// connection has stopped.
Result<CibChange> and_forget(Result<CibChange> change, const cib::Document& cib,
                             const std::string& node) {
  if (const pugi::xml_node entry = find_node(cib, node); change && entry) {
    remove_element(change->edits, entry);
  }
  return change;
}

Strings unmanaged_on(const cib::Document& cib, const std::string& name, LocalTime now) {
  Strings ids;
  const auto state = scheduler::read_cluster_state(cib.root(), now);
  const int node = state ? state->find_node(name) : -1;
  if (node < 0) {
    return ids;
  }
  for (const int index : state->nodes[static_cast<std::size_t>(node)].running) {
    const model::Resource& resource = state->resources[static_cast<std::size_t>(index)];
    if (!resource.managed) {
      ids.push_back(resource.id);
    }
  }
  return ids;
}

/// "a,b c" or "a:1;b:2,3". In a map, only the names before a ':' or '=' are nodes.
std::string renamed_in_list(const std::string& list, bool is_map, const std::string& before,
                            const std::string& after) {
  std::string renamed;
  for (std::size_t begin = 0; begin < list.size();) {
    const std::size_t end = std::min(list.find_first_of(" \t,;:=", begin), list.size());
    const std::string word = list.substr(begin, end - begin);
    const std::string separator = list.substr(end, 1);
    const bool is_node = !is_map || separator == ":" || separator == "=";
    renamed += (is_node && word == before ? after : word) + separator;
    begin = end + 1;
  }
  return renamed;
}

}  // namespace

CibChange rename_node_references(const cib::Document& cib, const std::string& before,
                                 const std::string& after) {
  CibChange change;
  const auto rename = [&](const char* query, const char* attribute, bool is_map) {
    for (const pugi::xpath_node& found : cib.root().child("configuration").select_nodes(query)) {
      const std::string value = found.node().attribute(attribute).value();
      const std::string renamed = renamed_in_list(value, is_map, before, after);
      if (renamed != value) {
        change.edits.push_back({.kind = cib::Edit::Kind::set_attributes,
                                .path = path_of(found.node()),
                                .attributes = {{attribute, renamed}}});
        change.messages.push_back(
            formatted("Updated '{}': {}={}", id_of(found.node()), attribute, renamed));
      }
    }
  };
  rename("constraints/rsc_location", "node", false);
  rename(".//expression[@attribute='#uname']", "value", false);
  rename("fencing-topology/fencing-level", "target", false);
  rename(".//primitive[@class='stonith']//nvpair[@name='pcmk_host_list']", "value", false);
  rename(".//primitive[@class='stonith']//nvpair[@name='pcmk_host_map' or @name='pcmk_delay_base']",
         "value", true);
  if (change.edits.empty()) {
    change.messages.emplace_back("No CIB configuration changes needed for node rename");
  }
  for (const pugi::xpath_node& found :
       cib.root()
           .child("configuration")
           .select_nodes(
               "fencing-topology/fencing-level[@target-pattern] | acls//acl_permission[@xpath]")) {
    change.warnings.push_back(
        formatted("'{}' has a pattern that may match the old name. Check it", id_of(found.node())));
  }
  return change;
}

CibChange forget_node(const cib::Document& cib, const std::string& name) {
  CibChange change;
  const pugi::xml_node node = find_node(cib, name);
  if (node == nullptr) {
    return change;
  }
  if (const Strings active = active_while_offline(cib, name); !active.empty()) {
    change.warnings.push_back(offline_active_text(name, active) +
                              ". The cluster may now start a second instance");
  }
  remove_element(change.edits, node);
  change.edits.push_back({.kind = cib::Edit::Kind::remove_all,
                          .path = "/cib/status/node_state[@id='" + id_of(node) + "']"});
  return change;
}

Status check_node_removal(const cib::Document& cib, const std::string& name, LocalTime now) {
  if (const Strings active = active_while_offline(cib, name); !active.empty()) {
    return fail(Errc::conflict,
                formatted("cannot remove the node: {}. {}. Use --force to override",
                          offline_active_text(name, active), offline_active_remedy(name)));
  }
  if (const Strings unmanaged = unmanaged_on(cib, name, now); !unmanaged.empty()) {
    return fail(Errc::conflict,
                formatted("cannot remove the node: the cluster would not stop {} on {}, because of "
                          "maintenance mode or is-managed=false. End maintenance mode or manage "
                          "the resources first, or use --force to override",
                          quoted_list(unmanaged), name));
  }
  return Done{};
}

Result<Strings> remote_node_as_resource(const cib::Document& cib, const Strings& args,
                                        const std::string& default_address) {
  if (args.empty()) {
    return usage_error("'cluster node add-remote' requires a node name");
  }
  if (const Status free = check_new_node(cib, args[0]); !free) {
    return free.error();
  }
  const bool has_address =
      args.size() > 1 && !args[1].contains('=') && !cib::is_one_of(args[1], {"op", "meta"});
  Strings resource = {args[0], "ocf:pacemaker:remote",
                      "server=" + (has_address ? args[1] : default_address)};
  resource.insert(resource.end(), args.begin() + (has_address ? 2 : 1), args.end());
  return resource;
}

Result<CibChange> add_guest_node(const cib::Document& cib, const Strings& args,
                                 const std::string& default_address) {
  auto meta = args.size() < 2
                  ? usage_error("'cluster node add-guest' requires a node name and a resource ID")
                  : parse_options({args.begin() + 2, args.end()});
  if (const Status free = meta ? check_new_node(cib, args[0]) : meta.error(); !free) {
    return free.error();
  }
  const pugi::xml_node resource = find_resource(cib, args[1]);
  if (resource.name() != std::string_view("primitive")) {
    return no_such_resource(args[1]);
  }
  if (!cib::guest_option(resource, "remote-node").empty()) {
    return fail(Errc::conflict, "the resource '" + args[1] + "' is already a guest node");
  }
  for (const auto& [name, value] : *meta) {
    if (!cib::is_one_of(name, {"remote-addr", "remote-connect-timeout", "remote-port"})) {
      return fail(Errc::invalid_input, "invalid guest option '" + name +
                                           "', allowed options are: 'remote-addr', "
                                           "'remote-connect-timeout', 'remote-port'");
    }
  }
  meta->emplace("remote-addr", default_address);
  meta->emplace("remote-node", args[0]);
  return set_meta(cib, {args[1]}, *meta);
}

Result<CibChange> remove_remote_node(const cib::Document& cib, const RemoteNode& node) {
  const Options none = {{"remote-node", ""},
                        {"remote-addr", ""},
                        {"remote-port", ""},
                        {"remote-connect-timeout", ""}};
  return and_forget(node.is_guest() ? set_meta(cib, {node.resource}, none)
                                    : delete_resources(cib, {node.resource}),
                    cib, node.name);
}

}  // namespace mainstay::cib_edit
