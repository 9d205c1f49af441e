// SPDX-License-Identifier: Apache-2.0
// See query.h.
#include "core/cib/query.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <unordered_set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/settings.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/model/erasure.h"
#include "core/model/operation_codes.h"
#include "core/model/setback.h"

namespace mainstay::cib {
namespace {

pugi::xml_node histories_of(const Document& document, const std::string& node) {
  return document.root()
      .child("status")
      .find_child_by_attribute("node_state", "uname", node.c_str())
      .child("lrm")
      .child("lrm_resources");
}

pugi::xml_node history_of(const Document& document, const std::string& node,
                          const std::string& resource) {
  return find_history(TreeAccess::of(document), node, resource);
}

bool is_failed_stop(const pugi::xml_node& operation) {
  const int status = operation.attribute("op-status").as_int();
  return operation.attribute("operation").value() == std::string_view("stop") && status >= 0 &&
         (status > 0 || operation.attribute("rc-code").as_int() != 0);
}

}  // namespace

bool is_unconfigured(const Document& document) {
  const auto sections = document.root().child("configuration").children();
  return std::all_of(sections.begin(), sections.end(), [](const pugi::xml_node& section) {
    const bool lists_nodes = section.name() == std::string_view("nodes");
    const auto children = section.children();
    return std::all_of(children.begin(), children.end(), [&](const pugi::xml_node& child) {
      return lists_nodes && !child.first_child();
    });
  });
}

bool fences_the_unknown(const Settings& settings) {
  const pugi::xml_node resources =
      settings.document().root().child("configuration").child("resources");
  return settings.cluster().fences_at_startup() &&
         resources.find_node([](const pugi::xml_node& node) {
           return node.attribute("class").value() == std::string_view("stonith");
         });
}

std::vector<std::string> without_fence_devices(const Document& document,
                                               std::vector<std::string> ids) {
  document.root()
      .child("configuration")
      .child("resources")
      .find_node([&](const pugi::xml_node& each) {
        if (value_of(each, "class") == "stonith") {
          std::erase(ids, value_of(each, "id"));
        }
        return false;
      });
  return ids;
}

bool lists_node(const Document& document, const std::string& uname) {
  const pugi::xml_node nodes = document.root().child("configuration").child("nodes");
  return static_cast<bool>(nodes.find_child_by_attribute("node", "uname", uname.c_str()));
}

std::size_t count_cluster_nodes(const Document& document) {
  const auto nodes = document.root().child("configuration").child("nodes").children("node");
  return static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), [](const auto& node) {
    return node.attribute("type").value() != std::string_view("remote");
  }));
}

bool has_resource(const Document& document, const std::string& id) {
  const std::string base = id.substr(0, id.find(':'));
  const pugi::xml_node resources = document.root().child("configuration").child("resources");
  return static_cast<bool>(resources.find_node([&](const pugi::xml_node& node) {
    return base == node.attribute("id").value() && node.name() == std::string_view("primitive");
  }));
}

std::vector<std::string> undefined_resources(const Document& document,
                                             std::vector<std::string> ids) {
  if (ids.empty()) {
    return ids;
  }
  std::unordered_set<std::string_view> defined;
  document.root()
      .child("configuration")
      .child("resources")
      .find_node([&](const pugi::xml_node& node) {
        if (node.name() == std::string_view("primitive")) {
          defined.insert(value_of(node, "id"));
        }
        return false;
      });
  std::erase_if(ids,
                [&](std::string_view id) { return defined.contains(id.substr(0, id.find(':'))); });
  return ids;
}

bool has_recurring_history(const Document& document, const std::string& node,
                           const std::string& resource, const std::string& operation,
                           Duration interval) {
  const std::string key = resource + "_" + operation + "_" + std::to_string(interval.count());
  const pugi::xml_node history = history_of(document, node, resource);
  return static_cast<bool>(history.find_child_by_attribute("lrm_rsc_op", "id", key.c_str()));
}

bool has_history(const Document& document, const std::string& node, const std::string& resource) {
  return static_cast<bool>(history_of(document, node, resource).child("lrm_rsc_op"));
}

bool is_recorded(const Document& document, const std::string& node, const std::string& resource,
                 const std::string& transition_key) {
  return !child_with(history_of(document, node, resource), "lrm_rsc_op", "transition-key",
                     transition_key)
              .empty();
}

bool awaits_release(const Document& document, const std::string& node,
                    const std::string& resource) {
  return model::erasure_named(value_of(history_of(document, node, resource), kUnprobed)) ==
         model::Erasure::release;
}

bool is_unprobed(const Document& document, const std::string& node, const std::string& resource) {
  return !history_of(document, node, resource).attribute(kUnprobed).empty();
}

bool may_hide_resources(const Document& document) {
  // That includes bans, because a resource may have started before its ban.
  const auto hides = [](const pugi::xml_node& location) {
    const std::string_view mode = value_of(location, "resource-discovery");
    return mode == "exclusive" || mode == "never";
  };
  const auto disables_discovery = [](const pugi::xml_node& pair) {
    return value_of(pair, "name") == "resource-discovery-enabled";
  };
  return !Settings(document).cluster().startup_probes ||
         document.root().child("configuration").child("nodes").find_node(disables_discovery) ||
         document.root().child("configuration").child("constraints").find_child(hides);
}

bool has_failed(const Document& document, const std::string& node, const std::string& resource) {
  const std::string key = resource + "_last_failure_0";
  const pugi::xml_node history = history_of(document, node, resource);
  return static_cast<bool>(history.find_child_by_attribute("lrm_rsc_op", "id", key.c_str()));
}

std::vector<std::string> failed_stops(const Document& document, const std::string& node) {
  std::vector<std::string> found;
  for (const pugi::xml_node history : histories_of(document, node).children("lrm_resource")) {
    const std::string resource = history.attribute("id").value();
    const std::string last = resource + "_last_0";
    if (is_failed_stop(history.find_child_by_attribute("lrm_rsc_op", "id", last.c_str()))) {
      found.push_back(resource);
    }
  }
  return found;
}

Edit history_removal(const std::string& node, const std::string& resource) {
  return {.kind = Edit::Kind::remove_all,
          .path = formatted("/cib/status/node_state[@uname='{}']//lrm_resource[@id='{}']", node,
                            resource)};
}

Edit result_removal(const std::string& node, const std::string& resource,
                    const std::string& magic) {
  Edit edit = history_removal(node, resource);
  // A client may have written an entry whose magic no path can name.
  edit.path += magic.empty() || magic.contains('\'')
                   ? formatted("/lrm_rsc_op[@id='{}_last_failure_0']", resource)
                   : formatted("/lrm_rsc_op[@transition-magic='{}']", magic);
  return edit;
}

Edit attribute_removal(const std::string& node, const std::string& name) {
  return {.kind = Edit::Kind::remove_all,
          .path = formatted("/cib/status/node_state[@uname='{}']//nvpair[@name='{}']", node, name)};
}

/// A search by ID uses an index. One by name reads the node's whole history.
static Edit pair_removal(const std::string& node, const pugi::xml_node& pair) {
  const std::string_view id = pair.attribute("id").value();
  if (id.empty() || id.contains('\'')) {
    return attribute_removal(node, pair.attribute("name").value());
  }
  return {.kind = Edit::Kind::remove_all,
          .path = formatted("/cib/status/node_state[@uname='{}']//nvpair[@id='{}']", node, id)};
}

Change failure_removal(const Document& document, const std::string& node,
                       const std::string& resource, const std::string& operation) {
  const std::string key = resource + "#" + (operation.empty() ? "" : operation + "_");
  const std::string count = fail_count_name(key);
  const std::string time = last_failure_name(key);
  Change change;
  const pugi::xml_node state = find_node_state(TreeAccess::of(document), node);
  for (const pugi::xml_node set : state.child("transient_attributes").children()) {
    for (const pugi::xml_node pair : set.children("nvpair")) {
      if (const std::string_view name = pair.attribute("name").value();
          name.starts_with(count) || name.starts_with(time)) {
        change.push_back(pair_removal(node, pair));
      }
    }
  }
  return change;
}

Duration start_duration(const Document& document, const std::string& node,
                        const std::string& resource) {
  const pugi::xml_node start = find_history(TreeAccess::of(document), node, resource)
                                   .find_child_by_attribute("operation", "start");
  return Duration{std::max(start.attribute("exec-time").as_int(), 0)};
}

Change forget_not_installed(const Document& document, const std::string& node) {
  Change change;
  const pugi::xml_node histories = histories_of(document, node);
  const auto lacked = [](const pugi::xml_node& entry) {
    return entry.attribute("op-status").as_int() == model::kOpNotInstalled ||
           entry.attribute("rc-code").as_int() == model::kOcfErrInstalled;
  };
  for (const pugi::xml_node history : histories.children("lrm_resource")) {
    const std::string id = history.attribute("id").value();
    // The DC ends an outage, because it also probes the other nodes.
    if (!history.find_child(lacked) ||
        transient_attribute(document, node, model::outage_attribute(id))) {
      continue;
    }
    change.push_back(history_removal(node, id));
    std::ranges::move(failure_removal(document, node, id), std::back_inserter(change));
  }
  return change;
}

}  // namespace mainstay::cib
