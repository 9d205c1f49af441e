// SPDX-License-Identifier: Apache-2.0
// The data that every page of the web UI uses.
#include <algorithm>
#include <set>
#include <unordered_map>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/cib_edit/cib_index.h"
#include "core/model/node_kind.h"
#include "core/report/status/agent_reports.h"
#include "core/report/status/fencing_text.h"
#include "core/report/status/health_summary.h"
#include "core/report/ui/parts.h"
#include "core/report/ui/views.h"

namespace mainstay::report {
namespace {

Json badge(const std::string& text, const char* severity) {
  return {{"text", text}, {"severity", severity}};
}

Json node_badge(const StatusView& view, const model::NodeState& node) {
  if (view.is_joining()) {
    return badge("unknown", "off");
  }
  if (node.unclean || !node.online) {
    return node.unclean ? badge("unclean", "critical") : badge("offline", "warning");
  }
  if (node.pending || node.shutdown) {
    return badge(node.pending ? "joining" : "shutting down", "busy");
  }
  if (node.maintenance && node.standby) {
    return badge("maintenance, standby", "warning");
  }
  if (node.maintenance || node.standby) {
    return badge(node.maintenance ? "maintenance" : "standby", "warning");
  }
  return badge("online", "ok");
}

Json fencing_badge(const StatusView& view, const std::string& node,
                   const FencingForecasts& forecasts) {
  const auto forecast = forecasts.find(node);
  if (std::ranges::any_of(view.cluster.fencings, [&](const fencing::Fencing& each) {
        return each.target == node && each.action != "on";
      })) {
    return badge("being fenced", "busy");
  }
  if (!view.state.options.fencing_enabled) {
    return badge("fencing disabled", "warning");
  }
  if (forecast == forecasts.end() || view.state.nodes.size() == 1) {
    return badge("not applicable", "off");
  }
  if (!forecast->second.impossible.empty()) {
    return badge("cannot be fenced", "critical");
  }
  return forecast->second.doubtful.empty() ? badge("can be fenced", "ok")
                                           : badge("fence device failed", "warning");
}

Json node_rows(const StatusView& view, const FencingForecasts& forecasts) {
  Json rows = Json::array();
  for (const model::NodeState& node : view.state.nodes) {
    const auto load = std::ranges::count_if(node.running, [&](int resource) {
      return view.state.resource(resource).agent.standard != "stonith";
    });
    if (const model::NodeKind kind = model::node_kind(view.state, node);
        kind != model::NodeKind::bundle) {
      rows.push_back(
          {{"name", node.name},
           {"kind", model::node_kind_text(kind)},
           {"state", node_badge(view, node)},
           {"fencing", kind == model::NodeKind::guest ? badge("by its resource", "ok")
                                                      : fencing_badge(view, node.name, forecasts)},
           {"online", node.online},
           {"standby", node.standby},
           {"maintenance", node.maintenance},
           {"dc", node.name == view.cluster.dc},
           {"load", load}});
    }
  }
  return rows;
}

using Descriptions = std::unordered_map<std::string_view, const char*>;

void add_descriptions(const pugi::xml_node& parent, Descriptions& all) {
  for (const pugi::xml_node child : parent.children()) {
    if (cib_edit::is_resource(child)) {
      all[child.attribute("id").value()] = child.attribute("description").value();
      add_descriptions(child, all);
    }
  }
}

/// The parameter by which administrators recognize a resource.
std::string key_parameter(const model::Resource& resource) {
  for (const char* name : {"pcmk_host_list", "ip", "directory", "device", "vgname", "drbd_resource",
                           "pgdata", "datadir", "configfile", "config"}) {
    if (const auto found = resource.parameters.common.find(name);
        found != resource.parameters.common.end() && !holds_secret(name, found->second)) {
      return (std::string_view(name) == "pcmk_host_list" ? "fences " : "") + found->second;
    }
  }
  return "";
}

/// The entries with a failed action, and those around them.
std::set<int> entries_with_failures(const model::ClusterState& state, const ResourceTree& tree) {
  std::set<int> entries;
  for (const model::FailedOperation& failed : state.failed_operations) {
    for (int entry = tree.entry_of[static_cast<std::size_t>(failed.resource)]; entry >= 0;
         entry = tree.at(entry).parent) {
      entries.insert(entry);
    }
  }
  return entries;
}

bool is_degraded(const StatusView& view, const std::string& id) {
  const auto service = view.health.find(id);
  return service != view.health.end() &&
         service->second.condition() == forecast::Condition::degraded;
}

/// Also true for a group with a degraded member, and for the members of a degraded clone.
bool is_in_degraded_service(const StatusView& view, const ResourceTree& tree,
                            const ResourceEntry& entry) {
  return is_degraded(view, entry.id) ||
         (entry.parent >= 0 && is_degraded(view, tree.at(tree.top_of(entry.parent)).id)) ||
         std::ranges::any_of(entry.children,
                             [&](int child) { return is_degraded(view, tree.at(child).id); });
}

Json resource_rows(const cib::Document& cib, const StatusView& view, const ResourceTree& tree) {
  Descriptions descriptions;
  add_descriptions(cib_edit::section(cib, "resources"), descriptions);
  const std::set<int> failed = entries_with_failures(view.state, tree);
  const bool is_known = view.cluster.synced;
  Json rows = Json::array();
  for (const ResourceEntry& entry : tree.entries) {
    const model::Resource& first = view.state.resource(entry.instances.front());
    const char* const description = descriptions[entry.id];
    const bool has_failed = failed.contains(static_cast<int>(rows.size()));
    Json& row = rows.emplace_back();
    row["id"] = entry.id;
    row["kind"] = first.promotable && entry.variant == model::Variant::clone
                      ? "promotable clone"
                      : variant_text(entry.variant);
    row["parent"] = entry.parent < 0 ? "" : tree.at(entry.parent).id;
    row["agent"] = entry.variant == model::Variant::primitive ? first.agent.text() : "";
    row["description"] = description == nullptr ? "" : description;
    row["parameter"] = key_parameter(first);
    const bool is_weak = is_in_degraded_service(view, tree, entry);
    row["state"] = !is_known ? badge("unknown", "off")
                   : is_weak && entry.state == RunState::started
                       ? badge("degraded", "warning")
                       : badge(run_state_text(entry.state), severity_of(entry.state));
    row["nodes"] = entry.nodes;
    row["promoted"] = entry.promoted;
    row["enabled"] = entry.is_enabled && entry.state != RunState::disabled;
    row["managed"] = entry.is_managed;
    row["device"] = entry.is_device;
    row["has_failed"] = has_failed;
    row["urgency"] =
        entry.is_down ? 2 : static_cast<int>(has_failed || is_weak || !entry.is_managed);
  }
  return rows;
}

Json health_badge(const StatusView& view) {
  using Level = HealthSummary::Level;
  const HealthSummary health = health_summary(view);
  const char* const healthy = health.state == HealthSummary::State::busy ? "busy" : "ok";
  return badge(health.text, health.level == Level::ok         ? healthy
                            : health.level == Level::critical ? "critical"
                                                              : "warning");
}

Json unit_counts(const StatusView& view, const ResourceTree& tree) {
  std::map<std::string, int> counts = {
      {"running", 0}, {"degraded", 0}, {"down", 0}, {"disabled", 0}};
  for (const ResourceEntry* unit : tree.units()) {
    if (!unit->is_device && view.cluster.synced) {
      ++counts[unit->is_down ? "down" : unit->nodes.empty() ? "disabled" : "running"];
      counts["degraded"] += is_degraded(view, unit->id) ? 1 : 0;
    }
  }
  return counts;
}

}  // namespace

const char* severity_of(RunState state) {
  switch (state) {
    case RunState::started:
      return "ok";
    case RunState::starting:
    case RunState::stopping:
      return "busy";
    case RunState::disabled:
      return "off";
    default:
      return "critical";
  }
}

Json cluster_page(const cib_edit::Snapshot& at, const StatusView& view) {
  const ResourceTree tree = resource_tree(view.state);
  const bool can_fence = view.state.options.fencing_enabled && view.state.nodes.size() > 1;
  FencingForecasts forecasts = forecast::forecast_remote_fencing(at.cib, view.state);
  for (const model::NodeState& node : view.state.nodes) {
    if (node.type == model::NodeType::member) {
      forecasts[node.name] = can_fence ? forecast::forecast_fencing(at.cib, view.state, node.name,
                                                                    fencing::Places::all)
                                       : forecast::FencingForecast();
    } else if (model::node_kind(view.state, node) == model::NodeKind::guest &&
               model::is_wanted_online(view.state, node)) {
      forecasts[node.name] = {};
    }
  }
  Strings actions = pending_fencings(view.cluster.fencings);
  for (std::string& action : actions_with_progress(view.cluster)) {
    actions.push_back(std::move(action));
  }
  return {{"name", view.cluster_name},
          {"local_node", view.cluster.self.name},
          {"quorate", view.cluster.view.quorate},
          {"maintenance", view.state.options.maintenance_mode},
          {"health", health_badge(view)},
          {"counts", unit_counts(view, tree)},
          {"problems", problem_rows(view, tree, forecasts)},
          {"actions", actions},
          {"fencing_history", fencing_history(view.cluster.past_fencings, "")},
          {"nodes", node_rows(view, forecasts)},
          {"resources", resource_rows(at.cib, view, tree)}};
}

}  // namespace mainstay::report
