// SPDX-License-Identifier: Apache-2.0
// The list of problems on the overview page.
#include <algorithm>
#include <set>
#include <tuple>

#include "core/base/format.h"
#include "core/model/operation_codes.h"
#include "core/report/name_list.h"
#include "core/report/plan/cause_chain.h"
#include "core/report/status/advice.h"
#include "core/report/status/agent_reports.h"
#include "core/report/status/fencing_text.h"
#include "core/report/status/healing_text.h"
#include "core/report/ui/parts.h"
#include "core/report/ui/problem_row.h"
#include "core/scheduler/schedule.h"

namespace mainstay::report {
namespace {

/// Failures and degraded services have their own rows.
void add_advice_rows(const StatusView& view, ProblemRows& rows) {
  for (const Advice& each : advice(view)) {
    if (!each.is_degradation && (each.command.size() < 2 || each.command[1] != "cleanup")) {
      rows.push_back(advice_row(view, each));
    }
  }
}

void add_node_rows(const model::NodeState& node, const forecast::FencingForecast& fencing,
                   ProblemRows& rows) {
  const auto add = [&](const char* severity, const char* condition, const std::string& detail) {
    rows.push_back({.severity = severity,
                    .title = node.name + condition,
                    .details = {detail},
                    .node = node.name,
                    .is_cause = !node.online || node.unclean});
    return &rows.back();
  };
  const auto offer = [&](ProblemRow* row, const char* button, const char* verb) {
    row->button = button;
    row->command = {"node", verb, node.name};
  };
  if (node.unclean) {
    add("critical", " must be fenced", "Its resources cannot start on another node until then.")
        ->remedy =
        "If fencing fails, power the node off and then run: mainstay stonith confirm " + node.name;
  } else if (!node.online) {
    add("warning", " is offline", "It cannot take over resources.")->remedy =
        node.type == model::NodeType::member
            ? "Run in a shell: mainstay cluster start " + node.name
            : "Check the network, and run on that host: systemctl start mainstay-remoted";
  } else if (node.maintenance) {
    offer(
        add("warning", " is in maintenance mode", "Its resources are not monitored or recovered."),
        "End maintenance", "unmaintenance");
  } else if (node.standby) {
    offer(add("warning", " is in standby", "It cannot take over resources."), "End standby",
          "unstandby");
  }
  if (!fencing.impossible.empty()) {
    add("warning", " cannot be fenced", fencing.impossible)->remedy =
        "Add a fence device for this node that another node may run.";
  }
}

/// By entry: its failed actions and their error output. Equal failures on several nodes are one.
std::map<int, Strings> failures_by_entry(const StatusView& view, const ResourceTree& tree) {
  struct Occurrences {
    Strings nodes;
    Strings output;
  };
  std::map<std::tuple<int, std::string, std::string>, Occurrences> kinds;
  for (const model::FailedOperation& failed : view.state.failed_operations) {
    if (is_dormant(site_of(view.healing, view.state.resource(failed.resource), failed.node))) {
      continue;
    }
    const std::string result = failed.status == 0 ? model::exit_code_text(failed.rc)
                                                  : model::status_code_text(failed.status);
    Occurrences& kind = kinds[{
        tree.entry_of[scheduler::at(failed.resource)], failed.task,
        formatted("({}){}", result, failed.exit_reason.empty() ? "." : ": " + failed.exit_reason)}];
    kind.nodes.push_back(view.state.nodes[scheduler::at(failed.node)].name);
    kind.output = error_output(view.state, failed, view.cluster.private_attributes);
    std::erase(kind.output, failed.exit_reason);
  }
  std::map<int, Strings> lines;
  for (const auto& [key, kind] : kinds) {
    if (const auto& [entry, task, result] = key; entry >= 0) {
      Strings& own = lines[entry];
      own.push_back(formatted("The {} failed on {} {}", task, listed_names(kind.nodes), result));
      own.insert(own.end(), kind.output.begin(), kind.output.end());
    }
  }
  return lines;
}

struct RootCause {
  std::string text;
  Strings dependents;
};

/// By entry: the resources that are down or disabled and keep others down, or only themselves.
std::map<int, RootCause> root_causes(const StatusView& view, const ResourceTree& tree) {
  std::vector<const ResourceEntry*> down = tree.units();
  std::erase_if(down, [](const ResourceEntry* unit) { return !unit->is_down; });
  std::map<int, RootCause> roots;
  if (down.empty()) {
    return roots;
  }
  scheduler::PlacementTrace trace;
  const model::TransitionGraph graph = scheduler::schedule_possible(view.state, &trace);
  const CauseChains chains(view.state, graph, trace, view.cluster.private_attributes);
  for (const ResourceEntry* unit : down) {
    const int own = tree.entry_of[scheduler::at(unit->instances.front())];
    int root = own;
    std::string text;
    for (CauseLink& link : chains.of(unit->instances.front())) {
      const int entry = tree.entry_of[scheduler::at(link.index)];
      if (entry >= 0 && (tree.at(entry).is_down || !tree.at(entry).is_enabled)) {
        root = entry;
        text = std::move(link.text);
      }
    }
    roots[root].text = text;
    if (root != own && tree.top_of(root) != own) {
      roots[root].dependents.push_back(unit->id);
    }
  }
  return roots;
}

/// Outages and the next steps of self-healing move from the notices to the row.
void offer_cleanup(const StatusView& view, ProblemRow& row, const Strings& failures) {
  row.details.insert(row.details.begin(), failures.begin(), failures.end());
  for (const model::NodeState& node : view.state.nodes) {
    if (std::string notice = outage_notice(row.resource, node); !notice.empty()) {
      row.notices.push_back(std::move(notice));
    }
  }
  row.remedy = row.notices.empty() ? "Fix the cause, then clean up to reset the fail count."
                                   : "Restore the link or device. An outage requires no cleanup.";
  for (const healing::Site& site : view.healing) {
    if (site.resource.substr(0, site.resource.find(':')) != row.resource) {
      continue;
    }
    for (const std::string& line : healing_lines(view.state, site)) {
      row.details.push_back(line);
      row.notices.push_back(line);
    }
    if (site.next && !site.is_deferred()) {
      row.remedy = "No cleanup is required, because self-healing is enabled.";
    }
  }
  row.button = "Clean up";
  row.command = {"resource", "cleanup", row.resource};
}

/// The online nodes on which the resource has failed and does not run, if that degrades its
/// service.
Strings nodes_lost_by_failure(const StatusView& view, const ResourceTree& tree, int entry) {
  const auto is_degraded = [&](int index) {
    const auto service = view.health.find(tree.at(index).id);
    return service != view.health.end() &&
           service->second.condition() == forecast::Condition::degraded;
  };
  std::set<std::string> names;
  if (is_degraded(entry) || is_degraded(tree.top_of(entry))) {
    for (const model::FailedOperation& failed : view.state.failed_operations) {
      const model::NodeState& node = view.state.nodes[scheduler::at(failed.node)];
      if (tree.entry_of[scheduler::at(failed.resource)] == entry && node.online &&
          std::ranges::count(tree.at(entry).nodes, node.name) == 0) {
        names.insert(node.name);
      }
    }
  }
  return {names.begin(), names.end()};
}

const char* outage_text(const ResourceEntry& entry) {
  if (entry.is_left_behind) {
    return "in an unknown state";
  }
  const bool is_plain = entry.state == RunState::stopped || entry.state == RunState::failed ||
                        entry.state == RunState::unknown;
  return is_plain ? "down" : run_state_text(entry.state);
}

void add_resource_rows(const StatusView& view, const ResourceTree& tree, ProblemRows& rows) {
  std::map<int, Strings> failures = failures_by_entry(view, tree);
  for (const auto& [index, cause] : root_causes(view, tree)) {
    const ResourceEntry& entry = tree.at(index);
    ProblemRow row{.severity = entry.is_device ? "warning" : "critical",
                   .title = entry.id + " is " + outage_text(entry),
                   .details = {cause.text},
                   .resource = entry.id,
                   .is_cause = true};
    if (!cause.dependents.empty()) {
      row.details.push_back("This also keeps " + listed_names(cause.dependents) + " down.");
    }
    if (const auto failed = failures.extract(index)) {
      offer_cleanup(view, row, failed.mapped());
    } else if (!entry.is_enabled) {
      row.button = "Enable";
      row.command = {"resource", "enable", entry.id};
    } else if (view.cluster.idle) {
      row.remedy = "Make a node available to it, or change its constraints.";
    }
    rows.push_back(std::move(row));
  }
  for (const auto& [index, lines] : failures) {
    const std::string& id = tree.at(index).id;
    const Strings lost = nodes_lost_by_failure(view, tree, index);
    rows.push_back({.severity = "warning",
                    .title = lost.empty() ? id + " failed earlier"
                                          : formatted("{} has failed on {}, and does not run there",
                                                      id, listed_names(lost)),
                    .resource = id,
                    .is_cause = !lost.empty()});
    offer_cleanup(view, rows.back(), lines);
  }
}

void add_unmanaged_row(const StatusView& view, const ResourceTree& tree, ProblemRows& rows) {
  Strings ids;
  for (const ResourceEntry* unit : tree.units()) {
    const bool is_by_node =
        std::ranges::any_of(view.state.nodes, [&](const model::NodeState& node) {
          return node.maintenance && std::ranges::binary_search(unit->nodes, node.name);
        });
    if (!unit->is_managed && !unit->is_down && !is_by_node) {
      ids.push_back(unit->id);
    }
  }
  if (!ids.empty() && !view.state.options.maintenance_mode) {
    rows.push_back(
        {.severity = "warning",
         .title = listed_names(ids, 3) + (ids.size() == 1 ? " is" : " are") + " unmanaged",
         .details = {"The cluster does not recover an unmanaged resource."},
         .remedy = "Reset the meta attributes is-managed and maintenance.",
         .resource = ids.front()});
  }
}

}  // namespace

/// Only harmless remedies become buttons. Disabling fencing or overriding quorum must be typed.
ProblemRow advice_row(const StatusView& view, const Advice& advice) {
  const std::map<std::string, std::string> buttons = {
      {"property set maintenance-mode=false", "End maintenance"},
      {"property set stop-all-resources=false", "Start resources"},
      {"node unstandby --all", "End standby"}};
  const std::string text = advice.sentence();
  const std::size_t end = text.find(". ");
  const char* const severity = advice.raises_level ? "warning" : "info";
  ProblemRow row{.severity = view.cluster.view.quorate ? severity : "critical",
                 .title = text.substr(0, end),
                 .resource = advice.resource};
  if (const auto button = buttons.find(join(advice.command, " ")); button != buttons.end()) {
    row.button = button->second;
    row.command = advice.command;
  } else if (end != std::string::npos) {
    row.remedy = text.substr(end + 2);
  }
  return row;
}

Json problem_rows(const StatusView& view, const ResourceTree& tree,
                  const FencingForecasts& forecasts) {
  ProblemRows rows;
  add_advice_rows(view, rows);
  if (view.cluster.connected && view.cluster.synced) {
    for (const model::NodeState& node : view.state.nodes) {
      if (const auto forecast = forecasts.find(node.name); forecast != forecasts.end()) {
        add_node_rows(node, forecast->second, rows);
      }
    }
    add_resource_rows(view, tree, rows);
    add_degraded_services(view, tree, rows);
    add_unmanaged_row(view, tree, rows);
  }
  if (const Strings failed = failed_fencings(view.cluster.past_fencings); !failed.empty()) {
    rows.push_back({"warning", "Fencing has failed", failed,
                    "Repair the fence device, then clear the fencing history.", "Clear history",
                    Strings{"stonith", "history", "cleanup"}});
  }
  // Blocked actions are usually the consequence of a critical problem.
  const auto is_critical = [](const ProblemRow& row) { return row.severity == "critical"; };
  if (!view.cluster.blocked.empty() && std::ranges::none_of(rows, is_critical)) {
    rows.push_back({"warning", "Actions are blocked", view.cluster.blocked});
  }
  Strings notices = view.cluster.notices;
  std::erase_if(notices, [&rows](const std::string& notice) {
    return std::ranges::any_of(rows, [&notice](const ProblemRow& row) {
      return std::ranges::count(row.notices, notice) > 0;
    });
  });
  if (!notices.empty()) {
    rows.push_back({"info", "Notices", notices});
  }
  std::stable_partition(rows.begin(), rows.end(), is_critical);
  Json json = Json::array();
  for (const ProblemRow& row : rows) {
    json.push_back({{"severity", row.severity},
                    {"title", row.title},
                    {"details", row.details},
                    {"consequences", row.consequences},
                    {"remedy", row.remedy},
                    {"button", row.button},
                    {"command", row.command},
                    {"resource", row.resource},
                    {"node", row.node}});
  }
  return json;
}

}  // namespace mainstay::report
