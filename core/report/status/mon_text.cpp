// SPDX-License-Identifier: Apache-2.0
// crm_mon's text, and the page around it.
#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/base/xml_escape.h"
#include "core/model/operation_codes.h"
#include "core/report/status/fencing_text.h"
#include "core/report/status/history_view.h"
#include "core/report/status/mon_view.h"
#include "core/report/status/status_text.h"

namespace mainstay::report {
namespace {

using Lines = std::vector<std::string>;
using model::ClusterState;

Lines starred(const Lines& sentences) {
  Lines lines;
  lines.reserve(sentences.size());
  for (const std::string& sentence : sentences) {
    lines.push_back("* " + sentence);
  }
  return lines;
}

std::string operation_line(const model::HistoryEntry& entry, bool timing) {
  std::string line = formatted("({}) {}", entry.call_id, task_text(entry));
  std::string details;
  if (entry.interval > Duration(0)) {
    details += formatted(" interval=\"{}ms\"", entry.interval.count());
  }
  if (timing) {
    if (entry.last_change > 0) {
      details += formatted(" last-rc-change=\"{}\"", clock_text(entry.last_change));
    }
    if (entry.exec_time >= 0) {
      details += formatted(" exec-time=\"{}ms\"", entry.exec_time);
    }
    if (entry.queue_time >= 0) {
      details += formatted(" queue-time=\"{}ms\"", entry.queue_time);
    }
    details += formatted(" rc={} ({})", entry.rc, model::exit_code_text(entry.rc));
  }
  return details.empty() ? line : line + ":" + details;
}

/// Operations and fail counts, or the latter alone.
Lines history_lines(const ClusterState& state, const MonOptions& options, bool operations) {
  Lines lines;
  for (int n = 0; n < static_cast<int>(state.nodes.size()); ++n) {
    Lines of_node;
    for (const ResourceHistory& history : histories(state, n, options.only)) {
      if (!operations && history.fail_count == 0) {
        continue;
      }
      of_node.push_back("  * " + heading_of(history) + (operations ? ":" : ""));
      for (const model::HistoryEntry* entry : history.operations) {
        if (operations) {
          of_node.push_back("    * " + operation_line(*entry, options.timing));
        }
      }
    }
    if (!of_node.empty()) {
      lines.push_back(
          "* Node: " + node_label(state.nodes[static_cast<std::size_t>(n)], options.detail) + ":");
      lines.insert(lines.end(), of_node.begin(), of_node.end());
    }
  }
  return lines;
}

/// "Mail 10s-interval monitor on node1 returned 'not running' (reason) at DATE after 17ms".
std::string failure_text(const model::FailedOperation& failed, const std::string& node) {
  const std::string task =
      failed.interval > Duration(0)
          ? formatted("{}-interval {}", interval_text(failed.interval), failed.task)
      : failed.task == "monitor" ? "probe"
                                 : failed.task;
  std::string text = formatted("{} {} on {}", failed_resource(failed), task, node);
  if (failed.status == 0) {
    text += formatted(" returned '{}'", model::exit_code_text(failed.rc));
    text += failed.exit_reason.empty() ? "" : formatted(" ({})", failed.exit_reason);
  } else {
    text += formatted(" could not be executed ({}{}{})", model::status_code_text(failed.status),
                      failed.exit_reason.empty() ? "" : ": ", failed.exit_reason);
  }
  if (failed.last_change > 0) {
    text += " at " + clock_text(failed.last_change);
  }
  return failed.exec_time > 0 ? text + " after " + interval_text(Duration(failed.exec_time)) : text;
}

/// "Mail_monitor_10000 on node1 'not running' (7): call=4, status='complete', …".
std::string failure_detail(const model::FailedOperation& failed, const std::string& node) {
  std::string text =
      formatted("{} on {} '{}' ({}): call={}, status='{}'",
                failed.key.empty() ? failed.id : failed.key, node, model::exit_code_text(failed.rc),
                failed.rc, failed.call_id, model::status_code_text(failed.status));
  text += failed.exit_reason.empty() ? "" : formatted(", exitreason='{}'", failed.exit_reason);
  if (failed.last_change > 0) {
    text +=
        formatted(", last-rc-change='{}', queued={}ms, exec={}ms", clock_text(failed.last_change),
                  std::max(failed.queue_time, 0), std::max(failed.exec_time, 0));
  }
  return text;
}

Lines failure_lines(const ClusterState& state, const MonOptions& options) {
  Lines lines;
  for (const model::FailedOperation& failed : failures(state, options.only)) {
    const std::string& node = state.nodes[static_cast<std::size_t>(failed.node)].name;
    lines.push_back("* " +
                    (options.detail ? failure_detail(failed, node) : failure_text(failed, node)));
  }
  return lines;
}

Lines ban_lines(const std::vector<Ban>& bans) {
  Lines lines;
  for (const Ban& ban : bans) {
    lines.push_back(formatted("* {}\tprevents {} from running {}on {}", ban.id, ban.resource,
                              ban.promoted_only ? "as Promoted " : "", ban.node));
  }
  return lines;
}

const char* policy_text(const model::ClusterOptions& options) {
  switch (options.quorum_policy) {
    case model::QuorumPolicy::freeze:
      return "Freeze resources";
    case model::QuorumPolicy::ignore:
      return "Ignore";
    case model::QuorumPolicy::demote:
      return "Demote promotable resources and stop all other resources";
    case model::QuorumPolicy::fence:
      return "Suicide";
    case model::QuorumPolicy::stop:
      break;
  }
  return "Stop ALL resources";
}

std::string dc_text(const StatusView& view, bool detail) {
  const auto& nodes = view.state.nodes;
  const auto dc = std::find_if(nodes.begin(), nodes.end(),
                               [](const model::NodeState& node) { return node.is_dc; });
  if (dc == nodes.end()) {
    return "NONE";
  }
  return formatted("{}{} (version {}) - partition {} quorum", dc->name,
                   detail ? formatted(" ({})", dc->id) : "", view.dc_version(),
                   view.state.options.have_quorum ? "with" : "WITHOUT");
}

std::string instances_text(const ClusterState& state) {
  const InstanceCounts count = count_instances(state);
  std::vector<std::string> parts;
  if (count.disabled > 0) {
    parts.push_back(formatted("{} DISABLED", count.disabled));
  }
  if (count.blocked > 0) {
    parts.push_back(formatted("{} BLOCKED from further action due to failure", count.blocked));
  }
  return formatted("{} resource instance{} configured{}", count.all, count.all == 1 ? "" : "s",
                   parts.empty() ? "" : " (" + join(parts, ", ") + ")");
}

Lines summary_lines(const StatusView& view, const MonOptions& options) {
  const Sections& sections = options.sections;
  const model::ClusterOptions& cluster = view.state.options;
  const std::size_t nodes = view.state.nodes.size();
  Lines lines;
  const auto add = [&](Section section, const std::string& text) {
    if (sections.has(section)) {
      lines.push_back("* " + text);
    }
  };
  add(Section::stack, "Stack: " + view.cluster.membership);
  add(Section::dc, "Current DC: " + dc_text(view, options.detail));
  add(Section::times, "Last updated: " + cib_edit::local_time(view.now));
  add(Section::times, "Last change:  " + view.last_change.text());
  add(Section::counts, formatted("{} node{} configured", nodes, nodes == 1 ? "" : "s"));
  add(Section::counts, instances_text(view.state));
  add(Section::options,
      formatted("STONITH of failed nodes {}", cluster.fencing_enabled ? "enabled" : "disabled"));
  add(Section::options, cluster.symmetric ? "Cluster is symmetric" : "Cluster is asymmetric");
  add(Section::options, formatted("No quorum policy: {}", policy_text(cluster)));
  return lines;
}

std::string maintenance_text(const model::ClusterOptions& options) {
  if (options.maintenance_mode) {
    return "\n              *** Resource management is DISABLED ***\n"
           "  The cluster will not attempt to start, stop or recover services\n";
  }
  return options.stop_all_resources ? "\n    *** Resource management is DISABLED ***\n"
                                      "  The cluster will keep all resources stopped\n"
                                    : "";
}

class Page {
 public:
  void add(const std::string& heading, const Lines& lines) {
    if (!lines.empty()) {
      add_always(heading, lines);
    }
  }
  void add_always(const std::string& heading, const Lines& lines) {
    text_ += (text_.empty() ? "" : "\n") + heading + ":\n";
    for (const std::string& line : lines) {
      text_ += "  " + line + "\n";
    }
  }
  void add_text(const std::string& text) { text_ += text; }
  const std::string& text() const { return text_; }

 private:
  std::string text_;
};

StatusOptions listing(const MonOptions& options) {
  return {.show_inactive = options.inactive,
          .show_active = !options.by_node,
          .detail = options.detail,
          .brief = options.brief && !options.by_node,
          .only = options.only};
}

/// All resources, the active ones, or only the inactive ones if the nodes list the others.
void add_resources(Page& page, const ClusterState& state, const MonOptions& options) {
  Lines lines = resource_lines(state, listing(options));
  const char* kind = options.by_node ? "inactive " : (options.inactive ? "" : "active ");
  if (lines.empty()) {
    lines.push_back(formatted("* No {}resources", kind));
  }
  page.add(options.by_node    ? "Inactive Resources"
           : options.inactive ? "Full List of Resources"
                              : "Active Resources",
           lines);
}

void add_nodes(Page& page, const ClusterState& state, const MonOptions& options) {
  StatusOptions listed = listing(options);
  listed.brief = options.brief;
  page.add("Node List",
           options.by_node ? node_resource_lines(state, listed) : node_lines(state, listed));
}

/// Of operations and fail counts.
void add_history(Page& page, const ClusterState& state, const MonOptions& options) {
  if (options.sections.has(Section::operations)) {
    if (any_history(state, options.only)) {
      page.add_always("Operations", history_lines(state, options, true));
    }
  } else if (options.sections.has(Section::fail_counts)) {
    page.add_always("Migration Summary", history_lines(state, options, false));
  }
}

std::set<std::string> named_or_tagged(const ClusterState& state, const std::string& name,
                                      bool is_known) {
  const auto tag = state.tags.find(name);
  return is_known || tag == state.tags.end()
             ? std::set<std::string>{name}
             : std::set<std::string>(tag->second.begin(), tag->second.end());
}

}  // namespace

Selection selection(const ClusterState& state, const std::string& resource,
                    const std::string& node) {
  Selection only;
  if (!resource.empty()) {
    only.resources = named_or_tagged(state, resource, state.find_resource(resource) >= 0);
  }
  if (!node.empty()) {
    const auto marked = named_or_tagged(state, node, state.find_node(node) >= 0);
    only.nodes = {node};
    for (const model::NodeState& each : state.nodes) {
      if (marked.contains(each.id)) {
        only.nodes.insert(each.name);
      }
    }
  }
  return only;
}

std::string mon_text(const StatusView& view, const MonOptions& options) {
  const ClusterState& state = view.state;
  const Sections& sections = options.sections;
  Page page;
  page.add("Cluster Summary", summary_lines(view, options));
  if (sections.has(Section::maintenance)) {
    page.add_text(maintenance_text(state.options));
  }
  if (sections.has(Section::nodes)) {
    add_nodes(page, state, options);
  }
  if (sections.has(Section::resources) && (!options.by_node || options.inactive)) {
    add_resources(page, state, options);
  }
  if (sections.has(Section::attributes)) {
    page.add("Node Attributes", attribute_lines(state, listing(options)));
  }
  add_history(page, state, options);
  if (sections.has(Section::failures)) {
    page.add("Failed Resource Actions", failure_lines(state, options));
  }
  if (sections.has(Section::fencing_failed)) {
    page.add("Failed Fencing Actions", starred(failed_fencings(view.cluster.past_fencings)));
  }
  if (sections.has(Section::tickets)) {
    page.add("Tickets", ticket_lines(state));
  }
  if (sections.has(Section::bans)) {
    page.add("Negative Location Constraints",
             ban_lines(bans(state, options.only, sections.ban_prefix())));
  }
  if (sections.has(Section::fencing_succeeded)) {
    page.add("Fencing History", starred(fencing_history(view.cluster.past_fencings, "")));
  }
  if (sections.has(Section::fencing_pending)) {
    page.add("Pending Fencing Actions", starred(pending_fencings(view.cluster.fencings)));
  }
  return page.text();
}

namespace {

std::string all_is_well(int online, int standby, int maintenance, int resources) {
  const auto counted = [](int count, const char* what) {
    return formatted("{} {}{}", count, what, count == 1 ? "" : "s");
  };
  return formatted("CLUSTER OK: {} online{}{}, {} configured\n", counted(online, "node"),
                   standby == 0 ? "" : ", " + counted(standby, "standby node"),
                   maintenance == 0 ? "" : ", " + counted(maintenance, "maintenance node"),
                   counted(resources, "resource instance"));
}

}  // namespace

MonSummary mon_summary(const StatusView& view) {
  int online = 0;
  int standby = 0;
  int maintenance = 0;
  bool has_dc = false;
  std::string missing;
  for (const model::NodeState& node : view.state.nodes) {
    has_dc = has_dc || node.is_dc;
    if (!node.online) {
      missing += (missing.empty() ? "offline node: " : " ") + node.name;
    } else {
      ++(node.standby ? standby : node.maintenance ? maintenance : online);
    }
  }
  if (!has_dc || !missing.empty()) {
    return {formatted("CLUSTER WARN: {}{}{}\n", has_dc ? "" : "No DC",
                      has_dc || missing.empty() ? "" : ", ", missing),
            false};
  }
  return {all_is_well(online, standby, maintenance, count_instances(view.state).all)};
}

std::string mon_html(const StatusView& view, const MonOptions& options, const PageOptions& page) {
  const std::string style = page.stylesheet.empty()
                                ? ""
                                : formatted("<link rel=\"stylesheet\" href=\"{}\">\n",
                                            escaped_attribute(page.stylesheet));
  return formatted(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<title>{}</title>\n<meta charset=\"utf-8\">\n"
      "<meta http-equiv=\"refresh\" content=\"{}\">\n{}</head>\n"
      "<body>\n<pre>\n{}</pre>\n</body>\n</html>\n",
      escaped_text(page.title), std::chrono::ceil<std::chrono::seconds>(page.interval).count(),
      style, escaped_text(mon_text(view, options)));
}

}  // namespace mainstay::report
