// SPDX-License-Identifier: Apache-2.0
#include "core/cib/evidence.h"

#include <algorithm>
#include <map>
#include <sstream>
#include <string_view>

#include <pugixml.hpp>

#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/cib/status.h"
#include "core/cib/tree.h"
#include "core/cib/unfinished.h"
#include "core/cib/value_kind.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib {
namespace {

auto lrm_resources_of(const pugi::xml_node& state) {
  return state.child("lrm").child("lrm_resources").children("lrm_resource");
}

pugi::xml_node history_in(const pugi::xml_node& state, const std::string& resource) {
  return child_with(state.child("lrm").child("lrm_resources"), "lrm_resource", "id", resource);
}

bool proves_stopped(const pugi::xml_node& entry) {
  const std::string_view operation = value_of(entry, "operation");
  const int rc = entry.attribute("rc-code").as_int(model::kOcfUnknown);
  if (operation == "stop") {
    return rc == model::kOcfOk && entry.attribute("op-status").as_int() == model::kOpDone;
  }
  if (operation != "monitor") {
    return false;
  }
  if (entry.attribute("interval").as_llong() == 0) {
    return rc == model::kOcfNotRunning || rc == model::kOcfErrInstalled;
  }
  // Only a monitor of the role Stopped expects this result. For any other it is a failure.
  return rc == model::kOcfNotRunning &&
         expected_rc(std::string(value_of(entry, "transition-key"))) == rc;
}

/// The operation with the highest call ID, or a pending one that may change the resource's state.
pugi::xml_node latest_operation_of(const pugi::xml_node& history) {
  pugi::xml_node latest;
  for (const pugi::xml_node entry : history.children("lrm_rsc_op")) {
    if (entry.attribute("op-status").as_int() == model::kOpPending) {
      if (value_of(entry, "operation") != "monitor") {
        return entry;
      }
    } else if (!latest ||
               entry.attribute("call-id").as_llong() > latest.attribute("call-id").as_llong()) {
      latest = entry;
    }
  }
  return latest;
}

bool shows_promoted(const pugi::xml_node& entry) {
  const int rc = entry.attribute("rc-code").as_int();
  return rc == model::kOcfRunningPromoted || rc == model::kOcfFailedPromoted ||
         rc == model::kOcfDegradedPromoted;
}

bool is_stuck_unpromoted(const pugi::xml_node& history) {
  const pugi::xml_node last = last_action_of(history);
  return value_of(last, "operation") == "stop" &&
         last.attribute("op-status").as_int() != model::kOpPending &&
         !history.attribute(kMayBePromoted) && !history.find_child(shows_promoted);
}

/// A monitor or a reload that fails or is pending leaves the role as it was. Both are then recorded
/// as monitors, and the mark was set before one replaced the entry of a promotion.
bool may_be_promoted(const pugi::xml_node& history) {
  if (history.attribute(kMayBePromoted) || shows_promoted(latest_operation_of(history))) {
    return true;
  }
  const pugi::xml_node last = last_action_of(history);
  const std::string_view operation = value_of(last, "operation");
  const int rc = last.attribute("rc-code").as_int(model::kOcfUnknown);
  const bool has_succeeded = rc == model::kOcfOk || rc == model::kOcfDegraded;
  return !history.attribute(kUnprobed) && operation != "monitor" &&
         (operation == "promote" || (operation != "start" && !has_succeeded));
}

ActiveResource active_resource(std::string_view node, const pugi::xml_node& history) {
  return {.node = std::string(node),
          .resource = std::string(value_of(history, "id")),
          .agent = {.standard = std::string(value_of(history, "class")),
                    .provider = std::string(value_of(history, "provider")),
                    .type = std::string(value_of(history, "type"))},
          .is_unprobed = !history.attribute(kUnprobed).empty(),
          .may_be_promoted = may_be_promoted(history),
          .is_stuck_unpromoted = is_stuck_unpromoted(history)};
}

bool is_connection(const pugi::xml_node& history) {
  return value_of(history, "type") == "remote" && value_of(history, "provider") == "pacemaker";
}

}  // namespace

bool may_be_active(const pugi::xml_node& history) {
  const auto leaves_doubt = [](const pugi::xml_node& entry) {
    return entry && !proves_stopped(entry);
  };
  return history.attribute(kArrivingFrom) || history.attribute(kUnprobed) ||
         leaves_doubt(last_action_of(history)) || leaves_doubt(latest_operation_of(history));
}

bool is_found_stopped(const Document& document, const std::string& node,
                      const std::string& resource) {
  const pugi::xml_node history = find_history(TreeAccess::of(document), node, resource);
  const pugi::xml_node failure =
      child_with(history, "lrm_rsc_op", "id", resource + "_last_failure_0");
  return failure.attribute("interval").as_llong() > 0 &&
         failure.attribute("rc-code").as_int() == model::kOcfNotRunning &&
         !history.find_child([&](const pugi::xml_node& entry) {
           return entry.attribute("call-id").as_llong() > failure.attribute("call-id").as_llong();
         });
}

bool may_run_resource(const Document& document, const std::string& node,
                      const std::string& resource) {
  return may_be_active(find_history(TreeAccess::of(document), node, resource));
}

bool may_run_resources(const Document& document, const std::string& node) {
  const auto histories = lrm_resources_of(find_node_state(TreeAccess::of(document), node));
  return std::any_of(histories.begin(), histories.end(), may_be_active);
}

std::string node_that_may_run(const Document& document, const std::string& resource) {
  const pugi::xml_node found = document.root().child("status").find_child(
      [&](const pugi::xml_node& state) { return may_be_active(history_in(state, resource)); });
  return std::string(value_of(found, "uname"));
}

std::vector<ActiveResource> active_resources(const Document& document, const std::string& node) {
  std::vector<ActiveResource> active;
  for_each_node_state(TreeAccess::of(document), node, [&](const pugi::xml_node& state) {
    for (const pugi::xml_node& history : lrm_resources_of(state)) {
      if (!is_connection(history) && may_be_active(history)) {
        active.push_back(active_resource(value_of(state, "uname"), history));
      }
    }
  });
  return active;
}

std::vector<ActiveResource> active_resources(const Document& document, const std::string& node,
                                             const std::string& resource) {
  const pugi::xml_node history = find_history(TreeAccess::of(document), node, resource);
  if (is_connection(history) || !may_be_active(history)) {
    return {};
  }
  return {active_resource(node, history)};
}

void mark_unprobed(Document& document, const std::vector<ActiveResource>& resources,
                   model::Erasure erasure) {
  Document::Tree& tree = TreeAccess::of(document);
  for (const ActiveResource& each : resources) {
    if (!tree.histories.contains(each.node) && !find_node_state(tree, each.node)) {
      continue;
    }
    const pugi::xml_node history = resource_history(tree, each.node, each.resource);
    if (last_action_of(history)) {
      continue;
    }
    if (!each.agent.type.empty()) {
      write_agent(history, each.agent);
    }
    if (each.may_be_promoted && !history.attribute(kUnprobed)) {
      set_attribute(history, kMayBePromoted, "true");
    }
    set_attribute(history, kUnprobed, model::name_of(erasure));
    document.count_status_update();
  }
}

void mark_refreshed(Document& document, const Settings& settings,
                    const std::vector<ActiveResource>& resources) {
  if (resources.empty()) {
    return;
  }
  std::vector<std::string> ids;
  std::map<std::string, bool> in_maintenance;  // by node
  for (const ActiveResource& each : resources) {
    ids.push_back(each.resource);
    if (!in_maintenance.contains(each.node)) {
      in_maintenance[each.node] = settings.is_in_maintenance(each.node);
    }
  }
  ids = undefined_resources(document, std::move(ids));
  const std::set<std::string> deleted(ids.begin(), ids.end());
  const std::set<std::string>& unmanaged = settings.unmanaged_resources();
  const bool stops_deleted = settings.cluster().stop_removed_resources;
  for (const ActiveResource& each : resources) {
    model::Erasure erasure = model::Erasure::refresh;
    if (deleted.contains(each.resource)) {
      erasure = in_maintenance[each.node] || !stops_deleted ? model::Erasure::release : erasure;
    } else if (in_maintenance[each.node] ||
               unmanaged.contains(each.resource.substr(0, each.resource.find(':')))) {
      erasure = model::Erasure::adoption;
    }
    mark_unprobed(document, {each}, erasure);
  }
}

void keep_role(Document& document, const std::string& node, const std::string& resource) {
  const pugi::xml_node history = find_history(TreeAccess::of(document), node, resource);
  const pugi::xml_node last = last_action_of(history);
  if (last && last.attribute("op-status").as_int() == model::kOpDone && may_be_promoted(history)) {
    set_attribute(history, kMayBePromoted, "true");
  }
}

std::set<std::string> resources_found_active(const Document& document) {
  std::set<std::string> found;
  for (const pugi::xml_node& state : document.root().child("status").children("node_state")) {
    // A new cluster renews the histories of its members, but keeps those of offline nodes.
    const bool may_be_inherited = is_offline(state);
    for (const pugi::xml_node& history : lrm_resources_of(state)) {
      if (may_be_active(history) &&
          (may_be_inherited || value_of(last_action_of(history), "operation") != "start")) {
        found.emplace(value_of(history, "id"));
      }
    }
  }
  return found;
}

void assume_unprobed_active(Document& document) {
  document.set_attribute(kUnprobedAreActive, "1");
}

std::vector<MigrationTarget> forget_migration_targets(Document& document,
                                                      const std::string& source) {
  std::vector<MigrationTarget> targets;
  Document::Tree& tree = TreeAccess::of(document);
  for (const pugi::xml_node& history : lrm_resources_of(find_node_state(tree, source))) {
    const pugi::xml_node last = last_action_of(history);
    const MigrationTarget there{active_resource(value_of(last, "migrate_target"), history),
                                last.attribute("op-status").as_int() == model::kOpPending};
    if (!there.node.empty() && there.node != source &&
        !may_run_resource(document, there.node, there.resource)) {
      forget_resource(document, there.node, there.resource);
      if (!is_connection(history)) {
        targets.push_back(there);
      }
    }
  }
  return targets;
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
