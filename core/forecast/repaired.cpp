// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/repaired.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include <pugixml.hpp>

#include "core/cib/failures.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/forecast/xml_edits.h"
#include "core/model/operation_codes.h"

namespace mainstay::forecast {
namespace {

template <class Predicate>
void remove_children_if(pugi::xml_node parent, const Predicate& is_unwanted) {
  for (pugi::xml_node each = parent.first_child(); each;) {
    const pugi::xml_node next = each.next_sibling();
    if (is_unwanted(each)) {
      parent.remove_child(each);
    }
    each = next;
  }
}

/// Removes pairs from all sets of `owner`.
template <class Predicate>
void remove_pairs_if(pugi::xml_node owner, const Predicate& is_unwanted) {
  for (const pugi::xml_node values : owner.children()) {
    remove_children_if(values, [&](const pugi::xml_node& pair) {
      return is_unwanted(std::string_view(pair.attribute("name").value()));
    });
  }
}

/// Only these attributes are known to measure a node. Another one may only mark the node on which a
/// resource runs, and would follow a failover.
std::map<std::string, int> best_measurements(const model::ClusterState& state) {
  std::set<std::string> custom;
  for (const model::Resource& resource : state.resources) {
    if (cib::is_one_of(resource.agent.type, {"ping", "pingd", "ethmonitor", "ifspeed"}) &&
        resource.parameters.common.contains("name")) {
      custom.insert(resource.parameters.common.at("name"));
    }
  }
  std::map<std::string, int> best;
  for (const model::NodeState& node : state.nodes) {
    for (const auto& [name, value] : node.attributes) {
      if (name.starts_with("master-") || name.starts_with("ethmonitor-") || name == "pingd" ||
          name == "ifspeed" || custom.contains(name)) {
        const int score = cib::parse_score(value).value_or(0);
        int& known = best.try_emplace(name, score).first->second;
        known = std::max(known, score);
      }
    }
  }
  return best;
}

bool is_failure(const pugi::xml_node& operation) {
  const int code = operation.attribute("rc-code").as_int();
  const int status = operation.attribute("op-status").as_int();
  const bool is_pending = status < 0;
  return std::string_view(operation.attribute("id").value()).ends_with("_last_failure_0") ||
         (!is_pending && (status > 0 || (code != model::kOcfOk && code != model::kOcfNotRunning &&
                                         code != model::kOcfRunningPromoted)));
}

void repair_node(pugi::xml_node status, const model::NodeState& node,
                 const std::map<std::string, int>& measurements) {
  pugi::xml_node state = status.find_child_by_attribute("node_state", "uname", node.name.c_str());
  if (!state) {
    state = status.append_child("node_state");
    set_attribute(state, "id", node.id);
    set_attribute(state, "uname", node.name);
    if (node.type == model::NodeType::remote) {
      set_attribute(state, "remote_node", "true");
    }
  }
  if (!node.online) {
    state.remove_child("lrm");
  }
  if (node.type == model::NodeType::member) {
    set_attribute(state, "in_ccm", "true");
    set_attribute(state, "crmd", "online");
    set_attribute(state, "join", "member");
    set_attribute(state, "expected", "member");
  }
  for (const pugi::xml_node history : state.child("lrm").child("lrm_resources").children()) {
    remove_children_if(history, is_failure);
  }
  const pugi::xml_node attributes = child_of(state, "transient_attributes");
  remove_pairs_if(attributes, [](std::string_view name) {
    return cib::is_failure_attribute(name) || name.starts_with("#health") || name == "shutdown" ||
           name == "terminate";
  });
  for (const auto& [name, value] : measurements) {
    set_pair(child_of(attributes, "instance_attributes"), name, std::to_string(value));
  }
}

}  // namespace

bool is_temporary_ban(std::string_view constraint) {
  return (constraint.starts_with("cli-ban-") && !constraint.ends_with(cib_edit::kMoveSuffix)) ||
         constraint.starts_with("drbd-fence-by-");
}

cib::Document repaired(const cib::Document& cib, const model::ClusterState& state) {
  cib::Document copy = cib;
  const pugi::xml_node root = copy.mutable_root();
  const pugi::xml_node configuration = root.child("configuration");
  set_attribute(root, "have-quorum", "1");
  remove_pairs_if(configuration.child("crm_config"), [](std::string_view name) {
    return name == "stonith-enabled" || name == "fencing-enabled";
  });
  const pugi::xml_node options =
      configuration.child("crm_config").append_child("cluster_property_set");
  set_pair(options, "stonith-enabled", "false");
  remove_children_if(configuration.child("constraints"), [](const pugi::xml_node& constraint) {
    return is_temporary_ban(constraint.attribute("id").value());
  });
  const std::map<std::string, int> measurements = best_measurements(state);
  for (const model::NodeState& node : state.nodes) {
    repair_node(child_of(root, "status"), node, measurements);
  }
  return copy;
}

}  // namespace mainstay::forecast
